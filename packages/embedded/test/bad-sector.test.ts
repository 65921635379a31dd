/** The disk damages the chunk to which a folder appends. */
import { readdir, readFile, rm, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { backUpNode, checkLedger } from "@sealane/operate";
import { expect, onTestFinished, test, vi } from "vitest";
import { changeFields } from "../../node/test/kept-files.js";
import { newFolder, opened } from "./support.js";

const options = { cacheBytes: 64 * 1024 };
const KEYS = Array.from({ length: 40 }, (_, at) => `event-${at}`);
const textOf = (key) => key.padEnd(400, ".");

function warnings() {
  const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  onTestFinished(() => warn.mockRestore());
  return () => warn.mock.calls.map(([text]) => text);
}

/** @returns also where the last ten writes begin, and the commit that was noted before them. */
async function filled(given = {}) {
  const folder = await newFolder();
  const chunk = join(folder, "ledger", "ledger_1");
  const ledger = await opened(folder, given);
  for (const key of KEYS.slice(0, -10)) await ledger.put(key, textOf(key));
  const last = await ledger.get(KEYS.at(-11));
  const at = (await readFile(chunk)).length;
  for (const key of KEYS.slice(-10)) await ledger.put(key, textOf(key));
  await ledger.close();
  return { folder, chunk, at, commitSeqno: Number(last.txId.split(".")[1]) + 1 };
}

/** The process was killed before it noted its last commits. */
async function killed(damage) {
  const { folder, chunk, at, commitSeqno } = await filled();
  changeFields(join(folder, "state.json"), { commitSeqno, durable: { view: 2, seqno: commitSeqno } });
  const bytes = damage(await readFile(chunk), at);
  await writeFile(chunk, bytes);
  // Otherwise a backup waits for the note.
  await utimes(chunk, 0, 0);
  const to = await newFolder();
  return { folder, bytes, backUp: () => backUpNode({ dataDir: folder, to }) };
}

test.each([
  ["zeros from the start of an entry", (bytes, at) => bytes.fill(0, at, at + 4_096)],
  ["zeros from within an entry", (bytes, at) => bytes.fill(0, at + 500, at + 4_596)],
  ["a length that reaches beyond the end", (bytes, at) => bytes.fill(2, at + 4, at + 5)],
])("with %s before a signature that names their commit, a backup and a start fail", async (_, damage) => {
  const { folder, bytes, backUp } = await killed(damage);
  expect(await backUp()).toMatchObject({ ok: false, problems: [expect.stringMatching(/ledger_1/)] });
  await expect(opened(folder)).rejects.toThrow(/ledger_1/);
  expect((await readFile(join(folder, "ledger", "ledger_1"))).equals(bytes)).toBe(true);
});

test("with zeros up to the end, a backup fails, and a start warns and keeps a copy", async () => {
  const said = warnings();
  const { folder, bytes, backUp } = await killed((bytes, at) => bytes.fill(0, at));
  expect(await backUp()).toMatchObject({ ok: false, problems: [expect.stringMatching(/ledger_1 has an unreadable/)] });
  await (await opened(folder)).close();
  expect(said()).toEqual([expect.stringMatching(/may have lost confirmed writes/)]);
  expect((await readFile(/keeps the rest in (.+\.ignored)/.exec(said()[0])[1])).equals(bytes)).toBe(true);
  expect((await backUp()).problems).toEqual([]);
});

test("a write that is only cut short needs no warning", async () => {
  const said = warnings();
  const { folder, backUp } = await killed((bytes, at) => bytes.subarray(0, at + 300));
  expect((await backUp()).problems).toEqual([]);
  await (await opened(folder)).close();
  expect([said(), await readdir(join(folder, "ledger"))]).toEqual([[], ["ledger_1"]]);
});

test("an idle folder that finds damage saves its values in one snapshot, and a backup repairs it", async () => {
  const said = warnings();
  const { folder, chunk, at } = await filled(options);
  const tail = await readFile(chunk);
  const ledger = await opened(folder, options);
  await writeFile(chunk, Buffer.from(tail).fill(0, at, at + 4_096), { flag: "r+" });
  const snapshots = () => readdir(join(folder, "snapshots")).catch(() => []);
  await expect.poll(snapshots, { timeout: 30_000 }).toEqual([expect.stringMatching(/committed$/)]);
  expect(said()).toEqual([expect.stringContaining("is damaged")]);
  await ledger.put("later", textOf("later"));
  await ledger.close();
  const restarted = await opened(folder, options);
  await expect.poll(() => said()[1], { timeout: 30_000 }).toMatch(/ledger_1-.* is damaged .* the entries \d+ to \d+/);
  await restarted.close();
  expect(await snapshots()).toHaveLength(1);

  await rm(join(folder, "pages.cache"));
  const again = await opened(folder, options);
  for (const key of [...KEYS, "later"]) expect((await again.get(key)).value).toBe(textOf(key));
  await again.close();

  expect((await checkLedger({ ledger: folder })).ok).toBe(false);
  const name = (await readdir(join(folder, "ledger"))).find((each) => each.startsWith("ledger_1-"));
  const finished = await readFile(join(folder, "ledger", name));
  tail.copy(finished, 8, 8);
  await writeFile(join(folder, "ledger", name), finished);
  expect((await checkLedger({ ledger: folder })).ok).toBe(true);
});
