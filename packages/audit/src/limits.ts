/** The bounds that the database, the relay and the ledger share. */

/** The most events in one transaction of the ledger. Their digests take 47 kB. */
export const BATCH_EVENTS_MAX = 1_000;
/** One event says that at most this many others were erased. A larger erasure takes several. */
export const EVENT_ERASED_MAX = 1_000;
/** The most erased events that one transaction of the ledger names. */
export const BATCH_ERASED_MAX = 10 * EVENT_ERASED_MAX;
export const LOG_NAME = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/;
