/** The Echo controller of the scenarios on quartet, with 16 workers and no client-side limit of requests. */

import { parseArgs } from "node:util";
import type { ControllerModule } from "@quartet/core";
import { POD } from "@quartet/core/kinds";
import { createEchoModule } from "@quartet/e2e/echo/echo.ts";
import { releaseMemoryAtRest, startManager } from "@quartet/manager";

const { values } = parseArgs({
  options: {
    "server-config": { type: "string", default: "" },
    "service-account": { type: "string", default: "" },
    namespace: { type: "string", default: "" },
    "leader-elect": { type: "boolean", default: false },
    "cache-pods": { type: "string", default: "" },
    metrics: { type: "string", default: "0" },
    health: { type: "string", default: "0" },
  },
});

/** Keeps all pods in memory, to measure it. */
const podCache: ControllerModule = {
  name: "pods",
  aliases: [],
  kinds: [],
  crds: [],
  rights: [],
  flags: [],
  build(manager) {
    const projection = values["cache-pods"] === "metadata" ? "metadata" : "full";
    // Readiness waits for the sources of controllers alone. Nothing is queued, as in the other subject.
    const pods = manager.controller("pods").watches(POD, () => [], { projection });
    manager.add(pods.complete(async () => {}));
  },
};

const { webhooks: _, ...echo } = createEchoModule();
const { KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT } = process.env;
releaseMemoryAtRest();
const manager = await startManager({
  modules: [echo, ...(values["cache-pods"] === "" ? [] : [podCache])],
  env: { KUBERNETES_SERVICE_HOST, KUBERNETES_SERVICE_PORT },
  serviceAccountMount: values["service-account"],
  args: [
    ...(values["server-config"] === "" ? [] : [`--kubeconfig=${values["server-config"]}`]),
    `--namespaces=${values.namespace}`,
    `--leader-elect=${values["leader-elect"]}`,
    "--leader-election-id=quartet-bench",
    "--leader-election-namespace=default",
    "--max-concurrent-reconciles=16",
    `--metrics-bind-address=${values.metrics}`,
    `--health-probe-bind-address=${values.health}`,
    "--debug-bind-address=0",
    "--shutdown-delay=0s",
  ],
});
for (const signal of ["SIGTERM", "SIGINT"] as const) process.on(signal, () => void manager.stop());
const { code } = await manager.ended;
process.exitCode = code;
