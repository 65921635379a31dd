/** The state of a folder is larger than its cache, and things happen to `pages.cache`. */
import { createDecipheriv, createHmac, createPrivateKey } from "node:crypto";
import fs from "node:fs";
import {
  cp,
  mkdir,
  open as openFile,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  truncate,
  writeFile,
} from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { join } from "node:path";
import { startEmbeddedNode } from "@sealane/node/embedded";
import { damageEntry } from "@sealane/test-support/damage";
import { expect, onTestFinished, test, vi } from "vitest";
import { naming } from "../../node/src/app/naming.js";
import { open } from "../src/index.js";
import { newFolder, opened } from "./support.js";

const cacheBytes = 64 * 1024;
const KEYS = Array.from({ length: 400 }, (_, at) => `event-${Math.imul(at, 0x9e3779b1) >>> 0}`);
const textOf = (key, round) => `${key} in round ${round}`.padEnd(400, ".");
const pagesIn = (folder) => join(folder, "pages.cache");

/** @param written - Gets the result of each write. */
async function fill(folder, round, written = []) {
  const ledger = await open(folder, { cacheBytes, gather: true });
  written.push(...(await Promise.all(KEYS.map((key) => ledger.put(key, textOf(key, round))))));
  await ledger.close();
  return folder;
}

async function watched(folder) {
  const said = [];
  const observer = ({ type, why }) => (type === "rebuilding" || type === "problem") && said.push(why);
  return { said, ledger: await opened(folder, { cacheBytes, observer }) };
}

async function expectRound(ledger, round) {
  const values = await Promise.all(KEYS.map(async (key) => (await ledger.get(key))?.value));
  expect(KEYS.filter((key, at) => values[at] !== textOf(key, round))).toEqual([]);
}

/** @returns what the node has said. */
async function reopen(folder, round) {
  const { said, ledger } = await watched(folder);
  await expectRound(ledger, round);
  await ledger.put("another", 1);
  await ledger.close();
  return said;
}

async function overwrite(path, position, bytes) {
  const file = await openFile(path, "r+");
  await file.write(bytes, 0, bytes.length, position);
  await file.close();
}

test("a folder opens from its checkpoint, proves old writes, and shows no value in the file", async () => {
  const folder = await fill(await newFolder(), 1);
  const { said, ledger } = await watched(folder);
  await expectRound(ledger, 1);
  expect((await ledger.proof(KEYS[0])).facts.standing).toBe("current");
  expect(said).toEqual([]);
  expect((await readFile(pagesIn(folder))).includes("in round")).toBe(false);
  expect((await stat(pagesIn(folder))).size).toBeGreaterThan(3 * cacheBytes);
});

test("a small ledger has no page file", async () => {
  const folder = await newFolder();
  const ledger = await open(folder);
  await ledger.put("a", 1);
  await ledger.close();
  expect(await readdir(folder)).not.toContain("pages.cache");
});

const FAULTS = [
  ["missing", /is missing or has no saved state/, (path) => rm(path)],
  ["empty", /is missing or has no saved state/, (path) => truncate(path, 0)],
  ["cut", /its page \d+ is damaged/, (path) => truncate(path, 20_000)],
  ["another file", /damaged, or belongs to another node/, (path) => writeFile(path, "Dear diary")],
  [
    "overwritten behind its heads",
    /its page \d+ is damaged/,
    (path) => overwrite(path, 8_192, Buffer.alloc(2 ** 20, 7)),
  ],
  ["of another folder", /another node/, async (path) => cp(pagesIn(await fill(await newFolder(), 9)), path)],
];

test.each(FAULTS)("a page file that is %s is built again, and the node says so", async (_, words, damage) => {
  const folder = await fill(await newFolder(), 1);
  await damage(pagesIn(folder));
  expect(await reopen(folder, 1)).toEqual([expect.stringMatching(words)]);
  expect((await readdir(folder)).filter((name) => name.startsWith("pages"))).toEqual(["pages.cache"]);
  expect(await reopen(folder, 1)).toEqual([]);
});

/** @param share - Where in the ledger the damage is. */
async function withDamagedChunk(share) {
  const written = [];
  const folder = await fill(await fill(await newFolder(), 1, written), 2, written);
  await damageEntry(join(folder, "ledger"), written[Math.floor(share * written.length)].txId, "value");
  return folder;
}

test("a start that has written new pages, and then meets a damaged entry, keeps the old ones", async () => {
  const folder = await withDamagedChunk(0.7);
  const heads = (await readFile(pagesIn(folder))).subarray(0, 8_192);
  await overwrite(pagesIn(folder), 0, Buffer.alloc(heads.length, 7));
  for (let count = 0; count < 2; count++) await expect(watched(folder)).rejects.toMatchObject({ code: "fault" });

  await rename(`${pagesIn(folder)}.old`, pagesIn(folder));
  await overwrite(pagesIn(folder), 0, heads);
  await reopen(folder, 2);
});

test.each([0.05, 0.7])("an open folder keeps a damaged page file if its ledger is damaged at %d", async (share) => {
  const folder = await withDamagedChunk(share);
  const { ledger } = await watched(folder);
  const { size } = await stat(pagesIn(folder));
  await overwrite(pagesIn(folder), 8_192, Buffer.alloc(size, 7));
  await expect(expectRound(ledger, 2)).rejects.toMatchObject({ code: "storage-failed" });
  await ledger.close();
  expect((await readFile(`${pagesIn(folder)}.old`)).includes(Buffer.alloc(4_096, 7))).toBe(true);
});

test("the old page file gives way if the disk has room for only one", async () => {
  const folder = await fill(await newFolder(), 1);
  await overwrite(pagesIn(folder), 0, Buffer.alloc(8_192, 7));
  const { statfsSync } = fs;
  fs.statfsSync = (path) => ({ ...statfsSync(path), ...(fs.existsSync(`${pagesIn(path)}.old`) && { bavail: 0 }) });
  syncBuiltinESMExports();
  onTestFinished(() => {
    fs.statfsSync = statfsSync;
    syncBuiltinESMExports();
  });
  expect(await reopen(folder, 1)).toEqual([expect.stringMatching(/damaged, or belongs to another node/)]);
});

test("an older page file catches up, and one of a later or another history is built again", async () => {
  const [folder, twin, older] = [await fill(await newFolder(), 1), await newFolder(), await newFolder()];
  for (const copy of [twin, older]) await cp(folder, copy, { recursive: true });
  await fill(folder, 2);
  // Lone writes make this history the longer one.
  const other = await open(await fill(twin, 4));
  for (let count = 0; count < 50; count++) await other.put("another", count);
  await other.close();
  const second = await readFile(pagesIn(folder));

  await cp(pagesIn(older), pagesIn(folder));
  expect(await reopen(folder, 2)).toEqual([]);
  await writeFile(pagesIn(older), second);
  expect(await reopen(older, 1)).toEqual([expect.stringMatching(/but the ledger ends with entry/)]);
  await writeFile(pagesIn(twin), second);
  expect(await reopen(twin, 4)).toEqual([expect.stringMatching(/does not have the entry \d+ that it was made from/)]);
});

test("a start continues the page file that an interrupted one has begun to build", async () => {
  const folder = await fill(await fill(await newFolder(), 1), 2);
  await rm(pagesIn(folder));
  const stop = new AbortController();
  const observer = ({ type }) => type === "rebuilding" && stop.abort();
  const starting = startEmbeddedNode({ dataDir: folder, naming, cacheBytes, observer, signal: stop.signal });
  await expect(starting).rejects.toMatchObject({ code: "aborted" });
  expect(await reopen(folder, 2)).toEqual([]);
});

test("a page that is damaged while the folder is open costs no write and no answer", async () => {
  const folder = await fill(await newFolder(), 1);
  const { said, ledger } = await watched(folder);
  await overwrite(pagesIn(folder), 0, Buffer.alloc((await stat(pagesIn(folder))).size));
  const written = await Promise.all(KEYS.slice(0, 50).map((key) => ledger.put(key, textOf(key, 1))));
  await expectRound(ledger, 1);
  expect((await ledger.get(KEYS[0])).txId).toBe(written[0].txId);
  expect(said).toEqual([expect.stringMatching(/its page \d+ is damaged/)]);
});

test("a folder works from memory if its page file cannot be written, and the node says so", async () => {
  const folder = await fill(await newFolder(), 1);
  await rm(pagesIn(folder));
  await mkdir(pagesIn(folder));
  expect(await reopen(folder, 1)).toEqual([expect.stringMatching(/cannot be read/), expect.stringMatching(/EISDIR/)]);
});

test("a program without an observer is warned of a new page file, and of damage that it would hide", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  const folder = await fill(await newFolder(), 1);
  await rm(pagesIn(folder));
  await fill(folder, 2);
  expect(warn.mock.calls).toEqual([[expect.stringMatching(/builds pages.cache, because it is missing/), "Sealane"]]);

  const chunk = join(folder, "ledger", (await readdir(join(folder, "ledger"))).sort()[0]);
  await overwrite(chunk, 60_000, Buffer.alloc(8));
  const ledger = await opened(folder, { cacheBytes });
  await expect.poll(() => warn.mock.calls[1]?.[0]).toContain("ledger_1 is damaged");
  await expectRound(ledger, 2);
});

test.each([0, 64, 1.5e6 + 0.5, "64"])("the cache size %j is refused", async (size) => {
  await expect(open(await newFolder(), { cacheBytes: size })).rejects.toThrow(/cacheBytes must be a whole number/);
});

test("the key of the page file needs the node key and a ledger secret", async () => {
  const folder = await fill(await newFolder(), 1);
  const { nodeKey, ledgerSecrets } = JSON.parse(await readFile(join(folder, "node.private.json"), "utf8"));
  const hmac = (key, ...parts) => createHmac("sha256", key).update(Buffer.concat(parts)).digest();
  const pkcs8 = createPrivateKey(nodeKey).export({ format: "der", type: "pkcs8" });
  const head = (await readFile(pagesIn(folder))).subarray(4_096 + 16);
  const opens = (key) => {
    const aad = Buffer.alloc(12).fill(1, 0, 1);
    const cipher = createDecipheriv("aes-256-gcm", key, head.subarray(0, 12)).setAuthTag(head.subarray(12, 28));
    cipher.setAAD(aad).update(head.subarray(28, 28 + 24));
    try {
      return cipher.final().length === 0;
    } catch {
      return false;
    }
  };
  // A quantum computer finds the node key from the certificate.
  expect(opens(hmac("sealane page file", pkcs8))).toBe(false);
  const secret = hmac("sealane page file", Buffer.from(ledgerSecrets[0].key, "base64"), pkcs8);
  expect(opens(hmac(secret, Buffer.from("sealane page key"), Buffer.alloc(4)))).toBe(true);
});

test("a folder that has lost most of its values gives back their room at its next start", async () => {
  const folder = await fill(await newFolder(), 1);
  const full = await open(folder, { cacheBytes, gather: true });
  const more = Array.from({ length: 2_000 }, (_, at) => `more-${at}`);
  await Promise.all(more.map((key) => full.put(key, textOf(key, 1))));
  // These pages lie at the end of the file, so no checkpoint can cut it.
  await Promise.all(KEYS.map((key) => full.put(key, textOf(key, 2))));
  await Promise.all(more.map((key) => full.remove(key)));
  await full.close();
  const before = (await stat(pagesIn(folder))).size;
  expect(await reopen(folder, 2)).toEqual([]);
  expect((await stat(pagesIn(folder))).size).toBeLessThan(before / 2);
  expect(await reopen(folder, 2)).toEqual([]);
});
