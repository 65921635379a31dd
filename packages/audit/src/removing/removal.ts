/** What all calls that destroy something have in common: a trial run, and counts for each table. */
import { misuse } from "../errors.js";
import type { Kinds } from "../inference/kinds.js";

export interface DryRun {
  /** With true, the call answers and refuses as usual, but it destroys and records nothing. */
  readonly dryRun?: boolean | undefined;
}

export interface TableCount {
  /** It is null for the events that programs have recorded. */
  readonly table: string | null;
  readonly events: number;
}

/** A mistake in this option would destroy what the caller wanted to see. @throws {TypeError} */
export function isDryRun(options: DryRun): boolean {
  const { dryRun = false } = options;
  const isMisspelled = Object.keys(options).some((name) => name !== "dryRun" && /^dry[-_]?(run)?$/i.test(name));
  if (typeof dryRun !== "boolean" || isMisspelled)
    throw misuse(new TypeError('write "dryRun: true" for a trial run. Nothing was changed'));
  return dryRun;
}

export class Tally {
  readonly #kinds: Kinds;
  readonly #events = new Map<string | null, number>();

  constructor(kinds: Kinds) {
    this.#kinds = kinds;
  }

  add(tableId: number | null, events = 1): void {
    const table = this.#kinds.tables.get(tableId ?? 0)?.table ?? null;
    this.#events.set(table, (this.#events.get(table) ?? 0) + events);
  }

  get counts(): TableCount[] {
    const counts = [...this.#events].map(([table, events]) => ({ table, events }));
    return counts.sort((a, b) => ((a.table ?? "") < (b.table ?? "") ? -1 : 1));
  }

  get sum(): number {
    return [...this.#events.values()].reduce((sum, events) => sum + events, 0);
  }
}
