/** Connects a command to PostgreSQL. No message quotes the connection string. */
import { errorCode, errorMessage } from "@sealane/wire";
import pg from "pg";
import { CliError, usageError } from "./cli-error.js";
import type { DatabaseFlags } from "./commands/database-options.js";
import type { Io } from "./io.js";

/** A relay sends, looks after the tables and answers a monitor at the same time. */
const CONNECTIONS_MAX = 4;

/** @throws {CliError} if there is no connection, and what `work` throws. */
export async function withDatabase<T>(io: Io, flags: DatabaseFlags, work: (pool: pg.Pool) => Promise<T>): Promise<T> {
  const { database: connectionString, timeout } = flags;
  if (connectionString !== undefined && !/^postgres(ql)?:\/\//.test(connectionString))
    throw usageError("--database must begin with postgresql://, as in postgresql://admin@localhost/shop");
  if (connectionString === undefined && !Object.keys(io.env).some((name) => /^PG(HOST|DATABASE|USER|PORT)$/.test(name)))
    throw usageError("--database is missing. Give a connection string, or set PGHOST and PGDATABASE");
  const pool = new pg.Pool({
    connectionString,
    connectionTimeoutMillis: timeout,
    max: CONNECTIONS_MAX,
    application_name: "sealane",
  });
  pool.on("error", () => {}); // The pool drops an idle connection that has failed, and makes a new one.
  try {
    await checkConnection(pool);
    return await work(pool);
  } catch (cause) {
    throw cause instanceof pg.DatabaseError ? new CliError(`PostgreSQL says: ${cause.message}`, { cause }) : cause;
  } finally {
    await pool.end();
  }
}

async function checkConnection(pool: pg.Pool): Promise<void> {
  try {
    await pool.query("select");
  } catch (error) {
    if (error instanceof pg.DatabaseError) throw error;
    if (error instanceof URIError || errorCode(error) === "ERR_INVALID_URL")
      throw usageError(
        "--database is no valid connection string. Write a special character of a password as %40 or the like",
      );
    throw new CliError(
      `there is no connection to PostgreSQL: ${errorMessage(error) || errorCode(error)}. Check --database`,
    );
  }
}
