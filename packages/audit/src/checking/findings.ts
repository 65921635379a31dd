/** What `check` can find, and the list of what it has found. */
import type { Notices } from "@sealane/receipt/audit";
import { spansOf } from "../log.js";

/** A report lists at most this many findings of each problem, and counts the others. */
export const FINDINGS_MAX = 1_000;

/**
 * About an event:
 * - `changed`: it does not fit the ledger's digest.
 * - `removed`: it is gone, and the ledger has no record of that.
 * - `added`: somebody has put it among the events that were already sent. It has only an `id`.
 * - `late`: the ledger got it long after the time that it names. No relay was running, its
 *   transaction was long, or somebody has added it afterwards.
 * - `unerased`: it was erased or has expired, and a restore has brought it back.
 *
 * About a table:
 * - `gap`: its triggers were off or replaced at some moment after `since`.
 * - `differs`: the row with this `key` is not as the log has it. The key is JSON, and `null`
 *   for an erased row.
 * - `unwatched`: it has no working trigger now.
 * - `unread`: it could not be compared, or its baseline is not done.
 * - `unerasable`: the column of its `person` is gone, so its new events name no person.
 *
 * About a decision that a restore has undone. `erase` and `expire` refuse while there is one:
 * - `hold`: a hold is lost, or a released one is back. Make it again, or release it.
 * - `undone`: a setting is lost. Repeat it if you want it, and acknowledge this.
 *
 * `waiting` means that no relay has sent an event, so the ledger cannot vouch for it.
 */
export type Finding =
  | {
      readonly problem: "changed" | "removed" | "added" | "late" | "unerased";
      readonly number: number;
      readonly id?: number;
    }
  | { readonly problem: "unwatched" | "unread" | "unerasable"; readonly table: string }
  | { readonly problem: "gap"; readonly table: string; readonly since: string }
  | {
      readonly problem: "differs";
      readonly table: string;
      readonly key: string;
      readonly how: "changed" | "added" | "removed";
    }
  | { readonly problem: "hold" | "undone"; readonly number: number; readonly advice: string }
  | { readonly problem: "waiting"; readonly since: string };

interface Subject {
  readonly number?: number;
  readonly tableId?: number | undefined;
  readonly times?: number;
}

export class Findings {
  readonly listed: Finding[] = [];
  /** For each problem, the numbers that an acknowledgement must name, and the ids of the tables. */
  readonly open = new Map<string, { count: number; spans: [number, number][]; tables: Set<number> }>();
  readonly counts = { acknowledged: 0, problems: 0 };
  readonly #notices: Notices;

  constructor(notices: Notices) {
    this.#notices = notices;
  }

  /** @returns Whether it is open, because nobody has acknowledged it. */
  add(finding: Finding, { number, tableId, times = 1 }: Subject = {}): boolean {
    if (number !== undefined && this.#notices.naming(`acknowledge ${finding.problem}`, number)) {
      this.counts.acknowledged += 1;
      return false;
    }
    const own = this.open.get(finding.problem) ?? { count: 0, spans: [], tables: new Set() };
    this.open.set(finding.problem, own);
    if (own.count < FINDINGS_MAX) this.listed.push(finding);
    own.count += times;
    this.counts.problems += times;
    if (number !== undefined) spansOf([number], own.spans);
    if (tableId !== undefined) own.tables.add(tableId);
    return true;
  }
}
