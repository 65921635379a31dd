/** What the audit log needs of a client for PostgreSQL. */

/** A `Pool` or a `Client` of `pg` fits, and so does PGlite. */
export interface Database {
  query(sql: string, values?: unknown[]): Promise<{ readonly rows: unknown[] }>;
}

export type Query = <Row>(sql: string, ...values: unknown[]) => Promise<readonly Row[]>;

/** A statement that is given up may still complete. */
export function queryWithin(database: Database, timeoutMs: number): Query {
  return async <Row>(sql: string, ...values: unknown[]) => {
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(new Error(`the database has not answered in ${timeoutMs} ms`)), timeoutMs);
    });
    try {
      return (await Promise.race([database.query(sql, values), late])).rows as Row[]; // as the SQL says
    } finally {
      clearTimeout(timer);
    }
  };
}
