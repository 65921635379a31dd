/**
 * Names the client's writes. A client may send a write several times, because it cannot know
 * whether an attempt without an answer arrived. The service executes it only once.
 */
import { base64 } from "@sealane/wire";
import { CALL_ID, type Headers, WRITE_AFTER, WRITE_ID, WRITE_SINCE } from "@sealane/wire/session";

const PREFIX_BYTES = 12;

export class WriteIds {
  /** Nobody else can guess it, so nobody can use up the id of a write that is still to come. */
  readonly #prefix = base64(crypto.getRandomValues(new Uint8Array(PREFIX_BYTES)));
  #count = 0;
  /** The highest seqno of a committed transaction that the client has heard of. */
  #committedSeqno = 0;

  /** @param needsAnswer - Whether the service has to remember the answer to the first attempt. */
  next(needsAnswer: boolean): WriteId {
    this.#count += 1;
    return new WriteId(`${this.#prefix}.${this.#count.toString(36)}`, this.#committedSeqno, needsAnswer);
  }

  /** @param txId - From an answer. Nothing has checked those of an application. */
  handleCommitted(txId: unknown): void {
    this.#committedSeqno = Math.max(this.#committedSeqno, seqnoOf(txId));
  }
}

/** All attempts of one write. */
export class WriteId {
  readonly #id: string;
  #after: number;
  readonly #needsAnswer: boolean;
  #isInDoubt = false;

  /** @param after - A seqno that was committed before the first attempt. */
  constructor(id: string, after: number, needsAnswer: boolean) {
    this.#id = id;
    this.#after = after;
    this.#needsAnswer = needsAnswer;
  }

  /** Whether an attempt may have been executed, or may still be. */
  get isInDoubt(): boolean {
    return this.#isInDoubt;
  }

  /**
   * The key makes the service remember the answer. A repeated attempt always has one, because it
   * leaves its id even if it changes nothing.
   */
  get headers(): Headers {
    const headers: Record<string, string> = { [this.#needsAnswer ? CALL_ID : WRITE_ID]: this.#id };
    if (this.#needsAnswer || this.#isInDoubt) headers["idempotency-key"] = this.#id;
    if (this.#isInDoubt) headers[WRITE_AFTER] = `${this.#after}`;
    else if (this.#after > 0) headers[WRITE_SINCE] = `${this.#after}`;
    return headers;
  }

  handleDoubt(): void {
    this.#isInDoubt = true;
  }

  /**
   * A node has forgotten the ids of older entries, and names a transaction that is committed.
   * Unless an attempt is in doubt, the write can only be in a later one.
   * @returns whether another attempt can succeed.
   */
  advanceTo(txId: string | undefined): boolean {
    if (this.#isInDoubt || seqnoOf(txId) <= this.#after) return false;
    this.#after = seqnoOf(txId);
    return true;
  }
}

/** @returns 0 for anything but a transaction id. */
function seqnoOf(txId: unknown): number {
  return Number(/^\d+\.(\d{1,15})$/.exec(`${txId}`)?.[1] ?? 0);
}
