import type { NodeId } from "@sealane/wire";
import { expect, it } from "vitest";
import { pairOf, World } from "../../../../test/core/governance-world.js";
import { SINGLE, serviceFormats } from "../../../base/tables.js";
import { livenessAfter } from "./living-majority.js";

const refused = (code: string): unknown => expect.objectContaining({ code });

function withThird(): { readonly world: World; readonly third: NodeId } {
  const world = pairOf();
  const third = world.join("b");
  world.vote("trust-node", third, 0, 1);
  world.takesPart(third);
  return { world, third };
}

it("a removal is judged by the nodes that answer at its last signature", () => {
  const { world, third } = withThird();
  world.liveness.set(third, "silent");
  const remove = (member: number) => () => world.vote("remove-node", world.first.id, member);
  expect(remove(0)()).toBe(false);
  expect(remove(1)).toThrow(refused("conflict"));
  world.liveness.set(third, "unclear");
  expect(remove(1)).toThrow(refused("overloaded"));
  world.liveness.clear();
  expect(remove(1)()).toBe(true);
});

it("a node that the majority needs cannot become a spare", () => {
  const { world, third } = withThird();
  world.liveness.set(third, "silent");
  const nodeId = world.configured.find((id) => id !== third && id !== world.first.id) ?? third;
  expect(() => world.vote("trust-spare", nodeId, 0, 1)).toThrow(refused("conflict"));
  expect(world.vote("trust-spare", third, 0, 1)).toBe(true);
});

it.each(["silent", "unclear"] as const)("a node that is %s can be removed", (liveness) => {
  const { world, third } = withThird();
  world.liveness.set(third, liveness);
  expect(world.vote("remove-node", third, 0, 1)).toBe(true);
});

it("in formats 1, where a trusted node counts at once, the majority must not need one that is gone", () => {
  const world = new World();
  world.change((tx) => tx.map(serviceFormats).delete(SINGLE));
  const id = world.join("a");
  world.vote("trust-node", id, 0);
  world.joiners.handleTick(3_600_000);
  expect(() => world.vote("trust-node", id, 1)).toThrow(refused("conflict"));
});

it("a new primary does not take a node for alive only because it has just begun to wait for it", () => {
  expect([livenessAfter(3, 3, 100), livenessAfter(4_000, 3, 100), livenessAfter(7_000, 3_000, 100)]).toEqual([
    "answers",
    "unclear",
    "silent",
  ]);
});
