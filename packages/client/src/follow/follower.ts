/**
 * Carries pages from a source to a target, and starts again from the saved cursor after a failure.
 *
 * A seqno alone is not a safe cursor. A service that was restored from an old backup gives the lost
 * seqnos to new transactions, and even their ids can repeat. So the cursor also has a signed root.
 * The follower reads a page only up to that root, and delivers it only when a later root has proven
 * that the ledger is still the same.
 */
import { ContradictionError, isConsistencyReceipt, type ReceiptCrypto } from "@sealane/verify/parts";
import { backoffMs, fieldsOf, parseTxId } from "@sealane/wire";
import { ANY, FLAG, type Known } from "@sealane/wire/internal";
import { Auditor } from "../auditor.js";
import { type Clock, systemClock, systemRandom } from "../clock.js";
import { ClientError, malformed } from "../errors.js";
import { txIdAfter } from "../history.js";
import type { Client } from "../interface.js";
import { OF_TRUST } from "../known-options.js";
import { Chance, Waits } from "../waits.js";
import { type FollowedTransaction, Source, type SourcePage } from "./source.js";
import { DeliveryError, type Target, type Within } from "./target.js";

const CURSOR_FORMAT = "sealane/cursor/1";
const PAUSES = { minMs: 100, maxMs: 60_000 };
/** Standard Webhooks recommends 15 to 30 seconds. */
const TIMEOUT_MS_DEFAULT = 30_000;
const RETRY_FOR_MS_DEFAULT = 24 * 3_600_000;
/** Timers cannot wait longer. */
const TIMER_MS_MAX = 2 ** 31 - 1;

export interface FollowOptions {
  /** The current certificate of the service, in PEM. */
  readonly serviceCertificate: string;
  /** Checks the signed roots. Default: Web Crypto. */
  readonly crypto?: ReceiptCrypto | undefined;
  /** The path of an application's `changes` endpoint, with its parameters. Default: the records. */
  readonly endpoint?: string | undefined;
  /** Only the events of the log with this name. */
  readonly log?: string | undefined;
  /** Only records whose keys begin with this text. */
  readonly prefix?: string | undefined;
  /** The first seqno, if there is no cursor yet. Default 1. */
  readonly from?: number | undefined;
  /** Like `from`, but it is the cursor or transaction before that, and the service checks it. */
  readonly after?: string | undefined;
  /** With false, the follower returns when it has all that was committed at its start. */
  readonly watch?: boolean | undefined;
  /**
   * Ends the follower, which then returns. It first waits for a statement or a save of its cursor
   * that is under way. If that fails or outlasts `timeoutMs`, the follower may throw.
   */
  readonly signal?: AbortSignal | undefined;
  /** The time limit for one statement, or one request to the webhook. Default 30,000. */
  readonly timeoutMs?: number | undefined;
  /** How long the follower tries again without progress before it throws. Default: 24 hours. */
  readonly retryForMs?: number | undefined;
  /** Hears of each failure after which the follower tries again. Default: a process warning. */
  readonly onRetry?: ((error: DeliveryError | ClientError, pauseMs: number) => void) | undefined;
  /** For tests. */
  readonly clock?: Clock | undefined;
}

export const OF_A_FOLLOWER: Known<FollowOptions> = {
  ...{ endpoint: ANY, log: ANY, prefix: ANY, from: ANY, after: ANY, watch: FLAG, signal: ANY, timeoutMs: ANY },
  ...{ retryForMs: ANY, onRetry: ANY, clock: ANY, ...OF_TRUST },
};

/** Any client, also one that knows the types of an application. */
export type AnyClient = Omit<Client, "call">;

export class Follower {
  readonly #client: AnyClient;
  readonly #options: FollowOptions;
  readonly #source: Source;
  /** The first seqno without a cursor. */
  readonly #first: number;
  readonly #clock: Clock;
  readonly #waits: Waits;
  /** The failures since the last progress. */
  #failing: { readonly sinceMs: number; count: number } | undefined;

  /** @throws {ClientError} `malformed`. */
  constructor(client: AnyClient, options: FollowOptions) {
    const { serviceCertificate, from = 1, timeoutMs = 1, retryForMs = 0, clock = systemClock } = options;
    if (typeof serviceCertificate !== "string") throw malformed("a follower needs the option `serviceCertificate`");
    if (!Number.isSafeInteger(from) || from < 1) throw malformed('"from" must be a whole number of at least 1');
    if (!(timeoutMs > 0 && timeoutMs <= TIMER_MS_MAX)) throw malformed(`"timeoutMs" must be 1 to ${TIMER_MS_MAX}`);
    if (!(retryForMs >= 0)) throw malformed('"retryForMs" must be at least 0');
    this.#first = (txIdAfter(options)?.seqno ?? from - 1) + 1;
    this.#client = client;
    this.#options = options;
    this.#source = new Source(client as Client, options); // a typed client has `call` too
    this.#clock = clock;
    this.#waits = new Waits(clock);
  }

  readonly within: Within = async (what, step, { mustFinish = false } = {}) => {
    const { timeoutMs = TIMEOUT_MS_DEFAULT, signal } = this.#options;
    const ended = new AbortController();
    const wait = new Chance<true>({ atMs: this.#clock.nowMs() + timeoutMs, signal: mustFinish ? undefined : signal });
    const isInTime = this.#waits.add(wait);
    const done = (async () => step(ended.signal))();
    const settle = (): void => wait.resolve(true);
    done.then(settle, settle);
    try {
      if (await isInTime) return await done;
    } finally {
      ended.abort();
    }
    throw new DeliveryError("timeout", `${what} did not answer within ${timeoutMs} ms`, { retryable: true });
  };

  async run(target: Target): Promise<void> {
    const { signal } = this.#options;
    try {
      for (let isDone = false; !isDone;)
        isDone = await this.#follow(target).catch((error: unknown) => this.#pauseAfter(error));
    } catch (error) {
      if (signal?.aborted === true && error instanceof ClientError && error.code === "aborted") return;
      if (!(error instanceof ContradictionError)) throw error;
      const advice =
        "The target may have changes that the service has lost. Compare them, and begin with a new cursor. " +
        'Give "after" the last transaction that the target has. If that was lost, the error names the last one that was kept';
      throw new ContradictionError(error.code, `${error.message}. ${advice}`);
    }
  }

  /** @returns false if another follower has moved the cursor. */
  async #follow(target: Target): Promise<boolean> {
    const { serviceCertificate, crypto, after, watch = true, signal } = this.#options;
    const saved = await target.open();
    const cursor = saved === undefined ? undefined : this.#read(saved);
    const auditor = new Auditor(this.#client, { serviceCertificate, crypto, saved: cursor?.root });
    const lastCommitted = async (): Promise<number> => (await auditor.check({ signal })).txId.seqno;
    let next = cursor?.next ?? this.#first;
    let end = await lastCommitted();
    if (cursor === undefined && after !== undefined) await this.#source.require(after);
    for (const last = watch ? Number.POSITIVE_INFINITY : end; next <= last; this.#failing = undefined) {
      const page = next <= end ? await this.#source.page(next, Math.min(end, last)) : undefined;
      if (page === undefined) await this.#source.waitFor(next);
      end = await lastCommitted();
      if (page === undefined) continue;
      if (!(await this.#deliver(target, page, auditor.save()))) return false;
      next = page.next;
    }
    return true;
  }

  async #deliver(target: Target, page: SourcePage, root: string | undefined): Promise<boolean> {
    const { transactions } = page;
    const deliver = (some: readonly FollowedTransaction[], following: FollowedTransaction | undefined) => {
      const next = following === undefined ? page.next : parseTxId(following.txId).seqno;
      return target.deliver(some, JSON.stringify({ format: CURSOR_FORMAT, source: this.#source.path, next, root }));
    };
    if (target.isAtomic || transactions.length === 0) return deliver(transactions, undefined);
    // The saved root must cover a message before it leaves, or its loss could go unnoticed.
    await deliver([], transactions[0]);
    for (const [index, each] of transactions.entries()) {
      await deliver([each], transactions[index + 1]);
      this.#failing = undefined;
    }
    return true;
  }

  #read(saved: string): { readonly next: number; readonly root: string } {
    const bad = (why: string) => new DeliveryError("bad-cursor", `the saved cursor ${why}`, { retryable: false });
    const { format, source, next, root } = fieldsOf(jsonOrNothing(saved));
    const hasNext = typeof next === "number" && Number.isSafeInteger(next) && next >= 1;
    const hasRoot = typeof root === "string" && isConsistencyReceipt(root);
    if (format !== CURSOR_FORMAT || !hasNext || !hasRoot)
      throw bad('is damaged, or from a later release. Restore it, or remove it and give "after"');
    if (source !== this.#source.path)
      throw bad("is for another endpoint, log or prefix. Give each its own table or cursor");
    return { next, root };
  }

  /** @throws the error, unless another attempt may succeed. */
  async #pauseAfter(error: unknown): Promise<false> {
    const { retryForMs = RETRY_FOR_MS_DEFAULT, onRetry = warn, signal } = this.#options;
    if (!(error instanceof DeliveryError || error instanceof ClientError)) throw error;
    // The client has already asked all nodes for archived entries.
    if (!error.retryable || error.code === "not-held" || error.code === "aborted") throw error;
    const nowMs = this.#clock.nowMs();
    this.#failing ??= { sinceMs: nowMs, count: 0 };
    const leftMs = this.#failing.sinceMs + retryForMs - nowMs;
    if (leftMs <= 0) throw error;
    const askedMs = error instanceof DeliveryError ? error.retryAfterMs : 0;
    const ownMs = backoffMs(this.#failing.count++, PAUSES, systemRandom());
    const pauseMs = Math.ceil(Math.min(Math.max(askedMs, ownMs), leftMs, TIMER_MS_MAX));
    onRetry(error, pauseMs);
    await this.#waits.pause(pauseMs, signal);
    return false;
  }
}

function warn({ message }: Error, pauseMs: number): void {
  process.emitWarning(`${message}. The follower tries again in ${pauseMs} ms.`, "SealaneWarning");
}

function jsonOrNothing(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
