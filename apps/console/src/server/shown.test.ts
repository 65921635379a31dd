import { base64, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { shownCaller, shownKey, shownValue, summaryOf } from "./shown.js";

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

test("a nested member looks like no other name, and a text like no object", () => {
  const { members } = summaryOf(JSON.stringify({ a: { b: 1, c: {} }, "a.b": "1", d: '{"e":2}' }));
  expect(members?.map(({ name, value }) => [name.text, value.text])).toEqual([
    ["a.b", "1"],
    ["a.c", "{}"],
    ['"a.b"', '"1"'],
    ["d", JSON.stringify('{"e":2}')],
  ]);
});

test("a summary says what it leaves out", () => {
  const wide = Object.fromEntries(Array.from({ length: 30 }, (_, at) => [`field${at}`, "x".repeat(200 + at)]));
  const { members = [], moreMembers } = summaryOf(JSON.stringify(wide));
  expect([members.length, moreMembers]).toEqual([24, 6]);
  expect(members.slice(0, 2).map(({ value }) => value.isCut)).toEqual([false, true]);
});

test("only a name that the program gave is unverified", () => {
  expect(shownCaller({ caller: "ada" })).toEqual({ text: "ada", form: "text" });
  expect(shownCaller({ caller: "ada", isProgramsWord: true })).toEqual({
    text: "ada",
    form: "text",
    isUnverified: true,
  });
});
