/**
 * Computes the root of a tree from some of its leaves, from left to right (docs/spec/proofs.md §3).
 * Hashes stand for the leaves between them. Their number and their places follow from the indexes,
 * so each leaf is proven at its index. Memory grows with the height of the tree only.
 */
import { concatBytes } from "@sealane/wire";
import type { ReceiptCrypto } from "../receipt/receipt-crypto.js";
import { falseProof } from "./errors.js";

export interface Subtree {
  readonly from: number;
  /** A power of two that divides `from`. */
  readonly leaves: number;
}

/** Covers the leaves from `from` to before `to` with as few complete subtrees as possible. */
export function subtreesOf(from: number, to: number): Subtree[] {
  const subtrees: Subtree[] = [];
  for (let at = from; at < to; ) {
    let leaves = 1;
    while (at % (2 * leaves) === 0 && at + 2 * leaves <= to) leaves *= 2;
    subtrees.push({ from: at, leaves });
    at += leaves;
  }
  return subtrees;
}

export class Frontier {
  readonly #crypto: Pick<ReceiptCrypto, "sha256">;
  /** Invariant: the subtrees get smaller towards the end, and cover `#size` leaves. */
  readonly #subtrees: { readonly leaves: number; readonly hash: Uint8Array }[] = [];
  #size = 0;

  constructor(crypto: Pick<ReceiptCrypto, "sha256">) {
    this.#crypto = crypto;
  }

  /** The index of the next leaf. */
  get size(): number {
    return this.#size;
  }

  /** @throws {ReceiptError} `false-proof` unless the hashes cover just the leaves before `to`. */
  async skip(to: number, hashes: readonly Uint8Array[]): Promise<void> {
    const subtrees = subtreesOf(this.#size, to);
    if (to < this.#size || subtrees.length !== hashes.length) throw falseProof("its hashes do not fit their places");
    for (const [index, hash] of hashes.entries()) await this.push(hash, subtrees[index]?.leaves);
  }

  async push(added: Uint8Array, addedLeaves = 1): Promise<void> {
    this.#size += addedLeaves;
    let [hash, leaves] = [added, addedLeaves];
    for (let left = this.#subtrees.at(-1); left?.leaves === leaves; left = this.#subtrees.at(-1)) {
      this.#subtrees.pop();
      hash = await this.#crypto.sha256(concatBytes(left.hash, hash));
      leaves *= 2;
    }
    this.#subtrees.push({ leaves, hash });
  }

  /** @throws {ReceiptError} `false-proof` for a tree without leaves. */
  async root(): Promise<Uint8Array> {
    let root: Uint8Array | undefined;
    for (const { hash } of this.#subtrees.toReversed())
      root = root === undefined ? hash : await this.#crypto.sha256(concatBytes(hash, root));
    if (root === undefined) throw falseProof("it has an empty tree");
    return root;
  }
}
