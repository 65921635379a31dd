/**
 * A transaction reads the state from when it began, together with its own changes. Its result is a
 * write set. Nobody else sees the changes before `Store.apply`.
 */
import { type CodecRecord, type MapWrites, PUBLIC_PREFIX, type TxId, type WriteSet } from "@sealane/wire";
import { Changes } from "./changes.js";
import { checkKey, checkMapName, checkValue } from "./check.js";
import type { Codec } from "./codecs.js";
import { Copies } from "./copies.js";
import { KvError } from "./errors.js";
import { type Encoder, formOf, UsedForms } from "./forms.js";
import type { Indexes } from "./indexes.js";
import { isKeptIn } from "./json.js";
import { ascending, idOfKey, keyOfId } from "./key-id.js";
import {
  BLOB_OVERHEAD_BYTES,
  KEY_BYTES_MAX,
  MAP_KEYS_MAX,
  MAP_OVERHEAD_BYTES,
  TRANSACTION_BYTES_MAX,
  TRANSACTION_CHANGES_MAX,
  TRANSACTION_MAPS_MAX,
} from "./limits.js";
import type { MapHandle } from "./map-handle.js";
import { Part } from "./part.js";
import { boundsOf, type Range } from "./range.js";
import { Reader, TypedReader } from "./reader.js";

type KeyWatcher = (map: string, key: Uint8Array, change: "created" | "removed") => void;
type Codecs = Record<"key" | "value", Encoder>;

export class Transaction extends Reader {
  readonly #base: Reader;
  readonly #copies: Copies;
  readonly #isCurrent: () => boolean;
  readonly #pending = new Map<string, Changes>();
  /** What the changes do to indexes. The write set does not contain this. */
  #pendingIndexes: Map<string, Changes> | undefined;
  /** How many bytes the changes take in the ledger. Invariant: at most `TRANSACTION_BYTES_MAX`. */
  #bytes = 0;
  /** Invariant: the number of changes in `#pending`, at most `TRANSACTION_CHANGES_MAX`. */
  #count = 0;
  #watcher: KeyWatcher | undefined;
  #part: Part | undefined;
  readonly #forms = new Map<string, UsedForms>();

  /** @internal Use `Store.begin`. */
  constructor(base: Reader, copies: Copies, isCurrent: () => boolean);
  /** @deprecated Use `Store.begin`. */
  constructor(base: Reader, isCurrent: () => boolean);
  constructor(base: Reader, copies: Copies | (() => boolean), isCurrent?: () => boolean) {
    super();
    this.#copies = typeof copies === "function" ? new Copies() : copies;
    this.#base = base;
    this.#isCurrent = isCurrent ?? (copies as () => boolean); // the overloads leave no other case
  }

  /** @internal */
  override get indexes(): Indexes {
    return this.#base.indexes;
  }

  /**
   * Sets the value of a key. The value is copied.
   * @param map - If the name starts with `public:`, everyone can read the map in the ledger.
   * Otherwise it is encrypted.
   * @throws {KvError} `bad-map-name`, `key-too-large`, `value-too-large`, `transaction-too-large`,
   * `stale-transaction`. Also what an index of the map throws, and `key-too-large` when the index
   * gets a key that is too long. After an error the transaction is unchanged.
   */
  put(map: string, key: Uint8Array, value: Uint8Array): void {
    this.putEncoded(map, key, value, undefined);
  }

  /** @internal Like `put`, for bytes that these codecs have made. */
  putEncoded(map: string, key: Uint8Array, value: Uint8Array, codecs: Codecs | undefined): void {
    checkMapName(map);
    checkKey(key);
    checkValue(value);
    const indexed = this.indexes.has(map) ? this.#indexChanges({ name: map, writes: [[key, value]], removes: [] }) : [];
    const isCreated = this.#watcher !== undefined && !this.has(map, key);
    this.#change(map, idOfKey(key), this.#copies.of(value));
    this.#changeIndexes(indexed);
    this.#formsOf(map).handlePut(codecs);
    if (isCreated) this.#watcher?.(map, key, "created");
  }

  /**
   * Removes a key. If the key does not exist, nothing changes.
   * @returns whether the key existed.
   * @throws {KvError} `bad-map-name`, `key-too-large`, `transaction-too-large`, `stale-transaction`
   */
  remove(map: string, key: Uint8Array): boolean {
    return this.removeEncoded(map, key, undefined);
  }

  /** @internal Like `remove`, for a key that these codecs have made. */
  removeEncoded(map: string, key: Uint8Array, codecs: Codecs | undefined): boolean {
    checkMapName(map);
    checkKey(key);
    const present = this.has(map, key);
    if (!present) return false;
    const indexed = this.#indexChanges({ name: map, writes: [], removes: [key] });
    if (this.#base.has(map, key)) this.#change(map, idOfKey(key), undefined);
    // only this transaction has written it, so nothing remains
    else this.#forget(map, idOfKey(key));
    this.#changeIndexes(indexed);
    if (this.#pending.has(map)) this.#formsOf(map).handleRemove(codecs && formOf(codecs.key));
    this.#watcher?.(map, key, "removed");
    return true;
  }

  /**
   * Calls `watcher` after each later change that creates or removes a key, so that it can keep
   * records about keys up to date. It may change the transaction. It replaces an earlier watcher.
   */
  watchKeys(watcher: KeyWatcher): void {
    this.#watcher = watcher;
  }

  /**
   * Removes every key of a map, one by one.
   * @throws {KvError} like `remove`.
   */
  clear(map: string): void {
    checkMapName(map);
    for (const [key] of this.entries(map)) this.remove(map, key);
  }

  /** @throws {KvError} `stale-transaction`, like all methods of a transaction. */
  override get(map: string, key: Uint8Array): Uint8Array | undefined {
    this.#requireCurrent();
    const own = this.#ownChange(map, key);
    return own === undefined ? this.#base.get(map, key) : own.value?.slice();
  }

  override has(map: string, key: Uint8Array): boolean {
    this.#requireCurrent();
    const own = this.#ownChange(map, key);
    return own === undefined ? this.#base.has(map, key) : own.value !== undefined;
  }

  override holds(map: string, key: Uint8Array, value: Uint8Array): boolean {
    this.#requireCurrent();
    return this.#ownChange(map, key) === undefined ? this.#base.holds(map, key, value) : super.holds(map, key, value);
  }

  /** Also undefined for a key that this transaction has changed. */
  override versionOf(map: string, key: Uint8Array): TxId | undefined {
    this.#requireCurrent();
    if (this.#ownChange(map, key) === undefined) return this.#base.versionOf(map, key);
    this.#part?.requireOwn(map, idOfKey(key));
    return undefined;
  }

  override size(map: string): number {
    this.#requireCurrent();
    let size = this.#base.size(map);
    for (const [id, value] of this.#pending.get(map) ?? []) {
      if (value === undefined)
        size -= 1; // only existing keys are removed
      else if (!this.#base.has(map, keyOfId(id))) size += 1;
    }
    return size;
  }

  override maps(): string[] {
    const names = new Set([...this.#base.maps(), ...this.#pending.keys()]);
    return [...names].filter((name) => this.size(name) > 0).sort();
  }

  /**
   * Opens a map with typed keys and values, to read and to write.
   * @throws {KvError} `no-index` when the store was made without the map, and so without its
   * indexes.
   */
  override map<K, V, I>(handle: MapHandle<K, V, I>): TypedMap<K, V, I> {
    this.indexes.requireAll(handle);
    return new TypedMap(this, handle);
  }

  /**
   * Runs work that does not know of the transaction's other work, as if it had a transaction of its
   * own. Its changes are undone if it throws, or returns undefined.
   * @returns undefined also if it cannot share the transaction. It has changed a key again that was
   * changed before, has asked for the version of one, or has made the transaction half full.
   */
  inPart<T>(work: () => T | undefined): T | undefined {
    const part = new Part();
    let result: T | undefined;
    this.#part = part;
    try {
      result = work();
      const isRoomy = 2 * this.#bytes <= TRANSACTION_BYTES_MAX && 2 * this.#count <= TRANSACTION_CHANGES_MAX;
      if (part.overlaps || !isRoomy || 2 * this.#pending.size > TRANSACTION_MAPS_MAX) result = undefined;
    } catch (error) {
      if (!part.overlaps) throw error;
    } finally {
      this.#part = undefined;
      if (result === undefined) {
        for (const [map, id] of part.changed) this.#forget(map, id);
        for (const undo of part.undoIndexes.reverse()) undo();
      }
    }
    return result;
  }

  /** The keys of a map that did not exist when the transaction began, in any order. */
  createdKeys(map: string): Uint8Array[] {
    this.#requireCurrent();
    const written = [...(this.#pending.get(map) ?? [])].flatMap(([id, value]) => (value ? [keyOfId(id)] : []));
    return written.filter((key) => !this.#base.has(map, key));
  }

  /** The built-in codecs with which each map has been changed so far. */
  get usedForms(): ReadonlyMap<string, CodecRecord & { readonly hasWrites: boolean; readonly hasOwnKeys?: boolean }> {
    return this.#forms;
  }

  /** Whether `writeSet` returns any changes. */
  get hasChanges(): boolean {
    return this.#count > 0;
  }

  /**
   * Returns the changes in the order of the ledger: maps by name, and keys by their bytes. An empty
   * write set needs no entry in the ledger. Short values share their `buffer` with those of other
   * transactions. So copy a value before you keep it for long, or post it to another thread.
   * @throws {KvError} `stale-transaction`, `map-full`
   */
  writeSet(): WriteSet {
    this.#requireCurrent();
    const names = ascending(this.#pending.keys());
    for (const name of names) this.#requireRoom(name);
    return names.map((name) => inLedgerOrder(name, this.#pending.get(name) ?? new Changes()));
  }

  /** The transaction may change the map during the loop. */
  override *entries(
    map: string,
    range: Range<Uint8Array> = {},
  ): Generator<[key: Uint8Array, value: Uint8Array], void, undefined> {
    const { reverse = false, limit = Number.POSITIVE_INFINITY } = range;
    const bounds = boundsOf(range);
    let from = idOfKey(bounds.from);
    let before = bounds.before && idOfKey(bounds.before);
    const stored = this.#base.entries(map, { ...range, limit: Number.POSITIVE_INFINITY });
    let next = stored.next();
    for (let left = limit; left > 0;) {
      this.#requireCurrent();
      const storedId = next.done === true ? undefined : idOfKey(next.value[0]);
      const changes = this.#pending.get(map) ?? this.#pendingIndexes?.get(map);
      const changedId = changes?.next(from, before, reverse);
      const id = firstOf(storedId, changedId, reverse);
      if (id === undefined) return;
      const value = id === changedId ? changes?.get(id)?.slice() : next.value?.[1];
      if (id === storedId) next = stored.next();
      if (reverse) before = id;
      else from = `${id}\0`;
      if (value === undefined) continue;
      left -= 1;
      yield [keyOfId(id), value];
    }
  }

  #formsOf(map: string): UsedForms {
    let forms = this.#forms.get(map);
    if (forms === undefined) {
      forms = new UsedForms();
      this.#forms.set(map, forms);
    }
    return forms;
  }

  #ownChange(map: string, key: Uint8Array): { readonly value: Uint8Array | undefined } | undefined {
    if (key.length > KEY_BYTES_MAX) return undefined; // such a key cannot exist
    const changes = this.#pending.get(map);
    if (changes === undefined) return undefined;
    const id = idOfKey(key);
    return changes.has(id) ? { value: changes.get(id) } : undefined;
  }

  #change(map: string, id: string, value: Uint8Array | undefined): void {
    this.#requireCurrent();
    const changes = this.#pending.get(map);
    const mapBytes = changes === undefined ? MAP_OVERHEAD_BYTES + map.length : 0;
    const isReplaced = changes?.has(id) === true;
    if (isReplaced) this.#part?.requireOwn(map, id);
    const replacedBytes = isReplaced ? changeBytes(id, changes?.get(id)) : 0;
    const bytes = this.#bytes + mapBytes + changeBytes(id, value) - replacedBytes;
    const count = this.#count + (isReplaced ? 0 : 1);
    if (bytes > TRANSACTION_BYTES_MAX) throw tooLarge(`${TRANSACTION_BYTES_MAX} bytes`);
    if (count > TRANSACTION_CHANGES_MAX) throw tooLarge(`${TRANSACTION_CHANGES_MAX} changes`);
    if (changes === undefined && this.#pending.size >= TRANSACTION_MAPS_MAX) {
      throw tooLarge(`changes in ${TRANSACTION_MAPS_MAX} maps`);
    }
    this.#bytes = bytes;
    this.#count = count;
    if (!isReplaced) this.#part?.changed.push([map, id]);
    if (changes === undefined) this.#pending.set(map, new Changes().set(id, value));
    else changes.set(id, value);
  }

  #indexChanges(changes: MapWrites): readonly MapWrites[] {
    const refuse = (error: unknown): never => {
      throw error;
    };
    return this.indexes.follow(changes, (key) => this.get(changes.name, key), refuse);
  }

  #changeIndexes(indexes: readonly MapWrites[]): void {
    for (const { name, writes, removes } of indexes) {
      this.#pendingIndexes ??= new Map();
      const changes = this.#pendingIndexes.get(name) ?? new Changes();
      this.#pendingIndexes.set(name, changes);
      if (this.#part !== undefined)
        for (const place of [...removes, ...writes.map(([key]) => key)])
          this.#part.undoIndexes.push(undoOf(changes, idOfKey(place)));
      for (const place of removes) changes.set(idOfKey(place), undefined);
      for (const [place, nothing] of writes) changes.set(idOfKey(place), nothing);
    }
  }

  #forget(map: string, id: string): void {
    const changes = this.#pending.get(map);
    if (changes?.has(id) !== true) return;
    this.#part?.requireOwn(map, id);
    this.#bytes -= changeBytes(id, changes.get(id));
    this.#count -= 1;
    changes.delete(id);
    if (changes.size > 0) return;
    this.#forms.delete(map);
    this.#pending.delete(map); // a write set has no maps without changes
    this.#bytes -= MAP_OVERHEAD_BYTES + map.length;
  }

  /**
   * Checks that new keys fit into the map. Existing keys can always be changed or removed.
   */
  #requireRoom(map: string): void {
    const before = this.#base.size(map);
    if (before + (this.#pending.get(map)?.size ?? 0) <= MAP_KEYS_MAX) return;
    if (this.size(map) > Math.max(before, MAP_KEYS_MAX)) {
      throw new KvError("map-full", `map ${map} can have at most ${MAP_KEYS_MAX} keys: remove some first`);
    }
  }

  #requireCurrent(): void {
    if (this.#isCurrent()) return;
    throw new KvError("stale-transaction", "the state has changed since the transaction began: begin a new one");
  }
}

/**
 * Reads and writes a map with typed keys and values. It throws the errors of `Transaction`, and
 * `malformed` if a codec refuses a value.
 */
export class TypedMap<K, V, I = unknown> extends TypedReader<K, V, I> {
  readonly #transaction: Transaction;

  constructor(transaction: Transaction, handle: MapHandle<K, V, I>) {
    super(transaction, handle);
    this.#transaction = transaction;
  }

  /**
   * Sets the value of a key.
   * @throws {KvError} `malformed` for JSON that the map's schema would refuse or change.
   */
  put(key: K, value: V): void {
    const { name, key: keyCodec, value: valueCodec } = this.handle;
    this.#transaction.putEncoded(name, readable(keyCodec, key), readable(valueCodec, value), this.handle);
  }

  /** Removes a key. @returns whether it existed. */
  delete(key: K): boolean {
    return this.#transaction.removeEncoded(this.handle.name, this.handle.key.encode(key), this.handle);
  }

  /** Removes all keys. */
  clear(): void {
    const { name } = this.handle;
    checkMapName(name);
    for (const [key] of this.#transaction.entries(name)) this.#transaction.removeEncoded(name, key, this.handle);
  }
}

/** Encodes a value. A schema runs only when JSON is read, so this reads it once. */
function readable<T>(codec: Codec<T>, value: T): Uint8Array {
  const bytes = codec.encode(value);
  if (formOf(codec) !== "json" || isKeptIn(value, codec.decode(bytes))) return bytes;
  const what = "codec refused a value that its schema would change when it is read";
  throw new KvError("malformed", `${what}. Store what the schema returns, or let it keep the value`);
}

/** Whether everyone can read the map in the ledger. */
export function isPublicMap(name: string): boolean {
  return name.startsWith(PUBLIC_PREFIX);
}

function inLedgerOrder(name: string, changes: Changes): MapWrites {
  const writes: [key: Uint8Array, value: Uint8Array][] = [];
  const removes: Uint8Array[] = [];
  for (const id of changes.ids) {
    const value = changes.get(id);
    if (value === undefined) removes.push(keyOfId(id));
    else writes.push([keyOfId(id), value]);
  }
  return { name, writes, removes };
}

function undoOf(changes: Changes, id: string): () => void {
  const value = changes.get(id);
  return changes.has(id) ? () => changes.set(id, value) : () => changes.delete(id);
}

function firstOf(a: string | undefined, b: string | undefined, reverse: boolean): string | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  return a < b === reverse ? b : a;
}

function tooLarge(limit: string): KvError {
  return new KvError("transaction-too-large", `a transaction has at most ${limit}`);
}

function changeBytes(id: string, value: Uint8Array | undefined): number {
  return BLOB_OVERHEAD_BYTES + id.length + (value === undefined ? 0 : BLOB_OVERHEAD_BYTES + value.length);
}
