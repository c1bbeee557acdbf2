/** Imported first by the entry: in a container the program starts again, and what was loaded before is loaded twice. */
import { totalmem } from "node:os";
import { heapLimit, restartWithLimit } from "./heap.ts";

const limit = heapLimit({
  constrainedMemory: process.constrainedMemory(),
  totalMemory: totalmem(),
  execArgv: process.execArgv,
  nodeOptions: process.env.NODE_OPTIONS,
});
if (limit !== undefined) restartWithLimit(limit);
