import { readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { newFolder, opened } from "./support.js";

const EVENTS = 2_000;
const limits = await readFile(new URL("../../../docs/reference/limits.md", import.meta.url), "utf8");
const fields = { total: 900, currency: "EUR", by: "ada@example.com", note: "in a weekly payment run" };
const eventOf = (number) => ({ action: "invoice.approved", invoice: `2027-${100_000 + number}`, ...fields });

async function ledgerBytes(folder) {
  const names = await readdir(join(folder, "ledger"));
  const files = await Promise.all(names.map((name) => stat(join(folder, "ledger", name))));
  return files.reduce((sum, { size }) => sum + size, 0);
}

test.each([
  ["one after the other", 1, false],
  ["100 at a time", 100, false],
  ["100 at a time, with `gather`", 100, true],
])(
  "the page of limits says what an event takes: %s",
  async (how, together, gather) => {
    expect(limits).toContain(`an event of ${JSON.stringify(eventOf(0)).length} bytes`);
    const said = Number(new RegExp(`\\| ${how} +\\| ([\\d,]+)`).exec(limits)[1].replace(",", ""));
    const folder = await newFolder();
    const ledger = await opened(folder, { as: "ada", gather });
    for (let first = 0; first < EVENTS; first += together)
      await Promise.all(Array.from({ length: together }, (_, index) => ledger.append(eventOf(first + index))));
    await ledger.close();
    // A busy machine splits the appends among more signatures.
    expect((await ledgerBytes(folder)) / EVENTS / said).toSatisfy((ratio) => ratio > 0.9 && ratio < 1.25);
  },
  60_000,
);
