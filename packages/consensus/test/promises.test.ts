/** Leases among nodes with different options (docs/spec/consensus.md §7.6). */
import { view } from "@sealane/wire";
import { expect, test } from "vitest";
import type { HardState } from "../src/index.js";
import { a, appendEntries, Bench, b, c, log, requestVote } from "./support/bench.js";

const readLease = { clockDriftMax: 0 };
const ENTRIES = log("2 2s", [a, b, c]);

/** A primary whose first round has just begun. Node b has confirmed it. */
function afterFirstRound(): Bench {
  const bench = Bench.primary(a, ENTRIES, [b], { readLease, commit: 2 });
  bench.write({ isSignature: true });
  bench.handle({ type: "read", token: 0 });
  bench.receive(b, { ...bench.ack(3), round: 1 });
  return bench;
}

function promise(bench: Bench, forMs: number, round = 1, of: number = bench.replica.view): void {
  bench.handle({ type: "promise", from: b, promise: { view: view(of), round, forMs } });
}

function readsAtOnce(bench: Bench, afterMs: number): boolean {
  bench.nowMs += afterMs;
  return bench.handle({ type: "read", token: 1 }).some(({ type }) => type === "read-ready");
}

function storedBy({ outputs }: Bench): HardState | undefined {
  return outputs.flatMap((output) => (output.type === "persist" ? (output.hardState ?? []) : [])).at(-1);
}

test("a peer that has promised nothing gives no lease", () => {
  expect(readsAtOnce(afterFirstRound(), 0)).toBe(false);
});

test.each([
  ["the peer's", 20, 20],
  ["the primary's", 9_000, 50],
])("a lease ends with the shorter time, which is %s", (_, forMs, endsMs) => {
  const bench = afterFirstRound();
  promise(bench, forMs);
  expect([readsAtOnce(bench, endsMs - 1), readsAtOnce(bench, 1)]).toEqual([true, false]);
});

test("a promise does not cover a later round, which the peer may confirm with other options", () => {
  const bench = afterFirstRound();
  promise(bench, 50);
  expect(readsAtOnce(bench, 50)).toBe(false);
  bench.receive(b, { ...bench.ack(3), round: 2 });
  promise(bench, 50);
  expect(readsAtOnce(bench, 0)).toBe(false);
});

test("a promise for another view or for a round that has not begun counts for nothing", () => {
  const bench = afterFirstRound();
  promise(bench, 50, 1, 2);
  promise(bench, 50, 2);
  expect(readsAtOnce(bench, 0)).toBe(false);
});

test("a backup promises only what it has stored", () => {
  const bench = Bench.restored(b, ENTRIES, { readLease, durability: "durable" });
  bench.receive(a, { ...appendEntries(2, ENTRIES, 2, 2)[0], round: 7 });
  expect([storedBy(bench)?.promisedMs, bench.replica.promise]).toEqual([50, undefined]);
  bench.persistAll();
  expect(bench.replica.promise).toEqual({ view: 2, round: 7, forMs: 50 });
});

test.each([
  ["no lease", {}, 0],
  ["a shorter lease", { readLease }, 50],
])("a node that restarts with %s keeps what it promised before", (_, options, promisesNowMs) => {
  const hardState = { view: view(2), votedFor: undefined, promisedMs: 1_000 };
  const bench = Bench.restored(b, ENTRIES, { ...options, hardState, durability: "durable" });
  expect(bench.tick(999)).toEqual([]);
  expect(bench.receive(c, requestVote(3, 2, 2))).toMatchObject([{ message: { granted: false } }]);
  expect(storedBy(bench)).toBeUndefined();
  bench.nowMs += 1;
  bench.receive(c, requestVote(3, 2, 2));
  expect(bench.persistAll()).toMatchObject([{ message: { granted: true } }]);
  expect(storedBy(bench)?.promisedMs).toBe(promisesNowMs);
});
