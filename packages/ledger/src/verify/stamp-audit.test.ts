import { seqno, utf8, type WriteSet } from "@sealane/wire";
import { expect, test } from "vitest";
import { at, codeOf, createLedger, put, secrets, suite, V2 } from "../../test/fixture.js";
import { MapsState, StampedLedger } from "../../test/stamped.js";
import { memorySource } from "../chunks/ledger-source.js";
import { addStamp } from "../entry/add-stamp.js";
import { readStamp, STAMP_KEY, STAMP_TABLE } from "../entry/stamp.js";
import { openLedger } from "../files/node-ledger.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { StampAudit } from "./stamp-audit.js";
import { verifyLedger } from "./verify-ledger.js";

const batch = (value: string): WriteSet => [
  { name: "m", writes: [..."abcdefghi"].map((key) => [utf8(key), utf8(value)]), removes: [] },
];
const begun = () => new StampedLedger().tick().write({ m: { k: "1" } });
const next = (ledger: StampedLedger, writeSet: WriteSet) =>
  addStamp(suite, secrets, ledger.state, { view: V2, seqno: seqno(3), writeSet }, ledger.now).writeSet;
const unstamped = (ledger: StampedLedger) => Object.assign(ledger, { hasStamps: false });

async function verdict(ledger: StampedLedger) {
  const disk = new MemoryDisk();
  const { storage } = await openLedger("dir", { disk });
  storage.append(ledger.sign().entries);
  await storage.close();
  const found = await verifyLedger(memorySource(disk.contents()), { suite, secrets });
  return found.ok ? "ok" : found.message;
}

test("a clock that is set back does not move the ledger's time back", async () => {
  const ledger = begun().tick(-900).append(batch("1"));
  expect(readStamp(at(ledger.entries, -1))?.time).toBe(2_000);
  expect(await verdict(ledger)).toBe("ok");
});

test.each<[string, (ledger: StampedLedger) => StampedLedger]>([
  ["has no stamp", (ledger) => unstamped(ledger).write({ m: { k: "2" } })],
  ["runs backwards", (ledger) => ledger.tick(-1).append(put("k", "2", "n"), new MapsState())],
  ["does not name the last change of map m", (ledger) => ledger.append(put("k", "2", "m"), new MapsState())],
  ["commits to other changes", (ledger) => unstamped(ledger).append([...batch("2"), at(next(ledger, batch("3")), 1)])],
])("the verifier refuses an entry that %s", async (message, write) => {
  expect(await verdict(write(begun()))).toContain(message);
});

test("the verifier compares the commitment of a small entry too", () => {
  const entry = at(begun().entries, -1);
  const writeSet = [...put("k", "2", "m"), at(entry.writeSet, 1)];
  expect(codeOf(() => new StampAudit(suite, secrets).check({ ...entry, writeSet }))).toBe("bad-evidence");
});

test.each([
  [[]],
  [[0x80]],
  [[0x80, 0, 0, 0]],
  [[1, 0]],
  [[1, 0, 1]],
  [[1, 0, 0, 0]],
  [[...Array(8).fill(0xff), 1, 0, 0]],
])("the ledger refuses the stamp %j", (stamp) => {
  const own = { name: STAMP_TABLE, writes: [[STAMP_KEY, new Uint8Array(stamp)] as const], removes: [] };
  expect(codeOf(() => createLedger().append({ view: V2, writeSet: [...put("k", "v"), own] }))).toBe("bad-map");
});

test("no transaction writes the tables of stamps itself", () => {
  for (const map of [STAMP_TABLE, "sealane.removed"])
    expect(codeOf(() => next(begun(), put("k", "v", map)))).toBe("bad-map");
});
