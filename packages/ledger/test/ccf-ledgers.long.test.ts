/** Reads ledgers of real CCF services. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, formatTxId, hex } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { entriesFrom } from "../src/chunks/chunk-walk.js";
import { decodeEntry } from "../src/entry/decode-entry.js";
import { encodeEntry } from "../src/entry/encode-entry.js";
import { ledgerDirectory } from "../src/files/ledger-directory.js";
import { readRecovery } from "../src/recovery/read-recovery.js";
import { olderSecrets } from "../src/recovery/recover-secrets.js";
import { decodeHistoricalSecret, encodeHistoricalSecret } from "../src/recovery/recovery-records.js";
import { verifyLedger } from "../src/verify/verify-ledger.js";
import { checkReceipts } from "./all-receipts.js";
import {
  ABSENT,
  CCF_LEDGERS,
  ccfLedgersPresent,
  expectedOf,
  ledgerDirectoryOf,
  secretsOf,
  serviceCertificatesOf,
} from "./shared.js";

if (!ccfLedgersPresent) test.skip(ABSENT, () => {});

describe.each(CCF_LEDGERS)("outside data: %s", (name) => {
  const expected = expectedOf(name);
  const source = ledgerDirectory(ledgerDirectoryOf(name));
  const secrets = secretsOf(expected);
  const [last = "", ...earlier] = serviceCertificatesOf(name).reverse();

  test.each([
    { title: "without secrets", options: { suite } },
    { title: "with secrets", options: { suite, secrets } },
  ])("verifies $title", async ({ options }) => {
    const result = await verifyLedger(source, { ...options, serviceCertificate: last });
    if (!result.ok) throw new Error(`${result.code} ${result.message} ${JSON.stringify(result.at)}`);
    expect(result.entries).toBe(expected.transactions);
    expect(result.signatures).toBe(expected.signatures);
    expect(result.serviceIdentities).toBe(expected.service_identities);
    expect(result.lastSigned && formatTxId(result.lastSigned)).toBe(expected.last_verified);
  });

  test("does not belong to an earlier identity of its service", async () => {
    for (const serviceCertificate of earlier) {
      const result = await verifyLedger(source, { suite, serviceCertificate });
      expect(result).toMatchObject({ ok: false, code: "other-service" });
    }
  });

  test("encoding a decoded entry gives CCF's bytes", async () => {
    let compared = 0;
    for await (const { bytes } of entriesFrom(source, 1)) {
      const { entryType, view, seqno, flags, writeSet, claimsDigest } = decodeEntry(suite, secrets, bytes);
      if (entryType !== 4 || claimsDigest === undefined) continue;
      const again = encodeEntry(suite, secrets, { view, seqno, flags, writeSet, claimsDigest, sealing: 1 });
      expect(equalBytes(again, bytes)).toBe(true);
      compared++;
    }
    expect(compared).toBeGreaterThan(40);
  });

  test("its records lead from the last ledger secret back to the first", async () => {
    const { shares, historical } = await readRecovery(source, suite);
    expect(shares.wrapped).toHaveLength(60);
    for (const share of shares.encryptedShares.values()) expect(share).toHaveLength(256);
    for (const record of historical.values())
      expect(decodeHistoricalSecret(encodeHistoricalSecret(record))).toEqual(record);
    const latest = secrets.list().at(-1)?.key ?? new Uint8Array();
    const found = olderSecrets(suite, historical, latest).secrets;
    expect(found.map(({ from, key }) => ({ from_seqno: from, key: hex(key) }))).toEqual(expected.ledger_secrets);
  });

  test("receipts of its transactions verify", () => checkReceipts(name, 11));
});
