/** An audit log that is open. Each method leaves its work to the file of that subject. */

import { Proofs } from "@sealane/client";
import { errorMessage, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { ANY, FLAG } from "@sealane/wire/internal";
import { ACKNOWLEDGEABLE, type Acknowledgeable, acknowledge, check, type Report } from "./checking/check.js";
import { type Database, queryAlone, queryWithin } from "./database.js";
import { AuditError, misuse, requireDate, requireOptions } from "./errors.js";
import { type HistoryEvent, historyOf } from "./events/history.js";
import { indexBacklog } from "./events/indexer.js";
import { type ExportOptions, exportFile, requireExportOptions } from "./exporting/export.js";
import { type EraseOptions, erase, tablesWith } from "./inference/erase.js";
import { KEEPABLE } from "./inference/left.js";
import { flush, repeat } from "./ledger/relay.js";
import { ROW_BYTES_MAX } from "./limits.js";
import { explainRefusal, type Log, type Note, type OpenLog } from "./log.js";
import { isMigrated, migrate, versionOf } from "./migrated.js";
import type { AuditOptions, EmbeddedAuditOptions } from "./options.js";
import { eraseSelected, type SelectionOptions } from "./removing/erase.js";
import { type ExpireOptions, type Expiry, expire } from "./removing/expire.js";
import { type Hold, hold, holdSelected, type ReleaseOptions, release } from "./removing/holding.js";
import type { DryRun } from "./removing/removal.js";
import { vacuum } from "./removing/room.js";
import { requireSelection, type Selection } from "./removing/selection.js";
import { requireLinksDecided } from "./removing/undecided.js";
import type { Restored } from "./restoring/restore.js";
import { requireDecided } from "./restoring/undone.js";
import { SCHEMA_VERSION } from "./sql/tables.js";
import { type Status, statusOf, stillWaiting } from "./tables/status.js";
import { findTable, type Key, type Subject } from "./tables/subject.js";
import { mend, settle } from "./tables/upkeep.js";

export const TIMEOUT_MS_DEFAULT = 60_000;
const LATE_MS_DEFAULT = 3_600_000;
const RELAY_EVERY_MS = 500;
const UPKEEP_EVERY_MS = 10_000;
const UPKEEP_PATIENCE_MS = 1_000;
/** A statement that reads a whole table may take this many times as long as another. */
const SLOW_FACTOR = 60;
const TIMER_MS_MAX = 2 ** 31 - 1;
const OF_A_NOTE = { who: ANY, data: ANY };
const OF_A_REMOVAL = { ...OF_A_NOTE, dryRun: FLAG, onReport: ANY };

export interface AuditEvent extends Note {
  readonly what: string;
  /** Whose data it holds, and what kind of person that is, for `erase`. */
  readonly person?: string;
  readonly kind?: string;
}

export interface CheckOptions {
  /** An event that took longer to reach the ledger is `late`. Default: 1 h. */
  readonly lateMs?: number | undefined;
  /** Checks each row, and each event that reached the ledger at this time or later. */
  readonly since?: Date | undefined;
  /**
   * In a large log, continues from the last check, and reads only what is new and a slice of the
   * rest. It relies on what that check has left in the database. Default: it checks everything.
   */
  readonly quick?: boolean | undefined;
}

type OpenOptions = AuditOptions | (EmbeddedAuditOptions & { readonly serviceCertificate: string });

export class Audit {
  /** What `attach` has found, if it was told of a restore. */
  readonly restored: Restored | undefined;
  readonly #log: OpenLog;
  readonly #options: OpenOptions;
  readonly #timeoutMs: number;
  readonly #stop = new AbortController();
  readonly #relaying: Promise<unknown> | undefined;

  /** @internal Use `attach`. */
  constructor(log: Log, options: OpenOptions, restored?: Restored) {
    const { relay = true, onError = warn, databaseTimeoutMs = TIMEOUT_MS_DEFAULT } = options;
    const { signal } = this.#stop;
    this.restored = restored;
    this.#log = openLog(log, options, signal);
    this.#options = options;
    this.#timeoutMs = databaseTimeoutMs;
    if (!relay) return;
    // A table that cannot be fixed must not keep the others from their baselines.
    const upkeep = () =>
      mend(this.#log)
        .catch((error: unknown) => (signal.aborted ? undefined : onError(error)))
        .then(() => settle(this.#log, UPKEEP_PATIENCE_MS));
    this.#relaying = Promise.all([
      repeat(() => flush(log, signal), RELAY_EVERY_MS, signal, onError),
      repeat(() => indexBacklog(this.#log), UPKEEP_EVERY_MS, signal, onError),
      repeat(upkeep, UPKEEP_EVERY_MS, signal, onError),
    ]);
  }

  /**
   * Notes an event of your application.
   * @param database - The client of your transaction, if the event must commit with it.
   */
  async record(event: AuditEvent, database?: Database): Promise<void> {
    requireOptions("record", event, { ...OF_A_NOTE, what: ANY, person: ANY, kind: ANY });
    const { what, who, person, kind, data = null } = event;
    if (typeof what !== "string" || what === "") throw misuse(new TypeError('an event needs a text in "what"'));
    const json = writeJson(data);
    if (Buffer.byteLength(json) > ROW_BYTES_MAX)
      throw misuse(new RangeError('the "data" of an event must not exceed 12 MiB'));
    const query = queryWithin(database ?? this.#options.database, this.#timeoutMs);
    const sql = "select sealane_audit.record($1, $2, $3, $4, $5::text::json)";
    await query(sql, what, who ?? null, person ?? null, kind ?? null, json).catch(explainRefusal);
  }

  /** Returns once the ledger has every event that the database committed before the call. */
  flush(): Promise<void> {
    return flush(this.#log, this.#stop.signal).catch(explainRefusal);
  }

  /**
   * Returns once the log has the rows that the tables had before `attach`, and what migrations have
   * done to them. The relay does the same by itself. `status` names a table that cannot be read.
   * @param onStep - It is called after each step in a table.
   */
  async baseline(onStep?: (table: string) => void): Promise<void> {
    await mend(this.#log).catch(explainRefusal);
    await settle(this.#log, this.#timeoutMs, onStep).catch(explainRefusal);
  }

  status(): Promise<Status> {
    return statusOf(this.#log).catch(explainRefusal);
  }

  /**
   * Compares the events with the ledger, and the tables with the events. It blocks no writer. If
   * `quick` has left something out, `partial` says what it has read.
   */
  async check(options: CheckOptions = {}): Promise<Report> {
    requireOptions("check", options, { lateMs: ANY, since: ANY, quick: FLAG });
    const { since, quick = false } = options;
    const lateMs = lateMsOf(options);
    requireDate("since", since);
    if (quick && since !== undefined) throw misuse(new TypeError('give "quick" or "since", not both'));
    await this.baseline();
    const unsent = quick || this.#relaying !== undefined ? undefined : await stillWaiting(this.#log);
    return (await check(this.#log, { since, until: await this.#now(), lateMs, full: !quick, unsent })).report;
  }

  /**
   * Checks the log, and records in the ledger that somebody has seen the findings of these
   * problems.
   * They stay visible to auditors. After `gap` or `differs`, the log takes the rows as they are.
   * @returns How many findings that were.
   */
  async acknowledge(
    problems: readonly Acknowledgeable[],
    options: Note & Pick<CheckOptions, "lateMs"> = {},
  ): Promise<number> {
    requireOptions("acknowledge", options, { ...OF_A_NOTE, lateMs: ANY });
    const lateMs = lateMsOf(options);
    if (!Array.isArray(problems) || problems.length === 0 || !problems.every((each) => ACKNOWLEDGEABLE.includes(each)))
      throw misuse(new TypeError(`name one or more of these problems: ${ACKNOWLEDGEABLE.join(", ")}`));
    return this.#changing(async () => {
      const checked = await check(this.#log, { until: await this.#now(true), lateMs, full: false });
      const count = await acknowledge(this.#log, checked, problems, options);
      await this.baseline();
      return count;
    });
  }

  /**
   * Yields the events of one row as the database has them. `export` proves them.
   * @throws {AuditError} `incomplete` after the last one, if the row may have more under another
   * spelling or type of its key.
   */
  async *history(table: string, key: Key): AsyncGenerator<HistoryEvent, void> {
    yield* historyOf(this.#log, await this.#find(table), key);
  }

  /**
   * Yields the text of a report. A period has the events that reached the ledger in it.
   * @throws {AuditError} `hidden-values`, before it has yielded such a value.
   * @example
   * await writeFile("audit.html", audit.export({ since: new Date("2026-01-01") }));
   * await writeFile("invoice.html", audit.export({ table: "invoices", key: 17 }));
   */
  async *export(options: ExportOptions = {}): AsyncGenerator<string, void> {
    requireExportOptions(options);
    const subject = options.table === undefined ? undefined : await this.#find(options.table);
    yield* exportFile(this.#log, this.#options.serviceCertificate, await this.#now(), options, subject);
  }

  /**
   * Deletes the content of exactly the events that your query selects, in one transaction, and
   * records that in the ledger. The note stays for ever. Delete or overwrite the rows first: that
   * makes events too, and a version that its table still has stays.
   * @returns How many events it has erased. That is 0 if the query selects none.
   * @throws {AuditError} `bad-query`, `stale-hold`, `held` or `undone`, and then it has erased
   * nothing. After `incomplete`, a hold or a table has kept some events, and the others are erased.
   * @example
   * const select = "select number from sealane_audit.versions where data->>'email' = $1";
   * await audit.erase({ select, values: ["ada@example.com"] }, { who: "dpo" });
   */
  erase(selection: Selection, options?: SelectionOptions): Promise<number>;
  /**
   * Deletes the content of the events that seem to be a person's.
   * @returns How many events it has erased.
   * @throws {AuditError} `ambiguous`, `held`, `stale-hold` or `undone`, and then it has erased
   * nothing. After `incomplete` it has erased what is certain, and names others that may be theirs.
   * @deprecated Sealane cannot know what belongs to a person. Give a query.
   */
  erase(person: string, options?: EraseOptions): Promise<number>;
  async erase(subject: Selection | string, options: SelectionOptions | EraseOptions = {}): Promise<number> {
    // The signatures above say which options go with which subject.
    if (typeof subject !== "object" || subject === null) {
      const answers = ["erase", "keep"];
      const known = { ...OF_A_REMOVAL, kind: ANY, withoutKind: answers, withoutPerson: answers, keep: ANY };
      requireOptions("erase", options as EraseOptions, known);
      return this.#erasePerson(subject, options as EraseOptions);
    }
    requireOptions("erase", options as SelectionOptions, OF_A_REMOVAL);
    requireOptions("the query of erase", subject, { select: ANY, values: ANY });
    const selection = requireSelection(subject);
    return this.#deciding(async () => {
      await requireDecided(this.#log);
      await this.#prepareView();
      await requireLinksDecided(this.#log, false);
      return eraseSelected(this.#log, selection, options as SelectionOptions);
    });
  }

  async #erasePerson(person: string, options: EraseOptions): Promise<number> {
    if (typeof person !== "string") throw misuse(new TypeError("name the person as text, as the column shows it"));
    const { keep = [] } = options;
    if (!Array.isArray(keep) || !keep.every((why) => KEEPABLE.includes(why)))
      throw misuse(new TypeError(`"keep" must be a list of the reasons ${KEEPABLE.join(", ")}`));
    return this.#deciding(async () => {
      await requireDecided(this.#log);
      await this.baseline(); // A migration may have changed whose a row is.
      await requireLinksDecided(this.#log, true);
      return erase(this.#log, person, options);
    });
  }

  /**
   * Names the tables that still have a row of this person. `erase` does not change them.
   * @deprecated The report of an erasure by a query names the rows that are still there.
   */
  async tablesWith(person: string, kind?: string): Promise<string[]> {
    await this.#requireMigrated();
    return tablesWith(this.#log, person, kind).catch(explainRefusal);
  }

  /**
   * Deletes the content of the events that the ledger got before a time, unless they are on hold.
   * @throws {AuditError} `stale-hold`, `undone`.
   */
  async expire(options: ExpireOptions, ...more: never[]): Promise<Expiry> {
    requireOptions("expire", options, { ...OF_A_REMOVAL, before: ANY });
    // `erase` has its `dryRun` in a second argument.
    if (typeof more[0] === "object") throw misuse(new TypeError("give all options in one object. Nothing has expired"));
    const { before = null, dryRun } = options;
    requireDate("before", before);
    return this.#deciding(async () => {
      await requireDecided(this.#log);
      if (!dryRun) await this.#updateFunctions();
      const now = await this.#now(true);
      await requireLinksDecided(this.#log, false);
      return expire(this.#log, now, options);
    });
  }

  /**
   * Keeps events from `expire` and `erase`, until `release`. The name stays in the ledger for ever.
   * Give the hold of a query again after a migration of its tables. Until then, nothing is removed.
   * @throws {AuditError} `bad-query` if the query fails, selects nothing, or leaves out events that
   * this hold keeps. `ambiguous` if no event names this person with this kind.
   */
  async hold(name: string, options: Hold = {}): Promise<void> {
    const subjects = { select: ANY, values: ANY, table: ANY, person: ANY, kind: ANY };
    requireOptions("hold", options, { ...OF_A_NOTE, ...subjects, onReport: ANY });
    const { select, values, person, kind, table, ...note } = options;
    if (typeof name !== "string" || !/^.{1,200}$/u.test(name))
      throw misuse(new TypeError("a hold needs a name of one short line"));
    if (select !== undefined || values !== undefined) {
      if ([person, kind, table].some((each) => each !== undefined))
        throw misuse(new TypeError('a hold with "select" takes no table, person or kind'));
      const selection = requireSelection({ select: select ?? "", values });
      return this.#deciding(() => this.#prepareView().then(() => holdSelected(this.#log, name, selection, note)));
    }
    if (person === undefined ? kind !== undefined : table !== undefined)
      throw misuse(new TypeError("a hold covers a person with its kind, or a table"));
    const subject = table === undefined ? undefined : await this.#find(table);
    await this.#deciding(async () => {
      await this.#updateFunctions();
      const begin = (): Promise<void> => hold(this.#log, name, { ...note, person, kind, table: subject?.table });
      // A migration may have given the person this key. Other holds must not wait for a comparison.
      await begin().catch(async (error: unknown) => {
        if (!(error instanceof AuditError) || error.code !== "ambiguous") throw error;
        await this.baseline();
        await this.flush();
        await begin();
      });
    });
  }

  /** Ends a hold, also one that a restore has lost. */
  async release(name: string, options: ReleaseOptions = {}): Promise<void> {
    requireOptions("release", options, OF_A_REMOVAL);
    await this.#deciding(() => release(this.#log, name, options));
  }

  /**
   * Removes the triggers of these tables, or of all. Their events stay, and so does the proof.
   * @returns The names of the tables.
   */
  async detach(tables?: readonly string[], options: DryRun = {}): Promise<string[]> {
    requireOptions("detach", options, { dryRun: FLAG });
    const { query } = this.#log;
    const { dryRun } = options;
    const chosen: Pick<Subject, "id" | "table">[] = [];
    for (const subject of await Promise.all(tables?.map((table) => this.#find(table)) ?? [])) {
      if (!subject.isWatched)
        throw new AuditError("not-watched", `the log no longer watches ${safeText(subject.table)}`);
      chosen.push(subject);
    }
    return this.#changing(async () => {
      await mend(this.#log);
      const all = "select id, settings->>'table' as table from tables where ended is null order by id";
      if (tables === undefined) chosen.push(...(await query<Subject>(all)));
      for (const { id } of dryRun ? [] : chosen) await query("select detach($1::int)", id);
      return chosen.map(({ table }) => table);
    });
  }

  /** Stops the relay. Events that the ledger lacks stay in the database until the next `attach`. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.#relaying;
    if (!("ledger" in this.#options)) this.#log.ledger.close();
  }

  #find(table: string): Promise<Subject> {
    return findTable(this.#log.query, queryWithin(this.#options.database, this.#timeoutMs), table).catch(
      explainRefusal,
    );
  }

  /** Only the owner changes the log, and only while the ledger can hear of it. */
  async #changing<T>(work: () => Promise<T>): Promise<T> {
    await this.#log.query("select require_owner()").catch(explainRefusal);
    await this.flush();
    const result = await work();
    await this.flush();
    return result;
  }

  /** Like `#changing`, for work that must know the kinds of persons. */
  #deciding<T>(work: () => Promise<T>): Promise<T> {
    return this.#changing(() => this.#requireMigrated().then(work));
  }

  async #requireMigrated(): Promise<void> {
    if (await isMigrated(this.#log.query)) return;
    throw new AuditError("no-log", "this log is of release 0.4.0. Run `sealane audit attach` as its owner first");
  }

  /** The view then has today's names, and each event that a migration has caused. */
  async #prepareView(): Promise<void> {
    await this.#updateFunctions();
    await this.baseline();
    await this.flush();
  }

  /** Release 0.5.0 has no view, and lets a program of 0.4.0 overlook holds and packs. */
  async #updateFunctions(): Promise<void> {
    if ((await versionOf(this.#log.query)) < SCHEMA_VERSION)
      await migrate(queryWithin(this.#options.database, this.#timeoutMs)).catch(explainRefusal);
  }

  /** A time of the service by which the ledger has all events so far. */
  async #now(flushes = this.#relaying !== undefined): Promise<Date> {
    await this.baseline();
    if (flushes) await this.flush();
    return this.#log.proofs.endOfPeriod({ signal: this.#stop.signal });
  }
}

export function openLog(log: Log, options: OpenOptions, signal: AbortSignal): OpenLog {
  const { database, serviceCertificate, databaseTimeoutMs = TIMEOUT_MS_DEFAULT } = options;
  const slowMs = Math.min(SLOW_FACTOR * databaseTimeoutMs, TIMER_MS_MAX);
  const slowQuery = queryAlone(database, slowMs);
  return {
    ...log,
    slowQuery,
    proofs: new Proofs(log.ledger, { serviceCertificate }),
    signal,
    vacuum: () => vacuum(database, slowMs),
  };
}

function lateMsOf({ lateMs = LATE_MS_DEFAULT }: Pick<CheckOptions, "lateMs">): number {
  if (typeof lateMs === "number" && lateMs >= 0) return lateMs;
  throw misuse(new TypeError('"lateMs" must be a number of milliseconds'));
}

function warn(error: unknown): void {
  const why = safeText(errorMessage(error));
  process.emitWarning(`the relay of the audit log has failed, and tries again: ${why}`, "SealaneAudit");
}
