import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { hex } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { rootsOf } from "../../../verify/src/receipt/fold.js";
import { suite } from "../../test/fixture.js";
import { slowConsistency, slowRoot } from "../../test/reference/slow-tree.js";
import { consistencyProof, lastLeafProof } from "./consistency.js";
import { MerkleTree } from "./merkle-tree.js";

const VECTORS = join(SHARED, "witness", "ccf-consistency-proofs.json");

function treeOf(leaves: readonly Uint8Array[]): MerkleTree {
  const serialised = new Uint8Array(16 + 32 * leaves.length);
  new DataView(serialised.buffer).setBigUint64(0, BigInt(leaves.length));
  for (const [index, leaf] of leaves.entries()) serialised.set(leaf, 16 + 32 * index);
  return MerkleTree.deserialise(suite, serialised);
}

function numbered(count: number): Uint8Array[] {
  return Array.from({ length: count }, (_, index) => {
    const bytes = new Uint8Array(64);
    new DataView(bytes.buffer).setBigUint64(56, BigInt(index));
    return suite.sha256(bytes);
  });
}

function prove(older: number, newer: number, treeFor: (size: number) => MerkleTree) {
  const steps = consistencyProof(suite, older, newer);
  let step = steps.next();
  while (step.done !== true) step = steps.next(treeFor(step.value));
  return step.value;
}

test.skipIf(!existsSync(VECTORS))(
  "outside data: makes and verifies the published proofs of the profile for CCF",
  async () => {
    const { cases } = JSON.parse(readFileSync(VECTORS, "utf8"));
    expect(cases.length).toBeGreaterThan(0);
    for (const { m, n, anchor, path, olderRoot, newerRoot } of cases) {
      const proof = prove(m, n, () => treeOf(numbered(n)));
      const steps = proof.path.map((step) => ("left" in step ? [true, hex(step.left)] : [false, hex(step.right)]));
      expect([hex(proof.anchor), steps]).toEqual([anchor, path]);
      const { olderRoots, root } = await rootsOf(suite, { proofs: [proof], inclusions: [] });
      expect([...olderRoots, root].map(hex)).toEqual([olderRoot, newerRoot]);
    }
  },
);

test("the trees of a few signature entries give the proof that the whole tree gives", async () => {
  const all = numbered(400);
  const whole = treeOf(all);
  const gaps = fc.array(fc.oneof(fc.constant(1), fc.integer({ min: 1, max: 30 })), { minLength: 2, maxLength: 13 });
  await fc.assert(
    fc.property(gaps, fc.nat(), async (lengths, choice) => {
      const sizes = lengths.map((_, index) => lengths.slice(0, index + 1).reduce((sum, each) => sum + each));
      const [older = 0, newer = 0] = [sizes[choice % (sizes.length - 1)], sizes.at(-1)];
      let asked = 0;
      const signedTree = (size: number) => {
        asked += 1;
        const index = sizes.findIndex((each) => each >= size);
        return MerkleTree.deserialise(suite, whole.serialise(sizes[index - 1] ?? 0, sizes[index]));
      };
      const leaves = all.slice(0, newer);
      const proof = prove(older, newer, signedTree);
      expect(asked).toBeLessThanOrEqual(Math.ceil(Math.log2(newer)) + 1);
      expect(proof).toEqual(slowConsistency(leaves, older));
      expect(await rootsOf(suite, { proofs: [proof], inclusions: [] })).toEqual({
        olderRoots: [slowRoot(leaves.slice(0, older))],
        root: slowRoot(leaves),
      });
      expect(lastLeafProof(signedTree(newer))).toEqual(slowConsistency(leaves, newer - 1));
    }),
    { numRuns: 60 },
  );
});

test("refuses sizes without a proof, and a tree that lacks the leaf", () => {
  const tree = treeOf(numbered(9));
  expect(() => prove(0, 4, () => tree)).toThrow(RangeError);
  expect(() => prove(4, 4, () => tree)).toThrow(RangeError);
  tree.flush(5);
  expect(() => prove(4, 9, () => tree)).toThrow(expect.objectContaining({ code: "bad-tree" }));
});
