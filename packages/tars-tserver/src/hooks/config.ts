/** Validation of TConfigs, which also marks the versions that a new one takes the place of (V-040 to 052). */
import {
  type DeepReadonly,
  isConflict,
  isNotFound,
  type KubeObject,
  messageOf,
  selectorText,
} from "@quartet/core";
import type { AdmissionContext, Refusal } from "@quartet/core/webhook";
import {
  type ConfigFacts,
  familyKey,
  isMasterInForce,
  MASTER,
  slavesDenial,
  validateConfigDelete,
  validateConfigUpdate,
  validateNewConfig,
} from "../admission/config.ts";
import type { TConfig } from "../api.gen.ts";
import { FIELD_MANAGER } from "../identity.ts";
import { T_CONFIG } from "../kinds.ts";
import {
  ACTIVATED_LABEL,
  APP_LABEL,
  CONFIG_NAME_LABEL,
  DEACTIVATE_LABEL,
  DEACTIVATE_VALUE,
  DEACTIVATING_LABEL,
  DELETING_LABEL,
  DELETING_VALUE,
  POD_SEQ_LABEL,
  SERVER_LABEL,
} from "../labels.ts";
import { type HookContext, isReferredTo, namespaceOf, verdict } from "./context.ts";

type Answer = readonly [] | Refusal;

/** Marks in one request at the most; the controller finishes what is left of a long history. */
const MAX_MARKS = 32;
/** Tries of one mark before the request is refused. */
const MARK_TRIES = 3;
/** Selector of versions without a mark. */
const UNMARKED = `!${DEACTIVATE_LABEL},!${DEACTIVATING_LABEL},!${DELETING_LABEL}`;

/** CREATE. */
export async function createConfig(
  object: DeepReadonly<KubeObject>,
  ctx: AdmissionContext,
  context: HookContext,
): Promise<Answer> {
  const config = object as DeepReadonly<TConfig>;
  const lookups = await context.lookups(ctx.signal);
  const known = lookups.family(namespaceOf(ctx.request), familyKey(config));
  let denial = validateNewConfig(config, known);
  // The master may be newer than the cache (API-005).
  if (denial !== undefined) denial = validateNewConfig(config, await liveFamily(config, ctx, context));
  if (denial !== undefined) return verdict(denial);
  return config.activated === true ? takeOver(config, ctx, context) : [];
}

async function liveFamily(
  config: DeepReadonly<TConfig>,
  { request, signal }: AdmissionContext,
  { client }: HookContext,
): Promise<ConfigFacts[]> {
  const labelSelector = active(config, MASTER);
  const { items } = await client.list(T_CONFIG, { namespace: namespaceOf(request), labelSelector, signal });
  return items;
}

/** UPDATE. */
export async function updateConfig(
  object: DeepReadonly<KubeObject>,
  ctx: AdmissionContext,
  context: HookContext,
): Promise<Answer> {
  const config = object as DeepReadonly<TConfig>;
  const old = ctx.old as DeepReadonly<TConfig>;
  if (await context.identities.isOperator(ctx.request)) return [];
  const denial = validateConfigUpdate(config, old);
  if (denial !== undefined) return verdict(denial);
  return config.activated === true && old.activated !== true ? takeOver(config, ctx, context) : [];
}

/** DELETE. */
export async function deleteConfig(
  object: DeepReadonly<KubeObject>,
  ctx: AdmissionContext,
  context: HookContext,
): Promise<Answer> {
  const { identities, clock, deleteGuardMs } = context;
  if (identities.isSystem(ctx.request) || (await identities.isOperator(ctx.request))) return [];
  const config = object as DeepReadonly<TConfig>;
  const lookups = await context.lookups(ctx.signal);
  const family = lookups.family(namespaceOf(ctx.request), familyKey(config));
  const result = validateConfigDelete(config, family, { ms: deleteGuardMs, now: clock.now() });
  if ("denied" in result) return verdict(result.denied);
  if (isMasterInForce(config) && (await isReferredTo(context, T_CONFIG, slaves(config), ctx))) {
    return verdict(slavesDenial(config));
  }
  return mark(result.doomed, { [DELETING_LABEL]: DELETING_VALUE }, ctx, context);
}

/** Selector of the versions of a master and of its slaves. */
function familyOf({ app, server = "", configName }: DeepReadonly<TConfig>): string {
  return selectorText({
    matchLabels: { [APP_LABEL]: app, [SERVER_LABEL]: server, [CONFIG_NAME_LABEL]: configName },
  });
}

/** Selector of the slaves of a master. */
function slaves(config: DeepReadonly<TConfig>): string {
  return `${familyOf(config)},${POD_SEQ_LABEL}!=${MASTER}`;
}

/** Selector of the active versions of one member of a family. */
function active(config: DeepReadonly<TConfig>, podSeq: string): string {
  return `${familyOf(config)},${selectorText({ matchLabels: { [POD_SEQ_LABEL]: podSeq, [ACTIVATED_LABEL]: "true" } })}`;
}

/** Marks the versions in force, so that no reader sees two of them (V-046). */
async function takeOver(
  config: DeepReadonly<TConfig>,
  ctx: AdmissionContext,
  context: HookContext,
): Promise<Answer> {
  // The version in force may be newer than the cache (API-005).
  const { items } = await context.client.list(T_CONFIG, {
    namespace: namespaceOf(ctx.request),
    labelSelector: `${active(config, config.podSeq ?? MASTER)},${UNMARKED}`,
    metadataOnly: true,
    signal: ctx.signal,
  });
  const others = items.filter(({ metadata }) => metadata.name !== config.metadata.name);
  return mark(others, { [DEACTIVATE_LABEL]: DEACTIVATE_VALUE }, ctx, context);
}

async function mark(
  configs: readonly Pick<ConfigFacts, "metadata">[],
  labels: Readonly<Record<string, string>>,
  { dryRun, signal, request }: AdmissionContext,
  { client }: HookContext,
): Promise<Answer> {
  if (dryRun) return [];
  for (const { metadata } of configs.slice(0, MAX_MARKS)) {
    const key = { namespace: namespaceOf(request), name: metadata.name ?? "" };
    const body = { metadata: { ...(metadata.uid !== undefined && { uid: metadata.uid }), labels } };
    try {
      await retrying(() =>
        client.patch(T_CONFIG, key, { type: "merge", body }, { signal, fieldManager: FIELD_MANAGER }),
      );
    } catch (error) {
      if (isNotFound(error)) continue;
      return verdict(`tconfig ${key.namespace}/${key.name} cannot be marked: ${messageOf(error)}`);
    }
  }
  return [];
}

async function retrying(write: () => Promise<unknown>): Promise<void> {
  for (let tries = 1; ; tries += 1) {
    try {
      await write();
      return;
    } catch (error) {
      if (!isConflict(error) || tries >= MARK_TRIES) throw error;
    }
  }
}
