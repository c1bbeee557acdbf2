/** Keeps out of the way of the peer operator while that is still at work. */
import {
  isPeerActive,
  type Manager,
  PEER_RETRY_MS,
  type PeerLease,
  problemOf,
  type Reconcile,
  type SourceReader,
} from "@quartet/core";
import { Problem } from "./problem.ts";

/** Lease of the peer's leader election, in its own namespace. */
export const PEER_LEASE = "9f193cf8.cloudflare-operator.io";

/** Throws {@link Problem} as long as somebody else renews the Lease of the peer, or that cannot be found out. */
export type PeerCheck = (cache: SourceReader) => Promise<void>;

/** The Lease that is watched. */
export function peerLease(operatorNamespace: string): PeerLease {
  return { name: PEER_LEASE, namespaces: [operatorNamespace] };
}

/** No request is made while the watch shows that nobody holds the Lease. */
export function createPeerCheck(
  manager: Pick<Manager, "foreignLease">,
  operatorNamespace: string,
): PeerCheck {
  const lease = peerLease(operatorNamespace);
  const subject = `Lease ${operatorNamespace}/${PEER_LEASE}`;
  const unreadable = (error: unknown): never => {
    const message = `another operator may be at work: ${problemOf(subject, error).message}`;
    throw new Problem("PeerLeaseUnreadable", message, { transient: true });
  };
  return async (cache) => {
    if (!(await isPeerActive(manager, cache, lease, operatorNamespace).catch(unreadable))) return;
    const message = `another operator holds the ${subject} and is at work; stop it`;
    throw new Problem("PeerOperatorActive", message, { retryAfterMs: PEER_RETRY_MS });
  };
}

/** A reconcile that stands still while the peer is at work: both would write the same objects. */
export function whenAlone(check: PeerCheck, reconcile: Reconcile): Reconcile {
  return async (key, ctx) => {
    try {
      await check(ctx.cache);
    } catch (error) {
      if (!(error instanceof Problem) || error.transient) throw error;
      return { requeueAfter: PEER_RETRY_MS };
    }
    return reconcile(key, ctx);
  };
}
