import * as fc from "fast-check";
import { expect, test } from "vitest";
import { consistencyClimb, Frontier, foldConsistency, foldPath, inclusionClimb, rootOf, subtreesOf } from "./tree.js";

/** With this rule a root spells its tree, so two roots are equal only if their shapes are. */
const join = (left, right) => `(${left} ${right})`;
const leavesOf = (size) => Array.from({ length: size }, (_, index) => `${index}`);
const pathOf = (leaves, { siblings }) =>
  siblings.map(({ start, end, isLeft }) => ({ [isLeft ? "left" : "right"]: rootOf(join, leaves, start, end) }));
/** A size, and an index below it. */
const places = fc.integer({ min: 1, max: 70 }).chain((size) => fc.tuple(fc.constant(size), fc.nat(size - 1)));

test("the tree of seven leaves is that of RFC 9162 §2.1.5", () => {
  expect(rootOf(join, leavesOf(7))).toBe("(((0 1) (2 3)) ((4 5) 6))");
  expect(() => rootOf(join, [])).toThrow(RangeError);
});

test("inclusion proofs and consistency proofs lead to the roots", async () => {
  const property = fc.property(places, ([size, index]) => {
    const leaves = leavesOf(size);
    const newer = rootOf(join, leaves);
    expect(foldPath(join, leaves[index], pathOf(leaves, inclusionClimb(index, size)))).toBe(newer);
    const climb = consistencyClimb(index + 1, size);
    const proof = { anchor: rootOf(join, leaves, climb.from.start, climb.from.end), path: pathOf(leaves, climb) };
    expect(foldConsistency(join, proof)).toEqual({ older: rootOf(join, leaves, 0, index + 1), newer });
  });
  await fc.assert(property);
});

test("a frontier gets the root from one leaf and the subtrees around it, and refuses one more or less", async () => {
  const property = fc.property(places, ([size, index]) => {
    const leaves = leavesOf(size);
    const cover = (from, to) => subtreesOf(from, to).map(({ start, end }) => rootOf(join, leaves, start, end));
    const tree = new Frontier(join);
    expect(tree.skipTo(index, [...cover(0, index), "more"])).toBe(false);
    expect(tree.skipTo(index, cover(0, index))).toBe(true);
    tree.push(leaves[index]);
    expect(tree.skipTo(index, [])).toBe(false);
    expect(tree.skipTo(size, cover(index + 1, size))).toBe(true);
    expect(tree.root()).toBe(rootOf(join, leaves));
  });
  await fc.assert(property);
});

test("sizes may pass 2^32", () => {
  const size = 2 ** 40 + 1;
  expect(inclusionClimb(size - 1, size).siblings).toEqual([{ start: 0, end: 2 ** 40, isLeft: true }]);
});
