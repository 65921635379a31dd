/** How a snapshot gets the committed state, and how a store loads it. */
import { type Seqno, seqno, type TxId, utf8, type View, view } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { KEY_BYTES_MAX } from "./limits.js";
import { type CommittedEntry, type CommittedMap, Store } from "./store.js";

const viewAt = (at: Seqno): View => view(at < 10 ? 2 : 5);

function put(store: Store, changes: Record<string, Record<string, string | undefined>>): void {
  const tx = store.begin();
  for (const [map, keys] of Object.entries(changes)) {
    for (const [key, value] of Object.entries(keys)) {
      if (value === undefined) tx.remove(map, utf8(key));
      else tx.put(map, utf8(key), utf8(value));
    }
  }
  const next = seqno(store.lastSeqno + 1);
  store.apply(tx.writeSet(), { view: viewAt(next), seqno: next });
}

function stateOf(maps: readonly CommittedMap[]) {
  return maps
    .map(({ name, changedAt, entries }) => ({ name, changedAt, entries: Array.from(entries.keys(), entries.at) }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

function committed(store: Store) {
  const { maps, release } = store.keepCommitted();
  try {
    return stateOf(maps).map(({ entries, ...map }) => ({ ...map, entries: entries.map(copied) }));
  } finally {
    release();
  }
}

function copied({ key, value, writtenAt }: CommittedEntry): CommittedEntry {
  return { key: key.slice(), value: value.slice(), writtenAt };
}

/** A snapshot as its reader gives it. */
type Given = Pick<CommittedMap, "name" | "changedAt"> & { readonly entries: readonly CommittedEntry[] };

function install(store: Store, maps: readonly Given[], at: TxId): void {
  const installation = store.install(at, viewAt);
  for (const map of maps) {
    const take = installation.map(map);
    for (const entry of map.entries) take(entry);
  }
  installation.end();
}

test("keepCommitted returns the committed state with the seqno of each write", () => {
  const store = new Store();
  put(store, { a: { x: "1", y: "1" }, b: { x: "1" } });
  put(store, { a: { x: undefined }, c: { z: "2" } });
  put(store, { b: { x: undefined } });
  put(store, { a: { y: "4" }, c: { z: undefined } });
  store.compact(seqno(3));
  expect(committed(store)).toEqual([
    { name: "a", changedAt: 2, entries: [{ key: utf8("y"), value: utf8("1"), writtenAt: 1 }] },
    { name: "c", changedAt: 2, entries: [{ key: utf8("z"), value: utf8("2"), writtenAt: 2 }] },
  ]);
});

const change = fc.record({
  map: fc.constantFrom("a", "public:b"),
  key: fc.constantFrom("x", "y", "z"),
  value: fc.option(fc.string({ maxLength: 3 }), { nil: undefined }),
});

test("a store with a snapshot continues like the original one", async () => {
  await fc.assert(
    fc.property(fc.array(change, { maxLength: 25 }), fc.array(change, { maxLength: 8 }), (before, after) => {
      const store = new Store();
      for (const { map, key, value } of before) put(store, { [map]: { [key]: value } });
      store.compact(store.lastSeqno);
      const other = new Store();
      install(other, committed(store), { view: viewAt(store.lastSeqno), seqno: store.lastSeqno });
      const compare = () => {
        expect(committed(other)).toEqual(committed(store));
        for (const state of ["latest", "committed"] as const) {
          const ours = store.read(state);
          const theirs = other.read(state);
          expect(theirs.maps()).toEqual(ours.maps());
          for (const map of ours.maps()) {
            expect(theirs.size(map)).toBe(ours.size(map));
            expect([...theirs.entries(map)]).toEqual([...ours.entries(map)]);
            for (const [key] of ours.entries(map)) {
              expect(theirs.versionOf(map, key)).toEqual(ours.versionOf(map, key));
            }
          }
        }
        expect([other.lastSeqno, other.committedSeqno]).toEqual([store.lastSeqno, store.committedSeqno]);
      };
      compare();
      for (const { map, key, value } of after) for (const one of [store, other]) put(one, { [map]: { [key]: value } });
      compare();
      const back = seqno(store.committedSeqno + Math.floor(after.length / 2));
      for (const one of [store, other]) one.rollback(back);
      compare();
      for (const one of [store, other]) one.compact(back);
      compare();
    }),
    { numRuns: 40 },
  );
});

test("the kept state stays as it was while the store changes", async () => {
  await fc.assert(
    fc.property(
      fc.array(change, { maxLength: 25 }),
      fc.array(fc.oneof(change, fc.constantFrom("commit", "rollback")), { maxLength: 40 }),
      (before, after) => {
        const store = new Store();
        const untouched = new Store(); // changes in the same way, but nobody keeps its state
        const both = (act: (one: Store) => void) => [store, untouched].map(act);
        for (const { map, key, value } of before) both((one) => put(one, { [map]: { [key]: value } }));
        both((one) => one.compact(seqno(Math.ceil(one.lastSeqno / 2))));
        const expected = committed(store);
        const { maps, release } = store.keepCommitted();
        for (const step of after) {
          if (step === "commit") both((one) => one.compact(one.lastSeqno));
          else if (step === "rollback") both((one) => one.rollback(one.committedSeqno));
          else both((one) => put(one, { [step.map]: { [step.key]: step.value } }));
          expect(stateOf(maps)).toEqual(expected);
        }
        release();
        for (const name of ["latest", "committed"] as const) {
          const ours = store.read(name);
          const theirs = untouched.read(name);
          expect(ours.maps()).toEqual(theirs.maps());
          for (const map of ours.maps()) expect([...ours.entries(map)]).toEqual([...theirs.entries(map)]);
        }
      },
    ),
    { numRuns: 200 },
  );
});

const at = { view: view(2), seqno: seqno(9) };
const entry = { key: utf8("k"), value: utf8("v"), writtenAt: 3 };

test.each<[string, readonly Given[], string]>([
  ["a map that changed behind it", [{ name: "a", changedAt: 10, entries: [] }], "bad-seqno"],
  ["a key written behind the map's last change", [{ name: "a", changedAt: 2, entries: [entry] }], "bad-seqno"],
  ["a map twice", [1, 2].map(() => ({ name: "a", changedAt: 3, entries: [entry] })), "bad-write-set"],
  ["a key twice", [{ name: "a", changedAt: 3, entries: [entry, entry] }], "bad-write-set"],
  ["a name no map can have", [{ name: "\n", changedAt: 3, entries: [entry] }], "bad-map-name"],
  [
    "a key that is too long",
    [{ name: "a", changedAt: 3, entries: [{ ...entry, key: new Uint8Array(KEY_BYTES_MAX + 1) }] }],
    "key-too-large",
  ],
])("refuses a snapshot with %s", (_, maps, code) => {
  const good = { name: "b", changedAt: 3, entries: [entry] };
  expect(() => install(new Store(), [good, ...maps], at)).toThrow(expect.objectContaining({ code }));
});

test("a snapshot is loaded only into an empty store", () => {
  const store = new Store();
  put(store, { a: { x: "1" } });
  expect(() => store.install(at, viewAt)).toThrow(expect.objectContaining({ code: "bad-seqno" }));
});
