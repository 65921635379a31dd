/** The answers to clients: for writes, reads and the status of a transaction, and errors. */
import { documentParser, type Parser, TxIdText } from "./document.js";
import { isStoredKey, KEY_CHARS_MAX } from "./names.js";
import {
  boolean,
  json,
  list,
  nullable,
  object,
  oneOf,
  openObject,
  optional,
  type TypeOf,
  text,
  variant,
} from "./shape.js";

/** The longest message of an error. */
export const ERROR_MESSAGE_CHARS_MAX = 1_000;

const TxStatus = oneOf("unknown", "pending", "committed", "invalid");
/**
 * `invalid` is final: another transaction was committed at this seqno. `unknown` can still
 * become any other status.
 */
export type TxStatus = TypeOf<typeof TxStatus>;

const TxStatusResponse = object({ txId: TxIdText, status: TxStatus });
export type TxStatusResponse = TypeOf<typeof TxStatusResponse>;

/** The answer to a write. An application may add fields. */
const WriteAnswer = openObject({ txId: TxIdText, status: oneOf("committed", "pending") });
export type WriteAnswer = TypeOf<typeof WriteAnswer>;

const Key = text(2 * KEY_CHARS_MAX, isStoredKey, "expected the key of a record");
const RecordAnswer = object({ key: Key, value: json, txId: TxIdText });
/** `GET /records/:key`. `txId` names the transaction that wrote the value. */
export type RecordAnswer = TypeOf<typeof RecordAnswer>;

const RecordsPage = object({
  records: list(RecordAnswer, 1_000),
  /** The `after` of the next page. Null after the last one. */
  next: nullable(Key),
});
/** `GET /records`. */
export type RecordsPage = TypeOf<typeof RecordsPage>;

const RemoveAnswer = object({ txId: TxIdText, status: oneOf("committed", "pending"), removed: boolean });
/** `DELETE /records/:key`. */
export type RemoveAnswer = TypeOf<typeof RemoveAnswer>;

/**
 * The most records in one batch. A node works on a batch without a pause, and each record costs it
 * up to 10 µs besides its JSON.
 */
export const BATCH_RECORDS_MAX = 1_000;

const BatchResult = variant("result", { written: {}, unchanged: { txId: TxIdText }, conflict: {}, absent: {} });
/**
 * What a batch did with one of its records.
 * - `written`: the transaction of the batch wrote it, or removed it.
 * - `unchanged`: the record had the same value already. `txId` names the transaction that wrote it.
 * - `conflict`: the record has another value, which the batch was not allowed to replace.
 * - `absent`: the batch was to remove the record, and there was none.
 */
export type BatchResult = TypeOf<typeof BatchResult>;

const BatchAnswer = object({
  txId: TxIdText,
  status: oneOf("committed", "pending"),
  /** In the order of the request. */
  results: list(BatchResult, BATCH_RECORDS_MAX),
});
/** `POST /records`. Once `txId` is committed, so is every transaction in `results`. */
export type BatchAnswer = TypeOf<typeof BatchAnswer>;

/**
 * Why a request failed (docs/spec/node.md §5.5). Clients `switch` on these codes, so the list is
 * closed. Only a request that failed with `undecided` can have had an effect.
 */
export const ERROR_CODES = [
  /**
   * The write was forwarded or executed, but may not be committed. Ask for the status of `txId`.
   */
  "undecided",
  "no-quorum",
  "no-primary",
  "not-found",
  /** This node can no longer read the entries, but another node may. */
  "not-held",
  /** A node tried to join with a snapshot that is too old. Use a newer one. */
  "startup-seqno-old",
  "malformed",
  "too-large",
  "overloaded",
  "timeout",
  "not-trusted",
  /** The request does not prove who sends it. */
  "unauthenticated",
  "forbidden",
  "conflict",
  "lost",
  "internal",
  "method-not-allowed",
  "stopping",
  "retired",
] as const;
export type ErrorCode = (typeof ERROR_CODES)[number];

const ErrorAnswer = object({
  error: object({
    code: oneOf(...ERROR_CODES),
    /** One sentence for people. Programs must not depend on it. */
    message: text(ERROR_MESSAGE_CHARS_MAX),
    /** The request had no effect. It may succeed if it is sent again, to this node or another. */
    retryable: boolean,
    /**
     * The transaction of an `undecided` write. The id is missing if the primary was lost before it
     * could report one. Then only the application can know whether it is safe to send the write
     * again. If a write gets `not-held`, this is the last committed transaction.
     */
    txId: optional(TxIdText),
  }),
});
export type ErrorAnswer = TypeOf<typeof ErrorAnswer>;

export const parseTxStatusResponse: Parser<TxStatusResponse> = documentParser("transaction status", TxStatusResponse);
export const parseWriteAnswer: Parser<WriteAnswer> = documentParser("answer to a write", WriteAnswer);
export const parseRecordAnswer: Parser<RecordAnswer> = documentParser("answer to a read", RecordAnswer);
export const parseRecordsPage: Parser<RecordsPage> = documentParser("list of records", RecordsPage);
export const parseRemoveAnswer: Parser<RemoveAnswer> = documentParser("answer to a removal", RemoveAnswer);
export const parseBatchAnswer: Parser<BatchAnswer> = documentParser("answer to a batch", BatchAnswer);
export const parseErrorAnswer: Parser<ErrorAnswer> = documentParser("error answer", ErrorAnswer);
