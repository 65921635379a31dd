/**
 * Chooses the rows of a file for an audit log, and counts them (docs/spec/audit-log.md §4). A file
 * for one table or row may list other events too. It must show enough of each to prove that the
 * event is about something else.
 */
import { fieldsOf, utf8 } from "@sealane/wire";
import type { EventDetails, ProvenChange, UserRecord } from "../proof/facts.js";
import { DEPTH, falseFile, type Opened, plainText, rawMembers, strictly } from "./layers.js";
import type { Absence, Gap, Notice, Notices } from "./notices.js";
import { RowTag } from "./row-tag.js";
import { rowText, slotsIn, TableRows } from "./table-rows.js";

/**
 * For an event, `key` is its number, `value` its text, and `caller` whom that text names. For a row
 * of a table, they are its key and its columns in JSON. The time and the transaction are those of
 * the batch.
 */
export interface AuditRow extends ProvenChange {
  /** Only in the file of an audit log. */
  readonly type?: "event" | "row";
  /** Why an event has no text. */
  readonly absent?: Absence;
  /** What is left of such an event: a JSON text with its time, its action and its table. */
  readonly head?: string;
  /**
   * Who has erased it, let it expire or declared the restore, and when the ledger heard of that.
   */
  readonly removal?: { readonly who: string | undefined; readonly time: number };
  /** A table without a key can have a row several times. */
  readonly copies?: number;
  /** Only in a file with callers. It is null if the file shows no record of this caller. */
  readonly user?: UserRecord | null;
  /** Only for an event with details, if the file was made with them or the reader demands them. */
  readonly details?: EventDetails;
}

/** The optional members are there only if they say something. */
export interface EventFacts {
  readonly log: string;
  /** The events that the file is about, or the rows of a table. The next four are among them. */
  readonly count: number;
  readonly erased: number;
  /** These are gone, and the ledger has no record of that. */
  readonly missing: number;
  readonly expired?: number;
  /** A restore of the database has lost these. */
  readonly lost?: number;
  readonly gaps?: readonly Gap[];
  /** The file is only about this table. */
  readonly table?: string;
  /** When the ledger first heard of that table. A state does not have it. */
  readonly watchedSince?: number;
  /** It is only about the row with this key, in JSON. Null if no event shows the key. */
  readonly row?: string | null;
  /** It shows the rows of the table at the end of the period. */
  readonly isState?: true;
  /** The table had this other name at that time. */
  readonly nameThen?: string;
  /** The lines of its rows also have columns that were dropped or omitted by then. */
  readonly hasFormerColumns?: true;
  /** For a row: how often its table was altered in the period, and whether it was dropped. */
  readonly migrations?: number;
  readonly isDropped?: true;
  /**
   * The file has only one spelling of the key. It is limited if equal keys can have `several`,
   * such as 1.0 and 1.00. That is `unknown` for a table that release 0.4.0 began to watch.
   */
  readonly spellings?: "several" | "unknown";
  /** Why the file may lack a part of that table or row. */
  readonly doubt?: "unsettled" | "behind" | "rekeyed" | "erased";
}

/** What the first line says about the subject of the file. */
export interface Scope {
  readonly log: string;
  readonly table?: string | undefined;
  readonly tag?: string | undefined;
  readonly stateOf?: number | undefined;
  /** The row's events of this time before the period are in the file only to show its key. */
  readonly named?: number | undefined;
}

export interface Arrived extends Opened {
  readonly number: number;
  readonly batch: ProvenChange;
  /** The erasures and expiries that came with its page. */
  readonly removals?: Notices | undefined;
}

/** What a state keeps of an event. Many events share one `source`, and one list of `slots`. */
interface Kept {
  readonly number: number;
  readonly source: Pick<Arrived, "batch" | "removals">;
  /** Undefined if the event does not show its row. */
  readonly slots: readonly unknown[] | undefined;
  /** Its row if a reader wants that. Without a row, it is its head. */
  readonly layer: string | undefined;
}

export class Selection {
  readonly #scope: Scope;
  readonly #notices: Notices;
  readonly #counts = { count: 0, erased: 0, missing: 0, expired: 0, lost: 0 };
  /** The notices of the table, its ids, and the number before which no event is about it. */
  readonly #own: readonly Notice[];
  readonly #ids: ReadonlySet<unknown>;
  readonly #describing: ReadonlySet<number>;
  readonly #floor: number;
  readonly #row: RowTag | undefined;
  #first: number | undefined;
  #key: string | null = null;
  /**
   * For a state: the rows by their tags, the last columns, and the restores that have lost events.
   */
  readonly #rows = new TableRows<Kept>();
  #columns: readonly unknown[] = [];
  #hasFormerColumns = false;
  readonly #losses = new Map<Notice, number>();
  readonly #keepsValues: boolean;
  #source: Kept["source"] | undefined;
  #slots: readonly unknown[] = [];

  /** @param keepsValues - With false, the rows of a state have neither keys nor values. */
  constructor(scope: Scope, notices: Notices, keepsValues: boolean) {
    const { table, stateOf } = scope;
    const named = table === undefined ? [] : notices.ofTable(table);
    const watch = stateOf === undefined ? named[0] : named.find(({ number }) => number === stateOf);
    if (table !== undefined && watch === undefined)
      throw falseFile("its log has never watched the table that it names");
    this.#scope = scope;
    this.#keepsValues = keepsValues;
    this.#notices = notices;
    this.#own = named.filter(({ tableId }) => stateOf === undefined || tableId === watch?.tableId);
    this.#ids = new Set(this.#own.map(({ tableId }) => tableId));
    const describing = this.#own.filter(({ what }) => what === "watch" || what === "alter");
    this.#describing = new Set(describing.map(({ number }) => number));
    this.#floor = watch?.number ?? 0;
    this.#row = scope.tag === undefined ? undefined : new RowTag(scope.tag, notices, this.#own);
  }

  add(event: Arrived): AuditRow[] {
    const { table, tag, stateOf, named } = this.#scope;
    this.#first ??= event.number;
    if (table === undefined) return [this.#count(event, event.text)];
    const [ofTable, tags, , row] = event.layers.map((layer, index) => (index < DEPTH.tags ? parsed(layer) : layer));
    if (event.number < this.#floor) return [];
    if (ofTable !== undefined && !this.#ids.has(fieldsOf(ofTable).tableId)) return [];
    if (stateOf !== undefined) return this.#play(event, tags);
    const { from, to, copies, clears } = fieldsOf(tags);
    this.#row?.add(event.number, from, to, copies);
    if (tag !== undefined && tags !== undefined && from !== tag && to !== tag && clears !== true) return [];
    if (typeof row === "string" && (to ?? from) === tag) this.#key ??= rawMembers(row).get("key") ?? null;
    return event.batch.time === named ? [] : [this.#count(event, event.text)];
  }

  /** @param isBatchFull - Whether the last batch had no room for another event. */
  end(period: { since: number; until: number }, isBatchFull: boolean): EventFacts {
    const { log, table, tag, stateOf } = this.#scope;
    const spellings = this.#row?.spellings(this.#scope.named ?? period.since);
    const doubt = stateOf === undefined ? this.#rekeyed(period) : this.#endState(period.until, isBatchFull);
    const gaps = stateOf === undefined ? this.#notices.gapsIn(period.since, period.until, table) : [];
    const [watch] = this.#own;
    if (stateOf === undefined && watch !== undefined && period.since < watch.arrived)
      gaps.unshift({ table: watch.table, since: period.since, until: watch.arrived });
    const { expired, lost, ...counts } = this.#counts;
    return {
      log,
      ...counts,
      ...(expired > 0 && { expired }),
      ...(lost > 0 && { lost }),
      ...(gaps.length > 0 && { gaps }),
      ...(table !== undefined && { table }),
      ...(watch !== undefined && stateOf === undefined && { watchedSince: watch.arrived }),
      ...(tag !== undefined && { row: this.#key, ...this.#migrations(period) }),
      ...(stateOf !== undefined && { isState: true, ...this.#renamed(period.until) }),
      ...(this.#hasFormerColumns && { hasFormerColumns: true }),
      ...(spellings && { spellings }),
      ...(doubt !== undefined && { doubt }),
    };
  }

  /** Yields the rows of a state, after `end`. */
  *lastRows(): Generator<AuditRow> {
    for (const [{ number, source, slots, layer }, copies] of this.#rows) {
      const members = rawMembers(slots && layer);
      const text = slots && (layer === undefined ? "" : rowText(members, this.#columns));
      yield this.#rowOf({ number, ...source }, layer, text, members.get("key") ?? "", copies);
    }
  }

  #count(event: Arrived, text: string | undefined): AuditRow {
    const row = this.#rowOf(event, event.layers[DEPTH.head - 1], text);
    this.#counts.count++;
    if (row.absent !== undefined) this.#counts[row.absent]++;
    return row;
  }

  #rowOf(
    { number, batch, removals }: Omit<Arrived, "layers">,
    head: string | undefined,
    text: string | undefined,
    key = `${number}`,
    copies = 1,
  ): AuditRow {
    const type = this.#scope.stateOf === undefined ? "event" : "row";
    const row: AuditRow = {
      ...batch,
      type,
      key: utf8(key),
      caller: undefined,
      value: undefined,
      ...(copies > 1 && { copies }),
    };
    if (text !== undefined) {
      const who = type === "event" ? rawMembers(text).get("who") : undefined;
      return { ...row, value: utf8(text), caller: who?.startsWith('"') ? plainText(who) : undefined };
    }
    const { absent, by } = this.#notices.fateOf(number, batch.time, head, removals);
    const removal = by?.who === undefined ? undefined : { who: by.who, time: by.arrived };
    return { ...row, absent, ...(head !== undefined && { head }), ...(removal && { removal }) };
  }

  #play(event: Arrived, tags: unknown): AuditRow[] {
    const row = event.layers[DEPTH.row - 1];
    const restore = event.layers.length === 0 ? this.#notices.naming("restore", event.number) : undefined;
    if (restore !== undefined) {
      this.#losses.set(restore, (this.#losses.get(restore) ?? 0) + 1);
      return [];
    }
    if (tags === undefined || (this.#describing.has(event.number) && row === undefined))
      return [this.#count({ ...event, layers: [] }, undefined)];
    if (this.#describing.has(event.number)) this.#columns = [parsed(row ?? "").columns ?? []].flat();
    this.#rows.play(tags, this.#keep(event));
    return [];
  }

  #keep({ number, batch, removals, layers }: Arrived): Kept {
    if (this.#source?.batch.txId !== batch.txId || this.#source.removals !== removals)
      this.#source = { batch: { ...batch, value: undefined }, removals };
    const [source, row] = [this.#source, layers[DEPTH.row - 1]];
    if (row === undefined) return { number, source, slots: undefined, layer: layers[DEPTH.head - 1] };
    const slots = slotsIn(rawMembers(row));
    if (JSON.stringify(slots) !== JSON.stringify(this.#slots)) this.#slots = slots;
    return { number, source, slots: this.#slots, layer: this.#keepsValues ? row : undefined };
  }

  #endState(until: number, isBatchFull: boolean): EventFacts["doubt"] {
    const watch = this.#notices.watchAt(this.#scope.table ?? "", until);
    if (watch?.number !== this.#floor || (this.#first ?? Number.POSITIVE_INFINITY) > this.#floor)
      throw falseFile("it does not begin where the log of that table does");
    // After a restore, the events that are left are again those of the table.
    for (const [restore, count] of this.#losses) if (restore.arrived >= until) this.#counts.lost += count;
    const current = new Set(this.#columns.map((column) => fieldsOf(column).slot));
    let lacksNobodys = false;
    for (const [{ number, source, slots, layer }, copies] of this.#rows) {
      this.#counts.count += copies;
      this.#hasFormerColumns ||= slots?.some((slot) => !current.has(slot)) === true;
      if (slots !== undefined) continue;
      const { absent, by } = this.#notices.fateOf(number, source.batch.time, layer, source.removals);
      this.#counts[absent] += copies;
      lacksNobodys ||= by?.isErasure === true;
    }
    if (!this.#notices.isSettledAt(watch, until)) return "unsettled";
    if (lacksNobodys) return "erased";
    return isBatchFull ? "behind" : undefined;
  }

  #renamed(until: number): Pick<EventFacts, "nameThen"> {
    const { table = "" } = this.#scope;
    const own = this.#notices.ofTable(table, until).filter(({ tableId }) => this.#ids.has(tableId));
    const nameThen = own.findLast(({ arrived }) => arrived < until)?.table ?? table;
    return nameThen === table ? {} : { nameThen };
  }

  /** A migration can add, drop or rename a column of a row without any event of that row. */
  #migrations(period: { since: number; until: number }): Pick<EventFacts, "migrations" | "isDropped"> {
    const own = this.#own.filter(({ arrived }) => period.since <= arrived && arrived < period.until);
    const migrations = own.filter(({ what }) => what === "alter").length;
    return {
      ...(migrations > 0 && { migrations }),
      ...(own.some(({ what }) => what === "drop") && { isDropped: true }),
    };
  }

  #rekeyed({ since, until }: { since: number; until: number }): EventFacts["doubt"] {
    const { named } = this.#scope;
    // The earlier event could be of a table that has lost the name.
    if (named !== undefined && this.#ids.size > 1) return "rekeyed";
    return this.#row?.isRekeyed({ since: named ?? since, until }) ? "rekeyed" : undefined;
  }
}

function parsed(layer: string): Readonly<Record<string, unknown>> {
  return fieldsOf(strictly(() => JSON.parse(layer)));
}
