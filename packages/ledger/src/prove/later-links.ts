/**
 * Finds out which writes were the values of their keys at a past moment, for the pages of one
 * state. If a key has changed since, the link of its first later change names that write. So this
 * scans the entries after the moment, and keeps the links to the next part of the ledger.
 */
import type { DecodedEntry } from "../entry/decode-entry.js";
import { keyText } from "../entry/key-text.js";
import { readStamp } from "../entry/stamp.js";
import type { StateSurvey } from "./state-survey.js";

/** About this much memory holds the links of one state. Then the scan is repeated for the rest. */
const LINKS_BYTES_MAX = 16 * 1_048_576;
/** A link takes about this much besides its key. */
const LINK_BYTES = 56;

export class LaterLinks {
  /** @internal The pages of a state hand it on together with the links. */
  survey: StateSurvey | undefined;
  readonly #bytesMax: number;
  /** By key. Invariant: it has each link from `#low` to before `#high` in the scanned entries. */
  #links = new Map<string, number>();
  #bytes = 0;
  #low = 0;
  #high = 0;
  #start = 0;
  #next = 0;

  constructor(bytesMax: number = LINKS_BYTES_MAX) {
    this.#bytesMax = bytesMax;
  }

  /** The next entry to scan. */
  get next(): number {
    return this.#next;
  }

  /** Whether it would take time to get these links again. */
  get hasScanned(): boolean {
    return this.#next > this.#start;
  }

  /**
   * Prepares for questions about the writes of entry `at`.
   * @param end - The first entry after the moment.
   */
  aimAt(at: number, end: number): void {
    const isKept = this.#start === end && this.#low <= at && at < this.#high;
    this.#low = at;
    if (isKept) return;
    this.#links = new Map();
    this.#bytes = 0;
    this.#high = end;
    this.#start = end;
    this.#next = end;
  }

  /** @returns The seqno that the key's first later change names, if that is known. */
  linkOf(key: Uint8Array): number | undefined {
    return this.#links.size === 0 ? undefined : this.#links.get(keyText(key));
  }

  /** Takes the entry `next`, or a later one if those before it have no wanted link. */
  add(entry: DecodedEntry, map: string, isWanted: (key: Uint8Array) => boolean): void {
    this.#next = entry.seqno + 1;
    if (!entry.writeSet.some(({ name }) => name === map)) return;
    for (const { key, previous } of readStamp(entry)?.maps.find(({ name }) => name === map)?.changes ?? []) {
      if (previous < this.#low || previous >= this.#high || !isWanted(key)) continue;
      this.#links.set(keyText(key), previous);
      this.#bytes += LINK_BYTES + key.length;
    }
    while (this.#bytes > this.#bytesMax && this.#high > this.#low + 1) this.#shrink();
  }

  /** Drops the later half of the links. Those to entry `#low` always stay. */
  #shrink(): void {
    const seqnos = Float64Array.from(this.#links.values()).sort();
    this.#high = Math.max(this.#low + 1, seqnos[seqnos.length >> 1] ?? 0);
    for (const [id, previous] of this.#links) {
      if (previous >= this.#low && previous < this.#high) continue;
      this.#links.delete(id);
      this.#bytes -= LINK_BYTES + id.length;
    }
  }
}
