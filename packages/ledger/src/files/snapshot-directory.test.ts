/** The files of snapshots, and what a crash or a bad disk does to them. */
import { concatBytes, equalBytes, seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { createLedger, fill, secrets, servicePem, suite } from "../../test/fixture.js";
import { flip, type ProvenSnapshot, proveSnapshot } from "../../test/state.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { verifySnapshot } from "../snapshot/verify-snapshot.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { SnapshotDirectory } from "./snapshot-directory.js";

const ledger = createLedger();
fill(ledger, 3);
const first = proveSnapshot(ledger);
const second = proveSnapshot(ledger);
const use = (file: LedgerFile) => verifySnapshot(file, { suite, secrets, serviceCertificates: [servicePem] });

async function open(disk = new MemoryDisk()) {
  return { disk, snapshots: await SnapshotDirectory.open("dir", disk) };
}

/** Writes a snapshot in two pieces, then its receipt. */
async function write(snapshots: SnapshotDirectory, one: ProvenSnapshot): Promise<string> {
  const file = await snapshots.create(one.seqno);
  await file.append(one.bytes.subarray(0, 1_000));
  await file.append(one.bytes.subarray(1_000));
  await file.append(one.receipt);
  return file.keep(one.evidence.seqno);
}

async function committed() {
  const { disk, snapshots } = await open();
  for (const one of [first, second]) await write(snapshots, one);
  return { disk, snapshots };
}

test("a snapshot appears only together with its receipt", async () => {
  const { disk, snapshots } = await open();
  const file = await snapshots.create(first.seqno);
  await file.append(first.bytes);
  expect(await snapshots.list()).toEqual([]);
  expect((await snapshots.newest(use)).found).toBeUndefined();
  expect([file.size, await file.read(10, 20)]).toEqual([first.bytes.length, first.bytes.slice(10, 30)]);
  await file.append(first.receipt);
  expect(await file.keep(first.evidence.seqno)).toBe("snapshot_5_6.committed");
  expect(disk.contents()).toEqual(new Map([["snapshot_5_6.committed", first.file]]));
  expect((await snapshots.newest(use)).found?.snapshot.seqno).toBe(5);

  const other = await snapshots.create(first.seqno);
  await other.append(utf8("another"));
  await other.keep(first.evidence.seqno); // this must not write to the existing file
  expect(disk.contents()).toEqual(new Map([["snapshot_5_6.committed", first.file]]));
  const given = await snapshots.create(second.seqno);
  await given.append(second.bytes);
  await given.discard();
  expect([...disk.contents().keys()]).toEqual(["snapshot_5_6.committed"]);
});

test("reads a snapshot in pieces", async () => {
  const { snapshots } = await open();
  const name = await write(snapshots, second);
  expect(await snapshots.size(name)).toBe(second.file.length);
  const pieces: Uint8Array[] = [];
  for await (const piece of snapshots.pieces(name, 0, 1_000)) pieces.push(piece);
  const read = snapshots.pieces(name, 1_000, second.file.length - 1_000);
  for await (const piece of read) pieces.push(piece);
  expect(concatBytes(...pieces)).toEqual(second.file);
  const beyond = snapshots.pieces(name, second.file.length - 1, 2);
  expect(await beyond.next()).toMatchObject({ done: false });
  await expect(beyond.next()).rejects.toMatchObject({ code: "corrupt" });
  await expect(snapshots.pieces("snapshot_1_2.committed", 0, 1).next()).rejects.toMatchObject({ code: "not-found" });
  await expect(snapshots.pieces("../other", 0, 1).next()).rejects.toMatchObject({ code: "not-found" });
  await expect(snapshots.size("snapshot_1_2.committed")).rejects.toMatchObject({ code: "not-found" });
  await expect(snapshots.size("../other")).rejects.toMatchObject({ code: "not-found" });
});

test("syncs a large snapshot several times while it grows", async () => {
  const { disk, snapshots } = await open();
  const file = await snapshots.create(seqno(9));
  const piece = new Uint8Array(1024 * 1024);
  for (let count = 0; count < 5; count++) await file.append(piece);
  expect(disk.log.filter((line) => line.startsWith("sync"))).toHaveLength(2);
});

test("finds the newest usable snapshot and names the damaged ones", async () => {
  const { disk, snapshots } = await committed();
  expect((await snapshots.list()).map(({ name }) => name)).toEqual([
    "snapshot_5_6.committed",
    "snapshot_7_8.committed",
  ]);
  expect((await snapshots.newest(use)).found?.snapshot.seqno).toBe(7);
  expect((await snapshots.newest(use, { from: 0, to: 6 })).found?.snapshot.seqno).toBe(5);
  expect((await snapshots.newest(use, { from: 6, to: 6 })).found).toBeUndefined();

  disk.put("dir/snapshot_7_8.committed", flip(second.file, 4_000));
  const { found, unusable } = await snapshots.newest(use);
  expect(found?.snapshot.seqno).toBe(5);
  expect(unusable).toMatchObject([{ name: "snapshot_7_8.committed", error: expect.any(LedgerError) }]);
  disk.put("dir/snapshot_5_6.committed", first.file.subarray(0, 40));
  expect(await snapshots.newest(use)).toMatchObject({ found: undefined, unusable: [{}, {}] });
  disk.put("dir/snapshot_5_6.committed", new Uint8Array());
  expect(await snapshots.newest(use)).toMatchObject({
    found: undefined,
    unusable: [{}, { error: { code: "truncated" } }],
  });
});

test("ignores other files", async () => {
  const disk = new MemoryDisk();
  for (const name of ["notes.part", "snapshot_x", "snapshot_9_8.committed", "ledger_1"])
    disk.put(`dir/${name}`, utf8("mine"));
  disk.put("dir/snapshot_5_6.committed.part", utf8("half of it"));
  const { snapshots } = await open(disk);
  expect(await snapshots.list()).toEqual([]);
  expect([...disk.contents().keys()]).toEqual(["notes.part", "snapshot_x", "snapshot_9_8.committed", "ledger_1"]);
});

test("prune keeps the newest snapshots and newer provisional ones", async () => {
  const { disk, snapshots } = await committed();
  // Provisional snapshots, as CCF writes them.
  for (const name of ["snapshot_5_6", "snapshot_20_21"]) disk.put(`dir/${name}`, first.bytes);
  await expect(snapshots.prune(0)).rejects.toThrow(RangeError);
  expect((await snapshots.prune(1)).sort()).toEqual(["snapshot_5_6", "snapshot_5_6.committed"]);
  expect((await snapshots.list()).map(({ name }) => name)).toEqual(["snapshot_7_8.committed", "snapshot_20_21"]);
});

test("after a crash at any point, every named file is complete", async () => {
  const { disk, snapshots } = await open();
  const crashed: { disk: MemoryDisk; durable: number }[] = [];
  let durable = 0;
  let seed = 1;
  disk.onChange = () => {
    for (let index = 0; index < 3; index++) {
      const random = () => {
        seed = (seed * 16_807) % 0x7fff_ffff;
        return seed / 0x7fff_ffff;
      };
      crashed.push({ disk: disk.crash(random), durable });
    }
  };
  for (const one of [first, second]) {
    await write(snapshots, one);
    durable = one.seqno;
  }
  expect(crashed.length).toBeGreaterThan(40);
  const whole = new Map([first, second].map((one) => [one.seqno as number, one]));
  for (const { disk: after, durable: promised } of crashed) {
    const again = await SnapshotDirectory.open("dir", after);
    const names = await again.list();
    for (const { name, seqno: at } of names)
      expect(equalBytes(after.contents().get(name) ?? new Uint8Array(), whole.get(at)?.file ?? new Uint8Array(1))).toBe(
        true,
      );
    const newest = names.findLast((one) => one.committed)?.seqno ?? 0;
    expect(newest).toBeGreaterThanOrEqual(promised);
    expect([...after.contents().keys()].some((name) => name.endsWith(".part"))).toBe(false);
  }
});

test.each(["list", "open", "write", "sync", "rename", "syncDirectory"] as const)(
  "reports a disk on which %s fails, and keeps the older snapshot",
  async (operation) => {
    const { disk, snapshots } = await committed();
    const third = { ...first, seqno: seqno(30), evidence: { ...first.evidence, seqno: seqno(31) } };
    disk.fault = { operation, code: "ENOSPC", after: 0 };
    await expect(write(snapshots, third)).rejects.toMatchObject({ code: "storage-failed" });
    disk.fault = undefined;
    expect((await snapshots.list()).map(({ seqno: at }) => at)).toEqual([5, 7]);
    expect((await snapshots.newest(use, { from: 1, to: 29 })).found?.snapshot.seqno).toBe(7);
    await write(snapshots, third);
    expect((await snapshots.list()).at(-1)).toMatchObject({ name: "snapshot_30_31.committed", committed: true });
  },
);
