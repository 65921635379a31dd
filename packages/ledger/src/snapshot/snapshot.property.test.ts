import { concatBytes, equalBytes, fromUtf8, seqno, utf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { codeOf, secrets, suite } from "../../test/fixture.js";
import { SNAPSHOT_PIECE_BYTES } from "../limits.js";
import { decodeSnapshot, readSnapshot } from "./decode-snapshot.js";
import { encodeSnapshot, type SnapshotInput, snapshotSteps } from "./encode-snapshot.js";
import { keyRank } from "./key-order.js";
import type { SnapshotEntry, SnapshotMap } from "./layout.js";

const bytes = fc.uint8Array({ maxLength: 20 });
const state = fc.record({
  seqno: fc.integer({ min: 9, max: 2 ** 50 }),
  leaf: fc.uint8Array({ minLength: 32, maxLength: 32 }),
  viewHistory: fc
    .array(fc.integer({ min: 1, max: 9 }), { minLength: 1, maxLength: 6 })
    .map((starts) => starts.sort((a, b) => a - b)),
  maps: fc.uniqueArray(
    fc.record({
      name: fc
        .oneof(fc.string({ maxLength: 8 }), fc.string({ maxLength: 8, unit: "grapheme" }))
        .chain((name) => fc.constantFrom(name, `public:${name}`)),
      changedAt: fc.nat(9),
      entries: fc.uniqueArray(fc.record({ key: bytes, value: bytes, writtenAt: fc.nat(9) }), {
        maxLength: 12,
        selector: ({ key }) => key.join(),
      }),
    }),
    { maxLength: 6, selector: ({ name }) => name },
  ),
});

const byText = <T>(items: readonly T[], text: (item: T) => string) =>
  items.toSorted((a, b) => (text(a) < text(b) ? -1 : 1));

test("decoding an encoded state gives the same state, with its keys in the format's order", async () => {
  await fc.assert(
    fc.property(state, ({ seqno: at, ...rest }) => {
      const input = { ...rest, seqno: seqno(at) };
      const encoded = encodeSnapshot(suite, secrets, input);
      const { publicMaps, privateMaps = [], ...snapshot } = decodeSnapshot(suite, secrets, encoded.bytes);
      expect(snapshot).toMatchObject({ seqno: at, leaf: rest.leaf, viewHistory: rest.viewHistory, flags: 0 });
      expect(equalBytes(snapshot.digest, encoded.digest)).toBe(true);
      const found = [...publicMaps, ...privateMaps];
      for (const { entries } of found) {
        const ranks = entries.map(({ key }) => keyRank(key));
        expect(ranks).toEqual(ranks.toSorted((a, b) => a - b));
      }
      const sorted = (maps: readonly SnapshotMap[]) =>
        byText(maps, ({ name }) => name).map((map) => ({
          ...map,
          entries: byText(map.entries, ({ key }) => key.join()),
        }));
      expect(sorted(found)).toEqual(sorted(rest.maps));
    }),
    { numRuns: 25 },
  );
});

/** Collects the pieces and counts the pauses. */
function walk(input: SnapshotInput) {
  const steps = snapshotSteps(suite, secrets, input);
  const pieces: Uint8Array[] = [];
  let pauses = 0;
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return { pieces, pauses, ...step.value };
    if (step.value === undefined) pauses++;
    else pieces.push(step.value);
  }
}

const value = new Uint8Array(1_000).fill(7);
const entriesOf = (count: number): SnapshotEntry[] =>
  Array.from({ length: count }, (_, index) => ({ key: utf8(`key ${index}`), value, writtenAt: 3 }));
const inputOf = (maps: SnapshotInput["maps"]) => ({
  seqno: seqno(4),
  leaf: new Uint8Array(32),
  viewHistory: [1, 1],
  maps,
});

test("writes a large state in pieces of limited size, also if one value is larger", async () => {
  const long = { key: utf8("long"), value: new Uint8Array(3 * SNAPSHOT_PIECE_BYTES).fill(9), writtenAt: 2 };
  const input = inputOf([
    { name: "public:m", changedAt: 3, entries: [...entriesOf(2_000), long] },
    { name: "n", changedAt: 3, entries: [long, ...entriesOf(10_000)] },
  ]);
  const { pieces, pauses, digest } = walk(input);
  expect(pauses).toBeGreaterThan(pieces.length); // encrypts everything once before the first piece
  expect(Math.max(...pieces.map(({ length }) => length))).toBe(SNAPSHOT_PIECE_BYTES);
  const bytes = concatBytes(...pieces);
  expect(equalBytes(bytes, encodeSnapshot(suite, secrets, input).bytes)).toBe(true);
  expect(digest).toEqual(suite.sha256(bytes));

  const read = await readSnapshot(suite, secrets, {
    size: bytes.length,
    read: async (offset, length) => bytes.slice(offset, offset + Math.min(length, 100_003)),
  });
  expect(read.digest).toEqual(digest);
  expect([...read.publicMaps, ...(read.privateMaps ?? [])].map(({ entries }) => entries.length)).toEqual([
    2_001, 10_001,
  ]);
  const found = read.privateMaps?.[0]?.entries.find(({ key }) => equalBytes(key, long.key));
  expect(equalBytes(found?.value ?? value, long.value)).toBe(true);
});

test("reads a file in pieces of any size", async () => {
  const { bytes } = encodeSnapshot(suite, secrets, inputOf([{ name: "n", changedAt: 3, entries: entriesOf(3) }]));
  const file = concatBytes(bytes, utf8("{}"));
  const whole = decodeSnapshot(suite, secrets, file);
  for (const pieceBytes of [1, 7, 44, 100, 1_001]) {
    const read = async (offset: number) => file.slice(offset, offset + pieceBytes);
    expect(await readSnapshot(suite, secrets, { size: file.length, read })).toEqual(whole);
  }
});

test("gives the whole state to the caller and keeps only what a ledger needs", () => {
  const maps = [
    { name: "public:ccf.gov.service.info", changedAt: 3, entries: entriesOf(1) },
    { name: "public:notes", changedAt: 3, entries: entriesOf(2) },
    { name: "n", changedAt: 3, entries: entriesOf(3) },
  ];
  const { bytes } = encodeSnapshot(suite, secrets, inputOf(maps));
  const taken: string[] = [];
  const { publicMaps, privateMaps } = decodeSnapshot(suite, secrets, bytes, ({ name }, { seqno: at }) => {
    return name === "public:notes" ? undefined : ({ key }) => taken.push(`${at} ${name} ${fromUtf8(key)}`);
  });
  expect(taken.toSorted()).toEqual(["4 n key 0", "4 n key 1", "4 n key 2", "4 public:ccf.gov.service.info key 0"]);
  expect([publicMaps.map(({ name }) => name), privateMaps]).toEqual([["public:ccf.gov.service.info"], []]);
});

test("orders keys with the same hash by their bytes", () => {
  const pairs = [
    ["108215", "31507"],
    ["108255", "64651"],
  ] as const;
  const keys = ["a", ...pairs.flat().toReversed(), "b"];
  const entries = keys.map((key) => ({ key: utf8(key), value, writtenAt: 3 }));
  const { bytes } = encodeSnapshot(suite, secrets, inputOf([{ name: "n", changedAt: 3, entries }]));
  const found = decodeSnapshot(suite, secrets, bytes).privateMaps?.[0]?.entries.map(({ key }) => fromUtf8(key)) ?? [];
  expect(found.toSorted()).toEqual(keys.toSorted());
  for (const [first, second] of pairs) {
    expect(keyRank(utf8(first))).toBe(keyRank(utf8(second)));
    expect(found[found.indexOf(first) + 1]).toBe(second);
  }
  const twice = inputOf([{ name: "n", changedAt: 3, entries: [...entries, ...entries.slice(1, 2)] }]);
  expect(codeOf(() => encodeSnapshot(suite, secrets, twice))).toBe("bad-map");
});
