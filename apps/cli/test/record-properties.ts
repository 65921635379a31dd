/** What holds for any file that `sealane append` reads. */
import { gzipSync } from "node:zlib";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { CSV, type Options, read } from "./read-records.js";

const cell = fc.string({ unit: fc.constantFrom(...'aë😀 ,;\t"\r\n\\]}1'), maxLength: 6 });
const table = fc.array(fc.record({ id: cell.map((text) => `x${text}`), name: cell }), { minLength: 1, maxLength: 5 });
const saving = fc.record({
  lineEnd: fc.constantFrom("\n", "\r\n"),
  mark: fc.constantFrom("", "\ufeff"),
  encoding: fc.constantFrom("utf8" as const, "utf16le" as const),
  gzipCut: fc.option(fc.nat(40)),
  size: fc.integer({ min: 1, max: 100 }),
});

export function testRecordProperties(numRuns: number): void {
  test("any way to write the same content, cut into any pieces, gives the same records", async () => {
    const form = fc.constantFrom("lines", "documents", "array", ",", ";", "\t");
    const property = fc.property(table, form, fc.boolean(), saving, async (rows, form, hasTitle, how) => {
      const indented = (value: unknown): string[] => JSON.stringify(value, null, 2).split("\n");
      const quoted = (text: string): string =>
        /["\r\n]/.test(text) || text.includes(form) ? `"${text.replaceAll('"', '""')}"` : text;
      const lines = {
        lines: rows.map((row) => JSON.stringify(row)),
        documents: rows.flatMap(indented),
        array: indented(rows),
      }[form as string] ?? [
        ...(hasTitle ? ["Report", ""] : []),
        `id${form}name`,
        ...rows.map(({ id, name }) => quoted(id) + form + quoted(name)),
      ];
      const bytes = Buffer.from(how.mark + lines.join(how.lineEnd), how.encoding);
      const cut = how.gzipCut;
      const input =
        cut === null ? bytes : Buffer.concat([gzipSync(bytes.subarray(0, cut)), gzipSync(bytes.subarray(cut))]);
      const { values, error } = await read(input, {}, how.size);
      expect({ values, error }).toEqual({ values: rows.map((row) => JSON.stringify(row)), error: "" });
    });
    await fc.assert(property, { numRuns });
  });

  test("any text gives records or a message, and the same in any pieces", async () => {
    const text = fc.string({
      unit: fc.constantFrom(...'[]{}",;\t:\\ \r\n\n1a\ufeff', '"a"', "a,b\n", "sep=", "[\n"),
      maxLength: 14,
    });
    const format = fc.constantFrom<Options>({}, CSV, { format: "array" }, { format: "json" }, { keyColumn: "a" });
    const property = fc.property(text, format, fc.integer({ min: 1, max: 5 }), async (input, options, size) => {
      expect(await read(input, options, size)).toEqual(await read(input, options));
    });
    await fc.assert(property, { numRuns });
  });

  test("an array gives exactly the items that JSON.parse finds, or is refused as JSON.parse refuses it", async () => {
    const text = fc.string({ unit: fc.constantFrom(..."[]{},,\n\r 11", '"a":', '"]"', "[]"), maxLength: 7 });
    const property = fc.property(text, async (inner) => {
      fc.pre(!/\]\s*\[/.test(inner));
      const { values, error } = await read(`[${inner}]`, { format: "array" });
      if (error === "") expect(`[${values}]`).toBe(JSON.stringify(JSON.parse(`[${inner}]`)));
      else expect(() => JSON.parse(`[${inner}]`)).toThrow();
    });
    await fc.assert(property, { numRuns });
  });
}
