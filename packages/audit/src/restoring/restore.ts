/** Lets a restored database continue the log of the one that it replaces. */

import type { Span } from "@sealane/receipt/audit";
import { errorCode } from "@sealane/wire";
import { readNotices } from "../checking/compare.js";
import { HAS_CONTENT } from "../events/content.js";
import { indexAll } from "../events/indexer.js";
import type { NumberSet } from "../events/number-set.js";
import { search } from "../events/search.js";
import { type Found, numberedIn } from "../events/stored.js";
import { currentVersions } from "../events/versions.js";
import { take } from "../ledger/relay.js";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { groupsOf, headOf, type Note, type OpenLog, signed } from "../log.js";
import { isMigrated } from "../migrated.js";
import type { DryRun, TableCount } from "../removing/removal.js";
import { strip } from "../removing/strip.js";
import { DecisionsAndRemoved } from "./removed.js";
import { matchesIn, type Plan, planOf } from "./restore-plan.js";
import { type Decisions, type Undone, undoneIn } from "./undone.js";

/** The optional lists are there only if they are not empty. */
export interface Restored {
  /** Events of the ledger that this database lacks. */
  readonly lost: number;
  /**
   * Events that were erased or had expired, and that the restore had brought back. A dry run gives
   * an upper bound, because it also counts the expired versions that are current again.
   */
  readonly erasedAgain: number;
  readonly erasedAgainIn?: readonly TableCount[];
  /** Decisions that the log cannot repeat. `erase` and `expire` refuse until somebody does. */
  readonly undone?: readonly Undone[];
}

/** It may run again after an interruption. */
export async function declareRestore(log: OpenLog, options: Note & DryRun): Promise<Restored> {
  const { query, slowQuery, signal } = log;
  const head = await headOf(log, signal);
  const until = await log.proofs.endOfPeriod({ signal });
  const plan = await take(log, head, false).then(
    () => undefined,
    (error: unknown) => {
      if (errorCode(error) !== "copy") throw error;
      return planOf(log, until);
    },
  );
  const { agreed = await numberedIn(query), matched = [], lost = [] } = plan ?? {};
  const isReal = options.dryRun !== true;
  const hasIndex = await isMigrated(query);
  if (plan !== undefined && isReal) {
    // The original may still be running. Then it wins, and the next batch here is refused.
    const notices = lost.length === 0 ? [[]] : [...groupsOf(lost, BATCH_EVENTS_MAX)];
    const sql = "select restore($1::bigint, $2::bigint, $3::uuid, $4::jsonb, $5::jsonb, $6, $7)";
    if (hasIndex) await dropIndex(log);
    const given = hasIndex ? matched : Object.fromEntries([...matchesIn(matched)].flat());
    await slowQuery(sql, Math.min(agreed, head.count), head.count, head.mark, given, notices, ...signed(options));
  }
  const decisions = new DecisionsAndRemoved(
    matched.reduce((last, run) => Math.max(last, run.number + run.count), agreed),
  );
  await readNotices(log, until, decisions);
  const erasedAgainIn = await forgetAgain(log, decisions, { agreed, matched, lost }, isReal);
  const isLost = (number: number) => has(lost, number) || decisions.naming("restore", number) !== undefined;
  if (isReal) await acceptAgain(log, decisions, isLost);
  if (isReal && hasIndex) await indexAll(log);
  const undone = await undoneIn(query, decisions, isLost);
  return {
    lost: lost.reduce((sum, [first, last]) => sum + last - first + 1, 0),
    erasedAgain: erasedAgainIn.reduce((sum, { events }) => sum + events, 0),
    ...(erasedAgainIn.length > 0 && { erasedAgainIn }),
    ...(undone.length > 0 && { undone }),
  };
}

/** Otherwise `restore` would drop the whole index in one statement. */
async function dropIndex({ query, signal }: OpenLog): Promise<void> {
  const sql = `select first, drop_parts(first, first)
    from (select first from index_parts where first > $1::bigint order by first limit 1) as part`;
  for (let first: number | undefined = 0; first !== undefined;) {
    signal.throwIfAborted();
    const [part]: readonly { first: number }[] = await query(sql, first);
    first = part?.first;
  }
}

/**
 * Repeats each erasure and expiry that the ledger knows. An expired version of a row can be the
 * current one again. It then keeps its row, or no comparison would see a change of it.
 */
async function forgetAgain(
  log: OpenLog,
  { removed, rowless, erased }: DecisionsAndRemoved,
  plan: Plan,
  isReal: boolean,
): Promise<TableCount[]> {
  type Row = Found & { depth: number | null; table: string | null };
  const sql = {
    columns: `e.depth, (select settings->>'table' from tables where id = table_of(e)) as table`,
    where: HAS_CONTENT,
  };
  async function* withContent(): AsyncGenerator<readonly Row[]> {
    yield* search<Row>(log.query, plan.agreed, sql);
    for (const pairs of matchesIn(plan.matched))
      yield await log.query<Row>(
        `select (pair->>0)::bigint as number, e.id, ${sql.columns} from json_array_elements($1::json) as pair,
         lateral (select * from events where id = (pair->>1)::bigint limit 1) as e where ${sql.where} order by 1`,
        pairs,
      );
  }
  const counts = new Map<string | null, number>();
  let current: NumberSet | undefined;
  const losesRow = (number: number) => erased.has(number) || (rowless.has(number) && !current?.has(number));
  for await (const found of withContent()) {
    if (isReal && found.some(({ number }) => rowless.has(number) && !erased.has(number)))
      current ??= await currentVersions(log);
    const due = found.filter(({ number, depth }) => (depth === null ? removed.has(number) : losesRow(number)));
    for (const { table } of due) counts.set(table, (counts.get(table) ?? 0) + 1);
    if (isReal) await strip(log, due, ({ number, after }) => after !== null && !losesRow(number));
  }
  return [...counts].map(([table, events]) => ({ table, events }));
}

/** The ledger keeps an acknowledgement, but a table of the copy may still wait for it. */
async function acceptAgain({ query }: OpenLog, decisions: Decisions, isLost: (number: number) => boolean) {
  const gaps = decisions.all.filter(({ what }) => what === "gap");
  for (const { tableId, number } of new Map(gaps.map((gap) => [gap.tableId, gap])).values()) {
    const seen = decisions.naming("acknowledge gap", number);
    if (seen !== undefined && isLost(seen.number) && !isLost(number))
      await query("select accept(id) from tables where id = $1::int and has_gap", tableId);
  }
}

function has(spans: readonly Span[], number: number): boolean {
  return spans.some(([first, last]) => first <= number && number <= last);
}
