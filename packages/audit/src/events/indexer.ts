/** Keeps the index of the events up to date (sql/indexing.ts). No answer depends on that. */

import type { Query } from "../database.js";
import type { Log, OpenLog } from "../log.js";
import { isMigrated } from "../migrated.js";
import { INDEX_STEP_EVENTS } from "../sql/indexing.js";

/** A relay pauses after this many steps, so that a backlog does not take a whole processor. */
const UPKEEP_STEPS_MAX = 64;

/**
 * Takes a step if the batch with these numbers has completed one. A failure must not keep events
 * from the ledger. `indexBacklog` meets it again, and reports it.
 */
export async function indexAfterBatch({ query }: Log, first: number, last: number): Promise<void> {
  const isDue = last - (last % INDEX_STEP_EVENTS) >= first;
  if (isDue && (await isMigrated(query))) await step(query).catch(() => {});
}

/** Indexes some of what a migration, a restore or a new foreign key has left. */
export async function indexBacklog({ query, signal }: OpenLog): Promise<void> {
  if (!(await isMigrated(query))) return;
  for (let steps = 0; steps < UPKEEP_STEPS_MAX && (await step(query)); steps++) signal.throwIfAborted();
}

/**
 * Indexes each event that has a number now. Only the owner of the log may call it.
 * @param scopes - The columns by which the caller will search.
 */
export async function indexAll({ query, signal }: OpenLog, scopes: readonly number[] = []): Promise<void> {
  const given = `{${scopes}}`;
  const [state] = await query<{ numbered: number }>("select numbered, index_also($1::bigint[]) from state", given);
  const sql = "select index_step($2::bigint) as did where not isempty(unindexed($1::bigint[], 1, $2::bigint))";
  while ((await query<{ did: boolean }>(sql, given, state?.numbered ?? 0))[0]?.did) signal.throwIfAborted();
}

async function step(query: Query): Promise<boolean> {
  return (await query<{ did: boolean }>("select index_step(null) as did"))[0]?.did === true;
}
