/** Takes the content out of the events that name one person. This folder is frozen (README.md). */

import { setTimeout as delay } from "node:timers/promises";
import { safeText } from "@sealane/wire";
import { AuditError } from "../errors.js";
import type { Stored } from "../events/event.js";
import { numberedIn } from "../events/stored.js";
import { flush } from "../ledger/relay.js";
import { listed, type Note, type OpenLog } from "../log.js";
import { readCover } from "../removing/holds.js";
import { type DryRun, readHolds, type StoredHold, type TableCount, Tally } from "../removing/removal.js";
import { expiryFactsFor, strip } from "../removing/strip.js";
import { chooseKind, refusal } from "./choose.js";
import { type Claim, hasPassed, ownersIn } from "./claims.js";
import { nameDoubts } from "./doubts.js";
import { type Kinds, readKinds } from "./kinds.js";
import { type KEEPABLE, type Left, Leftovers } from "./left.js";
import { findMatches, type Match } from "./matches.js";
import { namesakesOf } from "./namesakes.js";
import { heldError } from "./person-holds.js";
import { requireNoRival } from "./rivals.js";
import { readIndexedKinds } from "./searchable.js";
import { judgeFor, verdictOn } from "./verdicts.js";

/** `erase` waits this long for the transactions that have made events before it began. */
const OPEN_WAIT_MS = 3_000;
const OPEN_POLL_MS = 50;

/** @deprecated Select the events with a query, as in `audit.erase({ select, values })`. */
export interface EraseOptions extends Note, DryRun {
  /** What the person is, such as "customers". You need it if the value could name several. */
  readonly kind?: string;
  /** What to do with events that name the person, but no known kind. Needed only in doubt. */
  readonly withoutKind?: "erase" | "keep";
  /** What to do with the events of this person's rows from a time in which those had no person. */
  readonly withoutPerson?: "erase" | "keep";
  /** Leaves the events that `left` names for these reasons, and calls them `kept`. */
  readonly keep?: readonly (typeof KEEPABLE)[number][];
  /** Gets the result for each table, also if the call then throws `incomplete`. */
  readonly onReport?: (erasure: Erasure) => void;
}

/**
 * What the erasure of a person has done. Sealane does not know what else belongs to that person.
 * @deprecated Select the events with a query, as in `audit.erase({ select, values })`.
 */
export interface Erasure {
  /** The kind of person that was erased. It is null if no event has a kind. */
  readonly kind: string | null;
  readonly erased: number;
  readonly tables: readonly TableCount[];
  /** The events that it has noticed and left. The person may have others. */
  readonly left: readonly Left[];
  /**
   * Whether no entry of `left` has `mayBeOwn`. Despite its name, it does not say that the log has
   * nothing more about the person.
   */
  readonly isComplete: boolean;
}

/** @throws {AuditError} `ambiguous`, `held`, `incomplete`. */
export async function erase(log: OpenLog, person: string, options: EraseOptions): Promise<number> {
  const { query } = log;
  const isQuiet = await awaitWriters(log);
  await flush(log, log.signal);
  const [kinds, holds, last] = [await readIndexedKinds(log), await readHolds(query), await numberedIn(query)];
  requireNoRival(kinds);
  const named = options.kind === undefined ? [] : kinds.named(options.kind);
  const { matches, unreadable } = await findMatches(
    log,
    kinds,
    person,
    last,
    named.length === 1 ? named[0] : undefined,
  );
  const target = await findTarget(log, kinds, person, matches, options);
  const judge = judgeFor(kinds, target, options);

  const left = new Leftovers(kinds, options.keep ?? []);
  const chosen = new Map<Match, Claim>();
  const aliased = new Map<Match, string | undefined>();
  for (const match of matches) {
    const verdict = verdictOn(match, judge);
    if (verdict?.why === "erase") chosen.set(match, verdict.claim);
    else if (verdict?.why === "other-key") aliased.set(match, verdict.detail);
    else if (verdict !== undefined) left.add(verdict.why, match.tableId, verdict.detail, match.times);
  }
  nameAliased(kinds, aliased, left);
  const leads = await nameDoubts(log, kinds, { person, target, chosen, unreadable, last }, options, left);
  if (!isQuiet) left.add("uncommitted", null, undefined, 0);

  const covers = await readCover(log, kinds, chosen.size > 0 ? holds : []);
  const hold = holds.find((each) => [...chosen.keys()].some((match) => covers(each, match)));
  if (hold !== undefined) throw heldError(hold);
  for (const lead of leads) if (chosen.delete(lead)) left.add("lead", lead.tableId);
  if (options.dryRun !== true) await take(log, chosen, options, holds);

  const tally = new Tally(kinds);
  for (const { tableId } of chosen.keys()) tally.add(tableId);
  const open = left.all.filter(({ mayBeOwn }) => mayBeOwn);
  const kind = target === undefined ? null : kinds.nameOf(target);
  options.onReport?.({ kind, erased: tally.sum, tables: tally.counts, left: left.all, isComplete: open.length === 0 });
  if (open.length === 0) return tally.sum;
  const reasons = open.map(({ table, advice }) => `${table ?? "The log"}: ${advice}`).join(". ");
  const done = `${options.dryRun === true ? "would erase" : "has erased"} ${tally.sum} event${tally.sum === 1 ? "" : "s"}`;
  throw new AuditError("incomplete", `the log ${done}, but others may be this person's. ${safeText(reasons)}`);
}

/** Names the tables that still have a row of this person, or that may have one. */
export async function tablesWith({ query, slowQuery }: OpenLog, person: string, name: string | undefined) {
  const kinds = await readKinds(query);
  const meant = name === undefined ? undefined : kinds.named(name);
  const columns = kinds.columns.filter(
    ({ role, kind }) => role === "person" && (meant === undefined || meant.includes(kind) || kind.by === "guess"),
  );
  const tables: string[] = [];
  for (const label of new Set(columns.map((column) => column.label)))
    for (const { table } of await slowQuery<{ table: string }>("select tables_with($1, $2) as table", person, label))
      if (columns.some((column) => column.table === table)) tables.push(table);
  return tables;
}

/** The advice names the persons of the rows with this key. If it has changed hands, it warns. */
function nameAliased(kinds: Kinds, aliased: ReadonlyMap<Match, string | undefined>, left: Leftovers): void {
  const owners = new Map<number | null, Set<string>>();
  for (const event of aliased.keys())
    for (const owner of ownersIn(kinds, event) ?? [])
      if (owner !== null) owners.set(event.tableId, (owners.get(event.tableId) ?? new Set<string>()).add(owner));
  const warning = "But this key has had several persons, so that value may be a stranger's";
  for (const [{ tableId }, detail] of aliased)
    left.add("other-key", tableId, detail, 1, (owners.get(tableId)?.size ?? 0) > 1 ? warning : undefined);
}

/**
 * An interrupted call must leave a way to the rest. So the events without a claim go first, and
 * those among them first that are farthest from the person's own.
 */
async function take(log: OpenLog, chosen: ReadonlyMap<Match, Claim>, note: Note, holds: readonly StoredHold[]) {
  const passed = new Set([...chosen].flatMap(([{ id }, claim]) => (hasPassed(claim) ? `${id}` : [])));
  const keepsRow = ({ id, after }: Stored) => after !== null && passed.has(id ?? "");
  const all = [...chosen.keys()];
  const claimed = all.filter(({ claims }) => claims.length > 0);
  for (const events of [all.filter(({ claims }) => claims.length === 0).reverse(), claimed]) {
    const erasable = events.filter(({ isErasable }) => isErasable);
    await strip(log, erasable, keepsRow, { what: "erase", facts: {}, note, holds });
    const early = events.filter(({ isErasable }) => !isErasable);
    await strip(log, early, keepsRow, { what: "expire", facts: expiryFactsFor(early), note, holds });
  }
  await flush(log, log.signal);
}

/** Finds the kind that the caller means. @throws {AuditError} `ambiguous`. */
async function findTarget(log: OpenLog, kinds: Kinds, person: string, matches: Match[], options: EraseOptions) {
  const claims = matches.flatMap((match) => match.claims);
  const found = claims.flatMap(({ type, kind }) => ((type === "own" || type === "disputed") && kind) || []);
  const target = chooseKind(kinds, [...new Set(found)], options);
  if (target === undefined || options.kind !== undefined) return target;
  const others = await namesakesOf(log.slowQuery, kinds, { person, target, claims });
  if (others.length === 0) return target;
  const what = `this value names a person of the kind ${listed([kinds.nameOf(target)])}`;
  throw refusal(`${what}, and may also stand for one of ${listed(others)}. Say which kind you mean`);
}

/** @returns Whether each transaction has ended that had made events before this call. */
async function awaitWriters({ query, signal }: OpenLog): Promise<boolean> {
  const writers = async () => {
    const rows = await query<{ id: string }>(
      `select virtualtransaction as id from pg_locks where relation = 'events'::regclass and mode = 'RowExclusiveLock'
         and database = (select oid from pg_database where datname = current_database())`,
    );
    return rows.map(({ id }) => id);
  };
  const deadline = performance.now() + OPEN_WAIT_MS;
  let open = await writers();
  while (open.length > 0 && performance.now() < deadline) {
    await delay(OPEN_POLL_MS, undefined, { signal });
    const now = await writers();
    open = open.filter((id) => now.includes(id));
  }
  return open.length === 0;
}
