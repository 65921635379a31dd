/** Reads snapshots of real CCF services, continues ledgers from them, and writes them again. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, hex } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { entriesFrom } from "../src/chunks/chunk-walk.js";
import { decodeEntry } from "../src/entry/decode-entry.js";
import { valueIn } from "../src/entry/order.js";
import { ledgerDirectory, snapshotDirectory } from "../src/files/ledger-directory.js";
import { Ledger } from "../src/log/ledger.js";
import { decodeSnapshot } from "../src/snapshot/decode-snapshot.js";
import { encodeSnapshot } from "../src/snapshot/encode-snapshot.js";
import { isEvidenceOf, SNAPSHOT_EVIDENCE_TABLE } from "../src/snapshot/snapshot-evidence.js";
import { verifySnapshot } from "../src/snapshot/verify-snapshot.js";
import { verifyLedger } from "../src/verify/verify-ledger.js";
import {
  ABSENT,
  CCF_SNAPSHOTS,
  ccfLedgersPresent,
  expectedOf,
  ledgerDirectoryOf,
  secretsOf,
  serviceCertificatesOf,
  snapshotDirectoryOf,
} from "./shared.js";

if (!ccfLedgersPresent) test.skip(ABSENT, () => {});

describe.each(CCF_SNAPSHOTS)("outside data: %s %s", (service, name) => {
  const file = new Uint8Array(readFileSync(join(snapshotDirectoryOf(service), name)));
  const expected = expectedOf(service);
  const secrets = secretsOf(expected);
  const serviceCertificates = serviceCertificatesOf(service);

  test("encoding a decoded snapshot gives CCF's bytes, also in the encrypted part", () => {
    const { seqno, leaf, viewHistory, publicMaps, privateMaps, entryBytes, digest } = decodeSnapshot(
      suite,
      secrets,
      file,
    );
    const maps = [...(privateMaps ?? []), ...publicMaps].reverse();
    const shuffled = maps.map((map) => ({ ...map, entries: map.entries.toReversed() }));
    const again = encodeSnapshot(suite, secrets, { seqno, leaf, viewHistory, maps: shuffled, sealing: 1 });
    expect(equalBytes(again.bytes, file.subarray(0, entryBytes))).toBe(true);
    expect(again.digest).toEqual(digest);
  });

  test("verifies, and a ledger that continues from it has the same roots", async () => {
    const { snapshot, base, evidence } = await verifySnapshot(file, { suite, secrets, serviceCertificates });
    expect(name).toBe(`snapshot_${snapshot.seqno}_${evidence.seqno}.committed`);
    const ledger = new Ledger({ suite, secrets, base });
    expect(ledger.lastSeqno).toBe(snapshot.seqno);
    expect(ledger.viewHistory(snapshot.seqno)).toEqual(snapshot.viewHistory);
    for await (const { seqno, bytes } of entriesFrom(ledgerDirectory(ledgerDirectoryOf(service)), snapshot.seqno + 1)) {
      const entry = decodeEntry(suite, secrets, bytes);
      if (seqno === evidence.seqno)
        expect(isEvidenceOf(valueIn(entry.publicMaps, SNAPSHOT_EVIDENCE_TABLE), snapshot)).toBe(true);
      if (entry.isSignature) {
        const { root } = expected.signature_roots.find((signed) => signed.seqno === seqno) ?? { root: "" };
        expect(hex(ledger.root())).toBe(root);
        break; // this ledger has no certificate of the node
      }
      ledger.appendReplicated(entry);
    }
    if (ledger.lastSeqno === expected.transactions) expect(hex(ledger.root())).toBe(expected.root_after_all);
  });

  test("is refused without a service certificate", async () => {
    const refused = verifySnapshot(file, { suite, secrets, serviceCertificates: [] });
    await expect(refused).rejects.toMatchObject({ code: "bad-snapshot" });
  });
});

test.runIf(ccfLedgersPresent).each([
  ["expired_service", 62, 61, 74],
  ["expired_service", 16, 61, 74],
  // The first 62 of these entries, with a recovery among them, are older than the snapshot.
  ["sgx_service", 38, 99, 153],
] as const)("outside data: %s verifies from entry %i with the snapshot at %i", async (service, first, base, last) => {
  const chunks = ledgerDirectory(ledgerDirectoryOf(service));
  const late = { files: async () => (await chunks.files()).filter(({ name }) => Number(/\d+/.exec(name)) >= first) };
  const expected = expectedOf(service);
  const [serviceCertificate = ""] = serviceCertificatesOf(service).slice(-1);
  const snapshots = snapshotDirectory(snapshotDirectoryOf(service));
  for (const secrets of [secretsOf(expected), undefined]) {
    const options = { suite, snapshots, serviceCertificate, ...(secrets && { secrets }) };
    const result = await verifyLedger(late, options);
    expect(result).toMatchObject({ ok: true, firstSeqno: first, base: { seqno: base }, entries: last - first + 1 });
    if (result.ok) expect(hex(result.root)).toBe(expected.root_after_all);
  }
});
