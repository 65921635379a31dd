/**
 * The old entries of a simulated node: its archive, and the chunks that it fetches from other nodes
 * (docs/spec/node.md §8). The core decides, and this carries the bytes as a real host does.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError } from "@sealane/ledger";
import { EarlierChunk, leafBefore } from "@sealane/ledger/backup";
import type { Input } from "@sealane/node/core";
import { seqno } from "@sealane/wire";
import { type Chunk, chunksOf } from "./chunk-files.js";
import { entriesIn, type WantedRange } from "./simulated-disk.js";
import type { StoredLedger } from "./stored-ledger.js";

const ARCHIVE = "archive";

export class SimulatedPast {
  readonly #ledger: StoredLedger;
  /** Oldest first. The ledger on the disk continues them without a gap. */
  readonly #archived: Chunk[] = [];
  /** What the node had before it skipped ahead to a snapshot, oldest first. A gap follows. */
  #aside: readonly Chunk[] = [];

  constructor(ledger: StoredLedger) {
    this.#ledger = ledger;
  }

  get held(): Extract<Input, { type: "held" }> {
    const firstOnDisk = this.#ledger.firstSeqno;
    const first = this.#archived[0]?.first ?? firstOnDisk;
    const archives = this.#archived.length + this.#aside.length === 0 ? [] : [ARCHIVE];
    return { type: "held", first, firstOnDisk, archives, wants: first > 1 ? first - 1 : undefined, skipsAhead: true };
  }

  get aside(): readonly Chunk[] {
    return this.#aside;
  }

  /** Keeps the committed chunks until the entries after them are fetched. Empty the ledger next. */
  setAside(committed: number): void {
    this.#aside = [...this.#aside, ...this.chunks(committed).filter(({ isCommitted }) => isCommitted)];
    this.#archived.length = 0;
  }

  /** All chunks in the archive and on the disk, oldest first. */
  chunks(committed: number): readonly Chunk[] {
    return [...this.#archived, ...chunksOf(this.#ledger.firstSeqno, this.#ledger.entries, committed)];
  }

  /** Moves the chunks up to an entry to the archive. The last chunk always stays. */
  archive(to: number, committed: number): void {
    for (const chunk of this.chunks(committed).slice(this.#archived.length, -1))
      if (chunk.last <= to && this.#ledger.archive(seqno(chunk.last))) this.#archived.push(chunk);
  }

  /** @param entries - From entry 1 on. The archive gets only those that the disk lacks. */
  replaceArchive(entries: readonly Uint8Array[]): void {
    this.#aside = [];
    const lacking = entries.slice(0, this.#ledger.firstSeqno - 1);
    this.#archived.splice(0, this.#archived.length, ...chunksOf(1, lacking, lacking.length));
  }

  /** @returns entries of one archived chunk, or none. */
  read(range: WantedRange): readonly Uint8Array[] {
    const chunk = [...this.#aside, ...this.#archived].findLast(({ first }) => first <= range.from);
    return chunk === undefined ? [] : entriesIn(chunk.first, chunk.entries, range);
  }

  /** @returns false unless the chunk belongs to this ledger, just before its first entry. */
  prepend(suite: CryptoSuite, chunk: Chunk): boolean {
    const [oldest] = this.#archived;
    try {
      const leaf = leafBefore(suite, this.held.first, oldest?.entries ?? this.#ledger.entries);
      if (leaf === undefined) return false;
      const check = new EarlierChunk(suite, chunk.first, leaf);
      for (const bytes of chunk.entries) check.add(bytes);
      check.end();
    } catch (error) {
      if (error instanceof LedgerError) return false;
      throw error;
    }
    if (oldest === undefined) this.#ledger.prepend(chunk.entries);
    else this.#archived.unshift(chunk);
    this.#aside = this.#aside.filter(({ first }) => first < chunk.first);
    for (let own = this.#aside.at(-1); own?.last === this.#ledger.firstSeqno - 1; own = this.#aside.at(-1)) {
      this.#ledger.prepend(own.entries);
      this.#aside = this.#aside.slice(0, -1);
    }
    return true;
  }
}
