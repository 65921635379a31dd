/**
 * The layout of one page of a tree. Entries lie one after another, in the order of their keys.
 * Their positions lie at the other end of the page, the first one last, and then the position where
 * the entries end:
 *
 *     u16 count | u16 level | entries → … ← u16 end ← u16 position of each entry
 *
 *     entry of a leaf (level 0):  key | u48 seqno of the write | u32 its view | value
 *     the same for a long value:  key | u48 seqno of the write | u32 its view | page | u32 length
 *     entry of an inner page:     key | page
 *     key:                        u16 length | bytes
 *     page:                       u32 slot | u48 version
 *
 * An entry of an inner page leads to the keys from its own key on, up to the next entry. The first
 * one leads to all smaller keys too, so nobody looks at its key. Integers are little-endian.
 */
import type { TxId } from "@sealane/wire";
import { seqno, view } from "@sealane/wire";
import { getU32, setU32 } from "@sealane/wire/codec";
import { KEY_BYTES_MAX } from "../limits.js";
import { type PageRef, SEAL_BYTES, SLOT_BYTES } from "./page-file.js";

/** A write copies one page on each level, so a page must be small. */
export const PAGE_BYTES = SLOT_BYTES - SEAL_BYTES;
const HEADER_BYTES = 4;
const POSITION_BYTES = 2;
/** So an entry's place fits into 8 bits. */
export const PAGE_ENTRIES_MAX = 256;
/** This bit in the length of a key says that the value has a page of its own. */
const IS_APART = 0x8000;
const WRITE_BYTES = 6 + 4;
const REF_BYTES = 4 + 6;
/**
 * Two such entries fill a page. So the entries of a full page and a new one always fit into two
 * pages. The value of a longer entry has a page of its own.
 */
const ENTRY_BYTES_MAX = (PAGE_BYTES - HEADER_BYTES - POSITION_BYTES) / 2 - POSITION_BYTES;
const TWO_POW_32 = 0x1_0000_0000;

if (2 + KEY_BYTES_MAX + WRITE_BYTES + REF_BYTES + 4 > ENTRY_BYTES_MAX) {
  throw new Error("the longest key must fit into an entry");
}

/** Makes a page empty. */
export function clearPage(page: Uint8Array, level: number): void {
  putU16(page, 0, 0);
  putU16(page, 2, level);
  setPosition(page, 0, HEADER_BYTES);
}

export function countOf(page: Uint8Array): number {
  return u16(page, 0);
}

/** 0 for a leaf. */
export function levelOf(page: Uint8Array): number {
  return u16(page, 2);
}

/** What the entries take, with their positions. */
export function usedBytes(page: Uint8Array): number {
  const count = countOf(page);
  return positionOf(page, count) - HEADER_BYTES + POSITION_BYTES * count;
}

/** Whether more entries fit. @param bytes - Their length together. */
export function hasRoom(page: Uint8Array, bytes: number, entries = 1): boolean {
  return (
    HEADER_BYTES + usedBytes(page) + bytes + POSITION_BYTES * (entries + 1) <= page.length &&
    countOf(page) + entries <= PAGE_ENTRIES_MAX
  );
}

/**
 * Finds a key by binary search.
 * @returns its index, or `~index` of the first greater key.
 */
export function search(page: Uint8Array, key: Uint8Array): number {
  let low = levelOf(page) === 0 ? 0 : 1;
  let high = countOf(page);
  // All keys between two bounds begin with the bytes that both share with `key`.
  let sameAsLow = 0;
  let sameAsHigh = 0;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const start = positionOf(page, middle) + 2;
    const bytes = keyBytesAt(page, start - 2);
    const shorter = Math.min(bytes, key.length);
    let same = Math.min(sameAsLow, sameAsHigh);
    while (same < shorter && page[start + same] === key[same]) same++;
    const order = same < shorter ? (page[start + same] ?? 0) - (key[same] ?? 0) : bytes - key.length;
    if (order === 0) return middle;
    if (order < 0) {
      low = middle + 1;
      sameAsLow = same;
    } else {
      high = middle;
      sameAsHigh = same;
    }
  }
  return ~low;
}

/** The key of an entry. Borrowed from the page. */
export function keyAt(page: Uint8Array, index: number): Uint8Array {
  const start = positionOf(page, index) + 2;
  return page.subarray(start, start + keyBytesAt(page, start - 2));
}

/** The key of an entry that lies in no page. Borrowed from it. */
export function keyOfEntry(entry: Uint8Array): Uint8Array {
  return entry.subarray(2, 2 + keyBytesAt(entry, 0));
}

/** Compares the keys of the entries that begin at these places, like `compareKeys`. */
export function compareEntries(a: Uint8Array, atA: number, b: Uint8Array, atB: number): number {
  const lengthA = keyBytesAt(a, atA);
  const lengthB = keyBytesAt(b, atB);
  for (let index = 2, end = 2 + Math.min(lengthA, lengthB); index < end; index++) {
    const difference = (a[atA + index] ?? 0) - (b[atB + index] ?? 0);
    if (difference !== 0) return difference;
  }
  return lengthA - lengthB;
}

/** The page to which an entry of an inner page leads. */
export function childAt(page: Uint8Array, index: number): PageRef {
  return refAt(page, payloadOf(page, index));
}

/** The slot alone finds a page that is in memory. */
export function childSlotAt(page: Uint8Array, index: number): number {
  return getU32(page, payloadOf(page, index));
}

export function setChild(page: Uint8Array, index: number, child: PageRef): void {
  putRef(page, payloadOf(page, index), child);
}

/** The transaction that wrote the value of an entry. */
export function txIdAt(page: Uint8Array, index: number): TxId {
  const start = payloadOf(page, index);
  return { view: view(getU32(page, start + 6)), seqno: seqno(u48(page, start)) };
}

/** The page that holds nothing but the value of an entry, or undefined if the value is here. */
export function valuePageAt(page: Uint8Array, index: number): PageRef | undefined {
  return isApart(page, index) ? refAt(page, payloadOf(page, index) + WRITE_BYTES) : undefined;
}

/** The length of an entry's value, wherever the value is. */
export function valueBytesAt(page: Uint8Array, index: number): number {
  const start = payloadOf(page, index) + WRITE_BYTES;
  return isApart(page, index) ? getU32(page, start + REF_BYTES) : positionOf(page, index + 1) - start;
}

/** The value of an entry that has no page of its own. Borrowed from the page. */
export function valueAt(page: Uint8Array, index: number): Uint8Array {
  return page.subarray(payloadOf(page, index) + WRITE_BYTES, positionOf(page, index + 1));
}

/**
 * Replaces a value by one of the same length, if both are short enough for the page.
 * @returns false if that is not possible.
 */
export function overwriteValue(page: Uint8Array, index: number, txId: TxId, value: Uint8Array): boolean {
  const start = payloadOf(page, index);
  if (positionOf(page, index + 1) - start !== WRITE_BYTES + value.length) return false;
  if (isApart(page, index)) return false;
  putTxId(page, start, txId);
  page.set(value, start + WRITE_BYTES);
  return true;
}

/** Whether a value needs a page of its own. */
export function isLongValue(key: Uint8Array, value: Uint8Array): boolean {
  return 2 + key.length + WRITE_BYTES + value.length > ENTRY_BYTES_MAX;
}

/** Makes entries for pages. The result is valid until the next call. */
export class EntryWriter {
  readonly #bytes = new Uint8Array(ENTRY_BYTES_MAX);

  /** @param apart - The page that holds a long value. */
  leaf(key: Uint8Array, txId: TxId, value: Uint8Array, apart: PageRef | undefined): Uint8Array {
    const start = this.#key(key, apart === undefined ? 0 : IS_APART) + WRITE_BYTES;
    putTxId(this.#bytes, start - WRITE_BYTES, txId);
    if (apart === undefined) {
      this.#bytes.set(value, start);
      return this.#bytes.subarray(0, start + value.length);
    }
    putRef(this.#bytes, start, apart);
    setU32(this.#bytes, start + REF_BYTES, value.length);
    return this.#bytes.subarray(0, start + REF_BYTES + 4);
  }

  inner(key: Uint8Array, child: PageRef): Uint8Array {
    const start = this.#key(key, 0);
    putRef(this.#bytes, start, child);
    return this.#bytes.subarray(0, start + REF_BYTES);
  }

  /** @returns where the key ends. */
  #key(key: Uint8Array, flag: number): number {
    putU16(this.#bytes, 0, key.length | flag);
    this.#bytes.set(key, 2);
    return 2 + key.length;
  }
}

/** Inserts an entry before the one at `index`. The page must have room. */
export function insertEntry(page: Uint8Array, index: number, entry: Uint8Array): void {
  const count = countOf(page);
  const start = positionOf(page, index);
  page.copyWithin(start + entry.length, start, positionOf(page, count));
  page.set(entry, start);
  for (let moved = count; moved >= index; moved--) setPosition(page, moved + 1, positionOf(page, moved) + entry.length);
  setPosition(page, index, start);
  putU16(page, 0, count + 1);
}

export function removeEntry(page: Uint8Array, index: number): void {
  const count = countOf(page);
  const start = positionOf(page, index);
  const next = positionOf(page, index + 1);
  page.copyWithin(start, next, positionOf(page, count));
  for (let moved = index + 1; moved <= count; moved++)
    setPosition(page, moved - 1, positionOf(page, moved) - (next - start));
  putU16(page, 0, count - 1);
}

/** Copies the entries `from` to `to` (exclusive) behind those of another page with enough room. */
export function copyEntries(page: Uint8Array, from: number, to: number, target: Uint8Array): void {
  const start = positionOf(page, from);
  const count = countOf(target);
  const end = positionOf(target, count);
  target.set(page.subarray(start, positionOf(page, to)), end);
  for (let index = from; index <= to; index++)
    setPosition(target, count + index - from, positionOf(page, index) - start + end);
  putU16(target, 0, count + to - from);
}

/** The number of first entries that take about half of the page. */
export function middleOf(page: Uint8Array): number {
  const half = usedBytes(page) / 2;
  let index = 0;
  for (let bytes = 0; index < countOf(page); index++) {
    const entryBytes = positionOf(page, index + 1) - positionOf(page, index) + POSITION_BYTES;
    if (bytes + entryBytes / 2 > half) break;
    bytes += entryBytes;
  }
  return index;
}

/** Where an entry begins, and the one before it ends. */
function positionOf(page: Uint8Array, index: number): number {
  return u16(page, page.length - POSITION_BYTES * (index + 1));
}

function setPosition(page: Uint8Array, index: number, position: number): void {
  putU16(page, page.length - POSITION_BYTES * (index + 1), position);
}

/** Where an entry continues after its key. */
function payloadOf(page: Uint8Array, index: number): number {
  const start = positionOf(page, index);
  return start + 2 + keyBytesAt(page, start);
}

function keyBytesAt(page: Uint8Array, position: number): number {
  return u16(page, position) & ~IS_APART;
}

function isApart(page: Uint8Array, index: number): boolean {
  return (u16(page, positionOf(page, index)) & IS_APART) !== 0;
}

function refAt(page: Uint8Array, at: number): PageRef {
  return { slot: getU32(page, at), version: u48(page, at + 4) };
}

function putRef(page: Uint8Array, at: number, { slot, version }: PageRef): void {
  setU32(page, at, slot);
  putU48(page, at + 4, version);
}

function u48(page: Uint8Array, at: number): number {
  const high = u16(page, at + 4);
  return high === 0 ? getU32(page, at) : getU32(page, at) + TWO_POW_32 * high;
}

function putU48(page: Uint8Array, at: number, value: number): void {
  setU32(page, at, value >>> 0);
  putU16(page, at + 4, Math.floor(value / TWO_POW_32));
}

function u16(page: Uint8Array, at: number): number {
  return (page[at] ?? 0) | ((page[at + 1] ?? 0) << 8);
}

function putTxId(page: Uint8Array, at: number, { view, seqno }: TxId): void {
  putU48(page, at, seqno);
  setU32(page, at + 6, view);
}

function putU16(page: Uint8Array, at: number, value: number): void {
  page[at] = value;
  page[at + 1] = value >>> 8;
}
