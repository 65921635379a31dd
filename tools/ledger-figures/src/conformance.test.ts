import { existsSync, readFileSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { expect, test } from "vitest";
import { conformLedger } from "./conform-ledger.js";
import { compareJson } from "./differences.js";

const folder = join(SHARED, "ccf-ledgers");

// `pnpm conformance:ledger` compares all ledgers. This one is the smallest with COSE signatures.
test.skipIf(!existsSync(folder))("outside data: a real ledger matches, and a wrong figure is named", async () => {
  const name = "cose_flipflop_service";
  const expected = JSON.parse(readFileSync(join(folder, "expected.json"), "utf8"))[name];
  const { figures, transactions, receipts } = await conformLedger(join(folder, name), { ...expected, signatures: 24 });
  expect(figures.differences).toEqual(["figures.signatures: expected 24, found 23"]);
  expect([...transactions.differences, ...receipts.differences]).toEqual([]);
  expect(transactions.values).toBeGreaterThanOrEqual(17 * expected.transactions);
  expect(receipts.values).toBeGreaterThan(0);
});

test("differences are found at every depth", () => {
  const differences = (expected: unknown, found: unknown) => compareJson("x", expected, found).differences.length;
  expect(differences({ a: [1, { b: null }] }, { a: [1, { b: null }] })).toBe(0);
  expect(differences({ a: 1 }, {})).toBe(1);
  expect(differences({}, { a: 1 })).toBe(1);
  expect(differences([1, 2], [1])).toBe(1);
  expect(differences([], {})).toBe(1);
  expect(differences({ a: "1" }, { a: 1 })).toBe(1);
  expect(differences({ a: null }, {})).toBe(1);
});

test("a missing folder is an error", async () => {
  const directory = await mkdtemp(join(tmpdir(), "conformance-"));
  const expected = { ledger: "x", transactions: 0, ledger_secrets: [{ from_seqno: 1, key: "00".repeat(32) }] };
  await expect(conformLedger(directory, expected)).rejects.toThrow(/ENOENT/);
  await rm(directory, { recursive: true });
});
