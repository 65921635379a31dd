import { type Seqno, seqno, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { codeOf, secrets, suite } from "../../test/fixture.js";
import { LedgerSecrets } from "../entry/ledger-secrets.js";
import { NAME_BYTES_MAX, SNAPSHOT_KEYS_MAX } from "../limits.js";
import { encodeSnapshot, type SnapshotInput, snapshotSteps } from "./encode-snapshot.js";

const entry = { key: utf8("key"), value: utf8("value"), writtenAt: 3 };
const map = { name: "notes", changedAt: 3, entries: [entry] };
const good: SnapshotInput = { seqno: seqno(4), leaf: new Uint8Array(32), viewHistory: [1, 1, 3], maps: [map] };

const MIB = 1024 * 1024;

/** 2,048 keys share one value of 32 MiB. The sizes are added up before anyone reads it. */
const value = new Uint8Array(32 * MIB);
const large = Array.from({ length: 2_048 }, (_, index) => ({ key: utf8(`${index}`), value, writtenAt: 3 }));

test.each<[string, Partial<SnapshotInput>, string]>([
  ["a repeated map", { maps: [map, { ...map, changedAt: 1 }] }, "bad-map"],
  ["a repeated key", { maps: [{ ...map, entries: [entry, { ...entry, writtenAt: 1 }] }] }, "bad-map"],
  ["a map name that is too long", { maps: [{ ...map, name: "x".repeat(NAME_BYTES_MAX + 1) }] }, "too-large"],
  ["a state above the limit of AES-GCM", { maps: [{ ...map, entries: large }] }, "too-large"],
  [
    "a map with too many keys",
    { maps: [{ ...map, entries: { at: () => entry, length: SNAPSHOT_KEYS_MAX + 1 } }] },
    "too-large",
  ],
  ["too many views", { viewHistory: new Array(1_048_577).fill(1) }, "too-large"],
])("refuses %s", (_, change, code) => {
  expect(codeOf(() => encodeSnapshot(suite, secrets, { ...good, ...change }))).toBe(code);
});

test.each<[string, Partial<SnapshotInput>]>([
  ["seqno 0", { seqno: 0 as Seqno }],
  ["a leaf that is not a digest", { leaf: new Uint8Array(31) }],
  ["no view", { viewHistory: [] }],
  ["views that do not ascend", { viewHistory: [3, 2] }],
  ["a view that starts after the snapshot", { viewHistory: [1, 5] }],
  ["a view that starts at 0", { viewHistory: [0, 1] }],
  ["a write without a seqno", { maps: [{ ...map, entries: [{ ...entry, writtenAt: -1 }] }] }],
  ["a change without a seqno", { maps: [{ ...map, changedAt: 0.5 }] }],
])("refuses %s with a RangeError", (_, change) => {
  expect(() => encodeSnapshot(suite, secrets, { ...good, ...change })).toThrow(RangeError);
});

test("no step reads more than 2,048 keys, so a large state does not stop a node", () => {
  let reads = 0;
  const keys = Array.from({ length: 50_000 }, (_, index) => utf8(`${index}`));
  const entries = {
    length: keys.length,
    keys: () => keys.keys(),
    at: (place: number) => {
      reads += 1;
      return { ...entry, key: keys[place] ?? entry.key };
    },
  };
  const steps = snapshotSteps(suite, secrets, { ...good, maps: [{ ...map, entries }] });
  const most: number[] = [];
  for (let done = false; done !== true;) {
    reads = 0;
    done = steps.next().done === true;
    most.push(reads);
  }
  expect(Math.max(...most)).toBeLessThanOrEqual(2_048);
  expect(most[0]).toBeLessThan(100); // this code is slow the first time
});

test("releases the maps at the end, also after an error", () => {
  let released = 0;
  const release = () => released++;
  encodeSnapshot(suite, secrets, { ...good, release });
  expect(released).toBe(1);
  expect(() => encodeSnapshot(suite, secrets, { ...good, viewHistory: [], release })).toThrow(RangeError);
  expect(released).toBe(2);
});

test("needs the ledger secret of its seqno", () => {
  const later = new LedgerSecrets([{ from: seqno(5), key: new Uint8Array(32) }]);
  expect(codeOf(() => encodeSnapshot(suite, later, good))).toBe("no-secret");
});
