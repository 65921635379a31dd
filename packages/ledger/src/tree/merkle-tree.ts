/**
 * The Merkle tree over the ledger (docs/spec/ledger.md §6). Leaf s belongs to the entry with seqno
 * s, and leaf 0 is 32 zero bytes. A parent is SHA-256(left ‖ right). A last node without a sibling
 * moves up unchanged.
 *
 * Only complete nodes are stored: row `level` holds the nodes over 2^level leaves each. Complete
 * nodes never change. So `append` takes constant time on average, and the root at any earlier size
 * can be computed too. The nodes at the right edge are incomplete and are computed when a root is
 * needed, in O(log n).
 *
 * Rollback shortens the rows. Compaction removes the front of each row, except the left siblings
 * that later roots still need.
 *
 * Indexes are divided, not shifted, because JavaScript shifts only 32-bit numbers.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { ProofStep } from "@sealane/verify/parts";
import { concatBytes } from "@sealane/wire";
import { assert, LedgerError } from "../errors.js";
import { DIGEST_BYTES } from "../limits.js";
import { HashColumn } from "./hash-column.js";

/** The tree needs only the hash function of a crypto suite. */
export type TreeSuite = Pick<CryptoSuite, "sha256">;

/** The top of a tree with `size` leaves. */
interface Edge {
  readonly size: number;
  readonly root: Uint8Array;
  readonly preimage: Uint8Array | undefined;
}

const COUNTS_BYTES = 8 + 8;

/**
 * Reads one leaf of a serialised tree, without the hashing that `deserialise` does.
 * @returns a view of `bytes`; undefined if they do not list this leaf.
 */
export function serialisedLeaf(bytes: Uint8Array, index: number): Uint8Array | undefined {
  if (bytes.length < COUNTS_BYTES) return undefined;
  const data = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const place = index - Number(data.getBigUint64(8));
  const end = COUNTS_BYTES + (place + 1) * DIGEST_BYTES;
  const isListed = place >= 0 && place < Number(data.getBigUint64(0)) && end <= bytes.length;
  return isListed ? bytes.subarray(end - DIGEST_BYTES, end) : undefined;
}

/** Writes a big-endian u64 over zeros. A DataView would move the short array out of V8's heap. */
function setCount(bytes: Uint8Array, start: number, count: number): void {
  for (let at = start + 7, rest = count; rest > 0; at--, rest = Math.floor(rest / 256)) bytes[at] = rest % 256;
}

export class MerkleTree {
  readonly #suite: TreeSuite;
  // Invariant: row `level` ends at floor(size / 2^level). It starts at or before the left sibling
  // that leaf #first needs.
  readonly #rows: HashColumn[] = [];
  #size = 0;
  #first = 0;
  /** The last result of `#foldEdge`. A signature needs both the root and its children. */
  #edge: Edge | undefined;

  /** Creates a tree with leaf 0 only. */
  constructor(suite: TreeSuite) {
    this.#suite = suite;
    this.append(new Uint8Array(DIGEST_BYTES));
  }

  /** The number of leaves, including leaf 0. This is also the seqno of the next entry. */
  get size(): number {
    return this.#size;
  }

  /** The first leaf that is still stored. */
  get first(): number {
    return this.#first;
  }

  /** Returns a copy of leaf `index`, 32 bytes. `index` is from `first` to `size` − 1. */
  leaf(index: number): Uint8Array {
    if (!Number.isSafeInteger(index) || index < this.#first || index >= this.#size) {
      throw new RangeError(`leaf ${index} is not stored, only ${this.#first} to ${this.#size - 1}`);
    }
    return this.#row(0).view(index).slice();
  }

  /**
   * Returns a copy of the node over `leaves` leaves from `from` on; undefined if it is not stored.
   * @param leaves - A power of two that divides `from`.
   */
  subtree(from: number, leaves: number): Uint8Array | undefined {
    const row = this.#rows[Math.log2(leaves)];
    const index = from / leaves;
    return row !== undefined && index >= row.base && index < row.end ? row.view(index).slice() : undefined;
  }

  /** Appends a leaf. @param leaf - 32 bytes, copied. */
  append(leaf: Uint8Array): void {
    if (leaf.length !== DIGEST_BYTES) throw new RangeError(`a leaf has ${DIGEST_BYTES} bytes, not ${leaf.length}`);
    let node = leaf;
    let index = this.#size;
    for (let level = 0; ; level++) {
      const row = this.#row(level);
      row.push(node);
      if (index % 2 === 0) break;
      node = this.#suite.sha256(row.view(index - 1, 2)); // siblings are adjacent
      index = (index - 1) / 2;
    }
    this.#size++;
  }

  /**
   * Computes the root over the first `size` leaves.
   * @param size - More than `this.first`, at most `this.size`. Default: all leaves.
   * @returns 32 bytes, freshly allocated.
   */
  root(size = this.#size): Uint8Array {
    const { root } = this.#foldEdge(size);
    return root.slice();
  }

  /**
   * Returns the two children of the root, 64 bytes. Their SHA-256 is the root. So ECDSA-SHA256 over
   * these bytes equals ECDSA with the root as digest (docs/spec/ledger.md §7.2).
   * @throws {RangeError} for a tree with one leaf. Nobody signs that tree.
   */
  rootPreimage(size = this.#size): Uint8Array {
    const { preimage } = this.#foldEdge(size);
    if (preimage === undefined) throw new RangeError("a tree with one leaf has no children");
    return preimage.slice();
  }

  /**
   * Returns the siblings from leaf `index` up to the root over the first `size` leaves. A node
   * without a sibling adds no step.
   * @param index - From `this.first` to `size` − 1.
   */
  path(index: number, size = this.#size): ProofStep[] {
    this.#checkSize(size);
    if (!Number.isSafeInteger(index) || index < this.#first || index >= size) {
      throw new RangeError(`leaf ${index} is not stored, only ${this.#first} to ${size - 1}`);
    }
    const steps: ProofStep[] = [];
    // The incomplete last node of this level. Its index is `complete`.
    let edge: Uint8Array | undefined;
    let node = index;
    for (let level = 0, complete = size; complete > 0; level++) {
      const row = this.#row(level);
      if (node % 2 === 1) steps.push({ left: row.view(node - 1).slice() });
      else if (node + 1 < complete) steps.push({ right: row.view(node + 1).slice() });
      else if (node + 1 === complete && edge !== undefined) steps.push({ right: edge.slice() });
      if (complete % 2 === 1) edge = this.#overEdge(row.view(complete - 1), edge);
      node = Math.floor(node / 2);
      complete = Math.floor(complete / 2);
    }
    return steps;
  }

  /**
   * Removes the leaves from index `size` on.
   * @param size - More than `this.first`.
   */
  rollback(size: number): void {
    this.#checkSize(size);
    let complete = size;
    for (const row of this.#rows) {
      row.truncate(complete);
      complete = Math.floor(complete / 2);
    }
    this.#size = size;
    this.#edge = undefined;
  }

  /**
   * Removes the leaves below `first`, so memory only depends on the leaves since then.
   * @param first - At most `this.size` − 1. A value below the current `first` changes nothing.
   */
  flush(first: number): void {
    if (!Number.isSafeInteger(first) || first >= this.#size) {
      throw new RangeError(`cannot remove the leaves below ${first}: the tree has ${this.#size}`);
    }
    if (first <= this.#first) return;
    this.#first = first;
    let node = first;
    for (const row of this.#rows) {
      row.dropBelow(node - (node % 2)); // an odd node still needs its left sibling
      node = Math.floor(node / 2);
    }
  }

  /**
   * Serialises the tree for the table `public:ccf.internal.tree` (docs/spec/ledger.md §6.4):
   *
   *     u64 count | u64 first | leaves from `first` on | left siblings
   *
   * There is one left sibling for each 1-bit of `first`, starting with the lowest bit. `count` and
   * `first` are big-endian, unlike all other numbers in the ledger.
   * @param first - From `this.first` to `size` − 1.
   */
  serialise(first = this.#first, size = this.#size): Uint8Array {
    this.#checkSize(size);
    if (!Number.isSafeInteger(first) || first < this.#first || first >= size) {
      throw new RangeError(`cannot serialise from leaf ${first}: only ${this.#first} to ${size - 1} are stored`);
    }
    const counts = new Uint8Array(COUNTS_BYTES);
    setCount(counts, 0, size - first);
    setCount(counts, 8, first);
    const folded: Uint8Array[] = [];
    for (let level = 0, node = first; node > 0; level++, node = Math.floor(node / 2)) {
      if (node % 2 === 1) folded.push(this.#row(level).view(node - 1));
    }
    return concatBytes(counts, this.#row(0).view(first, size - first), ...folded);
  }

  /**
   * Restores a serialised tree.
   * @param bytes - Borrowed.
   * @throws {LedgerError} `bad-tree` unless the bytes are exactly one serialised tree.
   */
  static deserialise(suite: TreeSuite, bytes: Uint8Array): MerkleTree {
    if (bytes.length < COUNTS_BYTES)
      throw new LedgerError("bad-tree", "the serialised tree is shorter than its two counts");
    const data = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const count = Number(data.getBigUint64(0));
    const first = Number(data.getBigUint64(8));
    if (count < 1 || !Number.isSafeInteger(first + count)) {
      throw new LedgerError("bad-tree", "the serialised tree has no leaves or impossible counts");
    }
    let foldedCount = 0;
    for (let node = first; node > 0; node = Math.floor(node / 2)) foldedCount += node % 2;
    // Check the length before allocating, so that false counts from an attacker cost no memory.
    if (bytes.length !== COUNTS_BYTES + (count + foldedCount) * DIGEST_BYTES) {
      throw new LedgerError(
        "bad-tree",
        `a serialised tree with ${count} leaves from ${first} on cannot have ${bytes.length} bytes`,
      );
    }
    const tree = new MerkleTree(suite);
    tree.#rows.length = 0;
    let offset = COUNTS_BYTES + count * DIGEST_BYTES;
    for (let node = first; node > 0; node = Math.floor(node / 2)) {
      const row = new HashColumn(node - (node % 2));
      if (node % 2 === 1) {
        row.push(bytes.subarray(offset, offset + DIGEST_BYTES));
        offset += DIGEST_BYTES;
      }
      tree.#rows.push(row);
    }
    tree.#first = first;
    tree.#size = first;
    for (let index = 0; index < count; index++) {
      const start = COUNTS_BYTES + index * DIGEST_BYTES;
      tree.append(bytes.subarray(start, start + DIGEST_BYTES));
    }
    return tree;
  }

  /**
   * Computes the incomplete nodes at the right edge of a tree with `size` leaves, from the bottom
   * up.
   */
  #foldEdge(size: number): Edge {
    this.#checkSize(size);
    if (this.#edge?.size === size) return this.#edge;
    let root: Uint8Array | undefined;
    let preimage: Uint8Array | undefined;
    for (let level = 0, complete = size; complete > 0; level++, complete = Math.floor(complete / 2)) {
      if (complete % 2 === 0) continue;
      const node = this.#row(level).view(complete - 1);
      if (root === undefined) {
        root = node; // no sibling, so it moves up unchanged
        // The tree is complete, so the children of the root are stored.
        if (complete === 1 && level > 0)
          preimage = this.#row(level - 1)
            .view(0, 2)
            .slice();
      } else {
        // One buffer serves all levels, and ends with the children of the root.
        preimage ??= new Uint8Array(2 * DIGEST_BYTES);
        preimage.set(root, DIGEST_BYTES);
        preimage.set(node);
        root = this.#suite.sha256(preimage);
      }
    }
    assert(root !== undefined, "a tree has at least one leaf");
    this.#edge = { size, root: root.slice(), preimage };
    return this.#edge;
  }

  #overEdge(node: Uint8Array, edge: Uint8Array | undefined): Uint8Array {
    return edge === undefined ? node : this.#suite.sha256(concatBytes(node, edge));
  }

  #row(level: number): HashColumn {
    const row = this.#rows[level];
    if (row !== undefined) return row;
    assert(level === this.#rows.length, "rows are added one by one");
    const added = new HashColumn(0);
    this.#rows.push(added);
    return added;
  }

  #checkSize(size: number): void {
    if (!Number.isSafeInteger(size) || size <= this.#first || size > this.#size) {
      throw new RangeError(`the tree can have ${this.#first + 1} to ${this.#size} leaves, not ${size}`);
    }
  }
}
