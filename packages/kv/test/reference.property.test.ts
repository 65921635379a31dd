/** Compares the store with a simple list of copies, for any sequence of operations. */
import { formatTxId, seqno, utf8, view } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { KEY_BYTES_MAX, type KeptState, type Range, type Reader, Store } from "../src/index.js";
import { compareKeys } from "../src/key-id.js";
import { type Cell, type Change, Snapshots } from "./reference/snapshots.js";

const MAPS = ["public:ports", "ships"];

/** Keys that are empty, long, or begin alike. Few of the long ones fit into one page. */
const key = fc.oneof(
  fc.uint8Array({ maxLength: 2 }).map((bytes) => bytes.map((byte) => byte % 3)),
  fc.constantFrom(new Uint8Array(0), Uint8Array.of(255), Uint8Array.of(255, 255), utf8("a"), utf8("a\u0000")),
  fc.record({ length: fc.constantFrom(1, 200, KEY_BYTES_MAX - 1, KEY_BYTES_MAX), last: fc.nat(30) }).map(longKey),
);
/** Some lengths on both sides of what fits into a page. */
const value = fc
  .record({ length: fc.constantFrom(0, 1, 4, 900, 2_000, 2_030, 4_068, 4_096), fill: fc.nat(255) })
  .map(({ length, fill }) => new Uint8Array(length).fill(fill));
const change = fc.record({
  map: fc.constantFrom(...MAPS),
  key,
  value: fc.option(value, { nil: undefined, freq: 2 }),
});
const range = fc.record(
  { gt: key, gte: key, lt: key, lte: key, prefix: key, reverse: fc.boolean(), limit: fc.nat(20) },
  { requiredKeys: [] },
);

/**
 * Chooses among the seqnos that are possible at that moment. `fc.double` would nearly always choose
 * the first one, because most doubles are tiny.
 */
const part = fc.nat(8).map((eighths) => eighths / 8);
const step = fc.oneof(
  {
    weight: 8,
    arbitrary: fc.record({
      type: fc.constant("apply" as const),
      changes: fc.array(change, { maxLength: 12 }),
      endsGroup: fc.boolean(),
    }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("rollback" as const), part }) },
  { weight: 4, arbitrary: fc.record({ type: fc.constant("compact" as const), part }) },
  { weight: 2, arbitrary: fc.record({ type: fc.constant("keep" as const) }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant("release" as const) }) },
);

function longKey({ length, last }: { readonly length: number; readonly last: number }): Uint8Array {
  const bytes = new Uint8Array(length).fill(1);
  bytes[length - 1] = last;
  return bytes;
}

test("after any sequence of operations, a store equals a simple list of copies", async () => {
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 40, size: "max" }), range, (steps, someRange) => {
      const store = new Store();
      const reference = new Snapshots();
      const kept: { readonly state: KeptState; readonly cells: readonly Cell[] }[] = [];
      let currentView = 2;
      let groupEnds: number[] = [];
      for (const next of steps) {
        const open = reference.lastSeqno - reference.committedSeqno;
        const wanted = "part" in next ? reference.committedSeqno + Math.round(open * next.part) : reference.lastSeqno;
        const ends = [reference.committedSeqno, ...groupEnds, reference.lastSeqno];
        const target = Math.max(...ends.filter((end) => end <= wanted));
        expect(store.groupEnd(seqno(wanted))).toBe(target);
        if ("part" in next && target !== wanted) {
          expect(() => store[next.type](seqno(wanted))).toThrow(expect.objectContaining({ code: "out-of-range" }));
        }
        if (next.type === "apply") {
          applyBoth(store, reference, next, currentView, someRange);
          if (next.endsGroup) groupEnds.push(reference.lastSeqno);
        } else if (next.type === "rollback") {
          store.rollback(seqno(target));
          reference.rollback(target);
          groupEnds = groupEnds.filter((end) => end <= target);
          currentView += 1; // a seqno is used again only in a later view
        } else if (next.type === "compact") {
          store.compact(seqno(target));
          reference.committedSeqno = target;
        } else if (next.type === "keep") {
          kept.push({ state: store.keepCommitted(), cells: reference.cells("committed") });
        } else {
          kept.shift()?.state.release();
        }
        expect([store.lastSeqno, store.committedSeqno]).toEqual([reference.lastSeqno, reference.committedSeqno]);
        for (const state of ["latest", "committed"] as const)
          expectSame(store.read(state), reference.cells(state), someRange);
        for (const { state, cells } of kept) expectKept(state, cells);
      }
    }),
    { numRuns: 60 },
  );
});

function applyBoth(
  store: Store,
  reference: Snapshots,
  { changes, endsGroup }: { readonly changes: readonly Change[]; readonly endsGroup: boolean },
  currentView: number,
  someRange: Range<Uint8Array>,
): void {
  const tx = store.begin();
  for (const { map, key, value } of changes) {
    if (value === undefined) tx.remove(map, key);
    else tx.put(map, key, value);
    // From its first range on, a transaction keeps its changes in order.
    for (const _ of tx.entries(map, { limit: 1 }));
  }
  reference.apply(changes, currentView);
  // Before `apply`, the transaction must already see the state that everyone sees afterwards.
  expectEntries(tx, reference.cells("latest"), someRange);
  store.apply(tx.writeSet(), { view: view(currentView), seqno: seqno(store.lastSeqno + 1) }, endsGroup);
}

function expectSame(reader: Reader, cells: readonly Cell[], someRange: Range<Uint8Array>): void {
  expectEntries(reader, cells, someRange);
  const found = cells.map(({ map, key }) => {
    const version = reader.versionOf(map, key);
    return `${brief(key)} ${brief(reader.get(map, key))} ${version && formatTxId(version)}`;
  });
  expect(found).toEqual(cells.map(({ key, value, txId }) => `${brief(key)} ${brief(value)} ${txId}`));
}

function expectEntries(reader: Reader, cells: readonly Cell[], someRange: Range<Uint8Array>): void {
  expect(reader.maps()).toEqual(MAPS.filter((map) => cells.some((cell) => cell.map === map)));
  for (const map of MAPS) {
    expect(reader.size(map)).toBe(cells.filter((cell) => cell.map === map).length);
    for (const part of [{}, { reverse: true }, someRange]) {
      const found = Array.from(reader.entries(map, part), ([key, value]) => `${brief(key)} ${brief(value)}`);
      expect(found).toEqual(select(cells, map, part).map(({ key, value }) => `${brief(key)} ${brief(value)}`));
    }
  }
}

function expectKept({ maps }: KeptState, cells: readonly Cell[]): void {
  const found = maps
    .toSorted((a, b) => a.name.localeCompare(b.name))
    .flatMap(({ name, entries }) =>
      Array.from(entries.keys(), (place) => {
        const { key, value, writtenAt } = entries.at(place);
        return `${name} ${brief(key)} ${brief(value)} ${writtenAt}`;
      }),
    );
  expect(found).toEqual(
    cells.map(({ map, key, value, txId }) => `${map} ${brief(key)} ${brief(value)} ${txId.split(".")[1]}`),
  );
}

/** Tells all keys and values of this test apart, and is faster to compare than their bytes. */
function brief(bytes: Uint8Array | undefined): string {
  return bytes === undefined ? "nothing" : `${bytes.subarray(0, 2).join()}…${bytes.at(-1)} (${bytes.length})`;
}

function select(cells: readonly Cell[], map: string, part: Range<Uint8Array>): readonly Cell[] {
  const { gt, gte, lt, lte, prefix, reverse, limit } = part;
  const found = cells.filter(
    (cell) =>
      cell.map === map &&
      (gt === undefined || compareKeys(cell.key, gt) > 0) &&
      (gte === undefined || compareKeys(cell.key, gte) >= 0) &&
      (lt === undefined || compareKeys(cell.key, lt) < 0) &&
      (lte === undefined || compareKeys(cell.key, lte) <= 0) &&
      (prefix === undefined || compareKeys(cell.key.subarray(0, prefix.length), prefix) === 0),
  );
  if (reverse === true) found.reverse();
  return found.slice(0, limit);
}
