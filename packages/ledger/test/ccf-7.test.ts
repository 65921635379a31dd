/**
 * What CCF 7 has changed, tried with the nearest outside data: a real receipt of CCF 6, the same
 * signed again with a sorted header, and a real signature entry without the signature of its node.
 */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { type CoseSign1, decodeCoseSign1, suiteCrypto, verifyReceipt } from "@sealane/verify/parts";
import { concatBytes } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { entriesFrom } from "../src/chunks/chunk-walk.js";
import { memorySource } from "../src/chunks/ledger-source.js";
import { encodeCoseHeader, encodeCoseSign1 } from "../src/cose/encode-cose.js";
import { decodeEntry } from "../src/entry/decode-entry.js";
import { encodeEntry } from "../src/entry/encode-entry.js";
import { SIGNATURES_TABLE } from "../src/entry/signature-record.js";
import { ledgerDirectory } from "../src/files/ledger-directory.js";
import { verifyLedger } from "../src/verify/verify-ledger.js";
import { secrets, suite } from "./fixture.js";
import { ccfLedgersPresent, ledgerDirectoryOf } from "./shared.js";

const FOLDER = join(SHARED, "ccf-7");
const read = (name: string): Uint8Array => new Uint8Array(readFileSync(join(FOLDER, name)));
const verify = (receipt: Uint8Array, service: string) =>
  verifyReceipt(receipt, {
    crypto: suiteCrypto(suite),
    serviceCertificate: readFileSync(join(FOLDER, service), "utf8"),
    claims: read("uvm.statement.cose"),
  });

describe.skipIf(!existsSync(FOLDER))("outside data: a COSE receipt from outside", () => {
  test.each([
    ["uvm.receipt.cose", "esrp-cts-db.service.pem"],
    ["synthetic-old-order.receipt.cose", "synthetic-service.pem"],
    ["synthetic-sorted.receipt.cose", "synthetic-service.pem"],
  ])("%s verifies with %s, and with no other service", async (name, service) => {
    expect(await verify(read(name), service)).toMatchObject({
      transactionId: { view: 458, seqno: 12440 },
      signature: { txId: { view: 458, seqno: 12441 } },
    });
    await expect(verify(read(name), "esrp-cts-db.other-service.pem")).rejects.toMatchObject({ code: "other-service" });
  });

  test("is refused when its keys are put into another order after signing", async () => {
    const cose = decodeCoseSign1(read("synthetic-sorted.receipt.cose")) as CoseSign1; // it verifies above
    const reordered = encodeCoseSign1({ ...cose, protectedBytes: encodeCoseHeader(cose.header) });
    await expect(verify(reordered, "synthetic-service.pem")).rejects.toMatchObject({ code: "bad-signature" });
  });
});

test.skipIf(!ccfLedgersPresent)("outside data: a COSE signature that CCF wrote verifies alone", async () => {
  const folder = ledgerDirectoryOf("cose_flipflop_service");
  const files = new Map<string, Uint8Array>();
  for await (const { bytes, file, offset } of entriesFrom(ledgerDirectory(folder), 1)) {
    if (!files.has(file)) files.set(file, new Uint8Array(readFileSync(join(folder, file))));
    const { view, seqno, signature, publicMaps } = decodeEntry(suite, undefined, bytes);
    if (signature?.cose === undefined) continue;
    // This changes the leaf of the entry, so the ledger must end here, in an open chunk.
    const writeSet = publicMaps.filter(({ name }) => name !== SIGNATURES_TABLE);
    const alone = encodeEntry(suite, secrets, { view, seqno, writeSet });
    const before = files.get(file)?.subarray(8, offset) ?? new Uint8Array();
    files.delete(file);
    files.set(file.replace(/-.*/, ""), concatBytes(new Uint8Array(8), before, alone));
    expect(await verifyLedger(memorySource(files), { suite })).toMatchObject({ ok: true, lastSigned: { view, seqno } });
    return;
  }
  expect.fail("the ledger has no COSE signature");
});
