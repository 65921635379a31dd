/**
 * The ledger file on a simulated disk, and what crashes and damage leave of it. After a crash it is
 * read back with the rules of the ledger's real repair.
 *
 * The ledger is simpler than a real one: it is a single file of any size. Its first entries can be
 * archived.
 */
import { concatBytes, equalBytes, type Seqno, seqno } from "@sealane/wire";
import type { SeededRandom } from "../random.js";
import { LEDGER_HEADER_BYTES, readLedgerImage, SECTOR_BYTES } from "./ledger-image.js";

/**
 * What is left of unsynced writes after a power failure: nothing, only their start, or some of
 * their sectors.
 */
export type PowerLoss = "lost-suffix" | "torn-write" | "reordered-writes";

export type Opened =
  | {
      readonly type: "opened";
      /** Synced entries are missing. A real node cannot always notice that. */
      readonly lostSynced: boolean;
    }
  | { readonly type: "corrupt" };

type Change =
  | { readonly type: "append"; readonly entries: readonly Uint8Array[] }
  | { readonly type: "truncate"; readonly to: number; readonly removed: readonly Uint8Array[] };

export class StoredLedger {
  readonly #random: SeededRandom;
  #firstSeqno = seqno(1);
  #entries: Uint8Array[] = [];
  /** Changes to `#entries` that are not synced, oldest first. */
  #unsynced: Change[] = [];
  /** The bytes of the file after a crash or damage, until a node opens it again. */
  #image: Uint8Array | undefined;
  /** The number of entries that were synced before the crash. */
  #promised = 0;
  /** The first entry that was read with other bytes than were written. */
  #firstChanged = Number.POSITIVE_INFINITY;

  constructor(random: SeededRandom) {
    this.#random = random;
  }

  /** The first entry's seqno. An empty ledger will start there. */
  get firstSeqno(): Seqno {
    return this.#firstSeqno;
  }

  /** The last entry's seqno; `firstSeqno - 1` when there is none. */
  get lastSeqno(): Seqno {
    return seqno(this.#firstSeqno - 1 + this.#entries.length);
  }

  /** The last entry that certainly survives a power failure now. */
  get syncedSeqno(): Seqno {
    let last: number = this.lastSeqno;
    let lowest = Number.POSITIVE_INFINITY;
    for (const change of this.#unsynced.toReversed()) {
      if (change.type === "truncate") lowest = Math.min(lowest, change.to);
      last = change.type === "append" ? last - change.entries.length : last + change.removed.length;
    }
    return seqno(Math.min(last, lowest));
  }

  /** All entries from `firstSeqno` on, as a reader of the file finds them. */
  get entries(): readonly Uint8Array[] {
    return this.#entries;
  }

  /** The number of changes that are not synced. */
  get unsynced(): number {
    return this.#unsynced.length;
  }

  /** Whether damage has changed an entry up to `to`. It may still decrypt, as with another flag. */
  isChangedUpTo(to: Seqno): boolean {
    return this.#firstChanged <= to;
  }

  append(entries: readonly { readonly seqno: Seqno; readonly bytes: Uint8Array }[]): void {
    for (const [index, entry] of entries.entries()) {
      const previous = this.lastSeqno + index;
      if (entry.seqno !== previous + 1) throw new Error(`entry ${entry.seqno} does not follow ${previous}`);
    }
    const appended = entries.map(({ bytes }) => bytes);
    this.#entries.push(...appended);
    this.#unsynced.push({ type: "append", entries: appended });
  }

  truncate(to: Seqno): void {
    this.#unsynced.push({ type: "truncate", to, removed: this.#cut(to) });
  }

  /** The oldest `count` changes are durable now. */
  markSynced(count: number): void {
    this.#unsynced.splice(0, count);
  }

  /** Starts an empty ledger after a snapshot. */
  startAfter(snapshotSeqno: Seqno): void {
    if (this.#entries.length > 0) throw new Error(`the ledger has entries from ${this.#firstSeqno} on`);
    this.#firstSeqno = seqno(snapshotSeqno + 1);
  }

  /** Deletes all entries. The node starts again from a snapshot. */
  startOver(snapshotSeqno: Seqno): void {
    this.#entries = [];
    this.#image = undefined;
    this.#promised = 0;
    this.#firstChanged = Number.POSITIVE_INFINITY;
    this.startAfter(snapshotSeqno);
  }

  /**
   * Removes the entries up to `to`, as an archive does.
   * @returns false when nothing was removed.
   */
  archive(to: Seqno): boolean {
    const count = to - this.#firstSeqno + 1;
    if (count <= 0 || count >= this.#entries.length || this.#image !== undefined) return false;
    this.#entries.splice(0, count);
    this.#firstSeqno = seqno(this.#firstSeqno + count);
    return true;
  }

  /** Adds durable entries before the first one. */
  prepend(entries: readonly Uint8Array[]): void {
    this.#entries.unshift(...entries);
    this.#firstSeqno = seqno(this.#firstSeqno - entries.length);
  }

  /**
   * Power fails. All synced changes survive.
   * @param writing - The number of changes that the disk was writing. `how` says what is left of
   * them; later changes are lost.
   */
  crash(how: PowerLoss, writing: number): void {
    const changes = this.#unsynced.splice(0);
    for (const change of changes.toReversed()) {
      if (change.type === "append") this.#entries.length -= change.entries.length;
      else this.#entries.push(...change.removed);
    }
    this.#promised = this.#entries.length;
    const written = how === "lost-suffix" ? 0 : this.#random.upTo(writing);
    let synced = this.#entries.length;
    for (const change of changes.slice(0, written)) {
      if (change.type === "append") this.#entries.push(...change.entries);
      else {
        // A real disk syncs a truncation at once, and with it everything written before.
        this.#cut(change.to);
        synced = this.#entries.length;
        this.#promised = Math.min(this.#promised, synced);
      }
    }
    this.#image = this.#damageUnsynced(how, synced);
  }

  /**
   * Flips one bit.
   * @param position - Where in the file, from 0 to 1.
   * @returns false when the ledger is empty.
   */
  flipBit(position: number): boolean {
    const image = this.#bytes();
    const bits = (image.length - LEDGER_HEADER_BYTES) * 8;
    if (bits <= 0) return false;
    const bit = Math.min(bits - 1, Math.floor(position * bits));
    const byte = LEDGER_HEADER_BYTES + (bit >>> 3);
    image[byte] = (image[byte] ?? 0) ^ (1 << (bit & 7));
    return true;
  }

  /** Removes the last bytes of the file. @returns false when the ledger is empty. */
  cutEnd(bytes: number): boolean {
    const image = this.#bytes();
    if (image.length <= LEDGER_HEADER_BYTES) return false;
    this.#image = image.slice(0, Math.max(LEDGER_HEADER_BYTES, image.length - bytes));
    return true;
  }

  /**
   * Opens the file like a node that restarts.
   * @param durable - The last entry that the node knows to be durable.
   * @param isIntact - Says whether an entry can be decoded.
   */
  open(durable: Seqno, isIntact: (entry: Uint8Array) => boolean): Opened {
    const found = readLedgerImage(this.#bytes(), this.#firstSeqno, durable, isIntact);
    if (found === "corrupt") return { type: "corrupt" };
    const lostSynced = found.length < this.#promised;
    const changed = found.findIndex((entry, index) => !equalBytes(entry, this.#entries[index] ?? entry));
    if (changed >= 0) this.#firstChanged = Math.min(this.#firstChanged, this.#firstSeqno + changed);
    this.#entries = found;
    this.#promised = found.length;
    this.#image = undefined;
    return { type: "opened", lostSynced };
  }

  /** Removes and returns the entries after `to`. */
  #cut(to: number): Uint8Array[] {
    if (to < this.#firstChanged) this.#firstChanged = Number.POSITIVE_INFINITY;
    return this.#entries.splice(Math.max(to - this.#firstSeqno + 1, 0));
  }

  #bytes(): Uint8Array {
    this.#image ??= imageOf(this.#entries);
    return this.#image;
  }

  /**
   * Creates the file after a power failure: the first `synced` entries are intact, and the rest is
   * damaged as `how` says. Removes the damaged entries from `#entries`.
   */
  #damageUnsynced(how: PowerLoss, synced: number): Uint8Array {
    const random = this.#random;
    const start = imageOf(this.#entries.slice(0, synced)).length;
    const whole = imageOf(this.#entries);
    const length = random.chance(0.3) ? whole.length : start + random.upTo(whole.length - start);
    const image = whole.slice(0, length);
    if (how === "reordered-writes") {
      const share = random.float();
      for (let offset = start; offset < length; ) {
        const sectorEnd = Math.min(length, (Math.floor(offset / SECTOR_BYTES) + 1) * SECTOR_BYTES);
        if (random.chance(share)) image.fill(0, offset, sectorEnd);
        offset = sectorEnd;
      }
    }
    let end = start;
    let intact = synced;
    for (const entry of this.#entries.slice(synced)) {
      const stored = image.subarray(end, end + entry.length);
      if (stored.length < entry.length || !stored.every((byte, index) => byte === entry[index])) break;
      end += entry.length;
      intact++;
    }
    this.#entries.length = intact;
    return image;
  }
}

function imageOf(entries: readonly Uint8Array[]): Uint8Array {
  return concatBytes(new Uint8Array(LEDGER_HEADER_BYTES), ...entries);
}
