/**
 * Fills trees that do not exist yet with keys in any order. To insert them one by one would read
 * and write a page for each key, once the state is larger than the cache. Nothing here can be
 * undone, so it is only for a store that is not in use.
 */
import type { MapWrites } from "@sealane/wire";
import { KvError } from "../errors.js";
import { ownerOfIndex } from "../indexes.js";
import { KEY_OVERHEAD_BYTES, type Maps } from "../maps.js";
import { EntryWriter, isLongValue } from "../pages/page.js";
import type { Pages } from "../pages/pages.js";
import { entriesIn, type WalkedEntry } from "../pages/walk.js";
import { Sorter } from "./sorter.js";
import { TreeBuilder } from "./tree-builder.js";

/** Copying this many bytes takes some milliseconds. */
const STEP_BYTES = 512 * 1024;

/** At each pause, it yields the part of its work that is done, from 0 to 1. */
export type BuildSteps = Generator<number, void, undefined>;

interface NewTree {
  readonly name: string;
  readonly number: number;
  readonly changedAt: number;
  size: number;
  bytes: number;
}

export class BulkLoad {
  readonly #maps: Maps;
  readonly #sorter: Sorter;
  readonly #entries = new EntryWriter();
  readonly #trees = new Map<string, NewTree>();
  #count = 0;

  constructor(maps: Maps) {
    this.#maps = maps;
    this.#sorter = new Sorter(maps.pages);
  }

  /** Everything is copied. @param changedAt - The last change of the whole map. */
  add(name: string, changedAt: number, entry: WalkedEntry): void {
    let tree = this.#trees.get(name);
    if (tree === undefined) {
      tree = { name, number: this.#trees.size, changedAt, size: 0, bytes: 0 };
      this.#trees.set(name, tree);
    }
    tree.size += 1;
    tree.bytes += KEY_OVERHEAD_BYTES + entry.key.length + entry.value.length;
    this.#count += 1;
    this.#sorter.add(tree.number, leafEntry(this.#maps.pages, this.#entries, entry));
  }

  /** Adds the places of an entry of this map to its indexes. */
  addToIndexes(map: string, changedAt: number, { key, value, txId }: WalkedEntry): void {
    const { indexes } = this.#maps;
    if (!indexes.has(map)) return;
    const write: MapWrites = { name: map, writes: [[key, value]], removes: [] };
    for (const { name, writes } of indexes.follow(write, () => undefined))
      for (const [place, nothing] of writes) this.add(name, changedAt, { key: place, value: nothing, txId });
  }

  /**
   * Builds the trees, and makes them the latest and the committed ones.
   * @throws {KvError} `bad-write-set` for a repeated key; {LostPageError}.
   */
  *build(): BuildSteps {
    const trees = [...this.#trees.values()];
    const builder = new TreeBuilder(this.#maps.pages);
    let done = 0;
    let inTree = 0;
    const steps = this.#sorter.drain((number, entry) => {
      const tree = trees[number];
      if (tree === undefined || !builder.add(entry))
        throw new KvError("bad-write-set", `map ${ownerOfIndex(tree?.name ?? "") ?? tree?.name} has a key twice`);
      done += 1;
      if (++inTree < tree.size) return;
      const { name, size, bytes, changedAt } = tree;
      this.#maps.latest.set(name, { root: builder.end(), size, bytes, changedAt });
      inTree = 0;
    });
    for (const _ of steps) yield done / this.#count;
    this.#maps.commitAll();
  }
}

/**
 * Builds all trees again in the lowest free slots, and drops their old pages. A checkpoint that
 * has those keeps them.
 * @throws {LostPageError}
 */
export function* repack(maps: Maps): BuildSteps {
  const { pages, latest } = maps;
  const old = pages.slots.committed.copy();
  const total = [...latest.values()].reduce((sum, { bytes }) => sum + bytes, 0);
  const [builder, entries] = [new TreeBuilder(pages), new EntryWriter()];
  let [done, pausedAt] = [0, 0];
  for (const [name, version] of latest) {
    for (const entry of entriesIn(pages, version.root)) {
      builder.add(leafEntry(pages, entries, entry));
      done += KEY_OVERHEAD_BYTES + entry.key.length + entry.value.length;
      if (done - pausedAt < STEP_BYTES) continue;
      pausedAt = done;
      yield done / total;
    }
    latest.set(name, { ...version, root: builder.end() });
  }
  const changes = pages.begin();
  for (let slot = 0, end = 8 * old.bits.length; slot < end; slot++) {
    if (old.has(slot)) pages.drop(slot);
    pages.commit(changes);
  }
  maps.commitAll();
}

/** A long value gets its page at once, so it is never sorted. */
function leafEntry(pages: Pages, entries: EntryWriter, { key, value, txId }: WalkedEntry): Uint8Array {
  return entries.leaf(key, txId, value, isLongValue(key, value) ? pages.createCommitted(value) : undefined);
}
