/** Decides where a page of an export or a state ends. */
import type { DecodedEntry } from "../entry/decode-entry.js";
import type { Change, Stamped } from "../entry/stamp.js";

/** A page ends once it has about this many bytes of JSON, or has looked at this much. */
const PAGE_BYTES = 1_048_576;
const SCANNED_ENTRIES_MAX = 4_096;
const SCANNED_BYTES_MAX = 4 * 1_048_576;
/** To skip a gap takes about as long as a scan of this many entries, for each level of the tree. */
const LEVEL_COST = 8;
/** About how much JSON a transaction takes without its changes, and a change without its data. */
const TRANSACTION_BYTES = 500;
const CHANGE_BYTES = 90;
const HASH_BYTES = 47;

export class PageRoom {
  #bytes = PAGE_BYTES;
  #scannedEntries = 0;
  #scannedBytes = 0;

  get hasBytes(): boolean {
    return this.#bytes > 0;
  }

  get isFull(): boolean {
    return !this.hasBytes || this.#scannedEntries >= SCANNED_ENTRIES_MAX || this.#scannedBytes >= SCANNED_BYTES_MAX;
  }

  get entriesLeft(): number {
    return SCANNED_ENTRIES_MAX - this.#scannedEntries;
  }

  /** Counts other work that takes as long as a scan of this many entries. */
  countWork(entries: number): void {
    this.#scannedEntries += entries;
  }

  /** Counts skipped entries. The hashes that stand for them come from reading signatures. */
  countGap(entries: number): void {
    this.countWork(LEVEL_COST * Math.log2(1 + entries));
  }

  countScanned({ bytes }: DecodedEntry): void {
    this.#scannedEntries += 1;
    this.#scannedBytes += bytes.length;
  }

  countTransaction({ caller }: Stamped): void {
    this.#bytes -= TRANSACTION_BYTES + (caller?.length ?? 0);
  }

  /** @param gap - About how many hidden changes lie before it. */
  countChange({ key, value }: Change, gap = 0): void {
    this.#bytes -= CHANGE_BYTES + key.length + (value?.length ?? 0) + HASH_BYTES * (32 - Math.clz32(gap));
  }
}

export function hasPrefix(key: Uint8Array, prefix: Uint8Array): boolean {
  return prefix.every((byte, index) => key[index] === byte);
}
