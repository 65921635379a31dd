import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { inspect } from "node:util";
import { expect, it, onTestFinished } from "vitest";
import { searchOutput } from "./global-setup.js";
import { KeySearch } from "./search.js";

const KEY = "8f1d4a77c3b2e9560b64d1f7aa93c25e0917be34d86fa5c12207e49b5d3cf168";
const bytes = Buffer.from(KEY, "hex");

/** Runs a program while `record.js` watches it. @returns the folder with the records. */
function run(program: string): string {
  const folder = mkdtempSync(path.join(tmpdir(), "sealane-watch-test-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const record = new URL("./record.js", import.meta.url).href;
  const use = `
    import { createCipheriv, createSecretKey, generateKeyPairSync } from "node:crypto";
    import { writeSync } from "node:fs";
    const key = Buffer.from("${KEY}", "hex");
    createSecretKey(key);
  `;
  execFileSync(process.execPath, [`--import=${record}`, "--input-type=module", "--eval", use + program], {
    env: { ...process.env, NODE_OPTIONS: "", SEALANE_WATCH: folder },
    stdio: "pipe",
  });
  return folder;
}

it("takes no zeros for a key", () => {
  const search = new KeySearch();
  search.add("0".repeat(64));
  expect(search.find("0".repeat(64))).toEqual([]);
});

it.each([
  ["to the console", 'console.log("key:", key.toString("hex"))'],
  ["directly to a file descriptor", 'writeSync(2, key.toString("hex"))'],
  [
    "after generating it",
    'console.log(generateKeyPairSync("ec", { namedCurve: "P-384" }).privateKey.export({ format: "jwk" }).d)',
  ],
])("finds a key that a program prints %s", (_, program) => {
  expect(() => searchOutput(run(program))).toThrow("a key was printed");
});

it("does not repeat the key in its message", () => {
  expect(() => searchOutput(run('console.log("key: " + key.toString("hex"))'))).toThrow(/as hex, after "key: "$/);
});

it("accepts printed public keys and parts of a key", () => {
  const folder = run(`
    const { publicKey } = generateKeyPairSync("ec", { namedCurve: "P-384" });
    console.log(publicKey.export({ format: "pem", type: "spki" }), key.subarray(0, 8));
    createCipheriv("aes-256-gcm", key, Buffer.alloc(12));
  `);
  expect(searchOutput(folder)).toMatch(
    /^No key was printed: none of 2 keys in \d{3} characters printed by 1 processes$/,
  );
});

it.each([
  ["hex", KEY],
  ["capital letters", KEY.toUpperCase()],
  ["base64", bytes.toString("base64")],
  ["base64url", bytes.toString("base64url")],
  ["longer base64", Buffer.concat([Buffer.alloc(1), bytes, bytes]).toString("base64")],
  ["a buffer", inspect(bytes)],
  ["an array", inspect(new Uint8Array(bytes))],
  ["colours", inspect(new Uint8Array(bytes), { colors: true })],
  ["JSON of a buffer", JSON.stringify({ bytes })],
  ["JSON of an array", JSON.stringify(new Uint8Array(bytes), null, 2)],
])("finds a key in this format: %s", (_, text) => {
  const search = new KeySearch();
  search.add(KEY);
  expect(search.find(`the key is ${text}\n`).length).toBeGreaterThan(0);
});

it("finds a key between other hex digits", () => {
  const search = new KeySearch();
  search.add(KEY);
  for (let before = 0; before < 70; before++) {
    const text = `${"a".repeat(before)}${KEY}${"0".repeat(before % 3)}`;
    expect(search.find(text)).toHaveLength(1);
    expect(search.find(Buffer.from(text).toString("base64"))).toHaveLength(0);
  }
  expect(search.find(KEY.slice(1))).toHaveLength(0);
});
