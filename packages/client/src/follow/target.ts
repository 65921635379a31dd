/** What a follower needs from the place to which it delivers. */
import { errorCode, fieldsOf } from "@sealane/wire";
import type { FollowedTransaction } from "./source.js";

export interface Target {
  /** Prepares the target. @returns the saved cursor, if there is one. */
  open(): Promise<string | undefined>;
  /** Whether `deliver` does all or nothing. Otherwise it gets one transaction at most. */
  readonly isAtomic: boolean;
  /**
   * Delivers the transactions, which may be none, and saves the cursor.
   * @returns false if an atomic target finds that another follower has moved the cursor.
   */
  deliver(transactions: readonly FollowedTransaction[], cursor: string): Promise<boolean>;
}

/**
 * - `unreachable`: there is no connection. `timeout`: no answer came in time.
 * - `refused`: the database or the webhook has answered with an error.
 * - `bad-cursor`: the saved cursor is damaged, or belongs to other changes or another follower.
 */
export type DeliveryErrorCode = "unreachable" | "timeout" | "refused" | "bad-cursor";

/** A delivery has failed. The cursor stays, so a follower that starts again misses nothing. */
export class DeliveryError extends Error {
  override readonly name = "DeliveryError";
  readonly code: DeliveryErrorCode;
  readonly retryable: boolean;
  /** The pause that the target has asked for. */
  readonly retryAfterMs: number;
  constructor(
    code: DeliveryErrorCode,
    message: string,
    { retryable, retryAfterMs = 0 }: { readonly retryable: boolean; readonly retryAfterMs?: number },
  ) {
    super(message);
    this.code = code;
    this.retryable = retryable;
    this.retryAfterMs = retryAfterMs;
  }
}

/** Runs one step of a target. It ends at the time limit, even if the step ignores its signal. */
export type Within = <T>(
  what: string,
  step: (signal: AbortSignal) => Promise<T>,
  /** With `mustFinish`, only the timeout ends the wait, and the signal does not. */
  options?: { readonly mustFinish?: boolean },
) => Promise<T>;

/** Names a failed connection. The message of its error could contain an address with a secret. */
export function reasonOf(error: unknown): string {
  const code = errorCode(error) ?? errorCode(fieldsOf(error).cause);
  return code !== undefined && /^[A-Z_]{2,64}$/.test(code) ? ` (${code})` : "";
}
