import { type NodeId, seqno, view } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { type Output, type ReadRefusal, Replica, replayLog } from "../src/index.js";
import { READS_MAX } from "../src/reads.js";
import {
  a,
  appendEntries,
  Bench,
  b,
  c,
  d,
  ELECTION_TIMEOUT_MS,
  e,
  HEARTBEAT_MS,
  LIKE_CCF,
  log,
  requestVote,
  response,
  sent,
} from "./support/bench.js";

const genesis = log("2 2s", [a, b, c]);

/**
 * A primary of view 3 that has committed its first signature, at 3. Node b holds it, and c does
 * not.
 */
function leading(options: Parameters<typeof Bench.primary>[3] = {}): Bench {
  const node = Bench.primary(a, genesis, [b], { commit: 2, ...options });
  node.write({ isSignature: true });
  node.receive(b, node.ack(3));
  expect(node.replica.commitSeqno).toBe(3);
  return node;
}

/** Answers to reads: each token with its seqno, or with the reason for a refusal. */
function answers(outputs: readonly Output[]): readonly (readonly [number, number | ReadRefusal])[] {
  return outputs.flatMap((output): [number, number | ReadRefusal][] => {
    if (output.type === "read-ready") return [[output.token, output.seqno]];
    return output.type === "read-refused" ? [[output.token, output.reason]] : [];
  });
}

const read = (node: Bench, token: number) => answers(node.handle({ type: "read", token }));
/** The round that these outputs ask the peers to confirm. */
const roundsIn = (outputs: readonly Output[]) =>
  sent(outputs).map(({ to, message }) => [to, "round" in message ? message.round : undefined]);
/** Node `from` acknowledges the heartbeat of a round, or one without a round. */
function confirm(node: Bench, from: NodeId, round?: number, at: number = node.replica.lastSeqno) {
  const message = { ...node.ack(at), ...(round !== undefined && { round }) };
  return answers(node.handle({ type: "message", from, message }));
}

describe("a read waits for proof that this node is still primary", () => {
  test("a round begins at once, asks every peer, and appends nothing", () => {
    const node = leading();
    const outputs = node.handle({ type: "read", token: 1 });
    expect(roundsIn(outputs)).toEqual([
      [b, 1],
      [c, 1],
    ]);
    expect(answers(outputs)).toEqual([]);
    expect(confirm(node, b, 1)).toEqual([[1, 3]]);
    expect([node.replica.shouldSign, node.replica.lastSeqno]).toEqual([false, 3]);
  });

  test("a backup returns the round of a message that it acknowledges", () => {
    const node = Bench.restored(b, genesis, { commit: 2 });
    const [message] = appendEntries(2, genesis, 2, 2);
    expect(node.receive(a, { ...message, round: 7 })[0]?.message).toMatchObject({ success: true, round: 7 });
    expect(node.receive(a, message)[0]?.message).not.toHaveProperty("round");
    // The entry before the message is missing here.
    expect(node.receive(a, { ...message, seqno: seqno(9), prevSeqno: seqno(9), round: 8 })[0]?.message).toEqual(
      response(2, 2, false),
    );
  });

  test("an acknowledgement that may be older than the read proves nothing", () => {
    const node = leading();
    expect(confirm(node, b)).toEqual([]);
    read(node, 1);
    expect(confirm(node, b)).toEqual([]);
    expect(confirm(node, b, 1)).toEqual([[1, 3]]);
    read(node, 2);
    for (const peer of [b, c]) expect(confirm(node, peer, 1)).toEqual([]);
    expect(confirm(node, c, 2)).toEqual([[2, 3]]);
  });

  test("reads that arrive while a round is under way share the next one", () => {
    const node = leading();
    read(node, 1);
    for (const token of [2, 3]) expect(roundsIn(node.handle({ type: "read", token }))).toEqual([]);
    const outputs = node.handle({ type: "message", from: b, message: { ...node.ack(3), round: 1 } });
    expect([answers(outputs), roundsIn(outputs)]).toEqual([
      [[1, 3]],
      [
        [b, 2],
        [c, 2],
      ],
    ]);
    expect(confirm(node, c, 1)).toEqual([]);
    expect(confirm(node, c, 2)).toEqual([
      [2, 3],
      [3, 3],
    ]);
  });

  test("with eagerSend, all reads of a turn share a round, which travels with new entries", () => {
    const node = leading({ eagerSend: true });
    for (const token of [1, 2, 3]) expect(roundsIn(node.handle({ type: "read", token }))).toEqual([]);
    node.write({ isSignature: true });
    const messages = sent(node.handle({ type: "flush" })).map(({ message }) => message);
    expect(messages).toEqual([b, c].map(() => expect.objectContaining({ round: 1, seqno: 4 })));
    expect(sent(node.handle({ type: "flush" }))).toEqual([]);
    expect(confirm(node, b, 1)).toHaveLength(3);
  });

  test("the next heartbeat repeats a question that was lost", () => {
    const node = leading();
    read(node, 1);
    node.nowMs += HEARTBEAT_MS;
    expect(roundsIn(node.handle({ type: "tick" }))).toEqual([
      [b, 1],
      [c, 1],
    ]);
    expect(confirm(node, c, 1)).toEqual([[1, 3]]);
  });

  test("an acknowledgement that another one overtook still counts", () => {
    const node = leading();
    read(node, 1);
    expect(confirm(node, b, 1, 2)).toEqual([[1, 3]]);
  });

  test("a read does not wait for the primary's own disk", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2, durability: "durable" });
    node.write({ isSignature: true });
    node.persistAll();
    node.receive(b, node.ack(3));
    node.write({});
    read(node, 1);
    expect(confirm(node, b, 1)).toEqual([[1, 3]]);
  });

  test("forged answers prove nothing: a NACK, a later round, an unknown node, an entry that does not exist", () => {
    const node = leading();
    read(node, 1);
    const nack = { ...response(3, 3, false), round: 1 };
    expect(answers(node.handle({ type: "message", from: b, message: nack }))).toEqual([]);
    for (const round of [0, 1.5, 2, Number.MAX_SAFE_INTEGER]) expect(confirm(node, b, round)).toEqual([]);
    expect(confirm(node, d, 1)).toEqual([]);
    expect(confirm(node, b, 1, 4)).toEqual([]);
    read(node, 2);
    expect(confirm(node, b, 1)).toEqual([[1, 3]]);
    expect(confirm(node, c, 1)).toEqual([]); // nobody has confirmed round 2 yet
  });

  test("one answer that is repeated counts once", () => {
    const node = Bench.primary(a, log("2 2s", [a, b, c, d, e]), [b, c], { commit: 2 });
    node.write({ isSignature: true });
    for (const peer of [b, c]) node.receive(peer, node.ack(3));
    read(node, 1);
    for (let times = 0; times < 3; times++) expect(confirm(node, b, 1)).toEqual([]);
    expect(confirm(node, e, 1)).toEqual([[1, 3]]);
  });

  test("answers of an older view prove nothing, although rounds start again with each view", () => {
    const node = leading();
    read(node, 1);
    const late = { ...node.ack(3), round: 1 };
    expect(confirm(node, b, 1)).toEqual([[1, 3]]);
    node.receive(b, requestVote(4, 3, 3));
    node.nowMs += ELECTION_TIMEOUT_MS;
    node.campaign();
    node.receive(c, node.voteResponse());
    node.write({ isSignature: true });
    node.receive(c, node.ack(4));
    expect([node.replica.role, node.replica.view, node.replica.commitSeqno]).toEqual(["primary", 5, 4]);
    expect(roundsIn(node.handle({ type: "read", token: 2 }))[0]).toEqual([b, 1]);
    expect(answers(node.handle({ type: "message", from: b, message: late }))).toEqual([]);
    expect(confirm(node, b, 1)).toEqual([[2, 4]]);
  });

  test("a read needs a majority of every active configuration", () => {
    const node = leading();
    node.write({ configuration: [a, d, e] });
    read(node, 1);
    expect(confirm(node, b, 1)).toEqual([]);
    expect(confirm(node, d, 1, 0)).toEqual([[1, 3]]);
  });

  test("a configuration that comes during a round needs its majority too", () => {
    const node = leading();
    read(node, 1);
    node.write({ configuration: [a, d, e] });
    expect(confirm(node, b, 1)).toEqual([]);
    node.nowMs += HEARTBEAT_MS;
    expect(roundsIn(node.handle({ type: "tick" })).map(([to]) => to)).toEqual([b, c, d, e]);
    expect(confirm(node, d, 1, 0)).toEqual([[1, 3]]);
  });

  test("a primary outside the configuration does not count itself", () => {
    const node = leading();
    node.write({ configuration: [b, c] });
    read(node, 1);
    expect(confirm(node, b, 1)).toEqual([]);
    expect(confirm(node, c, 1)).toEqual([[1, 3]]);
  });

  test("a single node needs no answer", () => {
    const node = Bench.primary(a, log("2 2s", [a]), [], { commit: 2 });
    expect(read(node, 1)).toEqual([]); // nothing of this view is committed yet
    expect(answers(node.write({ isSignature: true }))).toEqual([[1, 3]]);
    expect(read(node, 2)).toEqual([[2, 3]]);
  });
});

test("a new primary answers reads only after it has committed an entry of its own view", () => {
  const node = Bench.primary(a, log("2 2s 2 2s", [a, b, c]), [b], { commit: 2 });
  read(node, 1);
  expect(confirm(node, b, 1)).toEqual([]);
  node.write({}, { isSignature: true });
  // can be elected without the signature, but that does not commit 4
  expect(confirm(node, b, 1, 5)).toEqual([]);
  expect(confirm(node, b, 1, 6)).toEqual([[1, 6]]);
});

describe("reads that cannot be answered are refused", () => {
  test("on a backup", () => {
    expect(read(Bench.restored(a, genesis, { commit: 2 }), 7)).toEqual([[7, "not-primary"]]);
  });

  test("when the primary hears of a later view", () => {
    const node = leading();
    read(node, 1);
    read(node, 2);
    expect(answers(node.handle({ type: "message", from: b, message: response(9, 0, true) }))).toEqual([
      [1, "primary-changed"],
      [2, "primary-changed"],
    ]);
  });

  test("when a single node becomes primary of the next view within one input", () => {
    const node = Bench.primary(a, log("2 2s", [a]), [], { commit: 2 });
    expect(read(node, 1)).toEqual([]);
    const message = { type: "propose-request-vote", view: node.replica.view } as const;
    expect(answers(node.handle({ type: "message", from: b, message }))).toEqual([[1, "primary-changed"]]);
    expect([node.replica.role, node.replica.view]).toEqual(["primary", 4]);
  });

  test("when the primary steps down without a majority", () => {
    const node = leading();
    read(node, 1);
    node.nowMs += 100;
    expect(answers(node.handle({ type: "tick" }))).toEqual([[1, "primary-changed"]]);
  });

  test("even if the node becomes primary again", () => {
    const node = leading();
    read(node, 1);
    node.receive(b, requestVote(4, 3, 3));
    node.receive(b, ...appendEntries(4, log("2 2s 3s"), 3, 3));
    node.campaign();
    node.receive(c, node.voteResponse());
    node.write({ isSignature: true });
    expect([node.replica.role, confirm(node, b, 1)]).toEqual(["primary", []]);
  });

  test("when too many are waiting", () => {
    const node = leading();
    for (let token = 1; token <= READS_MAX; token++) node.replica.handle({ type: "read", token }, node.nowMs);
    while (node.replica.pollOutput() !== undefined);
    expect(read(node, 0)).toEqual([[0, "too-many"]]);
    const ready = [...confirm(node, b, 1), ...confirm(node, b, 2)];
    expect([ready.length, ready.at(-1)]).toEqual([READS_MAX, [READS_MAX, 3]]);
  });
});

describe("readLease", () => {
  const lease = { readLease: { clockDriftMax: 0 }, electionTimeoutMs: 100 };

  /** The peer promises more than this node's own options allow, so only those limit the lease. */
  function confirmWithPromise(node: Bench, from: NodeId, round: number) {
    node.handle({ type: "promise", from, promise: { view: node.replica.view, round, forMs: 1_000 } });
    return confirm(node, from, round);
  }

  test("after a round was confirmed, reads are answered at once until the lease ends", () => {
    const node = leading(lease);
    const startedMs = node.nowMs;
    expect(read(node, 1)).toEqual([]);
    node.nowMs += 30; // the lease counts from the question, not from the answer
    expect(confirmWithPromise(node, b, 1)).toEqual([[1, 3]]);
    node.nowMs = startedMs + 49;
    expect(read(node, 2)).toEqual([[2, 3]]);
    node.nowMs = startedMs + 50;
    expect(read(node, 3)).toEqual([]);
    expect(confirmWithPromise(node, b, 1)).toEqual([]);
    expect(confirmWithPromise(node, b, 2)).toEqual([[3, 3]]);
    expect(read(node, 4)).toEqual([[4, 3]]);
  });

  test("a new view begins without a lease", () => {
    const node = leading(lease);
    read(node, 1);
    confirmWithPromise(node, b, 1);
    node.receive(b, response(4, 3, false));
    node.campaign();
    node.receive(c, node.voteResponse());
    node.write({ isSignature: true });
    node.receive(c, node.ack(4));
    expect([node.replica.role, node.replica.commitSeqno, read(node, 2)]).toEqual(["primary", 4, []]);
  });

  test("the lease is shorter if clocks may differ", () => {
    const node = leading({ ...lease, readLease: { clockDriftMax: 0.1 } });
    read(node, 1);
    confirmWithPromise(node, b, 1);
    node.nowMs += 40; // 50 · 0.9 / 1.1 = 40.9
    expect(read(node, 2)).toEqual([[2, 3]]);
    node.nowMs += 1;
    expect(read(node, 3)).toEqual([]);
    expect(() => new Bench(a, { readLease: { clockDriftMax: 1 } })).toThrow();
  });

  test("a node that hears from a primary does not vote, and does not enter the candidate's view", () => {
    const node = Bench.restored(a, genesis, { commit: 2, ...lease, nowMs: -1_000 });
    node.receive(b, ...appendEntries(2, genesis, 2, 2));
    node.nowMs = 49;
    expect(node.receive(c, requestVote(9, 2, 2))[0]?.message).toMatchObject({ granted: false, view: 2 });
    node.nowMs = 50;
    expect(node.receive(c, requestVote(9, 2, 2))[0]?.message).toMatchObject({ granted: true, view: 9 });
  });

  test("a primary does not vote either, but follows a later view in an answer", () => {
    const node = leading(lease);
    expect(node.receive(c, requestVote(9, 9, 9))[0]?.message).toMatchObject({ granted: false, view: 3 });
    node.receive(c, response(9, 2, false));
    expect([node.replica.role, node.replica.view]).toEqual(["backup", 9]);
  });

  test("a restarted node keeps the promise that it may have made", () => {
    const node = Bench.restored(a, genesis, { commit: 2, ...lease });
    expect(node.receive(c, requestVote(9, 2, 2))[0]?.message).toMatchObject({ granted: false });
    node.nowMs = 50;
    expect(node.receive(c, requestVote(9, 2, 2))[0]?.message).toMatchObject({ granted: true });
  });

  test("a restarted node also keeps it if the first input tells the time", () => {
    const hardState = { view: view(2), votedFor: undefined };
    const restored = replayLog({ id: a, hardState, commitSeqno: seqno(2), entries: genesis });
    const replica = new Replica({
      ...LIKE_CCF,
      id: a,
      random: () => 0,
      durability: "durable",
      heartbeatMs: 10,
      restored,
      ...lease,
    });
    const granted = (nowMs: number) => {
      replica.handle({ type: "message", from: c, message: requestVote(9, 2, 2) }, nowMs);
      const view = replica.view;
      while (replica.pollOutput() !== undefined);
      return view === 9;
    };
    expect([granted(1_000), granted(1_049), granted(1_050)]).toEqual([false, false, true]);
  });
});

describe("leaderStickiness", () => {
  const preVote = requestVote(2, 2, 2, 0);

  test("a backup refuses pre-votes while it hears from a primary, and grants them afterwards", () => {
    const node = Bench.restored(a, genesis, { commit: 2, leaderStickiness: true });
    // it has not heard from a primary yet
    expect(node.receive(c, preVote)[0]?.message).toMatchObject({ granted: true });
    node.receive(b, ...appendEntries(2, genesis, 2, 2));
    node.nowMs = 49;
    expect(node.receive(c, preVote)[0]?.message).toMatchObject({ granted: false });
    node.nowMs = 50;
    expect(node.receive(c, preVote)[0]?.message).toMatchObject({ granted: true });
  });

  test("a refused pre-vote of a later view has no effect", () => {
    const node = Bench.restored(a, genesis, { commit: 2, leaderStickiness: true });
    node.receive(b, ...appendEntries(2, genesis, 2, 2));
    expect(node.receive(c, requestVote(9, 2, 2, 0))[0]?.message).toMatchObject({ granted: false, view: 2 });
    expect([node.replica.view, node.replica.primary]).toEqual([2, b]);
  });

  test("a primary refuses pre-votes too, but regular votes are not affected", () => {
    const node = leading({ leaderStickiness: true });
    expect(node.receive(c, requestVote(9, 9, 9, 0))[0]?.message).toMatchObject({ granted: false, view: 3 });
    expect(node.replica.role).toBe("primary");
    expect(node.receive(c, requestVote(9, 9, 9))[0]?.message).toMatchObject({ granted: true, view: 9 });
  });
});
