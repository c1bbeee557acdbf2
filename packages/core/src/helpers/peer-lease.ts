/** Keeps a controller out of the way of the operator that it takes over from, while that is still at work. CORE-268. */
import type { InformerOptions } from "../cache/types.ts";
import type { SourceReader } from "../controller/types.ts";
import { LEASE, type Lease } from "../kinds/index.ts";
import type { Manager } from "../manager/types.ts";

/** Wait until a held Lease is looked at again, in milliseconds: controller-runtime's default lease duration. */
export const PEER_RETRY_MS = 15_000;

/** The Lease of a peer's leader election. */
export interface PeerLease {
  readonly name: string;
  /** Where it is watched; empty means everywhere. */
  readonly namespaces: readonly string[];
}

/** Options of the source that {@link isPeerActive} reads: `.watches(LEASE, () => [], peerLeaseSource(lease))`. */
export function peerLeaseSource({ name, namespaces }: PeerLease): InformerOptions<Lease> {
  return { namespaces, fieldSelector: `metadata.name=${name}`, optional: true };
}

/**
 * Whether somebody else renews the Lease in a namespace. Costs no request where a synced watch shows that nobody holds it.
 * Everywhere else the API server is asked, and its refusal is thrown: a Lease that cannot be read is not a free one.
 */
export async function isPeerActive(
  manager: Pick<Manager, "foreignLease">,
  cache: Pick<SourceReader, "source">,
  { name, namespaces }: PeerLease,
  namespace: string,
): Promise<boolean> {
  const leases = cache.source(LEASE);
  const isWatched = leases.state === "synced" && (namespaces.length === 0 || namespaces.includes(namespace));
  if (isWatched && !leases.get({ namespace, name })?.spec?.holderIdentity) return false;
  return await manager.foreignLease(namespace, name);
}
