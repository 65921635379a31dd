/** Counts the entries that a node opens for keys whose trails are very long. */
import { seqno } from "@sealane/wire";
import { beforeAll, expect, it } from "vitest";
import { momentQuery } from "../src/core/features/history/history-query.js";
import type { Moment } from "../src/core/past/key-history.js";
import { type HistoryWorld, keyOf, V2 } from "./core/history-world.js";
import { BUCKET_MATES, pagesOf, StampedLedger, seqnoAt, timeAt } from "./core/stamped-ledger.js";

const CHANGES = 100_000;
const QUIET = 5_000;
const [MATE, OTHER_MATE] = BUCKET_MATES;
const txAt = (at: number): Moment => ({ txId: { view: V2, seqno: seqno(at) } });

/** The key `hot` changes once, rests, and then changes in every entry. */
const ledger = new StampedLedger();
beforeAll(() => {
  ledger.append(["hot"]);
  for (let count = 0; count < QUIET; count++) ledger.append([]);
  for (let count = 1; count < CHANGES; count++) ledger.append(["hot"]);
}, 300_000);

it.each([
  ["ascending", 4],
  ["descending", 1.5],
])("all pages of a hot key, %s, open each change at most %d times", (order, times) => {
  const node = ledger.node();
  const all = pagesOf(node, "hot", { order, limit: "250" }).flat();
  expect(order === "ascending" ? all : all.reverse()).toEqual(ledger.changesOf("hot"));
  expect(node.counts.opened).toBeLessThan(times * CHANGES);
  expect(node.counts.reads).toBeLessThan(CHANGES / 10);
});

it.each(["ascending", "descending"])("pages get on at nodes that remember nothing: %s", (order) => {
  const all = pagesOf(ledger.node(), "hot", { order, limit: "1000", to: "8000" }, true).flat();
  expect(order === "ascending" ? all : all.reverse()).toEqual(ledger.changesOf("hot").filter(([at]) => at <= 8_000));
});

it("a moment among the changes of a hot key takes few entries", () => {
  for (const moment of [txAt(9_002), { time: timeAt(9_002) }]) {
    const node = ledger.node();
    expect(seqnoAt(node, "hot", moment)).toBe(9_002);
    expect(node.counts.opened).toBeLessThan(200);
  }
});

/** Asks again and again. Each attempt ends with a timeout after 100 turns, or 6,400 entries. */
function attemptsFor(node: HistoryWorld, key: string, moment: Moment): readonly [attempts: number, answer: unknown] {
  for (let attempts = 1; attempts <= 50; attempts++) {
    const id = node.ask((past) => momentQuery(past, keyOf(key), moment));
    for (let turn = 0; turn < 100; turn++) node.histories.handleFlush();
    node.histories.handleTick(1_000);
    if (node.answerOf(id) !== "timeout") return [attempts, node.answerOf(id)];
  }
  throw new Error("it never gets an answer");
}

it("a question that ends in a timeout leaves less for the next one", () => {
  const node = ledger.node(1);
  const [attempts, answer] = attemptsFor(node, "hot", txAt(2));
  expect([attempts > 1, answer]).toMatchObject([true, { change: { txId: "2.1" } }]);
  expect(attemptsFor(node, "hot", txAt(3))).toEqual([1, answer]);
});

it.each([
  ["removals of another key of its bucket", 1],
  ["entries without stamps", Number.POSITIVE_INFINITY],
])("so does one that passes only %s", (_, firstStamp) => {
  const long = new StampedLedger(firstStamp);
  long.append([MATE]);
  long.append([], [MATE]);
  for (let count = 0; count < 10_000; count++) {
    long.append([OTHER_MATE]);
    long.append([], [OTHER_MATE]);
  }
  const [attempts, answer] = attemptsFor(long.node(1), MATE, txAt(long.files.length));
  expect([attempts > 1, answer]).toMatchObject([true, { change: { txId: "2.2", removed: true } }]);
  for (const order of ["ascending", "descending"]) expect(pagesOf(long.node(), MATE, { order }).flat()).toHaveLength(2);
});
