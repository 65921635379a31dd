/** The bounds that the database, the relay and the ledger share. */

/** The most events in one transaction of the ledger. Their digests take 47 kB. */
export const BATCH_EVENTS_MAX = 1_000;
/** A batch ends once its notices have this size. One notice has at most 1,000 spans. */
export const BATCH_NOTICE_BYTES_MAX = 128 * 1024;
/** The most erased events that a relay of release 0.3.0 names in one transaction. */
export const BATCH_ERASED_MAX = 10_000;
/**
 * In a larger row, digests replace the large values. An event holds two rows, and must fit into one
 * line of a report.
 */
export const ROW_BYTES_MAX = 12 * 1024 * 1024;
/** A query of `erase` or of a hold takes this many values. */
export const SELECTION_VALUES_MAX = 9;
/** An erasure by a query is one statement, which has about 110 bytes for each event. */
export const ERASURE_EVENTS_MAX = 250_000;
/** The first two layers of an undamaged event are shorter than this. */
export const LAYER_CHARS_MAX = 160;
/** So many ranges of events fit into one URL. */
export const RANGES_ASKED_MAX = 200;
export const LOG_NAME = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,63}$/;
export const NAME_RULE = 'give the log a "name" of 1 to 64 letters, digits and "_.-"';
