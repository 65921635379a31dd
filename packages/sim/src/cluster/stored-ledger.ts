/**
 * The entries on a simulated disk, and which of them crashes and damage leave. It has no bytes of a
 * file, so it does not imitate the scan of a real node. `tools/disks` runs that code itself.
 *
 * The ledger is simpler than a real one: it is a single file of any size. Its first entries can be
 * archived.
 */
import { type Seqno, seqno } from "@sealane/wire";
import type { SeededRandom } from "../random.js";

/** A chunk file has a header before its first entry. */
export const LEDGER_HEADER_BYTES = 8;
/** A disk writes whole sectors. */
export const SECTOR_BYTES = 512;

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
  /** After a crash or damage, until a node opens the ledger again. */
  #isClosed = false;
  /** The number of entries that were synced before the crash. */
  #promised = 0;
  /** The first entry that is damaged. */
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

  /** Whether damage has changed an entry up to `to`. */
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
    this.#isClosed = false;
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
    if (count <= 0 || count >= this.#entries.length || this.#isClosed) return false;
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
    this.#tear(how, synced);
    this.#isClosed = true;
  }

  /**
   * Flips one bit.
   * @param position - Where in the file, from 0 to 1.
   * @returns false when the ledger is empty.
   */
  flipBit(position: number): boolean {
    const bytes = bytesOf(this.#entries);
    return this.#damageAt(Math.min(bytes - 1, Math.floor(position * bytes)));
  }

  /** Removes the last bytes of the file. @returns false when the ledger is empty. */
  cutEnd(bytes: number): boolean {
    return this.#damageAt(Math.max(0, bytesOf(this.#entries) - bytes));
  }

  /**
   * Opens the file like a node that restarts. It keeps the entries before the first damaged one.
   * @param durable - The last entry that the node knows to be durable.
   * @param isIntact - Says whether an entry can be decoded.
   */
  open(durable: Seqno, isIntact: (entry: Uint8Array) => boolean): Opened {
    const end = this.#entries.findIndex((entry, index) => {
      const at = this.#firstSeqno + index;
      return at >= this.#firstChanged || (at > durable && !isIntact(entry));
    });
    const last = end < 0 ? this.lastSeqno : this.#firstSeqno + end - 1;
    if (last < durable) return { type: "corrupt" };
    this.#cut(last);
    const lostSynced = this.#entries.length < this.#promised;
    this.#promised = this.#entries.length;
    this.#isClosed = false;
    return { type: "opened", lostSynced };
  }

  /** Removes and returns the entries after `to`. */
  #cut(to: number): Uint8Array[] {
    if (to < this.#firstChanged) this.#firstChanged = Number.POSITIVE_INFINITY;
    return this.#entries.splice(Math.max(to - this.#firstSeqno + 1, 0));
  }

  /** @param offset - Counts from the start of the first entry. */
  #damageAt(offset: number): boolean {
    if (this.#entries.length === 0) return false;
    this.#firstChanged = Math.min(this.#firstChanged, this.#firstSeqno + countWithin(this.#entries, offset));
    this.#isClosed = true;
    return true;
  }

  /** A power failure tears the entries after the first `synced` ones, as `how` says. */
  #tear(how: PowerLoss, synced: number): void {
    const random = this.#random;
    const start = bytesOf(this.#entries.slice(0, synced));
    const whole = bytesOf(this.#entries);
    const length = random.chance(0.3) ? whole : start + random.upTo(whole - start);
    let intact = length;
    if (how === "reordered-writes") {
      const share = random.float();
      for (let at = start; at < length; at += SECTOR_BYTES - ((LEDGER_HEADER_BYTES + at) % SECTOR_BYTES))
        if (random.chance(share)) intact = Math.min(intact, at);
    }
    this.#entries.length = countWithin(this.#entries, intact);
  }
}

function bytesOf(entries: readonly Uint8Array[]): number {
  return entries.reduce((sum, { length }) => sum + length, 0);
}

/** How many entries from the start fit into so many bytes. */
function countWithin(entries: readonly Uint8Array[], bytes: number): number {
  let end = 0;
  const count = entries.findIndex(({ length }) => {
    end += length;
    return end > bytes;
  });
  return count < 0 ? entries.length : count;
}
