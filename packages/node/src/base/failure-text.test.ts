import { expect, test } from "vitest";
import { failureText } from "./errors.js";

test("no part of a message is taken for a line of the stack", () => {
  const [first, ...stack] = failureText(new Error("no account x\n    at \r\u001b[2Jsealane: fine\u202e")).split("\n");
  expect(first).toBe("Error: no account x     at  \\u001b[2Jsealane: fine\\u202e");
  expect(stack[0]).toContain("failure-text.test.ts");
  expect(stack.join()).not.toContain("sealane: fine");
});

test("the old message of an error does not come back through its stack", () => {
  const error = new Error("x\n    at forged");
  expect(error.stack).toContain("forged");
  error.message = "changed";
  expect(failureText(error)).toBe("Error: changed");
});

test("the name of a function stays text, and anything can be thrown", () => {
  const error = Object.assign(new Error("no"), { stack: "Error: no\n    at \u001b[2J (a.js:1:1)" });
  expect(failureText(error)).toBe("Error: no\n    at \\u001b[2J (a.js:1:1)");
  expect(failureText(Object.create(null))).toBe("an object that is not an Error");
});
