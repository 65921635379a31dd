import { seqno } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import {
  checkDamage,
  checkFlips,
  checkRepair,
  checkThrough,
  diskOf,
  ENTRIES,
  entryAt,
  filesUpTo,
  inspect,
} from "../../test/scanned-tail.js";
import type { MemoryDisk } from "../testing/memory-disk.js";

const files = await filesUpTo(9);
const open = files.get("ledger_5");
const offsetOf = (at: number): number => open.findIndex((_, offset) => entryAt("ledger_5", offset) === at);
const flipped = (offset: number, mask = 1) => diskOf([...files, ["ledger_5", open.with(offset, open[offset] ^ mask)]]);

test("a ledger without damage is whole", async () => {
  for (let last = 2; last <= 9; last++)
    expect(await inspect(diskOf(await filesUpTo(last)))).toMatchObject({ end: { type: "whole" }, lastSeqno: last });
});

test.each([8, 9])("each flipped bit of a header, and a sample of others, is found in %i entries", async (last) => {
  const [chosen] = await fc.sample(fc.nat(96), { numRuns: 1 });
  await checkFlips(last, (bit, offsetInEntry) => offsetInEntry < 8 || bit % 97 === chosen);
});

test.each([8, 9])("each zeroed sector and each misplaced one is found in %i entries", async (last) => {
  const whole = await filesUpTo(last);
  const sources = [...whole.values()].flatMap((bytes) => [bytes.subarray(0, 512), bytes.subarray(512, 1024)]);
  for (const name of ["ledger_3", "ledger_5"]) {
    for (let start = 0; start < whole.get(name).length; start += 512) {
      for (const sector of [new Uint8Array(512), ...sources]) {
        const bytes = whole.get(name).slice();
        bytes.set(sector.subarray(0, bytes.length - start), start);
        await checkDamage(whole, last, name, bytes);
        await checkRepair(diskOf([...whole, [name, bytes]]));
      }
    }
  }
});

test("a file that only ends early is unfinished and not damaged, unless its end was durable", async () => {
  for (let size = 0; size < open.length; size += size < offsetOf(6) ? 1 : 7) {
    const disk = diskOf([...files, ["ledger_5", open.subarray(0, size)]]);
    const after = (entryAt("ledger_5", size) ?? 5) - 1;
    const isBetween = after > 4 && size === offsetOf(after + 1);
    const end = isBetween ? { type: "whole" } : { type: "unfinished", file: "ledger_5", after, mayBeDamaged: false };
    expect((await inspect(disk)).end).toEqual(end);
    expect((await inspect(disk, { durable: seqno(9) })).end).toMatchObject({
      type: "hole",
      after,
      through: { seqno: 9 },
    });
  }
});

test("a torn write is a hole only as far as an intact signature names a commit", async () => {
  const batches = fc.array(fc.integer({ min: 1, max: 7 }), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.property(batches, fc.integer({ min: 1, max: 0x7fff_fffe }), async (counts, seed) => {
      let state = seed;
      const random = (): number => {
        state = (state * 16_807) % 0x7fff_ffff;
        return state / 0x7fff_ffff;
      };
      const disk = diskOf(await filesUpTo(2));
      const { storage } = await (await inspect(disk)).open();
      const crashes: { disk: MemoryDisk; durable: number; written: number }[] = [];
      let durable = 2;
      disk.onChange = () => crashes.push({ disk: disk.crash(random), durable, written: storage.lastSeqno });
      for (const count of counts) {
        storage.append(ENTRIES.slice(durable, durable + count));
        await storage.flush();
        durable = storage.lastSeqno;
      }
      for (const crash of crashes) {
        const { end, lastSeqno } = await inspect(crash.disk, { durable: seqno(crash.durable) });
        expect(lastSeqno).toBeGreaterThanOrEqual(crash.durable);
        // A backup may get the signature that names a commit in the same write as that entry.
        const committed = crash.written - (crash.written % 2) - 2;
        if (end.type === "hole") checkThrough(end.through, committed > lastSeqno ? committed : -1, expect.fail);
        await checkRepair(crash.disk);
      }
    }),
    { numRuns: 60 },
  );
});

test("a hole names the commit that a later signature knows, with its view", async () => {
  expect((await inspect(flipped(offsetOf(5) + 200))).end).toEqual({
    type: "hole",
    file: "ledger_5",
    after: 4,
    through: { view: 2, seqno: 6 },
  });
  expect((await inspect(flipped(offsetOf(7) + 200))).end).toEqual({
    type: "unfinished",
    file: "ledger_5",
    after: 6,
    mayBeDamaged: true,
  });
  expect((await inspect(flipped(offsetOf(7) + 200), { durable: seqno(8) })).end).toMatchObject({
    through: { view: 3, seqno: 8 },
  });
  // No crash changes the version of an entry.
  expect((await inspect(flipped(offsetOf(8), 2))).end).toMatchObject({ after: 7, through: { view: 3, seqno: 8 } });
});

test("deleted last files are a hole if they were durable", async () => {
  const disk = diskOf([...files].filter(([name]) => name.endsWith(".committed")));
  const hole = { type: "hole", file: "ledger_3", after: 2, through: { view: 2, seqno: 4 } };
  expect((await inspect(disk, { durable: seqno(4) })).end).toEqual(hole);
});

test("only a caller that takes a hole gets one, and a gap between files stays corrupt", async () => {
  const corrupt = { code: "corrupt", message: expect.stringContaining("ledger_5") };
  await expect(inspect(flipped(offsetOf(5) + 200), { takesHole: undefined })).rejects.toMatchObject(corrupt);
  await expect(inspect(diskOf([...files].filter(([name]) => name !== "ledger_3")))).rejects.toMatchObject(corrupt);
});

test("a damaged length before `neededFrom` does not leave its entry in the ledger", async () => {
  expect(await inspect(flipped(offsetOf(5) + 2), { neededFrom: 8 })).toMatchObject({ lastSeqno: 4 });
});

test("a flag that no signature confirms yet is not trusted", async () => {
  const short = await filesUpTo(5);
  await checkDamage(short, 5, "ledger_5", short.get("ledger_5").with(9, 2));
});

test("the cut keeps every byte, also if a crash interrupts it", async () => {
  const finished = files.get("ledger_3");
  const damaged = finished.with(1_000, finished[1_000] ^ 1);
  const disk = diskOf([...files, ["ledger_3", damaged], ["ledger_5.1.ignored", new Uint8Array(1)]]);
  const crashes: MemoryDisk[] = [];
  disk.onChange = () =>
    crashes.push(
      disk.crash(() => 0.1),
      disk.crash(() => 0.9),
    );
  expect(await checkRepair(disk)).toEqual(["dir/ledger_3.1.ignored", "dir/ledger_5.2.ignored"]);
  for (const each of [disk, ...crashes]) {
    await checkRepair(each);
    expect([...each.contents().values()]).toEqual(expect.arrayContaining([damaged, open]));
    expect((await inspect(each)).lastSeqno).toBe(3);
  }
});
