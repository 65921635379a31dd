/** Finds what is left of a person under earlier and later keys. */

import type { Found } from "../events/stored.js";
import { type Claim, type Facts, hasPassed } from "./claims.js";
import type { Leftovers } from "./left.js";
import type { LinksOf } from "./other-keys.js";
import { KEYS_MAX } from "./rewritten-rows.js";

type Event = Found & Facts;

/** An event under another key. If it is a change of that key, it comes with the other one. */
type Rest = [event: Event, otherValue: string | undefined];

export interface Changed<Own> {
  readonly person: string;
  /** The events that the erasure of `person` takes. */
  readonly chosen: ReadonlyMap<Own, Claim>;
  /** Finds the events that may belong to a key. */
  readonly eventsUnder: (value: string) => Promise<Rest[]>;
}

/**
 * Names the events under each key that the log has proven to be this person's too.
 * @returns The chosen events that lead the next call to them.
 */
export async function nameChangedKeys<Own extends Event>(changed: Changed<Own>, left: Leftovers): Promise<Own[]> {
  const changes = [...changed.chosen].flatMap(([event, { otherValue }]) => (otherValue ? { event, otherValue } : []));
  const nameRest = restNamer(changed, "other-value", left);
  const visited = new Set([changed.person]);
  const leads = new Set<Own>();
  let areAllNeeded = false;
  for (const { event, otherValue } of changes) {
    // The loop also visits the keys that it adds.
    const keys = [otherValue];
    for (const value of keys) {
      if (visited.has(value)) continue;
      visited.add(value);
      const rest = await nameRest(value, event);
      if (rest === undefined || rest.some(([, next]) => next === undefined)) areAllNeeded = true;
      else if (rest.length > 0) leads.add(event);
      keys.push(...(rest ?? []).flatMap(([, next]) => next ?? []));
    }
  }
  if (left.keeps("other-value")) return [];
  // If only changes are left, one way to each is enough. Otherwise a circle could never be erased.
  return areAllNeeded ? changes.map(({ event }) => event) : [...leads];
}

/**
 * Names the events under each value from which or to which the key may have changed, unproven.
 * @returns The chosen events that lead the next call to them.
 */
export async function nameNewKeys<Own extends Event>(
  changed: Changed<Own>,
  linksOf: LinksOf,
  left: Leftovers,
): Promise<Own[]> {
  const { person, chosen } = changed;
  const doubts = new Map<string | undefined, Own>();
  for (const [event, { kind }] of chosen) {
    for (const { keys, by, isOpen } of await linksOf(event)) {
      const others = keys.filter(({ value }) => value !== person);
      const isOwn = by === "rewrite" || keys.some((key) => key.kind === kind && key.value === person);
      // One of several values would only tempt the user to erase another person.
      if (by !== "root" && isOwn && (isOpen || others.length > 0))
        doubts.set(others.length === 1 ? others[0]?.value : undefined, event);
    }
  }
  const nameRest = restNamer(changed, "new-key", left);
  const leads: Own[] = [];
  for (const [value, event] of doubts) if ((await nameRest(value, event))?.length !== 0) leads.push(event);
  // A comparison shows a new key by two events, and both can be this person's.
  const compared = new Set(leads.flatMap(({ what, tableId }) => (what === "found" ? [tableId] : [])));
  const partners = [...chosen.keys()].filter(({ what, tableId }) => what === "found" && compared.has(tableId));
  return left.keeps("new-key") ? [] : [...leads, ...partners];
}

/**
 * @returns A function that names what the erasure leaves under a value. If it cannot search for
 * that, it names the table of the lead, and returns undefined.
 */
function restNamer({ chosen, eventsUnder }: Changed<Event>, why: "other-value" | "new-key", left: Leftovers) {
  const claims = new Map([...chosen].map(([{ id }, claim]) => [id, claim]));
  const stays = (claim: Claim | undefined, value: string): boolean =>
    claim === undefined || (hasPassed(claim) && claim.heir === value);
  const named = new Set<number>();
  let searches = 0;
  return async (value: string | undefined, lead: Event): Promise<Rest[] | undefined> => {
    if (value === undefined || ++searches > KEYS_MAX) {
      left.add(why, lead.tableId, value, 0);
      return undefined;
    }
    const rest = (await eventsUnder(value)).filter(([{ id }]) => stays(claims.get(id), value));
    for (const [{ id, tableId }] of rest) {
      if (!named.has(id)) left.add(why, tableId, value);
      named.add(id);
    }
    return rest;
  };
}
