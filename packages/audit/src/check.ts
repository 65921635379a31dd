/** Finds rows of the log that somebody has changed, removed or added. */
import type { Proofs } from "@sealane/client";
import { compare, erasures, type Period } from "./compare.js";
import type { Log } from "./relay.js";

/** A report lists at most this many findings, and counts the others. */
const FINDINGS_MAX = 1_000;

/**
 * - `changed`: the row does not fit the ledger's digest.
 * - `removed`: the event is gone, and the ledger has no record of its erasure.
 * - `added`: the row has the number of another event, or one that the log has not given out.
 * - `late`: the ledger got the event long after the time that it names. Somebody has added it
 *   afterwards, or no relay was running.
 * - `unwatched`: a table or partition has no working trigger.
 */
export type Finding =
  | { readonly problem: "changed" | "removed" | "added" | "late"; readonly number: number }
  | { readonly problem: "unwatched"; readonly table: string };

export interface Report {
  /** The events in the ledger, and how many of them were erased. */
  readonly events: number;
  readonly erased: number;
  /** 0 if the log is whole. */
  readonly problems: number;
  /** The first 1,000 of them. */
  readonly findings: readonly Finding[];
}

export async function check(
  { name, query }: Log,
  proofs: Proofs,
  period: Period,
  { tables, lateMs }: { readonly tables: readonly string[]; readonly lateMs: number },
): Promise<Report> {
  const report = { events: 0, erased: 0, problems: 0, findings: [] as Finding[] };
  const add = (finding: Finding): void => {
    if (report.problems++ < FINDINGS_MAX) report.findings.push(finding);
  };
  const erased = new Set<number>();
  for await (const _ of erasures(proofs, name, period, erased)); // only the numbers count here
  for await (const each of compare(proofs, query, name, period)) {
    if ("page" in each) continue;
    const { number, time, found, others } = each;
    report.events += 1;
    if (found !== undefined) {
      if (others > 0) add({ problem: "added", number });
      // An event begins with its time. One without a time is not from this log either.
      const at = Date.parse(/^\{"at" : "([^"]+)"/.exec(found.event)?.[1] ?? "");
      if (!(time - at <= lateMs)) add({ problem: "late", number });
    } else if (others > 0) add({ problem: "changed", number });
    else if (erased.has(number)) report.erased += 1;
    else add({ problem: "removed", number });
  }

  const strangers = await query<{ number: string }>(
    `select number::text from sealane_audit.events
     where number < 1 or number > (select numbered from sealane_audit.state) limit ${FINDINGS_MAX}`,
  );
  for (const { number } of strangers) add({ problem: "added", number: Number(number) });
  for (const watched of tables) {
    const sql = "select sealane_audit.unwatched($1::text::regclass)::text as table";
    for (const { table } of await query<{ table: string }>(sql, watched)) add({ problem: "unwatched", table });
  }
  return report;
}
