/**
 * Reads the two domains of a snapshot while their bytes arrive. The functions here yield when they
 * need more bytes. They refuse a wrong order, padding that is not zero, and repeated keys.
 */

import { fromUtf8, type Seqno, seqno } from "@sealane/wire";
import { checkMapName, type Domain } from "../entry/order.js";
import { LedgerError } from "../errors.js";
import {
  DIGEST_BYTES,
  ENTRY_BYTES_MAX,
  NAME_BYTES_MAX,
  SNAPSHOT_KEYS_MAX,
  SNAPSHOT_MAPS_MAX,
  VIEWS_MAX,
} from "../limits.js";
import type { FieldWindow } from "./field-window.js";
import { keyRank } from "./key-order.js";
import { padded, SNAPSHOT_TYPE, type SnapshotEntry, type SnapshotMapState } from "./layout.js";

/** The fields before the maps. */
export interface SnapshotStart {
  readonly seqno: Seqno;
  /** The Merkle leaf of the entry at `seqno`. */
  readonly leaf: Uint8Array;
  /** The first seqno of each view, from view 1 on. */
  readonly viewHistory: readonly number[];
}

export type MapHead = Pick<SnapshotMapState, "name" | "changedAt">;

/**
 * Receives a map.
 * @returns A function that receives its keys, or `undefined` to skip them. Keys and values are only
 * valid during the call.
 */
export type TakeMap = (map: MapHead) => ((entry: SnapshotEntry) => void) | undefined;

type Reading<T> = Generator<undefined, T, undefined>;

/** This bit in the last byte of a write's seqno marks a deleted key. Only old snapshots have it. */
const DELETED_BIT = 0x80;

export function* readStart(fields: FieldWindow): Reading<SnapshotStart> {
  while (!fields.has(1 + 8 + 8)) yield;
  if (fields.u8() !== SNAPSHOT_TYPE) throw new LedgerError("bad-type", "the entry is not a snapshot");
  const at = fields.u64("seqno");
  fields.u64("reserved");
  const leaf = yield* readBlob(fields, DIGEST_BYTES, "leaf");
  if (leaf.length !== DIGEST_BYTES) throw new LedgerError("truncated", "the leaf is not a digest");
  const kept = leaf.slice();
  const views = (yield* readBlob(fields, 8 * VIEWS_MAX, "view history")).slice();
  return { seqno: seqno(at), leaf: kept, viewHistory: readViewHistory(views) };
}

function readViewHistory(bytes: Uint8Array): number[] {
  if (bytes.length % 8 !== 0)
    throw new LedgerError("truncated", "the length of the view history is not a multiple of 8");
  const data = new DataView(bytes.buffer);
  const starts: number[] = [];
  for (let offset = 0; offset < bytes.length; offset += 8) {
    const start = data.getBigUint64(offset, true);
    if (start > BigInt(Number.MAX_SAFE_INTEGER) || start < (starts.at(-1) ?? 0))
      throw new LedgerError("bad-map", "the view history does not ascend");
    starts.push(Number(start));
  }
  return starts;
}

/** Reads maps until the domain ends. */
export function* readMaps(fields: FieldWindow, domain: Domain, take: TakeMap): Reading<void> {
  let previous: Uint8Array | undefined;
  for (let count = 0; fields.left > 0; count++) {
    const nameBytes = (yield* readBlob(fields, NAME_BYTES_MAX, "map name")).slice();
    const name = fromUtf8(nameBytes);
    checkMapName(name, nameBytes, previous, domain);
    previous = nameBytes;
    if (count >= SNAPSHOT_MAPS_MAX) throw new LedgerError("too-large", "the snapshot has too many maps");
    while (!fields.has(8 + 8)) yield;
    const changedAt = fields.u64("last change");
    fields.enterPart(fields.u64("state"));
    yield* readState(fields, name, take({ name, changedAt }));
    fields.leavePart();
  }
}

function* readState(fields: FieldWindow, name: string, take: ReturnType<TakeMap>): Reading<void> {
  const order = new OrderCheck(name);
  for (let count = 0; fields.leftInPart > 0; count++) {
    if (count >= SNAPSHOT_KEYS_MAX) throw new LedgerError("too-large", `map ${name} has too many keys`);
    while (!fields.has(8)) yield;
    const keyBytes = checkLength(fields.u64("key"), name);
    while (!fields.has(padded(keyBytes) + 8)) yield;
    const keyPlace = fields.bytes(padded(keyBytes));
    const key = withoutPadding(keyPlace, keyBytes, name);
    const versionBytes = checkLength(fields.u64("value"), name);
    if (versionBytes < 8) throw new LedgerError("truncated", `map ${name} has a value without a seqno`);
    order.check(key);
    // The key stays valid while more bytes arrive: the window allocates new memory for them.
    while (!fields.has(padded(versionBytes))) yield;
    const version = withoutPadding(fields.bytes(padded(versionBytes)), versionBytes, name);
    if (((version[7] ?? 0) & DELETED_BIT) !== 0) continue;
    const writtenAt = new DataView(version.buffer, version.byteOffset).getBigUint64(0, true);
    if (writtenAt > BigInt(Number.MAX_SAFE_INTEGER))
      throw new LedgerError("too-large", `map ${name} has an invalid seqno`);
    take?.({ key, value: version.subarray(8), writtenAt: Number(writtenAt) });
  }
}

/** Checks that keys are in order and not repeated. */
class OrderCheck {
  readonly #name: string;
  #lastRank = -1;
  #lastKey: Uint8Array | undefined;
  /**
   * The keys so far that have the same hash as the last one, once there are two. An attacker can
   * find thousands of such keys, so the search for a repeated one must be fast.
   */
  #sameRank: Set<string> | undefined;

  constructor(name: string) {
    this.#name = name;
  }

  check(key: Uint8Array): void {
    const rank = keyRank(key);
    if (rank < this.#lastRank) throw new LedgerError("bad-map", `map ${this.#name} has keys that are out of order`);
    if (rank > this.#lastRank) this.#sameRank = undefined;
    else if (this.#lastKey !== undefined) {
      this.#sameRank ??= new Set([this.#lastKey.join()]);
      const text = key.join();
      if (this.#sameRank.has(text)) throw new LedgerError("bad-map", `map ${this.#name} has a repeated key`);
      this.#sameRank.add(text);
    }
    this.#lastRank = rank;
    this.#lastKey = key;
  }
}

/** One entry wrote the whole key or value, so neither can be longer than an entry. */
function checkLength(length: number, name: string): number {
  if (length > ENTRY_BYTES_MAX) throw new LedgerError("too-large", `map ${name} has a field of ${length} bytes`);
  return length;
}

function withoutPadding(place: Uint8Array, length: number, name: string): Uint8Array {
  for (let index = length; index < place.length; index++)
    if (place[index] !== 0) throw new LedgerError("bad-map", `map ${name} has padding that is not zero`);
  return place.subarray(0, length);
}

/** Reads `u64 length ‖ bytes`, without a copy. */
function* readBlob(fields: FieldWindow, bytesMax: number, field: string): Reading<Uint8Array> {
  while (!fields.has(8)) yield;
  const length = fields.u64(field);
  if (length > bytesMax)
    throw new LedgerError("too-large", `${field} has ${length} bytes, but at most ${bytesMax} are allowed`);
  while (!fields.has(length)) yield;
  return fields.bytes(length);
}
