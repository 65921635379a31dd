import * as fc from "fast-check";
import { expect, test } from "vitest";
import { base64, borrowedUtf8, concatBytes, equalBytes, fromBase64, fromHex, fromUtf8, hex, utf8 } from "./bytes.js";
import { WireError } from "./errors.js";

const anyBytes = fc.uint8Array({ maxLength: 100 });

function codeOf(act: () => unknown): string {
  try {
    act();
  } catch (error) {
    if (error instanceof WireError) return error.code;
    throw error;
  }
  return "accepted";
}

test("hex, base64 and UTF-8 agree with the platform's own", async () => {
  await fc.assert(
    fc.property(anyBytes, (bytes) => {
      expect(hex(bytes)).toBe(Buffer.from(bytes).toString("hex"));
      expect(base64(bytes)).toBe(Buffer.from(bytes).toString("base64"));
    }),
  );
  await fc.assert(
    fc.property(fc.string({ unit: fc.nat(0x10ffff).map((point) => String.fromCodePoint(point)) }), (text) => {
      expect(utf8(text)).toEqual(Uint8Array.from(Buffer.from(text)));
    }),
  );
  // Short ASCII text has its own code. These are its longest text, and text that is not ASCII.
  for (const text of ["", "\u007f", "\u0080", "a".repeat(64), "a".repeat(65), `${"a".repeat(63)}\u00e9`, "a\ud800b"]) {
    expect(utf8(text)).toEqual(Uint8Array.from(Buffer.from(text)));
  }
});

test.each([1_025, 1_026, 1_027])("hex and base64 of %i bytes, which take another way, agree too", (length) => {
  const bytes = Buffer.from(Array.from({ length }, (_, index) => index * 37));
  expect([hex(bytes), base64(bytes)]).toEqual([bytes.toString("hex"), bytes.toString("base64")]);
});

test("decode ∘ encode is the identity for hex, base64 and UTF-8", async () => {
  await fc.assert(
    fc.property(anyBytes, (bytes) => {
      expect(fromHex(hex(bytes))).toEqual(bytes);
      expect(fromBase64(base64(bytes))).toEqual(bytes);
    }),
  );
  await fc.assert(fc.property(fc.string({ unit: "grapheme" }), (text) => fromUtf8(utf8(text)) === text));
});

test("accepted text is the only text of its bytes", async () => {
  const hexLike = fc.string({ unit: fc.constantFrom("0", "9", "a", "f", "A", "g", " "), maxLength: 8 });
  await fc.assert(
    fc.property(hexLike, (text) => codeOf(() => fromHex(text)) === "malformed" || hex(fromHex(text)) === text),
  );
  const base64Like = fc.string({ unit: fc.constantFrom("A", "B", "/", "9", "=", "-", "\n"), maxLength: 8 });
  await fc.assert(
    fc.property(
      base64Like,
      (text) => codeOf(() => fromBase64(text)) === "malformed" || base64(fromBase64(text)) === text,
    ),
    { numRuns: 1000 },
  );
});

test.each(["a", "0g", "AB", "0 ", "٠٠"])("hex text %j is refused", (text) => {
  expect(codeOf(() => fromHex(text))).toBe("malformed");
});

test("only 0-9 and a-f are hex digits", () => {
  const digits = Array.from({ length: 256 }, (_, code) => String.fromCharCode(code)).filter(
    (digit) => codeOf(() => fromHex(`${digit}0`)) !== "malformed" || codeOf(() => fromHex(`0${digit}`)) !== "malformed",
  );
  expect(digits.join("")).toBe("0123456789abcdef");
});

test.each([
  ["A", "a length that is not a multiple of 4"],
  ["AA==AAAA", "padding in the middle"],
  ["A===", "three padding characters"],
  ["====", "nothing but padding"],
  ["AB==", "unused bits that are not zero"],
  ["AAB=", "unused bits that are not zero"],
  ["AA\n=", "a line break"],
  ["AA-_", "the URL alphabet"],
  ["AAA\u{e9}", "a character above ASCII"],
])("base64 text %j is refused: %s", (text) => {
  expect(codeOf(() => fromBase64(text))).toBe("malformed");
});

test.each([
  ["overlong", [0xc0, 0x80]],
  ["a surrogate", [0xed, 0xa0, 0x80]],
  ["a cut character", [0xe2, 0x82]],
  ["above U+10FFFF", [0xf4, 0x90, 0x80, 0x80]],
])("UTF-8 that is %s is refused", (_, bytes) => {
  expect(() => fromUtf8(Uint8Array.from(bytes))).toThrow(
    expect.objectContaining({ code: "utf8", cause: expect.any(TypeError) }),
  );
});

test("a byte order mark is kept as a character", () => {
  expect(fromUtf8(Uint8Array.of(0xef, 0xbb, 0xbf, 0x61))).toBe("\u{feff}a");
});

test("equalBytes compares contents, concatBytes joins them in order", () => {
  expect(equalBytes(Uint8Array.of(1, 2), Uint8Array.of(1, 2))).toBe(true);
  expect(equalBytes(Uint8Array.of(1, 2), Uint8Array.of(1, 3))).toBe(false);
  expect(equalBytes(Uint8Array.of(1), Uint8Array.of(1, 0))).toBe(false);
  expect(concatBytes(Uint8Array.of(1), new Uint8Array(0), Uint8Array.of(2, 3))).toEqual(Uint8Array.of(1, 2, 3));
});

test("equalBytes sees each byte of long arrays, and none beside them", () => {
  for (let length = 254; length < 262; length++) {
    const a = new Uint8Array(length + 8)
      .fill(1)
      .subarray(1, 1 + length)
      .fill(7);
    const b = new Uint8Array(length + 2).subarray(2).fill(7);
    expect(equalBytes(a, b)).toBe(true);
    for (let at = 0; at < length; at++) {
      b[at] = 8;
      expect([equalBytes(a, b), equalBytes(b, a)]).toEqual([false, false]);
      b[at] = 7;
    }
  }
});

test.each([Array, Uint16Array])("equalBytes sees the end of a long %o", (List) => {
  expect(equalBytes(new List(400).fill(0), new List(400).fill(0).fill(1, 399))).toBe(false);
});

test("borrowed UTF-8 is whole, also where its memory ends", () => {
  for (const char of ["a", "é", "€", "😀", "\ud800"])
    for (const count of [0, 1, 10_922, 16_385, 21_845, 21_846, 32_769, 65_537])
      expect(equalBytes(borrowedUtf8(char.repeat(count)), utf8(char.repeat(count)))).toBe(true);
});
