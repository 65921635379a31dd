import { expect, it } from "vitest";
import { lastHolderWarning, pastText } from "./past.js";

/** Each node by its first entry. A negative one is silent, and 0 has said nothing. */
const past = (...firsts: number[]) => ({
  nodes: firsts.map((first, index) => ({
    id: `node${index}`,
    holds: first === 0 ? null : { first: Math.abs(first), firstOnDisk: Math.abs(first) },
    answers: first > 0,
  })),
});

it.each([
  [[1, 1, 50], /^whole on 2 of 3 nodes$/],
  [[-1, 50, 70], /^NOT WHOLE: .* entries 1 to 49.*Start the node that has them$/],
  [[50, 70], /^NOT WHOLE: .* entries 1 to 49.*--archive/],
  [[0, 50], /^UNCLEAR/],
  [[0, 0], /^unknown$/],
])("the past of %j is only called whole if a node that answers has it", (firsts, text) => {
  expect(pastText(past(...firsts))).toMatch(text);
});

it("a lagging node does not count as whole", () => {
  const late = [{ id: "node0", entries: 9, gainPerSecond: 0 }];
  expect(pastText({ ...past(1, 1, 1), late })).toBe("whole on 2 of 3 nodes");
  expect(pastText({ ...past(1, 50), late })).toMatch(/^UNCLEAR/);
});

it.each([
  [[1, 1, 50], undefined],
  [[50, 50], undefined],
  [[1, -1, 50], /no other node that answers holds the entries 1 to 49\. The service refuses/],
  [[-1, 50], /no other node that answers holds the entries 1 to 49\..*Keep its directory/],
  [[0, 50], /may be the last one that holds the entries 1 to 49/],
])("the removal of the first of %j warns of what would be lost", (firsts, text) => {
  expect(lastHolderWarning(past(...firsts), "node0")).toEqual(text && expect.stringMatching(text));
});

it("a damaged node is neither whole nor a reason to let the last good one go", () => {
  const [good, other] = past(1, 1).nodes;
  const damaged = { ...other, holds: { ...other.holds, damaged: true } };
  expect(pastText({ nodes: [good, damaged] })).toMatch(/^DAMAGED on 1 node, and whole on 1 of 2/);
  expect(lastHolderWarning({ nodes: [{ ...good, answers: false }, damaged] }, "node0")).toMatch(/last good copy/);
  expect(lastHolderWarning({ nodes: [good, damaged] }, "node1")).toBeUndefined();
});

it("a past that is damaged and not whole says both", () => {
  const nodes = [{ id: "node0", holds: { first: 50, damaged: true }, answers: true }];
  expect(pastText({ nodes })).toMatch(/^NOT WHOLE.*--archive.*DAMAGED on 1 node/);
});
