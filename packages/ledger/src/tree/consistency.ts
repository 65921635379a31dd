/**
 * Proves that one Merkle tree is the beginning of another (docs/spec/ledger.md §9.5).
 *
 * Nobody holds the whole tree. But each signature entry holds the leaves since the signature before
 * it, with their left siblings. That is enough for every subtree that ends among these leaves. So a
 * proof needs at most one signature entry for each level of the tree.
 */
import type { ConsistencyProof, ProofStep } from "@sealane/verify/parts";
import { consistencyClimb, foldPath, inclusionClimb, type LeafRange, ledgerJoin } from "@sealane/verify/parts";
import { LedgerError } from "../errors.js";
import type { MerkleTree, TreeSuite } from "./merkle-tree.js";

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
  const { from, siblings } = consistencyClimb(olderSize, newerSize);
  let tree = yield olderSize;
  const { root: anchor, lefts } = subtree(suite, tree, from);
  const path: ProofStep[] = [];
  for (const sibling of siblings) {
    if (sibling.isLeft) {
      path.push(...lefts.splice(0, 1));
      continue;
    }
    if (tree.size < sibling.end) tree = yield sibling.end;
    path.push({ right: subtree(suite, tree, sibling).root });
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
function subtree(
  suite: TreeSuite,
  tree: MerkleTree,
  { start, end }: LeafRange,
): { root: Uint8Array; lefts: ProofStep[] } {
  const last = end - 1;
  if (last < tree.first || last >= tree.size) throw new LedgerError("bad-tree", `the tree does not have leaf ${last}`);
  const lefts = tree.path(last, end);
  const inside = lefts.splice(0, inclusionClimb(last - start, end - start).siblings.length);
  return { root: foldPath(ledgerJoin(suite), tree.leaf(last), inside), lefts };
}
