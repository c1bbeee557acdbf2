/** Clusters that share an account, and objects that share a record. */
import { eventually, type TestManager } from "@quartet/testing/stage";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ANNOTATIONS } from "../src/constants.ts";
import { type Loose, shareStage, type TunnelStage } from "./support/stage.ts";

let stage: TunnelStage;
let manager: TestManager | undefined;
// After the stage is cleared, which needs the manager: hooks run from the last to the first.
afterEach(() => manager?.stop());
const shared = shareStage(async () => {});
beforeEach(() => {
  stage = shared.stage;
});

/** The one manager that runs, in place of the one before. */
async function startManager(flags: Readonly<Record<string, string | boolean>> = {}): Promise<void> {
  await manager?.stop();
  manager = await stage.startManager({ flags });
}

const records = (): Loose[] => [...stage.cloudflare.state.zones.get("test-zone-id")!.records.values()];
const names = (): string[] =>
  records()
    .map(({ name }) => name)
    .sort();
const networks = (): Loose[] =>
  [...stage.cloudflare.state.lists.networks.values()].filter(({ name }) => name === "office");

describe("cluster id", () => {
  it("TUN-801 TUN-805 markers get the name of the cluster without anything being made anew", async () => {
    const { namespace } = stage;
    await startManager();
    const spec = { name: "api.example.com", type: "A", content: "192.0.2.1", comment: "mine" };
    await stage.create("DNSRecord", "api", { spec });
    await stage.create("VirtualNetwork", "office", { spec: { comment: "hq" } });
    await eventually(() =>
      expect([records(), networks()]).toMatchObject([
        [{ comment: `[managed-by:DNSRecord/${namespace}/api] mine` }],
        [{ comment: "[managed-by:VirtualNetwork/office] hq" }],
      ]),
    );
    await eventually(async () => {
      expect(await stage.ready("DNSRecord", "api")).toMatchObject({ status: "True" });
      expect(await stage.ready("VirtualNetwork", "office")).toMatchObject({ status: "True" });
    });
    const ids = [records()[0].id, networks()[0].id];
    await startManager({ "tunnel-cluster-id": "east" });
    await eventually(() =>
      expect([records(), networks()]).toMatchObject([
        [{ id: ids[0], comment: `[managed-by:DNSRecord/${namespace}/api@east] mine` }],
        [{ id: ids[1], comment: "[managed-by:VirtualNetwork/office@east] hq" }],
      ]),
    );
  });

  it("TUN-805 TUN-806 what an object of the same name in another cluster manages is left alone", async () => {
    const { namespace } = stage;
    const comment = `[managed-by:DNSRecord/${namespace}/api@west]`;
    const answer = await fetch(`${stage.cloudflare.url}/zones/test-zone-id/dns_records`, {
      method: "POST",
      headers: { authorization: "Bearer test-token" },
      body: JSON.stringify({ name: "api.example.com", type: "A", content: "192.0.2.1", ttl: 1, comment }),
    });
    expect(answer.status).toBe(200);
    await startManager({ "tunnel-cluster-id": "east" });
    await stage.create("DNSRecord", "api", {
      metadata: { annotations: { "cloudflare-operator.io/adopt": "true" } },
      spec: { name: "api.example.com", type: "A", content: "192.0.2.9" },
    });
    await eventually(async () =>
      expect(await stage.ready("DNSRecord", "api")).toMatchObject({
        status: "False",
        reason: "AdoptionConflict",
        message: `record managed by DNSRecord/${namespace}/api@west`,
      }),
    );
    await stage.remove("DNSRecord", "api");
    await eventually(async () => expect(await stage.find("DNSRecord", "api")).toBeUndefined());
    expect(records()).toMatchObject([{ comment, content: "192.0.2.1" }]);
  });
});

it("D13 TUN-924 records that nobody manages are taken over where a flag says so, those of others are not", async () => {
  await startManager({ "tunnel-overwrite-unmanaged-dns": true });
  const spec = { type: "A", content: "192.0.2.9" };
  const theirs = "[managed-by:DNSRecord/else/where]";
  const zone = stage.cloudflare.state.zones.get("test-zone-id")!;
  for (const [id, comment] of [
    ["free", null],
    ["taken", theirs],
  ] as const)
    zone.records.set(id, {
      id,
      name: `${id}.example.com`,
      type: "A",
      content: "192.0.2.1",
      ttl: 1,
      comment,
      tags: [],
    });
  for (const name of ["free", "taken"])
    await stage.create("DNSRecord", name, { spec: { ...spec, name: `${name}.example.com` } });
  await eventually(async () => {
    expect(await stage.ready("DNSRecord", "free")).toMatchObject({ status: "True" });
    expect(await stage.ready("DNSRecord", "taken")).toMatchObject({ reason: "AdoptionConflict" });
  });
  expect(records()).toMatchObject([
    { id: "free", content: "192.0.2.9" },
    { id: "taken", content: "192.0.2.1", comment: theirs },
  ]);
});

describe("one host of two Ingresses", () => {
  it("TUN-473 TUN-475 TUN-929 is one record of both, after a restart too, and goes with the last", async () => {
    await startManager();
    await stage.create("ClusterTunnel", "main", { spec: { newTunnel: { name: "main" } } });
    await stage.ingress("first", "a.example.com", "one", "/one");
    const first = "first-a-example-com";
    await eventually(async () =>
      expect(await stage.ready("DNSRecord", first)).toMatchObject({ status: "True" }),
    );
    await stage.ingress("second", "a.example.com", "two", "/two");
    const second = "second-a-example-com";
    const shared = () =>
      eventually(async () =>
        expect((await stage.get("DNSRecord", second)).status).toMatchObject({
          state: "Active",
          conditions: [{ type: "Ready", status: "True", reason: "Shared" }],
        }),
      );
    await shared();
    const [{ id }] = records();
    const from = stage.cloudflare.requests.length;
    await startManager();
    // Both are compared again.
    await eventually(() => {
      const looked = stage.cloudflare.requests
        .slice(from)
        .filter(({ path }) => path.includes("/dns_records"));
      expect(looked.length).toBeGreaterThanOrEqual(2);
    });
    await stage.remove("Ingress", "first");
    await stage.remove("DNSRecord", first);
    await eventually(() =>
      expect(records()).toMatchObject([
        { id, comment: `[managed-by:DNSRecord/${stage.namespace}/${second}]` },
      ]),
    );
    expect((await stage.events(second)).filter((text) => text.includes("AdoptionConflict"))).toEqual([]);
    await stage.remove("Ingress", "second");
    await stage.remove("DNSRecord", second);
    await eventually(() => expect(records()).toEqual([]));
    // Their DNSRecords would have one name.
    await stage.ingress("first", "a.example.com", "one");
    await stage.ingress("first-a", "example.com", "two");
    await eventually(() => expect(names()).toEqual(["a.example.com", "example.com"]));
  });
});

it("TUN-473 Ingresses that want one name for their DNSRecords at the same moment take none from each other", async () => {
  const hosts: string[] = [];
  for (const name of ["a", "b", "c"]) {
    await stage.ingress(name, `www.${name}.example.com`, "one");
    await stage.ingress(`${name}-www`, `${name}.example.com`, "two");
    hosts.push(`www.${name}.example.com`, `${name}.example.com`);
  }
  await startManager();
  // All of them wait for it, and go on together.
  await stage.create("ClusterTunnel", "main", { spec: { newTunnel: { name: "main" } } });
  await eventually(() => expect(names()).toEqual(hosts.sort()));
  const objects = await stage.list("DNSRecord");
  expect(objects.map(({ metadata }) => metadata.generation)).toEqual(hosts.map(() => 1));
});

it("TUN-473 the DNSRecord of an Ingress is put right after an edit, and keeps what was added", async () => {
  await startManager();
  await stage.create("ClusterTunnel", "main", { spec: { newTunnel: { name: "main" } } });
  await stage.ingress("shop", "a.example.com", "one");
  const name = "shop-a-example-com";
  const { metadata, spec } = await eventually(() => stage.get("DNSRecord", name));
  await stage.patch("DNSRecord", name, { spec: { content: "other.example.com", comment: "ours" } });
  await eventually(async () =>
    expect(await stage.get("DNSRecord", name)).toMatchObject({
      metadata: { uid: metadata.uid },
      spec: { ...spec, comment: "ours" },
    }),
  );
});

describe("the host of an Ingress whose record another DNSRecord manages", () => {
  const sharer = "shop-a-example-com";
  const becomes = (name: string, reason: string) =>
    eventually(async () => expect(await stage.ready("DNSRecord", name)).toMatchObject({ reason }));
  beforeEach(async () => {
    await startManager();
    await stage.create("ClusterTunnel", "main", { spec: { newTunnel: { name: "main" } } });
    const content = `${await stage.activeTunnel("main")}.cfargotunnel.com`;
    await stage.create("DNSRecord", "by-hand", { spec: { name: "a.example.com", type: "CNAME", content } });
    await becomes("by-hand", "Synced");
    await stage.ingress("shop", "a.example.com", "one");
    await becomes(sharer, "Shared");
  });

  it("TUN-929 gets its own when that is deleted", async () => {
    await stage.remove("DNSRecord", "by-hand");
    await becomes(sharer, "Synced");
    expect(names()).toEqual(["a.example.com"]);
  });

  it("TUN-929 gets its own when that is given another name", async () => {
    await stage.patch("DNSRecord", "by-hand", { spec: { name: "b.example.com" } });
    await becomes(sharer, "Synced");
    expect(names()).toEqual(["a.example.com", "b.example.com"]);
  });

  it("TUN-929 shares it again after a time of not being ready", async () => {
    const pause = (value: string | null) =>
      stage.patch("DNSRecord", sharer, { metadata: { annotations: { [ANNOTATIONS.pause]: value } } });
    await pause("true");
    await becomes(sharer, "Paused");
    await pause(null);
    await becomes(sharer, "Shared");
    expect(records()).toMatchObject([{ comment: `[managed-by:DNSRecord/${stage.namespace}/by-hand]` }]);
  });
});
