/** One real control plane for the whole suite; test files attach to it by its handle. */
import { addNode, liveList, startControlPlane, type TestClient, testClient } from "@quartet/testing";
import type { TestProject } from "vitest/node";

/** Pods get loopback addresses, so that a test server can listen on the very address of a pod. */
const POD_CIDR = "127.1.0.0/16";
const NODE = "node-0";
const PODS = "/api/v1/namespaces/default/pods";
/** Longest wait for the address of a pod, in milliseconds. */
const ADDRESS_LIMIT_MS = 120_000;

/** Starts the control plane with one node; the returned function stops it. */
export async function setup(project: TestProject): Promise<() => Promise<void>> {
  const controlPlane = await startControlPlane({ podCidr: POD_CIDR });
  const client = testClient(await controlPlane.kubeconfig());
  await addNode(client, NODE);
  await runFirstPod(client);
  client.close();
  project.provide("controlPlane", controlPlane.handle);
  return () => controlPlane.stop();
}

/** kwok 0.8 makes its pool of addresses for the first pod, without a lock: two first pods may get the same address. */
async function runFirstPod(client: TestClient): Promise<void> {
  const spec = { nodeName: NODE, containers: [{ name: "main", image: "first:1" }] };
  await client.ok("POST", PODS, { apiVersion: "v1", kind: "Pod", metadata: { name: "first" }, spec });
  type Pod = { metadata: { name: string }; status: { podIP?: string } };
  for await (const pods of liveList<Pod>(client, PODS, AbortSignal.timeout(ADDRESS_LIMIT_MS))) {
    if (pods.get("first")?.status.podIP === undefined) continue;
    await client.ok("DELETE", `${PODS}/first?gracePeriodSeconds=0`);
    return;
  }
  throw new Error(`kwok gave pod default/first no address within ${ADDRESS_LIMIT_MS} ms`);
}
