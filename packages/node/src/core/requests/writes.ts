/**
 * Runs writes on the primary (docs/spec/node.md §5).
 *
 * Every answer rests on committed state. A write that changed something waits for its commit. One
 * that changed nothing or was refused is a read: it waits until all that it saw is committed, and
 * until the primary has confirmed that nothing newer is.
 *
 * A client may send a write several times, and the attempts may arrive in any order. They have one
 * id, and the first entry with that id decides for all of them.
 */

import type { Transaction } from "@sealane/kv";
import { fieldsOf, formatTxId, type TxId } from "@sealane/wire";
import type { Circumstances, RoutedRequest } from "../../app/accept.js";
import type { GuardedRoute } from "../../app/app.js";
import { recordedId } from "../../app/callers.js";
import type { WriteEndpoint } from "../../app/endpoint.js";
import { beginWithEnds } from "../../app/expiry.js";
import type { KeyedRequest } from "../../app/first-answers.js";
import { type FirstAnswer, firstAnswer, keyedRequest, rememberAnswer } from "../../app/first-answers.js";
import { applicationWrites } from "../../app/own-writes.js";
import { withDetails, writeAnswer } from "../../app/reply.js";
import { conflict, overloaded, RequestError, undecided } from "../../base/errors.js";
import { allowsBody, TX_ID_HEADER, withStatus } from "../../base/http.js";
import { type Answer, type Answering, jsonAnswer, refusal } from "../../base/request.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import { type NamedWrite, recordWrite, writeIn } from "../state/write-ids.js";
import type { CommitOutcome, CommitWaiters } from "./commit-waiters.js";
import { decideWrite } from "./decide-write.js";
import type { Execution } from "./execution.js";
import type { NodeParts } from "./node-parts.js";

/** A write is refused with these codes because of the data. A repeated write records them. */
const FINAL: ReadonlySet<string> = new Set(["conflict", "not-found"]);
/** Rights are data too. But a caller without them must not be able to write an entry. */
const FROM_STATE: ReadonlySet<string> = new Set([...FINAL, "forbidden", "unauthenticated"]);

export interface WriteListener {
  readonly answer: Answering;
  /** Called when the answer has to wait for the commit of this transaction. */
  readonly executed: (txId: TxId) => void;
}

export type WriteRoute = GuardedRoute & Pick<WriteEndpoint, "run">;

interface Attempt {
  readonly tx: Transaction;
  readonly circumstances: Circumstances;
  readonly write: NamedWrite | undefined;
  readonly keyed: KeyedRequest | undefined;
}

export class Writes {
  readonly #parts: NodeParts;
  readonly #log: ReplicatedLog;
  readonly #commits: CommitWaiters;
  readonly #execution: Execution;
  readonly #timeoutMs: number;

  constructor(parts: NodeParts, commits: CommitWaiters) {
    this.#parts = parts;
    this.#log = parts.log;
    this.#commits = commits;
    this.#execution = parts.execution;
    this.#timeoutMs = parts.config.timing.commitTimeoutMs;
  }

  /** @throws RequestError for a refusal that does not depend on the state. */
  write(route: WriteRoute, request: RoutedRequest, listener: WriteListener, nowMs: number): void {
    const { length, limit } = this.#commits.queue;
    if (length >= limit) throw overloaded("Too many requests wait for their commit.");
    if (this.#parts.machine.disk !== "ok" && route.right.sender === "user") {
      throw overloaded(this.#log.replica.activeNodes.length > 1 ? PRIMARY_IS_FULL : ONLY_DISK_IS_FULL);
    }
    try {
      this.#execution.orExplain(route, () => this.#execute(route, request, listener, nowMs));
    } catch (error) {
      if (!isRefusal(error, FROM_STATE)) throw error;
      this.#answerAsRead(refusal(error), NOT_CONFIRMED, listener.answer, nowMs);
    }
  }

  #execute(route: WriteRoute, request: RoutedRequest, listener: WriteListener, nowMs: number): void {
    const log = this.#log;
    // Ballots and the requests of nodes count once by themselves, so their ids are not recorded.
    const isApplication = route.right.sender === "user";
    const write = isApplication ? writeIn(request.headers) : undefined;
    const tx = beginWithEnds(log.store);
    let circumstances: Circumstances;
    try {
      circumstances = this.#execution.orExplain(route, () => this.#execution.circumstances(route, tx, request, nowMs));
    } catch (error) {
      // Credentials can expire between two attempts.
      throw write !== undefined && log.state.writeIds.find(write, undefined) === "unknown" ? CANNOT_TELL : error;
    }
    const keyed = isApplication ? keyedRequest(request, circumstances, this.#parts.machine.hasRightClock) : undefined;
    const fate = write && log.state.writeIds.find(write, recordedId(circumstances.caller));
    // This comes before the endpoint's rule, because a write may take its caller's right away.
    const first = keyed && firstAnswer(tx, keyed, fate !== undefined);
    const hasForgotten = write !== undefined && log.state.writeIds.needsOtherSeqno(write);
    const decision = decideWrite({ fate, first, hasForgotten });
    if (decision.type === "run") this.#run(route, request, { tx, circumstances, write, keyed }, listener, nowMs);
    else if (decision.type === "replay") this.#answerAgain(decision.first, request, listener.answer, nowMs);
    else if (decision.type === "undecided") {
      const { executedAt: seqno } = decision;
      throw seqno === undefined ? CANNOT_TELL : undecided(EXECUTED_BEFORE, { view: log.replica.viewAt(seqno), seqno });
    } else if (decision.why === "refused-before") {
      route.run(tx, request, circumstances); // If it still refuses, that says why. Its changes are dropped.
      throw conflict("This write was refused before. Read the data that it depends on.");
    } else throw decision.why === "key-in-use" ? KEY_IN_USE : this.#tooOld();
  }

  #run(route: WriteRoute, request: RoutedRequest, attempt: Attempt, listener: WriteListener, nowMs: number): void {
    const { tx, circumstances, write, keyed } = attempt;
    const callerId = recordedId(circumstances.caller);
    // An earlier attempt may still arrive. So a repeated write leaves its id whatever it does.
    const isRepeated = write?.after !== undefined;
    let returned: unknown;
    try {
      returned = route.run(tx, request, circumstances);
    } catch (error) {
      if (!isRepeated || !isRefusal(error, FINAL)) throw error;
      this.#refuseForGood(write, callerId, error, listener.answer, nowMs);
      return;
    }
    const { body, details } = withDetails(returned);
    const { status = 200, txId, claimsDigest } = details;
    if (keyed !== undefined) rememberAnswer(tx, keyed, { body, status, txId }, this.#parts.config.answersBytesMax);
    if (write !== undefined && (tx.hasChanges || isRepeated)) recordWrite(tx, write, "executed");

    const hasWritten = tx.hasChanges;
    const seen = hasWritten ? this.#append(tx, callerId, nowMs, claimsDigest) : this.#log.lastTxId;
    const reply = replyWith(status, body, txId ?? seen, route.right.sender === "user" ? writeAnswer : serviceAnswer);
    if (request.query.commit === "async") listener.answer(reply(this.#statusOf(seen)));
    else if (!hasWritten) this.#answerAsRead(reply("committed"), NOT_CONFIRMED, listener.answer, nowMs);
    else {
      this.#answerAtCommit(seen, reply, listener.answer, nowMs);
      listener.executed(seen);
    }
  }

  /**
   * This attempt may have been overtaken by one whose id is forgotten. If its client still waits,
   * no other attempt was executed, so the client sends it again with the seqno of this answer.
   */
  #tooOld(): RequestError {
    return new RequestError(
      "not-held",
      'This node cannot check the ids after "write-since". Send this write again with the seqno of "txId".',
      this.#log.committedTxId,
    );
  }

  #answerAgain(first: FirstAnswer, request: RoutedRequest, answer: Answering, nowMs: number): void {
    const reply = replyWith(first.status, first.body, first.txId ?? first.writtenIn);
    if (request.query.commit === "async") answer(reply(this.#statusOf(first.writtenIn)));
    else this.#answerAsRead(reply("committed"), undecided(EXECUTED_BEFORE, first.writtenIn), answer, nowMs);
  }

  /**
   * An earlier attempt must not succeed once the client has heard of the refusal. So the answer
   * waits until the refusal is committed.
   */
  #refuseForGood(
    write: NamedWrite,
    callerId: string | undefined,
    error: RequestError,
    answer: Answering,
    nowMs: number,
  ): void {
    const tx = this.#log.store.begin();
    recordWrite(tx, write, "refused");
    this.#commits.add({
      txId: this.#append(tx, callerId, nowMs),
      deadlineMs: nowMs + this.#timeoutMs,
      finish: (outcome) =>
        answer(refusal(outcome === "committed" ? error : undecided("This write was not refused in time.", undefined))),
    });
  }

  #append(tx: Transaction, callerId: string | undefined, nowMs: number, claimsDigest?: Uint8Array): TxId {
    return this.#log.append(applicationWrites(tx, this.#log.store.read("latest"), callerId), nowMs, claimsDigest);
  }

  #statusOf({ seqno }: TxId): "committed" | "pending" {
    return seqno <= this.#log.replica.commitSeqno ? "committed" : "pending";
  }

  /** The answer waits here. It must not keep the request or its changes in memory. */
  #answerAtCommit(txId: TxId, reply: Reply, answer: Answering, nowMs: number): void {
    this.#commits.add({
      txId,
      deadlineMs: nowMs + this.#timeoutMs,
      finish: (outcome) => answer(outcome === "committed" ? reply(outcome) : refusal(this.#failure(outcome, txId))),
    });
  }

  /**
   * Gives an answer that rests on the latest state, once that is committed and the newest.
   * @param otherwise - The answer at the first failure.
   */
  #answerAsRead(given: Answer, otherwise: RequestError, answer: Answering, nowMs: number): void {
    const txId = this.#log.lastTxId;
    const isCommitted = this.#statusOf(txId) === "committed";
    let missing = isCommitted ? 1 : 2;
    const finish = (succeeded: boolean): void => {
      if (missing === 0) return;
      missing = succeeded ? missing - 1 : 0;
      if (missing === 0) answer(succeeded ? given : refusal(otherwise));
    };
    try {
      this.#execution.whenNewest({ ready: () => finish(true), refuse: () => finish(false) }, nowMs);
    } catch (error) {
      // Too many reads wait. That must not hide that an earlier attempt was executed.
      throw error instanceof RequestError && otherwise.code === "undecided" ? otherwise : error;
    }
    if (isCommitted) return;
    const deadlineMs = nowMs + this.#timeoutMs;
    this.#commits.add({ txId, deadlineMs, finish: (outcome) => finish(outcome === "committed") });
  }

  #failure(outcome: Exclude<CommitOutcome, "committed">, txId: TxId): RequestError {
    if (outcome === "deadline") return undecided("No quorum confirmed this write in time.", txId);
    if (outcome === "ended") {
      return undecided("This node stopped or was removed before it could confirm this write.", txId);
    }
    return this.#log.replica.primary === undefined
      ? new RequestError("no-quorum", "This node lost its quorum and rolled this write back. Send it again.")
      : new RequestError("lost", "This write was rolled back when the primary changed. Send it again.");
  }
}

type Reply = (status: "committed" | "pending") => Answer;

function replyWith(httpStatus: number, body: unknown, txId: TxId, answerOf = writeAnswer): Reply {
  return (status) => {
    const answer = jsonAnswer(httpStatus, answerOf(body, status, formatTxId(txId)));
    return allowsBody(httpStatus) ? answer : { ...answer, headers: { [TX_ID_HEADER]: formatTxId(txId) } };
  };
}

/** A ballot's answer has the ballot's `status`. Clients refuse further fields in it. */
function serviceAnswer(body: unknown, status: string, txId: string): object {
  return { status, ...fieldsOf(body), txId };
}

function isRefusal(error: unknown, codes: ReadonlySet<string>): error is RequestError {
  return error instanceof RequestError && codes.has(error.code);
}

const PRIMARY_IS_FULL = "The disk of the primary is nearly full, and another node has to take over.";
const ONLY_DISK_IS_FULL = "The disk of the ledger is nearly full, and takes no writes. Make room on it first.";
const CANNOT_TELL = undecided("This node cannot tell whether this write was executed before.", undefined);
const EXECUTED_BEFORE = "This write was executed before.";
/** The status is that of the IETF's draft "The Idempotency-Key HTTP Header Field". */
const KEY_IN_USE = withStatus(
  conflict("This idempotency key was used for another request. Use a new key for each request."),
  422,
);
/** The handler wrote nothing, so the client can safely send the request again. */
const NOT_CONFIRMED = new RequestError(
  "no-quorum",
  "Too few nodes confirmed in time that this answer is current. Nothing was changed. Send this request again.",
);
