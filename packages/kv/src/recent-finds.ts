/**
 * Remembers where keys were found since the last change of a store. A write looks for its key three
 * times: for its version, for its value, and for the link in its stamp.
 */
import type { EntryAddress, Tree } from "./tree.js";

/** A power of two. Keys that share a slot are only searched again. */
const SLOTS = 512;

interface Found {
  readonly changes: number;
  readonly root: number;
  readonly place: EntryAddress;
}

export class RecentFinds {
  readonly #tree: Tree;
  readonly #slots = new Array<Found | undefined>(SLOTS).fill(undefined);

  constructor(tree: Tree) {
    this.#tree = tree;
  }

  /** Like `Tree.find`. @param changes - How often the store has changed. */
  find(root: number, key: Uint8Array, changes: number): EntryAddress | undefined {
    let slot = root & (SLOTS - 1);
    for (let index = 0; index < key.length; index++) slot = (31 * slot + (key[index] ?? 0)) & (SLOTS - 1);
    const known = this.#slots[slot];
    if (known?.changes === changes && known.root === root && this.#tree.hasKeyAt(known.place, key)) return known.place;
    const place = this.#tree.find(root, key);
    if (place !== undefined) this.#slots[slot] = { changes, root, place };
    return place;
  }
}
