/**
 * The state that results from the entries of the ledger. Entries are applied in order. `rollback`
 * undoes entries that are not committed, and `compact` commits them.
 *
 * The store does no I/O. A node gives it functions that read and write a page file, and any other
 * store keeps all pages in memory. It does not merge transactions: a transaction fails if another
 * entry was applied after it began. So transactions run one after another.
 */
import { seqno as brandSeqno, type MapWrites, type Seqno, type TxId, type View, type WriteSet } from "@sealane/wire";
import { checkWriteSet } from "./check.js";
import { Copies } from "./copies.js";
import { copiedMaps, type IterableMap, installMaps, type WholeMap } from "./deprecated/whole-maps.js";
import { KvError } from "./errors.js";
import { Indexes, isIndex, leftOutName } from "./indexes.js";
import { type CommittedEntry, type Installation, installation, type ViewAt } from "./installation.js";
import type { IndexedMap } from "./map-handle.js";
import { Maps, setVersion } from "./maps.js";
import type { Checkpoint } from "./paged/checkpoint.js";
import { PagedState } from "./paged/paged-state.js";
import type { PageFile } from "./pages/page-file.js";
import { type PageChanges, Pages } from "./pages/pages.js";
import type { EntryAddress } from "./pages/tree.js";
import { type MapVersion, type StateName, type StateReader, StoreReader } from "./reader.js";
import { Transaction } from "./transaction.js";

/** One or more entries that are committed or undone together, and what they changed. */
interface Group {
  /** The seqno of its last entry. */
  last: Seqno;
  /** Whether the next entry belongs to it too. */
  isOpen: boolean;
  readonly pages: PageChanges;
  /** The maps that it changed, before and after. Undefined for a map without keys. */
  readonly maps: Map<string, { readonly before: MapVersion | undefined; after: MapVersion | undefined }>;
}

/**
 * Holds the maps of one node. Entries can be undone until they are committed.
 *
 * A transaction sees its own changes, and nobody else does before `apply`. If another entry is
 * applied or undone meanwhile, the transaction fails with `stale-transaction`. Run it again from
 * `begin`. An operation that fails throws a `KvError`, and changes nothing.
 *
 * A store that you make keeps its whole state in memory, unlike that of a node. A map takes at
 * least one page of 4 KiB, so prefer one map with `tuple` keys to many small maps.
 */
export class Store {
  /** @internal Undefined without a page file. */
  readonly paged: PagedState | undefined;
  readonly #maps: Maps;
  readonly #copies = new Copies();
  /** In order: the entries after `#committedSeqno`, up to `#lastSeqno`. */
  readonly #uncommitted: Group[] = [];
  #lastSeqno = brandSeqno(0);
  #committedSeqno = brandSeqno(0);
  /** Counts changes of the latest state, so that a transaction notices them. */
  #changes = 0;
  /** Counts all changes, so that a loop notices that its place may be gone. */
  #moves = 0;
  readonly #readers: Readonly<Record<StateName, StoreReader>>;

  /** @param indexedMaps - The maps whose indexes this store keeps. */
  constructor(indexedMaps?: readonly IndexedMap[]);
  /** @internal Keeps only a cache of its pages in memory. */
  constructor(indexedMaps: readonly IndexedMap[] | undefined, file: PageFile | undefined, from?: Checkpoint);
  constructor(indexedMaps: readonly IndexedMap[] = [], file?: PageFile, from?: Checkpoint) {
    this.#maps = new Maps(new Pages(file, from?.slots), new Indexes(indexedMaps));
    const { pages, tree, indexes, latest, committed } = this.#maps;
    const reader = (maps: ReadonlyMap<string, MapVersion>) =>
      new StoreReader(tree, maps, indexes, () => this.#moves + pages.cache.evictions);
    this.#readers = { latest: reader(latest), committed: reader(committed) };
    this.paged = file && new PagedState(this.#maps, file, from);
    if (from !== undefined) this.#beginAt(from.seqno);
  }

  /** The seqno of the last applied entry, or 0. */
  get lastSeqno(): Seqno {
    return this.#lastSeqno;
  }

  /** Entries up to here cannot be undone. Invariant: at most `lastSeqno`. */
  get committedSeqno(): Seqno {
    return this.#committedSeqno;
  }

  /** About how long a snapshot of the latest state would be. This takes time for each map. */
  get latestBytes(): number {
    let bytes = 0;
    for (const [name, map] of this.#maps.latest) if (!isIndex(name)) bytes += map.bytes;
    return bytes;
  }

  /**
   * How many bytes of memory the keys and values take, including free memory for later ones. This
   * takes time for each page of 4 KiB.
   */
  get allocatedBytes(): number {
    return this.#maps.pages.cache.allocatedBytes;
  }

  /**
   * Begins a transaction on the latest state. A transaction that is not needed can simply be
   * dropped.
   * @example
   * const store = new Store();
   * const tx = store.begin();
   * tx.put("records", utf8("ship"), utf8("Vega"));
   * store.apply(tx.writeSet(), { view: view(2), seqno: seqno(1) });
   */
  begin(): Transaction {
    const beganAt = this.#changes;
    return new Transaction(this.#readers.latest, this.#copies, () => this.#changes === beganAt);
  }

  /** Reads the latest or the committed state. The reader always sees the current one. */
  read(state: StateName): StateReader {
    return this.#readers[state];
  }

  /**
   * Counts the committed entries of a map on which a codec or an index throws. A search by that
   * index fails. A transaction cannot write such an entry, but a snapshot or another store may
   * bring one.
   * @returns undefined if there are none. `error` is that of the first.
   */
  leftOut(map: string): { readonly count: number; readonly error: unknown } | undefined {
    const count = this.#maps.committed.get(leftOutName(map))?.size;
    if (count === undefined) return undefined;
    const state = this.#readers.committed;
    const [[key] = []] = state.entries(leftOutName(map), { limit: 1 });
    return { count, error: key && this.#maps.indexes.errorOf(map, key, state.get(map, key)) };
  }

  /**
   * Applies the changes of an entry, from a transaction of this node or from another node.
   * @param writeSet - As `Transaction.writeSet` returns it. Everything is copied.
   * @param txId - Its seqno must be `lastSeqno + 1`.
   * @param endsGroup - If false, this entry can only be committed or undone together with the next
   * one. That is faster, because all entries of a group share their copies of pages.
   * @throws {KvError} `bad-seqno`, `bad-write-set`, `bad-map-name`, `key-too-large`,
   * `value-too-large`. Nothing has changed then.
   */
  apply(writeSet: WriteSet, txId: TxId, endsGroup = true): void {
    if (txId.seqno !== this.#lastSeqno + 1) {
      throw new KvError("bad-seqno", `expected seqno ${this.#lastSeqno + 1}, got ${txId.seqno}`);
    }
    checkWriteSet(writeSet);
    const group = this.#groupFor(txId.seqno);
    for (const changes of writeSet) {
      for (const index of this.#maps.indexChanges(changes)) this.#applyToMap(group, index, txId);
      this.#applyToMap(group, changes, txId);
    }
    group.last = txId.seqno;
    group.isOpen = !endsGroup;
    this.#lastSeqno = txId.seqno;
    this.#changes += 1;
    this.#moves += 1;
  }

  /**
   * The last seqno up to `limit` that is not inside a group. `rollback` and `compact` can go there.
   * @param limit - At least the committed seqno.
   */
  groupEnd(limit: Seqno): Seqno {
    return this.#uncommitted.findLast(({ last }) => last <= limit)?.last ?? this.#committedSeqno;
  }

  /**
   * Undoes every entry after `to`. The time grows with the number of changes in them.
   * @throws {KvError} `out-of-range` below the committed seqno, above the last one, or inside a
   * group.
   */
  rollback(to: Seqno): void {
    if (to < this.#committedSeqno || to > this.#lastSeqno) {
      throw new KvError("out-of-range", `cannot roll back to ${to}: only ${this.#range()} is possible`);
    }
    if (to === this.#lastSeqno) return;
    for (const { pages, maps } of this.#uncommitted.splice(this.#groupsUpTo(to)).reverse()) {
      for (const [name, { before }] of maps) setVersion(this.#maps.latest, name, before);
      this.#maps.pages.undo(pages);
    }
    this.#lastSeqno = to;
    this.#changes += 1;
    this.#moves += 1;
  }

  /**
   * Commits all entries up to `upTo`, and forgets older values. The time grows with the number of
   * changes that are committed. If the seqno is committed already, nothing happens.
   * @throws {KvError} `out-of-range` above the last seqno, or inside a group.
   */
  compact(upTo: Seqno): void {
    if (upTo > this.#lastSeqno) {
      throw new KvError("out-of-range", `cannot commit ${upTo}: only ${this.#range()} is possible`);
    }
    if (upTo <= this.#committedSeqno) return;
    for (const { pages, maps } of this.#uncommitted.splice(0, this.#groupsUpTo(upTo))) {
      for (const [name, { after }] of maps) setVersion(this.#maps.committed, name, after);
      this.#maps.pages.commit(pages);
    }
    this.#committedSeqno = upTo;
    this.#moves += 1;
  }

  /**
   * Keeps the committed state as it is now, while entries are applied, undone and committed. So a
   * snapshot can be written in small steps. This copies no page. Until `release`, the store needs
   * memory for what changes meanwhile.
   */
  keepCommitted(): KeptState {
    const pin = this.#maps.pages.lock();
    let isKept = true;
    return {
      maps: [...this.#maps.committed]
        .filter(([name]) => !isIndex(name))
        .map(([name, { root, size, changedAt }]) => ({
          name,
          changedAt,
          entries: { length: size, keys: () => this.#maps.tree.places(root), at: (place) => this.#entryAt(place) },
        })),
      release: () => {
        if (isKept) this.#maps.pages.unpin(pin);
        isKept = false;
      },
    };
  }

  /**
   * Loads the state of a snapshot into an empty store, key by key. Do not use the store until
   * `end`. If something is refused, drop the store.
   * @param at - The transaction of the snapshot.
   * @param viewAt - Returns the view of a seqno, because a snapshot does not contain the views.
   * @throws {KvError} `bad-seqno` when the store is not empty. The functions of the result throw
   * `bad-seqno` when the seqnos do not fit, and `bad-map-name`, `key-too-large`, `value-too-large`,
   * `bad-write-set`.
   */
  install(at: TxId, viewAt: (seqno: Seqno) => View): Installation;
  /** @deprecated Use `install(at, viewAt)`, which takes one key at a time. */
  install(maps: Iterable<IterableMap>, at: TxId, viewAt: ViewAt): void;
  install(...args: [TxId, ViewAt] | [Iterable<IterableMap>, TxId, ViewAt]): Installation | undefined {
    if (args.length === 2) return this.#install(...args);
    const [maps, at, viewAt] = args;
    return void installMaps(
      maps,
      [new Store(), this].map((store) => () => store.#install(at, viewAt)),
    );
  }

  /** @deprecated Use `keepCommitted`, which copies nothing. */
  *committedMaps(): Generator<WholeMap, void, undefined> {
    yield* copiedMaps(this.keepCommitted());
  }

  #install(at: TxId, viewAt: ViewAt): Installation {
    if (this.#lastSeqno !== 0)
      throw new KvError("bad-seqno", `a snapshot needs an empty store, but this one is at seqno ${this.#lastSeqno}`);
    return installation(this.#maps, at, viewAt, () => this.#beginAt(at.seqno));
  }

  #beginAt(at: Seqno): void {
    this.#lastSeqno = at;
    this.#committedSeqno = at;
    this.#changes += 1;
    this.#moves += 1;
  }

  #entryAt(place: EntryAddress): CommittedEntry {
    return {
      key: this.#maps.tree.keyAt(place),
      value: this.#maps.tree.valueAt(place),
      writtenAt: this.#maps.tree.txIdAt(place).seqno,
    };
  }

  #groupFor(at: Seqno): Group {
    const newest = this.#uncommitted.at(-1);
    if (newest?.isOpen) return newest;
    const group: Group = { last: at, isOpen: true, pages: this.#maps.pages.begin(), maps: new Map() };
    this.#uncommitted.push(group);
    return group;
  }

  #applyToMap({ maps }: Group, changes: MapWrites, txId: TxId): void {
    const before = this.#maps.latest.get(changes.name);
    const after = this.#maps.change(changes, txId);
    const known = maps.get(changes.name);
    if (known === undefined) maps.set(changes.name, { before, after });
    else known.after = after;
  }

  /** Counts the uncommitted groups up to the one that ends at this seqno. */
  #groupsUpTo(end: Seqno): number {
    if (end === this.#committedSeqno) return 0;
    const index = this.#uncommitted.findIndex(({ last }) => last === end);
    if (index >= 0) return index + 1;
    throw new KvError("out-of-range", `entry ${end} is inside a group: use the seqno that groupEnd returns`);
  }

  #range(): string {
    return `${this.#committedSeqno}..${this.#lastSeqno}`;
  }
}

/** One map of the committed state. */
export interface CommittedMap {
  readonly name: string;
  /** The seqno of its last change, which may be a removal. */
  readonly changedAt: number;
  readonly entries: CommittedEntries;
}

/** The keys of a map. They are not copied, so do not change them. */
export interface CommittedEntries {
  readonly length: number;
  /** A number below 2^32 for each entry, in ascending order of the keys. */
  keys(): Iterable<number>;
  /** @param place - One of these numbers. */
  at(place: number): CommittedEntry;
}

/** The committed state of one moment. */
export interface KeptState {
  /** All maps with at least one key. */
  readonly maps: readonly CommittedMap[];
  /** Ends the use of `maps`, and frees the memory for them. */
  release(): void;
}
