/** Installs an audit log in a PostgreSQL database, and opens it (docs/audit-log.md). */
import { type Client, connect } from "@sealane/client";
import { safeText } from "@sealane/wire";
import { Audit, openLog, TIMEOUT_MS_DEFAULT } from "./audit.js";
import { literal, type Query, queryAlone, queryWithin } from "./database.js";
import { AuditError, copyError, misuse, requireOptions } from "./errors.js";
import { LOG_NAME, NAME_RULE } from "./limits.js";
import { explainRefusal, headOf } from "./log.js";
import { migrate, versionOf } from "./migrated.js";
import {
  type AuditOptions,
  type AuditSettings,
  type CommonOptions,
  type EmbeddedAuditOptions,
  OF_SETTINGS,
  requireAttachOptions,
  requireSettings,
  rolesOf,
  wishesOf,
} from "./options.js";
import { declareRestore } from "./restoring/restore.js";
import { INSTALL } from "./sql/install.js";
import { SCHEMA_VERSION } from "./sql/tables.js";
import { TRIES } from "./sql/watching.js";
import { oidOf, tableSql } from "./tables/table-names.js";
import { mend } from "./tables/upkeep.js";

/** A log of release 0.4.0 can record and relay until its owner migrates it. */
const VERSION_MIN = 2;
/** Whether this role has installed the log, or is a superuser. */
const IS_OWNER = `select pg_has_role(proowner, 'usage') as "isOwner" from pg_proc where oid = 'take'::regproc`;

/**
 * Creates the log if the database has none, watches the tables, and starts the relay. Call it at
 * each start of your program. If an administrator has done all that, it needs only the rights of a
 * writer or a relay.
 * @throws {AuditError}, and the errors of the database, or the first time of the service.
 * @example
 * const audit = await attach({ database, urls, serviceCertificate, apiKey, tables: { invoices: { omit: [] } } });
 */
export async function attach(wanted: AuditOptions | EmbeddedAuditOptions): Promise<Audit> {
  requireAttachOptions(wanted);
  const given = wanted.restored?.dryRun === true ? { ...wanted, install: false, relay: false } : wanted;
  const { database, databaseTimeoutMs = TIMEOUT_MS_DEFAULT, relay = true, install = true, restored } = given;
  // A typed client has `call` too.
  const ledger = "ledger" in given ? (given.ledger as Client) : connectTo(given);
  const { serviceCertificate } = "ledger" in given ? given.ledger : given;
  const options = { ...given, serviceCertificate };
  const [plainQuery, query] = [queryWithin(database, databaseTimeoutMs), queryAlone(database, databaseTimeoutMs)];
  try {
    const name = await begin({ plainQuery, query, ledger }, options);
    const log = openLog({ name, query, ledger }, options, new AbortController().signal);
    const restore = restored && (await declareRestore(log, restored));
    if (install) await apply(plainQuery, query, options);
    const [{ mayRelay = false } = {}] = await query<{ mayRelay: boolean }>(
      `select has_function_privilege('take'::regproc, 'execute') as "mayRelay"`,
    );
    if (relay && !mayRelay)
      throw new AuditError("forbidden", 'this role is not among the "relays" of the log. Attach with relay: false');
    if (install && mayRelay) await mend(log);
    return new Audit({ name, query, ledger }, options, restore);
  } catch (error) {
    if (!("ledger" in given)) ledger.close();
    return explainRefusal(error);
  }
}

/** `connect` gets all that is no option of the log. */
function connectTo({ apiKey, headers, name, tables, writers, relays, ...others }: AuditOptions): Client {
  const { database, relay, install, restored, databaseTimeoutMs, onError, ...options } = others;
  return connect({
    ...options,
    headers: () => ({ ...headers?.(), ...(apiKey !== undefined && { "x-api-key": apiKey.trim() }) }),
  });
}

/**
 * Returns the SQL that `attach` would run, for a migration tool. It may run again, and in one
 * transaction. That transaction holds writers up until it ends.
 * @example
 * await writeFile("0042_audit.sql", attachSql({ tables: { invoices: { omit: [] } }, relays: ["shop"] }));
 */
export function attachSql(settings: AuditSettings): string {
  requireOptions("attachSql", settings, OF_SETTINGS);
  requireSettings(settings);
  const { name, tables = {} } = settings;
  const calls = [
    `begin_log(${name === undefined ? "null" : literal(name)})`,
    ...Object.entries(tables).map(
      ([table, watched]) => `watch(${tableSql(table, true)}, ${literal(wishesOf(watched))})`,
    ),
    ...rolesOf(settings).map(([role, mayRelay]) => `allow(${literal(role)}, ${mayRelay})`),
  ];
  return [INSTALL, ...calls.map((call) => `select sealane_audit.${call}`), ""].join(";\n");
}

/** @returns the name of the log. */
async function begin(
  { plainQuery, query, ledger }: { plainQuery: Query; query: Query; ledger: Client },
  options: CommonOptions,
): Promise<string> {
  const { name: given, install = true, restored } = options;
  const standing = async () => (await query<{ name: string | null; is_copy: boolean }>("select * from standing()"))[0];
  const version = await versionOf(plainQuery);
  if (version > SCHEMA_VERSION) throw new AuditError("other-release", "a newer Sealane has made this audit log");
  let found = version >= VERSION_MIN ? await standing() : undefined;
  if (typeof found?.name !== "string") {
    if (!install)
      throw new AuditError("no-log", "this database has no audit log of this release. Run `sealane audit attach`");
    const name = given ?? (await plainQuery<{ own: string }>("select current_database() as own"))[0]?.own ?? "";
    if (!LOG_NAME.test(name)) throw misuse(new TypeError(NAME_RULE));
    // A wrong address, key or name shows before the database is changed. Later, a program must be
    // able to start while the ledger is down.
    const { count } = version === 1 ? { count: 0 } : await headOf({ name, ledger }, new AbortController().signal);
    // Another program may have begun this very log meanwhile.
    if (
      count > 0 &&
      restored === undefined &&
      !((await versionOf(plainQuery)) >= VERSION_MIN && (await standing())?.name)
    )
      throw takenError(name);
    await migrate(plainQuery);
    await query("select begin_log($1)", name);
    found = await standing();
  }
  const name = found?.name ?? "";
  if (given !== undefined && given !== name)
    throw new AuditError(
      "other-log",
      `this database has the log "${safeText(name)}". Leave "name" out, or give that one`,
    );
  if (found?.is_copy && restored === undefined) throw copyError(name);
  if (install && version >= VERSION_MIN && version < SCHEMA_VERSION && (await isOwner(query)))
    await migrate(plainQuery);
  return name;
}

async function isOwner(query: Query): Promise<boolean> {
  return (await query<{ isOwner: boolean }>(IS_OWNER))[0]?.isOwner === true;
}

function takenError(name: string): AuditError {
  const what = `the service already has a log "${name}" of another database. Choose another name`;
  return new AuditError(
    "copy",
    `${what}. If this database replaces that one, declare a restore with \`sealane audit attach --restored\``,
  );
}

/** A mistake in any table shows before the first one is changed. */
async function apply(plainQuery: Query, query: Query, settings: AuditSettings): Promise<void> {
  const due: [oid: string | undefined, wishes: string][] = [];
  // Another role may attach although the log does not know that its kind was stated.
  const isChosen = (await isOwner(query)) ? "is_chosen($1::oid, $2::jsonb)" : "true";
  const sql = `select case when is_met($1::oid, $2::jsonb) then ${isChosen} end as is_met`;
  for (const [table, watched] of Object.entries(settings.tables ?? {})) {
    const oid = await oidOf(plainQuery, table);
    const [row] = await query<{ is_met: boolean }>(sql, oid, wishesOf(watched));
    if (row?.is_met !== true) due.push([oid, wishesOf(watched)]);
  }
  for (const [role, mayRelay] of rolesOf(settings)) await query("select allow($1, $2::boolean)", role, mayRelay);
  for (const [oid, wishes] of due) await query("select watch($1::oid, $2::jsonb, $3::int)", oid, wishes, TRIES);
}
