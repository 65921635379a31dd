/**
 * Makes receipts for committed transactions (docs/spec/ledger.md §9). A receipt needs the
 * transaction's entry and the first signature after it. They come from memory, or the host reads
 * them from its files. If the transaction is not committed yet, the request waits until its
 * deadline.
 *
 * A receipt reveals the commit evidence, and nobody can take that back. So the node makes no
 * receipt before the commit. The host is not trusted. An entry that it returns must open with the
 * ledger secret and name the right transaction. A node must have signed the tree that holds it.
 */
import { LedgerError } from "@sealane/ledger";
import { isSignatureEntry, type ServiceSigner } from "@sealane/ledger/append";
import { formatTxId, type Seqno, seqno, type TxId } from "@sealane/wire";
import { overloaded, RequestError, unlessThrown } from "../../../base/errors.js";
import { type Answer, type Answering, jsonAnswer, refusal } from "../../../base/request.js";
import type { QueueState } from "../../../base/vitals.js";
import type { EntryReads } from "../../log/entry-reads.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import type { LogState } from "../../state/log-state.js";

/** At most this many requests for receipts are open. Further ones are refused. */
export const RECEIPTS_MAX = 1_024;
/**
 * At most this many of them read from files at the same time. All reads may end in the same turn,
 * and then each makes a receipt.
 */
const READS_MAX = 2;
/**
 * The most bytes in one read. The signature is not far away: the primary signs after every few
 * entries or, under load, after every few thousand.
 */
const READ_BYTES_MAX = 256 * 1024;

/**
 * At most this many receipts are made in one turn. Each one costs the check of a signature, which
 * keeps the node busy for up to 3 ms.
 */
export const MADE_PER_TURN_MAX = 8;
/**
 * A turn also ends with the receipt whose two entries exceed this many bytes. The node hashes the
 * values of the transaction for its commitment, and each leaf in the signature entry. For 5,000
 * leaves that takes up to 20 ms.
 */
const HASHED_BYTES_PER_TURN_MAX = 32 * 1024;

interface Pending {
  readonly txId: TxId;
  readonly service: ServiceSigner | undefined;
  readonly answer: Answering;
  readonly deadlineMs: number;
  /** The entry of the transaction, once found. */
  entry: Uint8Array | undefined;
  /** The next entry to look at. */
  next: Seqno;
  isReading: boolean;
  /** A first attempt has met a damaged entry, so now every entry is checked as it is read. */
  isDoubting?: true;
}

/** The parts of the node's log that receipts need. */
export interface ReceiptLog {
  readonly replica: Pick<ReplicatedLog["replica"], "status" | "commitSeqno">;
  readonly state: Pick<LogState, "entryAt" | "receiptOf">;
}

export class Receipts {
  readonly #log: ReceiptLog;
  readonly #entryReads: EntryReads;
  /** In order of arrival. Deadlines ascend, because all requests wait equally long. */
  readonly #pending = new Set<Pending>();
  #reads = 0;
  #madeThisTurn = 0;
  #hashedBytesThisTurn = 0;

  constructor(log: ReceiptLog, entryReads: EntryReads) {
    this.#log = log;
    this.#entryReads = entryReads;
  }

  get queue(): QueueState {
    return { name: "receipts", length: this.#pending.size, limit: RECEIPTS_MAX };
  }

  get waitUntilMs(): number {
    if (this.#turnIsFull) return 0; // the next turn makes more
    for (const { deadlineMs } of this.#pending) return deadlineMs;
    return Number.POSITIVE_INFINITY;
  }

  /**
   * @param service - Signs a receipt in COSE form. Undefined for one in JSON.
   * @throws RequestError `not-found` when the transaction was rolled back, or `overloaded`. Other
   * errors become answers.
   */
  handleRequest(txId: TxId, service: ServiceSigner | undefined, answer: Answering, deadlineMs: number): void {
    if (this.#log.replica.status(txId) === "invalid") throw rolledBack(txId);
    if (this.#pending.size >= RECEIPTS_MAX) {
      throw overloaded("Too many receipts are being made.");
    }
    const pending = { txId, service, answer, deadlineMs, entry: undefined, next: txId.seqno, isReading: false };
    this.#pending.add(pending);
    this.#advance(pending);
  }

  handleCommit(): void {
    for (const pending of this.#pending) if (!pending.isReading) this.#advance(pending);
  }

  handleTick(nowMs: number): void {
    const wasFull = this.#turnIsFull;
    this.#madeThisTurn = 0;
    this.#hashedBytesThisTurn = 0;
    if (wasFull) this.handleCommit();
    for (const pending of this.#pending) {
      if (pending.deadlineMs > nowMs) break;
      const why = `This node could not make a receipt for transaction ${formatTxId(pending.txId)} in time. Ask again.`;
      this.#answer(pending, refusal(new RequestError("timeout", why)));
    }
  }

  get #turnIsFull(): boolean {
    return this.#madeThisTurn >= MADE_PER_TURN_MAX || this.#hashedBytesThisTurn > HASHED_BYTES_PER_TURN_MAX;
  }

  /**
   * Looks for the signature in memory. If an entry is not in memory, it asks the host and continues
   * with the answer.
   */
  #advance(pending: Pending): void {
    const { txId } = pending;
    const status = this.#log.replica.status(txId);
    if (status === "invalid") this.#answer(pending, refusal(rolledBack(txId)));
    if (status !== "committed") return;
    if (this.#turnIsFull) return; // the next tick continues
    // The last committed entry is a signature, so this loop finds one.
    while (pending.next <= this.#log.replica.commitSeqno) {
      const bytes = this.#log.state.entryAt(pending.next);
      if (bytes === undefined) {
        this.#read(pending);
        return;
      }
      if (this.#take(pending, bytes)) return;
    }
    this.#handleDamage(pending); // the host returned wrong entries
  }

  #read(pending: Pending): void {
    if (this.#reads >= READS_MAX) return; // continues when another read is done
    pending.isReading = true;
    this.#reads += 1;
    const range = { from: pending.next, through: this.#log.replica.commitSeqno, bytesMax: READ_BYTES_MAX };
    const done = (entries: readonly Uint8Array[], _nowMs: number, why: string): void => {
      pending.isReading = false;
      this.#reads -= 1;
      this.#handleRead(pending, entries, why);
      for (const other of this.#pending) {
        if (this.#reads >= READS_MAX) break;
        if (!other.isReading) this.#advance(other);
      }
    };
    this.#entryReads.read(range, done, pending.isDoubting ? "all" : "first");
  }

  #handleRead(pending: Pending, entries: readonly Uint8Array[], why: string): void {
    if (!this.#pending.has(pending)) return; // its deadline has passed
    if (entries.length === 0) {
      this.#answer(pending, refusal(notHeld(pending.txId, why)));
      return;
    }
    for (const bytes of entries) if (this.#take(pending, bytes)) return;
    this.#advance(pending);
  }

  /** @returns whether the search is over. */
  #take(pending: Pending, bytes: Uint8Array): boolean {
    if (pending.next === pending.txId.seqno) pending.entry = bytes;
    pending.next = seqno(pending.next + 1);
    if (pending.entry === undefined || !isSignatureEntry(bytes)) return false;
    this.#madeThisTurn += 1;
    this.#hashedBytesThisTurn += pending.entry.length + bytes.length;
    const answer = this.#answerWith(pending, pending.entry, bytes);
    if (answer === undefined) this.#handleDamage(pending);
    else this.#answer(pending, answer);
    return true;
  }

  /** Begins once more if an archive or another node may have a good copy. */
  #handleDamage(pending: Pending): void {
    if (pending.isDoubting || !this.#entryReads.hasOtherSources) {
      this.#answer(pending, refusal(notHeld(pending.txId)));
      return;
    }
    pending.isDoubting = true;
    pending.entry = undefined;
    pending.next = pending.txId.seqno;
    this.#advance(pending);
  }

  #answerWith({ txId, service }: Pending, entry: Uint8Array, signature: Uint8Array): Answer | undefined {
    const { state, replica } = this.#log;
    const receipt = unlessThrown(LedgerError, () => state.receiptOf(txId, entry, signature, service));
    const isDamaged = receipt === undefined || replica.status(receipt.signatureTxId) !== "committed";
    if (isDamaged) return undefined;
    if (service === undefined) return jsonAnswer(200, receipt.json);
    if (receipt.cose !== undefined) return { status: 200, body: receipt.cose, contentType: "application/cose" };
    const why = `Transaction ${formatTxId(txId)} is a signature. It has no receipt in COSE form, only in JSON form.`;
    return refusal(new RequestError("not-found", why));
  }

  #answer(pending: Pending, answer: Answer): void {
    if (this.#pending.delete(pending)) pending.answer(answer);
  }
}

function rolledBack(txId: TxId): RequestError {
  return new RequestError(
    "not-found",
    `Transaction ${formatTxId(txId)} was rolled back or never existed, so it has no receipt.`,
  );
}

function notHeld(txId: TxId, why = " Ask another node."): RequestError {
  const which = formatTxId(txId);
  return new RequestError("not-held", `This node can no longer read transaction ${which}.${why}`);
}
