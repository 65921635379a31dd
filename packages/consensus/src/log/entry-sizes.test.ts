import { seqno } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { EntrySizes, SIZED_BYTES_MIN } from "./entry-sizes.js";

const sizes = fc.array(fc.nat(50), { maxLength: 20 });

test("between sums the sizes in (after, to]", async () => {
  await fc.assert(
    fc.property(sizes, fc.nat(5), fc.nat(25), fc.nat(25), (list, base, a, b) => {
      const known = new EntrySizes(seqno(base + list.length), list);
      const after = base + Math.min(a, b);
      const to = base + Math.max(a, b);
      const expected = list.filter((_, index) => base + 1 + index > after && base + 1 + index <= to);
      expect(known.between(seqno(after), seqno(to))).toBe(expected.reduce((sum, bytes) => sum + bytes, 0));
      expect(known.all).toEqual(list);
    }),
  );
});

test("fitting returns as many entries as the limit allows, and at least one", async () => {
  await fc.assert(
    fc.property(sizes, fc.integer({ min: 1, max: 20 }), fc.nat(100), (list, start, bytesMax) => {
      const known = new EntrySizes(seqno(list.length), list);
      const end = known.fitting(seqno(start), seqno(20), bytesMax);
      const bytes = (to: number) => list.slice(start - 1, to).reduce((sum, each) => sum + each, 0);
      expect(end === start || bytes(end) <= bytesMax).toBe(true);
      expect(end === 20 || bytes(end + 1) > bytesMax).toBe(true);
    }),
  );
});

test("entries that are appended after a rollback replace the old ones", () => {
  const known = new EntrySizes();
  for (const bytes of [10, 20, 30]) known.append(bytes);
  known.rollback(seqno(1));
  known.append(5);
  expect(known.between(seqno(0), seqno(2))).toBe(15);
});

test("entries before the start are of unknown size, and travel in one message", () => {
  const known = new EntrySizes();
  known.startAfter(seqno(100));
  known.append(7);
  expect([99, 100].map((after) => known.between(seqno(after), seqno(101)))).toEqual([Number.POSITIVE_INFINITY, 7]);
  expect(known.between(seqno(9), seqno(9))).toBe(0);
  expect([99, 100].map((after) => known.isKnownAfter(seqno(after)))).toEqual([false, true]);
  expect([50, 101].map((end) => known.fitting(seqno(9), seqno(end), 1))).toEqual([50, 100]);
});

test("sizes of old committed entries are forgotten, so a longer log takes no more memory", () => {
  const known = new EntrySizes();
  const bytes = 64 * 1024;
  const needed = SIZED_BYTES_MIN / bytes;
  let kept = 0;
  for (let last = 1; last <= 20 * needed; last++) {
    known.append(bytes + (last % 2));
    if (last % 7 !== 0) continue;
    const committed = seqno(last - 3);
    known.commit(committed);
    kept = Math.max(kept, known.all.length);
    const oldest = seqno(Math.max(committed - needed, 0));
    expect(known.between(oldest, committed)).toBeLessThanOrEqual((committed - oldest) * (bytes + 1));
  }
  expect(kept).toBeLessThan(2 * needed + 20);
  expect(known.all.at(0)).toBeGreaterThanOrEqual(bytes);
  expect(known.all.at(0)).toBeLessThanOrEqual(bytes + 1);
});

test("a rollback before the start forgets all sizes", () => {
  const known = new EntrySizes(seqno(5), [10, 20, 30]); // entries 3 to 5
  for (const to of [5, 9]) known.rollback(seqno(to));
  expect(known.all).toEqual([10, 20, 30]);
  known.rollback(seqno(4));
  expect(known.all).toEqual([10, 20]);
  known.rollback(seqno(1));
  known.append(5);
  expect([known.all, known.between(seqno(1), seqno(2))]).toEqual([[5], 5]);
});

test("after a snapshot, only the sizes of later entries are known", () => {
  const known = new EntrySizes(seqno(2), [10, 20]);
  known.startAfter(seqno(100));
  known.append(7);
  expect([known.all, known.between(seqno(100), seqno(101)), known.isKnownAfter(seqno(0))]).toEqual([[7], 7, false]);
});

test("fitting may use the limit exactly", () => {
  const known = new EntrySizes(seqno(3), [10, 20, 30]);
  expect([29, 30, 59, 60].map((bytesMax) => known.fitting(seqno(1), seqno(3), bytesMax))).toEqual([1, 2, 2, 3]);
});
