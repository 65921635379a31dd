/**
 * The interface between a node and the storage of its ledger. `openLedger` in
 * `@sealane/ledger/files` implements it on a directory. `memoryLedger` in `@sealane/ledger/testing`
 * runs the same code on a disk in memory that can fail.
 */
import type { Seqno } from "@sealane/wire";

/** An entry to store. A `LedgerEntry` has these fields. */
export interface StoredEntry {
  readonly seqno: Seqno;
  readonly flags: number;
  /** Only a signature entry may have the flag "chunk ends after me". */
  readonly isSignature: boolean;
  /** @deprecated Use `isSignature`. */
  readonly committable?: boolean;
  /**
   * Must never change. The storage writes these bytes without a copy and may keep them for readers.
   */
  readonly bytes: Uint8Array;
}

export interface StorageStats {
  /** How often the contents of a chunk file were made durable. */
  readonly syncs: number;
  /** The number of fsync calls on the directory. */
  readonly directorySyncs: number;
  /** The number of vectored writes. */
  readonly writes: number;
  /** How many times the worker has taken calls from the queue. */
  readonly groups: number;
  /** How many reads were answered from memory. */
  readonly tailReads: number;
}

/** Reads entries by seqno. Historical queries need nothing else. */
export interface EntryReader {
  /** The first stored seqno. Without entries, the seqno of the next one. */
  readonly firstSeqno: Seqno;
  /** The last seqno, including queued entries. Without entries, one less than `firstSeqno`. */
  readonly lastSeqno: Seqno;
  /** Entries up to this one are never removed. */
  readonly committedSeqno: Seqno;
  /**
   * Reads entries from `from` to at most `to`. Returns as many as fit into `bytesMax`, but at least
   * one. To read more, continue after the last one returned. The result includes entries that were
   * queued before this call.
   * @returns Whole entries in order. Nobody changes this memory.
   * @throws {LedgerError} `not-found` outside `firstSeqno` to `lastSeqno`; `corrupt` if the files
   * do not hold these entries; `storage-failed`, `closed`.
   */
  read(from: Seqno, to: Seqno, bytesMax?: number): Promise<readonly Uint8Array[]>;
}

/**
 * The storage of a running node. Calls that change it return at once and are queued. `flush` waits
 * until they are durable.
 */
export interface LedgerStorage extends EntryReader {
  readonly stats: StorageStats;

  /**
   * Starts an empty ledger after a snapshot. Everything up to there counts as committed.
   * @throws {RangeError} when the ledger has entries.
   * @throws {LedgerError} `storage-failed`, `closed`.
   */
  startAfter(snapshot: Seqno): void;

  /**
   * Queues entries that follow the last one. Their bytes are written without a copy.
   * @throws {LedgerError} `queue-full` (nothing was queued), `storage-failed`, `closed`.
   * @throws {RangeError} when a seqno is missing, or an ordinary entry would end a chunk.
   */
  append(entries: readonly StoredEntry[]): void;

  /**
   * Queues the removal of all entries after `to`.
   * @throws {LedgerError} `committed` below `committedSeqno`, `storage-failed`, `closed`.
   */
  truncate(to: Seqno): void;

  /**
   * Marks the entries up to `to` as committed. This queues the renaming of finished chunks that end
   * there or before (docs/spec/ledger.md §1.4).
   * @throws {RangeError} above the last seqno.
   * @throws {LedgerError} `storage-failed`, `closed`.
   */
  commit(to: Seqno): void;

  /**
   * Waits until everything queued before this call is durable.
   * @returns Rejects with `LedgerError` `storage-failed`, or `closed` after `close()`.
   */
  flush(): Promise<void>;

  /**
   * Makes everything queued durable and closes the files. Later calls fail with `closed`, except
   * that a second `close()` does nothing.
   * @returns Rejects with `storage-failed` if anything could not be written. The files are closed
   * even then.
   */
  close(): Promise<void>;
}
