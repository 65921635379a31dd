/** Sends writes, and finds out what became of them. */
import { backoffMs, fieldsOf } from "@sealane/wire";
import { parseJson, parseTxStatusResponse, type TxStatus } from "@sealane/wire/api";
import type { Clock } from "./clock.js";
import { ClientError, namesTransaction } from "./errors.js";
import { type Exchange, PAUSES, type Question } from "./exchange.js";
import type { PutAnswer } from "./interface.js";
import { get, txIdText } from "./requests.js";
import type { Deadline } from "./waits.js";
import { type WriteId, WriteIds } from "./write-ids.js";

export type WriteStatus = PutAnswer["status"];
/** @param wasRepeated - A repeated attempt leaves an entry even if it changes nothing. */
export type Rebuild<T> = (txId: string, status: WriteStatus, wasRepeated?: boolean) => T | Promise<T>;

export class Writer {
  readonly #exchange: Exchange;
  readonly #writeIds = new WriteIds();
  readonly #clock: Clock;
  readonly #random: () => number;

  constructor(exchange: Exchange, clock: Clock, random: () => number) {
    this.#exchange = exchange;
    this.#clock = clock;
    this.#random = random;
  }

  /**
   * Sends a write until its fate is settled. All attempts have one id. Once an attempt may have
   * been executed, the call ends only with that fate or with `undecided`.
   * @param rebuild - Makes the answer from the transaction, if the answer was lost. Without it, the
   * service has to remember the answer, which costs more.
   */
  async write<T>(question: Question<T>, deadline: Deadline, rebuild?: Rebuild<T>): Promise<T> {
    const writeId = this.#writeIds.next(rebuild === undefined);
    const named = { writeId, ...question }; // V8 is slow to add a member after a spread
    const isAsync = isAsynchronous(question.path);
    /** The transaction that has executed the write, as far as the client knows. */
    let txId: string | undefined;
    try {
      for (;;) {
        try {
          const answer = await this.#exchange.ask(named, deadline);
          const told: Partial<PutAnswer> = fieldsOf(answer);
          if (isAsync) return answer;
          if (rebuild === undefined || told.status === "committed") {
            this.#writeIds.handleCommitted(told.txId);
            return answer;
          }
          txId = `${told.txId}`;
          if (await this.#isCommitted(txId, deadline)) return { ...answer, status: "committed" };
        } catch (error) {
          if (!namesTransaction(error)) throw error;
          txId = error.txId;
          if (isAsync && rebuild !== undefined) return await rebuild(txId, "pending");
          if (await this.#isCommitted(txId, deadline)) break;
        }
        txId = undefined;
        if (this.#clock.nowMs() >= deadline.atMs) throw rolledBack();
        await this.#exchange.pause(backoffMs(0, PAUSES, this.#random()), deadline);
      }
    } catch (error) {
      // A repeated write gets these codes only when no attempt can succeed any more.
      const isRefused = error instanceof ClientError && (error.code === "conflict" || error.code === "not-found");
      throw txId === undefined && (isRefused || !writeId.isInDoubt) ? error : undecided(txId, false, error);
    }
    return this.#lostAnswer(named, txId, deadline, rebuild);
  }

  async status(txId: string, deadline: Deadline): Promise<TxStatus> {
    const question = get(`/tx/${txIdText(txId)}`, ({ body }) => parseTxStatusResponse(parseJson(body)));
    const { status } = await this.#exchange.ask(question, deadline);
    if (status === "committed") this.#writeIds.handleCommitted(txId);
    return status;
  }

  /** @throws {ClientError} `lost` when the transaction was rolled back. */
  async waitForCommit(txId: string, deadline: Deadline): Promise<void> {
    if (!(await this.#isCommitted(txId, deadline))) throw rolledBack(txId);
  }

  /** Gets the answer to a committed write, without executing it again. */
  async #lostAnswer<T>(
    question: Question<T> & { readonly writeId: WriteId },
    txId: string,
    deadline: Deadline,
    rebuild?: Rebuild<T>,
  ): Promise<T> {
    const isRemembered = rebuild === undefined || question.writeId.isInDoubt;
    question.writeId.handleDoubt();
    try {
      if (!isRemembered) return await rebuild(txId, "committed");
      return await this.#exchange.ask(question, deadline).catch((error: unknown) => {
        if (rebuild === undefined) throw error;
        return rebuild(txId, "committed", true);
      });
    } catch (error) {
      throw undecided(txId, true, error);
    }
  }

  /** Waits for the fate of a transaction. @returns false when it was rolled back. */
  async #isCommitted(txId: string, deadline: Deadline): Promise<boolean> {
    for (let round = 0; ; round += 1) {
      const status = await this.status(txId, deadline).catch((error: unknown) => {
        throw error instanceof ClientError ? withTxId(error, txId) : error;
      });
      if (status === "committed" || status === "invalid") return status === "committed";
      const waitMs = backoffMs(round, PAUSES, this.#random());
      if (this.#clock.nowMs() + waitMs >= deadline.atMs) {
        const message = `transaction ${txId} was not committed in time`;
        throw new ClientError("timeout", message, { retryable: true, txId });
      }
      await this.#exchange.pause(waitMs, deadline);
    }
  }
}

/** Whether the answer to a write with this path comes before its commit. */
export function isAsynchronous(path: string): boolean {
  return /[?&]commit=async/.test(path);
}

function rolledBack(txId?: string): ClientError {
  const what = txId === undefined ? "the write" : `transaction ${txId}`;
  return new ClientError("lost", `${what} was rolled back`, { retryable: true, txId });
}

/** The error for a write that may have been executed. What the caller has caused stays as it is. */
function undecided(txId: string | undefined, isCommitted: boolean, cause: unknown): unknown {
  if (!(cause instanceof ClientError) || cause.code === "aborted") return cause;
  if (cause.code === "undecided" && txId === undefined) return cause;
  let message = `the write may have been executed. Read its data before you repeat it. The cause: ${cause.message}`;
  if (isCommitted) message = `the write is committed as transaction ${txId}, but its answer is lost. Do not repeat it`;
  else if (txId !== undefined) {
    message = `no node could say in time whether transaction ${txId} is committed; ask for its status later`;
  }
  return new ClientError("undecided", message, {
    retryable: !isCommitted && cause.retryable,
    txId,
    status: cause.status,
    cause,
  });
}

/** Adds a transaction id to an error. */
function withTxId(error: ClientError, txId: string): ClientError {
  const { code, message, retryable, status } = error;
  return new ClientError(code, message, { retryable, status, txId, cause: error });
}
