import { NodeId } from "@sealane/wire";
import { type NodeState, standingOf } from "@sealane/wire/api";
import { expect, test } from "vitest";
import { Laggards } from "./laggards.js";

const [A, B] = ["a", "b"].map((digit) => NodeId.parse(digit.repeat(64))) as [NodeId, NodeId];

/** What the primary A of a service with two nodes knows of B. */
function stateOf(silentMs: number, role = "primary"): NodeState {
  const nodes = [A, B].map((id) => ({ id, status: "trusted", nodeAddress: "h:1", apiAddress: "h:2" }));
  const channels = [{ peer: B, silentMs }];
  // The other fields have no influence.
  return { nodeId: A, phase: "active", role, primary: A, nodes, channels } as unknown as NodeState;
}

test("says once that a node lags, with the distance and the cause, and once that it keeps up again", () => {
  const laggards = new Laggards(2);
  const look = (behind: number, state: NodeState) =>
    laggards.look(state, standingOf(state), new Map([[B, behind]])).map(({ fields }) => fields);
  expect(look(5_000, stateOf(10))).toEqual([]); // this may be a moment
  expect(look(9_000, stateOf(10))).toEqual([{ event: "lags", node: B, behind: 9_000, silent: false }]);
  expect(look(9_000, stateOf(10))).toEqual([]);
  expect(look(3, stateOf(10))).toEqual([{ event: "keeps-up", node: B }]);
  look(3, stateOf(5_000));
  expect(look(3, stateOf(6_000))).toEqual([{ event: "lags", node: B, behind: 3, silent: true }]);
  expect(look(0, stateOf(10, "backup"))).toEqual([]);
});

test("believes a primary that knows who is late, whatever the number of entries", () => {
  const state = stateOf(10);
  const look = (behind, late) => new Laggards(1).look(state, standingOf(state), new Map([[B, behind]]), late);
  expect(look(9_000, [])).toEqual([]);
  expect(look(50, [{ id: B, entries: 40, gainPerSecond: -3 }])[0].message).toContain(
    "lacks 40 entries, and falls behind by 3 a",
  );
});

test("names no distance for a silent node that lacks nothing", () => {
  const state = stateOf(6_000);
  const look = (behind) => new Laggards(1).look(state, standingOf(state), new Map([[B, behind]]))[0].message;
  expect(look(0)).not.toContain("lacks");
  expect(look(3)).toContain("It lacks at least 3 entries.");
});
