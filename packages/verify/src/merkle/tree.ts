/** The shape of Merkle proofs. */

export const DIGEST_BYTES = 32;

/** One step of a path from a leaf to the root: the sibling, and on which side it is. */
export type ProofStep = { readonly left: Uint8Array } | { readonly right: Uint8Array };

export interface ConsistencyProof {
  /** The root of the last complete subtree of the older tree. 32 bytes. */
  readonly anchor: Uint8Array;
  /** From the anchor to the newer root. The left siblings alone lead to the older root. */
  readonly path: readonly ProofStep[];
}
