import { fromUtf8, utf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Codec, json, rawBytes, u64, utf8Text } from "./codecs.js";
import { canonicalJson } from "./json.js";
import { compareKeys, idOfKey, keyOfId } from "./key-id.js";
import { JSON_DEPTH_MAX } from "./limits.js";

const anyJson = json((value) => value);
const malformed = expect.objectContaining({ name: "KvError", code: "malformed" });

async function law<T>(codec: Codec<T>, values: fc.Arbitrary<T>): Promise<void> {
  await fc.assert(
    fc.property(values, (value) => {
      expect(codec.decode(codec.encode(value))).toEqual(value);
    }),
  );
}

test("decoding gives the encoded value", async () => {
  await law(utf8Text, fc.string({ unit: "grapheme" }));
  await law(rawBytes, fc.uint8Array());
  await law(u64, fc.maxSafeNat());
});

test("JSON keeps the same values as JSON.stringify and JSON.parse", async () => {
  await fc.assert(
    fc.property(fc.jsonValue({ depthSize: "medium" }), (value) => {
      expect(anyJson.decode(anyJson.encode(value))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

test("the order of properties does not change the JSON", async () => {
  await fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.nat()), (value) => {
      const reversed = Object.fromEntries(Object.entries(value).reverse());
      expect(canonicalJson(reversed)).toBe(canonicalJson(value));
    }),
  );
  expect(canonicalJson({ "9": 1, "10": [true, null, "ä"], b: undefined, a: { c: 1.5 } })).toBe(
    '{"10":[true,null,"ä"],"9":1,"a":{"c":1.5}}',
  );
});

test("a value that JSON cannot represent is refused", () => {
  for (const value of [
    undefined,
    Number.NaN,
    Number.POSITIVE_INFINITY,
    1n,
    Symbol("s"),
    new Date(0),
    new Map(),
    new Array(1),
  ]) {
    expect(() => anyJson.encode(value)).toThrow(malformed);
  }
  const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
  expect(canonicalJson(JSON.parse(nested(JSON_DEPTH_MAX)))).toBe(nested(JSON_DEPTH_MAX));
  expect(() => canonicalJson(JSON.parse(nested(JSON_DEPTH_MAX + 2)))).toThrow(malformed);
});

test("u64 is little-endian and at most 2^53 - 1", () => {
  expect(u64.encode(258)).toEqual(Uint8Array.of(2, 1, 0, 0, 0, 0, 0, 0));
  expect(u64.encode(0)).toEqual(new Uint8Array(8));
  for (const value of [-1, 0.5, 2 ** 53, Number.NaN]) expect(() => u64.encode(value)).toThrow(malformed);
  for (const bytes of [new Uint8Array(7), new Uint8Array(9), new Uint8Array(8).fill(255)]) {
    expect(() => u64.decode(bytes)).toThrow(malformed);
  }
});

test("text that is not well-formed is refused", () => {
  expect(() => utf8Text.encode("\ud800")).toThrow(malformed);
  expect(utf8Text.encode("\u{1f6a2}")).toEqual(utf8("\u{1f6a2}"));
  expect(() => utf8Text.decode(Uint8Array.of(0xff))).toThrow(malformed);
  expect(fromUtf8(anyJson.encode("\ud800"))).toBe('"\\ud800"');
});

test("a codec does not keep the caller's bytes", () => {
  const bytes = Uint8Array.of(1, 2);
  expect(rawBytes.encode(bytes)).not.toBe(bytes);
  expect(rawBytes.decode(bytes)).not.toBe(bytes);
});

test("a key of any length comes back from its id", () => {
  for (let length = 0; length < 100; length++) {
    const keys = [3, 251].map((step) => Uint8Array.from({ length }, (_, index) => step * (index + 1)));
    expect(keys.map(idOfKey).map(keyOfId)).toEqual(keys);
  }
});

test("key ids are different for different keys, and have the same order", async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 6 }), fc.uint8Array({ maxLength: 6 }), (a, b) => {
      expect(keyOfId(idOfKey(a))).toEqual(a);
      const byText = idOfKey(a) < idOfKey(b) ? -1 : Number(idOfKey(a) > idOfKey(b));
      expect(Math.sign(compareKeys(a, b))).toBe(byText);
    }),
  );
});

test("canonicalJson writes each UTF-16 unit as JSON.stringify does", () => {
  const texts = Array.from({ length: 0x1_0000 }, (_, unit) => `a${String.fromCharCode(unit)}`);
  expect(texts.filter((text) => canonicalJson(text) !== JSON.stringify(text))).toEqual([]);
});
