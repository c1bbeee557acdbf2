/** Entry of the program `quartet`. */
import "./limit-heap.ts";
import { runCli } from "./cli.ts";
import { MODULES } from "./modules.ts";
import { releaseMemoryAtRest } from "./release-memory.ts";

releaseMemoryAtRest();
const code = await runCli({
  args: process.argv.slice(2),
  env: process.env,
  modules: MODULES,
  stdout: process.stdout,
  stderr: process.stderr,
  onSignal(signal, fn) {
    process.on(signal, fn);
    return () => void process.off(signal, fn);
  },
  exit: (status) => process.exit(status),
});
// What still runs must not keep the process: everything that matters has ended. Pipes are written asynchronously.
process.exitCode = code;
process.stdout.write("", () => process.exit(code));
