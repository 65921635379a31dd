import * as fc from "fast-check";
import { expect, test } from "vitest";
import { utf8 } from "../base/bytes.js";
import { JSON_TEXT_DEPTH_MAX, JSON_VALUES_MAX, parseExactJson } from "./exact-json.js";

const read = (text: string): unknown => parseExactJson(utf8(text));

test("what JSON.stringify writes is read as JSON.parse reads it", async () => {
  await fc.assert(
    fc.property(fc.jsonValue(), fc.constantFrom(0, 1, "\t"), (value, space) => {
      const text = JSON.stringify(value, null, space);
      fc.pre(!text.includes("__proto__"));
      expect(read(text)).toEqual(JSON.parse(text));
    }),
  );
});

test("any text is read as JSON.parse reads it, or refused", async () => {
  const parts = fc.constantFrom("[", "]", "{", "}", ",", ":", " ", '"', "\\", '"a"', '"a":', "1", "-1e9", "null", "é");
  await fc.assert(
    fc.property(fc.array(parts, { maxLength: 12 }), (list) => {
      const text = list.join("");
      let value: unknown;
      try {
        value = read(text);
      } catch (error) {
        expect(error).toMatchObject({ name: "WireError" });
        return;
      }
      expect(value).toEqual(JSON.parse(text));
    }),
    { numRuns: 2_000 },
  );
});

test.each([
  "9007199254740992", // 2^53 itself is exact, and so is every number that JSON.stringify writes
  "-9007199254740991",
  "1152921504606847000",
  "0.10000000000000001", // how C prints the double 0.1
  "5e-324",
  "1.7976931348623157e308",
  "0e-999",
  "-0",
  '"12345678901234567890 \\"[{:,"',
  '{"é\\n😀":"\\ud800"}',
  '{"\\\\":"\\"","a":{"a":[{"a":1},{"a":1}]}}',
])("%s is read", (text) => {
  expect(read(text)).toEqual(JSON.parse(text));
});

test.each([
  ["9007199254740993", "send it as text"],
  ["[-1234567890123456789]", "send it as text"],
  ["99999999999999.99", "more digits"],
  ["1.000000000000000001", "more digits"],
  ["1234567890123456789.0", "more digits"],
  ["9007199254740993.0", "more digits"],
  ["36028797018963968.0", "more digits"],
  ["1234567890123456.78", "more digits"],
  [`1${"0".repeat(400)}`, "send it as text"],
  ["1e309", "outside the range"],
  ["-1e-400", "outside the range"],
  ['{"a":1,"b":[{"c":1,"\\u0063":2}]}', "same name"],
  ['[{"__proto__":1}]', "__proto__"],
  ['{"\\u005f_proto__":null}', "__proto__"],
  ["1234567890123456-7", "not JSON"],
  ["", "not JSON"],
])("%s is refused", (text, part) => {
  expect(() => read(text)).toThrow(
    expect.objectContaining({ code: "malformed", message: expect.stringContaining(part) }),
  );
});

test("text at a limit is accepted, and one more value is refused", () => {
  const list = (items: number): string => `[${Array.from({ length: items }, () => "0").join()}]`;
  const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
  expect(read(list(JSON_VALUES_MAX - 1))).toHaveLength(JSON_VALUES_MAX - 1);
  expect(() => read(list(JSON_VALUES_MAX))).toThrow(expect.objectContaining({ code: "too-large" }));
  expect(read(nested(JSON_TEXT_DEPTH_MAX))).toBeInstanceOf(Array);
  expect(() => read(nested(JSON_TEXT_DEPTH_MAX + 1))).toThrow(expect.objectContaining({ code: "too-large" }));
});
