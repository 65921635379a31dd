/**
 * Names the client's writes. A client may send a write several times, because it cannot know
 * whether an attempt without an answer arrived. The service executes it only once.
 */
import { base64 } from "@sealane/wire";
import { CALL_ID, type Headers, WRITE_AFTER, WRITE_ID, WRITE_ID_V2, WRITE_SINCE } from "@sealane/wire/session";

const PREFIX_BYTES = 12;
/** The first entry founds the service, so every write comes after it. Nodes of 0.3.0 ignore a 0. */
const FIRST_SEQNO = 1;

export class WriteIds {
  /** Nobody else can guess it, so nobody can use up the id of a write that is still to come. */
  readonly #prefix = WRITE_ID_V2 + base64(crypto.getRandomValues(new Uint8Array(PREFIX_BYTES)));
  #count = 0;
  /** The newest transaction that this client has been told is committed. */
  confirmed: string | undefined;
  #confirmedSeqno = 0;
  readonly #known: KnownCommit = { seqno: FIRST_SEQNO, hasAsked: false };

  /** @param needsAnswer - Whether the service has to remember the answer to the first attempt. */
  next(needsAnswer: boolean): WriteId {
    this.#count += 1;
    return new WriteId(`${this.#prefix}.${this.#count.toString(36)}`, this.#known, needsAnswer);
  }

  /**
   * The next write asks for a recent commit again. Nodes may have forgotten the ids after the old
   * one, and then they could not tell what became of a write whose answer is lost.
   */
  handleThaw(): void {
    this.#known.hasAsked = false;
  }

  /** @param txId - From an answer. Nothing has checked those of an application. */
  handleCommitted(txId: unknown): void {
    const seqno = seqnoOf(txId);
    this.#known.seqno = Math.max(this.#known.seqno, seqno);
    if (seqno <= this.#confirmedSeqno) return;
    this.#confirmedSeqno = seqno;
    this.confirmed = `${txId}`;
  }
}

/** What all writes of a client share. */
interface KnownCommit {
  /** The highest seqno of a committed transaction that the client has heard of. */
  seqno: number;
  /** Whether a node has answered the question for its last commit. */
  hasAsked: boolean;
}

/** All attempts of one write. */
export class WriteId {
  readonly text: string;
  readonly #known: KnownCommit;
  /**
   * A seqno that was committed before the first attempt. It is 0 until then, because a write can
   * wait in the client for longer than nodes remember ids.
   */
  #after = 0;
  readonly #needsAnswer: boolean;
  #isInDoubt: boolean;
  /** Whether it belongs to a write that only uses up the id of another one. */
  readonly isFence: boolean;

  constructor(id: string, known: KnownCommit, needsAnswer: boolean, isFence = false) {
    this.text = id;
    this.#known = known;
    this.#needsAnswer = needsAnswer;
    this.#isInDoubt = isFence;
    this.isFence = isFence;
  }

  /**
   * The same id for a fence. It asks for a new seqno, because nodes may have forgotten the ids
   * after the old one. An attempt that ran before the new seqno can no longer overtake anything.
   */
  forFence(): WriteId {
    return new WriteId(this.text, { seqno: this.#after, hasAsked: false }, false, true);
  }

  /** Whether the client must ask a node for its last commit before it sends this write. */
  get needsCommit(): boolean {
    return !this.#known.hasAsked;
  }

  /** Whether an attempt may have been executed, or may still be. */
  get isInDoubt(): boolean {
    return this.#isInDoubt;
  }

  /**
   * The key makes the service remember the answer. A repeated attempt always has one, because it
   * leaves its id even if it changes nothing.
   */
  nextHeaders(): Headers {
    if (this.#known.hasAsked) this.#after ||= this.#known.seqno;
    const headers: Record<string, string> = { [this.#needsAnswer ? CALL_ID : WRITE_ID]: this.text };
    if (this.#needsAnswer || this.#isInDoubt) headers["idempotency-key"] = this.text;
    headers[this.#isInDoubt ? WRITE_AFTER : WRITE_SINCE] = `${this.#after}`;
    return headers;
  }

  /** @param txId - A node's last commit before the first attempt. Nodes of 0.3.0 name none. */
  handleLastCommit(txId: string | undefined): void {
    this.#known.hasAsked = true;
    // After a restore, the old seqno of a fence may lie beyond the ledger.
    if (this.isFence) this.#known.seqno = seqnoOf(txId) || this.#known.seqno;
    else this.#known.seqno = Math.max(this.#known.seqno, seqnoOf(txId));
  }

  handleDoubt(): void {
    this.#isInDoubt = true;
  }

  /**
   * A node cannot use this write's seqno, and names a transaction that is committed. Either it has
   * forgotten the ids of older entries, or a restore has made the ledger shorter. Unless an attempt
   * is in doubt, the write can only come after that transaction.
   * @returns whether another attempt can succeed.
   */
  moveTo(txId: string | undefined): boolean {
    const seqno = seqnoOf(txId);
    if (this.#isInDoubt || seqno === 0 || seqno === this.#after) return false;
    this.#known.seqno = seqno < this.#after ? seqno : Math.max(this.#known.seqno, seqno);
    this.#after = seqno;
    return true;
  }
}

/** @returns 0 for anything but a transaction id. */
function seqnoOf(txId: unknown): number {
  return Number(/^\d+\.(\d{1,15})$/.exec(`${txId}`)?.[1] ?? 0);
}
