/**
 * The stamp of an entry: its time, and links to earlier entries (docs/spec/proofs.md §1). Each
 * changed map names the entry that changed it before, and so does each changed key.
 *
 * A node forgets a removed key, and must not keep a record of each for ever. So a removal also
 * writes one of 65,536 buckets, which names its own previous write. The creation of a key names the
 * newest write of its bucket. If the key was ever removed, that chain leads to the removal.
 */

import { compareBytes } from "@sealane/verify/parts";
import { equalBytes, type TxId, type WriteSet } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { DIGEST_BYTES } from "../limits.js";
import { valueIn, writesOf } from "./order.js";

export const STAMP_TABLE = "sealane.stamp";
export const REMOVED_TABLE = "sealane.removed";
/** Holds the id of the caller, if the application knew one. */
export const CALLER_TABLE = "sealane.caller";
export const STAMP_KEY = Uint8Array.of(0);
/** Only the first stamp of a ledger writes this key, with its time. */
export const FIRST_STAMP_KEY = Uint8Array.of(1);
export const STAMP_SALT_BYTES = 16;

/**
 * An entry with more changes keeps its commitment in its stamp. Anyone may ask for a receipt, and
 * must not make a node hash a large batch again.
 */
export const CHANGES_HASHED_AGAIN_MAX = 8;

export interface Change {
  readonly key: Uint8Array;
  /** Undefined removes the key. */
  readonly value: Uint8Array | undefined;
  /** The seqno that its link names, or 0. */
  readonly previous: number;
}

export interface StampedMap {
  readonly name: string;
  /** The seqno of the entry that changed this map before, or 0. */
  readonly previous: number;
  /** Writes and removes together, ascending by key. */
  readonly changes: readonly Change[];
}

/** All that a transaction commits to. */
export interface Stamped {
  /** In ms since 1970. */
  readonly time: number;
  readonly caller: Uint8Array | undefined;
  readonly maps: readonly StampedMap[];
  /** A keyed hash of the whole entry. Only entries with version 2 of the sealing have it. */
  readonly salt?: Uint8Array | undefined;
}

export type Written = TxId & { readonly writeSet: WriteSet };

/** Whether proofs can show the changes of a map. The bookkeeping of nodes has no links. */
export function isProvable(map: string): boolean {
  return !map.startsWith("sealane.");
}

/**
 * @returns The time of an entry in ms since 1970; undefined if it has no stamp.
 * @throws {LedgerError} `bad-map`.
 */
export function timeOf(writeSet: WriteSet): number | undefined {
  const stamp = valueIn(writeSet, STAMP_TABLE);
  return stamp && timeIn(stamp);
}

/** Reads the time from a value of the table of stamps. @throws {LedgerError} `bad-map`. */
export function timeIn(stamp: Uint8Array): number {
  return new Numbers(stamp).next();
}

/**
 * @returns undefined if the entry has no stamp.
 * @throws {LedgerError} `bad-map`.
 */
export function readStamp({ seqno, writeSet }: Written): Stamped | undefined {
  const stamp = valueIn(writeSet, STAMP_TABLE);
  if (stamp === undefined) return undefined;
  const numbers = new Numbers(stamp, keptCommitment(writeSet) === undefined ? 0 : DIGEST_BYTES);
  const link = (): number => numbers.link(seqno);
  const { time, caller, maps } = stampedOf(writeSet, numbers.next(), link, link);
  return { time, caller, maps, salt: numbers.end() };
}

/** Asks for the links of a write set in the order in which a stamp has them. */
export function stampedOf(
  writeSet: WriteSet,
  time: number,
  mapLink: (map: string) => number,
  keyLink: (map: string, key: Uint8Array) => number,
): Stamped {
  const maps: StampedMap[] = [];
  for (const { name, writes, removes } of writeSet) {
    if (!isProvable(name)) continue;
    const previous = mapLink(name);
    const all: readonly (readonly [Uint8Array, Uint8Array?])[] =
      removes.length === 0
        ? writes
        : [...writes, ...removes.map((key) => [key] as const)].sort(([a], [b]) => compareBytes(a, b));
    maps.push({ name, previous, changes: all.map(([key, value]) => ({ key, value, previous: keyLink(name, key) })) });
  }
  return { time, caller: valueIn(writeSet, CALLER_TABLE), maps };
}

/** @returns The commitment that the stamp of a large entry keeps, 32 bytes. */
export function keptCommitment(writeSet: WriteSet): Uint8Array | undefined {
  return isLarge(writeSet) ? valueIn(writeSet, STAMP_TABLE)?.subarray(-DIGEST_BYTES) : undefined;
}

export function isLarge(writeSet: WriteSet): boolean {
  let count = 0;
  for (const { name, writes, removes } of writeSet) if (isProvable(name)) count += writes.length + removes.length;
  return count > CHANGES_HASHED_AGAIN_MAX;
}

/**
 * The trail of a key visits all its changes, the newest first, and some entries that removed
 * another key of its bucket.
 * @returns The next seqno on the trail, or 0 at its end. That entry may have no stamp. Undefined if
 * this entry has no stamp, or is not on the trail.
 * @throws {LedgerError} `bad-map`.
 */
export function trailBefore(entry: Written, map: string, key: Uint8Array): number | undefined {
  const changes = readStamp(entry)?.maps.find(({ name }) => name === map)?.changes;
  const change = changes?.find((each) => equalBytes(each.key, key));
  if (change !== undefined) return change.previous;
  const bucket = bucketOf(map, key);
  const link = writesOf(entry.writeSet, REMOVED_TABLE)?.find(([written]) => equalBytes(written, bucket))?.[1];
  return link && new Numbers(link).link(entry.seqno);
}

/**
 * @returns The seqnos that the links of an entry's buckets name.
 * @throws {LedgerError} `bad-map`.
 */
export function bucketLinks({ seqno, writeSet }: Written): number[] {
  const buckets = writesOf(writeSet, REMOVED_TABLE)?.filter(([key]) => key[0] === 0) ?? [];
  return buckets.map(([, link]) => new Numbers(link).link(seqno));
}

/**
 * The key of a bucket. It begins with a zero, so it is not the name of a map. The hash is FNV-1a. A
 * writer can fill one bucket on purpose, but could as well change the key itself that often.
 */
export function bucketOf(map: string, key: Uint8Array): Uint8Array {
  let hash = 0x811c_9dc5;
  for (let index = 0; index < map.length; index++) hash = Math.imul(hash ^ map.charCodeAt(index), 0x0100_0193);
  for (const byte of key) hash = Math.imul(hash ^ byte, 0x0100_0193);
  return Uint8Array.of(0, (hash >>> 24) ^ (hash >>> 8), (hash >>> 16) ^ hash);
}

/** Appends a number in unsigned LEB128. */
export function putNumber(bytes: number[], value: number): number[] {
  let rest = value;
  for (; rest >= 0x80; rest = Math.floor(rest / 0x80)) bytes.push((rest % 0x80) + 0x80);
  bytes.push(rest);
  return bytes;
}

/** A link is stored as a distance, which is mostly short. 0 names no entry. */
export function putLink(bytes: number[], seqno: number, previous: number): number[] {
  return putNumber(bytes, previous === 0 ? 0 : seqno - previous);
}

/** Reads numbers in unsigned LEB128. Each has one valid form. */
class Numbers {
  readonly #bytes: Uint8Array;
  readonly #end: number;
  #offset = 0;

  constructor(bytes: Uint8Array, trailingBytes = 0) {
    this.#bytes = bytes;
    this.#end = bytes.length - trailingBytes;
  }

  next(): number {
    for (let value = 0, unit = 1; this.#offset < this.#end; unit *= 0x80) {
      const byte = this.#bytes[this.#offset++] ?? 0;
      value += (byte % 0x80) * unit;
      if (!Number.isSafeInteger(value) || (byte === 0 && unit > 1)) break;
      if (byte < 0x80) return value;
    }
    throw badStamp();
  }

  link(seqno: number): number {
    const distance = this.next();
    if (distance >= seqno) throw badStamp();
    return distance === 0 ? 0 : seqno - distance;
  }

  /** @returns The salt, if one follows the numbers. */
  end(): Uint8Array | undefined {
    if (this.#offset === this.#end) return undefined;
    if (this.#offset + STAMP_SALT_BYTES !== this.#end) throw badStamp();
    return this.#bytes.subarray(this.#offset, this.#end);
  }
}

function badStamp(): LedgerError {
  return new LedgerError("bad-map", "the stamp of the entry is malformed");
}
