/** What a load generator is asked to do, and what it answers. */

/** Every answer starts the next operation, so the number in flight is constant. */
export interface Load {
  /**
   * With "mixed", half of the operations are writes. Only Sealane's generator has it. A "batch" is
   * one transaction of 128 writes, which counts as 128 operations.
   */
  readonly operation: "put" | "get" | "mixed" | "batch";
  /** Only for Sealane, whose client then has the option `gather`. */
  readonly gather?: boolean;
  readonly inFlight: number;
  /** Operations begin for so long. The measurement ends with the last answer. */
  readonly ms: number;
  /** The measurement takes longer if there are fewer operations than this. */
  readonly operations?: number;
  /** Each operation picks one of so many keys. */
  readonly keys: number;
  readonly valueBytes: number;
  /**
   * The operations that begin in a second. One that begins late has waited since its time, so a
   * pause of the service counts for all of them. By default, there is no limit.
   */
  readonly perSecond?: number;
  /** Only for etcd, whose client leaves this to its caller: the deadline of each attempt. */
  readonly attemptMs?: number;
}

/** What the client saw. A latency includes all attempts of its operation. */
export interface Timings {
  readonly operations: number;
  readonly ms: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly worstMs: number;
  /** How often the client reported an error, so that the generator called it again. */
  readonly failures: number;
}
