/**
 * The arithmetic of Merkle trees (RFC 9162 §2.1). The ledger, the commitment of a transaction and
 * the witnessed log all have this shape: the left child of a node covers the greatest power of two
 * that leaves something for the right one. They differ only in how they hash two children, so that
 * rule is a parameter (`hash-rules.ts`). Sizes may pass 2^32, so nothing here shifts bits.
 */

export const DIGEST_BYTES = 32;

/** Makes a parent from its children. A node is a hash, or the promise of one. */
export type Join<Node> = (left: Node, right: Node) => Node;

/** One step of a path from a leaf to the root: the sibling, and on which side it is. */
export type ProofStep = { readonly left: Uint8Array } | { readonly right: Uint8Array };

export interface ConsistencyProof {
  /** The root of the last complete subtree of the older tree. 32 bytes. */
  readonly anchor: Uint8Array;
  /** From the anchor to the newer root. The left siblings alone lead to the older root. */
  readonly path: readonly ProofStep[];
}

/** The leaves from `start` up to, but without, `end`. */
export interface LeafRange {
  readonly start: number;
  readonly end: number;
}

/** The way from one node of the tree up to the root. */
export interface Climb {
  readonly from: LeafRange;
  /** The lowest first. */
  readonly siblings: readonly (LeafRange & { readonly isLeft: boolean })[];
}

/** The root over a range of nodes of one height. @throws {RangeError} for an empty range. */
export function rootOf<Node>(join: Join<Node>, nodes: readonly Node[], start = 0, end = nodes.length): Node {
  const first = nodes[start];
  if (first === undefined || end <= start) throw new RangeError("a tree has at least one leaf");
  if (end - start === 1) return first;
  const split = start + leftSize(end - start);
  return join(rootOf(join, nodes, start, split), rootOf(join, nodes, split, end));
}

/** The root to which an inclusion proof leads. */
export function foldPath<Node>(
  join: Join<Node | Uint8Array>,
  start: Node | Uint8Array,
  path: readonly ProofStep[],
): Node | Uint8Array {
  let node = start;
  for (const step of path) node = "left" in step ? join(step.left, node) : join(node, step.right);
  return node;
}

/** The two roots to which a consistency proof leads. */
export function foldConsistency<Node>(
  join: Join<Node | Uint8Array>,
  { anchor, path }: ConsistencyProof,
): { readonly older: Node | Uint8Array; readonly newer: Node | Uint8Array } {
  const lefts = path.filter((step) => "left" in step);
  return {
    older: foldPath(join, anchor, lefts),
    newer: foldPath(join, anchor, path),
  };
}

/** The nodes that an inclusion proof needs. It climbs from a leaf. */
export function inclusionClimb(index: number, size: number): Climb {
  return descend(size, index, ({ start, end }) => end - start === 1);
}

/** The nodes that a consistency proof needs. It climbs from the top node that ends at `oldSize`. */
export function consistencyClimb(oldSize: number, size: number): Climb {
  return descend(size, oldSize - 1, ({ end }) => end === oldSize);
}

function descend(size: number, leaf: number, isGoal: (range: LeafRange) => boolean): Climb {
  if (!Number.isInteger(leaf) || leaf < 0 || leaf >= size) throw new RangeError(`${size} leaves have no leaf ${leaf}`);
  const siblings = [];
  let from = { start: 0, end: size };
  while (!isGoal(from)) {
    const split = from.start + leftSize(from.end - from.start);
    const left = { start: from.start, end: split };
    const right = { start: split, end: from.end };
    siblings.push(leaf < split ? { ...right, isLeft: false } : { ...left, isLeft: true });
    from = leaf < split ? left : right;
  }
  return { from, siblings: siblings.reverse() };
}

/** The greatest power of two below `size`, which is at least 2. */
function leftSize(size: number): number {
  let left = 1;
  while (left * 2 < size) left *= 2;
  return left;
}

/** Covers the leaves from `start` to before `end` with as few complete subtrees as possible. */
export function subtreesOf(start: number, end: number): LeafRange[] {
  const subtrees: LeafRange[] = [];
  for (let at = start; at < end;) {
    let leaves = 1;
    while (at % (2 * leaves) === 0 && at + 2 * leaves <= end) leaves *= 2;
    subtrees.push({ start: at, end: at + leaves });
    at += leaves;
  }
  return subtrees;
}

/**
 * Computes a root from left to right (docs/spec/proofs.md §3). Hashes may stand for runs of leaves.
 * Their number and their places follow from the indexes, so each leaf is proven at its index.
 * Memory grows with the height of the tree only.
 */
export class Frontier<Node> {
  readonly #join: Join<Node>;
  /** Invariant: the subtrees get smaller towards the end, and cover `#size` leaves. */
  readonly #subtrees: { readonly leaves: number; readonly node: Node }[] = [];
  #size = 0;

  constructor(join: Join<Node>) {
    this.#join = join;
  }

  /** The index of the next leaf. */
  get size(): number {
    return this.#size;
  }

  /** Adds a leaf, or the root of a complete subtree whose size divides `size`. */
  push(node: Node, leaves = 1): void {
    this.#size += leaves;
    let last = { leaves, node };
    for (let left = this.#subtrees.at(-1); left?.leaves === last.leaves; left = this.#subtrees.at(-1)) {
      this.#subtrees.pop();
      last = { leaves: 2 * last.leaves, node: this.#join(left.node, last.node) };
    }
    this.#subtrees.push(last);
  }

  /** @returns false, and adds nothing, unless the nodes cover just the leaves before `end`. */
  skipTo(end: number, nodes: readonly Node[]): boolean {
    const sizes = subtreesOf(this.#size, end).map((subtree) => subtree.end - subtree.start);
    if (end < this.#size || sizes.length !== nodes.length) return false;
    for (const [index, node] of nodes.entries()) this.push(node, sizes[index]);
    return true;
  }

  /** @returns undefined for a tree without leaves. */
  root(): Node | undefined {
    const nodes = this.#subtrees.map(({ node }) => node);
    return nodes.length === 0 ? undefined : nodes.reduceRight((right, left) => this.#join(left, right));
  }
}
