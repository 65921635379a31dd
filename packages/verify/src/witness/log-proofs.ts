/**
 * Checks the inclusion proofs and consistency proofs of the witnessed log (docs/spec/witnesses.md
 * §1). They are bare lists of hashes. The sizes of the trees say on which side each one stands.
 */
import { equalBytes } from "@sealane/wire";
import { logJoin } from "../merkle/hash-rules.js";
import {
  type Climb,
  consistencyClimb,
  foldConsistency,
  foldPath,
  inclusionClimb,
  type ProofStep,
} from "../merkle/tree.js";

export interface TreeHead {
  readonly size: number;
  readonly root: Uint8Array;
}

export function isIncluded(tree: TreeHead, index: number, leafHash: Uint8Array, path: readonly Uint8Array[]): boolean {
  return index < tree.size && leadsTo(tree.root, inclusionClimb(index, tree.size), leafHash, path);
}

/** Whether the proof shows that `newer` begins with all leaves of `older`. */
export function isConsistent(older: TreeHead, newer: TreeHead, proof: readonly Uint8Array[]): boolean {
  if (older.size > newer.size) return false;
  if (older.size === newer.size) return proof.length === 0 && equalBytes(older.root, newer.root);
  if (older.size === 0) return proof.length === 0;
  const climb = consistencyClimb(older.size, newer.size);
  // A proof leaves out the first node if that is the older root.
  const [anchor, ...hashes] = climb.from.start === 0 ? [older.root, ...proof] : proof;
  if (anchor === undefined || hashes.length !== climb.siblings.length) return false;
  const roots = foldConsistency(logJoin, { anchor, path: stepsOf(climb, hashes) });
  return equalBytes(roots.older, older.root) && equalBytes(roots.newer, newer.root);
}

/** Whether `path` has exactly one hash for each sibling, and leads from `hash` to `root`. */
export function leadsTo(root: Uint8Array, climb: Climb, hash: Uint8Array, path: readonly Uint8Array[]): boolean {
  return path.length === climb.siblings.length && equalBytes(foldPath(logJoin, hash, stepsOf(climb, path)), root);
}

function stepsOf({ siblings }: Climb, hashes: readonly Uint8Array[]): ProofStep[] {
  return hashes.map((hash, index) => (siblings[index]?.isLeft ? { left: hash } : { right: hash }));
}
