/** A DNSRecord that shares a remote record follows the one that manages it (TUN-929). */
import { type Condition, findCondition, keyOf, type MapFn } from "@quartet/core";
import type { DNSRecord } from "../api.gen.ts";
import { type Cached, DNS_RECORD } from "../kinds.ts";
import { type DnsRun, isShared, recordIds } from "./dns-run.ts";

/** Index of DNSRecords by {@link rolesOf}. */
export const ROLE_INDEX = "role";

/** `shares <id>` or `manages <id>` for each remote record that the status names. */
export function rolesOf(object: Cached<DNSRecord>): string[] {
  const role = isShared(object) ? "shares" : "manages";
  return recordIds(object).map((id) => `${role} ${id}`);
}

/** Those that share what the object manages. One that begins to share looks again: the other may have gone meanwhile. */
export const sharers: MapFn<DNSRecord> = (object, cache) =>
  isShared(object)
    ? [keyOf(object)]
    : recordIds(object).flatMap((id) => cache.byIndex(DNS_RECORD, ROLE_INDEX, `shares ${id}`).map(keyOf));

/** A value that changes when the DNSRecord that manages a shared record has gone or has acted on an edit. */
export function sharedRevision({ object, ctx }: DnsRun): unknown {
  if (!isShared(object)) return null;
  return recordIds(object)
    .flatMap((id) => ctx.cache.byIndex(DNS_RECORD, ROLE_INDEX, `manages ${id}`))
    .map(({ metadata, status }) => {
      const ready = findCondition(status?.conditions as Condition[] | undefined, "Ready");
      return `${metadata.uid} ${ready?.observedGeneration} ${ready?.status} ${status?.resolvedContent}`;
    })
    .sort();
}
