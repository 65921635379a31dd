/** Both verifiers read odd keys and prefixes alike, under each codec and across a migration. */
import { fromHex, hex, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { keyDifference } from "../src/keys/asked-key.js";
import type { KeyCodec } from "../src/keys/key-codec.js";
import { doubtOf } from "../src/keys/reading.js";
import { typedBytes } from "../src/keys/typed-key.js";
import { evaluateInPython } from "./python.js";

const SIMPLE: KeyCodec[] = [null, "plain", "text", "json", "integer", "u64", "bytes"];
const CODECS: KeyCodec[] = [
  ...SIMPLE,
  [],
  ["text", "integer"],
  ["json"],
  [null, "u64"],
  ["bytes"],
  [["integer"], "text"],
];
const PARTS = ["key", "prefix"] as const;
const TEXTS = [
  ...String.raw`7 07 +7 -7 -0 -0.0 7.0 7.50 7. 7e0 1e21 1e+21 1.0e+21 1e-7 0.0000001 1_0 ٧ -256 9007199254740991 9007199254740992
  1000000000000000000000 1e+999 NaN -Infinity true null a é " "" "7" "a "a"b" "\u0061" "\ud800" "\u0000" "\u007f" "\/" 0x 0XFF 0x0 00ff
  {"hex":""} {"hex":"37"} {"hex":"FF"} {} { {"a": {"b":1,"a":2} {"a":1,"a":2} {"10":1,"9":2} {"😀":1,"\uffff":2} {"__proto__":1}
  a\u200bb a\u0041 \u007f a\\b a\"b a\r a\tb a\té "a" "true" "a""b" '+1 'a \\a\s a" {"hex":"615c5c62"}
  [ [] [7] [7, [true] ["a"] ["a",7] ["a","7"] ["a",-7] ["a",7,7] ["\u0000",0] [{"hex":"00"}] [{"hex":"00"},7] [[7]] [[7],"a"]`.split(
    /\s+/,
  ),
  ...[
    "",
    " 7",
    "7\n",
    "00 ff",
    '{"hex": "37"}',
    ' ["a", 7]',
    "\ufeff[7]",
    "\u0085[7]",
    "\ufeff7",
    "a\0",
    "a\r",
    '"a "',
    '"a"\n',
  ],
];
const bytesOf = (text, codec, part) => {
  const bytes = typedBytes(text, codec, part);
  return bytes === undefined ? null : hex(bytes);
};

function expectSame<Case>(expression: string, cases: readonly Case[], ours: (each: Case) => unknown): void {
  const found = evaluateInPython(expression, cases);
  const different = cases.flatMap((each, at) => (found[at] === ours(each) ? [] : JSON.stringify([each, found[at]])));
  expect(different).toEqual([]);
}

const typed = TEXTS.flatMap((text) => CODECS.flatMap((codec) => PARTS.map((part) => [text, codec, part] as const)));
const lists = [[], ...CODECS.map((codec) => [codec]), ...CODECS.slice(1).map((codec, at) => [CODECS[at], codec])];

test("a text stands for the same bytes", () => {
  expectSame('(key_bytes if case[2] == "key" else prefix_bytes)(*case[:2]).hex()', typed, (each) => bytesOf(...each));
});

test("the same bytes are in doubt", () => {
  const odd = ["7f", "8100", "820007", "6100", "610003", "eda080", "ff".repeat(8)];
  const all = new Set([...odd, ...typed.flatMap((each) => bytesOf(...each) ?? [])]);
  const cases = [...all].flatMap((bytes) => lists.flatMap((list) => PARTS.map((part) => [bytes, list, part] as const)));
  expectSame(
    "doubt_of(bytes.fromhex(case[0]), *case[1:]) or 0",
    cases,
    ([bytes, list, part]) => doubtOf(fromHex(bytes), list, part) ?? 0,
  );
});

test("the same questions fit a file", () => {
  const cases = TEXTS.flatMap((text) =>
    lists.flatMap((codecs) =>
      [hex(utf8(text)), hex(utf8("a\\\\b")), "37", "61", "8107"].flatMap((bytes) =>
        [true, false].map((isEmpty) => [bytes, codecs, isEmpty, text] as const),
      ),
    ),
  );
  expectSame(
    'fits(Record(part="key", data=bytes.fromhex(case[0]), codecs=case[1], is_empty=case[2]), case[3])',
    cases,
    ([bytes, codecs, isEmpty, text]) =>
      !keyDifference({ part: "key", bytes: fromHex(bytes), codecs, isEmpty, doubt: undefined }, text),
  );
});

test("digits are in doubt across a migration from text to JSON", () => {
  expect(doubtOf(utf8("2026"), ["plain", "json"], "prefix")).toBe("mixed");
  expect(doubtOf(utf8("2026"), [["text"], ["json"]], "prefix")).toBe("mixed");
  expect(doubtOf(utf8("7"), ["text", "json"], "key")).toBe("mixed");
  expect(doubtOf(utf8("2026"), ["plain", ["text", "json"]], "prefix")).toBeUndefined();
});
