import { seqno } from "@sealane/wire";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { changesIn, historyOf, keyOf, V2 } from "../../../test/core/history-world.js";
import { BUCKET_MATES, pagesOf, StampedLedger, seqnoAt, timeAt } from "../../../test/core/stamped-ledger.js";
import { endpointQuestion } from "../features/history/endpoint-question.js";
import { changesQuery } from "../features/history/history-query.js";
import { around, type Moment, skipping } from "./key-history.js";
import { KnownTrails, LANDMARKS_MAX, Landmarks, TRAILS_MAX } from "./landmarks.js";
import { type Asking, type Past, textAnswer, trailIn } from "./past.js";
import { Effort, type Question } from "./searches.js";

const [MATE, OTHER_MATE] = BUCKET_MATES;
const KEYS = [MATE, OTHER_MATE, "c"];
const txAt = (at: number): Moment => ({ txId: { view: V2, seqno: seqno(at) } });

/** Asks for the seqnos of the two entries that a proof needs. */
function aroundOf(key: string, moment: Moment | undefined): (past: Past) => Question {
  return (past) => ({
    what: "it",
    *begin() {
      const { change, next } = yield* around(trailIn(past, keyOf(key)), moment, true);
      return textAnswer(JSON.stringify([change?.seqno, next?.seqno]));
    },
  });
}

/** Asks for the entries that a page of an export would look at. */
function stopsOf(key: string, from: number, steps: number): (past: Past) => Question {
  return (past) => ({
    what: "it",
    *begin() {
      const [skip, stops] = [skipping(trailIn(past, keyOf(key)), new Effort(steps)), []];
      for (let at = yield* skip(from); at <= past.replica.commitSeqno; at = yield* skip(at + 1)) stops.push(at);
      return textAnswer(JSON.stringify(stops));
    },
  });
}

it("trails give the true changes, whatever the node remembers from earlier questions", async () => {
  // Runs of like entries make trails long enough for landmarks, shortcuts and probes.
  const step = fc.record({ written: fc.subarray(KEYS), removed: fc.subarray(KEYS) });
  const run = fc.record({ steps: fc.array(step, { minLength: 1, maxLength: 2 }), times: fc.constantFrom(1, 1, 3, 70) });
  const share = fc.integer({ min: 0, max: 1_000 });
  const question = fc.record({
    key: fc.constantFrom(...KEYS, "never"),
    ends: fc.tuple(share, share),
    limit: fc.constantFrom(3, 40, 1_000),
    order: fc.constantFrom("ascending", "descending"),
    byTime: fc.boolean(),
  });
  const arbitrary = fc.record({
    runs: fc.array(run, { minLength: 3, maxLength: 8 }),
    firstStamp: fc.constantFrom(1, 1, 5, 60, 10_000),
    memoryFrom: fc.integer({ min: 1, max: 500 }),
    questions: fc.array(question, { minLength: 5, maxLength: 5 }),
  });
  await fc.assert(
    fc.property(arbitrary, ({ runs, firstStamp, memoryFrom, questions }) => {
      const ledger = new StampedLedger(firstStamp);
      const node = ledger.node(memoryFrom);
      for (const [index, { steps, times }] of runs.entries()) {
        for (let count = 0; count < times; count++)
          for (const { written, removed } of steps) ledger.append(written, removed);
        node.commit(ledger.files.length);
        if (index !== 1 && index !== runs.length - 1) continue;
        for (const { key, ends, limit, order, byTime } of questions) {
          const places = ends.map((end) => 1 + Math.floor((end * (ledger.files.length - 1)) / 1_000));
          const from = Math.min(...places);
          const to = Math.max(...places);
          const all = ledger.changesOf(key);
          const later = all.flatMap(([at]) => (at >= from ? at : []));
          const stops = node.page(stopsOf(key, from, 3 * limit));
          expect(limit < 1_000 ? stops.filter((at) => later.includes(at)) : stops).toEqual(later);
          const inside = all.filter(([at]) => at >= from && at <= to);
          const pages = pagesOf(node, key, { from: `${from}`, to: `${to}`, limit: `${limit}`, order });
          expect(pages.flat()).toEqual(order === "ascending" ? inside : inside.reverse());
          expect(pages.slice(0, -1).filter(({ length }) => length !== limit)).toEqual([]);

          const isTime = byTime && from >= firstStamp;
          const moment = isTime ? { time: timeAt(from) } : txAt(from);
          const isLate = (at: number) => (isTime ? timeAt(at) > timeAt(from) : at > from);
          const [change = null] = all.findLast(([at]) => !isLate(at)) ?? [];
          const [next = null] = all.find(([at]) => isLate(at)) ?? [];
          expect(seqnoAt(node, key, moment)).toBe(change);
          expect(node.page(aroundOf(key, moment))).toEqual([change, next]);
          expect(node.page(aroundOf(key, undefined))).toEqual([all.at(-1)?.[0] ?? null, null]);
        }
      }
    }),
    { numRuns: 100 },
  );
});

/** The key `k1` changes in entries 100, 200 and so on. Entries 300 and 900 remove it. */
function sparse(firstStamp: number, map?: string): StampedLedger {
  const ledger = new StampedLedger(firstStamp, map);
  for (let at = 1; at < 1_000; at++)
    if (at % 100 !== 0) ledger.append(["other"]);
    else if (at === 300 || at === 900) ledger.append([], ["k1"]);
    else ledger.append(["k1"]);
  return ledger;
}

describe("the entries that a question reads", () => {
  const ledger = sparse(1);

  it.each(["ascending", "descending"])("are the changes of its key: %s", (order) => {
    const node = ledger.node();
    expect(pagesOf(node, "k1", { order }).map(({ length }) => length)).toEqual([9]);
    expect(node.counts).toEqual({ opened: 9, reads: 9 });
  });

  it("are those from its moment on", () => {
    const node = ledger.node();
    expect([seqnoAt(node, "k1", { time: timeAt(750) }), node.counts.opened]).toEqual([700, 3]);
  });

  it("are none for a key that never existed, and for a watch without news", () => {
    const node = ledger.node();
    expect([pagesOf(node, "never"), seqnoAt(node, "never", txAt(500))]).toEqual([[[]], null]);
    expect(node.page(historyOf(1, { watch: "true", from: "901" }))).toEqual({
      changes: [],
      from: 901,
      to: 999,
      next: 1_000,
    });
    expect(node.counts).toEqual({ opened: 0, reads: 0 });
  });

  it("are few for a short range, however many changes follow", () => {
    const node = ledger.node();
    expect(pagesOf(node, "other", { from: "7", to: "7" })).toEqual([[[7, 7]]]);
    expect(node.counts.opened).toBe(3);
  });

  it("include all before the first stamp, and no others", () => {
    const node = sparse(150).node();
    expect(pagesOf(node, "k1").flat()).toEqual(ledger.changesOf("k1"));
    expect(node.counts.opened).toBe(149 + 8);
  });

  it("need not include archived ones", () => {
    const node = ledger.node(Number.POSITIVE_INFINITY, 50);
    expect(pagesOf(node, "k1").flat()).toEqual(ledger.changesOf("k1"));
    const later = ledger.node(Number.POSITIVE_INFINITY, 450);
    expect([later.page(historyOf(1)), seqnoAt(later, "k1", txAt(460))]).toEqual(["not-held", "not-held"]);
    expect(changesIn(later.page(historyOf(1, { from: "450" })))).toEqual(ledger.changesOf("k1").slice(4));
    expect(later.page(historyOf(1, { order: "descending" }))).toMatchObject({ changes: { length: 5 }, next: 400 });
  });
});

it("an upgraded ledger refuses a time before its first stamp, and finds an older change after it", () => {
  const node = sparse(150).node();
  const at = (ms: number) => (past: Past) => {
    const parts = { machine: { ledgerAheadMs: () => 0 } };
    const asking = { past, parts, now: timeAt(1_000) } as Asking; // only proofs need the rest
    return endpointQuestion(asking, keyOf("k1"), { at: new Date(ms).toISOString() }, new Set());
  };
  expect(node.page(at(timeAt(150)))).toEqual({ change: { txId: "2.100", value: 100 } });
  expect(() => node.ask(at(timeAt(150) - 1))).toThrow("times only from 1970-01-01T00:16:40.500Z on");
});

it("a map without links has its whole history", () => {
  const ledger = sparse(1, "sealane.notes");
  const page = ledger.node().page((past) => changesQuery(past, keyOf("k1", "sealane.notes"), {}));
  expect(changesIn(page)).toEqual(ledger.changesOf("k1"));
});

it("a node remembers a bounded number of trails and landmarks, spread over each trail", () => {
  const marks = new Landmarks();
  for (let at = 1_000_000; at > 0; at -= 100) marks.add({ seqno: at, time: at });
  expect(marks.size).toBeLessThanOrEqual(LANDMARKS_MAX);
  for (let at = 1; at < 1_000_000; at += 7_777)
    expect(marks.first(({ seqno }) => seqno >= at)?.seqno).toBeLessThan(at + 2_000);
  const trails = new KnownTrails();
  const used = trails.findOrAdd("m", Uint8Array.of(0));
  for (let key = 1; key <= TRAILS_MAX; key++) {
    trails.findOrAdd("m", Uint8Array.of(key));
    expect(trails.find("m", Uint8Array.of(0))).toBe(used);
  }
  expect([trails.find("m", Uint8Array.of(1)), trails.find("n", Uint8Array.of(0))]).toEqual([undefined, undefined]);
});
