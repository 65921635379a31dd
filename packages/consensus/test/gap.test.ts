/** Nodes that may have lost acknowledged entries (docs/spec/consensus.md §9.11). */
import { ELECTION_PRE_VOTE, ELECTION_REGULAR } from "@sealane/wire/messages";
import { describe, expect, test } from "vitest";
import { a, appendEntries, Bench, b, c, d, e, HEARTBEAT_MS, log, requestVote, response } from "./support/bench.js";

const NONCE = 7;
const ENTRIES = log("2 2s 2 2s 2 2s", [a, b, c]);
const UNKNOWN = { view: 0, seqno: 0 };

/** Node `a` restarts in view 2 with these entries. */
function withGap(entries, had = UNKNOWN, options = {}) {
  const hardState = { view: 2, votedFor: undefined, gap: { view: 2, had } };
  return Bench.restored(a, entries, { hardState, random: () => NONCE, ...options });
}

function hasEnded({ outputs }: Bench): boolean {
  return outputs.some((output) => output.type === "persist" && output.hardState && !("gap" in output.hardState));
}

describe("a voter with a gap", () => {
  test.each([ELECTION_PRE_VOTE, ELECTION_REGULAR])("marks what it grants: election %d", (election) => {
    const answerTo = (last) => {
      const voter = withGap(ENTRIES.slice(0, 2), { view: 2, seqno: 6 });
      const [{ message }] = voter.receive(b, requestVote(3, 2, last, election));
      return [message.granted, message.gap];
    };
    expect([0, 4, 6].map(answerTo)).toEqual([
      [false, undefined],
      [true, "known"],
      [true, "possible"],
    ]);
  });
});

describe("a candidate", () => {
  /** Each letter is a vote: `w` for a whole node, `p` or `k` for a mark. The first is its own. */
  test.each([
    [2, "wk", true],
    [2, "kw", true],
    [2, "pp", true],
    [2, "pk", false],
    [3, "ww", true],
    [3, "wp", false],
    [3, "pw", false],
    [3, "kww", true],
    [3, "wpp", true],
    [3, "wpk", false],
    [3, "kpp", false],
    [4, "wwk", true],
    [4, "wpp", false],
    [5, "wwpp", false],
    [5, "wwkw", true],
    [5, "ppppp", true],
  ])("among %d nodes with the votes %s wins: %s", (count, [own, ...votes], wins) => {
    const nodes = [a, b, c, d, e].slice(0, count);
    const entries = log("2 2s", nodes);
    const node =
      own === "w" ? Bench.restored(a, entries) : withGap(entries, own === "k" ? { view: 2, seqno: 4 } : UNKNOWN);
    node.campaign();
    for (const [index, vote] of votes.entries())
      node.receive(nodes[index + 1], { ...node.voteResponse(), gap: { p: "possible", k: "known" }[vote] });
    expect(node.replica.role).toBe(wins ? "primary" : "candidate");
    if (own !== "w") expect(hasEnded(node)).toBe(wins);
  });

  test("that is alone wins at once, unless it knows of lost entries, which may name others", () => {
    const torn = withGap(log("2 2s", [a]));
    torn.tick(0);
    expect([torn.replica.role, hasEnded(torn)]).toEqual(["primary", true]);
    const cut = withGap(log("2 2s", [a]), { view: 2, seqno: 4 });
    cut.campaign();
    expect([cut.replica.role, cut.replica.view]).toEqual(["backup", 2]);
  });
});

describe("a gap", () => {
  const DURABLE = { durability: "durable" };
  function filling(node, prev, to, fill) {
    const [message, entries] = appendEntries(2, ENTRIES, prev, to);
    return node.receive(b, { ...message, fill }, entries);
  }

  test("is announced in each answer, until all that the primary had is durable", () => {
    const node = withGap([], UNKNOWN, DURABLE);
    const fill = { nonce: NONCE, seqno: 6 };
    expect(filling(node, 6, 6)).toMatchObject([{ message: { success: false, gapNonce: NONCE } }]);
    filling(node, 0, 4, fill);
    expect(node.persistAll()).toMatchObject([{ message: { success: true, gapNonce: NONCE } }]);
    filling(node, 4, 6, fill);
    expect(hasEnded(node)).toBe(false);
    node.persistAll();
    expect(hasEnded(node)).toBe(true);
    node.persistAll();
    expect(filling(node, 6, 6, fill)[0].message).toEqual(response(2, 6, true));
  });

  test("stays after a late message, and after an answer to an earlier start", () => {
    const node = withGap([]);
    filling(node, 0, 2);
    filling(node, 2, 4, { nonce: NONCE + 1, seqno: 4 });
    expect(hasEnded(node)).toBe(false);
  });

  test("stays while the log is long enough, but not yet compared with that of the primary", () => {
    const node = withGap(ENTRIES);
    filling(node, 2, 2, { nonce: NONCE, seqno: 6 });
    expect(hasEnded(node)).toBe(false);
  });

  test("ends with a durable entry of a later view, but not with the view alone", () => {
    const node = withGap([], UNKNOWN, DURABLE);
    const entries = log("2 2s 3s", [a, b, c]);
    node.receive(b, ...appendEntries(3, entries, 0, 2));
    node.persistAll();
    node.receive(b, ...appendEntries(3, entries, 2, 3));
    expect(hasEnded(node)).toBe(false);
    node.persistAll();
    expect(hasEnded(node)).toBe(true);
  });
});

describe("a primary", () => {
  const toB = (messages) => messages.filter(({ to }) => to === b).map(({ message }) => message);

  test("names the end of its log when it heard of a gap, until the peer has none", () => {
    const node = Bench.primary(a, ENTRIES, [c]);
    node.receive(b, { ...node.ack(6), gapNonce: NONCE });
    node.write({ isSignature: true });
    node.receive(b, { ...node.ack(6), gapNonce: NONCE });
    expect(toB(node.tick(HEARTBEAT_MS))).toMatchObject([{ fill: { nonce: NONCE, seqno: 6 } }]);
    node.receive(b, { ...node.ack(6), gapNonce: NONCE + 1 });
    expect(toB(node.tick(HEARTBEAT_MS))).toMatchObject([{ fill: { nonce: NONCE + 1, seqno: 7 } }]);
    node.receive(b, node.ack(7));
    expect(toB(node.tick(HEARTBEAT_MS))[0]).not.toHaveProperty("fill");
  });

  test.each([
    ["with windows", { inFlightBytesMax: 1_000 }, {}, 2],
    ["if the peer has a gap", {}, { gapNonce: NONCE }, 2],
    ["not by CCF's rules", {}, {}, 6],
  ])("goes back below what a peer has acknowledged: %s", (_, options, more, expected) => {
    const node = Bench.primary(a, ENTRIES, [c], { commit: 6, ...options });
    node.receive(b, node.ack(6));
    node.receive(b, { ...response(3, 2, false), ...more });
    expect(node.replica.peers[0]).toMatchObject({ node: b, matchSeqno: expected, sentSeqno: expected });
  });
});
