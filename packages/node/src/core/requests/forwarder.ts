/**
 * Sends client requests from a backup to the primary, and the primary's answers back to the backup.
 * The channel encrypts both. What one turn produces for a node travels in one record
 * (docs/spec/ledger.md §13).
 *
 * When the primary executes a forwarded write, it tells the backup the transaction id in the same
 * turn, before it sends the entry. If the primary then dies or loses its quorum, the backup can
 * still name the transaction to its client.
 */
import { formatTxId, fromUtf8, type NodeId, parseTxId, type TxId, utf8, type View } from "@sealane/wire";
import { Reader } from "@sealane/wire/codec";
import { encodeForwardedHeader, type ForwardedHeader, FRAME_FORWARDED } from "@sealane/wire/messages";
import { type Call, checkCall, encodeCalls, encodeReplies, listsOf, type Reply } from "@sealane/wire/session";
import { malformed, overloaded, RequestError, undecided } from "../../base/errors.js";
import type { Outputs } from "../../base/outputs.js";
import {
  type Answer,
  type Answering,
  type ClientRequest,
  guard,
  jsonAnswer,
  NO_CLIENT,
  refusal,
} from "../../base/request.js";
import type { SERVICE_ROUTES } from "../../base/rights.js";
import type { QueueState } from "../../base/vitals.js";
import type { CoreConfig } from "../config.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { Peers } from "../peers/peers.js";
import { nodeInfos } from "../state/tables.js";
import { OpenRequests } from "./open-requests.js";
import { READ_AGAIN } from "./read-waiters.js";

/** At most this many requests wait for the primary. Further ones are refused. */
export const FORWARDED_MAX = 4_096;
/**
 * The most bytes of calls or replies in one record. A longer one travels alone. A frame of this
 * size passes even while the connection has proven nothing, which takes at most 64 KiB.
 */
export const RECORD_BYTES_MAX = 60 * 1024;
/**
 * A backup waits this much longer than the primary, in ms, so that the primary's own timeout answer
 * arrives first.
 */
const FORWARDING_SLACK_MS = 500;
/**
 * A primary that is silent for this many heartbeats may be dead. From then on requests wait at the
 * backup, until the primary is heard again or there is a new one. If the backup sent them to a dead
 * primary, nobody could say whether they were executed.
 */
const SILENT_HEARTBEATS = 3;
/**
 * A backup that has lost its primary expects the next one within this many heartbeats. Meanwhile
 * requests wait. If it refused them, their clients would pause for longer than the election takes.
 */
const ELECTION_HEARTBEATS = 5;
/**
 * The most bytes in the bodies of requests that wait for a primary. Each body may have 1 MiB, and
 * strangers could fill the memory with them before their deadlines pass.
 */
export const WAITING_BYTES_MAX = 64 * 1024 * 1024;
/**
 * A backup takes no further call while this many bytes of bodies wait or have no answer yet. Its
 * acknowledgements use the same connection, and must neither wait long behind calls nor be dropped.
 */
export const UNANSWERED_BYTES_HELD = 4 * 1024 * 1024;
const REPLIES_AVERAGED = 8;
/** The status of a reply that names the transaction of a write. The answer follows later. */
const EXECUTED = 202;

/** A forwarded request, as the primary identifies it. */
export interface ReceivedCall {
  /** The backup that forwarded it. */
  readonly from: NodeId;
  /** The backup's number for it. */
  readonly callId: number;
}

/** A request that waits for a live primary, on the backup. */
export interface WaitingCall {
  readonly request: ClientRequest;
  readonly answer: Answering;
  readonly deadlineMs: number;
  /** Whether it was sent to an earlier primary. */
  readonly isRepeated: boolean;
}

/** A forwarded request that has no answer yet, on the backup. */
interface SentCall {
  readonly answer: Answering;
  readonly isWrite: boolean;
  readonly bodyBytes: number;
  /** Set for a read that goes to the next primary if this one does not answer. */
  readonly again: ClientRequest | undefined;
  readonly primary: NodeId;
  /** The view in which it was sent. */
  readonly view: View;
  readonly deadlineMs: number;
  /** The request's transaction, once the primary has named it. */
  txId?: TxId;
}

export interface ForwarderParts {
  readonly log: Pick<ReplicatedLog, "store"> & { readonly replica: Pick<ReplicatedLog["replica"], "primary" | "view"> };
  readonly peers: Pick<Peers, "sendEncrypted" | "heardMs">;
}

type ForwarderConfig = Pick<CoreConfig, "id" | "timing" | "suite">;

export class Forwarder {
  readonly #config: ForwarderConfig;
  readonly #log: ForwarderParts["log"];
  readonly #peers: ForwarderParts["peers"];
  readonly #observe: Outputs["observe"];
  /** By call id, oldest first, so their views ascend. */
  readonly #sent: OpenRequests<SentCall>;
  /** Requests that wait for the end of the turn, and for a live primary. */
  readonly #waiting = new OpenRequests<WaitingCall>();
  /** Requests that came during an election. They wait no longer than `#electionEndsMs`. */
  readonly #early = new OpenRequests<WaitingCall>();
  /** `Infinity` while this node follows a primary. */
  #electionEndsMs = Number.NEGATIVE_INFINITY;
  /** Invariant: the sum of the bodies that wait. */
  #waitingBytes = 0;
  /** Invariant: the sum of `bodyBytes` in `#sent`. */
  #sentBytes = 0;
  /** How long the last replies were, on average. A small call can have a long reply. */
  #replyBytes = 0;
  /** On the primary: the replies of this turn, by the backup that gets them. */
  readonly #replies = new Map<NodeId, Reply[]>();

  constructor(config: ForwarderConfig, { log, peers }: ForwarderParts, observe?: Outputs["observe"]) {
    this.#config = config;
    this.#log = log;
    this.#peers = peers;
    this.#observe = observe;
    // The primary may still answer calls from before a restart. Their ids must not be used again.
    this.#sent = new OpenRequests(new Reader(config.suite.randomBytes(4)).u32() * FORWARDED_MAX);
  }

  get queue(): readonly QueueState[] {
    return [
      { name: "forwarded", length: this.#size, limit: FORWARDED_MAX },
      { name: "forwarded_bytes", length: this.#waitingBytes, limit: WAITING_BYTES_MAX },
    ];
  }

  /** Whether further calls should wait, because enough is on its way to the primary and back. */
  get isFull(): boolean {
    return this.#waitingBytes + this.#sentBytes + this.#size * this.#replyBytes >= UNANSWERED_BYTES_HELD;
  }

  get waitUntilMs(): number {
    // A reply that came up after the last flush leaves with the next one.
    if (this.#replies.size > 0) return 0;
    return Math.min(this.#sent.waitUntilMs, this.#waiting.waitUntilMs, this.#early.waitUntilMs);
  }

  get #size(): number {
    return this.#sent.size + this.#waiting.size + this.#early.size;
  }

  /**
   * Forwards a request to the primary at the end of the turn, or once the primary is heard again.
   * The client's TLS certificate is not forwarded.
   * @param answer - Must not keep the request's body in memory.
   * @throws RequestError `no-quorum`, `overloaded`, `malformed`.
   */
  forward(request: ClientRequest, answer: Answering, nowMs: number, isRepeated = false): void {
    const { primary } = this.#log.replica;
    if (primary === undefined && nowMs >= this.#electionEndsMs) throw noQuorum(PRIMARY_UNKNOWN, request);
    const wrong = checkCall({ headers: NO_HEADERS, ...request });
    if (wrong !== undefined) throw malformed(`This request is invalid: ${wrong}.`);
    if (this.#size >= FORWARDED_MAX) {
      throw overloaded("Too many requests wait for the primary.");
    }
    const waitingBytes = this.#waitingBytes + request.body.length;
    if (waitingBytes > WAITING_BYTES_MAX) throw overloaded("The requests that wait for the primary are too large.");
    this.#waitingBytes = waitingBytes;
    const deadlineMs = nowMs + this.#config.timing.commitTimeoutMs;
    const call = { request, answer, deadlineMs, isRepeated };
    if (primary !== undefined) this.#waiting.add(call);
    else this.#early.add({ ...call, deadlineMs: Math.min(deadlineMs, this.#electionEndsMs) });
  }

  /** Sends a request of this node itself to the primary. @param body - JSON, if there is one. */
  ask(route: keyof typeof SERVICE_ROUTES, body: object | undefined, nowMs: number, answer: Answering): void {
    const [method = "", path = ""] = route.split(" ");
    const request = { id: NO_CLIENT, method, path, body: utf8(JSON.stringify(body) ?? "") };
    guard(answer, () => this.forward(request, answer, nowMs));
  }

  /**
   * Redirects a client to the primary, which must check the client's certificate itself
   * (docs/design.md#callers-and-rights).
   * @param path - With the query.
   */
  redirect(path: string): Answer {
    const { primary } = this.#log.replica;
    if (primary === undefined) throw new RequestError("no-quorum", `${PRIMARY_UNKNOWN} Send this request again.`);
    const address = this.#log.store.read("latest").map(nodeInfos).get(primary)?.api_address;
    if (address === undefined)
      throw new RequestError(
        "no-primary",
        "This node does not know the primary's address yet. Send this request again.",
      );
    return jsonAnswer(307, {}, `https://${address}${path}`);
  }

  /** On the primary: answers a call. */
  respond(to: ReceivedCall, { status, headers = NO_HEADERS, body }: Answer): void {
    this.#reply(to, { more: false, status, headers, body });
  }

  /** On the primary: names the transaction of a call that was executed and is not committed yet. */
  noteExecuted(to: ReceivedCall, txId: TxId): void {
    this.#reply(to, { more: true, status: EXECUTED, headers: NO_HEADERS, body: utf8(formatTxId(txId)) });
  }

  #reply({ from, callId }: ReceivedCall, reply: Omit<Reply, "id">): void {
    const replies = this.#replies.get(from);
    if (replies === undefined) this.#replies.set(from, [{ id: callId, ...reply }]);
    else replies.push({ id: callId, ...reply });
  }

  /**
   * @returns the calls that waited for a primary, if this node itself has become one.
   */
  takeOwn(): readonly WaitingCall[] {
    return this.#log.replica.primary === this.#config.id ? this.#takeWaiting() : [];
  }

  /** On the primary: sends the replies that have come up so far. */
  sendReplies(nowMs: number): void {
    if (this.#replies.size === 0) return; // `clear` would allocate a new table in each turn
    for (const [to, replies] of this.#replies) {
      for (const list of listsOf(replies, RECORD_BYTES_MAX)) {
        this.#send(to, "replies", list.length, encodeReplies(list), nowMs);
      }
    }
    this.#replies.clear();
  }

  /** Ends a turn. Call this before the entries of the turn are sent. */
  handleFlush(nowMs: number): void {
    this.sendReplies(nowMs);
    const { primary, view } = this.#log.replica;
    if (this.#waiting.size + this.#early.size === 0 || primary === undefined || this.#isSilent(primary, nowMs)) return;
    const deadlineMs = nowMs + this.#config.timing.commitTimeoutMs + FORWARDING_SLACK_MS;
    const calls = this.#takeWaiting().map(({ request, answer, isRepeated }): Call => {
      const { method, path, headers = NO_HEADERS, body } = request;
      const isWrite = method !== "GET";
      // Even an empty body can be a part of a long message, which must not stay in memory.
      const again = isWrite || isRepeated || body.length > 0 ? undefined : { ...request, body: NO_BODY };
      const id = this.#sent.add({ answer, isWrite, bodyBytes: body.length, again, primary, view, deadlineMs });
      this.#sentBytes += body.length;
      return { id, method, path, headers, body };
    });
    for (const list of listsOf(calls, RECORD_BYTES_MAX)) {
      if (this.#send(primary, "calls", list.length, encodeCalls(list), nowMs)) continue;
      for (const { id } of list) this.#answerSent(id, PRIMARY_OUT_OF_REACH);
    }
  }

  #isSilent(primary: NodeId, nowMs: number): boolean {
    return nowMs - this.#peers.heardMs(primary) > SILENT_HEARTBEATS * this.#config.timing.heartbeatMs;
  }

  /**
   * Handles the replies to forwarded calls. Only the node that received a call can answer it, or
   * name its transaction.
   * @throws {WireError} when a reply names an invalid transaction. Then nothing has changed.
   */
  handleReplies(from: NodeId, replies: readonly Reply[]): void {
    // This throws for an invalid id, so it comes before anything changes.
    const txIds = replies.map(({ more, body }) => (more ? parseTxId(fromUtf8(body)) : undefined));
    for (const [index, { id, status, headers, body }] of replies.entries()) {
      const txId = txIds[index];
      const call = this.#sent.get(id);
      if (call?.primary !== from) continue;
      if (txId !== undefined) {
        call.txId = txId;
        continue;
      }
      this.#replyBytes += (body.length - this.#replyBytes) / REPLIES_AVERAGED;
      this.#answerSent(id, { status, headers, body });
    }
  }

  #answerSent(id: number, answer: Answer): void {
    const call = this.#sent.take(id);
    this.#sentBytes -= call?.bodyBytes ?? 0;
    call?.answer(answer);
  }

  handleTick(nowMs: number): void {
    refuseWaiting(this.#takeWaiting(nowMs));
    this.#giveUp(this.#sent.takeExpired(nowMs), "The primary did not answer in time.");
  }

  /** The primary that this node knows may have changed. */
  handlePrimary(nowMs: number): void {
    const { primary } = this.#log.replica;
    const { id, timing } = this.#config;
    if (primary !== undefined) this.#electionEndsMs = primary === id ? nowMs : Number.POSITIVE_INFINITY;
    else this.#electionEndsMs = Math.min(this.#electionEndsMs, nowMs + ELECTION_HEARTBEATS * timing.heartbeatMs);
  }

  /**
   * A new view has begun. The previous primary no longer leads, and will probably not answer. Reads
   * go to the next one. If they were refused, their clients might try the lost node next.
   */
  handleView(view: View, nowMs: number): void {
    for (const call of this.#sent.takeWhile((sent) => sent.view < view)) {
      const { again, answer } = call;
      if (again === undefined) this.#giveUp([call], "The primary changed before it answered.");
      else guard(answer, () => this.forward(again, answer, nowMs, true));
    }
  }

  /** This node stops, or was removed from the service. */
  handleEnd(): void {
    refuseWaiting(this.#takeWaiting());
    this.#giveUp(
      this.#sent.takeWhile(() => true),
      "This node stopped or was removed before the primary answered.",
    );
  }

  /** @param expiredMs - Takes only requests whose deadline has passed at this time. */
  #takeWaiting(expiredMs = Number.POSITIVE_INFINITY): readonly WaitingCall[] {
    const taken = [...this.#waiting.takeExpired(expiredMs), ...this.#early.takeExpired(expiredMs)];
    for (const { request } of taken) this.#waitingBytes -= request.body.length;
    return taken;
  }

  #giveUp(calls: readonly SentCall[], why: string): void {
    for (const { answer, isWrite, txId, bodyBytes } of calls) {
      this.#sentBytes -= bodyBytes;
      const error = isWrite ? undecided(why, txId) : new RequestError("no-primary", `${why} ${READ_AGAIN}`);
      answer(refusal(error));
    }
  }

  /** @returns false when the channel refuses the record. */
  #send(to: NodeId, type: ForwardedHeader["type"], count: number, body: Uint8Array, nowMs: number): boolean {
    const header = encodeForwardedHeader({ type, view: this.#log.replica.view });
    const sent = this.#peers.sendEncrypted(to, FRAME_FORWARDED, header, body, nowMs);
    if (sent)
      this.#observe?.({ type: "forwarded", peer: to, direction: "sent", what: type, count, bytes: body.length });
    return sent;
  }
}

/** Refuses requests that have never left this node. */
function refuseWaiting(calls: readonly WaitingCall[]): void {
  for (const { request, answer } of calls) answer(refusal(noQuorum(PRIMARY_SILENT, request)));
}

function noQuorum(why: string, { method }: ClientRequest): RequestError {
  const next = method === "GET" ? READ_AGAIN : "Nothing was changed. Send this request again.";
  return new RequestError("no-quorum", `${why} ${next}`);
}

const NO_HEADERS = {};
const NO_BODY = new Uint8Array(0);
const PRIMARY_UNKNOWN = "This node knows no primary, because it reaches too few nodes.";
const PRIMARY_SILENT = "This node no longer hears the primary.";
const PRIMARY_OUT_OF_REACH = refusal(
  new RequestError("no-primary", "This node cannot reach the primary now. Send this request again."),
);
