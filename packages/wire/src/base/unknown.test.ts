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

test("a quota that is used up gets its name", () => {
  // Node.js throws this error over a quota of Btrfs.
  const code = "Unknown system error -122";
  const error = Object.assign(new Error(`${code}: ${code}, open 'a'`), { errno: -122, code, syscall: "open" });
  expect(errorCode(error)).toBe("EDQUOT");
  expect(errorMessage(error)).toBe("EDQUOT: disk quota exceeded, open 'a'");
  expect(errorCode({ code: "Unknown system error -116" })).toBe("Unknown system error -116");
});
