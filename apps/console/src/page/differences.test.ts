import { expect, test } from "vitest";
import { differences } from "./differences.js";
import { indented } from "./json.js";

test("indented JSON keeps every digit, string and member", () => {
  expect(indented('{"a":[18446744073709551617,{}],"a":"\\",{ "}')).toBe(
    '{\n  "a": [\n    18446744073709551617,\n    {}\n  ],\n  "a": "\\",{ "\n}',
  );
  expect(indented("no, JSON: {")).toBe("no, JSON: {");
});

test("a new last member is the only difference, but a comma in other text counts", () => {
  const changed = (before: string, after: string) => differences(before, after).filter(({ type }) => type !== "same");
  expect(changed('{"a":1}', '{"a":1,"b":2}')).toEqual([{ type: "added", text: '  "b": 2' }]);
  expect(changed("a", "a,").map(({ type }) => type)).toEqual(["removed", "added"]);
});

test("many equal lines are counted, and very different values are not searched", () => {
  const numbers = (from: number, length: number) => JSON.stringify(Array.from({ length }, (_, at) => from + at));
  expect(differences(numbers(0, 20), numbers(0, 21))[0]).toEqual({ type: "skipped", text: "18 equal lines" });
  expect(differences(numbers(0, 600), numbers(600, 600)).map(({ type }) => type)).toEqual(["removed", "added"]);
});
