/**
 * `pnpm conformance:ledger` reads ledgers that CCF wrote. It compares each one with the figures and
 * receipts stored beside it. The exit code is 0 if nothing differs. If the folder is missing,
 * nothing was compared, and so the command fails.
 */

import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { conformLedger, type ExpectedLedger } from "./conform-ledger.js";
import { head, line, type Row } from "./report.js";

const folder = join(SHARED, "ccf-ledgers");

if (existsSync(join(folder, "expected.json"))) process.exitCode = await conformAll();
else {
  const advice = "Set SEALANE_SHARED to the folder that contains ccf-ledgers";
  process.stderr.write(`Nothing was compared: ${folder} has no ledgers. ${advice}.\n`);
  process.exitCode = 1;
}

async function conformAll(): Promise<number> {
  const expected: Record<string, ExpectedLedger> = JSON.parse(readFileSync(join(folder, "expected.json"), "utf8"));
  const folders = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  const names = [...new Set([...Object.keys(expected), ...folders.map(({ name }) => name)])].sort();
  process.stdout.write(head());
  let failed = 0;
  for (const name of names) {
    const row = await conform(name, expected[name]);
    process.stdout.write(line(row));
    if (row.differences.length > 0) failed++;
  }
  const verdict =
    failed === 0 ? `All ${names.length} ledgers are as expected.` : `${failed} of ${names.length} differ.`;
  process.stdout.write(`${verdict}\n`);
  return failed === 0 ? 0 : 1;
}

async function conform(name: string, expected: ExpectedLedger | undefined): Promise<Row> {
  if (expected === undefined) return { name, differences: ["expected.json has no figures for this ledger"] };
  try {
    const { counts, figures, transactions, receipts } = await conformLedger(join(folder, name), expected);
    const all = [figures, transactions, receipts];
    const values = all.reduce((total, comparison) => total + comparison.values, 0);
    return { name, counts: { ...counts, values }, differences: all.flatMap(({ differences }) => differences) };
  } catch (error) {
    return { name, differences: [error instanceof Error ? error.message : String(error)] };
  }
}
