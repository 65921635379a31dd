import { seqno, utf8, view } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Codec, rawBytes, u64, utf8Text } from "./codecs.js";
import { compareKeys } from "./key-id.js";
import { map } from "./map-handle.js";
import { integer, tuple } from "./ordered-codecs.js";
import { Store } from "./store.js";

const malformed = expect.objectContaining({ name: "KvError", code: "malformed" });
const text = fc.string({ unit: "binary", maxLength: 4 });
const bytes = fc.uint8Array({ maxLength: 4 }).map((all) => all.map((byte) => (byte < 128 ? byte % 3 : byte)));
const number = fc.oneof(fc.integer({ min: -300, max: 300 }), fc.maxSafeInteger());

async function law<T>(codec: Codec<T>, values: fc.Arbitrary<T>, compare: (a: T, b: T) => number): Promise<void> {
  await fc.assert(
    fc.property(values, values, (a, b) => {
      expect(codec.decode(codec.encode(a))).toEqual(a);
      expect(Math.sign(compareKeys(codec.encode(a), codec.encode(b)))).toBe(Math.sign(compare(a, b)));
    }),
    { numRuns: 1_000 },
  );
}

const byCodePoint = (a: string, b: string): number => compareKeys(utf8(a), utf8(b));

test("keys have the order of their values, and decode to them", async () => {
  await law(utf8Text, text, byCodePoint);
  await law(rawBytes, bytes, compareKeys);
  await law(integer, number, (a, b) => a - b);
  await law(
    tuple(rawBytes, integer, utf8Text),
    fc.tuple(bytes, number, text),
    (a, b) => compareKeys(a[0], b[0]) || a[1] - b[1] || byCodePoint(a[2], b[2]),
  );
  const inner = tuple(integer, rawBytes);
  await law(
    tuple(inner, rawBytes),
    fc.tuple(fc.tuple(number, bytes), bytes),
    (a, b) => a[0][0] - b[0][0] || compareKeys(a[0][1], b[0][1]) || compareKeys(a[1], b[1]),
  );
});

test("a prefix of a tuple selects exactly the keys with these first parts", async () => {
  const moves = map("moves", { key: tuple(rawBytes, integer), value: u64 });
  await fc.assert(
    fc.property(fc.array(fc.tuple(bytes, number), { minLength: 1, maxLength: 30 }), (keys) => {
      const store = new Store();
      const tx = store.begin();
      for (const key of keys) tx.map(moves).put(key, 1);
      store.apply(tx.writeSet(), { view: view(2), seqno: seqno(1) });
      const reader = store.read("latest").map(moves);
      const all = Array.from(reader.entries(), ([key]) => key);
      const [ship] = keys[0] ?? [new Uint8Array()];
      const found = Array.from(reader.entries({ prefix: [ship] }), ([key]) => key);
      expect(found).toEqual(all.filter(([first]) => compareKeys(first, ship) === 0));
    }),
  );
});

test("a value or bytes of another form are refused", () => {
  for (const value of [0.5, 2 ** 53, Number.NaN, Number.POSITIVE_INFINITY])
    expect(() => integer.encode(value)).toThrow(malformed);
  expect(integer.encode(-0)).toEqual(integer.encode(0));
  for (const wrong of [[], [0x80, 1], [0x82, 0, 1], [0x81], [0x7e], [0x7e, 255], new Array(9).fill(255)])
    expect(() => integer.decode(Uint8Array.from(wrong))).toThrow(malformed);
  const pair = tuple(rawBytes, rawBytes);
  for (const wrong of [[], [0, 1], [0, 1, 0, 1, 0, 1], [0, 1, 0], [0, 1, 0, 1, 5], [0, 3, 0, 1, 0, 1]])
    expect(() => pair.decode(Uint8Array.from(wrong))).toThrow(malformed);
  // Only a program without types can do this.
  for (const wrong of [[new Uint8Array()], new Array(3).fill(new Uint8Array())])
    expect(() => pair.encode(wrong as unknown as [Uint8Array, Uint8Array])).toThrow(malformed);
});
