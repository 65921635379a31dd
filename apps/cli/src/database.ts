/** Connects a command to PostgreSQL. No message quotes the connection string. */
import { errorCode, errorMessage } from "@sealane/wire";
import pg from "pg";
import { CliError, EXIT_USAGE, exitCodeOf, usageError } from "./cli-error.js";
import type { DatabaseFlags } from "./commands/database-options.js";
import type { Io } from "./io.js";
import { readSettings } from "./postgres/files.js";
import { Pool } from "./postgres/pool.js";

/** After a signal, the statements that run get this long. */
const GRACE_MS = 2_000;
const NAMING = ["PGHOST", "PGHOSTADDR", "PGDATABASE", "PGUSER", "PGPORT", "PGSERVICE"];

/** @throws {CliError} if there is no connection, and what `work` throws. */
export async function withDatabase<T>(io: Io, flags: DatabaseFlags, work: (pool: Pool) => Promise<T>): Promise<T> {
  const { database, timeout, stopping } = flags;
  if (database === undefined && !NAMING.some((name) => name in io.env))
    throw usageError("--database is missing. Give a connection string, or set PGHOST and PGDATABASE");
  const pool = new Pool(await readSettings(io, database), timeout);
  const stop = () => void setTimeout(() => pool.end(), GRACE_MS).unref();
  if (stopping?.aborted) stop();
  stopping?.addEventListener("abort", stop);
  try {
    (await pool.connect().catch(explain)).release();
    return await work(pool);
  } catch (cause) {
    throw cause instanceof pg.DatabaseError ? new CliError(`PostgreSQL says: ${cause.message}`, { cause }) : cause;
  } finally {
    stopping?.removeEventListener("abort", stop);
    pool.end();
  }
}

function explain(error: unknown): never {
  if (error instanceof pg.DatabaseError || exitCodeOf(error) === EXIT_USAGE) throw error;
  const isUntrusted = /SELF_SIGNED|^UNABLE_TO_/.test(errorCode(error) ?? "");
  const advice = isUntrusted ? "Give the server's authority in sslrootcert or PGSSLROOTCERT" : "Check --database";
  throw new CliError(`there is no connection to PostgreSQL: ${errorMessage(error)}. ${advice}`);
}
