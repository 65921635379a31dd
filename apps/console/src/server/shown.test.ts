import { base64, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { shownKey, shownValue } from "./shown.js";

test.each([
  ["Zoë <b>", "text", "Zoë <b>"],
  ["", "escaped", '""'],
  ["a ", "escaped", '"a "'],
  ["a\nb", "escaped", '"a\\nb"'],
  ["a\u200bb", "escaped", '"a\\u200bb"'],
  ["a\u{e0041}", "escaped", '"a\\udb40\\udc41"'],
  ["a\u202eb", "escaped", '"a\\u202eb"'],
  ["\0\x01", "hex", "0001"],
])("the key %j is shown as %s", (key, form, text) => {
  const id = base64(utf8(key));
  expect(shownKey({ base64: id })).toEqual({ id, form, text });
});

test("a value keeps its lines, and says when it is cut", () => {
  expect(shownValue({ base64: base64(utf8("a\n\tb")) }, 9)).toEqual({ text: "a\n\tb", form: "text", isCut: false });
  expect(shownValue("ab😀", 3)).toEqual({ text: "ab", form: "text", isCut: true });
  expect(shownValue({ base64: "////" }, 4)).toEqual({ text: "ffff", form: "hex", isCut: true });
});
