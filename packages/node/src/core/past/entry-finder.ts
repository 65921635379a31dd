/**
 * Finds the committed entry that a search wants, in memory or in the host's files. The host is not
 * trusted: an entry must open with the ledger secret, and must be the transaction that was
 * committed at its seqno.
 */
import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import { isSignatureEntry } from "@sealane/ledger/append";
import { type Seqno, seqno, type TxId, type View } from "@sealane/wire";
import type { TxStatus } from "@sealane/wire/api";
import { BoundedMap } from "../../base/bounded-map.js";
import { unlessThrown } from "../../base/errors.js";
import type { Checked, EntryReads } from "../log/entry-reads.js";
import type { KnownSecrets } from "../state/known-secrets.js";
import type { LogState } from "../state/log-state.js";
import { EntryWindow } from "./entry-window.js";

/** This includes the reads of searches that have ended. It is two for each search that may run. */
const READS_MAX = 32;
/** A search reads around at most this many further signatures at a time. */
const PROBES_MAX = 6;
/**
 * Clients that watch all look at the newest entries. So the decrypted entries of one turn are kept,
 * but none of more than `KEPT_BYTES_MAX`.
 */
const KEPT_MAX = 64;
const KEPT_BYTES_MAX = 16 * 1024;

/** The entry at a seqno, or the first signature from there on. */
export interface Wanted {
  readonly type: "entry" | "signature";
  readonly at: number;
  /** The following entries will be wanted too. */
  readonly ahead?: true;
  /** The entries up to this later one, or down to this earlier one, will be wanted too. */
  readonly towards?: number;
  /** The signatures from these entries on may be wanted next. */
  readonly others?: readonly number[];
}

export interface CommitState {
  readonly commitSeqno: Seqno;
  status(txId: TxId): TxStatus;
  viewAt(at: Seqno): View;
}

/** The parts of the node's log that searches need. */
export interface SearchLog {
  readonly replica: CommitState;
  readonly state: Pick<LogState, "entryAt"> & { readonly secrets: Pick<KnownSecrets, "decode"> };
}

/** The reads of one search. */
export interface Reading {
  readonly window: EntryWindow;
  /** What is still wanted after a read. The entries before it were not the signature. */
  rest?: Wanted | undefined;
  /** What was read for the `others` of a wanted signature, and how many of those reads are open. */
  probes?: { readonly windows: EntryWindow[]; open: number };
  /** How the read of the wanted entry stands. */
  read?: "open" | "failed" | undefined;
  /** Why the last read has failed, for the client. */
  why?: string;
  /** The entry whose first copy did not open, and which was read again. */
  doubted?: number;
}

export class EntryFinder {
  readonly #log: SearchLog;
  readonly #entryReads: EntryReads;
  readonly #onRead: () => void;
  /** By seqno, the oldest first. All are committed. */
  readonly #kept = new BoundedMap<number, DecodedEntry>(KEPT_MAX);
  #reads = 0;

  /** @param onRead - It is called when a read has ended. */
  constructor(log: SearchLog, entryReads: EntryReads, onRead: () => void) {
    this.#log = log;
    this.#entryReads = entryReads;
    this.#onRead = onRead;
  }

  /**
   * After "later", ask for the same entry again when a read has ended.
   * @returns undefined if this node cannot read the entry.
   */
  find(reading: Reading, asked: Wanted): DecodedEntry | "later" | undefined {
    const { read, window, rest: wanted = asked } = reading;
    if (read === "open" || reading.probes?.open) return "later";
    reading.read = reading.rest = undefined;
    if (read === "failed") return undefined;
    const { commitSeqno } = this.#log.replica;
    const wantsSignature = wanted.type === "signature";
    for (let { at } = wanted; at >= 1 && at <= commitSeqno; at++) {
      const kept = this.#kept.get(at);
      const bytes = kept?.bytes ?? window.entryAt(at) ?? this.#log.state.entryAt(seqno(at)) ?? probedAt(reading, at);
      if (bytes === undefined) {
        reading.rest = { ...wanted, at, others: [] };
        const towards = wantsSignature || wanted.ahead ? commitSeqno : (wanted.towards ?? at);
        if (this.#reads < READS_MAX) this.#read(reading, at, Math.min(towards, commitSeqno));
        if (wanted.others?.length) this.#probe(reading, wanted.others);
        return "later";
      }
      if (wantsSignature && !isSignatureEntry(bytes)) continue;
      const entry = kept ?? this.#open(at, bytes);
      if (entry !== undefined || reading.doubted === at || !this.#entryReads.hasOtherSources) return entry;
      reading.rest = { ...wanted, at };
      reading.doubted = at;
      this.#read(reading, at, at, "all");
      return "later";
    }
    return undefined;
  }

  #read(reading: Reading, at: number, towards: number, checked?: Checked): void {
    const range = reading.window.rangeFor(at, towards, reading.rest?.type === "signature");
    reading.read = "open";
    this.#reads += 1;
    const done = (entries: readonly Uint8Array[], _nowMs: number, why: string): void => {
      reading.read = reading.window.handleRead(at, range, entries) ? undefined : "failed";
      if (reading.read === "failed") reading.why = why;
      this.#reads -= 1;
      this.#onRead();
    };
    this.#entryReads.read(range, done, checked);
  }

  /** These reads wait for the disk together. One that fails is repeated when it is needed. */
  #probe(reading: Reading, places: readonly number[]): void {
    const probes: Reading["probes"] = { windows: [], open: 0 };
    reading.probes = probes;
    for (const at of places.slice(0, PROBES_MAX)) {
      if (this.#reads >= READS_MAX / 2 || this.#log.state.entryAt(seqno(at)) !== undefined) return;
      const window = new EntryWindow();
      const range = window.rangeFor(at, this.#log.replica.commitSeqno, true);
      probes.windows.push(window);
      probes.open += 1;
      this.#reads += 1;
      this.#entryReads.read(range, (entries) => {
        window.handleRead(at, range, entries);
        probes.open -= 1;
        this.#reads -= 1;
        this.#onRead();
      });
    }
  }

  #open(at: number, bytes: Uint8Array): DecodedEntry | undefined {
    const entry = openCommitted(this.#log, bytes, at);
    if (entry !== undefined && bytes.length <= KEPT_BYTES_MAX) this.#kept.set(at, entry);
    return entry;
  }
}

function probedAt({ probes }: Reading, at: number): Uint8Array | undefined {
  return probes?.windows.map((window) => window.entryAt(at)).find(Boolean);
}

/**
 * Decrypts an entry and checks that it was committed at this seqno. Files may be damaged, or hold
 * an entry that was rolled back.
 * @returns undefined when it was not.
 */
export function openCommitted({ state, replica }: SearchLog, bytes: Uint8Array, at: number): DecodedEntry | undefined {
  const entry = unlessThrown(LedgerError, () => state.secrets.decode(bytes));
  return entry?.seqno === at && replica.status(entry) === "committed" ? entry : undefined;
}
