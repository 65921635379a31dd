/** Takes the content out of the events of one person, and names all that it leaves. */
import { setTimeout as delay } from "node:timers/promises";
import { safeText } from "@sealane/wire";
import { type Changed, nameChangedKeys, nameNewKeys } from "./changed-keys.js";
import { chooseKind, refusal } from "./choose.js";
import {
  type Claim,
  claimsOn,
  type Facts,
  factsSql,
  hasPassed,
  mayClaimSql,
  oldColumnsOf,
  ownersIn,
} from "./claims.js";
import { AuditError } from "./errors.js";
import type { Stored } from "./event.js";
import { strip } from "./forget.js";
import { heldError, readCover, readHolds, type StoredHold } from "./holds.js";
import { nameIndirect, readUnjudged } from "./indirect.js";
import { type Kind, type Kinds, readKinds } from "./kinds.js";
import { type KEEPABLE, type Left, Leftovers } from "./left.js";
import { listed, type Note, type OpenLog } from "./log.js";
import { namesakesOf } from "./namesakes.js";
import { readLinks } from "./other-keys.js";
import { ownerlessBeside, ownerlessSide } from "./ownerless.js";
import { nameReferred } from "./referred.js";
import { nameReferring } from "./referring.js";
import { flush } from "./relay.js";
import { type DryRun, type TableCount, Tally } from "./removal.js";
import { type Found, numberedIn, search } from "./stored.js";
import { nameUnreadable, underFormerKeys } from "./unreadable.js";
import { isSerious, judgeFor, verdictOn } from "./verdicts.js";

/** `erase` waits this long for the transactions that have made events before it began. */
const OPEN_WAIT_MS = 3_000;
const OPEN_POLL_MS = 50;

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

export interface Erasure {
  /** The kind of person that was erased. It is null if no event has a kind. */
  readonly kind: string | null;
  readonly erased: number;
  readonly tables: readonly TableCount[];
  /** The events that still have this value, and those that the log cannot judge. */
  readonly left: readonly Left[];
  /** Whether no event is left that may be this person's, apart from those that the caller keeps. */
  readonly isComplete: boolean;
}

type Match = Found & Facts & { readonly at: string | null; readonly claims: readonly Claim[] };

/** @throws {AuditError} `ambiguous`, `held`, `incomplete`. */
export async function erase(log: OpenLog, person: string, options: EraseOptions): Promise<number> {
  const { query, slowQuery } = log;
  const isQuiet = await awaitWriters(log);
  await flush(log, log.signal);
  const [kinds, holds, last] = [await readKinds(query), await readHolds(query), await numberedIn(query)];
  const { matches, unreadable } = await findMatches(log, kinds, person, last);
  const target = await findTarget(log, kinds, person, matches, options);
  const judge = judgeFor(kinds, target, options);

  const left = new Leftovers(kinds, options.keep ?? []);
  const chosen = new Map<Match, Claim>();
  for (const match of matches) {
    const verdict = verdictOn(match, judge);
    if (verdict?.why === "erase") chosen.set(match, verdict.claim);
    else if (verdict !== undefined) left.add(verdict.why, match.tableId, verdict.detail);
  }
  // Only the erasure of that other key has to decide about its events without a kind.
  const judgeOther = judgeFor(kinds, target, { kind: options.kind, withoutKind: options.withoutKind ?? "erase" });
  const eventsUnder: Changed<Match>["eventsUnder"] = async (value) =>
    (await findMatches(log, kinds, value, last)).matches.flatMap((match) => {
      const verdict = verdictOn(match, judgeOther);
      if (verdict === undefined || !isSerious(verdict)) return [];
      return [[match, verdict.why === "erase" ? verdict.claim.otherValue : undefined]];
    });
  const leads = [
    await nameChangedKeys({ person, chosen, eventsUnder }, left),
    await nameNewKeys({ person, chosen, eventsUnder }, await readLinks(slowQuery, kinds), left),
  ];
  const mayBeTarget = (kind: Kind | undefined) => target === undefined || kind === target || kind?.by === "guess";
  for (const [tableId, { kind, count }] of unreadable)
    if (mayBeTarget(kind) && count > 0) left.add("unreadable", tableId, undefined, count);
  const own = [...chosen.keys()].filter(({ tableId }) => unreadable.get(tableId)?.isLinked);
  leads.push(await nameUnreadable(query, kinds, { person, own, last }, left));
  const earlier = await underFormerKeys(query, kinds, [...chosen.keys()], last);
  for (const [{ tableId }] of earlier) left.add("disputed", tableId);
  if (!left.keeps("disputed")) leads.push(earlier.map(([, lead]) => lead));
  const ownerless = await decideOwnerless(log, kinds, last, chosen, left, options);
  const widened = [...unreadable].flatMap(([id, { isLinked }]) => (isLinked && id !== null ? id : []));
  // Once the person's own events are gone, nothing shows the kind that a repeated call means.
  const meant = target ? [target] : options.kind === undefined && chosen.size === 0 ? kinds.ofPersons : [];
  const unjudged = await readUnjudged(slowQuery, kinds, meant);
  const unset = await nameIndirect(log, kinds, { meant, unjudged }, widened, left);
  if (target !== undefined) {
    leads.push(await nameReferring(query, kinds, { person, target, chosen, unjudged, unset, last }, left));
    leads.push(await nameReferred(slowQuery, kinds, { kind: target, own: [...chosen.keys()] }, left));
  }
  if (!isQuiet) left.add("uncommitted", null, undefined, 0);

  const covers = await readCover(log, kinds, chosen.size > 0 ? holds : []);
  const hold = holds.find((each) => [...chosen.keys()].some((match) => covers(each, match)));
  if (hold !== undefined) throw heldError(hold);
  // An event without a claim is found only through the other events of its row.
  if (leads.flat().some(({ claims }) => claims.length === 0)) leads.push(ownerless);
  for (const lead of leads.flat()) if (chosen.delete(lead)) left.add("lead", lead.tableId);
  if (options.dryRun !== true) await take(log, chosen, options, holds);

  const tally = new Tally(kinds);
  for (const { tableId } of chosen.keys()) tally.add(tableId);
  const open = left.all.filter(({ mayBeOwn }) => mayBeOwn);
  const kind = target === undefined ? null : kinds.nameOf(target);
  options.onReport?.({ kind, erased: tally.sum, tables: tally.counts, left: left.all, isComplete: open.length === 0 });
  if (open.length === 0) return tally.sum;
  const reasons = open.map(({ table, advice }) => `${table ?? "The log"}: ${advice}`).join(". ");
  const done = `${options.dryRun === true ? "would erase" : "has erased"} ${tally.sum} events`;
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
    // The proof of an event without a recorded person allows only an expiry.
    const early = events.filter(({ isErasable }) => !isErasable);
    const newest = early.reduce((most, { at }) => Math.max(most, Date.parse(at ?? "") || 0), 0);
    const facts = { before: new Date(newest + 1).toISOString(), isErasure: true };
    await strip(log, early, keepsRow, { what: "expire", facts, note, holds });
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

/**
 * Nothing proves whose a row was while its person was null, so only the caller can decide.
 * @returns The events that go because of that decision, with the changes that lead to them.
 */
async function decideOwnerless(
  log: OpenLog,
  kinds: Kinds,
  last: number,
  chosen: Map<Match, Claim>,
  left: Leftovers,
  { withoutPerson }: EraseOptions,
): Promise<Match[]> {
  const seen = new Set([...chosen.keys()].map(({ id }) => id));
  const beside = await ownerlessBeside(log, kinds, last, [...chosen.keys()]);
  for (const [border, events] of beside) {
    const hasRowLeft = ownerlessSide(kinds, border) === "later";
    const own = { type: "own", kind: chosen.get(border)?.kind } as const;
    if (withoutPerson === "erase") chosen.set(border, own);
    else if (withoutPerson === "keep" && hasRowLeft) left.add("kept", border.tableId);
    else if (withoutPerson === undefined && (hasRowLeft || events.length > 0)) {
      // Only this event leads from the person to the others, so the next call needs it.
      chosen.delete(border);
      left.add("ownerless", border.tableId);
    }
    for (const event of events.filter(({ id }) => !seen.has(id))) {
      seen.add(event.id);
      const [heir] = ownersIn(kinds, event) ?? [];
      if (withoutPerson === "erase") chosen.set({ ...event, claims: [] }, { ...own, ...(heir != null && { heir }) });
      else left.add(withoutPerson === "keep" ? "kept" : "ownerless", event.tableId);
    }
  }
  return [...chosen.keys()].filter((event) => beside.has(event) || event.claims.length === 0);
}

/** Any number of events can be unreadable, so those are only counted. */
async function findMatches({ query }: OpenLog, kinds: Kinds, person: string, last: number) {
  const matches: Match[] = [];
  const unreadable = new Map<number | null, { kind: Kind | undefined; count: number; isLinked: boolean }>();
  const sql = { columns: `${factsSql(kinds)}, iso(e.at) as at`, where: mayClaimSql(kinds) };
  for await (const found of search<Facts & { at: string | null }>(query, last, sql, person, oldColumnsOf(kinds))) {
    for (const event of found) {
      const all = claimsOn(kinds, event, person);
      const claims = all.filter(({ type }) => type !== "unreadable");
      if (claims.length > 0) matches.push({ ...event, claims });
      for (const { kind, isLinked = false } of all.filter(({ type }) => type === "unreadable")) {
        const own = unreadable.get(event.tableId) ?? { kind, count: 0, isLinked };
        unreadable.set(event.tableId, {
          kind,
          count: own.count + Number(!isLinked),
          isLinked: own.isLinked || isLinked,
        });
      }
    }
  }
  return { matches, unreadable };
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
