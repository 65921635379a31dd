/**
 * Says which exports the file of a table or a row must have, and which events follow each page
 * (docs/spec/audit-log.md §4.1). The maker of such a file and its check both ask this module.
 */
import { fieldsOf, utf8 } from "@sealane/wire";
import type { ProvenChange } from "../proof/facts.js";
import { BATCHES, changesOf, eventsIn, jsonOf, type ListedEvent, NOTICES } from "./batches.js";
import { INDEX_MAP, indexKeys } from "./index-keys.js";
import { falseFile } from "./layers.js";
import { Notices } from "./notices.js";
import type { Scope } from "./selection.js";

/** One export. Its times are in ms since 1970. */
export interface Part {
  readonly map: string;
  readonly prefix: string;
  readonly since: number;
  readonly until: number;
}

/** What the first line of format 3 says. The notices reach to `noticed`. */
export interface IndexedScope extends Scope {
  readonly table: string;
  readonly since: number;
  readonly until: number;
  readonly noticed: number;
}

/** What the ledger says about the tables of one name. */
export interface Noticed {
  readonly notices: Notices;
  /** The index has each event from this batch and this number on. */
  readonly start: ProvenChange;
  readonly from: number;
  /** The events whose table the ledger does not know, and those that remove all rows. */
  readonly unknown: readonly ListedEvent[];
  readonly clearing: readonly ListedEvent[];
}

/** It yields each export, and takes its changes. It returns undefined if the index has paused. */
export type Reading<Result> = Generator<Part, Result | undefined, readonly ProvenChange[]>;

export function* readNoticed({
  log,
  table,
  noticed: until,
}: Pick<IndexedScope, "log" | "table" | "noticed">): Reading<Noticed> {
  const whole = (prefix: string): Part => ({ map: INDEX_MAP, prefix, since: 0, until });
  const notices = new Notices();
  const begun = yield* readStart(log, whole(indexKeys.common(log)), notices);
  if (begun === undefined) return undefined;
  const { start, from, changes: common } = begun;
  const named = (yield whole(indexKeys.name(log, table))).flatMap((change) => listIn(change, "ids"));
  let own: readonly ProvenChange[] = [];
  for (const id of ascending([...named, ...notices.ofTable(table).map(({ tableId }) => tableId)]))
    own = own.concat((yield whole(indexKeys.notices(log, id))).filter(isFrom(start)));
  addNotices(notices, [...common, ...own]);
  return { notices, start, from, unknown: common.flatMap(listedIn), clearing: own.flatMap(listedIn) };
}

/**
 * Reads a key that says where the index begins, and adds all earlier notices to `notices`.
 * @returns Also the changes of that key from there on.
 */
export function* readStart(
  log: string,
  part: Part,
  notices: Notices,
): Reading<Pick<Noticed, "start" | "from"> & { readonly changes: readonly ProvenChange[] }> {
  const all = yield part;
  const start = all.findLast((change) => entryOf(change).from !== undefined);
  const from = start && entryOf(start).from;
  if (start === undefined || typeof from !== "number") return undefined;
  const earlier = from > 1 ? yield { map: NOTICES, prefix: "", since: 0, until: start.time + 1 } : [];
  for (const { value, time } of changesOf(log, earlier).filter(isBefore(start))) notices.add(value, time);
  return { start, from, changes: all.filter(isFrom(start)) };
}

/** Adds the notices in some entries of the index, in the order of their numbers. */
export function addNotices(notices: Notices, changes: readonly ProvenChange[]): void {
  const all = changes.flatMap((change) => listIn(change, "notices").map((json) => ({ json: fieldsOf(json), change })));
  for (const { json, change } of all.sort((a, b) => Number(a.json.number) - Number(b.json.number)))
    notices.add(utf8(JSON.stringify([json])), change.time);
}

export class Listing {
  /** The exports with the events, in their order. */
  readonly parts: readonly Part[];
  /** Whether the last events of the table may be only a part of a transaction. */
  isBehind = false;
  readonly #log: string;
  readonly #start: ProvenChange;
  readonly #endsInIndex: boolean;
  /** The events that came with the notices, the last one first. */
  readonly #others: ListedEvent[];

  constructor(scope: IndexedScope, { notices, start, from, unknown, clearing }: Noticed) {
    const { log, table, tag, stateOf, since, until, named } = scope;
    const own = notices.ofTable(table).filter(({ number }) => number === (stateOf ?? number));
    const ids = ascending(own.map(({ tableId }) => tableId));
    const keys = tag === undefined ? ids.map((id) => indexKeys.table(log, id)) : [indexKeys.row(log, tag)];
    const earlier = { map: BATCHES, prefix: "", since, until: Math.min(until, start.time + 1) };
    this.parts = [
      ...(named === undefined
        ? []
        : keys.map((prefix) => ({ map: INDEX_MAP, prefix, since: named, until: named + 1 }))),
      ...(from > 1 && since <= start.time ? [earlier] : []),
      ...keys.map((prefix) => ({ map: INDEX_MAP, prefix, since, until })),
    ];
    this.#log = log;
    this.#start = start;
    this.#endsInIndex = start.time < until;
    this.#others = [...unknown, ...(tag === undefined ? [] : clearing)]
      .filter(({ batch }) => since <= batch.time && batch.time < until)
      .sort((a, b) => b.number - a.number);
  }

  /** Takes the changes of each page in turn, and returns the events whose lines follow it. */
  eventsOn({ map }: Part, changes: readonly ProvenChange[], isLastOfFile: boolean): ListedEvent[] {
    const listed: ListedEvent[] = [];
    if (map === BATCHES) {
      for (const batch of changesOf(this.#log, changes).filter(isBefore(this.#start))) {
        const { events, isFull } = eventsIn(batch);
        listed.push(...events);
        // An index begins only with a batch that had room.
        this.isBehind = isFull && !this.#endsInIndex;
      }
    } else {
      for (const change of changes.filter(isFrom(this.#start))) {
        listed.push(...listedIn(change));
        this.isBehind = entryOf(change).isFull === true;
      }
    }
    const end = isLastOfFile ? Number.POSITIVE_INFINITY : (listed.at(-1)?.number ?? 0);
    const due = this.#others.splice(this.#others.findLastIndex(({ number }) => number > end) + 1);
    return [...listed, ...due].sort((a, b) => a.number - b.number);
  }
}

function listedIn(batch: ProvenChange): ListedEvent[] {
  return listIn(batch, "events").map((pair) => {
    const [number, digest]: readonly unknown[] = Array.isArray(pair) ? pair : [];
    if (typeof number === "number" && typeof digest === "string") return { number, digest, batch };
    throw noEntry();
  });
}

function listIn(change: ProvenChange, name: "ids" | "events" | "notices"): readonly unknown[] {
  const { [name]: list = [] } = entryOf(change);
  if (Array.isArray(list)) return list;
  throw noEntry();
}

function entryOf({ value }: ProvenChange): Readonly<Record<string, unknown>> {
  if (value === undefined) throw noEntry();
  return fieldsOf(jsonOf(value));
}

function noEntry(): Error {
  return falseFile("the ledger has no entry of an index here");
}

function ascending(ids: readonly unknown[]): number[] {
  return [...new Set(ids)].filter((id) => typeof id === "number").sort((a, b) => a - b);
}

function isBefore(start: ProvenChange): (change: ProvenChange) => boolean {
  return ({ txId }) => txId.seqno < start.txId.seqno;
}

function isFrom(start: ProvenChange): (change: ProvenChange) => boolean {
  return ({ txId }) => txId.seqno >= start.txId.seqno;
}
