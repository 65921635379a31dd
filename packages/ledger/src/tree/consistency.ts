/**
 * Proves that one Merkle tree is the beginning of another (docs/spec/ledger.md §9.5).
 *
 * Nobody holds the whole tree. But each signature entry holds the leaves since the signature before
 * it, with their left siblings. That is enough for every subtree that ends among these leaves. So a
 * proof needs at most one signature entry for each level of the tree.
 */
import type { ConsistencyProof, ProofStep } from "@sealane/verify/parts";
import { concatBytes } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import type { MerkleTree, TreeSuite } from "./merkle-tree.js";

/** The leaves from `start` up to, but not including, `end`. */
interface Range {
  readonly start: number;
  readonly end: number;
}

/**
 * Makes the proof from `olderSize` leaves to `newerSize` leaves. It yields a size whenever it needs
 * a tree, and the sizes ascend. Answer with a tree that holds the last leaf of that size.
 * @throws {LedgerError} `bad-tree` if a tree does not hold that leaf.
 * @throws {RangeError} unless 0 < `olderSize` < `newerSize`.
 */
export function* consistencyProof(
  suite: TreeSuite,
  olderSize: number,
  newerSize: number,
): Generator<number, ConsistencyProof, MerkleTree> {
  if (!(Number.isSafeInteger(olderSize) && Number.isSafeInteger(newerSize) && 0 < olderSize && olderSize < newerSize))
    throw new RangeError(`no proof leads from ${olderSize} leaves to ${newerSize}`);
  const rights: (Range | undefined)[] = [];
  let [start, end] = [0, newerSize];
  while (end > olderSize) {
    let half = 1;
    while (2 * half < end - start) half *= 2;
    const split = start + half;
    rights.unshift(olderSize <= split ? { start: split, end } : undefined);
    if (olderSize <= split) end = split;
    else start = split;
  }

  let tree = yield olderSize;
  const { root: anchor, lefts } = subtree(suite, tree, { start, end });
  const path: ProofStep[] = [];
  for (const right of rights) {
    if (right === undefined) {
      path.push(...lefts.splice(0, 1));
      continue;
    }
    if (tree.size < right.end) tree = yield right.end;
    path.push({ right: subtree(suite, tree, right).root });
  }
  return { anchor, path };
}

/**
 * The proof that a tree continues the tree without its last leaf. It needs no other leaf.
 * @throws {LedgerError} `bad-tree` for a tree with one leaf.
 */
export function lastLeafProof(tree: MerkleTree): ConsistencyProof {
  const [first, ...lefts] = tree.path(tree.size - 1);
  if (first === undefined || !("left" in first)) throw new LedgerError("bad-tree", "the tree has only one leaf");
  return { anchor: first.left, path: [{ right: tree.leaf(tree.size - 1) }, ...lefts] };
}

/** The root of a subtree, and the left siblings above it in the tree that ends with it. */
function subtree(suite: TreeSuite, tree: MerkleTree, { start, end }: Range): { root: Uint8Array; lefts: ProofStep[] } {
  const last = end - 1;
  if (last < tree.first || last >= tree.size) throw new LedgerError("bad-tree", `the tree does not have leaf ${last}`);
  const lefts = tree.path(last, end);
  let root = tree.leaf(last);
  // The last leaf has one left sibling in the subtree for each 1-bit of its place in it.
  for (let place = last - start; place > 0; place = Math.floor(place / 2)) {
    const step = place % 2 === 1 ? lefts.shift() : undefined;
    if (step !== undefined && "left" in step) root = suite.sha256(concatBytes(step.left, root));
  }
  return { root, lefts };
}
