/** Evidence of a crash, and stalls of the node itself (docs/spec/consensus.md §9.2 and §9.10). */
import { fieldsOf, type NodeId } from "@sealane/wire";
import { ELECTION_PRE_VOTE, ELECTION_REGULAR, type ElectionType } from "@sealane/wire/messages";
import { describe, expect, it } from "vitest";
import type { ReplicaOptions } from "../src/index.js";
import { a, appendEntries, Bench, b, c, log, requestVote } from "./support/bench.js";

const ENTRIES = log("2 2s", [a, b, c]);
const HEARTBEAT = appendEntries(2, ENTRIES, 2, 2, 2);
/** A turn is 20 ms, and a promise lasts for 5,000. */
const OPTIONS = { preVote: true, leaderStickiness: true, electionTimeoutMs: 10_000, heartbeatMs: 100, commit: 2 };
const LEASE = { readLease: { clockDriftMax: 0 } };

/** A backup that has just heard from the primary `a`. */
function backup(id: NodeId, options: Partial<ReplicaOptions> = {}): Bench {
  const bench = Bench.restored(id, ENTRIES, { ...OPTIONS, ...options });
  bench.receive(a, ...HEARTBEAT);
  return bench;
}

function bereaved(id: NodeId, options: Partial<ReplicaOptions> = {}): Bench {
  const bench = backup(id, options);
  bench.handle({ type: "peer-down", node: a });
  return bench;
}

/** Gives each tick that the replica wants. @returns the times at which it has sent something. */
function requestTimes(bench: Bench, untilMs: number): number[] {
  const times: number[] = [];
  for (let ticks = 0; ticks < 1_000; ticks++) {
    const wait = bench.outputs.at(-1);
    if (wait?.type !== "wait" || wait.untilMs > untilMs) return times;
    if (bench.tick(wait.untilMs - bench.nowMs).length > 0) times.push(bench.nowMs);
  }
  throw new Error("the replica never rests");
}

function grants(bench: Bench, to: NodeId, election: ElectionType = ELECTION_PRE_VOTE): boolean {
  const view = election === ELECTION_PRE_VOTE ? 2 : 3;
  return fieldsOf(bench.receive(to, requestVote(view, 2, 2, election))[0]?.message).granted === true;
}

describe("a backup with evidence of a crash", () => {
  it("asks for pre-votes in its turn, and again after longer and longer pauses", () => {
    expect(requestTimes(bereaved(b), 300)).toEqual([0, 40, 120, 280]);
    expect(requestTimes(bereaved(c), 300)).toEqual([20, 60, 140, 300]);
  });

  it("grants pre-votes, which a backup without evidence refuses", () => {
    expect([grants(bereaved(c), b), grants(backup(c), b)]).toEqual([true, false]);
  });

  it("forgets the evidence with the next message of the primary", () => {
    const bench = bereaved(b);
    bench.tick(0);
    bench.receive(a, ...HEARTBEAT);
    expect([grants(bench, c), requestTimes(bench, 4_000)]).toEqual([false, []]);
  });

  it("forgets the evidence when it becomes primary", () => {
    const bench = bereaved(b);
    bench.tick(0);
    bench.receive(c, bench.voteResponse(true, ELECTION_PRE_VOTE));
    bench.receive(c, bench.voteResponse());
    expect(bench.replica.role).toBe("primary");
    expect(bench.receive(c, requestVote(3, 2, 2, ELECTION_PRE_VOTE))).toMatchObject([{ message: { granted: false } }]);
  });

  it("leaves time for the election of a node to which it has granted a pre-vote", () => {
    const bench = bereaved(c);
    grants(bench, b);
    expect(requestTimes(bench, 220)).toEqual([220]);
  });

  it("leaves time for its own election, and tries again if that fails", () => {
    const bench = bereaved(b);
    bench.tick(0);
    bench.receive(c, bench.voteResponse(true, ELECTION_PRE_VOTE));
    expect(requestTimes(bench, 200)).toEqual([200]);
  });

  it("gives way to a lower id when two requests cross", () => {
    const first = bereaved(b);
    const second = bereaved(c);
    for (const [bench, other] of [[first, c] as const, [second, b] as const]) {
      bench.tick(20);
      expect(grants(bench, other)).toBe(true);
      bench.receive(other, bench.voteResponse(true, ELECTION_PRE_VOTE));
    }
    expect([first.replica.role, second.replica.role]).toEqual(["candidate", "backup"]);
  });

  it("keeps the promise behind a lease, as a voter and as a candidate", () => {
    const bench = bereaved(b, LEASE);
    expect([grants(bench, c), grants(bench, c, ELECTION_REGULAR)]).toEqual([false, false]);
    expect(requestTimes(bench, 5_000)).toEqual([5_000]);
  });
});

describe("a report that a node is down changes nothing", () => {
  it("if that node is not the primary", () => {
    const bench = backup(b);
    bench.handle({ type: "peer-down", node: c });
    expect([bench.replica.primary, grants(bench, c), requestTimes(bench, 4_000)]).toEqual([a, false, []]);
  });

  it.each([{ preVote: false }, { leaderStickiness: false }])("with the option %o", (options) => {
    expect(requestTimes(bereaved(b, options), 4_000)).toEqual([]);
  });
});

describe("with skipsStalls", () => {
  const skipsStalls = true;

  it("a backup counts a stall as two heartbeats", () => {
    const bench = backup(b, { skipsStalls });
    expect(bench.tick(60_000)).toEqual([]);
    expect(requestTimes(bench, 70_000)).toEqual([69_800]);
  });

  it("a primary sends heartbeats after a stall, and steps down only for the time that it ran", () => {
    const bench = Bench.primary(a, ENTRIES, [b], { commit: 2 });
    const skipping = Bench.restored(a, ENTRIES, { skipsStalls, patienceMs: 300, commit: 2 });
    while (skipping.replica.role !== "candidate") skipping.tick(10);
    skipping.receive(b, skipping.voteResponse());
    for (const each of [bench, skipping]) expect(each.tick(60_000)).toHaveLength(2);
    expect([bench.replica.role, skipping.replica.role]).toEqual(["backup", "primary"]);
    for (let ranMs = 20; ranMs < 290; ranMs += 10) skipping.tick(10);
    expect(skipping.replica.role).toBe("primary");
    skipping.tick(10);
    expect(skipping.replica.role).toBe("backup");
  });
});
