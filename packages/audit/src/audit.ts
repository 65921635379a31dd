/** An audit log in a PostgreSQL database, which a ledger proves (docs/audit-log.md). */
import { type Client, type ConnectOptions, connect, Proofs } from "@sealane/client";
import { auditFileEnd, auditFilePage, auditFileStart, EVENTS_FORMAT } from "@sealane/receipt/audit";
import { errorMessage, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { check, type Report } from "./check.js";
import { compare, erasures } from "./compare.js";
import { type Database, queryWithin } from "./database.js";
import { LOG_NAME } from "./limits.js";
import { countOf, flush, keepRelaying, type Log } from "./relay.js";
import { INSTALL, SCHEMA_VERSION } from "./schema.js";

const TIMEOUT_MS_DEFAULT = 60_000;
const LATE_MS_DEFAULT = 3_600_000;

export interface AuditOptions extends Omit<ConnectOptions, "serviceCertificate"> {
  /** Its user must own the tables, and at first be allowed to create a schema. */
  readonly database: Database;
  /** In PEM. */
  readonly serviceCertificate: string;
  /** The key of a user of the service, who has the role `recorder`. */
  readonly apiKey?: string;
  /** The tables to watch, named as in SQL. A table stays watched until you drop its triggers. */
  readonly tables?: Readonly<Record<string, Watched>>;
  /** Each database needs a name of its own in the service. Default: the name of the database. */
  readonly name?: string;
  /** Whether this process sends events to the ledger by itself. Default: true. */
  readonly relay?: boolean;
  /** The longest wait for one statement. Default: one minute. */
  readonly databaseTimeoutMs?: number;
  /** Gets each failure of the relay, which then tries again. Default: a warning of the process. */
  readonly onError?: (error: unknown) => void;
}

export interface Watched {
  /** The column that says whose data a row is, for `erase`. */
  readonly person?: string;
  /** Columns that the log must not have, such as the hash of a password. */
  readonly omit?: readonly string[];
}

export interface Note {
  /** Default: the setting `audit.who` of the session, or else its user. */
  readonly who?: string;
  /** Any JSON. */
  readonly data?: unknown;
}

export interface AuditEvent extends Note {
  readonly what: string;
  /** Whose data it holds, for `erase`. */
  readonly person?: string;
}

/**
 * Creates the log if the database has none, watches the tables, and starts the relay. Call it at
 * each start of your program.
 * @throws if the database refuses, or the first time the service. The error is theirs.
 * @example
 * const audit = await attach({ database, urls, serviceCertificate, apiKey, tables: { invoices: {} } });
 */
export async function attach(options: AuditOptions): Promise<Audit> {
  const { database, apiKey, tables = {}, name: given, relay: _relay, onError: _onError, ...rest } = options;
  const { databaseTimeoutMs = TIMEOUT_MS_DEFAULT, ...client } = rest;
  for (const [table, watched] of Object.entries(tables)) {
    const isKnown =
      typeof watched === "object" &&
      watched !== null &&
      Object.keys(watched).every((key) => key === "person" || key === "omit");
    if (!isKnown) throw new TypeError(`the table "${safeText(table)}" takes { person?: column, omit?: [columns] }`);
  }
  const query = queryWithin(database, databaseTimeoutMs);
  const sql = "select current_database() as name, to_regclass('sealane_audit.state') is null as is_new";
  const [own] = await query<{ name: string; is_new: boolean }>(sql);
  const name = given ?? own?.name ?? "";
  if (!LOG_NAME.test(name)) throw new TypeError('give the log a "name" of 1 to 64 letters, digits and "_.-"');
  const headers = (): Record<string, string> => ({
    ...client.headers?.(),
    ...(apiKey !== undefined && { "x-api-key": apiKey.trim() }),
  });
  const ledger: Client = connect({ ...client, headers });
  try {
    // A wrong address or key shows before the database is changed. Later, a program must be able to
    // start while the ledger is down.
    if (own?.is_new !== false) await countOf({ name, ledger }, new AbortController().signal);
    await query(INSTALL);
    const [state] = await query<{ version: number }>("select version from sealane_audit.state");
    if (state?.version !== SCHEMA_VERSION) throw new Error("this audit log is damaged, or a newer Sealane has made it");
    for (const [table, { person = null, omit = [] }] of Object.entries(tables))
      await query("select sealane_audit.watch($1::text::regclass, $2, $3)", table, person, omit);
  } catch (error) {
    ledger.close();
    throw error;
  }
  return new Audit({ name, query, ledger }, options);
}

export class Audit {
  readonly #log: Log;
  readonly #options: AuditOptions;
  readonly #proofs: Proofs;
  readonly #stop = new AbortController();
  readonly #relaying: Promise<void> | undefined;

  /** @internal Use `attach`. */
  constructor(log: Log, options: AuditOptions) {
    const { serviceCertificate, relay = true, onError = warn } = options;
    this.#log = log;
    this.#options = options;
    this.#proofs = new Proofs(log.ledger, { serviceCertificate });
    this.#relaying = relay ? keepRelaying(log, this.#stop.signal, onError) : undefined;
  }

  /**
   * Notes an event of your application.
   * @param database - The client of your transaction, if the event must commit with it.
   */
  async record({ what, who, person, data }: AuditEvent, database?: Database): Promise<void> {
    if (typeof what !== "string" || what === "") throw new TypeError('an event needs a text in "what"');
    const { databaseTimeoutMs = TIMEOUT_MS_DEFAULT } = this.#options;
    const query = database === undefined ? this.#log.query : queryWithin(database, databaseTimeoutMs);
    const sql = "select sealane_audit.note($1, $2, $3::text::json, array[$4::text])";
    await query(sql, who ?? null, what, writeJson({ person, data }), person ?? null);
  }

  /**
   * Deletes the content and the salts of a person's events, and records that in the ledger. Delete
   * the person's own rows first, because that makes events too. The note stays for ever.
   * @returns How many events it has erased.
   */
  async erase(person: string, { who, data = null }: Note = {}): Promise<number> {
    if (typeof person !== "string") throw new TypeError("name the person as text, as the column shows it");
    const sql = "select sealane_audit.erase($1, $2, $3::text::json)::text as count";
    const [row] = await this.#log.query<{ count: string }>(sql, person, who ?? null, writeJson(data));
    await this.flush();
    return Number(row?.count);
  }

  /** Returns once the ledger has every event that the database committed before the call. */
  flush(): Promise<void> {
    return flush(this.#log, this.#stop.signal);
  }

  /**
   * Compares the whole log with the ledger. An event that is erased meanwhile counts as removed.
   * @param options.lateMs - An event that took longer to reach the ledger is `late`. Default: 1 h.
   */
  async check({ lateMs = LATE_MS_DEFAULT }: { readonly lateMs?: number } = {}): Promise<Report> {
    const period = { since: new Date(0), until: await this.#now(), signal: this.#stop.signal };
    return check(this.#log, this.#proofs, period, { tables: Object.keys(this.#options.tables ?? {}), lateMs });
  }

  /**
   * Yields the text of an auditor's file with all events that reached the ledger in a period.
   * @param period - It ends before `until`. Default: from the first event until now. With `record`,
   * the service writes into its ledger that no event is missing, so that witnesses can sign that.
   * @example
   * await writeFile("audit.html", audit.export({ since: new Date("2026-01-01") }));
   */
  async *export(
    period: { readonly since?: Date; readonly until?: Date; readonly record?: boolean } = {},
  ): AsyncGenerator<string, void> {
    const { name, query } = this.#log;
    const now = await this.#now();
    const { since = new Date(0), until = now, record } = period;
    const { signal } = this.#stop;
    yield auditFileStart(this.#options.serviceCertificate);
    yield auditFilePage(JSON.stringify({ format: EVENTS_FORMAT, log: name }));
    for await (const page of erasures(this.#proofs, name, { since, until: now, signal, record }, new Set()))
      yield auditFilePage(page);
    for await (const each of compare(this.#proofs, query, name, { since, until, signal, record }))
      yield auditFilePage("page" in each ? each.page : JSON.stringify(each.found ?? {}));
    yield auditFileEnd();
  }

  /** Stops the relay. Events that the ledger lacks stay in the database until the next `attach`. */
  async close(): Promise<void> {
    this.#stop.abort();
    await this.#relaying;
    this.#log.ledger.close();
  }

  /** A time of the service by which the ledger has all events so far. */
  async #now(): Promise<Date> {
    if (this.#relaying !== undefined) await this.flush();
    return this.#proofs.endOfPeriod({ signal: this.#stop.signal });
  }
}

function warn(error: unknown): void {
  const why = safeText(errorMessage(error));
  process.emitWarning(`the audit log cannot reach its ledger, and tries again: ${why}`, "SealaneAudit");
}
