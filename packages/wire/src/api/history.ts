/**
 * Pages of history: `GET /tx`, `GET /tx/:txId/entry`, and the history of one key, such as `GET
 * /records/:key/history`. A page covers the seqnos from `from` to `to`. If `next` is a seqno,
 * request the next page from there.
 */
import { base64Bytes, documentParser, NodeIdText, type Parser, SeqnoNumber, Sha256Text, TxIdText } from "./document.js";
import { integer, json, list, nullable, object, oneOf, optional, type Shape, type TypeOf, text } from "./shape.js";

/** The most entries or changes in one page. */
export const HISTORY_PAGE_ITEMS_MAX = 1_000;
/** Limits of one transaction, the same as in the store. */
const MAPS_MAX = 1_024;
const CHANGES_MAX = 262_144;
const NAME_CHARS_MAX = 1_024;
const CALLER_CHARS_MAX = 1_024;
/** The API does not show larger entries. They can be read in the ledger files. */
export const SHOWN_ENTRY_BYTES_MAX = 4 * 1_048_576;

const NO_BYTES = new Uint8Array();
/**
 * A cursor, after which a later request can continue. A node sends it only if it is asked for
 * `positions`.
 */
const position = optional(text(64));
const Count = integer();
const Bytes = base64Bytes(SHOWN_ENTRY_BYTES_MAX);

const Pair = list(Bytes, 2, 2);
const Write: Shape<readonly [key: Uint8Array, value: Uint8Array]> = (value) => {
  const [key = NO_BYTES, written = NO_BYTES] = Pair(value);
  return [key, written];
};

const Maps = list(
  object({
    name: text(NAME_CHARS_MAX),
    writes: list(Write, CHANGES_MAX),
    removes: list(Bytes, CHANGES_MAX),
  }),
  MAPS_MAX,
);

const HistoricalEntry = object({
  txId: TxIdText,
  position,
  /** Length of the stored entry. */
  bytes: Count,
  /** SHA-256 of the stored entry. A receipt proves this hash. */
  writeSetDigest: Sha256Text,
  /**
   * SHA-256 of what the application claimed, or 64 zeros if it claimed nothing. Null in old
   * entries.
   */
  claimsDigest: nullable(Sha256Text),
  /**
   * Only in signature entries: which node signed, and the root of the Merkle tree over all
   * earlier entries.
   */
  signature: nullable(object({ node: NodeIdText, root: Sha256Text })),
  publicMaps: Maps,
  /** The private maps that the application lets every client read. */
  privateMaps: Maps,
  /** Length of the stored private part, with all its maps. */
  privateBytes: Count,
});
/** One committed entry of the ledger, as a node shows it. */
export type HistoricalEntry = TypeOf<typeof HistoricalEntry>;

const range = {
  from: SeqnoNumber,
  to: SeqnoNumber,
  /** Where the next page starts. Null after the last page. */
  next: nullable(SeqnoNumber),
  /** The newest entry that the page covers. */
  position,
  /**
   * Set beside `position` if the request had only a seqno in `from`, and a recovery may have
   * replaced the entries before it.
   */
  recoveredAfter: optional(TxIdText),
};

const EntriesPage = object({ entries: list(HistoricalEntry, HISTORY_PAGE_ITEMS_MAX), ...range });
export type EntriesPage = TypeOf<typeof EntriesPage>;

/** The caller who made the change, if the application knew one. */
const caller = optional(text(CALLER_CHARS_MAX));
/** ISO 8601 in UTC. A node sends it only if it is asked for `times`. */
const time = optional(text(40, (given) => /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?Z$/.test(given)));
const form = {
  /** The migration that has changed the map since. The change has the form from before it. */
  before: optional(text(NAME_CHARS_MAX)),
  /**
   * The node knows no codec for this entry. So it shows the stored form: each value is `{ stored:
   * content }`, and each key is its stored content.
   */
  stored: optional(oneOf(true)),
  /** Only `/node/maps` sends the record of the entry's codecs, if it is asked for them. */
  codecs: optional(json),
};
const Put = object({ txId: TxIdText, position, time, value: json, caller, ...form });
const Removal = object({ txId: TxIdText, position, time, removed: oneOf(true), caller, ...form });
const KeyChange: Shape<TypeOf<typeof Put> | TypeOf<typeof Removal>> = (value) =>
  typeof value === "object" && value !== null && "removed" in value ? Removal(value) : Put(value);

const KeyHistoryPage = object({ changes: list(KeyChange, HISTORY_PAGE_ITEMS_MAX), ...range });
export type KeyHistoryPage = TypeOf<typeof KeyHistoryPage>;

const KeyValue = list(json, 2, 2);
const KeyText = text(NAME_CHARS_MAX);
const RecordWrite: Shape<readonly [key: string, value: unknown]> = (value) => {
  const [key, written] = KeyValue(value);
  return [KeyText(key), written];
};
/** What one transaction has done to the records whose keys begin alike. */
const RecordsChange = object({
  txId: TxIdText,
  writes: list(RecordWrite, CHANGES_MAX),
  removes: list(KeyText, CHANGES_MAX),
  caller,
  position,
  ...form,
});
const RecordsHistoryPage = object({ transactions: list(RecordsChange, HISTORY_PAGE_ITEMS_MAX), ...range });
export type RecordsHistoryPage = TypeOf<typeof RecordsHistoryPage>;

export const parseHistoricalEntry: Parser<HistoricalEntry> = documentParser("entry", HistoricalEntry);
export const parseEntriesPage: Parser<EntriesPage> = documentParser("page of entries", EntriesPage);
export const parseKeyHistoryPage: Parser<KeyHistoryPage> = documentParser("history of a key", KeyHistoryPage);
export const parseRecordsHistoryPage: Parser<RecordsHistoryPage> = documentParser(
  "history of records",
  RecordsHistoryPage,
);
