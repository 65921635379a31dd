/**
 * Names the client's writes. A client may send a write several times, because it cannot know
 * whether an attempt without an answer arrived. The service executes it only once.
 */
import { base64 } from "@sealane/wire";
import { CALL_ID, type Headers, WRITE_AFTER, WRITE_ID } from "@sealane/wire/session";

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
    const [, seqno = 0] = /^\d+\.(\d{1,15})$/.exec(`${txId}`) ?? [];
    this.#committedSeqno = Math.max(this.#committedSeqno, Number(seqno));
  }
}

/** All attempts of one write. */
export class WriteId {
  readonly #id: string;
  readonly #after: number;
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
    return {
      [this.#needsAnswer ? CALL_ID : WRITE_ID]: this.#id,
      ...((this.#needsAnswer || this.#isInDoubt) && { "idempotency-key": this.#id }),
      ...(this.#isInDoubt && { [WRITE_AFTER]: `${this.#after}` }),
    };
  }

  handleDoubt(): void {
    this.#isInDoubt = true;
  }
}
