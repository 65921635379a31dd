/**
 * What messages with very high views can do, if somebody has stolen the key of a node
 * (docs/spec/consensus.md §9.5).
 */
import { VIEW_MAX, view } from "@sealane/wire";
import { type ConsensusMessage, ELECTION_PRE_VOTE } from "@sealane/wire/messages";
import { describe, expect, test } from "vitest";
import { FREE_VIEWS, STEP_MS, STEPS_MAX } from "../src/timing/view-allowance.js";
import { a, appendEntries, Bench, b, c, log, requestVote, response } from "./support/bench.js";

const held = log("2 2s 3 3s", [a, b, c]);
const backup = (in_ = 3) =>
  Bench.restored(a, held, { commit: 2, hardState: { view: view(in_), votedFor: undefined }, leaderStickiness: true });
const primary = () => Bench.primary(a, held, [b], { commit: 2 });
const candidate = () => {
  const node = backup();
  node.campaign();
  return node;
};
const heartbeat = (of: number): ConsensusMessage => appendEntries(of, held, 4, 4)[0];
/** The highest view that one message can make a replica enter, if it has all its steps. */
const REACH = FREE_VIEWS + STEPS_MAX;

describe("one message with the highest view", () => {
  const jumps: readonly (readonly [string, () => Bench, (node: Bench) => ConsensusMessage])[] = [
    ["a vote request, to a backup", backup, () => requestVote(VIEW_MAX, 3, 4)],
    ["a vote request, to a primary", primary, () => requestVote(VIEW_MAX, 3, 4)],
    ["a pre-vote request", backup, () => requestVote(VIEW_MAX, 3, 4, ELECTION_PRE_VOTE)],
    ["append-entries, to a backup", backup, () => heartbeat(VIEW_MAX)],
    ["append-entries, to a primary", primary, () => heartbeat(VIEW_MAX)],
    ["an answer to append-entries", primary, () => response(VIEW_MAX, 4, false)],
    ["an answer to a vote request", candidate, (node) => ({ ...node.voteResponse(), view: view(VIEW_MAX) })],
  ];
  test.each(jumps)("%s, changes nothing, and the node can still become primary", (_, start, jump) => {
    const node = start();
    const { view: before, role } = node.replica;
    const message = jump(node);
    expect(node.receive(c, message)).toEqual([]);
    expect(node.outputs).toContainEqual({ type: "view-refused", from: c, view: VIEW_MAX });
    expect([node.replica.view, node.replica.role]).toEqual([before, role]);
    while (node.replica.role !== "primary") {
      node.campaign();
      node.receive(b, node.voteResponse());
    }
    expect(node.replica.view).toBeLessThanOrEqual(before + 1);
  });
});

describe("a later view", () => {
  test("is accepted at once up to view 65,536", () => {
    const node = backup();
    node.receive(b, heartbeat(FREE_VIEWS));
    expect([node.replica.view, node.replica.primary]).toEqual([FREE_VIEWS, b]);
  });

  test("is accepted above that only as far as there are steps left", () => {
    const node = backup();
    node.receive(c, requestVote(REACH + 1, 0, 0));
    expect(node.replica.view).toBe(3);
    node.receive(c, requestVote(REACH, 0, 0));
    expect(node.replica.view).toBe(REACH);
    node.receive(c, requestVote(REACH + 1, 0, 0));
    expect(node.replica.view).toBe(REACH);
  });

  test("uses up one step in five seconds, even during a flood of messages", () => {
    const node = backup();
    const endMs = 3_600_000;
    for (; node.nowMs <= endMs; node.nowMs += STEP_MS / 4) {
      for (const ahead of [VIEW_MAX, REACH, node.replica.view + 2, node.replica.view + 1]) {
        node.receive(c, requestVote(ahead, 0, 0));
      }
    }
    expect(node.replica.view).toBe(REACH + endMs / STEP_MS);
  });

  test("makes the next election wait if there are no steps left", () => {
    const node = backup();
    node.receive(c, requestVote(REACH, 0, 0));
    node.campaign();
    node.receive(b, node.voteResponse(true, ELECTION_PRE_VOTE));
    expect([node.replica.role, node.replica.view]).toEqual(["pre-vote-candidate", REACH]);
    expect(node.receive(c, { type: "propose-request-vote", view: node.replica.view })).toEqual([]);
    node.nowMs = STEP_MS;
    node.receive(b, node.voteResponse(true, ELECTION_PRE_VOTE));
    expect([node.replica.role, node.replica.view]).toEqual(["candidate", REACH + 1]);
  });

  test("gets no pre-vote from a node that could not enter it", () => {
    const node = backup();
    node.receive(c, requestVote(REACH, 0, 0));
    const answers = [0, STEP_MS - 1, STEP_MS].map((atMs) => {
      node.nowMs = atMs;
      return node.receive(b, requestVote(REACH, 3, 4, ELECTION_PRE_VOTE))[0]?.message;
    });
    expect(answers).toMatchObject([{ granted: false }, { granted: false }, { granted: true }]);
  });

  test("stays after a restart, which gives no new steps", () => {
    const far = 1_000_000_000;
    const node = backup(far);
    node.receive(b, heartbeat(far + 1));
    expect([node.replica.view, node.replica.primary]).toEqual([far, undefined]);
    node.nowMs = STEP_MS;
    node.receive(b, heartbeat(far + 1));
    expect([node.replica.view, node.replica.primary]).toEqual([far + 1, b]);
    node.nowMs = 2 * STEP_MS;
    node.campaign();
    node.receive(b, node.voteResponse(true, ELECTION_PRE_VOTE));
    node.receive(b, node.voteResponse());
    expect([node.replica.role, node.replica.view]).toEqual(["primary", far + 2]);
  });

  test("can be reached by a node that was away, after one step for each view", () => {
    const node = backup(FREE_VIEWS);
    const behind = 3 * STEPS_MAX;
    for (; node.replica.view === FREE_VIEWS; node.nowMs += STEP_MS) node.receive(b, heartbeat(FREE_VIEWS + behind));
    expect([node.replica.view, node.replica.primary]).toEqual([FREE_VIEWS + behind, b]);
    expect(node.nowMs).toBe((behind - STEPS_MAX + 1) * STEP_MS);
  });

  test("is never further away than the steps of one day", () => {
    const node = backup(FREE_VIEWS);
    const aDay = 86_400_000 / STEP_MS;
    for (; node.nowMs < 3 * 86_400_000; node.nowMs += STEPS_MAX * STEP_MS - 1) node.receive(c, heartbeat(VIEW_MAX));
    node.receive(c, heartbeat(FREE_VIEWS + aDay + 1));
    expect(node.replica.view).toBe(FREE_VIEWS);
    node.receive(c, heartbeat(FREE_VIEWS + aDay));
    expect(node.replica.view).toBe(FREE_VIEWS + aDay);
  });

  test("gives no extra steps if views are refused only now and then", () => {
    const node = backup(FREE_VIEWS);
    for (; node.nowMs < 1_000 * STEP_MS; node.nowMs += STEPS_MAX * STEP_MS) node.receive(c, heartbeat(VIEW_MAX));
    node.receive(c, heartbeat(FREE_VIEWS + STEPS_MAX + 1));
    expect(node.replica.view).toBe(FREE_VIEWS);
  });
});

test("a request for a vote that is refused because of a primary does not raise the view", () => {
  const node = backup();
  node.receive(b, heartbeat(3));
  node.receive(c, requestVote(9, 3, 4, ELECTION_PRE_VOTE));
  expect([node.replica.view, node.replica.primary]).toEqual([3, b]);
});
