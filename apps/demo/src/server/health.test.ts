import { expect, test } from "vitest";
import type { LinkView, NodeView } from "./feed.js";
import { Health, healthOf } from "./health.js";

type Kind = "primary" | "backup" | "down" | "starting";

function cluster(kinds: readonly Kind[], cut: readonly (readonly [number, number])[] = []) {
  const nodes = kinds.map((kind, index): NodeView => {
    const isUp = kind === "primary" || kind === "backup";
    return {
      ...{ index, pid: null, id: null, isVoter: true, view: 2, lastSeqno: 0, committed: "0.0", channels: [] },
      ...{ apiUrl: "", dataDir: "", fault: null },
      process: isUp ? "up" : kind,
      phase: isUp ? "active" : "unknown",
      role: isUp ? kind : "none",
    };
  });
  const links: LinkView[] = [];
  for (const a of kinds.keys()) {
    for (let b = a + 1; b < kinds.length; b++) links.push({ a, b, cut: cut.some(([x, y]) => x === a && y === b) });
  }
  return { nodes, links };
}

test.each<[readonly Kind[], readonly (readonly [number, number])[], string, unknown]>([
  [["primary", "backup"], [], "good", null],
  [["backup", "down"], [], "bad", { type: "restart", node: 1 }],
  [["primary", "backup"], [[0, 1]], "bad", { type: "heal", a: 0, b: 1 }],
  [["backup", "starting"], [], "busy", null],
  [["backup", "backup", "down"], [], "busy", null],
  [["primary", "backup", "down"], [], "good", null],
  [["primary", "backup", "backup"], [[0, 1]], "good", null],
  [["primary", "backup", "down"], [[0, 1]], "bad", { type: "restart", node: 2 }],
])("%j with the cuts %j is %s", (kinds, cut, state, remedy) => {
  expect(healthOf(cluster(kinds, cut))).toMatchObject({ state, remedy });
});

test("a node that members have not trusted does not count", () => {
  const { nodes, links } = cluster(["primary", "backup", "down"]);
  const withJoiner = nodes.map((node) => ({ ...node, isVoter: node.index < 2 }));
  expect(healthOf({ nodes: withJoiner, links }).text).toBe("Writes commit: 2 of 2 nodes up");
});

test("the time of a state is when it began", () => {
  const health = new Health();
  const at = (kinds: readonly Kind[], nowMs: number) => health.look(cluster(kinds), nowMs).sinceMs;
  expect([at(["primary", "backup"], 1), at(["backup", "down"], 2), at(["down", "down"], 3)]).toEqual([1, 2, 2]);
  expect(at(["primary", "backup"], 4)).toBe(4);
});
