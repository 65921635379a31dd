/** Holds the entries that the host has last read for one search, and decides what it reads next. */
import { seqno } from "@sealane/wire";
import type { EntryRange } from "../log/entry-reads.js";

/** The size of one read from files. */
const READ_BYTES_MAX = 256 * 1024;
const PROBE_BYTES_MAX = 96 * 1024;
/** A search that goes forwards begins with a short read. Each further one is longer. */
const AHEAD_MIN = 128;
const AHEAD_MAX = 4_096;
/**
 * The most entries in one read for a search that goes backwards. It needs the last entry of the
 * read first, and a read of too many entries is full before it gets there.
 */
const BEHIND_MAX = 256;

export class EntryWindow {
  #first = 0;
  #entries: readonly Uint8Array[] = [];
  #ahead = AHEAD_MIN;
  #behind = BEHIND_MAX;

  entryAt(at: number): Uint8Array | undefined {
    return this.#entries[at - this.#first];
  }

  /**
   * @param towards - The entries from `at` to this earlier or later one are wanted too.
   * @param isProbe - Only the next signature is wanted, which is most often near.
   */
  rangeFor(at: number, towards: number, isProbe = false): EntryRange {
    const continues = at === this.#first + this.#entries.length;
    this.#ahead = continues ? Math.min(AHEAD_MAX, 4 * this.#ahead) : AHEAD_MIN;
    const from = Math.min(at, Math.max(towards, at - this.#behind + 1));
    const through = Math.max(at, Math.min(towards, at + this.#ahead - 1));
    return {
      from: seqno(from),
      through: seqno(through),
      bytesMax: isProbe && !continues ? PROBE_BYTES_MAX : READ_BYTES_MAX,
    };
  }

  /** @returns false if the host cannot read the entry `at`. */
  handleRead(at: number, { from }: EntryRange, entries: readonly Uint8Array[]): boolean {
    this.#first = from;
    this.#entries = entries;
    const hasIt = this.entryAt(at) !== undefined;
    // If earlier entries are large or archived, a shorter read still gets the wanted one.
    this.#behind = hasIt ? Math.min(BEHIND_MAX, this.#behind + 1) : Math.max(1, entries.length >> 1);
    return hasIt || from < at;
  }
}
