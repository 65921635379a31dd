import * as fc from "fast-check";
import { expect, test } from "vitest";
import { fieldsOf } from "../base/unknown.js";
import { parseExactJson } from "./exact-json.js";
import { Decimal, exactNumber, parseJsonNumbers, plainNumber } from "./json-numbers.js";
import { writeJson } from "./write-json.js";

const numberText = fc.stringMatching(/^-?(0|[1-9]\d{0,24})(\.\d{1,24})?([eE][+-]?\d{1,2})?$/, { size: "large" });

/** The value of a number's text times 10^200. It shares no code with the reader. */
function scaled(text: string): bigint {
  const [digits = "", exponent = "0"] = text.toLowerCase().split("e");
  const [whole = "", fraction = ""] = digits.split(".");
  return BigInt(whole + fraction) * 10n ** BigInt(200 + Number(exponent) - fraction.length);
}

test.each([
  ["9007199254740991", 9007199254740991, 9007199254740991],
  ["9007199254740993", 9007199254740993n, 9007199254740993n],
  ["1700000000000000000", 1700000000000000000n, 1.7e18],
  ["1700000000123456768", 1700000000123456768n, 1700000000123456768n],
  ["99999999999999.99", new Decimal("99999999999999.99"), new Decimal("99999999999999.99")],
  ["0.10000000000000001", new Decimal("0.10000000000000001"), 0.1],
  ["1.500000000000000000", 1.5, 1.5],
  ["15E-1", 1.5, 1.5],
  ["-0.0e0", -0, -0],
])("%s is read exactly, and as a number where it is one", (text, exact, plain) => {
  expect(parseJsonNumbers(`{"a":[${text}]}`, exactNumber)).toStrictEqual({ a: [exact] });
  expect(parseJsonNumbers(text, plainNumber)).toStrictEqual(plain);
});

test("every number keeps its value, wherever it stands and whatever stands beside it", async () => {
  const space = fc.constantFrom("", " ", "\r\n\t");
  await fc.assert(
    fc.property(numberText, numberText, fc.string(), space, (a, b, other, gap) => {
      const decoys = `"0",${JSON.stringify(`${other}:${a},"`)}`;
      const text = `{"z":${gap}${a}${gap},"1":[${decoys},${gap}${b}],"${b}":0}`;
      const { z, 1: list } = fieldsOf(parseExactJson(text, exactNumber));
      const [first, second, number] = Object.values(fieldsOf(list));
      expect([scaled(writeJson(z)), scaled(writeJson(number))]).toEqual([scaled(a), scaled(b)]);
      expect([first, second]).toEqual(["0", `${other}:${a},"`]);
    }),
    { numRuns: 500 },
  );
});

test("without `exactNumber`, a number keeps its value, is a double with 17 digits, or is refused", async () => {
  await fc.assert(
    fc.property(numberText, (text) => {
      let value: number;
      try {
        value = Number(parseExactJson(text));
      } catch (error) {
        expect(error).toMatchObject({ code: "malformed" });
        return;
      }
      expect([scaled(String(value)), scaled(value.toPrecision(17))]).toContain(scaled(text));
    }),
    { numRuns: 500 },
  );
});

test("every way to print a double gives that double", async () => {
  await fc.assert(
    fc.property(fc.double({ noNaN: true, noDefaultInfinity: true }), (number) => {
      fc.pre(number !== 0);
      const forms = [String(number), number.toExponential(), number.toExponential(16).toUpperCase()];
      if (Math.abs(number) < 2 ** 53) forms.push(number.toPrecision(17));
      for (const form of forms) expect(parseExactJson(form)).toBe(number);
    }),
    { numRuns: 500 },
  );
});

test("damaged JSON is refused, or read as JSON.parse reads it but for the digits", async () => {
  const sample = '{"a":[12345678901234567890,-0.12345678901234567891e-3,"\\"1e5"],"2":{"b":1E2,"c":true}}';
  const edit = fc.tuple(fc.nat(sample.length), fc.nat(3), fc.constantFrom(...'"\\[]{},:-+.eE019 ', "", "9".repeat(20)));
  const rounded = (value: unknown): unknown => JSON.parse(writeJson(value));
  let read = 0;
  await fc.assert(
    fc.property(fc.array(edit, { minLength: 1, maxLength: 3 }), (edits) => {
      const text = edits.reduce((now, [at, cut, put]) => now.slice(0, at) + put + now.slice(at + cut), sample);
      let value: unknown;
      try {
        value = parseExactJson(text, exactNumber);
      } catch (error) {
        expect(error).toMatchObject({ name: "WireError" });
        return;
      }
      read += 1;
      expect(rounded(value)).toEqual(JSON.parse(text));
    }),
    { numRuns: 3_000 },
  );
  expect(read).toBeGreaterThan(100);
});

test("a long number is found at any depth", () => {
  let value = parseJsonNumbers(`${"[".repeat(20_000)}9007199254740993${"]".repeat(20_000)}`, exactNumber);
  while (Array.isArray(value)) [value] = value;
  expect(value).toBe(9007199254740993n);
});

test("a Decimal holds only a number, so it cannot add anything to the JSON around it", () => {
  for (const text of ["", "1,2", '1,"admin":true', "NaN", "01", "1.", "1\n"])
    expect(() => new Decimal(text)).toThrow(RangeError);
  expect(`${new Decimal("0.10")} ${JSON.stringify(new Decimal("0.10"))}`).toBe('0.10 "0.10"');
});
