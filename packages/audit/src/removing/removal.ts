/** What all calls that destroy something have in common: holds, a trial run, and counts. */
import type { Query } from "../database.js";
import type { Kinds } from "../inference/kinds.js";
import { DECIDED } from "../sql/forgetting.js";

export interface DryRun {
  /** With true, the call answers and refuses as usual, but it destroys and records nothing. */
  readonly dryRun?: boolean | undefined;
}

export interface TableCount {
  /** It is null for the events that programs have recorded. */
  readonly table: string | null;
  readonly events: number;
}

/** A row of the table `holds`. */
export interface StoredHold {
  readonly name: string;
  readonly table_name: string | null;
  readonly kind: string | null;
  readonly person: string | null;
  /** A `Selection` in JSON. A log of an earlier release lacks this column. */
  readonly selection?: string | null;
}

export async function readHolds(query: Query): Promise<readonly StoredHold[]> {
  const rows = await query<{ hold: StoredHold }>(`select ${DECIDED} as hold from holds as h order by name`);
  return rows.map(({ hold }) => hold);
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
