import type { NodeState } from "@sealane/wire/api";
import { expect, test } from "vitest";
import { folderHealthOf } from "./folder-health.js";
import { healthOf, type Seen, STALLED_MS } from "./health.js";

const IDS = ["a", "b", "c"];

/** @param silent - The nodes that this one does not hear. */
function state(nodeId: string, more: object = {}, silent = ""): NodeState {
  const fields = {
    ...{ nodeId, phase: "active", role: nodeId === "a" ? "primary" : "backup", primary: "a", view: 2 },
    ...{ lastSeqno: 9, committed: "2.9", uptimeMs: 1, snapshots: { last: 0, problem: null } },
    nodes: IDS.map((id) => ({ id, status: "trusted", apiAddress: id, nodeAddress: id })),
    channels: IDS.map((peer) => ({ peer, silentMs: silent.includes(peer) ? 9_000 : 10 })),
    ...more,
  };
  return fields as unknown as NodeState; // it has all that `healthOf` reads
}

const a = state("a");
const b = state("b");
const c = state("c");
const full = (id: string) => state(id, { disk: "full" });
/** @param more - What the node `c` reports. */
const pastWith = (more: object, ids = IDS) => ({
  nodes: ids.map((id) => ({ id, holds: { first: 1, ...(id === "c" && more) }, answers: true })),
});
const repaired = (count: number) => ({ repairs: Array(count).fill({ what: "a\nb", atMs: Date.now() }) });
const alone = state("c", { role: "candidate", primary: null }, "ab");

test.each<[string, Seen["states"], Partial<Seen>, string, string]>([
  ["all is well", [c, b, a], {}, "good", "primary backup backup"],
  ["a node is down", [b, state("a", {}, "c")], {}, "warn", "primary backup down"],
  ["a node is cut off", [state("a", {}, "c"), b, alone], {}, "warn", "primary backup cut off"],
  ["only the primary is in reach", [a], {}, "good", "primary backup backup"],
  ["only a backup is in reach", [b], {}, "good", "primary backup no answer"],
  ["two nodes are down", [alone], { isConfirmed: false }, "bad", "no answer no answer candidate"],
  ["no majority confirms the primary", [a, b, c], { isConfirmed: false }, "bad", "primary backup backup"],
  ["the disks of a majority are full", [a, full("b"), full("c")], {}, "bad", "primary backup backup"],
  ["the primary's disk is low", [state("a", { disk: "low" }), b, c], {}, "bad", "primary backup backup"],
  [
    "a migration has failed",
    [a, b, c],
    { upgrade: { nodes: [], application: { failure: "no" } } },
    "bad",
    "primary backup backup",
  ],
  ["entries wait", [a, b, c], { stalledMs: STALLED_MS }, "bad", "primary backup backup"],
  [
    "an old primary still answers",
    [a, state("b", { role: "primary", primary: "b", view: 3 }, "a"), c],
    {},
    "warn",
    "cut off primary backup",
  ],
])("%s", (_, states, more, expected, roles) => {
  const health = healthOf({ states, isConfirmed: true, stalledMs: 0, upgrade: undefined, ...more });
  expect([health.state, health.nodes.map(({ role }) => role).join(" ")]).toEqual([expected, roles]);
  expect(health.text).toBe(expected === "bad" ? "Writes do not commit" : "Writes commit");
});

test.each([
  [[1, 1, 40], []],
  [[1, 20, 40], [/^Only the node at a has the entries 1 to 19/]],
  [[20, 20, 40], [/^No node that answers has the entries before 20/]],
])("nodes that hold the entries from %j on", (firsts, warnings) => {
  const nodes = firsts.map((first, at) => ({ id: IDS[at], holds: { first, firstOnDisk: first }, answers: true }));
  const health = healthOf({ states: [a, b, c], isConfirmed: true, stalledMs: 0, upgrade: undefined, past: { nodes } });
  expect(health.nodes.map(({ firstSeqno }) => firstSeqno)).toEqual(firsts);
  expect(health.warnings).toEqual(warnings.map((warning) => expect.stringMatching(warning)));
});

test.each([[[a, b, c]], [[b]]])("a node with a damaged file is never green: %#", (states) => {
  const nodes = IDS.map((id) => ({ id, holds: { first: 1, damaged: id === "c" }, answers: true }));
  const health = healthOf({ states, isConfirmed: true, stalledMs: 0, upgrade: undefined, past: { nodes } });
  expect([health.state, health.nodes[2].state]).toEqual(["warn", "warn"]);
  expect(health.nodes[2].note).toContain("damaged");
});

test.each([
  [[a, b, c], "warn", "3 of 3 nodes are up, but 1 is lagging. If one more fails, writes wait."],
  [[b], "warn", "3 of 3 nodes are up, but 1 is lagging. If one more fails, writes wait."],
  [[state("a", {}, "b"), c], "bad", "Writes wait for a lagging node: 1 of 3 nodes keeps up. Writes need 2."],
])("a lagging node is no node to spare: %#", (states, expected, detail) => {
  const late = [{ id: "c", entries: 70, gainPerSecond: 5 }];
  const health = healthOf({ states, isConfirmed: true, stalledMs: 0, upgrade: undefined, late });
  expect(health).toMatchObject({ state: expected, detail });
  expect(health.nodes[2]).toMatchObject({
    state: "warn",
    note: expect.stringContaining("70 entries, and catches up by 5"),
  });
});

test.each([
  ["takes writes", "good", {}, {}],
  ["disk is full", "bad", { disk: "full" }, {}],
  ["disk is nearly full", "bad", { disk: "low" }, {}],
  ["cannot read", "bad", {}, { isConfirmed: false }],
  ["waited for 10 s", "bad", {}, { stalledMs: STALLED_MS }],
  ["no currency", "bad", {}, { upgrade: { application: { failure: "no currency" } } }],
  ["snapshot failed: EIO", "warn", { snapshots: { problem: "EIO" } }, {}],
  ["the entries 5 to 9", "warn", {}, { past: pastWith({ damaged: true, missing: [{ first: 5, last: 9 }] }, ["c"]) }],
  ["Replace its disk", "warn", {}, { past: pastWith(repaired(3), ["c"]) }],
  ["takes writes", "good", {}, { past: pastWith(repaired(2), ["c"]) }],
  ["entries before 20", "warn", {}, { past: { nodes: [{ id: "a", holds: { first: 20 }, answers: true }] } }],
])("a folder says %j, and names no cluster", (words, expected, own, more) => {
  const health = folderHealthOf({ states: [state("a", own)], isConfirmed: true, stalledMs: 0, ...more }, []);
  const said = [health.text, health.detail, ...health.warnings].join(" ");
  expect(health).toMatchObject({ state: expected, nodes: [] });
  expect(said).toContain(words);
  expect(said).not.toMatch(/node|primary|majority/i);
});

test.each([
  [2, "good", null],
  [3, "warn", "It has needed 3 repairs in the last 7 days. Replace its disk."],
])("a node with %d recent repairs shows the last one, and is %s", (count, state, note) => {
  const past = pastWith({ ...repaired(count), scrubbedMs: 7 });
  const health = healthOf({ states: [a, b, c], isConfirmed: true, stalledMs: 0, past });
  expect(health.state).toBe(state);
  expect(health.nodes[2]).toMatchObject({ state, note, upkeep: { scrubbedMs: 7, repair: { what: "a\\u000ab" } } });
});

test("a node that waits for a repair says so, also if no other node answers", () => {
  const waiting = state("c", { phase: "pending", gap: true, role: "none", primary: null, nodes: [], channels: [] });
  const words = expect.stringContaining("waits for other nodes to repair its files");
  const { nodes } = healthOf({ states: [state("a", {}, "c"), b, waiting], isConfirmed: true, stalledMs: 0 });
  expect(nodes[2]).toMatchObject({ state: "bad", role: "damaged", note: words });
  expect(healthOf({ states: [waiting], isConfirmed: false })).toMatchObject({ state: "bad", detail: words });
});

test("the last good copy is named if all other nodes are damaged", () => {
  const nodes = IDS.map((id) => ({ id, holds: { first: 1, damaged: id !== "c" }, answers: true }));
  const { warnings } = healthOf({ states: [a, b, c], isConfirmed: true, stalledMs: 0, past: { nodes } });
  expect(warnings).toEqual([expect.stringMatching(/at c may have the last good copy of the entries 1 to 9/)]);
});

test.each([
  [{ first: 1, damaged: true }, "damaged"],
  [{ first: 20 }, "oldest entries"],
])("the headline follows the weakest part, also if a spare holds %j", (holds, words) => {
  const primary = state("a", { nodes: a.nodes.map((node) => ({ ...node, spare: node.id === "c" })) });
  const nodes = IDS.map((id) => ({ id, holds: id === "c" ? holds : { first: holds.first }, answers: true }));
  const health = healthOf({ states: [primary, b, c], isConfirmed: true, stalledMs: 0, past: { nodes } });
  expect(health).toMatchObject({ state: "warn", detail: expect.stringContaining(words) });
});
