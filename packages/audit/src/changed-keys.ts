/**
 * Finds what is left of a person under the earlier and later keys that the log has proven
 * (docs/spec/audit-log.md §5).
 */
import type { Claim, Facts } from "./claims.js";
import type { Leftovers } from "./left.js";
import { KEYS_MAX } from "./other-keys.js";
import type { Found } from "./stored.js";

type Event = Found & Facts;

/** Finds the events that may belong to a key. For a change of that key, it gives the other one. */
export type EventsUnder = (value: string) => Promise<[event: Event, otherValue: string | undefined][]>;

/**
 * Names each other key under which events are left.
 * @param chosen - The events that the erasure of `person` takes.
 * @returns Those of them that must stay, because only they lead the next call to the other events.
 */
export async function nameChangedKeys<Own extends Event>(
  person: string,
  chosen: ReadonlyMap<Own, Claim>,
  eventsUnder: EventsUnder,
  left: Leftovers,
): Promise<Own[]> {
  const changes = [...chosen].flatMap(([event, { otherValue }]) => (otherValue ? { event, otherValue } : []));
  const taken = new Set([...chosen.keys()].map(({ id }) => id));
  // For each key, a table that shows it. The loop also visits the keys that it adds.
  const keys = new Map(changes.map(({ event, otherValue }) => [otherValue, event.tableId]));
  let [searches, areNeeded] = [0, false];
  for (const [value, tableId] of keys) {
    const isSearched = ++searches <= KEYS_MAX;
    const rest = isSearched ? (await eventsUnder(value)).filter(([{ id }]) => !taken.has(id)) : [];
    if (rest.length > 0 || !isSearched) left.add("other-value", tableId, value);
    for (const [event, otherValue] of rest) {
      // If a change were a reason to keep another one, a circle of keys could never be erased.
      if (otherValue === undefined) areNeeded = true;
      else if (otherValue !== person) keys.set(otherValue, event.tableId);
    }
  }
  return areNeeded ? changes.map(({ event }) => event) : [];
}
