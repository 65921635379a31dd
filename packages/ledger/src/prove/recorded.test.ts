/** Recorded exports and states against a plain model, and the audit of their ledger. */
import { StateCheck, statementText } from "@sealane/verify/parts";
import { fromUtf8, seqno, utf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { secrets, suite } from "../../test/fixture.js";
import { checkExport, MapsState, StampedLedger, trust } from "../../test/stamped.js";
import { memorySource } from "../chunks/ledger-source.js";
import { addStamp } from "../entry/add-stamp.js";
import { REMOVED_TABLE } from "../entry/stamp.js";
import { statementWrites } from "../entry/statement-entry.js";
import { openLedger } from "../files/node-ledger.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import { verifyStatements } from "../verify/verify-statements.js";
import { LaterLinks } from "./later-links.js";

async function checkState(pages: Iterable<string>) {
  const check = new StateCheck(trust);
  const rows = [];
  for (const page of pages) rows.push(...(await check.add(page)));
  return { rows, facts: await check.end() };
}

async function audit(ledger: StampedLedger, first = 1) {
  const disk = new MemoryDisk();
  const { storage } = await openLedger("dir", { disk });
  storage.append(ledger.sign().entries);
  await storage.close();
  const part = { firstSeqno: seqno(first), entries: ledger.entries.length - first + 1 };
  const found = await verifyStatements(memorySource(disk.contents()), { suite, secrets }, part);
  return found.ok ? found : found.message;
}

const texts = (rows) => rows.map(({ txId, key, value }) => `${txId.seqno} ${fromUtf8(key)}=${fromUtf8(value)}`);

function liveAt({ changes }: StampedLedger, at: number, prefix = "") {
  const last = new Map();
  for (const change of changes) if (change.map === "m" && change.time <= at) last.set(fromUtf8(change.key), change);
  return changes.filter((each) => {
    const key = fromUtf8(each.key);
    return last.get(key) === each && each.value !== undefined && key.startsWith(prefix);
  });
}

test("a state has the values of its time, and each true statement passes the audit", async () => {
  const key = fc.constantFrom("", "a", "aa", "ab", "ac", "b", "ba", "c", "é");
  const step = fc.record({
    map: fc.constantFrom("m", "m", "m", "n"),
    changes: fc.dictionary(key, fc.option(fc.constantFrom("x", "y"), { freq: 3 })),
    ms: fc.constantFrom(0, 1, 5),
    recovers: fc.integer({ min: 0, max: 9 }),
  });
  const world = fc.tuple(fc.array(step, { minLength: 4, maxLength: 14 }), fc.nat(2), fc.constantFrom("", "a"));
  const property = fc.property(
    world,
    fc.nat(),
    fc.constantFrom(1, 200, 1e6),
    async ([steps, older, prefix], pick, room) => {
      const ledger = new StampedLedger(older === 0);
      let firstStamp = 0;
      for (const [index, { map, changes, ms, recovers }] of steps.entries()) {
        ledger.tick(ms);
        if (index === older) {
          ledger.hasStamps = true;
          firstStamp = ledger.append([]).entries.length;
        }
        if (recovers === 5) ledger.recover();
        // A scan of this entry is enough waste for a whole survey.
        if (index === 1 && pick % 2 === 0) ledger.write({ n: { long: "x".repeat(70_000) } });
        ledger.write({ [map]: changes });
      }
      const from = 1_000 + steps.slice(0, older + 1).reduce((sum, { ms }) => sum + ms, 0);
      const at = from + (pick % (ledger.now - from + 1));
      const live = liveAt(ledger, at, prefix);
      const { rows, facts } = await checkState(ledger.eachStatePage("m", at, prefix, new LaterLinks(room)));
      expect(texts(rows)).toEqual(texts(live.filter(({ txId }) => txId.seqno > firstStamp)));
      expect(facts.older).toBe(live.length - rows.length);

      ledger.recordedPages("m", from + (pick % 2), at + 2, prefix);
      ledger.recordedProof("m", "a");
      ledger.recordedProof("m", "b", { time: at });
      ledger.recordedProof("m", "aa", { txId: ledger.entries[pick % ledger.entries.length] });
      expect(await audit(ledger)).toEqual({ ok: true, checked: 5, unchecked: 0 });
      expect(await audit(ledger, 2 + (pick % firstStamp) + (pick % 3))).toHaveProperty("ok", true);
    },
  );
  await fc.assert(property, { seed: 38, numRuns: 25 });
});

test("the pages of a state stay true while keys are replaced, removed and made again", async () => {
  const keys = (value: string | null, every = 1) =>
    Object.fromEntries(Array.from({ length: 24 / every }, (_, index) => [`k${every * index}`, value]));
  const ledger = new StampedLedger().write({ m: keys("x".repeat(100_000)) }).write({ m: keys("y", 8) });
  const expected = texts(liveAt(ledger, ledger.now));
  const pages = [];
  for (const page of ledger.eachStatePage("m", ledger.now, "", new LaterLinks(100))) {
    pages.push(page);
    ledger.write({ m: keys(null, 2) }).write({ m: keys(`${pages.length}`, 3) });
  }
  expect(pages.length).toBeGreaterThan(1);
  expect(texts((await checkState(pages)).rows)).toEqual(expected);
});

test("empty pages carry a state over a long scan for links", async () => {
  const ledger = new StampedLedger().write({ m: { a: "1", b: "1" } }).tick();
  ledger.listMap = undefined;
  for (const value of "xyz") ledger.write({ n: { k: value.repeat(2_100_000) } });
  const pages = ledger.write({ m: { a: null } }).statePages("m", 1_000);
  expect(pages.map((page) => JSON.parse(page).transactions.length)).toEqual([0, 1]);
  expect(texts((await checkState(pages)).rows)).toEqual(["2 a=1", "2 b=1"]);
});

test("a cursor fits only the ledger whose changes it has counted", async () => {
  const filled = (first: object) => {
    const ledger = new StampedLedger().write({ m: first });
    for (const key of "xy") ledger.write({ m: { [key]: key.repeat(1_100_000) } });
    return ledger;
  };
  const [own, other] = [filled({ a: "1", b: "1" }), filled({ a: "1" })];
  const pages = own.recordedPages("m", 0, 2_000);
  expect((await checkExport(pages)).rows).toHaveLength(4);
  const cursor = JSON.parse(pages[0]).next;
  expect(own.recordedPages("m", 0, 2_000, "", cursor)).toHaveLength(1);
  expect(() => other.recordedPages("m", 0, 2_000, "", cursor)).toThrow(RangeError);
});

describe("the audit", () => {
  /** Entries 2 and 3 change the map, 5 is a recovery, and 6 removes a key. */
  const begun = () =>
    new StampedLedger()
      .write({ m: { a: "1", b: "1" } })
      .tick()
      .write({ m: { a: "2" } })
      .tick()
      .recover()
      .tick()
      .write({ m: { b: null } })
      .tick();
  const proof = (ledger) => ledger.recordedProof("m", "a");
  const absent = (ledger) => ledger.recordedProof("m", "b", { txId: ledger.entries[5] });
  const period = (ledger) => ledger.recordedPages("m", 0, 5_000);
  const state = (ledger) => ledger.statePages("m", 2_500);

  test.each([
    ["the change of its key in entry 3", proof, { change: 2 }],
    ["the change of its key in entry 6", absent, { change: 2 }],
    ["counts 3 changes, and the ledger has 4", period, { changes: 3 }],
    ["counts 1 keys, and the ledger has 2", state, { keys: 1 }],
    ["counts 1 keys without a stamp", state, { older: 1 }],
    ["names other values", state, { digest: new Uint8Array(32) }],
    ["the recovery in entry 5", proof, { recoveries: [] }],
    ["the recovery in entry 5", period, { recoveries: [] }],
    ["the recovery in entry 5", state, { recoveries: [] }],
    ["the recovery in entry 5", (ledger) => ledger.statePages("m", 4_500), { recoveries: [], keyCodecs: [null] }],
    ["the keys had the codec text", absent, { keyCodecs: ["integer"] }],
    ["the keys had the codec text", period, { keyCodecs: ["json"] }],
    ["the keys had the codec text", state, { keyCodecs: [["text"]] }],
    ["the map never had an entry", absent, { keyCodecs: [] }],
    ["a transaction that the ledger does not have", absent, { at: { view: 2, seqno: 6 } }],
    ["before the end of the time", period, { until: 5_001 }],
    ["before the end of the time", absent, { at: { view: 3, seqno: 99 } }],
  ])("finds a statement with %s", async (message, ask, lie) => {
    const ledger = Object.assign(begun(), { lie: (claim) => ({ ...claim, ...lie }) });
    ask(ledger);
    expect(await audit(ledger)).toContain(message);
  });

  test("finds a period that hides entries without a time", async () => {
    const ledger = Object.assign(new StampedLedger(false), { hasStamps: true }).append([]);
    ledger.lie = (claim) => ({ ...claim, hasOlder: false });
    period(ledger);
    expect(await audit(ledger)).toContain("entries that have no time");
  });

  test("finds an entry that poses as a statement", async () => {
    const claim = { type: "key", map: "m", key: utf8("z"), change: 0, until: 0, recoveries: [] };
    const [caller, text] = statementWrites(statementText({ ...claim, salt: new Uint8Array(16) }));
    const change = { name: "m", writes: [[utf8("a"), utf8("3")]], removes: [] };
    for (const [writeSet, message] of [
      [[caller], "caller does not fit"],
      [[text], "caller does not fit"],
      [[caller, statementWrites("{}")[1]], "caller does not fit"],
      [statementWrites("{}"), "is invalid"],
      [[change, caller, text], "also changes a map"],
    ])
      expect(await audit(begun().append(writeSet))).toContain(message);
  });

  test("finds a false link of a key or a bucket", async () => {
    const write = (key) => [{ name: "m", writes: [[utf8(key), utf8("3")]], removes: [] }];
    expect(await audit(begun().append(write("a"), new MapsState()))).toContain("names entry 0, and must name entry 3");
    for (const first of [1, 5])
      expect(await audit(begun().append(write("b"), new MapsState()), first)).toContain("must name entry 6");

    for (const [bucket, message] of [
      [(map) => [{ ...map, writes: map.writes.map(([key]) => [key, Uint8Array.of(0)]) }], "bucket must name entry 6"],
      [() => [], "does not write its bucket"],
    ]) {
      const ledger = begun().write({ m: { b: "2" } });
      const entry = { view: 3, seqno: 8, writeSet: [{ name: "m", writes: [], removes: [utf8("b")] }] };
      const { writeSet } = addStamp(suite, secrets, ledger.state, entry, ledger.now);
      ledger.hasStamps = false;
      ledger.append(writeSet.flatMap((map) => (map.name === REMOVED_TABLE ? bucket(map) : [map])));
      expect(await audit(ledger)).toContain(message);
    }
  });

  test("counts the statements that reach into entries that it lacks", async () => {
    const ledger = begun();
    for (const ask of [proof, absent, period, state]) ask(ledger);
    ledger.recordedPages("m", 3_001, 5_000);
    expect(await audit(ledger, 5)).toEqual({ ok: true, checked: 2, unchecked: 3 });
  });
});
