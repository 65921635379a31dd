import { X509Certificate } from "node:crypto";
import { createSelfSigned } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { base64, fromUtf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { LoneCore } from "./lone-core.js";
import { callBytes, found, get, joined, put, resumeAll, verifyDirectory } from "./support.js";

function curveOf(pem: string | undefined): string | undefined {
  return new X509Certificate(pem ?? "").publicKey.asymmetricKeyDetails?.namedCurve;
}

it.each([
  { named: "prime256v1", service: { type: "new" } },
  { named: "secp384r1", service: { type: "new", curve: "P-384" } },
] as const)("a service keeps the curve $named for its keys, from channels to receipts", async ({ named, service }) => {
  const primary = await found({ service });
  const { serviceCertificate = "" } = primary.node;
  expect(curveOf(serviceCertificate)).toBe(named);
  const backup = await joined(primary);
  const txId = await put(backup, "a", 1);
  for (const form of ["json", "cose"]) {
    const receipt = await callBytes(primary.node, `/tx/${txId}/receipt?form=${form}`);
    const verified = await verifyReceipt(receipt.body, { crypto: suiteCrypto(suite), serviceCertificate });
    expect(verified).toHaveProperty("form", form);
    if (form === "json") expect(curveOf(JSON.parse(fromUtf8(receipt.body)).cert)).toBe(named);
  }
  await Promise.all([primary.node.stop(), backup.node.stop()]);
  for (const { dir } of [primary, backup]) {
    expect(await verifyDirectory(dir, serviceCertificate)).toMatchObject({ ok: true });
  }
  const { nodes } = await resumeAll([primary.dir, backup.dir]);
  for (const node of nodes) expect(await get(node, "a")).toBe(1);
});

it("a service on P-384 refuses a node with a key on P-256", () => {
  const core = new LoneCore();
  core.settle();
  const keyPair = suite.generateKeyPair("P-256");
  const notBefore = new Date(0);
  const notAfter = new Date(1e12);
  const certificate = createSelfSigned(suite, keyPair, { name: "joiner", hosts: [], notBefore, notAfter });
  const request = {
    publicKey: base64(keyPair.publicKey.spki),
    nodeAddress: "127.0.0.1:3",
    apiAddress: "127.0.0.1:4",
  };
  const id = core.request("POST", "/node/join", request, certificate);
  const answer = core.settle().find((output) => output.type === "respond" && output.id === id);
  expect(answer).toMatchObject({ status: 403 });
});
