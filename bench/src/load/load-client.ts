/** What the load process needs from the client of each service. */

export interface LoadClient {
  /** The most records in one call of `putMany`. */
  readonly batchMax: number;
  /** Resolves when the write is durable on a majority. */
  put(key: string, value: string): Promise<unknown>;
  /** Reads linearizably. */
  get(key: string): Promise<unknown>;
  /** Writes many records in one transaction. */
  putMany(records: readonly (readonly [key: string, value: string])[]): Promise<unknown>;
  close(): unknown;
}

/** etcd's default (`--max-txn-ops`). */
export const ETCD_BATCH_MAX = 128;
