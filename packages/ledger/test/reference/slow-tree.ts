/**
 * The Merkle tree written as simply as possible. It computes every level from all leaves
 * (docs/spec/ledger.md §6.2 and §9.2).
 */
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { ProofStep } from "@sealane/verify/parts";

function parents(level: readonly Uint8Array[]): Uint8Array[] {
  const next: Uint8Array[] = [];
  for (let index = 0; index < level.length; index += 2) {
    const [left, right] = level.slice(index, index + 2);
    if (left !== undefined) next.push(right === undefined ? left : suite.sha256(left, right));
  }
  return next;
}

export function slowRoot(leaves: readonly Uint8Array[]): Uint8Array {
  let level = [...leaves];
  while (level.length > 1) level = parents(level);
  return level[0] ?? new Uint8Array();
}

export function slowPath(leaves: readonly Uint8Array[], index: number): ProofStep[] {
  const steps: ProofStep[] = [];
  let level = [...leaves];
  let node = index;
  while (level.length > 1) {
    const sibling = level[node % 2 === 1 ? node - 1 : node + 1];
    if (sibling !== undefined) steps.push(node % 2 === 1 ? { left: sibling } : { right: sibling });
    level = parents(level);
    node = Math.floor(node / 2);
  }
  return steps;
}

/** Computes the root from a leaf and its path. */
export function foldPath(leaf: Uint8Array, path: readonly ProofStep[]): Uint8Array {
  return path.reduce(
    (hash, step) => ("left" in step ? suite.sha256(step.left, hash) : suite.sha256(hash, step.right)),
    leaf,
  );
}

/** Proves that the first `older` leaves begin all `leaves` (docs/spec/ledger.md §9.5). */
export function slowConsistency(
  leaves: readonly Uint8Array[],
  older: number,
): { anchor: Uint8Array; path: ProofStep[] } {
  if (older === leaves.length) return { anchor: slowRoot(leaves), path: [] };
  const split = 2 ** Math.ceil(Math.log2(leaves.length) - 1);
  const [left, right] = [leaves.slice(0, split), leaves.slice(split)];
  const { anchor, path } = older <= split ? slowConsistency(left, older) : slowConsistency(right, older - split);
  return { anchor, path: [...path, older <= split ? { right: slowRoot(right) } : { left: slowRoot(left) }] };
}
