/**
 * Special cases of elections: which answers count, and what remains after a change of role.
 */
import { type NodeId, seqno, view } from "@sealane/wire";
import { ELECTION_PRE_VOTE } from "@sealane/wire/messages";
import { describe, expect, test } from "vitest";
import { Replica } from "../src/index.js";
import {
  a,
  appendEntries,
  Bench,
  b,
  c,
  commits,
  d,
  e,
  entry,
  LIKE_CCF,
  log,
  requestVote,
  response,
  rollbacks,
} from "./support/bench.js";

const abc = [a, b, c];
const genesis = log("2 2s", abc);
const stranger = "z" as NodeId; // the core never parses an id

function candidate(): Bench {
  const node = Bench.restored(a, genesis, { commit: 2 });
  node.campaign();
  return node;
}

describe("votes", () => {
  test("a candidate of an older view gets no vote", () => {
    const node = Bench.restored(a, genesis, { commit: 2, hardState: { view: view(4), votedFor: undefined } });
    expect(node.receive(b, requestVote(3, 3, 9))).toEqual([
      { to: b, message: expect.objectContaining({ granted: false, view: 4 }) },
    ]);
    expect([node.replica.view, node.replica.votedFor]).toEqual([4, undefined]);
  });

  test("a denial does not count, and a vote of an older view neither", () => {
    const node = candidate();
    node.receive(b, node.voteResponse(false));
    node.receive(c, { ...node.voteResponse(), view: view(2) });
    expect([node.replica.role, node.replica.view]).toEqual(["candidate", 3]);
  });

  test("an answer of a later view ends the candidacy, even if it is a vote", () => {
    const node = candidate();
    node.receive(b, { ...node.voteResponse(), view: view(9) });
    expect([node.replica.role, node.replica.view, node.replica.votedFor]).toEqual(["backup", 9, undefined]);
  });

  test("the answer of an unknown node is ignored, even if its view is later", () => {
    const node = candidate();
    node.receive(stranger, { ...node.voteResponse(), view: view(9) });
    expect([node.replica.role, node.replica.view]).toEqual(["candidate", 3]);
  });

  test("a node reports a later view, even if nothing else changes", () => {
    const node = Bench.restored(a, genesis, { commit: 2 });
    const outputs = node.handle({ type: "message", from: b, message: requestVote(9, 0, 0) });
    expect(outputs).toContainEqual({ type: "role", role: "backup", view: 9, primary: undefined });
  });
});

describe("becoming primary and staying primary", () => {
  test("a node without a configuration does not start an election", () => {
    const node = new Bench(a);
    node.handle({ type: "start-ticking" });
    expect(node.tick(100_000)).toEqual([]);
    expect([node.replica.role, node.replica.view]).toEqual(["none", 0]);
  });

  test("a primary without a configuration does not step down, because it is about to write the first one", () => {
    const node = new Bench(a);
    node.handle({ type: "start" });
    node.tick(100);
    expect(node.replica.role).toBe("primary");
  });

  test("a new primary keeps its entries while none of them is signed", () => {
    const node = Bench.restored(a, log("2 2", [a]), { commit: 0 });
    expect(rollbacks(node.handle({ type: "start" }))).toEqual([]);
    expect([node.replica.role, node.replica.lastSeqno]).toEqual(["primary", 2]);
  });

  test("a former primary may truncate again in the next view", () => {
    const held = log("2 2s 3 3s 3", abc);
    const node = Bench.restored(b, held, { commit: 2, hardState: { view: view(4), votedFor: undefined } });
    const from = (message: ReturnType<typeof appendEntries>) =>
      rollbacks(node.handle({ type: "message", from: a, message: message[0], entries: message[1] }));
    expect(from(appendEntries(4, log("2 2s 3 3s 4"), 4, 5))).toEqual([4]);
    // first the unsigned entries, then the conflict
    expect(from(appendEntries(5, log("2 2s 5s"), 2, 3))).toEqual([4, 2]);
    expect(node.log).toBe("2 2 5");
  });

  test("a pre-vote candidate that hears from its primary may truncate again", () => {
    const held = log("2 2s 3 3s 3", abc);
    const hardState = { view: view(4), votedFor: undefined };
    const node = Bench.restored(b, held, { commit: 2, hardState, preVote: true });
    const from = (message: ReturnType<typeof appendEntries>) =>
      rollbacks(node.handle({ type: "message", from: a, message: message[0], entries: message[1] }));
    expect(from(appendEntries(4, log("2 2s 3 3s 4"), 4, 5))).toEqual([4]);
    node.campaign();
    expect(node.replica.role).toBe("pre-vote-candidate");
    expect(from(appendEntries(4, log("2 2s 4s"), 2, 3))).toEqual([2]);
  });

  test("a former primary commits nothing when its own entries become durable", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2, durability: "durable" });
    node.write({ isSignature: true });
    node.receive(b, node.ack(3));
    node.tick(100);
    expect(node.replica.role).toBe("backup");
    node.persistAll();
    expect([node.replica.commitSeqno, node.replica.durableSeqno]).toEqual([2, 3]);
  });

  test("a backup ignores answers that it should have got as primary", () => {
    const node = Bench.restored(a, genesis, { commit: 2 });
    node.receive(b, response(9, 2, false));
    expect([node.replica.role, node.replica.view]).toEqual(["backup", 2]);
  });

  test("a former primary sends no entries, and asks for no signature", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2, eagerSend: true });
    node.write({ isSignature: true });
    const replica = Bench.primary(a, genesis, [b], { commit: 2 });
    for (const each of [node, replica]) each.receive(b, response(9, 2, false));
    expect(node.handle({ type: "flush" })).toEqual([{ type: "wait", untilMs: expect.any(Number) }]);
    expect([node.replica.lastSeqno, replica.replica.shouldSign]).toEqual([3, false]);
  });
});

describe("the time of the first input", () => {
  const options = {
    ...LIKE_CCF,
    id: a,
    random: () => 25,
    durability: "ephemeral",
    electionTimeoutMs: 100,
    heartbeatMs: 10,
  } as const;
  const firstWait = (replica: Replica): number => {
    replica.handle({ type: "start-ticking" }, 1_000);
    for (let output = replica.pollOutput(); output !== undefined; output = replica.pollOutput()) {
      if (output.type === "wait") return output.untilMs;
    }
    throw new Error("every input ends with a wait");
  };
  const restoredIn = (of: number, nodes = abc) => ({
    hardState: { view: view(of), votedFor: undefined },
    viewHistory: [],
    lastSeqno: seqno(0),
    commitSeqno: seqno(0),
    signatures: [],
    configurations: [{ seqno: seqno(0), nodes }],
  });

  test("a new node waits for the whole timeout, and a restarted one for a random part of it", () => {
    expect(firstWait(new Replica({ ...options, restored: restoredIn(0) }))).toBe(1_100);
    expect(firstWait(new Replica({ ...options, restored: restoredIn(2) }))).toBe(1_075);
  });

  test("a restarted node that is alone does not wait", () => {
    expect(firstWait(new Replica({ ...options, restored: restoredIn(2, [a]) }))).toBe(1_000);
  });

  test("the timeout also counts from a time that was given to the constructor", () => {
    expect(firstWait(new Replica({ ...options, restored: restoredIn(2), nowMs: 990 }))).toBe(1_065);
  });

  test("a new node has no role, and has promised no primary its vote", () => {
    const replica = new Replica({ ...options, restored: restoredIn(0), readLease: { clockDriftMax: 0 } });
    expect(replica.role).toBe("none");
    replica.handle({ type: "message", from: b, message: requestVote(1, 0, 0) }, 1_000);
    expect(replica.votedFor).toBe(b);
  });
});

describe("receiving entries", () => {
  const held = log("2 2s 3 3s 3", abc);
  const backup = () => Bench.restored(b, held, { commit: 2 });

  test("a message that starts after the log is not acknowledged", () => {
    const [message] = appendEntries(3, held, 5, 5);
    const beyond = { ...message, prevSeqno: seqno(9), seqno: seqno(9), prevView: view(0), viewOfSeqno: view(0) };
    expect(backup().receive(a, beyond)).toEqual([]);
    expect(backup().receive(a, { ...beyond, seqno: seqno(10), viewOfSeqno: view(3) }, [entry(3, 10)])).toEqual([]);
  });

  test("entries that are all in the log already need not decode", () => {
    const [message] = appendEntries(3, held, 2, 5);
    expect(backup().receive(a, message, [])).toEqual([{ to: a, message: response(3, 5, true) }]);
  });

  test("each signature is committed before the next entry is appended", () => {
    const node = new Bench(b);
    const [message, entries] = appendEntries(2, log("2 2s 2 2s 2", abc), 0, 5, 4);
    const outputs = node.handle({ type: "message", from: a, message, entries });
    const order = outputs.flatMap((output) => {
      if (output.type === "append") return [output.entries.map((each) => each.seqno).join(" ")];
      return output.type === "commit" ? [`commit ${output.seqno}`] : [];
    });
    expect(order).toEqual(["1 2", "commit 2", "3 4", "commit 4", "5"]);
  });

  test("an entry with an empty configuration is refused", () => {
    const primary = Bench.primary(a, genesis, [b], { commit: 2 });
    expect(rollbacks(primary.write({ configuration: [] }))).toEqual([2]);
    const [message] = appendEntries(3, [...held, entry(3, 6)], 5, 6);
    const node = backup();
    expect(node.receive(a, message, [entry(3, 6, { configuration: [] })])).toEqual([
      { to: a, message: response(3, 5, false) },
    ]);
    expect(node.replica.configurations).toHaveLength(1);
  });
});

describe("progress of a peer", () => {
  test("a late acknowledgement does not lower what the peer is known to hold", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2 });
    node.write({}, {}, { isSignature: true });
    node.receive(b, node.ack(4));
    node.receive(b, node.ack(3));
    expect(node.replica.peers[0]).toMatchObject({ node: b, matchSeqno: 4 });
    node.receive(c, node.ack(5));
    expect(node.replica.commitSeqno).toBe(5);
  });

  test("without inFlightBytesMax an acknowledgement sends nothing", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2 });
    node.write({});
    expect(node.receive(b, node.ack(2))).toEqual([]);
  });

  test("with inFlightBytesMax each acknowledgement sends more entries", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2, inFlightBytesMax: 1_000 });
    node.receive(b, node.ack(2));
    node.write({});
    expect(node.receive(b, node.ack(2)).map(({ message }) => message)).toMatchObject([{ prevSeqno: 2, seqno: 3 }]);
  });

  test("a primary should sign until it appends a signature", () => {
    const node = Bench.primary(a, genesis, [b], { commit: 2 });
    node.write({});
    expect(node.replica.shouldSign).toBe(true);
  });

  test("the getters show uncommitted signatures, the view history and the members", () => {
    const { replica } = Bench.restored(a, [...log("2 2s 3s 3s", abc), entry(3, 5, { configuration: [c, d, e] })], {
      commit: 2,
    });
    expect(replica.committableSeqnos).toEqual([3, 4]);
    expect(replica.viewHistory).toEqual([
      { view: 2, seqno: 1 },
      { view: 3, seqno: 3 },
    ]);
    expect(replica.activeNodes).toEqual([a, b, c, d, e]);
  });
});

test("a pre-vote without answers is repeated in the same view", () => {
  const node = Bench.restored(a, genesis, { commit: 2, preVote: true });
  node.campaign();
  expect(node.campaign().map(({ message }) => message)).toEqual([
    requestVote(2, 2, 2, ELECTION_PRE_VOTE),
    requestVote(2, 2, 2, ELECTION_PRE_VOTE),
  ]);
  expect(commits(node.outputs)).toEqual([]);
});
