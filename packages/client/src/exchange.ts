/**
 * Sends a request until it gets an answer. It tries one node after the other, with longer and
 * longer pauses, until the deadline.
 *
 * It is safe to repeat every request. The service executes a write with an id or an idempotency key
 * only once, and a member's ballot counts once. So the client also retries after a lost connection,
 * when it cannot know whether the request arrived.
 */
import { type BackoffRange, backoffMs, WireError } from "@sealane/wire";
import { parseJson, parseNetworkState } from "@sealane/wire/api";
import { checkCall, type Headers, LAST_COMMIT, type Reply } from "@sealane/wire/session";
import { Attempt, type Carrier, type Request } from "./carriers/carrier.js";
import { Pushes } from "./carriers/pushes.js";
import type { Clock } from "./clock.js";
import { ClientError, malformed, namesTransaction } from "./errors.js";
import { KnownNodes } from "./known-nodes.js";
import { OpenCalls } from "./open-calls.js";
import { NO_PLACE, type Outcome, Pacing, type Permit } from "./pacing.js";
import { readError } from "./refusals.js";
import { type Asked, get, headersOf } from "./requests.js";
import { type Deadline, Waits } from "./waits.js";
import type { WriteId } from "./write-ids.js";

/**
 * The pauses between retries. An election can take seconds, and clients should notice its end soon.
 */
export const PAUSES: BackoffRange = { minMs: 25, maxMs: 2_000 };
/**
 * A call that has waited for a busy service is not sent in its last so many ms, or in the second
 * half of a shorter time. Its answer might come too late, and then a write would end in doubt.
 */
const LAST_ANSWER_MS = 5_000;
const LEARN_TIMEOUT_MS = 5_000;
/** A node redirects some clients to the primary. Browsers report such redirects as status 0. */
const REDIRECTS: ReadonlySet<number> = new Set([307, 0]);
/** The primary can change during an attempt, but not more often than this. */
const REDIRECTS_MAX = 3;

export interface Question<T> extends Asked<T> {
  /**
   * Names a write. If a node names its transaction, the caller finds out what became of it. The
   * client repeats all other undecided requests.
   */
  readonly writeId?: WriteId;
}

export interface ExchangeConfig {
  /** At least one origin, such as "https://127.0.0.1:8001". */
  readonly origins: readonly string[];
  readonly carrier: Carrier;
  readonly clock: Clock;
  readonly random: () => number;
  readonly attemptTimeoutMs: number;
  /** The headers of every request, besides its own. */
  readonly headers: (() => Headers) | undefined;
  /** Whether to ask the service for more nodes. */
  readonly follow: boolean;
  /** Whether that question leaves together with a call, so that it costs no round trip. */
  readonly followsAtOnce: boolean;
  /** Replaces the error with which a request ends. */
  readonly explain?: ((error: ClientError) => ClientError) | undefined;
}

export class Exchange {
  readonly waits: Waits;
  readonly calls: OpenCalls = new OpenCalls();
  readonly #config: ExchangeConfig;
  readonly #pacing: Pacing;
  readonly #nodes: KnownNodes;

  constructor(config: ExchangeConfig) {
    this.#config = config;
    this.waits = new Waits(config.clock);
    this.#pacing = new Pacing(config.clock, this.waits);
    this.#nodes = new KnownNodes(config.origins, config.followsAtOnce);
  }

  /**
   * Sends a request until it succeeds.
   * @throws {ClientError} at once for an error that is not retryable, and when no node can ever
   * help. At the deadline it throws the last useful error.
   */
  async ask<T>(question: Question<T>, deadline: Deadline): Promise<T> {
    const bytes = question.body.length;
    this.calls.enter(bytes);
    try {
      return await this.#ask(question, deadline);
    } catch (error) {
      throw (error instanceof ClientError && this.#config.explain?.(error)) || error;
    } finally {
      this.calls.leave(bytes);
    }
  }

  /**
   * Asks for news, and yields the answers that the node sends by itself. It ends when no more
   * answers come. Then ask for what follows the last one.
   * @param deadline - Returns the deadline for the first answer.
   * @throws {ClientError} like `ask`, until there is an answer. Later only `aborted`, and
   * `bad-answer`.
   */
  async *watch<T>(question: Question<T>, deadline: Deadline): AsyncGenerator<T, void, undefined> {
    const { clock, attemptTimeoutMs } = this.#config;
    const pushes = new Pushes(this.waits);
    try {
      yield await this.ask({ ...question, pushes }, deadline);
      for (;;) {
        const reply = await pushes.next({ atMs: clock.nowMs() + attemptTimeoutMs, signal: deadline.signal });
        if (reply === undefined) return;
        yield readAnswer(question, "a node", reply);
      }
    } finally {
      pushes.close();
    }
  }

  /** Waits before a retry. @throws {ClientError} `aborted` */
  pause(ms: number, { signal }: Deadline): Promise<void> {
    return this.waits.pause(ms, signal);
  }

  handleThaw(): void {
    this.#nodes.askAgain();
  }

  /** Ends all calls with `aborted`, and closes all connections. */
  close(): void {
    this.waits.close();
    this.#config.carrier.close();
  }

  async #ask<T>(question: Question<T>, deadline: Deadline): Promise<T> {
    const { clock, random, follow, followsAtOnce } = this.#config;
    const nodes = this.#nodes;
    let reason: ClientError | undefined;
    /** The nodes that can never help with this request. */
    let hopeless: Set<string> | undefined;
    const lastSendMs = lastSendOf(deadline, clock.nowMs());
    for (let attempt = 0; ; attempt += 1) {
      const permit = this.#permit(question) ?? (await this.#waitForPermit(question, reason, lastSendMs, deadline));
      const origin = nodes.preferred;
      try {
        if (follow && followsAtOnce && attempt === 0) this.#learn(origin, deadline.atMs);
        const answer = await this.#attempt(question, origin, deadline);
        this.#pacing.leave(permit, "answered");
        if (follow && (!followsAtOnce || attempt > 0)) this.#learn(origin);
        return answer;
      } catch (error) {
        this.#pacing.leave(permit, outcomeOf(error));
        if (!(error instanceof ClientError) || !(error.retryable || error.code === "untrusted")) throw error;
        if (question.writeId !== undefined && namesTransaction(error)) throw error;
        if (question.writeId?.isFence && error.code === "undecided") throw error;
        // `undecided` stays true, whatever happens later. A timeout without an answer says less
        // than an earlier error, and a dead node says less than one that lacks the entries.
        const gotNoAnswer =
          error.code === "timeout"
            ? error.status === undefined
            : error.code === "unreachable" && reason?.code === "not-held" && !question.writeId;
        if (reason === undefined || (reason.code !== "undecided" && !gotNoAnswer)) reason = error;
        // These two errors never go away: missing old entries, and a node of another service.
        hopeless ??= new Set();
        if (error.code === "not-held" || !error.retryable) hopeless.add(origin);
        else hopeless.delete(origin);
        if (nodes.origins.every((each) => hopeless?.has(each))) throw reason;
        // A node that has just lost its primary knows the next one, so it gets a second attempt.
        if (attempt > 0 || error.code !== "undecided") nodes.leave(origin);
        nodes.askAgain();
        // The client tries all nodes without a pause, and pauses only when all have failed.
        const count = nodes.origins.length;
        const roundIsOver = (attempt + 1) % count === 0;
        const round = Math.floor(attempt / count);
        const waitMs = roundIsOver ? backoffMs(round, PAUSES, random()) : 0;
        const isSpared = error.code === "overloaded" && question.writeId?.isInDoubt === false;
        if (clock.nowMs() + waitMs >= (isSpared ? lastSendMs : deadline.atMs)) throw reason;
        if (waitMs > 0) await this.pause(waitMs, deadline);
      }
    }
  }

  /** A watch may wait at its node for long, and causes no work meanwhile. So it takes no place. */
  #permit({ pushes, body }: Request): Permit | undefined {
    return pushes === undefined ? this.#pacing.enter(body.length) : NO_PLACE;
  }

  /**
   * Calls that were sent before, or that ask what became of a write, go first.
   * @param reason - Why the earlier attempts failed.
   * @throws {ClientError} that reason or `overloaded`, when the time is over; `aborted`.
   */
  async #waitForPermit(
    { body, path, writeId }: Question<unknown>,
    reason: ClientError | undefined,
    lastSendMs: number,
    deadline: Deadline,
  ): Promise<Permit> {
    const isInDoubt = writeId?.isInDoubt === true || path.startsWith("/tx/");
    const isSpared = !isInDoubt && (reason === undefined || reason.code === "overloaded");
    const until = isSpared ? { ...deadline, atMs: lastSendMs } : deadline;
    const permit = await this.#pacing.wait(body.length, isInDoubt || reason !== undefined, until);
    if (permit === undefined) throw reason ?? waitedTooLong();
    return permit;
  }

  /**
   * Asks a node for the list of nodes, unless the list is new. The current request does not wait
   * for this, and does not fail with it.
   */
  #learn(origin: string, untilMs = Number.POSITIVE_INFINITY): void {
    const nowMs = this.#config.clock.nowMs();
    if (!this.#nodes.beginAsking(nowMs)) return;
    this.#attempt(NETWORK, origin, { atMs: Math.min(untilMs, nowMs + LEARN_TIMEOUT_MS), signal: undefined }).then(
      (network) => this.#nodes.handleNetwork(network),
      () => {
        // If this node is gone, the next request fails too, and the client asks another node.
      },
    );
  }

  /**
   * A node can tell whether a write is new only if it knows how far back to look. So the client
   * needs a recent commit before its first write.
   * @returns undefined if the answer names none. Then the write itself may have to ask.
   */
  async #lastCommit(origin: string, deadline: Deadline): Promise<string | undefined> {
    try {
      return await this.#attempt(LAST_COMMIT_QUESTION, origin, deadline);
    } catch (error) {
      if (error instanceof ClientError && error.status !== undefined && !error.retryable) return undefined;
      throw error;
    }
  }

  /** @param redirects - The number of redirects so far. */
  async #attempt<T>(question: Question<T>, origin: string, deadline: Deadline, redirects = 0): Promise<T> {
    const { clock, attemptTimeoutMs, carrier, headers } = this.#config;
    const { writeId } = question;
    const { atMs, signal } = deadline;
    const request = {
      ...question,
      headers: {
        ...headersOf(deadline.hasAllHeaders ? undefined : headers?.()),
        ...deadline.headers,
        ...writeId?.nextHeaders(),
        ...question.headers,
      },
    };
    // A session encodes the request in a later turn, where nobody could catch an error.
    const problem = checkCall(request);
    if (problem !== undefined) throw malformed(problem);
    if (writeId?.needsCommit) {
      writeId.handleLastCommit(await this.#lastCommit(origin, deadline));
      return this.#attempt(question, origin, deadline);
    }
    const attempt = new Attempt(origin, request, { atMs: Math.min(atMs, clock.nowMs() + attemptTimeoutMs), signal });
    const replied = this.waits.add(attempt);
    carrier.carry(attempt);
    let reply: Reply;
    try {
      reply = await replied;
    } catch (error) {
      if (attempt.wasSent) writeId?.handleDoubt();
      throw error;
    }
    if (!REDIRECTS.has(reply.status)) {
      try {
        if (isSuccess(request, reply)) return readAnswer(question, origin, reply);
        throw readError(origin, reply);
      } catch (error) {
        // After all other errors the request had no effect, or its transaction is known.
        const { code, txId } = error as ClientError; // both functions throw nothing else
        if (code === "bad-answer" || (code === "undecided" && txId === undefined)) writeId?.handleDoubt();
        if (code === "not-held" && writeId?.moveTo(txId)) return this.#attempt(question, origin, deadline, redirects);
        throw error;
      }
    }
    const primary = originIn(reply.headers.location, question.path);
    if (primary === undefined || redirects >= REDIRECTS_MAX) {
      throw new ClientError("no-primary", `${origin} is not the primary`, { retryable: true, status: reply.status });
    }
    this.#nodes.prefer(primary);
    return this.#attempt(question, primary, deadline, redirects + 1).catch((error: unknown) => {
      throw afterRedirect(error);
    });
  }
}

/** Anybody may ask about a transaction, and the answer names the node's last commit. */
const LAST_COMMIT_QUESTION = { ...get("/tx/1.1", ({ headers }) => headers[LAST_COMMIT]), asksForLastCommit: true };
const NETWORK: Question<ReturnType<typeof parseNetworkState>> = {
  method: "GET",
  path: "/node/network",
  headers: {},
  body: new Uint8Array(),
  read: ({ body }) => parseNetworkState(parseJson(body)),
};

/** The last moment at which a call that has had to wait is sent. */
export function lastSendOf({ atMs }: Deadline, nowMs: number): number {
  return atMs - Math.min(LAST_ANSWER_MS, (atMs - nowMs) / 2);
}

function isSuccess({ method }: Request, { status }: Reply): boolean {
  return (status >= 200 && status < 300) || (status === 304 && method === "GET");
}

/** The origin in a redirect, if it leads to the same path at another node. */
function originIn(location: string | undefined, path: string): string | undefined {
  const { origin = "" } = location && URL.canParse(location) ? new URL(location) : {};
  return origin.startsWith("https://") && location === origin + path ? origin : undefined;
}

/** A node of another service can never help, but the next redirect may lead to another node. */
function afterRedirect(error: unknown): unknown {
  if (!(error instanceof ClientError) || error.code !== "untrusted") return error;
  return new ClientError("untrusted", error.message, { retryable: true, cause: error.cause });
}

export function readAnswer<T>({ read }: Question<T>, origin: string, reply: Reply): T {
  try {
    return read(reply);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    const message = `${origin} sent an invalid answer: ${cause.message}`;
    throw new ClientError("bad-answer", message, { retryable: false, status: reply.status, cause });
  }
}

function outcomeOf(error: unknown): Outcome {
  if (!(error instanceof ClientError) || error.code === "aborted") return "abandoned";
  return error.retryable && error.code !== "not-held" ? "failed" : "answered";
}

function waitedTooLong(): ClientError {
  const message = "earlier calls got no answer in time, so this one was not sent. Make fewer calls";
  return new ClientError("overloaded", message, { retryable: true });
}
