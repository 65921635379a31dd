import { formatTxId, seqno } from "@sealane/wire";
import { beforeAll, expect, test } from "vitest";
import { startNode } from "../../test/backup-node.js";
import { decode, secrets, servicePem, suite, V2 } from "../../test/fixture.js";
import { entriesFrom } from "../chunks/chunk-walk.js";
import { memorySource } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { backupDirectory } from "../files/directory-store.js";
import { ledgerDirectory } from "../files/ledger-directory.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { memoryLedger } from "../testing/memory-ledger.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { backUp } from "./back-up.js";
import { restoreLedger } from "./restore.js";
import { planRestore } from "./restore-plan.js";

const options = { suite, serviceCertificate: servicePem, secrets };
const disk = new MemoryDisk();
const place = backupDirectory("place", disk);
/** The seqnos of the entries that are no signatures. */
const writes: number[] = [];
let nodeFiles: Map<string, Uint8Array>;

beforeAll(async () => {
  const source = await startNode();
  for (const count of [1, 1, 3, 25, 2, 1, 4]) await source.write(count);
  await backUp(source, place, { ...options, secrets: undefined });
  for await (const entry of entriesFrom(source.ledger, 1)) {
    if (!decode(entry).isSignature) writes.push(entry.seqno);
  }
  // The node has the entries 46 to 50 in an open chunk, and 47 is a signature.
  for (const count of [1, 2]) await source.write(count);
  nodeFiles = source.disk.contents();
});

const at = (value: number) => ({ view: V2, seqno: seqno(value) });

test("a restored ledger has nothing later than asked, and as much as a signature allows", async () => {
  const { backedUp, last: end } = await planRestore(place);
  expect(backedUp).toEqual(end);
  for (let to = 3; to <= end.seqno; to++) {
    const { last, keeps } = await planRestore(place, at(to));
    expect(writes.filter((write) => write > to && write <= last.seqno)).toEqual([]);
    const isKept = !writes.some((write) => write > last.seqno && write <= to);
    expect({ to, isKept, keeps: keeps === undefined }).toEqual({ to, isKept, keeps: isKept });
    if (keeps !== undefined) expect((await planRestore(place, keeps)).last).toEqual(keeps);
  }
});

test("refuses a transaction that the backup does not have", async () => {
  const { last } = await planRestore(place);
  for (const to of [at(last.seqno + 1), { ...last, view: 3 as typeof V2 }])
    await expect(planRestore(place, to)).rejects.toThrow(`${formatTxId(to)} is not in the backup`);
  await expect(planRestore(place, at(1))).rejects.toMatchObject({ code: "not-found" });
  await expect(planRestore(backupDirectory("nothing", disk))).rejects.toMatchObject({ code: "not-found" });
});

test("a node can open a restored ledger, wherever it was cut", async () => {
  for (const to of [4, 12, 34, 36, 40]) {
    const node = new MemoryDisk();
    const plan = await planRestore(place, at(to));
    expect(await restoreLedger(place, backupDirectory(".", node), plan, options)).toEqual([servicePem]);
    const result = await verifyLedger(ledgerDirectory("./ledger", node), { suite });
    expect(result).toMatchObject({ ok: true, lastSigned: plan.last, unsigned: 0 });
    const files = new MemoryDisk();
    for (const [name, bytes] of node.contents("./ledger")) files.put(`ledger/${name}`, bytes);
    expect((await memoryLedger(files)).storage.lastSeqno).toBe(plan.last.seqno);
  }
});

test("writes nothing outside of its directory, whatever names an object store has", async () => {
  const node = new MemoryDisk();
  const target = backupDirectory("node", node);
  const names = ["snapshots/../../home/.profile", "snapshots/", "snapshots/notes", "ledger/../node.private.json"];
  const files = names.map((name) => ({ name, size: 1, read: async () => new Uint8Array(1) }));
  const store = { files: async () => [...files, ...(await place.files())] };
  await restoreLedger(store, target, await planRestore(store), options);
  expect([...node.contents().keys()].filter((name) => !name.startsWith("ledger_"))).toEqual([]);
  for (const file of files) await expect(target.write(file)).rejects.toMatchObject({ code: "bad-file-name" });
});

test("refuses a damaged backup and a directory with a ledger, and leaves the directory as it was", async () => {
  const node = new MemoryDisk();
  const target = backupDirectory("node", node);
  const plan = await planRestore(place);
  const damaged = {
    async files() {
      return (await place.files()).map((file) => {
        if (!file.name.startsWith("ledger/ledger_1-")) return file;
        return { ...file, read: async (offset: number, length: number) => (await file.read(offset, length)).fill(1) };
      });
    },
  };
  await expect(restoreLedger(damaged, target, plan, options)).rejects.toThrow("the backup cannot be used: ledger_1-");
  expect(node.contents()).toEqual(new Map());
  await restoreLedger(place, target, plan, options);
  const before = node.contents();
  await expect(restoreLedger(place, target, plan, options)).rejects.toThrow("already has a ledger");
  expect(node.contents()).toEqual(before);
});

/** A copy of some files, in which `change` has altered the one with the entry `seqno`. */
async function damagedAt(files: Map<string, Uint8Array>, seqno: number, change) {
  const { file, offset } = (await entriesFrom(memorySource(files), seqno).next()).value;
  const copy = new MemoryDisk();
  for (const [name, bytes] of files)
    copy.put(`node/ledger/${name}`, name === file ? change(bytes.slice(), offset) : bytes);
  return backupDirectory("node", copy);
}

async function restored(from, to?) {
  const node = new MemoryDisk();
  const plan = await planRestore(from, to);
  await restoreLedger(from, backupDirectory(".", node), plan, options);
  const result = await verifyLedger(ledgerDirectory("./ledger", node), options);
  expect(result).toMatchObject({ ok: true, lastSigned: plan.last, unsigned: 0 });
  return plan;
}

test.each([
  ["a changed byte", (bytes, offset) => bytes.with(offset + 10, bytes[offset + 10] ^ 1)],
  ["a broken header", (bytes, offset) => bytes.with(offset, 9)],
])("%s stops only a restore that would keep it", async (_, change) => {
  // Entry 48 is in the last chunk, and entry 8 is in a committed one.
  for (const [bad, good] of [
    [48, 47],
    [7, 5],
  ]) {
    const from = await damagedAt(nodeFiles, bad, change);
    await expect(restored(from)).rejects.toThrow(LedgerError);
    await expect(restored(from, at(50))).rejects.toThrow(LedgerError);
    expect((await restored(from, at(good))).last).toEqual(at(good));
  }
});

test("a restore from a node ends before the zeros of a power failure, and says so", async () => {
  const sector = (offset) => (Math.floor(offset / 512) + 1) * 512;
  for (const seqno of [48, 49, 50]) {
    for (const zeroed of [
      (bytes, offset) => bytes.fill(0, offset),
      (bytes, offset) => bytes.fill(0, offset, sector(offset)),
      (bytes, offset) => bytes.fill(0, sector(offset), sector(offset) + 512),
    ]) {
      const plan = await restored(await damagedAt(nodeFiles, seqno, zeroed));
      expect(plan).toMatchObject({ last: at(47), damage: expect.stringContaining("power failure") });
    }
  }
});
