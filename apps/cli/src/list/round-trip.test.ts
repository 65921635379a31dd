/** What `sealane list` prints, `sealane append` reads as the same records. */
import { isRecordKey, writeJson } from "@sealane/wire/api";
import { parse } from "csv-parse/sync";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { chunksOf, FakeIo } from "../../test/fake-io.js";
import { readRecords } from "../append/records.js";
import { exactJson } from "../append/value.js";
import { printRows } from "./print.js";

const PIECES = [..."=+-@＝'\";,|\\ \u00a0\u200ba1é😀", "Total", "key", "sep=", "\\u003b", "007", "1e3", "null"];
const textOf = (...more: string[]) => fc.string({ unit: fc.constantFrom(...PIECES, ...more), maxLength: 5 });
const text = textOf(..."\t\r\n\0\x7f\u0085\u2028\u202e\ufeff");
const numbers = ["99999999999999.99", "12345678901234567890", "-2.5e-7"].map((digits) => exactJson(digits, "it"));
const scalar = fc.oneof(text, fc.integer(), fc.constantFrom(true, null, ...numbers));
const value = fc.oneof(scalar, fc.array(scalar, { maxLength: 3 }), fc.dictionary(text, scalar, { maxKeys: 3 }));
const records = fc.uniqueArray(fc.record({ key: textOf().filter(isRecordKey), value }), { selector: ({ key }) => key });

async function roundTrip(format: "json" | "csv", given: readonly { key: string; value: unknown }[]): Promise<string> {
  const io = new FakeIo();
  async function* rows() {
    for (const record of given) yield { ...record, txId: "2.17" };
  }
  await printRows(io, rows(), format, true);
  const file = io.out.map((line) => `${line}\n`).join("");
  const found: string[] = [];
  for await (const group of readRecords(chunksOf(file), { keyColumn: "key", valueColumn: "value", note() {} }))
    for (const record of group) found.push(`${record.key} ${writeJson(record.value)}`);
  expect(found).toEqual(given.map((record) => `${record.key} ${writeJson(record.value)}`));
  return file;
}

test.each(["json", "csv"] as const)(
  "append ∘ list is the identity for %s, and no cell is a formula",
  async (format) => {
    const law = async (given: Parameters<typeof roundTrip>[1]): Promise<void> => {
      const file = await roundTrip(format, given);
      const cells = format === "csv" ? parse(file).flat() : [];
      // A value in JSON that begins with a quote is text to a spreadsheet.
      for (const cell of cells.filter((each) => !Number.isFinite(Number(each))))
        expect(cell).not.toMatch(/(^[\s\u200b]*|;[\s\u200b"]*)[=+\-@＝]/);
    };
    await fc.assert(fc.property(records, law), { seed: 1, numRuns: 300 });
  },
);

test.each(["json", "csv"] as const)(
  "a phone number, a total and the largest value come back from %s",
  async (format) => {
    const values = { "+4930123": 1, Total: "1", largest: "x".repeat(1024 * 1024 - 2) };
    await roundTrip(
      format,
      Object.entries(values).map(([key, each]) => ({ key, value: each })),
    );
  },
);
