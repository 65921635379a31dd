/** Sends writes, and finds out what became of them. */
import { backoffMs, fieldsOf } from "@sealane/wire";
import { GATHERED_PATH, parseJson, parseTxStatusResponse, type TxStatus } from "@sealane/wire/api";
import type { Request } from "./carriers/carrier.js";
import type { Clock } from "./clock.js";
import { ClientError, namesTransaction } from "./errors.js";
import { type Exchange, PAUSES, type Question } from "./exchange.js";
import type { PutAnswer } from "./interface.js";
import { get, txIdText, write } from "./requests.js";
import type { Deadline } from "./waits.js";
import { type WriteId, WriteIds } from "./write-ids.js";

export type WriteStatus = PutAnswer["status"];
/** @param wasRepeated - A repeated attempt leaves an entry even if it changes nothing. */
export type Rebuild<T> = (txId: string, status: WriteStatus, wasRepeated?: boolean) => T | Promise<T>;

/** A write that has ended while one of its attempts may still arrive. */
export interface Doubt extends Pick<Deadline, "headers" | "hasAllHeaders"> {
  readonly writeId: WriteId;
}

/** These headers belong to one request. A fence keeps the others, which may prove its caller. */
const OWN_HEADER = /^(if-|idempotency-key$)/;
/** A node that cannot tell so many times what became of an id would not run its write either. */
const CANNOT_TELL_MAX = 3;
/** The status for a request whose id another request has used. */
const ID_IS_USED = 422;

export class Writer {
  readonly #exchange: Exchange;
  readonly #writeIds = new WriteIds();
  readonly #doubts = new WeakMap<ClientError, Doubt>();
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
  async write<T>(
    question: Question<T>,
    deadline: Deadline,
    rebuild?: Rebuild<T>,
    writeId = this.nextId(rebuild),
  ): Promise<T> {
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
      if (txId === undefined && (isRefused || !writeId.isInDoubt)) throw error;
      const open = undecided(txId, false, error);
      if (open instanceof ClientError && writeId.isInDoubt) this.#doubts.set(open, { ...deadline, writeId });
      throw open;
    }
    return this.#lostAnswer(named, txId, deadline, rebuild);
  }

  nextId(rebuild: Rebuild<unknown> | undefined): WriteId {
    return this.#writeIds.next(rebuild === undefined);
  }

  handleThaw(): void {
    this.#writeIds.handleThaw();
  }

  get confirmed(): string | undefined {
    return this.#writeIds.confirmed;
  }

  /** @param error - What `write` has thrown. */
  doubtOf(error: unknown): Doubt | undefined {
    return error instanceof ClientError ? this.#doubts.get(error) : undefined;
  }

  /**
   * Makes sure that a write has either taken effect, or never will. The first entry with an id
   * decides for all its attempts, so an empty write with that id shuts out those still under way.
   * @param head - The request of the write in doubt. Its caller must pass that endpoint's rule.
   * @returns false if the fence was refused. The attempts then fail only while that reason lasts.
   */
  async fence(doubt: Doubt, head: Omit<Request, "body">, { atMs, signal }: Deadline): Promise<boolean> {
    const { writeId, headers, hasAllHeaders = false } = doubt;
    const deadline = { atMs, signal, headers, hasAllHeaders }; // Each caller has ids of their own.
    const question = {
      ...write("POST", GATHERED_PATH, `${head.method} ${head.path.split("?")[0]} fence\n`, () => {}),
      headers: Object.fromEntries(Object.entries(head.headers).filter(([name]) => !OWN_HEADER.test(name))),
      writeId: writeId.forFence(),
    };
    for (let unknown = 0; unknown < CANNOT_TELL_MAX;) {
      try {
        await this.#exchange.ask(question, deadline);
        return true;
      } catch (error) {
        if (!(error instanceof ClientError)) throw error;
        if (error.status !== undefined && !error.retryable) return error.status === ID_IS_USED;
        if (error.code !== "undecided") throw error;
        if (error.txId === undefined) unknown += 1;
        else if (await this.#isCommitted(error.txId, deadline)) return true;
      }
      await this.#exchange.pause(backoffMs(unknown, PAUSES, this.#random()), deadline);
    }
    return true;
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
  else if (txId !== undefined && cause.retryable) {
    message = `nobody could say in time whether transaction ${txId} is committed; ask for its status later`;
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
