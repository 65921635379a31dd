/**
 * Appends changes to a table of PostgreSQL, exactly once (docs/spec/following.md §2).
 *
 * One statement moves the cursor from the value that this follower knows, and adds the rows only if
 * that has worked. So it needs no connection of its own, and a statement that arrives late or twice
 * does nothing.
 */
import { fieldsOf, parseTxId } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { ANY } from "@sealane/wire/internal";
import { malformed } from "../errors.js";
import { refuseUnknown } from "../known-options.js";
import { type AnyClient, Follower, type FollowOptions, OF_A_FOLLOWER } from "./follower.js";
import { queryUntil } from "./pool.js";
import type { FollowedTransaction } from "./source.js";
import { DeliveryError, reasonOf, type Target, type Within } from "./target.js";

const TABLE = /^(?:([a-z_][a-z0-9_]{0,62})\.)?([a-z_][a-z0-9_]{0,62})$/;
const CURSORS = "sealane_cursors";
const SQLSTATE = /^(?:\d[0-9A-Z]|F0|HV|P0|XX)[0-9A-Z]{3}$/;
/**
 * These may end by themselves: a lost connection, a conflict, a lack of resources, a shutdown, a
 * lock, and a standby that is not promoted yet (PostgreSQL's manual, appendix A).
 */
const PASSING = /^(?:08|40|53|57|55P03|25006)/;
/** The type `text` cannot hold NUL, or half of a surrogate pair. */
const NO_TEXT = /[\0\p{Cs}]/u;

/** A `Pool` of the package `pg`, PGlite, or anything else that runs a statement like them. */
export interface Database {
  query(text: string, values?: (string | null)[]): Promise<{ readonly rows: readonly unknown[] }>;
}

export interface TableOptions extends FollowOptions {
  /** Give a pool, because it replaces a connection that was lost. */
  readonly database: Database;
  /** Such as `changes` or `audit.changes`. The follower creates it, and `sealane_cursors` too. */
  readonly table: string;
}

/**
 * Adds one row for each committed write or removal, in order and exactly once. Several followers
 * may fill the same table, and each may be killed at any time.
 * @throws {ContradictionError} if the service has lost entries that the follower had seen.
 * @throws {DeliveryError} or {ClientError} when trying again cannot help, or after `retryForMs`.
 * @example
 * await followToTable(client, { serviceCertificate, database: new pg.Pool(), table: "changes", signal });
 */
export async function followToTable(client: AnyClient, options: TableOptions): Promise<void> {
  refuseUnknown("followToTable", options, { database: ANY, table: ANY, ...OF_A_FOLLOWER });
  const follower = new Follower(client, options);
  await follower.run(new Table(options, follower.within));
}

class Table implements Target {
  readonly isAtomic = true;
  readonly #database: Database;
  readonly #within: Within;
  /** Both names are quoted, and have no character that could end a string. */
  readonly #table: string;
  readonly #cursors: string;
  #cursor: string | null = null;

  constructor({ database, table }: TableOptions, within: Within) {
    const [, schema, name] = (typeof table === "string" && TABLE.exec(table)) || [];
    if (name === undefined || name === CURSORS)
      throw malformed('"table" is a name of at most 63 characters of a-z, 0-9 and _, such as changes or audit.changes');
    if (typeof database?.query !== "function")
      throw malformed('"database" needs a method `query`, as a pool of `pg` has');
    const qualified = (each: string): string => (schema === undefined ? `"${each}"` : `"${schema}"."${each}"`);
    this.#database = database;
    this.#within = within;
    this.#table = qualified(name);
    this.#cursors = qualified(CURSORS);
  }

  async open(): Promise<string | undefined> {
    const table = this.#table;
    const cursors = this.#cursors;
    // The lock keeps two followers from creating the same table. A `regclass` follows its table
    // through a rename and a dump, and does not fit a new table of the same name.
    await this.#query(`DO $$ BEGIN
      PERFORM pg_advisory_xact_lock(hashtext('${CURSORS}'));
      IF to_regclass('${cursors}') IS NULL THEN
        CREATE TABLE IF NOT EXISTS ${cursors} (target regclass PRIMARY KEY, cursor text);
      END IF;
      IF to_regclass('${table}') IS NULL THEN
        CREATE TABLE IF NOT EXISTS ${table} (
          seqno bigint, ordinal integer, tx_id text NOT NULL, time timestamptz, caller text,
          key text, key_json json NOT NULL, value json, removed boolean NOT NULL,
          PRIMARY KEY (seqno, ordinal));
      END IF;
      INSERT INTO ${cursors} VALUES (to_regclass('${table}'), NULL) ON CONFLICT DO NOTHING;
    END $$`);
    const [row] = await this.#query(`SELECT cursor FROM ${cursors} WHERE target = '${table}'::regclass`);
    const { cursor } = fieldsOf(row);
    this.#cursor = typeof cursor === "string" ? cursor : null;
    return this.#cursor ?? undefined;
  }

  async deliver(transactions: readonly FollowedTransaction[], cursor: string): Promise<boolean> {
    const moved = await this.#query(
      `WITH moved AS (
        UPDATE ${this.#cursors} SET cursor = $2::text
        WHERE target = '${this.#table}'::regclass AND cursor IS NOT DISTINCT FROM $1::text RETURNING 1
      ), added AS (
        INSERT INTO ${this.#table} (seqno, ordinal, tx_id, time, caller, key, key_json, value, removed)
        SELECT seqno, ordinal, tx_id, time, caller, key, key_json::json, value::json, value IS NULL
        FROM json_to_recordset($3::text::json) AS given (seqno bigint, ordinal integer, tx_id text,
          time timestamptz, caller text, key text, key_json text, value text)
        WHERE EXISTS (SELECT FROM moved) ORDER BY seqno, ordinal
      ) SELECT 1 AS moved FROM moved`,
      [this.#cursor, cursor, JSON.stringify(transactions.flatMap(rowsOf))],
    );
    if (moved.length > 0) this.#cursor = cursor;
    return moved.length > 0;
  }

  /** The signal does not end the wait, because nothing can take a statement back. */
  #query(text: string, values: (string | null)[] = []): Promise<readonly unknown[]> {
    const run = async (late: AbortSignal): Promise<readonly unknown[]> => {
      try {
        return (await queryUntil(this.#database, text, values, late)).rows;
      } catch (error) {
        const { code, message } = fieldsOf(error);
        if (typeof code !== "string" || !SQLSTATE.test(code))
          throw new DeliveryError("unreachable", `there is no connection to the database${reasonOf(error)}`, {
            retryable: true,
          });
        const what = `the database refuses the changes for ${this.#table}: ${message} (${code})`;
        throw new DeliveryError("refused", what, { retryable: PASSING.test(code) });
      }
    };
    return this.#within("the database", run, { mustFinish: true });
  }
}

/** Keys and values travel as JSON in strings. So PostgreSQL keeps each digit and each escape. */
function rowsOf({ txId, time, caller, writes, removes }: FollowedTransaction): object[] {
  if (caller !== undefined && NO_TEXT.test(caller)) {
    const message = `PostgreSQL cannot store the caller of ${txId}, which is not plain text. Follow to a webhook instead`;
    throw new DeliveryError("refused", message, { retryable: false });
  }
  const { seqno } = parseTxId(txId);
  const changes = [
    ...writes.map(([key, value]) => [key, writeJson(value)] as const),
    ...removes.map((key) => [key] as const),
  ];
  return changes.map(([key, value], ordinal) => ({
    ...{ seqno, ordinal, tx_id: txId, time, caller, value },
    key: typeof key === "string" && !NO_TEXT.test(key) ? key : null,
    key_json: writeJson(key),
  }));
}
