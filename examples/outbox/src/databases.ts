/** PostgreSQL and SQLite behind the few calls that the example needs. */
import { DatabaseSync, type SQLInputValue } from "node:sqlite";
import pg from "pg";

export type Statement = readonly [sql: string, ...values: unknown[]];
type Row = Readonly<Record<string, unknown>>;

export interface Database {
  /** The type of a column that numbers its rows. */
  readonly serial: string;
  /** It never sees the rows of a transaction that is still open. */
  query(statement: Statement): Promise<Row[]>;
  /** Runs all statements, or none. */
  transaction(statements: readonly Statement[]): Promise<void>;
  close(): Promise<void>;
}

/** @param place - An address that begins with `postgres`, or the file of an SQLite database. */
export function openDatabase(place: string): Database {
  return /^postgres(ql)?:/.test(place) ? postgres(place) : sqlite(place);
}

function postgres(connectionString: string): Database {
  const pool = new pg.Pool({ connectionString });
  return {
    serial: "bigserial primary key",
    query: async ([sql, ...values]) => (await pool.query(sql, values)).rows,
    async transaction(statements) {
      const client = await pool.connect();
      try {
        await client.query("begin");
        for (const [sql, ...values] of statements) await client.query(sql, values);
        await client.query("commit");
      } catch (error) {
        await client.query("rollback");
        throw error;
      } finally {
        client.release();
      }
    },
    close: () => pool.end(),
  };
}

/** The class of `better-sqlite3` is much the same. */
function sqlite(file: string): Database {
  const database = new DatabaseSync(file);
  database.exec("pragma busy_timeout = 10000; pragma journal_mode = wal; pragma synchronous = full");
  // Each statement of the example names its values in their order.
  const run = ([sql, ...values]: Statement): Row[] =>
    database.prepare(sql.replace(/\$\d+/g, "?")).all(...(values as SQLInputValue[]));
  return {
    serial: "integer primary key",
    query: async (statement) => run(statement),
    // It awaits nothing. On this one connection, the relay could see a row before its rollback.
    async transaction(statements) {
      database.exec("begin immediate");
      try {
        for (const statement of statements) run(statement);
        database.exec("commit");
      } catch (error) {
        database.exec("rollback");
        throw error;
      }
    },
    close: async () => database.close(),
  };
}
