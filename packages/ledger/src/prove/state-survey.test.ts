/** How many entries a state reads, in a ledger where nearly all of them belong to other keys. */
import { StateCheck } from "@sealane/verify/parts";
import { fromUtf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { type Changes, StampedLedger, trust } from "../../test/stamped.js";
import { SeqnoSet } from "./seqno-set.js";

const AT = 1_000;

function pad(ledger: StampedLedger, count: number, changesOf: (index: number) => Changes): StampedLedger {
  for (let index = 0; index < count; index++) {
    ledger.write(changesOf(index));
    if (index % 50 === 0) ledger.sign();
  }
  return ledger;
}

/** At the time `AT`, the keys with the prefix `a` are `aa`, `ab` and `ac`. */
function begun(other: string): StampedLedger {
  const ledger = new StampedLedger();
  pad(ledger, 100, (index) => ({ [other]: { [`z${index}`]: "" } })).write({ m: { aa: "1", ab: "0", ad: "0" } });
  pad(ledger, 200, (index) => ({ [other]: { [`y${index}`]: "" } })).write({ m: { ab: "2", ac: "3", ad: null } });
  return ledger.tick();
}

async function valuesIn(pages: Iterable<string>): Promise<string[]> {
  const check = new StateCheck(trust);
  const rows = [];
  for (const page of pages) rows.push(...(await check.add(page)));
  await check.end();
  return rows.map(({ key, value }) => `${fromUtf8(key)}=${fromUtf8(value)}`);
}

test.each([
  ["a map", "n", "", (index) => ({ n: { [`y${index}`]: null } }), null],
  ["a prefix", "m", "a", (index) => ({ m: { [`z${index}`]: "1" } }), "9"],
  ["a prefix with a removal, in a busy map", "m", "a", (index) => ({ m: { [`z${index}`]: "1" } }), null],
  ["a prefix, while another map removes keys", "n", "a", (index) => ({ n: { [`y${index}`]: null } }), null],
])("a state of %s skips the entries before and after its time", async (_, other, prefix, later, last) => {
  const ledger = pad(begun(other), 250, later);
  ledger.write({ m: { aa: "8", ac: last, ae: "8" } }).write({ m: { aa: "9" } });
  expect(await valuesIn(ledger.statePages("m", AT, prefix))).toEqual(["aa=1", "ab=2", "ac=3"]);
  expect(ledger.reads).toBeLessThan(250);
});

test("a state of an early time does not wait for a survey of all later changes", async () => {
  const ledger = new StampedLedger().write({ n: { z: "x".repeat(70_000) } }).write({ m: { a: "1" } });
  pad(ledger.tick(), 200, (index) => ({ m: { [`z${index}`]: "" } }));
  expect(await valuesIn(ledger.statePages("m", AT))).toEqual(["a=1"]);
  expect(ledger.reads).toBeLessThan(100);
});

test.each(["", "a"])("a survey of the prefix '%s' finds the keys that change while it runs", async (prefix) => {
  // Each value fills a step of the list.
  const long = "x".repeat(20_000);
  const ledger = new StampedLedger().write({ n: { z: "x".repeat(70_000) } });
  for (const key of ["aa", "ab", "ac", "ad"]) ledger.write({ m: { [key]: long } });
  const { listMap } = ledger;
  let steps = 0;
  ledger.listMap = (map, range) => {
    if (++steps === 3) ledger.write({ m: { aa: null, ab: "1" } }).write({ m: { ac: "1", ad: null } });
    return listMap(map, range);
  };
  const values = await valuesIn(ledger.statePages("m", AT, prefix));
  expect(steps).toBeGreaterThan(2);
  expect(values).toEqual(["aa", "ab", "ac", "ad"].map((key) => `${key}=${long}`));
});

test("a set of seqnos finds each member, and besides them only their neighbours", async () => {
  const seqno = fc.integer({ min: 1, max: 40_000 });
  const property = fc.property(fc.array(seqno), seqno, fc.constantFrom(1, 4), (members, near, width) => {
    const set = new SeqnoSet(40_000, 40_000 / width);
    for (const member of members) set.add(member);
    const all = members.flatMap((member) => Array.from({ length: width }, (_, at) => member - (member % width) + at));
    for (const from of [near, ...members, ...members.map((member) => member + 1)]) {
      expect(set.firstFrom(from)).toBe(Math.min(...all.filter((each) => each >= from)));
      expect(set.lastBefore(from)).toBe(Math.max(0, ...all.filter((each) => each < from)));
    }
  });
  await fc.assert(property, { seed: 56, numRuns: 40 });
});
