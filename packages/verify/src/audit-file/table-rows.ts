/**
 * Plays the events of a table back (docs/spec/audit-log.md §3). Any later event can change any row,
 * so this keeps one small record for each tag until the file ends.
 */
import { fieldsOf } from "@sealane/wire";
import { rawMembers, strictly } from "./layers.js";

/** A map of V8 takes 2 ** 24 keys, and needs its room twice while it grows. */
const MAP_KEYS_MAX = 2 ** 22;

/** `state` is that of the last event with the highest rank. */
interface Version<State> {
  copies: number;
  rank: number;
  state: State | undefined;
}

export class TableRows<State> {
  readonly #mapKeysMax: number;
  #maps: Map<string, Version<State>>[] = [];

  constructor(mapKeysMax = MAP_KEYS_MAX) {
    this.#mapKeysMax = mapKeysMax;
  }

  /** @param tags - The second layer of an event. */
  play(tags: unknown, state: State): void {
    const { from, to, copies, rank, clears } = fieldsOf(tags);
    if (clears === true) this.#maps = [];
    if (typeof from === "string") this.#versionOf(from).copies -= 1;
    if (typeof to !== "string" || typeof copies !== "number" || typeof rank !== "number") return;
    const version = this.#versionOf(to);
    version.copies += copies;
    if (version.state === undefined || rank >= version.rank) Object.assign(version, { rank, state });
  }

  *[Symbol.iterator](): Generator<readonly [state: State, copies: number]> {
    for (const map of this.#maps)
      for (const { state, copies } of map.values()) if (copies > 0 && state !== undefined) yield [state, copies];
  }

  #versionOf(tag: string): Version<State> {
    const known = this.#maps.find((map) => map.has(tag))?.get(tag);
    if (known !== undefined) return known;
    if ((this.#maps.at(-1)?.size ?? this.#mapKeysMax) >= this.#mapKeysMax) this.#maps.push(new Map());
    const version = { copies: 0, rank: 0, state: undefined };
    this.#maps.at(-1)?.set(tag, version);
    return version;
  }
}

/** Gives a row the columns that its table has now. */
export function rowText(layer: ReadonlyMap<string, string>, columns: readonly unknown[]): string {
  const slots = slotsIn(layer);
  const bySlot = new Map([...rawMembers(layer.get("after")).values()].map((value, index) => [slots[index], value]));
  const members = columns.map((column) => {
    const { slot, name, fill = "null" } = fieldsOf(column);
    return `${JSON.stringify(name)}:${bySlot.get(slot) ?? fill}`;
  });
  return `{${members.join(",")}}`;
}

export function slotsIn(layer: ReadonlyMap<string, string>): readonly unknown[] {
  return [strictly(() => JSON.parse(layer.get("slots") ?? "[]"))].flat();
}
