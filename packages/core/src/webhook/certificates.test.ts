import { expect, it } from "vitest";
import { BACKDATE_MS, createCa, inspectCertificate, issueServing, servingProblem } from "./certificates.ts";

it("CORE-346 a certificate reads back with the names and times that it was issued for", async () => {
  const now = Date.UTC(2030, 0, 1);
  const names = ["hooks.quartet.svc", "127.0.0.1", "::1"];
  const ca = await createCa(now);
  const leaf = await issueServing(ca, names, now, 60_000);
  expect(inspectCertificate(leaf.cert + ca.cert)).toEqual({
    notBefore: now - BACKDATE_MS,
    notAfter: now + 60_000,
    dnsNames: names,
    isCa: false,
  });
  expect(inspectCertificate(ca.cert)).toMatchObject({ dnsNames: [], isCa: true });
  expect(servingProblem(leaf, ca.cert, names, now)).toBeUndefined();
});
