import { expect, test } from "vitest";
import { safeLines, safeText, shellWord } from "./safe-text.js";

test("escapes what steers a terminal or breaks a line, and nothing else", () => {
  expect(safeText("a\n\r\u001b\u007f\u009b\u202e\u2066\u061c\u2028z")).toBe(
    "a\\u000a\\u000d\\u001b\\u007f\\u009b\\u202e\\u2066\\u061c\\u2028z",
  );
  expect(safeText("Zoë 👩‍👩‍👧 שלום \\n")).toBe("Zoë 👩‍👩‍👧 שלום \\n");
  expect(safeLines("a\n\tb\r\nc\rd\u001b")).toBe("a\n\tb\r\nc\\u000dd\\u001b");
});

test("JSON keeps its value", () => {
  const text = Array.from({ length: 0x2100 }, (_, code) => `\\${String.fromCharCode(code)}`).join("");
  const value = { [text]: [text] };
  expect(JSON.parse(safeText(JSON.stringify(value)))).toEqual(value);
  expect(JSON.parse(safeLines(JSON.stringify(value, null, 2)))).toEqual(value);
});

test("a word for the shell is quoted only if it must be", () => {
  expect(["./a-b/c.pem", "", "~", "Ada's $HOME", "a\u001bb"].map(shellWord)).toEqual([
    "./a-b/c.pem",
    "''",
    "'~'",
    "'Ada'\\''s $HOME'",
    `"$(printf %b 'a\\0033b')"`,
  ]);
});
