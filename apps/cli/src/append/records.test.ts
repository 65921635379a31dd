import { gzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { CSV, type Input, type Options, read } from "../../test/read-records.js";
import { testRecordProperties } from "../../test/record-properties.js";
import { RECORD_CHARS_MAX } from "./reader.js";
import { readRecords } from "./records.js";
import { unpacked } from "./text.js";

const AB = '{"a":"x","b":"y"}';
test.each<[Input, Options, string, string]>([
  ['1\r\n\r\n \t\n[2]\r\r\n"ä"', {}, '1 [2] "ä"', "k-1 k-4 k-5"],
  ["1\r2\r", {}, "1 2", "k-1 k-2"],
  ["\ufeff1\n\ufeff2\n", {}, "1 2", "k-1 k-2"],
  ["\n\n", {}, "", ""],
  ["[1,2]\n[3]\n", {}, "[1,2] [3]", "k-1 k-2"],
  ["txId,value,key\n2.3,1,'+4", { keyColumn: "key", valueColumn: "value" }, "1", "+4"],
  ["[1,2]\n", { format: "json" }, "[1,2]", "k-1"],
  ["key,value,txId\n'a,b,c", { headerRow: 1, valueColumn: "key" }, `"'a"`, "k-1"],
  ["[1,2]\n[3]\n", { format: "array" }, "1 2 3", "k-1 k-2 k-3"],
  ["[1,\n[2], 99999999999999.99]", {}, "1 [2] 99999999999999.99", "k-1 k-2 k-3"],
  ["[\n1\n]\n[\n2\n]", { format: "json" }, "[1] [2]", "k-1 k-4"],
  ['{}\n{\n"a": "]"\n}\n3', {}, '{} {"a":"]"} 3', "k-1 k-2 k-5"],
  ['[{"id":1234567890123456789}]', { keyColumn: "id" }, '{"id":1234567890123456789}', "1234567890123456789"],
  ["a,b\nx,y", { keyColumn: "b", prefix: "p" }, AB, "p-y"],
  ['a,b\nx,"\n;p;q\n;r;s\n"', {}, '{"a":"x","b":"\\n;p;q\\n;r;s\\n"}', "k-1"],
  ["sep=:\na:b\nx:y", {}, AB, "k-1"],
  ["Report, March\n\na;;b;\n;;;\nx;;y;\n", {}, AB, "k-1"],
  ["a,b\nx,y\n\ufeffa,b\nx,y\n", {}, `${AB} ${AB}`, "k-1 k-2"],
  ['"odd" title,1\na,b\nx,y', { headerRow: 2 }, AB, "k-1"],
  ["a, b\nx, y", {}, AB, "k-1"],
  ['a, b\n x," y"', {}, '{"a":" x","b":" y"}', "k-1"],
  ["a,b\nx,y\nx,1", { headerRow: 1 }, `${AB} {"a":"x","b":"1"}`, "k-1 k-2"],
  ["x,y", { columns: ["a", "b"] }, AB, "k-1"],
  ["a,b\nx,y\nTotal,1", { totals: "skip" }, AB, "k-1"],
  ['a,b\n007,5" disk', {}, '{"a":"007","b":"5\\" disk"}', "k-1"],
  [
    "a;b\n99999999999999,99;",
    { numberColumns: ["a", "b"], decimal: "comma" },
    '{"a":99999999999999.99,"b":null}',
    "k-1",
  ],
  ['a\n"[1,true]"', { jsonColumns: ["a"] }, '{"a":[1,true]}', "k-1"],
  [Buffer.from("a,b\n\x80,\xeb", "latin1"), { encoding: "windows-1252" }, '{"a":"€","b":"ë"}', "k-1"],
])("%j with %j is read", async (input, options, values, keys) => {
  for (const size of [1, 1000]) {
    const result = await read(input, options, size);
    expect([result.error, result.values.join(" "), result.keys.join(" ")]).toEqual(["", values, keys]);
  }
});

test.each<[string, string]>([
  ["key,value,txId\na,1,2.3", "add --key-column key --value-column value"],
  ["Report\n\na,b\nx,y", "skipped the title on line 1."],
  ["Ada,London\nZoë,Paris", 'line 1 is the header, with "Ada", "London"'],
  ["a,b\nx,y\na,b", "skipped line 3"],
])("%j gets a note", async (input, note) => {
  expect((await read(input)).notes.join("\n")).toContain(note);
});

test.each<[Input, Options, RegExp]>([
  ["1\n{'a': 1}", {}, /line 2 is not JSON. Put names and texts in double quotes/],
  ['1\n{"a": 1,\n{}', {}, /line 2 is not JSON/],
  ['{"a": 1\n{}', {}, /line 1 is not JSON. A comma or a bracket/],
  ["a,b\n,kg\nx,1", {}, /line 2 looks like units.*--header-row/],
  ["1\n1 2", {}, /line 2 is not JSON/],
  ["hello\nworld", {}, /line 1 is not JSON.*--format csv/],
  ['{"a":NaN}', {}, /line 1 .* no NaN/],
  ["key,value,txId\na,b,2.3", {}, /"value" on line 2 is not JSON.*--header-row/],
  ["KEY  TXID  VALUE\na    2.3   [1,2]\nb    2.4   [3,4]", {}, /for people.*--format json/],
  ["1e999", {}, /line 1 cannot be stored exactly/],
  ["[\n1,\n]", {}, /line 3 .* extra comma/],
  ["[\n1,\n2", {}, /not closed/],
  ["[\n1\n]\n[\n2\n]", {}, /line 4 .*--format json/],
  ["{}", { decimal: "comma" }, /--decimal is for tables/],
  ["PK\x03\x04", {}, /zip file/],
  [gzipSync("1\n2\n").subarray(0, -3), {}, /cut off/],
  [Buffer.concat([gzipSync("1\n"), Buffer.from("\x002\n")]), {}, /damaged/],
  [Buffer.from("a,b\nZo\xeb,x", "latin1"), {}, /line 2 is not UTF-8.*--encoding windows-1252/],
  ["a,a\nx,y", {}, /line 1 has the column "a" twice/],
  ["1,Ada\n2,Zoë", {}, /line 1 looks like data.*--columns/],
  ['a,b\r\n"x\r\nx",y\r\nz', {}, /line 4 has 1 of 2 cells/],
  ["a,b\nx,y,z", CSV, /line 2 has text in column 3/],
  ["a;b,c\nx;1,5", {}, /--delimiter/],
  ["a,b\nx,1\nTotal,1", {}, /line 3 .*--totals/],
  ['a,b\nx,y\n"x,y\nx,y', {}, /line 3 .* never closed/],
  ['a,b\nx,y\nx, "y"', {}, /line 3 .* outside the quotes/],
  ["a;b\n1,5;x", { numberColumns: ["a"] }, /"a" on line 2 .*--decimal comma/],
  ["a;b\n1.234;x", { numberColumns: ["a"] }, /thousands/],
  ["a;b\n1.234,5;x", { numberColumns: ["a"], decimal: "comma" }, /not a plain number/],
  ['a,b\n"1,""c"":2",x', { jsonColumns: ["a"] }, /"a" on line 2 is not JSON/],
  ["a,b\nx,y", { keyColumn: "c" }, /no column "c"/],
  ["a,b\nx,y\nx,z", { keyColumn: "a" }, /line 3 repeats the key "x" of line 2/],
  ["a,b\n..,y", { keyColumn: "a" }, /line 2 has an invalid key/],
  ['{"a":null}', { keyColumn: "a" }, /line 1 has no text or number/],
])("%j with %j is refused", async (input, options, message) => {
  for (const size of [1, 1000]) expect((await read(input, options, size)).error).toMatch(message);
});

test.each(["[1,2]", "\n[1,2]\r\n\n", "[]\n"])("%j gives no record until --format says what it is", async (input) => {
  const error = expect.stringMatching(/--format array.*--format json/);
  for (const size of [1, 1000]) expect(await read(input, {}, size)).toMatchObject({ values: [], error });
});

test("a record may have exactly the maximum length", async () => {
  expect((await read(`${"1".padEnd(RECORD_CHARS_MAX)}\n2`)).values).toEqual(["1", "2"]);
  expect((await read(`${"1".padEnd(RECORD_CHARS_MAX + 1)}\n2`)).error).toContain("line 1 is longer than");
});

test.each([
  ['"', "x"],
  ['[\n"', "x"],
  ["a,b\nx,y\n", ","],
  ['a,b\nx,y\n"', "x\n"],
])("an endless record after %j is refused", async (start, filler) => {
  async function* endless(): AsyncGenerator<Uint8Array> {
    yield Buffer.from(start);
    for (;;) yield Buffer.alloc(1 << 20, filler);
  }
  const reading = async (): Promise<void> => {
    for await (const group of readRecords(endless(), { note() {} })) Array.from(group);
  };
  await expect(reading()).rejects.toThrow("is longer than");
});

test("gzip that expands hugely is refused", async () => {
  const member = gzipSync(Buffer.alloc(1 << 20, " "));
  const input = Buffer.concat([gzipSync("1\n"), ...Array(300).fill(member)]);
  expect((await read(input)).error).toContain("expands more than");
});

test.each(["1\n", "[1]\n[", 'a,b\n"x",y\n', "a;b\rx;y\r"])(
  "the record of %j does not wait for more input",
  async (text) => {
    async function* live(): AsyncGenerator<Uint8Array> {
      yield Buffer.from(text);
      await new Promise(() => {});
    }
    const { value } = await readRecords(unpacked(live()), { note() {} }).next();
    expect([...(value ?? [])].length).toBe(1);
  },
);

testRecordProperties(100);
