import { expect, it } from "vitest";
import { assertNotLastHolder } from "./last-holder.js";

/** Removes the first of three nodes, which begin with these entries. */
function removal(firsts, late) {
  const nodes = firsts.map((first, index) => ({ id: `node${index}`, holds: { first }, answers: true }));
  const holdings = { own: nodes[0].holds, state: () => ({ nodes, late: late?.map((id) => ({ id })) }) };
  return () => assertNotLastHolder("node0", holdings, () => "answers", 0);
}

it("a lagging node does not make the last holder of old entries removable", () => {
  expect(removal([1, 1, 50], [])).not.toThrow();
  expect(removal([1, 1, 1], ["node1"])).not.toThrow();
  expect(removal([1, 1, 50], ["node1"])).toThrow("Only this node holds the entries 1 to 49");
});

it("a new primary waits until it knows who is late, if a gap is possible", () => {
  expect(removal([1, 1, 1], undefined)).not.toThrow();
  expect(removal([1, 1, 50], undefined)).toThrow("are lagging, or have not said yet");
});
