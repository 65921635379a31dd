/** Names the events that may be a person's, although they do not have the value that is erased. */

import type { Found } from "../events/stored.js";
import type { OpenLog } from "../log.js";
import { type Changed, nameChangedKeys, nameNewKeys } from "./changed-keys.js";
import type { Choice } from "./choose.js";
import { type Claim, type Facts, hasLostColumn, hasPassed, ownersIn } from "./claims.js";
import { currentAmong, unsettledAmong } from "./current-rows.js";
import { tablesWithCutLinks } from "./cut-links.js";
import { nameIndirect, readUnjudged } from "./indirect.js";
import type { Kind, Kinds } from "./kinds.js";
import type { Leftovers } from "./left.js";
import { findMatches, type Match, type Unreadable } from "./matches.js";
import { readLinks, rootColumn } from "./other-keys.js";
import { type Ownerless, ownerlessBeside } from "./ownerless.js";
import { readReferences } from "./references.js";
import { nameReferred } from "./referred.js";
import { nameReferring } from "./referring.js";
import { nameRivals } from "./rivals.js";
import { ownerlessSide } from "./stretches.js";
import { nameUnlinked } from "./unlinked.js";
import { nameUnreadable, underFormerKeys } from "./unreadable.js";
import { isSerious, judgeFor, verdictOn } from "./verdicts.js";

/** What an erasure has found among the events up to the number `last`. */
interface Findings {
  readonly person: string;
  readonly target: Kind | undefined;
  /** The caller's answer about events without a person adds to these, or takes some away. */
  readonly chosen: Map<Match, Claim>;
  readonly unreadable: ReadonlyMap<number | null, Unreadable>;
  readonly last: number;
}

interface Answers extends Choice {
  readonly withoutPerson?: "erase" | "keep";
}

/** @returns The chosen events that must stay, because they lead the next call to the named ones. */
export async function nameDoubts(
  log: OpenLog,
  kinds: Kinds,
  findings: Findings,
  answers: Answers,
  left: Leftovers,
): Promise<Match[]> {
  const underOtherValues = await nameOtherValues(log, kinds, findings, answers, left);
  const earlier = await nameEarlierEvents(log, kinds, findings, left);
  const { person, chosen, last } = findings;
  const { beside, pairs, otherTables } = await ownerlessBeside(log, kinds, last, [...chosen.keys()], [person]);
  const ownerless = await decideOwnerless(log, kinds, { chosen, beside }, answers, left);
  for (const id of otherTables) left.add(answers.withoutPerson === "keep" ? "kept" : "lost-link", id, undefined, 0);
  const stranded = await nameStranded(log, kinds, findings, answers, left);
  const unsettled = await nameUnsettled(log, kinds, findings, left);
  const leads = [
    ...underOtherValues,
    ...earlier,
    ...stranded,
    ...unsettled,
    ...(await nameOtherTables(log, kinds, findings, answers, left)),
  ];
  // An event without a claim is found only through the other events of its row.
  const needed = leads.some(({ claims }) => claims.length === 0) ? [...leads, ...ownerless] : leads;
  return withPartners(needed, chosen, pairs);
}

/**
 * Returns the events that this call must not erase yet: the leads, and each event that is paired
 * with an event that stays. A pair shows one row before and after a migration. If one were erased
 * alone, the next call would take that row for lost.
 */
function withPartners(leads: readonly Match[], chosen: Findings["chosen"], pairs: Ownerless<Match>["pairs"]): Match[] {
  const going = new Set([...chosen.keys()].map(({ id }) => id));
  for (const { id } of leads) going.delete(id);
  for (let count = 0; count !== going.size;) {
    count = going.size;
    for (const pair of pairs) if (!pair.every((id) => going.has(id))) for (const id of pair) going.delete(id);
  }
  return [...chosen.keys()].filter(({ id }) => !going.has(id));
}

/** The person may have had another key. */
async function nameOtherValues(
  log: OpenLog,
  kinds: Kinds,
  { person, target, chosen, last }: Findings,
  { kind, withoutKind = "erase" }: Answers,
  left: Leftovers,
): Promise<Match[]> {
  // Only the erasure of that other key has to decide about its events without a kind.
  const judge = judgeFor(kinds, target, { kind, withoutKind });
  const eventsUnder: Changed<Match>["eventsUnder"] = async (value) =>
    (await findMatches(log, kinds, value, last, target)).matches.flatMap((match) => {
      const verdict = verdictOn(match, judge);
      if (verdict === undefined || !isSerious(verdict)) return [];
      return [[match, verdict.why === "erase" ? verdict.claim.otherValue : undefined]];
    });
  return [
    ...(await nameChangedKeys({ person, chosen, eventsUnder }, left)),
    ...(await nameNewKeys({ person, chosen, eventsUnder }, await readLinks(log.slowQuery, kinds), left)),
  ];
}

/** A table may have events from a time in which it did not show its `person` column. */
async function nameEarlierEvents(
  { query }: OpenLog,
  kinds: Kinds,
  { person, target, chosen, unreadable, last }: Findings,
  left: Leftovers,
): Promise<Match[]> {
  const mayBeTarget = (kind: Kind | undefined) => target === undefined || kind === target || kind?.by === "guess";
  for (const [tableId, { kind, count }] of unreadable)
    if (mayBeTarget(kind) && count > 0) left.add("unreadable", tableId, undefined, count);
  const own = [...chosen.keys()].filter(({ tableId }) => unreadable.get(tableId)?.isLinked);
  const leads = await nameUnreadable(query, kinds, { person, own, last }, left);
  const earlier = await underFormerKeys(query, kinds, [...chosen.keys()], last);
  for (const [{ tableId }] of earlier) left.add("disputed", tableId);
  return left.keeps("disputed") ? leads : [...leads, ...earlier.map(([, lead]) => lead)];
}

/**
 * Nothing proves whose a row was while its person was null, so only the caller can decide.
 * @returns The events that go because of that decision, with the changes that lead to them.
 */
async function decideOwnerless(
  log: OpenLog,
  kinds: Kinds,
  { chosen, beside }: Pick<Findings & Ownerless<Match>, "chosen" | "beside">,
  { withoutPerson }: Answers,
  left: Leftovers,
): Promise<Match[]> {
  const seen = new Set([...chosen.keys()].map(({ id }) => id));
  const heirOf = (event: Facts): string | null => ownersIn(kinds, event)?.[0] ?? null;
  const orphans = [...beside]
    .flatMap(([border, { events }]) => [border, ...events])
    .filter((event) => withoutPerson === "erase" && heirOf(event) === null);
  const current = await currentAmong(log, kinds, orphans);
  const isUndeleted = (event: Found & Facts): boolean => current.has(event.id) && heirOf(event) === null;
  for (const [border, { events, isCut }] of beside) {
    const own = { type: "own", kind: chosen.get(border)?.kind } as const;
    const hasRowLeft = ownerlessSide(kinds, border) === "later";
    const others = events.filter(({ id }) => !seen.has(id));
    for (const { id } of others) seen.add(id);
    const doubts = [
      withoutPerson === undefined && (hasRowLeft || events.length > 0) && "ownerless",
      [border, ...events].some(isUndeleted) && "undeleted",
      isCut && "lost-link",
    ] as const;
    const doubt = doubts.find((why) => why && !left.keeps(why));
    if (withoutPerson === "keep") {
      for (const { tableId } of hasRowLeft ? [border, ...others] : others) left.add("kept", tableId);
      if (isCut) left.add("kept", border.tableId, undefined, 0);
    } else if (doubt) {
      // Only this event leads from the person to the others, so the next call needs it.
      chosen.delete(border);
      for (const { tableId } of [border, ...others]) left.add(doubt, tableId);
    } else {
      if (isCut) left.add("lost-link", border.tableId, undefined, 0);
      // The new row of such an event may be a stranger's.
      const mayHaveTwoRows = isCut && border.what === "found";
      if (hasRowLeft && !isUndeleted(border) && !mayHaveTwoRows) chosen.set(border, own);
      for (const event of others) {
        const heir = heirOf(event);
        chosen.set({ ...event, claims: [] }, { ...own, ...((heir !== null || isUndeleted(event)) && { heir }) });
      }
      for (const { tableId } of [border, ...others].filter(isUndeleted)) left.add("undeleted", tableId);
    }
  }
  return [...chosen.keys()].filter((event) => beside.has(event) || event.claims.length === 0);
}

/** A row loses its person without any event if a migration replaces that column by an empty one. */
async function nameStranded(
  log: OpenLog,
  kinds: Kinds,
  { chosen }: Findings,
  { withoutPerson }: Answers,
  left: Leftovers,
): Promise<Match[]> {
  const candidates = [...chosen].flatMap(([event, claim]) =>
    !hasPassed(claim) && hasLostColumn(kinds, event) ? event : [],
  );
  const current = await currentAmong(log, kinds, candidates);
  const stranded = candidates.filter(({ id }) => current.has(id));
  for (const { tableId } of stranded) left.add(withoutPerson === "keep" ? "kept" : "undeleted", tableId, undefined, 0);
  return withoutPerson === "keep" || left.keeps("undeleted") ? [] : stranded;
}

/** The next comparison needs the last version of a row, to show a change of its person or key. */
async function nameUnsettled(log: OpenLog, kinds: Kinds, { chosen }: Findings, left: Leftovers): Promise<Match[]> {
  const passed = new Set([...chosen].flatMap(([event, claim]) => (hasPassed(claim) ? event : [])));
  const { current, unknown } = await unsettledAmong(log, kinds, [...chosen.keys()]);
  const leads = [...current.filter((event) => !passed.has(event)), ...unknown];
  for (const { tableId } of leads) left.add("unsettled", tableId, undefined, 0);
  // The person may have had another key, which may be on hold.
  return unknown.some((event) => rootColumn(kinds, event)) ? [...chosen.keys()] : leads;
}

/** Other tables may refer to the person's rows, and those rows may refer to other tables. */
async function nameOtherTables(
  log: OpenLog,
  kinds: Kinds,
  { person, target, chosen, unreadable, last }: Findings,
  { kind, withoutPerson }: Answers,
  left: Leftovers,
): Promise<Match[]> {
  const { query, slowQuery } = log;
  const widened = [...unreadable].flatMap(([id, { isLinked }]) => (isLinked && id !== null ? id : []));
  // Once the person's own events are gone, nothing shows the kind that a repeated call means.
  const meant = target ? [target] : kind === undefined && chosen.size === 0 ? kinds.ofPersons : [];
  for (const id of await tablesWithCutLinks(slowQuery, kinds, meant))
    left.add(withoutPerson === "keep" ? "kept" : "lost-link", id, undefined, 0);
  await nameRivals(slowQuery, kinds, target, left);
  const unjudged = await readUnjudged(slowQuery, kinds, meant);
  const unset = await nameIndirect(log, kinds, { meant, unjudged }, widened, left);
  const all = await readReferences(log, kinds);
  await nameUnlinked(slowQuery, kinds, { meant, all }, left);
  if (target === undefined) return [];
  return [
    ...(await nameReferring(query, kinds, { person, target, chosen, unjudged, unset, last }, left)),
    ...(await nameReferred(slowQuery, kinds, { kind: target, own: [...chosen.keys()], all }, left)),
  ];
}
