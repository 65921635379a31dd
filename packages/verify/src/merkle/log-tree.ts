/**
 * The Merkle tree of RFC 6962 and its two kinds of proof (docs/spec/witnesses.md §1). It has the
 * shape of the ledger's own tree, but a prefix tells leaves from inner nodes. Sizes may pass 2^32,
 * so nothing here shifts bits.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { concatBytes, equalBytes } from "@sealane/wire";

const LEAF_PREFIX = Uint8Array.of(0);
const NODE_PREFIX = Uint8Array.of(1);

export interface TreeHead {
  readonly size: number;
  readonly root: Uint8Array;
}

/** The leaves from `start` up to, but without, `end`. */
export interface Range {
  readonly start: number;
  readonly end: number;
}

/** The way from one node of the tree up to the root. */
export interface Climb {
  readonly from: Range;
  /** The lowest first. */
  readonly siblings: readonly (Range & { readonly isLeft: boolean })[];
}

export function hashEntry(entry: Uint8Array): Uint8Array {
  return sha256(concatBytes(LEAF_PREFIX, entry));
}

export function hashChildren(left: Uint8Array, right: Uint8Array): Uint8Array {
  return sha256(concatBytes(NODE_PREFIX, left, right));
}

/** The root over nodes of one height. */
export function rootOf(hashes: readonly Uint8Array[]): Uint8Array {
  if (hashes.length <= 1) return hashes[0] ?? sha256(new Uint8Array(0));
  const split = leftSize(hashes.length);
  return hashChildren(rootOf(hashes.slice(0, split)), rootOf(hashes.slice(split)));
}

/** The greatest power of two below `size`, which is at least 2. */
export function leftSize(size: number): number {
  let left = 1;
  while (left * 2 < size) left *= 2;
  return left;
}

/** From a leaf. */
export function inclusionClimb(index: number, size: number): Climb {
  return descend(size, index, ({ start, end }) => end - start === 1);
}

/** From the highest node that ends where the older tree ends. */
export function consistencyClimb(oldSize: number, size: number): Climb {
  return descend(size, oldSize - 1, ({ end }) => end === oldSize);
}

function descend(size: number, leaf: number, isGoal: (range: Range) => boolean): Climb {
  if (!Number.isInteger(leaf) || leaf < 0 || leaf >= size) throw new RangeError(`${size} leaves have no leaf ${leaf}`);
  const siblings = [];
  let [start, end] = [0, size];
  while (!isGoal({ start, end })) {
    const split = start + leftSize(end - start);
    if (leaf < split) {
      siblings.push({ start: split, end, isLeft: false });
      end = split;
    } else {
      siblings.push({ start, end: split, isLeft: true });
      start = split;
    }
  }
  return { from: { start, end }, siblings: siblings.reverse() };
}

/** Whether `path` has exactly one hash for each sibling, and leads from `hash` to `root`. */
export function leadsTo(root: Uint8Array, { siblings }: Climb, hash: Uint8Array, path: readonly Uint8Array[]): boolean {
  if (path.length !== siblings.length) return false;
  const top = path.reduce(
    (node, sibling, index) => (siblings[index]?.isLeft ? hashChildren(sibling, node) : hashChildren(node, sibling)),
    hash,
  );
  return equalBytes(top, root);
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
  const [first, ...path] = climb.from.start === 0 ? [older.root, ...proof] : proof;
  if (first === undefined || !leadsTo(newer.root, climb, first, path)) return false;
  const lefts = path.filter((_, index) => climb.siblings[index]?.isLeft);
  const oldRoot = lefts.reduce((node, left) => hashChildren(left, node), first);
  return equalBytes(oldRoot, older.root);
}
