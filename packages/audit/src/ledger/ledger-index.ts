/**
 * Works out what a batch adds to the ledger's index (docs/spec/audit-log.md §2.1). The history of a
 * key there lists the events of one table or row, so a file needs no others.
 */
import { indexKeys, RANGE_EVENTS, rangeOf, TAG } from "@sealane/verify/internal";
import { fieldsOf, utf8 } from "@sealane/wire";
import { BATCH_EVENTS_MAX } from "../limits.js";

/** A batch writes at most this many parts of erasures and expiries. Every file shows the others. */
const REMOVAL_PARTS_MAX = 4_096;
/** A key has 1,024 bytes. A schema and a table of PostgreSQL have at most 383 in UTF-8. */
const NAME_BYTES_MAX = 448;
/** The tables of one run of full batches. A further one counts as behind until its next event. */
const BEHIND_MAX = 10_000;

type Notice = Readonly<Record<string, unknown>>;

/** One value of the index. It has only what its own batch adds, apart from `ids`. */
export interface IndexEntry {
  /** The index has all events from this number on. With null, it has paused. */
  from?: number | null;
  events?: [number: number, digest: string][];
  notices?: Notice[];
  ids?: readonly number[];
  isFull?: true;
}

export interface Indexed {
  /** The first and the last event in the index. Both are null after a pause. */
  readonly from: number | null;
  readonly count: number | null;
  /** The tables whose last entry has `isFull`. */
  readonly behind: readonly number[];
}

export interface IndexedBatch {
  readonly log: string;
  readonly first: number;
  readonly digests: readonly string[];
  /** The first two layers of each event, which must fit its digest. Release 0.4.0 sends none. */
  readonly layers: readonly (readonly string[] | undefined)[] | undefined;
  readonly notices: readonly Notice[];
}

/** @param idsAt - Returns the ids that the key of a name has so far. */
export function indexBatch(
  batch: IndexedBatch,
  earlier: Indexed | undefined,
  idsAt: (key: string) => readonly number[],
): { readonly entries: ReadonlyMap<string, IndexEntry>; readonly indexed: Indexed } {
  const { log, first, digests, layers } = batch;
  const entries = new Entries();
  const common = indexKeys.common(log);
  const places = layers?.map(placeOf) ?? [];
  const isFull = digests.length >= BATCH_EVENTS_MAX;
  const continues = earlier?.count === first - 1;
  // Every file would have to show the waiting events of release 0.3.0, which have no layers.
  const mayBegin = (first === 1 || !isFull) && !places.includes(undefined);
  if (layers === undefined || !(continues || mayBegin)) {
    if (typeof earlier?.count === "number") entries.at(common).from = null;
    return { entries, indexed: { from: null, count: null, behind: [] } };
  }
  if (!continues) for (const key of [common, indexKeys.decisions(log)]) entries.at(key).from = first;

  const tables = new Set<number>();
  for (const [index, digest] of digests.entries()) {
    const place = places[index];
    for (const key of place === undefined ? [common] : keysOf(log, place)) entries.addEvent(key, first + index, digest);
    if (typeof place?.tableId === "number") tables.add(place.tableId);
  }
  const behind = continues ? earlier.behind : [];
  if (isFull) for (const id of tables) entries.at(indexKeys.table(log, id)).isFull = true;
  else for (const id of behind) entries.at(indexKeys.table(log, id));
  addNotices(entries, batch, idsAt);
  const count = first + digests.length - 1;
  const stillBehind = isFull ? [...new Set([...behind, ...tables])].slice(0, BEHIND_MAX) : [];
  return { entries, indexed: { from: continues ? earlier.from : first, count, behind: stillBehind } };
}

class Entries extends Map<string, IndexEntry> {
  /** A new key gets an empty entry. */
  at(key: string): IndexEntry {
    const entry = this.get(key) ?? {};
    this.set(key, entry);
    return entry;
  }

  addEvent(key: string, number: number, digest: string): void {
    const entry = this.at(key);
    entry.events ??= [];
    entry.events.push([number, digest]);
  }

  addNotice(key: string, notice: Notice): void {
    const entry = this.at(key);
    entry.notices ??= [];
    entry.notices.push(notice);
  }
}

interface EventPlace {
  readonly tableId: number | null;
  readonly tags: readonly string[];
  readonly clears: boolean;
}

/** @returns undefined if the layers do not say what the event is about. */
function placeOf(layers: readonly string[] | undefined): EventPlace | undefined {
  try {
    const { tableId } = fieldsOf(JSON.parse(layers?.[0] ?? ""));
    const { from, to, clears } = fieldsOf(JSON.parse(layers?.[1] ?? ""));
    const tags = (from === to ? [to] : [from, to]).filter((tag) => tag !== null);
    const isKnown = (tableId === null || isInteger(tableId)) && tags.every(isTag);
    return isKnown ? { tableId, tags, clears: clears === true } : undefined;
  } catch {
    return undefined;
  }
}

function keysOf(log: string, { tableId, tags, clears }: EventPlace): string[] {
  if (tableId === null) return [];
  const rows = clears ? [indexKeys.notices(log, tableId)] : tags.map((tag) => indexKeys.row(log, tag));
  return [indexKeys.table(log, tableId), ...rows];
}

function addNotices(entries: Entries, { log, notices }: IndexedBatch, idsAt: (key: string) => readonly number[]) {
  let room = REMOVAL_PARTS_MAX;
  for (const notice of notices) {
    const { number, what, who, at, before, isErasure, tableId, table } = notice;
    const isRemoval = what === "erase" || what === "expire";
    const parts = isRemoval ? byRange(notice.events, room) : undefined;
    if (parts !== undefined) {
      for (const [range, events] of parts)
        entries.addNotice(indexKeys.removals(log, range), { number, what, who, at, before, isErasure, events });
      room -= parts.size;
      continue;
    }
    entries.addNotice(indexKeys.decisions(log), notice);
    if (isRemoval || what === "start" || what === "restore") entries.addNotice(indexKeys.common(log), notice);
    else if (isInteger(tableId)) {
      entries.addNotice(indexKeys.notices(log, tableId), notice);
      if (typeof table !== "string" || utf8(table).length > NAME_BYTES_MAX) continue;
      const key = indexKeys.name(log, table);
      const ids = entries.get(key)?.ids ?? idsAt(key);
      if (!ids.includes(tableId)) entries.at(key).ids = [...ids, tableId];
    }
  }
}

/** Cuts spans at the ends of ranges. @returns undefined if that takes too many ranges or cuts. */
function byRange(spans: unknown, most: number): Map<number, [number, number][]> | undefined {
  const parts = new Map<number, [number, number][]>();
  let cuts = 0;
  for (const span of Array.isArray(spans) ? spans : []) {
    const [first, last]: readonly unknown[] = Array.isArray(span) && span.length === 2 ? span : [];
    if (!isInteger(first) || !isInteger(last) || first > last) continue;
    cuts += rangeOf(last) - rangeOf(first);
    if (cuts > most) return undefined;
    for (let range = rangeOf(first); range <= rangeOf(last); range++) {
      const own = parts.get(range) ?? [];
      own.push([Math.max(first, range * RANGE_EVENTS), Math.min(last, (range + 1) * RANGE_EVENTS - 1)]);
      parts.set(range, own);
    }
  }
  return parts.size > most ? undefined : parts;
}

function isInteger(json: unknown): json is number {
  return Number.isSafeInteger(json);
}

function isTag(json: unknown): json is string {
  return typeof json === "string" && TAG.test(json);
}
