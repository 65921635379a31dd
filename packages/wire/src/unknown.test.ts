import { expect, test } from "vitest";
import { errorCode, errorMessage, fieldsOf } from "./unknown.js";

test.each([null, undefined, 7, "text", true])("%s has no fields", (value) => {
  expect(fieldsOf(value)).toEqual({});
  expect(fieldsOf(value).length).toBeUndefined();
});

test("a code counts only if it is text", () => {
  expect(errorCode(Object.assign(new Error("gone"), { code: "ENOENT" }))).toBe("ENOENT");
  expect(errorCode(new DOMException("stopped", "AbortError"))).toBeUndefined();
  expect(errorCode(null)).toBeUndefined();
});

test("whatever was thrown has a message", () => {
  expect([new Error("gone"), "text", undefined].map(errorMessage)).toEqual(["gone", "text", "undefined"]);
});
