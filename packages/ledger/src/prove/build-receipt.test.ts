import { suiteCrypto, verifyReceipt } from "@sealane/verify/parts";
import { concatBytes, hex, seqno, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { at, put, secrets, serviceSigner, sign, suite, V2 } from "../../test/fixture.js";
import { CLAIMS, receiptWorld } from "../../test/receipts.js";
import { type LedgerSource, memorySource } from "../chunks/ledger-source.js";
import { decodeEntry } from "../entry/decode-entry.js";
import { LedgerError } from "../errors.js";
import { Ledger } from "../log/ledger.js";
import { buildReceipt, receiptOf, type SourceReceiptOptions } from "./build-receipt.js";

const world = receiptWorld();
const { ledger } = world;
const entries = Array.from({ length: 9 }, (_, index) => bytesOf(index + 1));
const options = { suite, secrets, committed: seqno(9) };

function bytesOf(number: number): Uint8Array {
  return concatBytes(...(ledger.range(seqno(number), seqno(number)) ?? []));
}

/** A ledger directory with all entries in one open chunk. */
function openChunk(bytes: readonly Uint8Array[] = entries): LedgerSource {
  return memorySource(new Map([["ledger_1", concatBytes(new Uint8Array(8), ...bytes)]]));
}

async function build(number: number, more: Partial<SourceReceiptOptions> = {}, source = openChunk()) {
  return buildReceipt(source, { view: V2, seqno: seqno(number) }, { ...options, ...more });
}

async function codeFor(...args: Parameters<typeof build>): Promise<unknown> {
  return build(...args).then(
    () => "no error",
    (error: unknown) => (error instanceof LedgerError ? error.code : error),
  );
}

test("a directory and the two entries alone give the same receipt", async () => {
  for (let number = 1; number <= 9; number++) {
    expect(await build(number)).toEqual(world.receipt(number));
  }
});

test("uses the first signature after the transaction", async () => {
  expect((await build(4)).signatureTxId).toEqual({ view: 2, seqno: 5 });
  expect((await build(5)).signatureTxId).toEqual({ view: 2, seqno: 5 });
  expect((await build(6)).signatureTxId).toEqual({ view: 2, seqno: 9 });
});

test("does not read chunks before the transaction", async () => {
  const first = concatBytes(new Uint8Array(8), ...entries.slice(0, 5));
  const files = memorySource(
    new Map([
      ["ledger_1-5.committed", first],
      ["ledger_6", concatBytes(new Uint8Array(8), ...entries.slice(5))],
    ]),
  );
  const read: string[] = [];
  const source: LedgerSource = {
    files: async () =>
      (await files.files()).map((file) => ({
        ...file,
        read: (offset, length) => {
          read.push(file.name);
          return file.read(offset, length);
        },
      })),
  };
  expect(await build(7, {}, source)).toEqual(world.receipt(7));
  expect(new Set(read)).toEqual(new Set(["ledger_6"]));
});

test("refuses a transaction that is not known to be committed", async () => {
  expect(await codeFor(6, { committed: seqno(5) })).toBe("not-committed");
  expect(await codeFor(5, { committed: seqno(5) })).toBe("no error");
  const source = openChunk();
  const txId = { view: V2, seqno: seqno(3) };
  await expect(buildReceipt(source, txId, { suite, secrets })).rejects.toMatchObject({ code: "not-committed" });
  const committed = memorySource(
    new Map([["ledger_1-5.committed", concatBytes(new Uint8Array(8), ...entries.slice(0, 5))]]),
  );
  expect(await buildReceipt(committed, txId, { suite, secrets })).toEqual(world.receipt(3));
});

test("refuses other claims than those of the transaction", async () => {
  expect((await build(3, { claims: CLAIMS })).json.leaf_components?.claims_digest).toBe(hex(suite.sha256(CLAIMS)));
  expect(await codeFor(2, { claims: CLAIMS })).toBe("claims-mismatch");
  expect(await codeFor(5, { claims: CLAIMS })).toBe("claims-mismatch");
});

test("does not deny a transaction that is older than the ledger's first entry", async () => {
  const file = concatBytes(new Uint8Array(8), ...entries.slice(5));
  const later = buildReceipt(memorySource(new Map([["ledger_6", file]])), { view: V2, seqno: seqno(2) }, options);
  await expect(later).rejects.toMatchObject({ code: "not-found", message: expect.stringContaining("but later ones") });
});

test("has a code for each reason why there is no receipt", async () => {
  expect(await codeFor(10)).toBe("not-found");
  expect(await codeFor(2, {}, openChunk([]))).toBe("not-found");
  const other = buildReceipt(openChunk(), { view: view(3), seqno: seqno(2) }, options);
  await expect(other).rejects.toMatchObject({ code: "not-found" });
  expect(await codeFor(7, {}, openChunk(entries.slice(0, 8)))).toBe("not-signed");
  const { secrets: _, ...withoutSecrets } = options;
  await expect(buildReceipt(openChunk(), { view: V2, seqno: seqno(2) }, withoutSecrets)).rejects.toMatchObject({
    code: "no-secret",
  });
});

test("needs no secrets for a signature transaction", async () => {
  const { secrets: _, ...withoutSecrets } = options;
  const built = await buildReceipt(openChunk(), { view: V2, seqno: seqno(5) }, withoutSecrets);
  expect(built).toEqual(world.receipt(5));
});

test("the service signs the COSE form when the ledger has none", async () => {
  const { node, service, servicePem } = world;
  const bare = new Ledger({ suite, secrets });
  bare.append({ view: V2, writeSet: put("key", "value") });
  bare.append({ view: V2, writeSet: put("key", "other value") });
  bare.appendSignature({ view: V2, ...node });
  const [written, signature] = [2, 3].map((number) =>
    decodeEntry(suite, secrets, at(bare.range(seqno(number), seqno(number)) ?? [], 0)),
  );
  if (written === undefined || signature === undefined) throw new Error("the ledger has both entries");
  expect(receiptOf(written, signature, { suite, secrets }).cose).toBeUndefined();
  const signed = receiptOf(written, signature, { suite, secrets, service: serviceSigner(service) });
  const verified = await verifyReceipt(signed.cose ?? "", {
    crypto: suiteCrypto(suite),
    serviceCertificate: servicePem,
  });
  expect(verified).toMatchObject({ transactionId: { view: 2, seqno: 2 }, root: signed.root });
  // A signature in the ledger is used as it is.
  expect(world.receipt(3).cose).toBeDefined();
  expect((await build(3, { service: serviceSigner() })).cose).toEqual(world.receipt(3).cose);
});

test("refuses a damaged ledger", async () => {
  const { node } = world;
  const changed = entries.map((bytes, index) => {
    const copy = bytes.slice();
    if (index === 2) copy[1] = 2; // a changed flag changes the leaf, but the tag still verifies
    return copy;
  });
  expect(await codeFor(3, {}, openChunk(changed))).toBe("root-mismatch");
  const [entry, signature] = [2, 5].map((number) => decodeEntry(suite, secrets, at(entries, number - 1)));
  if (entry === undefined || signature?.signature === undefined) throw new Error("both are there");
  const forge = (change: object) => ({ ...signature, signature: { ...signature.signature, ...change } as never });
  const code = (change: object) => {
    try {
      receiptOf(entry, forge(change), { suite, secrets });
      return "no error";
    } catch (error) {
      return error instanceof LedgerError ? error.code : error;
    }
  };
  expect(code({})).toBe("no error");
  expect(code({ root: new Uint8Array(32) })).toBe("root-mismatch");
  expect(code({ tree: new Uint8Array(16) })).toBe("bad-tree");
  expect(code({ sig: new Uint8Array(8) })).toBe("bad-signature");
  expect(code({ cert: undefined })).toBe("unknown-node");
  expect(code({ node: "00".repeat(32) })).toBe("bad-node-id");
  expect(() => receiptOf(signature, entry, { suite, secrets })).toThrow(LedgerError);
  expect(node.nodeId).toBe(signature.signature?.node);
});

test("takes the certificate from the tables if the signature entry has none", async () => {
  const bare = receiptWorld();
  const { nodeId, keyPair } = bare.node;
  // Entries of CCF 1.x do not contain the certificate.
  const sealed = sign(bare.ledger, { nodeId, keyPair, certificatePem: undefined as never }, V2);
  const all = Array.from({ length: 10 }, (_, index) =>
    concatBytes(...(bare.ledger.range(seqno(index + 1), seqno(index + 1)) ?? [])),
  );
  const built = await build(10, { committed: seqno(10) }, openChunk(all));
  expect(built.json.cert).toBe(bare.node.certificatePem);
  expect(sealed.seqno).toBe(10);
  const crypto = suiteCrypto(suite);
  expect(
    await verifyReceipt(JSON.stringify(built.json), { crypto, serviceCertificate: bare.servicePem }),
  ).toBeDefined();
});
