/** A node can stop at any step of ending a chunk. Its files must then still be of use. */
import { isDeepStrictEqual } from "node:util";
import { hex, seqno } from "@sealane/wire";
import { beforeAll, expect, test } from "vitest";
import { createLedger, genesis, node, put, secrets, servicePem, sign, suite, V2 } from "../../test/fixture.js";
import { entriesFrom } from "../chunks/chunk-walk.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { LedgerError } from "../errors.js";
import { backupDirectory } from "../files/directory-store.js";
import { ledgerDirectory, snapshotDirectory } from "../files/ledger-directory.js";
import { FLAG_CHUNK_ENDS_BEFORE } from "../limits.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { memoryLedger } from "../testing/memory-ledger.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { backUp } from "./back-up.js";
import { backupContents, filesIn } from "./place.js";
import { restoreLedger } from "./restore.js";
import { planRestore } from "./restore-plan.js";
import { restoreSource } from "./restore-source.js";

const keyless = { suite, serviceCertificate: servicePem };
const options = { ...keyless, secrets };
/** The files at each step, the last signature in them, and the last one that is durable. */
const moments: { files: Map<string, Uint8Array>; signed: number; durable: number }[] = [];
let finalFiles: Map<string, Uint8Array>;

function diskWith(files: Map<string, Uint8Array>): MemoryDisk {
  const disk = new MemoryDisk();
  for (const [name, bytes] of files) disk.put(`node/ledger/${name}`, bytes);
  return disk;
}

function sourceOn(disk: MemoryDisk, committed: number) {
  return {
    ledger: ledgerDirectory("node/ledger", disk),
    snapshots: snapshotDirectory("node/snapshots", disk),
    committedSeqno: async () => seqno(committed),
  };
}

const u64 = (value: number) => new Uint8Array(new BigUint64Array([BigInt(value)]).buffer);

async function repairedSignature(files: Map<string, Uint8Array>): Promise<number> {
  const disk = new MemoryDisk();
  for (const [name, bytes] of files) disk.put(`ledger/${name}`, bytes);
  await (await memoryLedger(disk)).storage.close();
  let signed = 0;
  for await (const entry of entriesFrom(ledgerDirectory("ledger", disk), 1))
    if (isSignatureEntry(entry.bytes)) signed = entry.seqno;
  return signed;
}

beforeAll(async () => {
  const disk = new MemoryDisk();
  const { storage } = await memoryLedger(disk);
  const log = createLedger({ retainBytes: Number.POSITIVE_INFINITY });
  storage.append([log.append({ view: V2, writeSet: genesis() }), sign(log)]);
  await storage.flush();
  let durable = log.lastSeqno;
  disk.onChange = () => {
    const moment = { files: disk.contents(), signed: 0, durable };
    if (!isDeepStrictEqual(moment, moments.at(-1))) moments.push(moment);
  };
  // "after": the signature ends its chunk. "before": the write begins a new one, as in a recovery.
  const steps = [
    "after",
    "long",
    "before",
    "after",
    "after",
    "commit",
    "",
    "before unsigned",
    "commit",
    "after",
    "commit",
  ];
  for (const step of steps) {
    if (step === "commit") storage.commit(durable);
    else {
      const flags = step.startsWith("before") ? FLAG_CHUNK_ENDS_BEFORE : 0;
      const write = (flags = 0) => log.append({ view: V2, writeSet: put("key", step), flags });
      // The table of a long chunk is longer than the frame of an entry.
      storage.append([write(flags), ...Array.from({ length: step === "long" ? 20 : 0 }, () => write())]);
      await storage.flush();
      if (step.endsWith("unsigned")) continue;
      storage.append([log.appendSignature({ view: V2, ...node, endsChunk: step === "after" })]);
    }
    await storage.flush();
    if (step !== "commit") durable = log.lastSeqno;
    disk.onChange();
  }
  finalFiles = disk.contents();
  for (const moment of moments) moment.signed = await repairedSignature(moment.files);
});

test("a restore gets every signed entry from the files of a node, at whichever step it was killed", async () => {
  expect(moments.length).toBeGreaterThan(40);
  for (const { files, signed } of moments) {
    const place = backupDirectory("node", diskWith(files));
    let last = 0;
    for await (const entry of entriesFrom(filesIn(place, "ledger/"), 1)) last = entry.seqno;
    expect(last).toBeGreaterThanOrEqual(signed);
    const whole = { ok: true, lastSigned: { seqno: signed }, unsigned: 0 };
    expect(await verifyLedger((await restoreSource(place)).ledger, options)).toMatchObject(whole);

    const disk = new MemoryDisk();
    await restoreLedger(place, backupDirectory("new", disk), await planRestore(place), options);
    expect(await verifyLedger(ledgerDirectory("new/ledger", disk), options)).toMatchObject(whole);
  }
});

test("a backup gets every committed entry, also before the node has renamed its chunks", async () => {
  for (const { files, durable } of moments) {
    const place = backupDirectory("place", new MemoryDisk());
    expect((await backUp(sourceOn(diskWith(files), durable), place, keyless)).last?.seqno).toBe(durable);
    for (const file of await backupContents(place).ledger.files())
      if (file.name.endsWith(".committed"))
        expect(hex(await file.read(0, file.size))).toBe(hex(finalFiles.get(file.name)));

    const later = sourceOn(diskWith(finalFiles), durable);
    expect((await backUp(later, place, keyless)).last?.seqno).toBe(moments.at(-1).durable);
  }
});

test("a restore refuses entries that follow the end of their chunk, and does not drop them", async () => {
  const { files } = moments.find(({ files, signed }) => signed === 4 && files.size === 1);
  const [[name, bytes]] = files;
  const entry = (await entriesFrom(ledgerDirectory("node/ledger", diskWith(finalFiles)), 26).next()).value;
  const place = backupDirectory("node", diskWith(new Map([[name, new Uint8Array([...bytes, ...entry.bytes])]])));
  await expect(restoreSource(place)).rejects.toMatchObject({ code: "corrupt" });
});

test.each([
  ["a header that points to an entry", (bytes, offset) => [...u64(offset), ...bytes.subarray(8)]],
  ["a lost end", (bytes, offset) => [...u64(0), ...bytes.subarray(8, offset)]],
  ["a wrong size of an entry", (bytes, offset) => bytes.with(offset + 4, 1)],
])("neither a restore nor a backup takes a part of a finished chunk with %s", async (_, damage) => {
  const committed = "ledger_1-4.committed";
  const source = ledgerDirectory("node/ledger", diskWith(finalFiles));
  // The first chunk has two signatures. Without its last two entries it would look whole.
  const { offset } = (await entriesFrom(source, 3).next()).value;
  for (const name of [committed, "ledger_1"]) {
    const damaged = new Map([[name, new Uint8Array(damage(finalFiles.get(committed), offset))]]);
    const disk = diskWith(damaged.set("ledger_5", new Uint8Array(8)));
    await expect(restoreSource(backupDirectory("node", disk))).rejects.toThrow(LedgerError);
    await expect(backUp(sourceOn(disk, 4), backupDirectory("place", disk), keyless)).rejects.toThrow(LedgerError);
  }
});

test("a restore notices a lost chunk before an empty one", async () => {
  const files = new Map([...finalFiles].filter(([name]) => name.startsWith("ledger_1-")));
  const place = backupDirectory("node", diskWith(files.set("ledger_27", new Uint8Array(8))));
  await expect(restoreSource(place)).rejects.toMatchObject({ code: "gap" });
});
