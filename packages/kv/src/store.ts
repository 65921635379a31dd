/**
 * The state that results from the entries of the ledger. Entries are applied in order. `rollback`
 * undoes entries that are not committed, and `compact` commits them.
 *
 * The store does no I/O. It does not merge transactions: a transaction fails if another entry was
 * applied after it began. So transactions run one after another.
 */
import { seqno as brandSeqno, type MapWrites, type Seqno, type TxId, type View, type WriteSet } from "@sealane/wire";
import { checkKey, checkMapName, checkValue, checkWriteSet } from "./check.js";
import { Copies } from "./copies.js";
import { copiedMaps, type IterableMap, installMaps, type WholeMap } from "./deprecated/whole-maps.js";
import { KvError } from "./errors.js";
import { Indexes, isIndex, leftOutName } from "./indexes.js";
import type { IndexedMap } from "./map-handle.js";
import { EMPTY, type PageChanges, Pages } from "./pages/pages.js";
import { type MapVersion, type StateName, type StateReader, StoreReader } from "./reader.js";
import { Transaction } from "./transaction.js";
import { type EntryAddress, Tree } from "./pages/tree.js";

/** What a snapshot adds to a key and its value: two lengths, a seqno, and padding. */
const KEY_OVERHEAD_BYTES = 32;
const NO_KEYS: MapVersion = { root: EMPTY, size: 0, bytes: 0, changedAt: 0 };

type ViewAt = (seqno: Seqno) => View;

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

export class Store {
  readonly #indexes: Indexes;
  readonly #copies = new Copies();
  readonly #pages = new Pages();
  readonly #tree = new Tree(this.#pages);
  /** Maps without keys are not in these. */
  readonly #latest = new Map<string, MapVersion>();
  readonly #committed = new Map<string, MapVersion>();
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
  constructor(indexedMaps: readonly IndexedMap[] = []) {
    this.#indexes = new Indexes(indexedMaps);
    const reader = (maps: ReadonlyMap<string, MapVersion>) =>
      new StoreReader(this.#tree, maps, this.#indexes, () => this.#moves);
    this.#readers = { latest: reader(this.#latest), committed: reader(this.#committed) };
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
    for (const [name, map] of this.#latest) if (!isIndex(name)) bytes += map.bytes;
    return bytes;
  }

  /**
   * How many bytes of memory the keys and values take, including free memory for later ones. This
   * takes time for each page of 4 KiB.
   */
  get allocatedBytes(): number {
    return this.#pages.allocatedBytes;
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
    const count = this.#committed.get(leftOutName(map))?.size;
    if (count === undefined) return undefined;
    const state = this.#readers.committed;
    const [[key] = []] = state.entries(leftOutName(map), { limit: 1 });
    return { count, error: key && this.#indexes.errorOf(map, key, state.get(map, key)) };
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
      for (const index of this.#indexChanges(changes)) this.#applyToMap(group, index, txId);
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
      for (const [name, { before }] of maps) set(this.#latest, name, before);
      this.#pages.undo(pages);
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
      for (const [name, { after }] of maps) set(this.#committed, name, after);
      this.#pages.commit(pages);
    }
    this.#committedSeqno = upTo;
    this.#moves += 1;
  }

  /**
   * Keeps the committed state as it is now, while entries are applied, undone and committed. So a
   * snapshot can be written in small steps. This takes time only for each map. Until `release`, the
   * store needs memory for what changes meanwhile.
   */
  keepCommitted(): KeptState {
    this.#pages.pin(this.#committedSeqno);
    let isKept = true;
    return {
      maps: [...this.#committed]
        .filter(([name]) => !isIndex(name))
        .map(([name, { root, size, changedAt }]) => ({
          name,
          changedAt,
          entries: { length: size, keys: () => this.#tree.places(root), at: (place) => this.#entryAt(place) },
        })),
      release: () => {
        if (isKept) this.#pages.unpin();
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
    this.#pages.begin(at.seqno);
    const names = new Set<string>();
    return {
      map: ({ name, changedAt }) => {
        checkMapName(name);
        if (names.has(name)) throw new KvError("bad-write-set", `map ${name} appears twice`);
        if (changedAt > at.seqno)
          throw new KvError("bad-seqno", `map ${name} changed at ${changedAt}, after the snapshot at ${at.seqno}`);
        names.add(name);
        return (entry) => this.#installEntry(name, changedAt, entry, viewAt);
      },
      end: () => {
        for (const [name, map] of this.#latest) this.#committed.set(name, map);
        this.#lastSeqno = at.seqno;
        this.#committedSeqno = at.seqno;
        this.#changes += 1;
        this.#moves += 1;
      },
    };
  }

  #installEntry(name: string, changedAt: number, { key, value, writtenAt }: CommittedEntry, viewAt: ViewAt): void {
    checkKey(key);
    checkValue(value);
    if (writtenAt > changedAt)
      throw new KvError("bad-seqno", `map ${name} changed at ${changedAt}, but was written at ${writtenAt}`);
    const map = this.#latest.get(name) ?? NO_KEYS;
    if (this.#tree.find(map.root, key) !== undefined) throw new KvError("bad-write-set", `map ${name} has a key twice`);
    const written = brandSeqno(writtenAt);
    const txId = { view: viewAt(written), seqno: written };
    const write: MapWrites = { name, writes: [[key, value]], removes: [] };
    for (const changes of this.#indexChanges(write))
      set(this.#latest, changes.name, this.#changed(this.#latest.get(changes.name) ?? NO_KEYS, changes, txId));
    set(this.#latest, name, this.#changed(map, write, txId, changedAt));
  }

  /** The changes of a map's indexes, before the map itself changes. */
  #indexChanges(changes: MapWrites): readonly MapWrites[] {
    if (!this.#indexes.has(changes.name)) return [];
    return this.#indexes.follow(changes, (key) => {
      const place = this.#tree.find(this.#latest.get(changes.name)?.root ?? EMPTY, key);
      return place === undefined ? undefined : this.#tree.valueAt(place);
    });
  }

  /** Applies the changes of one entry to a map. @returns undefined if no key is left. */
  #changed(
    before: MapVersion,
    { writes, removes }: MapWrites,
    txId: TxId,
    changedAt: number = txId.seqno,
  ): MapVersion | undefined {
    const tree = this.#tree;
    let { root, size, bytes } = before;
    for (const key of removes) {
      const place = tree.find(root, key);
      if (place === undefined) continue;
      bytes -= KEY_OVERHEAD_BYTES + key.length + tree.valueAt(place).length;
      size -= 1;
      root = tree.remove(root, key);
    }
    for (const { 0: key, 1: value } of writes) {
      const { root: next, replacedBytes } = tree.put(root, key, value, txId);
      bytes +=
        replacedBytes === undefined ? KEY_OVERHEAD_BYTES + key.length + value.length : value.length - replacedBytes;
      if (replacedBytes === undefined) size += 1;
      root = next;
    }
    return size === 0 ? undefined : { root, size, bytes, changedAt };
  }

  #entryAt(place: EntryAddress): CommittedEntry {
    return {
      key: this.#tree.keyAt(place),
      value: this.#tree.valueAt(place),
      writtenAt: this.#tree.txIdAt(place).seqno,
    };
  }

  #groupFor(at: Seqno): Group {
    const newest = this.#uncommitted.at(-1);
    if (newest?.isOpen) return newest;
    const group: Group = { last: at, isOpen: true, pages: this.#pages.begin(at), maps: new Map() };
    this.#uncommitted.push(group);
    return group;
  }

  #applyToMap({ maps }: Group, changes: MapWrites, txId: TxId): void {
    const before = this.#latest.get(changes.name);
    const after = this.#changed(before ?? NO_KEYS, changes, txId);
    set(this.#latest, changes.name, after);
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

/** One key of the committed state. */
export interface CommittedEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** The seqno of the write. */
  readonly writtenAt: number;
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
  /** Ends the use of `maps`. The next commits free the memory for them. */
  release(): void;
}

/** Takes the state of a snapshot, key by key. */
export interface Installation {
  /** Begins a map. @returns a function that takes its keys. Everything is copied. */
  map(map: Pick<CommittedMap, "name" | "changedAt">): (entry: CommittedEntry) => void;
  /** Ends the snapshot. The store can be used now. */
  end(): void;
}

function set(maps: Map<string, MapVersion>, name: string, version: MapVersion | undefined): void {
  if (version === undefined) maps.delete(name);
  else maps.set(name, version);
}
