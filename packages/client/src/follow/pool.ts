/** Gives up a statement of PostgreSQL, so that a silent connection does not stay in its pool. */

/** After a failover, another session may have that number. */
const CANCEL = `select pg_catalog.pg_cancel_backend(pid) from pg_catalog.pg_stat_activity
  where pid = $1::int and usename = session_user and wait_event_type = 'Lock' and pg_catalog.starts_with($2, query)`;
const CANCEL_MS_MAX = 5_000;

interface Queryable<Value, Result> {
  query(sql: string, values?: Value[]): Promise<Result>;
}

/** A connection as a pool of `pg` lends it. After a failure, the pool closes it. */
export interface Lent<Result> extends Queryable<unknown, Result> {
  readonly processID?: unknown;
  release(failure?: unknown): void;
  on?(event: "error", listener: () => void): unknown;
  off?(event: "error", listener: () => void): unknown;
}

/** The signal closes the connection of a pool. A single connection is its owner's, and stays. */
export async function queryUntil<Value, Result>(
  database: Queryable<Value | string, Result>,
  sql: string,
  values: Value[],
  signal: AbortSignal,
): Promise<Result> {
  if (!("idleCount" in database && "connect" in database && typeof database.connect === "function"))
    return database.query(sql, values);
  const lent: Lent<Result> = await database.connect();
  if (signal.aborted) lent.release();
  signal.throwIfAborted();
  let failure: unknown;
  const ignore = (): void => {}; // The statement gets that error too.
  lent.on?.("error", ignore);
  try {
    return await new Promise<Result>((resolve, reject) => {
      signal.addEventListener("abort", () => reject(signal.reason));
      lent.query(sql, values).then(resolve, reject);
    });
  } catch (error) {
    failure = error;
    throw error;
  } finally {
    lent.release(failure);
    lent.off?.("error", ignore);
    // A session that waits for a lock does not see its client go. Such sessions would pile up.
    if (signal.aborted && sql !== CANCEL)
      queryUntil<Value | string, Result>(
        database,
        CANCEL,
        [`${lent.processID}`, sql],
        AbortSignal.timeout(CANCEL_MS_MAX),
      ).catch(ignore);
  }
}
