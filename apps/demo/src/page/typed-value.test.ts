import { writeJson } from "@sealane/wire/api";
import { expect, test } from "vitest";
import { typedValue, typescriptOf } from "./typed-value.js";

test("the form keeps all digits, takes plain text, and refuses what a node would refuse", () => {
  const typed = '{"id":1234567890123456789,"sum":[99999999999999.99]}';
  expect(writeJson(typedValue(typed))).toBe(typed);
  expect(typescriptOf(typedValue(typed))).toMatch(/^\{"id":1234567890123456789n,"sum":\[new .*\("9+\.99"\)\]\}$/);
  expect(typedValue("Hello")).toBe("Hello");
  expect(() => typedValue("1e400")).toThrow("outside the range");
  expect(() => typedValue('{"a":1,"a":2}')).toThrow("same name");
});
