/** What a pod is given to log in with: the way of production, which reads no kubeconfig. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ApiServer, TestClient } from "@quartet/testing";
import { parse } from "yaml";

const NAMESPACE = "default";
const NAME = "bench";
/** Longer than any benchmark, in seconds. */
const TOKEN_SECONDS = 86_400;

export interface ServiceAccount {
  /** Folder with `ca.crt`, `token` and `namespace`, as the kubelet mounts it. */
  readonly mount: string;
  /** Address of the API server, as the kubelet sets it. */
  readonly env: Readonly<Record<string, string>>;
}

/** Creates a service account that may do everything, with its files below the folder. */
export async function createServiceAccount(
  server: ApiServer,
  client: TestClient,
  folder: string,
): Promise<ServiceAccount> {
  const accounts = `/api/v1/namespaces/${NAMESPACE}/serviceaccounts`;
  const metadata = { name: NAME };
  await client.ok("POST", accounts, { metadata });
  await client.ok("POST", "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", {
    metadata,
    roleRef: { kind: "ClusterRole", name: "cluster-admin" },
    subjects: [{ kind: "ServiceAccount", namespace: NAMESPACE, name: NAME }],
  });
  const { status } = await client.ok<{ status: { token: string } }>("POST", `${accounts}/${NAME}/token`, {
    spec: { expirationSeconds: TOKEN_SECONDS },
  });
  const [{ cluster }] = parse(await server.kubeconfig()).clusters;
  const mount = join(folder, "serviceaccount");
  mkdirSync(mount, { mode: 0o700 });
  writeFileSync(join(mount, "ca.crt"), Buffer.from(cluster["certificate-authority-data"], "base64"));
  writeFileSync(join(mount, "token"), status.token);
  writeFileSync(join(mount, "namespace"), NAMESPACE);
  const { hostname, port } = new URL(cluster.server);
  return { mount, env: { KUBERNETES_SERVICE_HOST: hostname, KUBERNETES_SERVICE_PORT: port } };
}
