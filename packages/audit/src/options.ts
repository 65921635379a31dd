/** What `attach` takes. */
import type { Client, ConnectOptions } from "@sealane/client";
import { safeText } from "@sealane/wire";
import { ANY, FLAG } from "@sealane/wire/internal";
import type { Database } from "./database.js";
import { misuse, requireOptions } from "./errors.js";
import { LOG_NAME, NAME_RULE } from "./limits.js";
import type { Note } from "./log.js";
import type { DryRun } from "./removing/removal.js";

export const OF_SETTINGS = { name: ANY, tables: ANY, writers: ANY, relays: ANY };
const OF_A_LOG = {
  ...OF_SETTINGS,
  ...{ database: ANY, relay: FLAG, install: FLAG, restored: ANY, databaseTimeoutMs: ANY, onError: ANY },
};
const OF_CONNECT = {
  ...{ urls: ANY, clientCertificate: ANY, attested: ANY, headers: ANY },
  ...{ timeoutMs: ANY, attemptTimeoutMs: ANY, fetch: ANY },
};

export interface Watched {
  /**
   * The column that says whose data a row is. The log indexes it, so a query for an erasure or a
   * hold finds its events quickly. Null says that a row is nobody's.
   */
  readonly person?: string | null;
  /**
   * What those persons are, such as "customer". Tables with the same kind have the same persons.
   * Default: the table whose key the column is, or to which its foreign keys lead. If the catalog
   * proves no such table, the erasure of a person may refuse.
   * @deprecated Only the erasure and the hold of a person need it. Select the events with a query.
   */
  readonly kind?: string;
  /**
   * Columns that the log must not have, such as the hash of a password. They stay omitted. A table
   * that is new to the log needs this list, which may be empty.
   */
  readonly omit?: readonly string[];
  /**
   * Columns that the log shall have from now on: omitted ones, and those that were added after the
   * table was attached. It may name a column before the migration that adds it. A name works once.
   * To reveal another column that has taken it, attach with that name in `omit` first.
   */
  readonly reveal?: readonly string[];
}

/**
 * What an administrator decides. It stays in the database, so other programs need not repeat it.
 */
export interface AuditSettings {
  /** Each database needs a name of its own in the service. Default: the name of the database. */
  readonly name?: string;
  /** The tables to watch, named as in SQL. A table stays watched until you detach it. */
  readonly tables?: Readonly<Record<string, Watched>>;
  /**
   * Roles that may `attach` with `relay: false`, and `record`. To write a table, a role needs none.
   */
  readonly writers?: readonly string[];
  /** Roles that may also relay, check and export. They can read all events. */
  readonly relays?: readonly string[];
}

export interface AuditOptions extends CommonOptions, Pick<ConnectOptions, keyof typeof OF_CONNECT> {
  /** In PEM. */
  readonly serviceCertificate: string;
  /** The key of a user of the service, who has the role `recorder`. */
  readonly apiKey?: string;
}

export interface EmbeddedAuditOptions extends CommonOptions {
  /** From `open`, with the application of audit logs and the role `recorder`. You close it. */
  readonly ledger: Omit<Client, "call"> & { readonly serviceCertificate: string };
}

export interface CommonOptions extends AuditSettings {
  /**
   * To install the log or to change its settings, its role must own the tables or be a superuser.
   */
  readonly database: Database;
  /** Whether this process sends events to the ledger and follows migrations. Default: true. */
  readonly relay?: boolean;
  /** With false, it fails unless the database has a log of this release, and changes nothing. */
  readonly install?: boolean;
  /**
   * Declares that this database is a restored copy, and replaces the original. Never leave it in a
   * program, because any copy could then take the log over. With `dryRun`, `attach` changes
   * nothing, and `restored` of its result says what the declaration would do.
   */
  readonly restored?: (Note & DryRun) | undefined;
  /**
   * The longest wait for one statement, or 60 times that for a whole table. Default: one minute.
   */
  readonly databaseTimeoutMs?: number;
  /** Gets each failure of the relay, which then tries again. Default: a warning of the process. */
  readonly onError?: (error: unknown) => void;
}

/** @throws {TypeError} */
export function requireAttachOptions(options: AuditOptions | EmbeddedAuditOptions): void {
  if ("ledger" in options) requireOptions("attach with a ledger", options, { ...OF_A_LOG, ledger: ANY });
  else requireOptions("attach", options, { ...OF_A_LOG, ...OF_CONNECT, serviceCertificate: ANY, apiKey: ANY });
  const { restored, databaseTimeoutMs: timeoutMs = 1 } = options;
  if (restored !== undefined) requireOptions('"restored"', restored, { who: ANY, data: ANY, dryRun: FLAG });
  requireSettings(options);
  if (!(typeof timeoutMs === "number" && timeoutMs > 0))
    throw misuse(new TypeError('"databaseTimeoutMs" must be a number above 0'));
}

/** @throws {TypeError} */
export function requireSettings({ name, tables = {}, writers = [], relays = [] }: AuditSettings): void {
  const isText = (value: unknown): value is string =>
    typeof value === "string" && value !== "" && !value.includes("\0");
  const isList = (value: unknown): boolean => Array.isArray(value) && value.every(isText);
  if (name !== undefined && !(isText(name) && LOG_NAME.test(name))) throw misuse(new TypeError(NAME_RULE));
  if (!isList(writers) || !isList(relays)) throw misuse(new TypeError('"writers" and "relays" are lists of roles'));
  for (const [table, watched] of Object.entries(tables)) {
    requireOptions(`the table "${safeText(table)}"`, watched ?? null, {
      person: ANY,
      kind: ANY,
      omit: ANY,
      reveal: ANY,
    });
    const { person, kind, omit = [], reveal = [] } = watched;
    const hasNames =
      (person === undefined || person === null || person === "" || isText(person)) &&
      (kind === undefined || isText(kind));
    if (!hasNames || !isList(omit) || !isList(reveal)) {
      const form = "{ person?: column, kind?: text, omit?: [columns], reveal?: [columns] }";
      throw misuse(new TypeError(`the table "${safeText(table)}" takes ${form}`));
    }
    const both = omit.find((column) => reveal.includes(column));
    if (both !== undefined)
      throw misuse(new TypeError(`the table "${safeText(table)}" both omits and reveals "${safeText(both)}"`));
  }
}

/** Release 0.3.0 took an empty name for no person. */
export function wishesOf({ person, ...others }: Watched): string {
  return JSON.stringify(person === "" ? others : { person, ...others });
}

export function rolesOf({ writers = [], relays = [] }: AuditSettings): (readonly [role: string, mayRelay: boolean])[] {
  return [...writers.map((role) => [role, false] as const), ...relays.map((role) => [role, true] as const)];
}
