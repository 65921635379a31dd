/** A node whose disk has lost the end of its ledger starts with a gap, and follows. */
import { cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { nodeDisk } from "@sealane/ledger/files";
import { parseTxId } from "@sealane/wire";
import { expect, onTestFinished, test, vi } from "vitest";
import { storedState } from "../src/files-internal.js";
import { repairFiles } from "../src/host/repair/repair-files.js";
import { changeFields, withCopy } from "./kept-files.js";
import {
  copyOf,
  found,
  get,
  joined,
  put,
  refused,
  resume,
  resumeAll,
  rotate,
  sharedByTests,
  temporaryDir,
  verifyDirectory,
  WatchedNode,
} from "./support.js";

const KEYS = Array.from({ length: 30 }, (_, at) => `key-${at}`);
const textOf = (key: string): string => key.padEnd(3_000, ".");
/** With so little memory, a node keeps its state in the page file. */
const SMALL_CACHE = { cacheBytes: 64 * 1024 };

const openChunk = (dir: string): string =>
  join(dir, "ledger", readdirSync(join(dir, "ledger")).find((name) => /^ledger_\d+$/.test(name)) ?? "none");
const change = (dir: string, harm: (bytes: Buffer) => Uint8Array): void =>
  writeFileSync(openChunk(dir), harm(readFileSync(openChunk(dir))));
const flip = (at: number) => (dir: string) => change(dir, (bytes) => bytes.with(at, (bytes.at(at) ?? 0) ^ 4));
const zero = (at: number) => (dir: string) => change(dir, (bytes) => bytes.fill(0, at, at + 4_096));
const tear = (dir: string): void => change(dir, (bytes) => Buffer.concat([bytes, Buffer.alloc(4_096)]));
const HARMS: Record<string, (dir: string) => void> = {
  "a bit in its header": flip(1),
  "a bit in its first entry": flip(100),
  "a bit in its middle": flip(-40_000),
  "a bit in its last entry": flip(-3),
  "zeros in its first block": zero(0),
  "zeros in its middle": zero(40_960),
  "no open chunk": (dir) => rmSync(openChunk(dir)),
};

/** An earlier release may have left no list of nodes. Then a start has nobody to wait for. */
const withoutList = (dir: string) => changeFields(join(dir, "node.json"), { nodes: [] });

/** Three stopped nodes that all have the values. The first is the founder. */
function stoppedService(options = {}, before?: (first: WatchedNode) => Promise<unknown>) {
  return sharedByTests(async () => {
    const first = await found(options);
    const nodes = [first, await joined(first, options), await joined(first, options)];
    await before?.(first);
    let last = 0;
    for (const key of KEYS) last = parseTxId(await put(first, key, textOf(key))).seqno;
    for (const each of nodes) await each.until(() => parseTxId(each.node.state().committed).seqno > last);
    for (const { node } of nodes.toReversed()) await node.stop();
    return { last, copies: () => Promise.all(nodes.map(({ dir }) => copyOf(dir))) };
  });
}
const plain = stoppedService();
const paged = stoppedService(SMALL_CACHE, (first) => rotate(first, 1));

const problemsOf = ({ events }: WatchedNode): string =>
  events.flatMap((event) => (event.type === "problem" ? `${event.what}: ${event.why}` : [])).join("\n");

async function expectToHeal(dirs: readonly string[], index: number, options = {}): Promise<WatchedNode> {
  const dir = dirs[index] ?? "";
  const damaged = await resume(dir, options);
  expect(damaged.node.state().gap).toBe(true);
  const { nodes, primary } = await resumeAll(dirs.toSpliced(index, 1), options);
  await put(primary, "later");
  await expect.poll(async () => (await storedState(dir))?.gap).toBeUndefined();
  await expect.poll(() => get(damaged, "later", "?consistency=serializable")).toBe("later");
  for (const key of KEYS) expect(await get(damaged, key, "?consistency=serializable")).toBe(textOf(key));
  for (const { node } of [damaged, ...nodes]) await node.stop();
  expect(await verifyDirectory(dir)).toMatchObject({ ok: true });
  return damaged;
}

// The seeded test of the disk code has the variations.
test.each([
  ["a bit in its last entry", 1],
  ["no open chunk", 0],
] as const)("with %s, node %i notes a gap, and gets its entries again", async (harm, index) => {
  const dirs = await plain().copies();
  const name = basename(openChunk(dirs[index]));
  HARMS[harm](dirs[index]);
  expect(problemsOf(await expectToHeal(dirs, index))).toContain(name);
});

test.each(["a bit in its middle", "no open chunk"])(
  "with %s, a checkpoint may be ahead of the ledger",
  async (harm) => {
    const dirs = await paged().copies();
    HARMS[harm](dirs[0]);
    expect(readdirSync(dirs[0])).toContain("pages.cache");
    await expectToHeal(dirs, 0, SMALL_CACHE);
  },
);

/** Two stopped nodes. The first has kept only its first chunk, and its snapshots. */
async function pairWithSnapshotAhead() {
  const options = { snapshotEvery: 10 };
  const first = await found(options);
  const second = await joined(first, options);
  const seqnos = [];
  for (const key of KEYS) seqnos.push(parseTxId(await put(first, key, textOf(key))).seqno);
  const snapshots = join(first.dir, "snapshots");
  const hasTenKeys = (name) => name.endsWith(".committed") && Number(name.split("_")[1]) > seqnos[9];
  await expect.poll(() => readdirSync(snapshots).some(hasTenKeys)).toBe(true);
  for (const { node } of [first, second]) await node.stop();
  for (const name of readdirSync(join(first.dir, "ledger")).filter((each) => !each.startsWith("ledger_1-")))
    rmSync(join(first.dir, "ledger", name));
  return { options, dirs: [first.dir, second.dir], snapshots };
}

async function expectWholeLedger({ dirs, options }): Promise<WatchedNode> {
  const { nodes, primary } = await resumeAll(dirs, options);
  expect(primary.dir).toBe(dirs[1]);
  await put(primary, "later");
  for (const key of KEYS) expect(await get(nodes[0], key, "?consistency=serializable")).toBe(textOf(key));
  const committed = (dir) => readdirSync(join(dir, "ledger")).filter((name) => name.includes(".committed"));
  await expect.poll(() => committed(dirs[0]).join() === committed(dirs[1]).join(), { timeout: 60_000 }).toBe(true);
  for (const { node } of nodes) await node.stop();
  expect(await verifyDirectory(dirs[0])).toMatchObject({ ok: true });
  return nodes[0];
}

test("a node starts from a snapshot that is ahead of its ledger, and gets all its entries again", async () => {
  const pair = await pairWithSnapshotAhead();
  const lonely = await resume(pair.dirs[0], pair.options);
  expect(lonely.node.state().gap).toBe(true);
  expect(problemsOf(lonely)).toContain("it starts from snapshot_");
  expect(await get(lonely, "key-9", "?consistency=serializable")).toBe(textOf("key-9"));
  await expect.poll(() => problemsOf(lonely)).toContain("no good copy of the entries");
  await lonely.node.stop();
  // Every command still finds the entries that it has.
  expect(readdirSync(join(pair.dirs[0], "ledger"))).toEqual([expect.stringMatching(/^ledger_1-\d+\.committed$/)]);
  // The command has not looked for the lost end, so it must not say that there is no copy of it.
  expect(await repairFiles(pair.dirs[0], [], () => {})).toMatchObject({ missing: [] });
  await expectWholeLedger(pair);
});

test("a node does not give up a snapshot ahead of its ledger because its disk refuses all reads", async () => {
  const pair = await pairWithSnapshotAhead();
  const names = readdirSync(pair.snapshots);
  const { open } = nodeDisk;
  let isFailing = false;
  const spy = vi.spyOn(nodeDisk, "open").mockImplementation((path, mode, ...rest) => {
    isFailing ||= path.startsWith(pair.snapshots) && path.endsWith(".committed");
    const error = Object.assign(new Error("EIO"), { code: "EIO" });
    return isFailing && mode === "read" ? Promise.reject(error) : open(path, mode, ...rest);
  });
  onTestFinished(() => spy.mockRestore());
  // The snapshot at the end of its only chunk would be read first, by other code.
  const last = Number(/-(\d+)/.exec(readdirSync(join(pair.dirs[0], "ledger"))[0])?.[1]);
  const ahead = names.filter((name) => name.endsWith(".committed") && Number(name.split("_")[1]) > last);
  for (const name of names.filter((each) => !ahead.includes(each))) rmSync(join(pair.snapshots, name));
  await expect(resume(pair.dirs[0], pair.options)).rejects.toThrow("EIO");
  expect(readdirSync(pair.snapshots)).toEqual(ahead);
  spy.mockRestore();
  expect(problemsOf(await expectWholeLedger(pair))).toContain("it starts from snapshot_");
});

test("a node keeps its ledger if the snapshots that are ahead of it are damaged", async () => {
  const pair = await pairWithSnapshotAhead();
  for (const path of readdirSync(pair.snapshots).map((name) => join(pair.snapshots, name)))
    writeFileSync(path, readFileSync(path).fill(0, 2_000, 2_100));
  const damaged = await expectWholeLedger(pair);
  expect(damaged.events).toContainEqual(expect.objectContaining({ type: "snapshot-skipped" }));
  expect(problemsOf(damaged)).not.toContain("it starts from snapshot_");
});

test("a founder whose ledger shows no other node any more does not lead alone", async () => {
  const [dir] = await plain().copies();
  // The second entry is the first signature. Each entry has its length after two other bytes.
  const after = (bytes: Buffer, at: number): number => at + 8 + bytes.readUIntLE(at + 2, 6);
  change(dir, (bytes) => bytes.subarray(0, after(bytes, after(bytes, 8))));
  const founder = await resume(dir, { electionTimeoutMs: 50, heartbeatMs: 10 });
  expect(founder.node.state().nodes).toHaveLength(1);
  expect((await storedState(dir))?.gap?.had.seqno).toBeGreaterThan(plain().last);
  await founder.node.stop();
  expect(founder.events).not.toContainEqual(expect.objectContaining({ role: "primary" }));
});

test("a crash at any step of such a start leaves the gap known, and so does a second loss", async () => {
  const [, dir] = await plain().copies();
  const { durable } = (await storedState(dir)) ?? {};
  HARMS["zeros in its middle"](dir);
  withoutList(dir);
  // Only the damaged chunk itself now shows the loss.
  changeFields(join(dir, "state.json"), { commitSeqno: 2, durable: { view: 2, seqno: 2 } });
  const images = await temporaryDir();
  let count = 0;
  const filter = (path: string): boolean => !/^(occupant|lock\.)/.test(basename(path));
  for (const step of ["rename", "syncDirectory"] as const) {
    const real = nodeDisk[step];
    const spy = vi.spyOn(nodeDisk, step).mockImplementation(async (path: string, to = "") => {
      await real(path, to);
      // The other draft may be renamed meanwhile.
      const isThere = (each: string): boolean => filter(each) && !basename(each).startsWith("part-");
      if (path.startsWith(dir)) cpSync(dir, join(images, `${count++}`), { recursive: true, filter: isThere });
    });
    onTestFinished(() => spy.mockRestore());
  }
  await (await resume(dir)).node.stop();
  const { gap } = (await storedState(dir)) ?? {};
  expect(gap?.had.seqno).toBeGreaterThanOrEqual((durable?.seqno ?? 0) - 2);
  expect(count).toBeGreaterThan(4);
  for (const image of readdirSync(images).map((name) => join(images, name))) {
    await (await resume(image)).node.stop();
    expect((await storedState(image))?.gap).toEqual(gap);
  }
  HARMS["a bit in its last entry"](dir);
  await (await resume(dir)).node.stop();
  expect((await storedState(dir))?.gap).toEqual(gap);
});

test("a gap locks out earlier releases", async () => {
  const [, dir] = await plain().copies();
  const { view, commitSeqno } = (await storedState(dir)) ?? {};
  for (const name of ["state.json", "node.json", "node.private.json"]) rmSync(withCopy(join(dir, name))[1]);
  const needs = { formats: 4, release: "0.5.0" };
  writeFileSync(join(dir, "state.json"), JSON.stringify({ version: 2, needs, view, votedFor: null, commitSeqno }));
  HARMS["no open chunk"](dir);
  const node = await resume(dir);
  const state = JSON.parse(readFileSync(join(dir, "state.json"), "utf8"));
  expect(state).toMatchObject({ version: 3, needs: { formats: 5 }, gap: { had: { seqno: commitSeqno } } });
  expect(node.events).not.toContainEqual(expect.objectContaining({ type: "repaired" }));
});

test("a node that is alone writes a damaged header again, and has every entry", async () => {
  const alone = await found();
  for (const key of KEYS) await put(alone, key, textOf(key));
  await alone.node.stop();
  HARMS["a bit in its header"](alone.dir);
  const resumed = await resume(alone.dir);
  expect(resumed.events).toContainEqual(expect.objectContaining({ type: "repaired", what: "ledger_1" }));
  for (const key of KEYS) expect(await get(resumed, key)).toBe(textOf(key));
  await resumed.node.stop();
  expect(await verifyDirectory(alone.dir)).toMatchObject({ ok: true });
});

test.each(Object.keys(HARMS).slice(1))("with %s, a node that is alone refuses, and changes nothing", async (harm) => {
  const alone = await found();
  for (const key of KEYS) await put(alone, key, textOf(key));
  await alone.node.stop();
  HARMS[harm](alone.dir);
  const read = () =>
    readdirSync(join(alone.dir, "ledger")).map((name) => readFileSync(join(alone.dir, "ledger", name)));
  const before = [read(), await storedState(alone.dir)];
  await expect(resume(alone.dir)).rejects.toThrow(/ledger_1 .* Nothing was changed/);
  expect([read(), await storedState(alone.dir)]).toEqual(before);
});

test("a recovery refuses a hole, also after a start has turned it into a gap", async () => {
  const [, dataDir] = await plain().copies();
  HARMS["zeros in its middle"](dataDir);
  withoutList(dataDir);
  const recover = () => WatchedNode.start({ service: { type: "recover" }, dataDir });
  const named = /has lost the entries \d+ to \d+: .* Recover from another node.* --to \d+\.\d+/;
  await expect(recover()).rejects.toThrow(named);
  await (await resume(dataDir)).node.stop();
  await expect(recover()).rejects.toThrow(named);
  await expect(recover()).rejects.toEqual(refused("fault"));
});

test.each([
  [1, false],
  [2, true],
  [3, true],
])("after %i of three nodes have a torn end, it is %s that the primary warns of a loss", async (count, warns) => {
  const dirs = await plain().copies();
  for (const dir of dirs.slice(0, count)) tear(dir);
  const { nodes, primary } = await resumeAll(dirs);
  await put(primary, "later");
  const warnings = nodes.flatMap((each) => problemsOf(each).match(/^rule out a loss/gm) ?? []);
  expect(warnings.length > 0).toBe(warns);
});

test("a recovery refuses an end that may only be torn", async () => {
  const recover = (dataDir: string) => WatchedNode.start({ service: { type: "recover" }, dataDir });
  const [, dir] = await plain().copies();
  tear(dir);
  await expect(recover(dir)).rejects.toThrow("may have lost confirmed writes");
  await (await resume(dir)).node.stop();
  await expect(recover(dir)).rejects.toThrow("may have lost confirmed writes");

  const alone = await found();
  await put(alone, "kept");
  await alone.node.stop();
  tear(alone.dir);
  await expect(recover(alone.dir)).rejects.toThrow("may have lost confirmed writes");
  const resumed = await resume(alone.dir);
  expect(problemsOf(resumed)).toContain("may have lost confirmed writes");
  await resumed.node.stop();
  expect(await get(await recover(alone.dir), "kept")).toBe("kept");
});
