/**
 * Finds the decisions that the ledger has, and that a restore has taken from the database
 * (docs/spec/audit-log.md §6). It keeps no state, so no later restore can make the log forget one.
 */

import { DEPTH, Notices } from "@sealane/receipt/audit";
import { addNotices, INDEX_MAP, indexKeys, readStart } from "@sealane/verify/internal";
import { fieldsOf, fromUtf8, safeText } from "@sealane/wire";
import { noticePages, readNotices } from "../checking/compare.js";
import type { Query } from "../database.js";
import { AuditError } from "../errors.js";
import { HAS_CONTENT } from "../events/content.js";
import { actionClues, eventsSql } from "../events/search.js";
import { fromIndex } from "../ledger/indexed.js";
import { headOf, type OpenLog } from "../log.js";
import { readHolds } from "../removing/removal.js";
import { HAS_LOST } from "../sql/finding.js";

/** An error names this many decisions, and counts the others. */
const NAMED_MAX = 3;

/** The events after the number `$1`, and those that wait for a number. */
export const UNSENT = `(select waiting(1000000) union all select id from state, numbered($1::bigint + 1, numbered)) as unsent (id),
  lateral (select what, table_name, notice from events where id = unsent.id limit 1) as e`;

export interface Undone {
  /** The number of its notice. */
  readonly number: number;
  readonly what: "hold" | "release" | "watch" | "settings" | "detach" | "erase" | "expire";
  /** What was decided, by whom and when, and how to decide it again. */
  readonly advice: string;
}

/** It also keeps the facts of notices that a report does not need. */
export class Decisions extends Notices {
  readonly facts = new Map<number, Readonly<Record<string, unknown>>>();
  /** If so, `removalsOf` has the other erasures and expiries. */
  lacksRemovals = false;
  /** It has each decision among the events up to this number. */
  recorded = 0;

  override add(value: Uint8Array | undefined, arrived: number): void {
    super.add(value, arrived);
    const all: unknown[] = JSON.parse(fromUtf8(value ?? new Uint8Array())); // `Notices` has found a list.
    for (const facts of all.map(fieldsOf)) if (typeof facts.number === "number") this.facts.set(facts.number, facts);
  }
}

async function readDecisions(log: OpenLog, until: Date): Promise<Decisions> {
  const decisions = new Decisions();
  await readNotices(log, until, decisions);
  return decisions;
}

/** Leaves out the erasures and expiries in the ledger's index, because those grow with the log. */
export async function readOtherDecisions(log: OpenLog, until: Date): Promise<Decisions> {
  const decisions = new Decisions();
  const part = { map: INDEX_MAP, prefix: indexKeys.decisions(log.name), since: 0, until: until.getTime() };
  for await (const _ of noticePages(log, { until }, decisions, "/audit/erasures"));
  const begun = await fromIndex(log, readStart(log.name, part, decisions));
  if (begun === undefined) return readDecisions(log, until);
  addNotices(decisions, begun.changes);
  decisions.lacksRemovals = true;
  return decisions;
}

export async function decisionsNow(log: OpenLog): Promise<Decisions> {
  const { count } = await headOf(log, log.signal);
  const decisions = await readOtherDecisions(log, await log.proofs.endOfPeriod({ signal: log.signal }));
  decisions.recorded = count;
  return decisions;
}

/** @throws {AuditError} `undone` unless the database has each decision of the ledger. */
export async function requireDecided(log: OpenLog): Promise<void> {
  if (await isWhole(log)) return;
  const decisions = await decisionsNow(log);
  const undone = [...(await removalsIn(log, decisions)), ...(await undoneIn(log.query, decisions))];
  if (undone.length === 0) return;
  const named = undone.slice(0, NAMED_MAX).map(({ advice }) => advice);
  const more = undone.length > NAMED_MAX ? [`\`sealane audit check\` names all ${undone.length}`] : [];
  const what = "nothing was removed, because a restore has undone decisions";
  throw new AuditError("undone", safeText([what, ...more, ...named].join(". ")));
}

/**
 * Names the holds and settings that a person must decide again.
 * @param isLost - Default: the restores in the ledger say so.
 */
export async function undoneIn(
  query: Query,
  decisions: Decisions,
  isLost = (number: number): boolean => decisions.naming("restore", number) !== undefined,
): Promise<Undone[]> {
  const held = new Set((await readHolds(query)).map(({ name }) => name));
  const unsent = await query<{ name: string }>(
    `select notice::json->>'hold' as name from ${UNSENT} where what in ('hold', 'release') and notice is not null`,
    Math.max(decisions.recorded, decisions.all.at(-1)?.number ?? 0),
  );
  const ofHolds = new Map<string, Undone | undefined>();
  const others: Undone[] = [];
  for (const { what, number, table, who, at } of decisions.all) {
    const { hold, changed } = decisions.facts.get(number) ?? {};
    const by = `by ${JSON.stringify(who ?? "")} at ${new Date(at).toISOString()}`;
    if ((what === "hold" || what === "release") && typeof hold === "string") {
      // An older hold of that name may cover something else.
      const isUndone = what === "hold" ? !held.has(hold) || isLost(number) : held.has(hold);
      const done =
        what === "hold" ? `${table === "" ? "made" : `made for ${table}`} ${by}, is lost` : `released ${by}, is back`;
      const earlier =
        what === "hold" && held.has(hold) ? ". An earlier hold of that name is back, and may cover less" : "";
      const advice = `The hold ${JSON.stringify(hold)}, ${done}${earlier}. Make it again, or release it`;
      ofHolds.set(hold, isUndone ? { number, what, advice } : undefined);
    }
    if (!isLost(number) || decisions.naming("acknowledge undone", number) !== undefined) continue;
    const then = "Repeat that if you want it, and then run `sealane audit acknowledge undone`";
    if (what === "watch" || what === "detach") {
      const done = what === "watch" ? `The first settings of ${table}` : `The end of the watch of ${table}`;
      others.push({ number, what, advice: `${done}, ${by}, went with the restore. ${then}` });
    } else if (what === "settings" || (what === "alter" && `${changed}` !== "")) {
      // Release 0.4.0 did not say whether a migration or a user had changed a table.
      const names = Array.isArray(changed) ? `"${changed.join('" and "')}"` : "the columns or the settings";
      const advice = `A change of ${names}${table === "" ? "" : ` of ${table}`}, ${by}, is lost. ${then}`;
      others.push({ number, what: "settings", advice });
    }
  }
  for (const { name } of unsent) ofHolds.delete(name);
  return [...[...ofHolds.values()].filter((each) => each !== undefined), ...others];
}

/**
 * After a flush, a database that has lost no event has each notice of the ledger. That spares the
 * wait for the end of a period.
 */
async function isWhole({ slowQuery }: OpenLog): Promise<boolean> {
  const [row] = await slowQuery<{ isWhole: boolean }>(
    `select not ${HAS_LOST}
       and array(select name from holds order by 1) = array(select name from (
         select distinct on (1) notice::json->>'hold' as name, what from ${eventsSql(actionClues("hold", "release"))} as e
         where what in ('hold', 'release') and notice is not null order by 1, id desc) as last where what = 'hold' order by 1) as "isWhole"`,
  );
  return row?.isWhole === true;
}

/** The declaration of a restore repeats these, unless it is interrupted. */
async function removalsIn(log: OpenLog, decisions: Decisions): Promise<Undone[]> {
  const { query } = log;
  const removals = decisions.lacksRemovals ? await aroundLosses(log, decisions) : decisions;
  for (const { what, number, events, isErasure } of removals.all) {
    if ((what !== "erase" && what !== "expire") || decisions.naming("restore", number) === undefined) continue;
    const [first, last] = [events[0]?.[0] ?? 0, events.at(-1)?.[1] ?? 0];
    // An expired version may be current again, and then keeps its row until a later expiry.
    const kept = what === "erase" || isErasure ? removals.facts.get(number)?.kept : events;
    const spans = (json: string) =>
      `(select range_agg(int8range((span->>0)::bigint, (span->>1)::bigint, '[]')) from json_array_elements(${json}::json) as span)`;
    const back = await query(
      `select from (select * from numbered($1::bigint, $2::bigint) where ${spans("$3")} @> number offset 0) as n,
         lateral (select * from events where id = n.id limit 1) as e
       where ${HAS_CONTENT} and (e.depth = ${DEPTH.row} and ${spans("$4")} @> n.number) is not true limit 1`,
      first,
      last,
      events,
      Array.isArray(kept) ? kept : [],
    );
    const advice = "Erased or expired events are back. Run `sealane audit attach --restored` again";
    if (back.length > 0) return [{ number, what, advice }];
  }
  return [];
}

/** Reads all notices from the last decision before each loss until its restore. */
async function aroundLosses(log: OpenLog, { all }: Decisions): Promise<Decisions> {
  const found = new Decisions();
  for (const { events, arrived } of all.filter(({ what, events }) => what === "restore" && events.length > 0)) {
    const earlier = all.findLast(({ number }) => number > 0 && events.every(([first]) => number < first));
    const period = { since: new Date(earlier?.arrived ?? 0), until: new Date(arrived + 1) };
    for await (const _ of noticePages(log, period, found));
  }
  return found;
}
