/** Tries each cell of the table in docs/spec/ledger.md §1.8 on the directories of real nodes. */
import { cp, mkdtemp, readdir, readFile, rm, utimes, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { entriesFrom, type PlacedEntry } from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { readFrame } from "@sealane/ledger/internal";
import { startNode } from "@sealane/node";
import { DataDir } from "@sealane/node/internal";
import { startCluster } from "@sealane/node/testing";
import { damageEntry } from "@sealane/test-support/damage";
import { settled } from "@sealane/test-support/settled";
import { parseTxId } from "@sealane/wire";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { contentsOf, digestsOf } from "./directories/contents.js";
import { command } from "./fake-io.js";
import { newDirectory, ok } from "./service.js";

const spec = await readFile(new URL("../../../docs/spec/ledger.md", import.meta.url), "utf8");
const [[, ...columns], , ...rows] = /^\| verdict .*\n(?:\|.*\n)+/m
  .exec(spec)[0]
  .trim()
  .split("\n")
  .map((line) =>
    line
      .split("|")
      .slice(1, -1)
      .map((cell) => cell.trim().replaceAll("`", "")),
  );

let root = "";
const original = (nodes: number): string => join(root, `${nodes}`, "node0");

beforeAll(async () => {
  root = await mkdtemp(join(tmpdir(), "sealane-verdicts-"));
  for (const nodes of [1, 3]) {
    const cluster = await startCluster({
      public: true,
      nodes,
      dir: join(root, `${nodes}`),
      curve: "P-256",
      snapshotEvery: 40,
    });
    const client = connect(cluster);
    // A snapshot ends the first chunk.
    for (let count = 0; count < 100 && !cluster.nodes[0].state().snapshots.last; count++)
      await client.put("key", count);
    let last = 0;
    for (const key of "abcd") last = parseTxId((await client.put(key, key)).txId).seqno;
    await vi.waitUntil(() => parseTxId(cluster.nodes[0].state().committed).seqno > last, { timeout: 30_000 });
    client.close();
    await cluster.stop();
    const key = join(original(nodes), "member0.encryption.private.pem");
    await ok(
      "ledger",
      "recover-secrets",
      original(nodes),
      "--encryption-key",
      key,
      "--out",
      join(root, `${nodes}.json`),
    );
  }
});
afterAll(() => rm(root, { recursive: true }));

/**
 * Changes the last chunk of a node that was killed before it noted its last commits.
 * @param back - The damage is in this entry from the end. The record ends before it.
 */
async function damageEnd(dataDir: string, back: number, change: (bytes: Buffer, offset: number) => Buffer) {
  const entries: PlacedEntry[] = [];
  for await (const entry of entriesFrom(ledgerDirectory(join(dataDir, "ledger")), 1)) entries.push(entry);
  const { view, seqno } = readFrame(entries.at(-back - 2).bytes);
  const directory = new DataDir(dataDir);
  await directory.writeHardState({
    ...(await directory.readHardState()),
    commitSeqno: seqno,
    durable: { view, seqno },
  });
  const { file, offset } = entries.at(-back);
  const path = join(dataDir, "ledger", file);
  await writeFile(path, change(await readFile(path), offset));
  await utimes(path, 0, 0); // Otherwise a backup waits for the note.
}

/** Only the signature after the next one shows that this was committed. */
const makeHole = (dataDir: string) => damageEnd(dataDir, 3, (bytes, offset) => bytes.fill(0, offset, offset + 512));

const DAMAGES: Record<string, (dataDir: string) => Promise<unknown>> = {
  whole: async () => {},
  unfinished: (dataDir) => damageEnd(dataDir, 1, (bytes, offset) => bytes.subarray(0, offset + 300)),
  "may be damaged": (dataDir) => damageEnd(dataDir, 1, (bytes, offset) => bytes.fill(0, offset)),
  hole: makeHole,
  async "hole, as a gap"(dataDir) {
    const name = (await readdir(join(dataDir, "ledger"))).find((each) => /^ledger_\d+$/.test(each));
    await damageEntry(join(dataDir, "ledger"), (await new DataDir(dataDir).readHardState()).durable.seqno, "tag");
    await utimes(join(dataDir, "ledger", name), 0, 0);
    await (await startNode({ dataDir, service: { type: "resume" } })).stop();
  },
  async corrupt(dataDir) {
    const name = (await readdir(join(dataDir, "ledger"))).find((each) => each.endsWith(".committed"));
    const path = join(dataDir, "ledger", name);
    await writeFile(path, (await readFile(path)).fill(0, 0, 512));
  },
};

/** @returns what a start has done, in the words of the table. */
async function started(dataDir: string, type: "resume" | "recover"): Promise<string> {
  const ledger = join(dataDir, "ledger");
  const before = await contentsOf(ledger);
  const node = await startNode({ dataDir, service: { type } }).catch(() => undefined);
  const waits = node?.state().phase === "pending";
  await node?.stop();
  const after = await contentsOf(ledger);
  if (node === undefined || waits) {
    expect(digestsOf(after)).toEqual(digestsOf(before));
    return waits ? "waits" : "fails";
  }
  const [name, last] = [...before].find(([each]) => /^ledger_\d+$/.test(each));
  const now = [...after].find(([each]) => each === name || each.startsWith(`${name}-`))[1];
  const isKept = [...after].some(
    ([each, bytes]) => each.endsWith(".ignored") && !before.has(each) && bytes.equals(last),
  );
  const isCut = !now.subarray(8, last.length).equals(last.subarray(8));
  const hasGap = (await new DataDir(dataDir).readHardState()).gap !== undefined;
  return [isKept && "keeps", isCut && !isKept && "cuts", hasGap && "gap"].filter(Boolean).join(", ") || "passes";
}

async function ended(...args: string[]): Promise<string> {
  return (await command(args)).code === 0 ? "passes" : "fails";
}

const COMMANDS: Record<string, (dataDir: string, nodes: number) => Promise<string>> = {
  "start, with others": (dataDir) => started(dataDir, "resume"),
  "start, alone": (dataDir) => started(dataDir, "resume"),
  backup: (dataDir) => ended("backup", `${dataDir}-backup`, "--data-dir", dataDir),
  restore(dataDir, nodes) {
    const keys = ["--secrets", join(root, `${nodes}.json`), "--service-cert", join(dataDir, "service.pem")];
    return ended("restore", dataDir, "--data-dir", `${dataDir}-new`, "--embedded", ...keys);
  },
  async recover(dataDir) {
    const foreseen = await ended("recover", "--dry-run", "--data-dir", dataDir);
    const done = await started(dataDir, "recover");
    expect(foreseen).toBe(done === "fails" ? "fails" : "passes");
    return done;
  },
  "ledger verify": (dataDir) => ended("ledger", "verify", dataDir),
};

test("the test knows each row and each column of the table", () => {
  expect([columns, rows.map(([verdict]) => verdict)]).toEqual([Object.keys(COMMANDS), Object.keys(DAMAGES)]);
});

describe.each(rows)("%s", (verdict, ...cells) => {
  const cases = columns.flatMap((column, index) => {
    const hasOthers = column !== "start, alone";
    const canBeAlone = column !== "start, with others" && verdict !== "hole, as a gap";
    return [...(canBeAlone ? [1] : []), ...(hasOthers ? [3] : [])].map((nodes) => [column, cells[index], nodes]);
  });

  test.each(cases)("%s: %s (%i nodes)", async (column, cell, nodes) => {
    const dataDir = (await newDirectory())("node");
    await cp(original(nodes), dataDir, { recursive: true });
    await DAMAGES[verdict](dataDir);
    expect(await COMMANDS[column](dataDir, nodes)).toBe(cell);
  });
});

test.each([1, 3])("without both copies of its record, no command trusts a ledger (%i nodes)", async (nodes) => {
  const dataDir = (await newDirectory())("node");
  await cp(original(nodes), dataDir, { recursive: true });
  const last = (await readdir(join(dataDir, "ledger"))).find((name) => /^ledger_\d+$/.test(name));
  // The rest looks whole.
  for (const name of ["state.json", "state.copy.json", `ledger/${last}`]) await rm(join(dataDir, name));
  for (const column of columns) {
    const cell = nodes > 1 && column.startsWith("start") ? "waits" : "fails";
    expect([column, await COMMANDS[column](dataDir, nodes)]).toEqual([column, cell]);
  }
  await ok("ledger", "verify", join(dataDir, "ledger"));
  const keys = ["--secrets", join(root, `${nodes}.json`), "--service-cert", join(dataDir, "service.pem")];
  const restore = ["restore", dataDir, "--data-dir", `${dataDir}-new`, "--embedded", ...keys];
  const [, to] = /state\.json is missing.* restore up to (\d+\.\d+)/.exec((await command(restore)).err);
  await ok(...restore, "--to", to);
});

test.each([[[]], [["node.copy.json", "node.copy.private.json"]]])(
  "a node that has lost its ledger, its record and %j does not vote as a new one",
  async (more) => {
    const dataDir = (await newDirectory())("node");
    await cp(join(root, "3", "node1"), dataDir, { recursive: true });
    for (const name of ["state.json", "state.copy.json", "ledger", "snapshots", "pages.cache", ...more])
      await rm(join(dataDir, name), { recursive: true, force: true });
    const node = await startNode({ dataDir, service: { type: "resume" } });
    expect(node.state()).toMatchObject({ phase: "pending", gap: true });
    await node.stop();
    expect(await readdir(dataDir)).not.toContain("state.json");
  },
);

test.each([1, 3])("a node killed before its first copies reports no damage (%i nodes)", async (nodes) => {
  const dataDir = (await newDirectory())("node");
  await cp(original(nodes), dataDir, { recursive: true });
  const state = await new DataDir(dataDir).readHardState();
  const copies = ["state.copy.json", "node.copy.json", "node.copy.private.json"];
  for (const name of ["state.json", ...copies]) await rm(join(dataDir, name));
  await new DataDir(dataDir).writeHardState(state);
  const start = async () => {
    for (const name of copies) await rm(join(dataDir, name), { force: true });
    const told = [];
    const observer = (event) => event.type === "repaired" && told.push(event.what);
    await (await startNode({ dataDir, service: { type: "resume" }, observer })).stop();
    return told;
  };
  expect(await start()).toEqual([]);
  expect(await start()).toEqual(expect.arrayContaining(copies));
});

test("a flipped bit in the tag of the last signature passes no command, and the way out works", async () => {
  const dataDir = (await newDirectory())("node");
  await cp(original(1), dataDir, { recursive: true });
  // After a start, one signature follows another.
  await (await settledStart(dataDir)).stop();
  await damageEntry(join(dataDir, "ledger"), (await new DataDir(dataDir).readHardState()).commitSeqno, "tag");
  for (const column of columns) expect([column, await COMMANDS[column](dataDir, 1)]).toEqual([column, "fails"]);
  const refusal = await startNode({ dataDir, service: { type: "resume" } }).catch(({ message }) => message);
  const keys = ["--secrets", join(root, "1.json"), "--service-cert", join(dataDir, "service.pem")];
  const [, to] = /--to (\d+\.\d+)/.exec(refusal);
  await ok("restore", dataDir, "--data-dir", `${dataDir}-new`, "--embedded", ...keys, "--to", to);
});

async function settledStart(dataDir: string) {
  const node = await startNode({ dataDir, service: { type: "resume" } });
  await settled(node);
  return node;
}

test("a restore of ledger files alone says that their end may be missing", async () => {
  const at = await newDirectory();
  await cp(join(original(1), "ledger"), at("files/ledger"), { recursive: true });
  const keys = ["--secrets", join(root, "1.json"), "--service-cert", join(original(1), "service.pem")];
  expect((await ok("restore", at("files"), "--data-dir", at("new"), "--dry-run", ...keys)).join()).toContain(
    "perhaps later entries",
  );
});

test("a backup tells its own damaged checkpoint from another history", async () => {
  const at = await newDirectory();
  await cp(original(1), at("node"), { recursive: true });
  const backup = ["backup", at("backup"), "--data-dir", at("node")];
  await ok(...backup);
  const name = (await readdir(at("backup"))).find((each) => /^checkpoint_[1-9].*json/.test(each));
  const stored = JSON.parse(await readFile(at(`backup/${name}`), "utf8"));
  await writeFile(at(`backup/${name}`), JSON.stringify({ ...stored, view: stored.view + 8 }));
  expect(await command(backup)).toMatchObject({
    code: 1,
    err: expect.stringContaining(`${name} in the backup is damaged`),
  });
  await rm(at(`backup/${name}`));
  await ok(...backup);
});

test("a backup tells its own damaged tail from another history", async () => {
  const at = await newDirectory();
  await cp(original(1), at("node"), { recursive: true });
  const backup = ["backup", at("backup"), "--data-dir", at("node")];
  await ok(...backup);
  const tail = (await readdir(at("backup/ledger"))).find((name) => name.startsWith("tail_"));
  const bytes = await readFile(at(`backup/ledger/${tail}`));
  await writeFile(at(`backup/ledger/${tail}`), bytes.with(20, bytes[20] ^ 1));
  const { code, err } = await command(backup);
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(`the backup is damaged.*${tail}`) });
  await rm(at(`backup/ledger/${tail}`));
  await ok(...backup);
});

test("the restore that the message of a hole names succeeds", async () => {
  const at = await newDirectory();
  await cp(original(1), at("node"), { recursive: true });
  await makeHole(at("node"));
  const keys = ["--secrets", join(root, "1.json"), "--service-cert", at("node/service.pem")];
  const restore = ["restore", at("node"), "--data-dir", at("new"), "--embedded", ...keys];
  const [, last] = /ledger_\d+ is damaged.* restore up to (\d+\.\d+)/.exec((await command(restore)).err);
  expect(await ok(...restore, "--to", last)).toContain(`the folder will have everything up to ${last}`);
});
