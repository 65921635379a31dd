/**
 * Answers questions about the past of a ledger: a transaction by its id, a range of entries, and
 * all changes of a key. Entries are read in batches, and only when the caller asks for more. A slow
 * caller therefore needs memory for one batch only.
 *
 * By default, queries return only committed entries. With the ledger secrets, they check the tag of
 * each entry. But only `verifyLedger` or a receipt proves that an entry belongs to the signed
 * ledger.
 */

import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes, type Seqno, seqno, type TxId, type View } from "@sealane/wire";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { type DecodedEntry, decodeEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { isPublicMap } from "../entry/order.js";
import { LedgerError } from "../errors.js";
import type { EntryReader } from "./ledger-storage.js";

/** How much is read at a time, unless one entry is longer. */
const BATCH_BYTES_DEFAULT = 1024 * 1024;
/**
 * The number of entries per batch with `newestFirst`. An `EntryReader` reads only forwards. So if a
 * batch is too long for one read, its first entries are read again later.
 */
const BATCH_ENTRIES = 64;

export interface QueryOptions {
  readonly suite: CryptoSuite;
  /** Needed for private maps. Without them, only the public part of each entry is returned. */
  readonly secrets?: LedgerSecrets;
  /** Cancels the query. The pending call rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

export interface RangeOptions extends QueryOptions {
  /** The first seqno, inclusive. Default: the first entry. */
  readonly from?: Seqno;
  /** The last seqno, inclusive. Default: the last committed entry. */
  readonly to?: Seqno;
  /** Returns the newest entry first. */
  readonly newestFirst?: boolean;
  /** How much to read at a time. Default 1 MiB. */
  readonly batchBytes?: number;
}

/** A change of one key. */
export interface KeyChange {
  readonly seqno: Seqno;
  readonly view: View;
  /** `undefined` if the transaction removed the key. Shares the memory of the entry. */
  readonly value: Uint8Array | undefined;
}

const OF_QUERY: Known<QueryOptions> = { suite: ANY, secrets: ANY, signal: ANY };

const OF_RANGE: Known<RangeOptions> = { ...OF_QUERY, from: ANY, to: ANY, newestFirst: FLAG, batchBytes: ANY };

/**
 * Finds the entry of one transaction. It may not be committed yet.
 * @returns `undefined` if another view wrote that seqno: the transaction was rolled back.
 * @throws {LedgerError} `not-found` if there is no such entry, or an entry code if it is damaged.
 * @example
 * const entry = await findTransaction(storage, parseTxId("2.17"), { suite, secrets });
 */
export async function findTransaction(
  reader: EntryReader,
  txId: TxId,
  options: QueryOptions,
): Promise<DecodedEntry | undefined> {
  checkOptions("findTransaction", options, OF_QUERY);
  const { suite, secrets, signal } = options;
  const [bytes] = await abortable(() => reader.read(txId.seqno, txId.seqno), signal);
  const entry = decodeAt(suite, secrets, bytes, txId.seqno);
  return entry.view === txId.view ? entry : undefined;
}

/**
 * Returns the entries of a range, in order.
 * @throws {LedgerError} `not-found` for a range outside the ledger, or an entry code for the first
 * damaged entry.
 * @throws The reason of `signal`.
 * @example
 * const options = { suite, secrets, from: seqno(100), signal };
 * for await (const entry of queryEntries(storage, options)) show(entry);
 */
export async function* queryEntries(
  reader: EntryReader,
  options: RangeOptions,
): AsyncGenerator<DecodedEntry, void, undefined> {
  checkOptions("queryEntries", options, OF_RANGE);
  const { suite, secrets, from = reader.firstSeqno, to = reader.committedSeqno, signal } = options;
  const { newestFirst = false, batchBytes = BATCH_BYTES_DEFAULT } = options;
  const read: ReadBatch = (first, last) => abortable(() => reader.read(seqno(first), seqno(last), batchBytes), signal);
  for await (const { first, entries } of (newestFirst ? backward : forward)(read, from, to)) {
    const indexes = entries.map((_, index) => (newestFirst ? entries.length - 1 - index : index));
    for (const index of indexes) {
      signal?.throwIfAborted();
      yield decodeAt(suite, secrets, entries[index], first + index);
    }
  }
}

/**
 * Returns every change of one key, in order. With `newestFirst`, the first result is the value
 * after entry `to`.
 * @throws {LedgerError} `no-secret` for a private map without secrets, and the errors of
 * `queryEntries`.
 * @example
 * const options = { suite, newestFirst: true };
 * for await (const { value } of queryKey(storage, "public:notes", key, options)) return value;
 */
export async function* queryKey(
  reader: EntryReader,
  map: string,
  key: Uint8Array,
  options: RangeOptions,
): AsyncGenerator<KeyChange, void, undefined> {
  checkOptions("queryKey", options, OF_RANGE);
  const isPublic = isPublicMap(map);
  if (!isPublic && options.secrets === undefined)
    throw new LedgerError("no-secret", `map ${map} is private: pass the ledger secrets`);
  for await (const { seqno: at, view, publicMaps, privateMaps } of queryEntries(reader, options)) {
    const changes = (isPublic ? publicMaps : privateMaps)?.find(({ name }) => name === map);
    const write = changes?.writes.find(([written]) => equalBytes(written, key));
    if (write !== undefined) yield { seqno: at, view, value: write[1] };
    else if (changes?.removes.some((removed) => equalBytes(removed, key)) === true)
      yield { seqno: at, view, value: undefined };
  }
}

type ReadBatch = (from: number, to: number) => Promise<Batch["entries"]>;

interface Batch {
  readonly first: number;
  readonly entries: readonly Uint8Array[];
}

async function* forward(read: ReadBatch, from: number, to: number): AsyncGenerator<Batch, void, undefined> {
  for (let next = from; next <= to;) {
    const entries = await read(next, to);
    yield { first: next, entries };
    next += entries.length;
  }
}

async function* backward(read: ReadBatch, from: number, to: number): AsyncGenerator<Batch, void, undefined> {
  for (let last = to; last >= from;) {
    let first = Math.max(from, last - BATCH_ENTRIES + 1);
    for (;;) {
      const entries = await read(first, last);
      if (first + entries.length > last) {
        yield { first, entries };
        break;
      }
      first += entries.length; // the newest ones did not fit, so read on from here
    }
    last = first - 1;
  }
}

function decodeAt(
  suite: CryptoSuite,
  secrets: LedgerSecrets | undefined,
  bytes: Uint8Array | undefined,
  at: number,
): DecodedEntry {
  if (bytes === undefined) throw new LedgerError("not-found", `the ledger has no entry ${at}`);
  const entry = decodeEntry(suite, secrets, bytes);
  if (entry.seqno !== at) throw new LedgerError("bad-seqno", `found entry ${entry.seqno} in the place of entry ${at}`);
  return entry;
}

/** A disk read cannot be cancelled, so its result is dropped. */
async function abortable<T>(read: () => Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return read();
  signal.throwIfAborted();
  let abort: (() => void) | undefined;
  const aborted = new Promise<never>((_, reject) => {
    abort = () => reject(signal.reason);
    signal.addEventListener("abort", abort, { once: true });
  });
  try {
    return await Promise.race([read(), aborted]);
  } finally {
    if (abort !== undefined) signal.removeEventListener("abort", abort);
  }
}
