import { posix, win32 } from "node:path";
import { inspect } from "node:util";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { formatSetting, isSetting, parseSetting } from "./setting.js";

const key = "c0ffee12".repeat(8);
const fingerprint = "9f86d081".repeat(8);
const addresses = ["node1.example:8001", "[2001:db8::2]:8001"];
const text = `sealane://${key}@${addresses.join()}/${fingerprint}`;

test("a setting has a key, addresses and a fingerprint, and may lack the key", () => {
  expect(parseSetting(text)).toStrictEqual({ key, addresses, fingerprint });
  expect(formatSetting({ key, addresses, fingerprint })).toBe(text);
  expect(parseSetting(formatSetting({ addresses, fingerprint }))).toStrictEqual({ addresses, fingerprint });
});

test("each key that a user may have survives, and needs no quotes", async () => {
  await fc.assert(
    fc.property(fc.stringMatching(/^[!-~]{1,255}$/), (key) => {
      const written = formatSetting({ key, addresses: ["a:1"], fingerprint });
      expect(written).toMatch(/^[\w.%:/@-]+$/);
      expect(parseSetting(written).key).toBe(key);
    }),
  );
});

test.each([
  ["a line end", `${text}\r\n`],
  ["a byte order mark", `\ufeff${text}`],
  ["double quotes", ` "${text}"\n`],
  ["single quotes", `'${text}'`],
  ["a last slash", `${text}/`],
  ["capitals", text.replace("sealane", "Sealane").replace(fingerprint, fingerprint.toUpperCase())],
])("a setting may have %s", (_, given) => {
  expect(parseSetting(given)).toEqual({ key, addresses, fingerprint });
});

test.each([
  ["the name of its variable", `AUDIT_LOG=${text}`],
  ["one quote", `${text}"`],
  ["another scheme", text.replace("sealane", "https")],
  ["an empty key", text.replace(key, "")],
  ["a line end in its key", text.replace("@", "%0A@")],
  ["a line end inside", text.replace(",", ",\n")],
  ["no port", text.replace(":8001", "")],
  ["no brackets", text.replace(/[[\]]/g, "")],
  ["a short fingerprint", text.slice(0, -1)],
  ["a path", `${text}/events`],
  ["65 addresses", formatSetting({ addresses: Array.from({ length: 65 }, (_, at) => `a:${at + 1}`), fingerprint })],
])("a setting with %s is refused, and still counts as one", (_, given) => {
  expect(() => parseSetting(given)).toThrow(expect.objectContaining({ code: "malformed" }));
  expect(isSetting(given)).toBe(true);
});

test("no damage brings the key into an error or an address", () => {
  for (let at = 0; at < text.length; at += 1) {
    for (const replacement of ["", "@", "/", ",", ":", ".", " ", "%"]) {
      let shown: unknown;
      try {
        shown = parseSetting(text.slice(0, at) + replacement + text.slice(at + 1)).addresses;
      } catch (error) {
        shown = error;
      }
      expect(inspect(shown)).not.toContain("c0ffee");
    }
  }
});

test("a setting is known inside a path, and no ordinary path or URL is one", () => {
  expect([posix.resolve(text), win32.join("C:\\app", text)].map(isSetting)).toEqual([true, true]);
  const others = ["./sealane", "https://sealane:8001/", `/data/ada@example.org/${fingerprint}`, undefined];
  expect(others.filter(isSetting)).toEqual([]);
});
