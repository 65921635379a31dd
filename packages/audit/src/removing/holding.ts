/** Begins and ends holds. `person-holds.ts` says what they cover. */

import type { Query } from "../database.js";
import { AuditError } from "../errors.js";
import { search } from "../events/search.js";
import { numberedIn } from "../events/stored.js";
import { claimClues, claimsOn, type Facts, factsSql, mayClaimSql, oldColumnsOf } from "../inference/claims.js";
import type { Kinds } from "../inference/kinds.js";
import { readHolds } from "../inference/person-holds.js";
import { keptOnlyBy } from "../inference/released.js";
import { readIndexedKinds } from "../inference/searchable.js";
import { listed, type Note, type OpenLog, signed } from "../log.js";
import { decisionsNow, undoneIn } from "../restoring/undone.js";
import type { DryRun, TableCount } from "./removal.js";

/** A hold covers the events of a person, those of a table, or else all. */
export interface Hold extends Note {
  readonly person?: string | undefined;
  readonly kind?: string | undefined;
  readonly table?: string | undefined;
}

export interface ReleaseOptions extends Note, DryRun {
  /** Gets the events that no other hold covers. The call then reads those of this hold. */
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
