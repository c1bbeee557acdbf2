/** Keeps out of the way of the peer operator while that is still at work. */
import {
  type Clock,
  isPeerActive,
  type Manager,
  PEER_RETRY_MS,
  type ReconcileContext,
  type Result,
  type SourceReader,
} from "@quartet/core";
import type { NacosResource } from "../desired/settings.ts";
import { NACOS } from "../kinds.ts";
import { updateConditions } from "../status/conditions.ts";

/** Lease of the peer's leader election. */
export const PEER_LEASE = "219866ca.nacos.io";

export interface PeerOptions extends Pick<Manager, "namespaces" | "foreignLease"> {
  /** Namespace of the peer's Lease beside that of the resource; empty for none. */
  readonly peerNamespace: string;
}

export interface PeerWatch {
  /** Whether the peer is at work for a namespace. Throws when its Lease cannot be read. */
  isActive(namespace: string, cache: Pick<SourceReader, "source">): Promise<boolean>;
}

export function createPeerWatch({ namespaces, peerNamespace, ...manager }: PeerOptions): PeerWatch {
  const lease = { name: PEER_LEASE, namespaces };
  return {
    async isActive(namespace, cache) {
      for (const place of new Set([namespace, peerNamespace || namespace])) {
        if (await isPeerActive(manager, cache, lease, place)) return true;
      }
      return false;
    },
  };
}

/** Says in the resource's conditions that nothing is done; nothing else is written. */
export async function reportPeer(
  resource: NacosResource,
  ctx: ReconcileContext,
  clock: Clock,
): Promise<Result> {
  const previous = resource.status?.operatorConditions ?? [];
  const message = "another Nacos operator holds its lease and is at work here; nothing is written";
  const ready = { type: "Ready", status: "Unknown", reason: "PeerOperatorActive", message } as const;
  const [condition] = updateConditions(previous, [ready], resource.metadata.generation ?? 0, clock.now());
  const others = previous.filter(({ type }) => type !== "Ready");
  const operatorConditions = [condition!, ...others];
  await ctx.client.patchStatus(NACOS, resource, { healthy: false, ...resource.status, operatorConditions });
  return { requeueAfter: PEER_RETRY_MS };
}
