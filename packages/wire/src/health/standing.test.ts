import { expect, test } from "vitest";
import { type NodeState, parseNodeState } from "../api/state.js";
import { soundnessOf } from "./soundness.js";
import { missingText, standingOf } from "./standing.js";

const [A, B, C] = ["a", "b", "c"].map((digit) => digit.repeat(64)) as [string, string, string];

/**
 * Node A of a service of three.
 * @param silence - The time since it heard from B and from C, in ms.
 */
function stateOf(role: string, primary: string | null, ...silence: (number | null)[]): NodeState {
  const channel = { state: "ESTABLISHED", open: true, version: 2, keyAgeMs: 9, sent: 1, received: 1, recordsLeft: 1 };
  return parseNodeState({
    ...{ nodeId: A, phase: "active", role, view: 2, lastSeqno: 9, committed: "2.9", primary, uptimeMs: 60_000 },
    snapshots: { last: 0, problem: null },
    channels: [B, C].map((peer, index) => ({
      ...{ ...channel, peer, lastError: null, exchanges: 1 },
      silentMs: silence[index] ?? null,
    })),
    nodes: [A, B, C].map((id) => ({ id, status: "trusted", nodeAddress: "h:1", apiAddress: "h:2" })),
  });
}

test.each([
  ["a primary that hears from a majority", stateOf("primary", A, 80, 60_000), [C]],
  ["a backup that hears from the primary", stateOf("backup", B, 80, null), []],
])("%s says that the service can commit", (_, state, missing) => {
  const standing = standingOf(state);
  expect(standing).toMatchObject({ canCommit: true, reason: "can commit" });
  expect(standing.missing.map(({ id }) => id)).toEqual(missing);
});

test.each([
  ["a candidate", stateOf("candidate", null, 12_345, null)],
  ["a primary that has not noticed it yet", stateOf("primary", A, 12_345, null)],
  ["a backup that lost its primary", stateOf("backup", B, 12_345, null)],
])("without a quorum, %s says so, and who is missing since when", (_, state) => {
  const { canCommit, reason, missing } = standingOf(state);
  expect(canCommit).toBe(false);
  expect(reason).toBe("no quorum: 1 of 3 nodes connected. Writes need 2");
  expect(missing.map(missingText)).toEqual([`${B} at h:1, silent for 12 s`, `${C} at h:1, never heard`]);
});

test("a silent spare is missing, but not needed for a quorum", () => {
  const state = stateOf("primary", A, 12_345, 80);
  const nodes = state.nodes.map((node) => (node.id === B ? { ...node, spare: true as const } : node));
  const { canCommit, missing } = standingOf({ ...state, nodes });
  expect(canCommit).toBe(true);
  expect(missing.map(missingText)).toEqual([`${B} at h:1, silent for 12 s, a spare`]);
  expect(standingOf({ ...stateOf("primary", A, 12_345, 12_345), nodes }).reason).toContain("1 of 2 nodes");
});

test("with a quorum but no primary, the nodes are choosing one", () => {
  const { canCommit, reason } = standingOf(stateOf("candidate", null, 10, 20));
  expect(canCommit).toBe(false);
  expect(reason).toContain("choosing one");
});

test("without a primary, a node with a gap says why the choice may take long", () => {
  expect(standingOf({ ...stateOf("candidate", null, 10), gap: true }).reason).toContain("may have lost entries");
});

test.each([
  [[B, C], "writes wait for a lagging node: 1 of 3 nodes keeps up. Writes need 2"],
  [["d".repeat(64)], "writes wait for nodes that are being added or removed"],
])("nodes that answer but confirm nothing let no write commit", (waitsFor, reason) => {
  for (const state of [stateOf("primary", A, 80, 80), stateOf("backup", B, 80)])
    expect(standingOf({ ...state, waitsFor })).toMatchObject({ canCommit: false, reason });
});

test("a node that is not active yet does not know", () => {
  const { canCommit, reason } = standingOf({ ...stateOf("none", null), phase: "pending" });
  expect(canCommit).toBe(false);
  expect(reason).toBe("unknown, because this node is pending");
});

test.each([
  ["a backup with another application", B, { canLead: false }, true, "can commit, but only 2 of 3 nodes can lead"],
  ["a backup that lacks a migration", B, { migrations: 0 }, true, "can commit, but only 2 of 3 nodes can lead"],
  ["such a primary", A, { canLead: false }, false, expect.stringContaining("of the primary does not fit")],
])("%s leaves the service unhealthy", (_, unfit, says, canCommit, reason) => {
  const nodes = [A, B, C].map((id) => ({ id, release: { migrations: 1, ...(id === unfit && says) } }));
  const soundness = soundnessOf(stateOf("primary", A, 80, 80), [], { nodes, application: { migrations: 1 } });
  expect(soundness).toMatchObject({ canCommit, isHealthy: false, reason });
});
