/**
 * Runs an application's handlers on this node.
 *
 * A read sees committed state only. A linearizable read also waits until the primary has confirmed
 * that this state is the newest. A write runs in a transaction, and its client gets the answer once
 * the transaction is committed.
 */
import type { Reader } from "@sealane/kv";
import { formatTxId, type TxId } from "@sealane/wire";
import { ERROR_MESSAGE_CHARS_MAX } from "@sealane/wire/api";
import type { GuardedRoute, HistoryRoute } from "../app/app.js";
import { type Caller, callerOfEntry, identify, type Rule, requireAllowed } from "../app/callers.js";
import {
  type Circumstances,
  type KeyHistory,
  type MapHistory,
  type ReadEndpoint,
  type ReplyDetails,
  type RoutedRequest,
  type WriteEndpoint,
  withDetails,
} from "../app/endpoint.js";
import { conflict, failureText, overloaded, RequestError, toRequestError, undecided } from "../app/errors.js";
import { ApplicationFit, type Fit } from "../app/migrations.js";
import { Random } from "../app/random.js";
import { type Answer, type Answering, guard, jsonAnswer, refusal } from "../app/request.js";
import { nameOf } from "../app/routing.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { NodeEvent } from "../peers/node-event.js";
import type { CoreConfig } from "../state/config.js";
import { SINGLE } from "../state/tables.js";
import { type NamedWrite, recordWrite, writeIn } from "../state/write-ids.js";
import type { CommitOutcome, CommitWaiter, CommitWaiters } from "./commit-waiters.js";
import type { ReadWaiters } from "./read-waiters.js";

export interface WriteListener {
  readonly answer: Answering;
  /** Called when the answer has to wait for the commit of this transaction. */
  readonly executed: (txId: TxId) => void;
}

export type ExecutionConfig = Pick<CoreConfig, "app" | "suite" | "timing" | "development" | "tokens">;

export interface ExecutionParts {
  readonly log: ReplicatedLog;
  readonly commits: CommitWaiters;
  readonly reads: ReadWaiters;
  readonly observe: (event: NodeEvent) => void;
}

export class Execution {
  readonly #config: ExecutionConfig;
  readonly #parts: ExecutionParts;
  readonly #random: Random;
  readonly #fit: ApplicationFit;

  constructor(config: ExecutionConfig, parts: ExecutionParts) {
    this.#config = config;
    this.#parts = parts;
    this.#random = new Random(config.suite);
    this.#fit = new ApplicationFit(config.app);
  }

  /** Reads what this node knows to be committed. Other nodes may know of newer commits. */
  read(
    route: GuardedRoute & Pick<ReadEndpoint, "run">,
    request: RoutedRequest,
    answer: Answering,
    nowMs: number,
  ): void {
    const state = this.#parts.log.store.read("committed");
    const run = (): Answer => {
      const { body, details } = withDetails(this.#run(route, state, request, nowMs).returned);
      return jsonAnswer(details.status ?? 200, body);
    };
    answer(this.#orExplain(route, nowMs, run));
  }

  /** Reads on the primary. The read sees every write that was answered before it began. */
  readNewest(
    route: GuardedRoute & Pick<ReadEndpoint, "run">,
    request: RoutedRequest,
    answer: Answering,
    nowMs: number,
  ): void {
    const deadlineMs = nowMs + this.#config.timing.commitTimeoutMs;
    this.#whenNewest(() => guard(answer, () => this.read(route, request, answer, nowMs)), answer, deadlineMs, nowMs);
  }

  /** What a client asks for the history of. */
  historyOf(route: HistoryRoute, request: RoutedRequest, nowMs: number): KeyHistory | MapHistory {
    const state = this.#parts.log.store.read("committed");
    return this.#orExplain(route, nowMs, () => this.#run(route, state, request, nowMs).returned);
  }

  /**
   * Runs a write on this primary. The answer waits until the transaction is committed. If the
   * handler wrote nothing, the answer waits until everything that it may depend on is committed.
   */
  write(
    route: GuardedRoute & Pick<WriteEndpoint, "run">,
    request: RoutedRequest,
    listener: WriteListener,
    nowMs: number,
  ): void {
    const write = writeIn(request.headers);
    const callerId = () => this.#callerId(route, request, nowMs);
    if (write !== undefined) this.#requireNew(write, callerId);
    try {
      this.#execute(route, request, write, listener, nowMs);
    } catch (error) {
      const isRefusal = error instanceof RequestError && REFUSALS.has(error.code);
      if (write?.after === undefined || !isRefusal) throw error;
      this.#refuseForGood(write, callerId(), error, listener.answer, nowMs);
    }
  }

  #execute(
    route: GuardedRoute & Pick<WriteEndpoint, "run">,
    request: RoutedRequest,
    write: NamedWrite | undefined,
    { answer, executed }: WriteListener,
    nowMs: number,
  ): void {
    const { commits, log } = this.#parts;
    const { length, limit } = commits.queue;
    if (length >= limit) {
      throw overloaded("Too many requests wait for their commit.");
    }
    if (log.disk !== "ok" && route.right.sender === "user") {
      throw overloaded("The disk of the primary is nearly full, and another node has to take over.");
    }
    const { body, details, writeSet } = this.#orExplain(route, nowMs, () => {
      const tx = log.store.begin();
      const { caller, returned } = this.#run(route, tx, request, nowMs);
      const { body, details } = withDetails(returned);
      // This throws if JSON has no form for the reply, as for a BigInt. Later, the write could no
      // longer be refused.
      if (body !== undefined) JSON.stringify(writeReply("", body, ""));
      // An earlier attempt may still arrive. So a repeated write is recorded even without changes.
      if (write !== undefined && (tx.hasChanges || write.after !== undefined)) recordWrite(tx, write, "executed");
      if (caller !== undefined && tx.hasChanges) tx.map(callerOfEntry).put(SINGLE, caller.id);
      return { body, details, writeSet: tx.writeSet() };
    });
    const seen = writeSet.length > 0 ? log.append(writeSet, nowMs, details.claimsDigest) : log.lastTxId;
    const finish = this.#finishing(answer, body, details, seen, writeSet.length > 0);
    const deadlineMs = nowMs + this.#config.timing.commitTimeoutMs;
    const isCommitted = seen.seqno <= log.replica.commitSeqno;
    if (request.query.commit === "async") finish(isCommitted ? "committed" : "pending");
    else if (writeSet.length > 0) {
      commits.add({ txId: seen, deadlineMs, finish });
      executed(seen);
    } else if (isCommitted) this.#whenNewest(() => finish("committed"), answer, deadlineMs, nowMs);
    else this.#whenCommittedAndNewest({ txId: seen, deadlineMs, finish }, answer, nowMs);
  }

  /** The result waits for the commit. It must not keep the request or its changes in memory. */
  #finishing(
    answer: Answering,
    body: object | undefined,
    { status = 200, txId }: ReplyDetails,
    seen: TxId,
    hasWritten: boolean,
  ): (outcome: CommitOutcome | "pending") => void {
    return (outcome) => {
      if (outcome === "committed" || outcome === "pending") {
        answer(jsonAnswer(status, writeReply(outcome, body, formatTxId(txId ?? seen))));
      } else answer(refusal(hasWritten ? this.#failure(outcome, seen) : NOTHING_WRITTEN));
    };
  }

  /** @returns undefined if the request does not prove who sends it. */
  #callerId(route: GuardedRoute, request: RoutedRequest, nowMs: number): string | undefined {
    if (route.right.sender !== "user") return undefined;
    try {
      return this.#identify(this.#parts.log.store.read("latest"), request, nowMs)?.id;
    } catch {
      return undefined; // If the write is executed, `#run` reports this error.
    }
  }

  #identify(state: Reader, request: RoutedRequest, nowMs: number): Caller | undefined {
    const { app, suite, tokens } = this.#config;
    return identify(app.authenticate, request, { state, now: this.#parts.log.timeOfDay.at(nowMs), suite, tokens });
  }

  /**
   * @throws RequestError `undecided` when a write was executed before, or may have been; `conflict`
   * when it was refused.
   */
  #requireNew(write: NamedWrite, callerId: () => string | undefined): void {
    const { replica, state } = this.#parts.log;
    const fate = state.writeIds.find(write, callerId);
    if (fate === "refused") throw conflict("This write was refused before. Read the data that it depends on.");
    if (fate === "unknown") throw undecided("This node cannot tell whether this write was executed before.", undefined);
    if (fate !== undefined)
      throw undecided("This write was executed before.", { view: replica.viewAt(fate), seqno: fate });
  }

  /**
   * Refuses a repeated write. An earlier attempt may still arrive, and must not succeed once the
   * client has heard of the refusal. So the answer waits until the refusal is committed.
   */
  #refuseForGood(
    write: NamedWrite,
    callerId: string | undefined,
    error: RequestError,
    answer: Answering,
    nowMs: number,
  ): void {
    const { commits, log } = this.#parts;
    const tx = log.store.begin();
    recordWrite(tx, write, "refused");
    if (callerId !== undefined) tx.map(callerOfEntry).put(SINGLE, callerId);
    commits.add({
      txId: log.append(tx.writeSet(), nowMs),
      deadlineMs: nowMs + this.#config.timing.commitTimeoutMs,
      finish: (outcome) =>
        answer(refusal(outcome === "committed" ? error : undecided("This write was not refused in time.", undefined))),
    });
  }

  /** @throws RequestError `unauthenticated`, `forbidden`. */
  requireCaller(rule: Rule, request: RoutedRequest, nowMs: number): void {
    const state = this.#parts.log.store.read("latest");
    requireAllowed(rule, state, this.#identify(state, request, nowMs), request.params);
  }

  /** Runs a handler for the caller of the request. */
  #run<State extends Reader, Result>(
    route: GuardedRoute & RunnableEndpoint<State, Result>,
    state: State,
    request: RoutedRequest,
    nowMs: number,
  ): { readonly caller: Caller | undefined; readonly returned: Result } {
    const { suite } = this.#config;
    const now = this.#parts.log.timeOfDay.at(nowMs);
    const fit = route.right.sender === "user" ? this.#fit.in(state) : "fits";
    if (fit !== "fits") throw unfit(fit);
    const caller = route.right.sender === "user" ? this.#identify(state, request, nowMs) : undefined;
    const returned = route.run(state, request, { caller, now, random: this.#random, suite });
    return { caller, returned };
  }

  /**
   * Tells the operator why the application failed. In production, clients see nothing of it, but in
   * development they do.
   */
  #orExplain<T>(route: GuardedRoute, nowMs: number, run: () => T): T {
    try {
      return run();
    } catch (error) {
      if (toRequestError(error).code !== "internal") throw error;
      const [what, why] = [nameOf(route), failureText(error)];
      this.#parts.observe({ type: "application-failed", what, why, atMs: nowMs });
      if (!this.#config.development) throw error;
      throw new RequestError("internal", `${what} failed. ${why}`.slice(0, ERROR_MESSAGE_CHARS_MAX));
    }
  }

  /** Calls `ready` once the primary has confirmed that no newer state is committed elsewhere. */
  #whenNewest(ready: () => void, answer: Answering, deadlineMs: number, nowMs: number): void {
    const refuse = (error: RequestError) => answer(refusal(error));
    this.#parts.log.read(this.#parts.reads.add({ deadlineMs, ready, refuse }), nowMs);
  }

  /** Answers once both are true, or at the first failure. */
  #whenCommittedAndNewest({ txId, deadlineMs, finish }: CommitWaiter, answer: Answering, nowMs: number): void {
    let missing = 2;
    let failed = false;
    const succeed = (): void => {
      missing -= 1;
      if (missing === 0) finish("committed");
    };
    const fail = (report: () => void): void => {
      if (failed) return;
      failed = true;
      report();
    };
    // This comes first, because it throws when too many reads wait.
    this.#whenNewest(succeed, (refused) => fail(() => answer(refused)), deadlineMs, nowMs);
    this.#parts.commits.add({
      txId,
      deadlineMs,
      finish: (outcome) => (outcome === "committed" ? succeed() : fail(() => finish(outcome))),
    });
  }

  #failure(outcome: "lost" | "deadline" | "ended", txId: TxId): RequestError {
    if (outcome === "deadline") return undecided("No quorum confirmed this write in time.", txId);
    if (outcome === "ended") {
      return undecided("This node stopped or was removed before it could confirm this write.", txId);
    }
    return this.#parts.log.replica.primary === undefined
      ? new RequestError("no-quorum", "This node lost its quorum and rolled this write back. Send it again.")
      : new RequestError("lost", "This write was rolled back when the primary changed. Send it again.");
  }
}

/** An endpoint refuses a write with these codes because of the data. */
const REFUSALS: ReadonlySet<string> = new Set(["conflict", "not-found"]);

function writeReply(status: string, body: object | undefined, txId: string): object {
  return { status, ...body, txId };
}

function unfit(fit: Fit): RequestError {
  const what =
    fit === "behind"
      ? "This node has an earlier application, which does not fit the data"
      : "The data is being changed for a new application";
  return new RequestError("no-primary", `${what}. Send this request to another node, or again a little later.`);
}

/** An endpoint of any kind, with the maps that it works on. */
interface RunnableEndpoint<State, Result> {
  run(state: State, request: RoutedRequest, circumstances: Circumstances): Result;
}

/** The handler wrote nothing, so the client can safely send the request again. */
const NOTHING_WRITTEN = new RequestError(
  "no-quorum",
  "Too few nodes confirmed in time that this answer is current. Nothing was changed. Send this request again.",
);
