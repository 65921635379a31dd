/**
 * Checks a chunk that comes before the entries which a ledger already has (docs/spec/ledger.md
 * §1.6).
 *
 * Each signature entry lists the leaves back to the signature before it. So a trusted entry vouches
 * for its predecessors, and they vouch for theirs: a chain of hashes that runs backwards. It needs
 * no secret and no certificate, and nobody can forge it, not even with the keys of the service.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes } from "@sealane/wire";
import { checkEntry } from "../entry/decode-entry.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { LedgerError } from "../errors.js";
import { serialisedLeaf } from "../tree/merkle-tree.js";

/** One leaf of the ledger's tree. */
export interface Leaf {
  readonly seqno: number;
  readonly hash: Uint8Array;
}

/**
 * Finds the leaf that the last entry of the earlier chunk must have.
 * @param entries - The trusted entries that follow it, up to the first signature or further.
 * @returns undefined if they have no signature.
 * @throws {LedgerError} if that signature is damaged.
 */
export function leafBefore(suite: CryptoSuite, first: number, entries: Iterable<Uint8Array>): Leaf | undefined {
  for (const bytes of entries) {
    if (!isSignatureEntry(bytes)) continue;
    const { signature, coseOnly } = checkEntry(suite, bytes);
    const tree = (signature ?? coseOnly)?.tree;
    if (tree !== undefined) return leafIn(tree, first - 1);
  }
  return undefined;
}

/** Takes the entries of one chunk in their order. Nothing is proven before `end` has returned. */
export class EarlierChunk {
  readonly #suite: CryptoSuite;
  readonly #last: Leaf;
  #next: number;
  /** The leaves from the last signature on, which the next one must list. */
  #unlisted: Leaf[] = [];
  #before: Leaf | undefined;

  /** @param last - From `leafBefore`, or from `end` of the chunk after this one. */
  constructor(suite: CryptoSuite, first: number, last: Leaf) {
    this.#suite = suite;
    this.#next = first;
    this.#last = last;
  }

  /** @throws {LedgerError} `bad-seqno`, `bad-tree`, and those of `decodeEntry`. */
  add(bytes: Uint8Array): ReturnType<typeof checkEntry> {
    const entry = checkEntry(this.#suite, bytes);
    const { seqno, leaf } = entry;
    if (seqno !== this.#next) throw new LedgerError("bad-seqno", `entry ${seqno} stands in the place of ${this.#next}`);
    const tree = (entry.signature ?? entry.coseOnly)?.tree;
    if (tree !== undefined) {
      const differs = this.#unlisted.find((own) => !equalBytes(own.hash, leafIn(tree, own.seqno).hash));
      if (differs !== undefined)
        throw new LedgerError("bad-tree", `entry ${differs.seqno} is not the one that entry ${seqno} has signed`);
      const first = this.#unlisted[0]?.seqno ?? seqno;
      this.#before ??= first === 1 ? { seqno: 0, hash: new Uint8Array(leaf.length) } : leafIn(tree, first - 1);
      this.#unlisted = [];
    }
    this.#unlisted.push({ seqno, hash: leaf });
    this.#next += 1;
    return entry;
  }

  /**
   * @returns the leaf that the chunk before this one must end with.
   * @throws {LedgerError} `other-service` unless the entries lead to the trusted leaf.
   */
  end(): Leaf {
    const [own, ...unsigned] = this.#unlisted;
    const { seqno, hash } = this.#last;
    if (this.#before === undefined || own?.seqno !== seqno || unsigned.length > 0 || !equalBytes(own.hash, hash))
      throw new LedgerError("other-service", `it does not end with the entry ${seqno} of this ledger`);
    return this.#before;
  }
}

function leafIn(tree: Uint8Array, seqno: number): Leaf {
  const hash = serialisedLeaf(tree, seqno);
  if (hash === undefined) throw new LedgerError("bad-tree", `the signature after entry ${seqno} does not list it`);
  return { seqno, hash: hash.slice() };
}
