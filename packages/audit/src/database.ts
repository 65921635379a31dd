/** What the audit log needs of a client for PostgreSQL, and how it stays out of transactions. */
import { setTimeout as delay } from "node:timers/promises";
import { queryUntil } from "@sealane/client/internal";
import { errorCode, fieldsOf } from "@sealane/wire";
import { AuditError } from "./errors.js";

/**
 * A `Pool` or a `Client` of `pg` fits, and so does PGlite.
 *
 * The log closes a connection whose statement has timed out, also in your pool. It cannot end an
 * attempt to connect, so give a pool `keepAlive` and `connectionTimeoutMillis`. On a single
 * connection, the relay waits while your application has a transaction open.
 */
export interface Database {
  query(sql: string, values?: unknown[]): Promise<{ readonly rows: unknown[] }>;
}

export type Query = <Row>(sql: string, ...values: unknown[]) => Promise<readonly Row[]>;

/** The setting lasts until the next statement only inside a transaction. */
const PROBE = "select pg_catalog.set_config('sealane_audit.probe', 'open', true)";
const ALONE = "call sealane_audit.alone($1::text, $2::text, null)";
const IN_FAILED_TRANSACTION = "25P02";
const RETRY_MS = 50;
/** A character of UTF-8, or else one byte. */
const CHARACTER = /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}/g;

/** Writes a text as a constant of SQL, whatever `standard_conforming_strings` says. */
export function literal(text: string): string {
  return `E'${text.replace(/['\\]/g, "$&$&")}'`;
}

/** Runs a statement as it is, in the caller's transaction if there is one. */
export function queryWithin(database: Database, timeoutMs: number): Query {
  return async <Row>(sql: string, ...values: unknown[]) =>
    (await within((late) => queryUntil(database, sql, values, late), timeoutMs)).rows as Row[]; // as the SQL says
}

/**
 * Runs a `select` at the level `read committed`, in a transaction of its own. If the application
 * has one open on the same connection, this waits for its end. Each value arrives as text or JSON,
 * and the names of the log need no schema.
 */
export function queryAlone(database: Database, timeoutMs: number): Query {
  return async <Row>(sql: string, ...values: unknown[]) => {
    const deadline = performance.now() + timeoutMs;
    const given = JSON.stringify(
      values.map((each) => (each && typeof each === "object" ? JSON.stringify(each) : each)),
    );
    for (; performance.now() < deadline; await delay(RETRY_MS)) {
      const answer = await within((late) => callAlone(database, sql, given, late), timeoutMs).catch(
        (error: unknown) => {
          if (errorCode(error) !== IN_FAILED_TRANSACTION) throw error;
        },
      );
      if (typeof answer === "string") return JSON.parse(answer.startsWith("[") ? answer : textOf(answer)) as Row[];
    }
    throw new AuditError(
      "timeout",
      `the connection has been in a transaction for ${timeoutMs} ms. Give the log a pool`,
    );
  };
}

/** The last call on each single connection. `pg` warns of a queue with more than one statement. */
const turns = new WeakMap<Database, Promise<unknown>>();

async function callAlone(database: Database, sql: string, given: string, late: AbortSignal): Promise<unknown> {
  const call = async () => fieldsOf((await queryUntil(database, ALONE, [sql, given], late)).rows[0]).answer;
  if ("idleCount" in database) return call(); // A pool lends no connection that is in a transaction.
  // Both are sent at once, so no statement of the application comes between them.
  const both = async () => (await Promise.all([database.query(PROBE, []), call()]))[1];
  const turn = (turns.get(database) ?? Promise.resolve()).then(both, both);
  turns.set(database, turn);
  return turn;
}

/** A statement that is given up may still complete. */
async function within<T>(work: (late: AbortSignal) => Promise<T>, timeoutMs: number): Promise<T> {
  const givenUp = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<never>((_, reject) => {
    timer = setTimeout(() => {
      givenUp.abort(new AuditError("timeout", `the database has not answered in ${timeoutMs} ms`));
      reject(givenUp.signal.reason);
    }, timeoutMs);
  });
  return Promise.race([work(givenUp.signal), late]).finally(() => clearTimeout(timer));
}

/** A database in SQL_ASCII may hold any bytes. One that is no UTF-8 counts as Latin-1. */
function textOf(base64: string): string {
  return Buffer.from(base64, "base64")
    .toString("latin1")
    .replace(CHARACTER, (bytes) => {
      const character = Buffer.from(bytes, "latin1").toString();
      return Buffer.byteLength(character) === bytes.length && !character.includes("\ufffd") ? character : bytes;
    });
}
