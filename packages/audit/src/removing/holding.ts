/** Begins and ends holds. `holds.ts` says what they cover. */

import type { Query } from "../database.js";
import { AuditError } from "../errors.js";
import { indexAll } from "../events/indexer.js";
import { search } from "../events/search.js";
import { numberedIn } from "../events/stored.js";
import { claimClues, claimsOn, type Facts, factsSql, mayClaimSql, oldColumnsOf } from "../inference/claims.js";
import type { Kinds } from "../inference/kinds.js";
import { readIndexedKinds } from "../inference/searchable.js";
import { listed, type Note, type OpenLog, signed } from "../log.js";
import { decisionsNow, undoneIn } from "../restoring/undone.js";
import { keptOnlyBy, runFor } from "./holds.js";
import type { DryRun, TableCount } from "./removal.js";
import { readHolds } from "./removal.js";
import { byName, readTableNames, type Selection } from "./selection.js";

/** A hold covers the events that a query selects, those of a table, or else all. */
export interface Hold extends Note {
  /** A query as for `erase`. It runs again before each erasure and expiry. */
  readonly select?: string | undefined;
  readonly values?: readonly string[] | undefined;
  /** Gets the events that the query selects now. */
  readonly onReport?: (tables: readonly TableCount[]) => void;
  readonly table?: string | undefined;
  /** @deprecated Sealane can only guess what belongs to a person. Use `select`. */
  readonly person?: string | undefined;
  /** @deprecated It goes with `person`. */
  readonly kind?: string | undefined;
}

export interface ReleaseOptions extends Note, DryRun {
  /** Gets the events that no other hold covers. The call then reads all that have content. */
  readonly onReport?: (tables: readonly TableCount[]) => void;
}

export async function hold(log: OpenLog, name: string, { person, kind, table, ...note }: Hold): Promise<void> {
  const { query } = log;
  if (person !== undefined) await requirePerson(query, await readIndexedKinds(log), person, kind);
  const exists = (await readHolds(query)).some((each) => each.name === name);
  const action = exists && (await isUndone(log, name)) ? "hold_again" : "hold";
  await query(
    `select ${action}($1, $2, $3, $4, $5, $6)`,
    name,
    table ?? null,
    kind ?? null,
    person ?? null,
    ...signed(note),
  );
}

/**
 * The hold of a query may be given again, but it never shrinks.
 * @throws {AuditError} `bad-query`.
 */
export async function holdSelected(log: OpenLog, name: string, selection: Selection, options: Hold): Promise<void> {
  const { query } = log;
  await indexAll(log);
  const known = (await readHolds(query)).find((each) => each.name === name);
  const isLost = known !== undefined && (await isUndone(log, name));
  const refuse = (why: string) => new AuditError("bad-query", `${why}. No hold was made or changed`);
  if (known?.selection === null && !isLost)
    throw refuse(`the hold ${listed([name])} exists, and covers something else. Choose another name`);
  const { numbers, counts, shapes, altered, dropped } = await runFor(log, name, selection);
  if (dropped > 0 && !isLost) {
    const how = "If you mean that, make a hold with another name, and then release this one";
    throw refuse(`the query does not select ${dropped} of the events that the hold ${listed([name])} keeps. ${how}`);
  }
  // A hold with a typo would protect nothing.
  if (counts.length === 0) throw refuse("the query selects no event");
  const text = JSON.stringify(selection);
  if (known?.selection !== text || altered.length > 0 || isLost) {
    const sql = "select hold_selected($1, $2, $3::int8multirange, $4::jsonb, $5, $6, $7::jsonb)";
    await query(sql, name, text, numbers, shapes, ...signed(options), known ?? null);
  }
  const tables = byName(await readTableNames(log), counts);
  options.onReport?.([...tables].map(([table, events]) => ({ table, events })));
}

export async function release(log: OpenLog, name: string, options: ReleaseOptions): Promise<void> {
  const { query } = log;
  const { dryRun, onReport } = options;
  const exists = (await readHolds(query)).some((each) => each.name === name);
  const isLost = !exists && (await isUndone(log, name));
  const tables = onReport !== undefined && exists ? await keptOnlyBy(log, await readIndexedKinds(log), name) : [];
  if (!exists && !isLost) throw new AuditError("no-hold", `there is no hold ${listed([name])}`);
  if (dryRun !== true) {
    const lost = "select announce('release', jsonb_build_object('hold', $1::text), actor => $2, more => $3)";
    await query(isLost ? lost : "select release($1, $2, $3)", name, ...signed(options));
  }
  onReport?.(tables);
}

async function isUndone(log: OpenLog, name: string): Promise<boolean> {
  const decisions = await decisionsNow(log);
  return (await undoneIn(log.query, decisions)).some(({ number }) => decisions.facts.get(number)?.hold === name);
}

/** A hold with a typo would protect nothing. @throws {AuditError} `ambiguous`. */
async function requirePerson(query: Query, kinds: Kinds, person: string, given: string | undefined) {
  const sql = { columns: factsSql(kinds), where: mayClaimSql(kinds), clues: claimClues(kinds) };
  const others = new Set<string>();
  let hasKindless = false;
  for await (const found of search<Facts>(query, await numberedIn(query), sql, person, oldColumnsOf(kinds))) {
    for (const event of found) {
      for (const { type, kind } of claimsOn(kinds, event, person)) {
        if (type === "mention" || type === "unreadable" || type === "similar") continue;
        if (given === undefined || event.label === given) return;
        if (kind !== undefined && kinds.wasCalled(kind, given)) return;
        if (kind !== undefined) others.add(kinds.nameOf(kind));
        else if (event.label !== null) others.add(event.label);
        else hasKindless = true;
      }
    }
  }
  if (hasKindless && others.size === 0) return; // An event without a kind is of each.
  const why =
    others.size === 0 ? "no event names this person" : `events name this person only with the kind ${listed(others)}`;
  throw new AuditError("ambiguous", `${why}. No hold was made`);
}
