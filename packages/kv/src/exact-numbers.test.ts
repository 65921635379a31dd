import { fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { Decimal, json } from "./index.js";

const plain = json((value) => value);
const exact = json((value) => value, { numbers: "exact" });
const malformed = expect.objectContaining({ code: "malformed" });

test("the exact codec keeps all digits, and the other one refuses to write or to round them", () => {
  const value = { sum: new Decimal("99999999999999.99"), id: 2n ** 63n, zero: -0 };
  const bytes = exact.encode(value);
  expect(fromUtf8(bytes)).toBe('{"id":9223372036854775808,"sum":99999999999999.99,"zero":-0}');
  expect(exact.decode(bytes)).toStrictEqual(value);
  expect(() => plain.encode(value)).toThrow(malformed);
  expect(() => plain.decode(bytes)).toThrow(malformed);
  expect(plain.decode(plain.encode([1e20, 2 ** 60, 0.1 + 0.2, -0]))).toEqual([1e20, 2 ** 60, 0.1 + 0.2, 0]);
});
