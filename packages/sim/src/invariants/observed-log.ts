/**
 * A log for the checks. It keeps an index of signatures, configurations and views, so that checks
 * do not become slower as the log grows.
 */

import type { NodeId, View } from "@sealane/wire";
import { isSignature } from "../deprecated/entry.js";
import { Hash } from "../hash.js";
import type { StoredEntry } from "./stored-entry.js";

interface ViewRun {
  readonly view: number;
  readonly firstSeqno: number;
}

export class ObservedLog {
  readonly #entries: StoredEntry[] = [];
  /** For each seqno, a hash of all entries up to it. Index 0 is the hash of the empty log. */
  readonly #prefixes: number[] = [0];
  /** The first entry after each change of the view. Invariant: sorted by seqno. */
  readonly #runs: ViewRun[] = [];
  readonly #signatures: number[] = [];
  readonly #configurations: StoredEntry[] = [];
  readonly #retirements: StoredEntry[] = [];
  /** Entries that break MonoLogInv. */
  readonly #misplaced: number[] = [];
  #changes = 0;

  /** All entries. Index 0 holds seqno 1. The array changes with the log. */
  get entries(): readonly StoredEntry[] {
    return this.#entries;
  }

  get length(): number {
    return this.#entries.length;
  }

  /** The number of changes to the log. */
  get changes(): number {
    return this.#changes;
  }

  at(seqno: number): StoredEntry | undefined {
    return this.#entries[seqno - 1];
  }

  /** @deprecated Use `holdsPrefix` to compare two logs. */
  prefix(length: number): number | undefined {
    return this.#prefixes[length];
  }

  /** The view of the entry at a seqno; 0 when there is no entry. */
  viewAt(seqno: number): number {
    return this.#entries[seqno - 1]?.view ?? 0;
  }

  /** The seqno of the last signature; 0 when there is none. */
  get lastSignature(): number {
    return this.#signatures.at(-1) ?? 0;
  }

  /**
   * The first entry that has a lower view than the one before it, or that starts a view although
   * the entry before it is not a signature.
   */
  get firstMisplaced(): number | undefined {
    return this.#misplaced[0];
  }

  /** The entries with a configuration, in order. */
  get configurations(): readonly StoredEntry[] {
    return this.#configurations;
  }

  /** The second entries of removals, in order. */
  get retirements(): readonly StoredEntry[] {
    return this.#retirements;
  }

  /** The last entry of a view; 0 when there is none. */
  lastOf(view: View): number {
    for (let i = this.#runs.length - 1; i >= 0; i--) {
      if (this.#runs[i]?.view === view) return (this.#runs[i + 1]?.firstSeqno ?? this.length + 1) - 1;
    }
    return 0;
  }

  /**
   * The entry up to `end` that last removed `node` from the configurations; 0 when there is none,
   * because the node never was a voter; `Infinity` when it is a voter.
   */
  removalOf(node: NodeId, end = this.length): number {
    let removal = 0;
    for (const { seqno, configuration } of this.#configurations) {
      if (seqno > end) break;
      if (configuration?.includes(node) === true) removal = Number.POSITIVE_INFINITY;
      else if (removal === Number.POSITIVE_INFINITY) removal = seqno;
    }
    return removal;
  }

  /** A 52-bit hash of the first `length` entries; undefined when the log is shorter. */
  prefixHash(length: number): number | undefined {
    return this.#prefixes[length];
  }

  /** Whether both logs have `length` entries, and these are equal. */
  holdsPrefix(other: ObservedLog, length: number): boolean {
    const own = this.prefixHash(length);
    return own !== undefined && own === other.prefixHash(length);
  }

  append(...entries: readonly StoredEntry[]): void {
    for (const entry of entries) {
      const before = this.#entries.at(-1);
      const seqno = this.#entries.push(entry);
      this.#prefixes.push(chained(this.#prefixes[seqno - 1] ?? 0, entry));
      if (before?.view !== entry.view) {
        this.#runs.push({ view: entry.view, firstSeqno: seqno });
        if (before !== undefined && (before.view > entry.view || !isSignature(before))) this.#misplaced.push(seqno);
      }
      if (isSignature(entry)) this.#signatures.push(seqno);
      if (entry.configuration !== undefined) this.#configurations.push(entry);
      if (entry.retired !== undefined || entry.spares !== undefined) this.#retirements.push(entry);
    }
    this.#changes += 1;
  }

  /** Removes all entries after `to`. */
  truncate(to: number): void {
    if (to >= this.length) return;
    this.#entries.length = to;
    this.#prefixes.length = to + 1;
    dropAbove(this.#runs, ({ firstSeqno }) => firstSeqno > to);
    dropAbove(this.#signatures, (seqno) => seqno > to);
    dropAbove(this.#misplaced, (seqno) => seqno > to);
    dropAbove(this.#configurations, ({ seqno }) => seqno > to);
    dropAbove(this.#retirements, ({ seqno }) => seqno > to);
    this.#changes += 1;
  }
}

function dropAbove<T>(list: T[], isAbove: (item: T) => boolean): void {
  for (let last = list.at(-1); last !== undefined && isAbove(last); last = list.at(-1)) list.pop();
}

function chained(prefix: number, entry: StoredEntry): number {
  const { view, seqno, data } = entry;
  const hash = new Hash(prefix / 2 ** 26, prefix % 2 ** 26).add(view).add(seqno);
  return hash.add(isSignature(entry) ? 1 : 0).addText(data).number;
}
