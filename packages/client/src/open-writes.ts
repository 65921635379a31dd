/** Knows which writes of a client are not stored yet, so that `close` can finish them. */
import { errorMessage, fieldsOf } from "@sealane/wire";
import { ClientError } from "./errors.js";

/** A write with one of these codes is finished. Its own promise says why it was refused. */
const REFUSED = /^(conflict|not-found|malformed|too-large|method-not-allowed|unauthenticated|forbidden|internal)$/;
const TX_ID = /^(\d+)\.(\d+)$/;

export class OpenWrites {
  #count = 0;
  /**
   * For each view, the last seqno that `commit=async` has answered. Its commit covers the others.
   */
  readonly #pending = new Map<string, number>();
  #finishing: { readonly failures: unknown[]; readonly resolve: () => void } | undefined;

  /** @param signal - A write that its caller has ended is no failure. */
  async add<T>(write: () => Promise<T>, isAsynchronous: boolean, signal: AbortSignal | undefined): Promise<T> {
    if (this.#finishing !== undefined)
      throw new ClientError("aborted", "this ledger is closed, so the write was not made", { retryable: false });
    this.#count += 1;
    try {
      const answer = await write();
      if (isAsynchronous) this.#notePending(fieldsOf(answer).txId);
      return answer;
    } catch (error) {
      if (!(error instanceof ClientError && REFUSED.test(error.code)) && !signal?.aborted) this.#noteFailure(error);
      throw error;
    } finally {
      this.#count -= 1;
      this.#noteProgress();
    }
  }

  /**
   * Refuses new writes, and waits for the open ones. Call it once.
   * @returns the error of each write that is not known to be stored.
   */
  async finish(waitForCommit: (txId: string) => Promise<void>): Promise<readonly unknown[]> {
    const failures: unknown[] = [];
    await new Promise<void>((resolve) => {
      this.#finishing = { failures, resolve };
      this.#noteProgress();
    });
    for (const [view, seqno] of this.#pending)
      await waitForCommit(`${view}.${seqno}`).catch((error: unknown) => failures.push(error));
    return failures;
  }

  #notePending(txId: unknown): void {
    const [, view, seqno] = TX_ID.exec(`${txId}`) ?? [];
    if (view !== undefined) this.#pending.set(view, Math.max(this.#pending.get(view) ?? 0, Number(seqno)));
  }

  #noteFailure(error: unknown): void {
    this.#finishing?.failures.push(error);
  }

  #noteProgress(): void {
    if (this.#count === 0) this.#finishing?.resolve();
  }
}

/**
 * The error of a `close` that has not stored all writes.
 * @param lateMs - Set if the time limit has ended the writes.
 */
export function unfinished(ledger: string, failures: readonly unknown[], lateMs: number | undefined): ClientError {
  const [cause] = failures;
  const what = `${ledger} is closed, but ${failures.length} of its last writes may not be stored`;
  if (lateMs !== undefined || !(cause instanceof ClientError)) {
    const why = lateMs === undefined ? errorMessage(cause) : `They were not finished in ${lateMs} ms`;
    return new ClientError(lateMs === undefined ? "internal" : "timeout", `${what}. ${why}`, {
      retryable: false,
      cause,
    });
  }
  return new ClientError(cause.code, `${what}: ${cause.message}`, { retryable: false, cause });
}
