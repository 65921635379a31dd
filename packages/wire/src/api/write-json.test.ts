import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Decimal, exactNumber, parseJsonNumbers } from "./json-numbers.js";
import { writeJson } from "./write-json.js";

test("a JSON value is written as JSON.stringify writes it, also beside a bigint", async () => {
  await fc.assert(
    fc.property(fc.json(), (text) => {
      const value = JSON.parse(text);
      fc.pre(!/\d{16}/.test(text));
      expect([writeJson(value), writeJson([value, 1n])]).toEqual([text, `[${text},1]`]);
    }),
  );
});

test("each number and each long bigint returns as it was written", async () => {
  const long = fc.bigInt({ min: 2n ** 53n, max: 2n ** 80n });
  const numbers = fc.oneof(fc.double({ noNaN: true, noDefaultInfinity: true }), long, long.map(Number));
  const examples = [[1234567890123456800n], [2 ** 53], [-1e20]];
  await fc.assert(
    fc.property(numbers, (number) => void expect(parseJsonNumbers(writeJson([number]), exactNumber)).toEqual([number])),
    { examples },
  );
});

test("dates, toJSON, classes and undefined members are written as by JSON.stringify", () => {
  class Ship {
    name = "Vega";
    sail() {}
  }
  const bare = Object.assign(Object.create(null), { a: 1 });
  const value = { at: new Date(0), own: { toJSON: (name: string) => name }, ship: new Ship(), bare, no: undefined };
  expect(writeJson(value)).toBe(JSON.stringify(value));
  expect(writeJson([-0, 2n ** 64n, new Decimal("1.10")])).toBe("[-0,18446744073709551616,1.10]");
  expect(writeJson([undefined], "null")).toBe("[null]");
  expect(writeJson({ id: 1, show() {} }, "null")).toBe('{"id":1}');
});

const loop: unknown[] = [];
loop.push(loop, loop);

class Money {
  #cents = 900;
  currency = "EUR";
  add(cents: number) {
    this.#cents += cents;
  }
}

class Invoice {
  id = 17;
  get total() {
    return 900;
  }
}

test.each([
  [new Set(["a"]), 'a value of the type Set in the field "a[0]"'],
  [new Map(), "Map"],
  [Number.NaN, "NaN"],
  [Number.NEGATIVE_INFINITY, "-Infinity"],
  [() => 1, "Function"],
  [Symbol("a"), "Symbol"],
  [Uint8Array.of(1), "Uint8Array"],
  [Buffer.from("hi"), 'toString("base64")'],
  [JSON.rawJSON("12345678901234567890"), "rawJSON"],
  [new Money(), "private fields"],
  [new (class extends Invoice {})(), "getters"],
  [Object.create({ total: 900 }), "plain object"],
  [Object.assign([1], { total: 900 }), "named members"],
  [Promise.resolve(), "Promise"],
  [new Error("a"), "Error"],
  [/a/, "RegExp"],
  [new Date(Number.NaN), "an invalid Date"],
  [undefined, "undefined"],
  [loop, "contains itself"],
])("what JSON cannot keep is refused: case %#", (value, part) => {
  expect(() => writeJson({ a: [value] })).toThrow(
    expect.objectContaining({ code: "malformed", message: expect.stringContaining(part) }),
  );
});
