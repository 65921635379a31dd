import { expect, test } from "vitest";
import { chunksOf } from "../../test/fake-io.js";
import { type JsonLine, LINE_BYTES_MAX, readLines } from "./lines.js";

async function read(...chunks: (string | Uint8Array)[]): Promise<JsonLine[]> {
  const lines: JsonLine[] = [];
  for await (const group of readLines(chunksOf(...chunks))) lines.push(...group);
  return lines;
}

test("each line is one value, however the bytes arrive", async () => {
  const text = '{"a":1}\n[2]\n"drei ä"\nnull\n';
  const values = [{ a: 1 }, [2], "drei ä", null];
  const expected = values.map((value, index) => ({ line: index + 1, value, bytes: [7, 3, 9, 4][index] }));
  expect(await read(text)).toEqual(expected);
  const bytes = new TextEncoder().encode(text);
  for (let size = 1; size <= bytes.length; size += 1) {
    const chunks: Uint8Array[] = [];
    for (let at = 0; at < bytes.length; at += size) chunks.push(bytes.subarray(at, at + size));
    expect(await read(...chunks)).toEqual(expected);
  }
});

test("the last newline may be missing, CRLF is a newline, and blank lines count", async () => {
  expect(await read("1\r\n\r\n \t\n2")).toEqual([
    { line: 1, value: 1, bytes: 2 },
    { line: 4, value: 2, bytes: 1 },
  ]);
  expect(await read()).toEqual([]);
  expect(await read("\n\n")).toEqual([]);
});

test("a byte order mark is valid only before the first line", async () => {
  expect(await read("\ufeff1\n")).toEqual([{ line: 1, value: 1, bytes: 4 }]);
  await expect(read("1\n\ufeff2\n")).rejects.toThrow("line 2 is not JSON");
});

test.each([
  ["{'a': 1}", "line 3 is not JSON. Put names and texts in double quotes"],
  ['{"a": 1', "line 3 is not JSON"],
  ["1 2", "line 3 is not JSON"],
  [Uint8Array.of(0x22, 0xff, 0x22), "line 3 is not UTF-8 text"],
  ["1e999", "line 3 cannot be stored exactly: a number is outside"],
])("the error names the invalid line: %o", async (bad, message) => {
  const seen: number[] = [];
  const source = readLines(chunksOf("1\n2\n", bad, "\n4\n"));
  const reading = (async () => {
    for await (const group of source) for (const { line } of group) seen.push(line);
  })();
  await expect(reading).rejects.toThrow(message);
  expect(seen).toEqual([1, 2]);
});

test("a line may have exactly the maximum length, with or without a newline", async () => {
  const digits = "1".repeat(LINE_BYTES_MAX - 2);
  expect((await read(`${"1".padEnd(LINE_BYTES_MAX)}\n2`)).length).toBe(2);
  await expect(read(`"${digits}1"\n2`)).rejects.toThrow("line 1 is longer than");
  await expect(read('"', digits, digits)).rejects.toThrow("line 1 is longer than");
});
