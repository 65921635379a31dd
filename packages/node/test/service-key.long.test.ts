/** The service gets a new key while it runs, because somebody else has the old one. */
import { readFile } from "node:fs/promises";
import { createServer } from "node:https";
import { join } from "node:path";
import { endorse, type KeyPair, parseCertificate, pemDecode, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { fromUtf8, type NodeId } from "@sealane/wire";
import { parseEntriesPage } from "@sealane/wire/api";
import { expect, it, onTestFinished, vi } from "vitest";
import { ALWAYS, nodeIdOf } from "../src/core/state/identity.js";
import { nodeInfos } from "../src/core/state/tables.js";
import { DataDir } from "../src/host/directory/data-dir.js";
import {
  type Credential,
  call,
  callBytes,
  cast,
  found,
  get,
  joined,
  joining,
  leaderOf,
  put,
  remove,
  resume,
  resumeAll,
  verifyDirectory,
  WatchedNode,
} from "./support.js";

/** Votes for a new service key, and waits until the nodes show it. */
async function rotate(first: WatchedNode, ...others: WatchedNode[]): Promise<{ before: string; after: string }> {
  const before = first.node.serviceCertificate ?? "";
  const { publicKey } = parseCertificate(suite, pemDecode("CERTIFICATE", before));
  const action = { type: "rotate-service-key", current: spkiHash(suite, publicKey.spki) } as const;
  const accepted = { status: 200, body: { status: "accepted" } };
  expect(await cast(first, first, action)).toMatchObject(accepted);
  for (const each of [first, ...others]) await shows(each, (certificate) => certificate !== before);
  return { before, after: first.node.serviceCertificate ?? "" };
}

/** Waits until a node follows the change of the service certificate. */
function shows({ node }: WatchedNode, fits: (certificate: string | undefined) => boolean): Promise<void> {
  return expect.poll(() => fits(node.serviceCertificate)).toBe(true);
}

/** Whether the service has recorded that a node takes part. Until then its key cannot change. */
async function hasTakenPart({ node }: WatchedNode, id: NodeId): Promise<boolean> {
  const { entries } = parseEntriesPage((await call(node, "GET", "/tx?limit=100")).body);
  const records = entries.flatMap(({ publicMaps }) => publicMaps.filter(({ name }) => name === nodeInfos.name));
  return records.some(({ writes }) => {
    const own = writes.find(([key]) => nodeInfos.key.decode(key) === id);
    return own !== undefined && nodeInfos.value.decode(own[1]).joined === true;
  });
}

/** The service key in a node's directory, as anyone who was root on its machine has it. */
async function stolenKey({ dir }: WatchedNode): Promise<KeyPair> {
  const { serviceKey } = JSON.parse(await readFile(join(dir, "node.private.json"), "utf8"));
  return suite.importPrivateKey(pemDecode("PRIVATE KEY", serviceKey));
}

/** A server of the thief, with a certificate from the stolen key. */
async function falseNode(keyPair: KeyPair, serviceCertificate: string, intermediate = ""): Promise<string> {
  const own = suite.generateKeyPair("P-384");
  const service = { keyPair, certificate: pemDecode("CERTIFICATE", serviceCertificate) };
  const leaf = { publicKey: own.publicKey, name: nodeIdOf(suite, own.publicKey), hosts: ["127.0.0.1"], ...ALWAYS };
  const cert = pemEncode("CERTIFICATE", endorse(suite, service, leaf)) + intermediate;
  const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(own.privateKey));
  return serve({ cert, key });
}

/** @returns the address of a server that answers every request with the same text. */
async function serve(identity: Credential): Promise<string> {
  const server = createServer(identity, (_request, response) => response.end('{"is":"false"}'));
  await new Promise<void>((resolve) => {
    server.listen(0, "127.0.0.1", resolve);
  });
  onTestFinished(() => void server.close());
  const address = server.address();
  return `https://127.0.0.1:${typeof address === "object" ? address?.port : 0}`;
}

it("a stolen service key is worthless for nodes, and for clients that know the new certificate", async () => {
  const first = await found();
  const second = await joined(first);
  const early = await put(first, "early");
  const stolen = await stolenKey(second);
  await remove(first, second.node.nodeId);
  await second.node.retired;
  const { before, after } = await rotate(first);

  // Clients with either certificate find the service.
  for (const serviceCertificate of [before, after]) {
    const server = { apiUrl: first.node.apiUrl, serviceCertificate };
    expect(await call(server, "GET", "/records/early")).toMatchObject({ status: 200 });
  }
  // The removed node itself counts as a false node too.
  const files = ["node.json", "node.private.json"].map((name) => readFile(join(second.dir, name), "utf8"));
  const [{ certificate: cert }, { nodeKey: key }] = (await Promise.all(files)).map((text) => JSON.parse(text));
  const removed = await serve({ cert, key });
  await expect(call({ apiUrl: removed, serviceCertificate: after }, "GET", "/")).rejects.toThrow();
  const apiUrl = await falseNode(stolen, before);
  await expect(call({ apiUrl, serviceCertificate: after }, "GET", "/")).rejects.toThrow();
  // This is why clients have to get the new certificate.
  expect(await call({ apiUrl, serviceCertificate: before }, "GET", "/")).toMatchObject({ body: { is: "false" } });

  // The old certificate proves what was written before, and the new one proves the rest.
  const late = await put(first, "late");
  for (const [txId, serviceCertificate] of [
    [early, before],
    [late, after],
  ] as const) {
    const { body } = await callBytes(first.node, `/tx/${txId}/receipt`);
    expect(await verifyReceipt(body, { crypto: suiteCrypto(suite), serviceCertificate })).toMatchObject({
      transactionId: { seqno: expect.any(Number) },
    });
  }
  // New nodes join with the new certificate, and the ledger still verifies as a whole.
  const third = await joined(first, { ...joining(first, "beginning") });
  expect(await get(third, "late")).toBe("late");
  await Promise.all([first, third].map(({ node }) => node.stop()));
  expect(await readFile(join(first.dir, "service.pem"), "utf8")).toBe(after);
  for (const { dir } of [first, third]) expect(await verifyDirectory(dir, after)).toMatchObject({ ok: true });
  const { primary } = await resumeAll([first.dir, third.dir]);
  await put(primary, "again");
});

it("a client with the old certificate reaches a node that joined after the change", async () => {
  const first = await found();
  const { before } = await rotate(first);
  const { node } = await joined(first);
  const server = { apiUrl: node.apiUrl, serviceCertificate: before };
  expect(await call(server, "GET", "/health")).toMatchObject({ status: 200 });
});

it("a client with the old certificate reaches a node that restarts, as soon as its port is open", async () => {
  const first = await found();
  const { before } = await rotate(first);
  await first.node.stop();
  const server = { apiUrl: first.node.apiUrl, serviceCertificate: before };
  const { findHardState } = DataDir.prototype;
  let early: unknown;
  // The node reads this file when its ports are open, and before it reads its ledger.
  const spy = vi.spyOn(DataDir.prototype, "findHardState").mockImplementation(async function (this: DataDir) {
    early = await call(server, "GET", "/health").catch((error: unknown) => error);
    return findHardState.call(this);
  });
  onTestFinished(() => spy.mockRestore());
  await resume(first.dir);
  expect(early).toMatchObject({ status: 200 });
});

it("a node that was off while the key changed comes back, although it knows only the old one", async () => {
  const first = await found();
  const second = await joined(first);
  const third = await joined(first);
  await expect.poll(() => hasTakenPart(first, third.node.nodeId)).toBe(true);
  await third.node.stop();
  const { after } = await rotate(first, second);
  await put(first, "meanwhile");
  const back = await resume(third.dir);
  await shows(back, (certificate) => certificate === after);
  expect(await get(back, "meanwhile", "?consistency=serializable")).toBe("meanwhile");
  // It can lead, and sign with the new key.
  const { nodeId } = back.node;
  await cast(first, first, { type: "transfer-primary", nodeId, view: first.node.state().view });
  await leaderOf([back]);
  const txId = await put(back, "later");
  const { body } = await callBytes(back.node, `/tx/${txId}/receipt?form=cose`);
  await verifyReceipt(body, { crypto: suiteCrypto(suite), serviceCertificate: after });
});

it("the key from before a recovery is worthless too, although the new identity endorses it for receipts", async () => {
  const first = await found();
  const txId = await put(first, "early");
  const before = first.node.serviceCertificate ?? "";
  const stolen = await stolenKey(first);
  await first.node.stop();
  const recovered = await WatchedNode.start({ dataDir: first.dir, service: { type: "recover" } });
  const { serviceCertificate = "" } = recovered.node;
  const { body } = await callBytes(recovered.node, `/tx/${txId}/receipt`);
  await verifyReceipt(body, { crypto: suiteCrypto(suite), serviceCertificate });
  const [endorsement] = JSON.parse(fromUtf8(body)).service_endorsements;
  const apiUrl = await falseNode(stolen, before, endorsement);
  await expect(call({ apiUrl, serviceCertificate }, "GET", "/")).rejects.toThrow();
});
