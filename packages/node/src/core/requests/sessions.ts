/**
 * The node's end of all sessions (docs/spec/node.md §6). A session is one connection on which a
 * client has many calls under way. Each call becomes an ordinary request. All replies of one turn
 * leave in one message.
 *
 * The host ends TLS, and passes on whole messages. Anyone can open a session, so each one has its
 * own bounds, and ends when its client exceeds them.
 */

import { type Seqno, WireError } from "@sealane/wire";
import {
  type Call,
  decodeClientMessage,
  encodeNodeMessage,
  type Headers,
  type Reply,
  SESSION_CALLS_MAX,
  SESSION_END,
  SESSION_MESSAGE_BYTES_MAX,
  WATCH_REPLIES_MAX,
  YoungMap,
} from "@sealane/wire/session";
import { overloaded, RequestError, stopping } from "../../base/errors.js";
import type { Outputs } from "../../base/outputs.js";
import {
  type Answer,
  type Answering,
  BODY_BYTES_MAX,
  BODY_TOO_LARGE,
  type ClientConnection,
  type ClientRequest,
  NO_CLIENT,
  refusal,
} from "../../base/request.js";
import type { SessionInput } from "../input.js";

/**
 * The most bytes in the bodies of one session's calls. So one client cannot use up what all clients
 * share, such as `UNCOMMITTED_BYTES_MAX`.
 */
export const CALL_BYTES_MAX = 16 * 1024 * 1024;
/**
 * When a client does not read, this many bytes of replies wait for it. Answers to further reads are
 * replaced by `overloaded`.
 */
export const UNREAD_BYTES_MAX = 8 * 1024 * 1024;
/**
 * A watch gets an empty page when it got nothing for this many ms. So its client sees that the node
 * is there, and where to continue with another node.
 */
export const WATCH_SILENCE_MS = 5_000;
/** The most bytes that a reply has besides its headers and its body. */
const REPLY_HEAD_BYTES = 32;
/** RFC 6455 §5.5: a close frame has room for this many bytes after its code. */
const REASON_BYTES_MAX = 123;

export type SessionOutput =
  | { readonly type: "session-message"; readonly session: number; readonly message: Uint8Array }
  /** Close the connection with this code (`SESSION_END`) and reason. */
  | { readonly type: "session-end"; readonly session: number; readonly code: number; readonly reason: string };

/** The part of the node that answers requests. */
export interface Requests {
  /** @param session - The calls of one session begin in their order. */
  handleRequest(request: ClientRequest, answer: Answering, nowMs: number, session: number): void;
  /** @returns whether the request has ended. Otherwise its answer still comes. */
  handleGone(id: number): boolean;
}

/** A call that has not got its last reply. */
interface OpenCall {
  readonly session: Session;
  /** The client's number for it. */
  readonly id: number;
  /** The node's number. A watch has a new one for each page. */
  requestId: number;
  /** Only for reads, which have no body that would stay in memory. */
  readonly read: Omit<ClientRequest, "id"> | undefined;
  readonly bytes: number;
  /** A watch: how many more replies the client takes before it has processed the first. */
  room: number;
  /** A watch that waits for room. */
  next: Seqno | undefined;
  /** A watch: when it last got a reply. It gets the first one even if nothing is new. */
  repliedMs: number;
}

interface Session {
  readonly number: number;
  readonly caller: ClientConnection;
  /** By the client's numbers. */
  readonly calls: YoungMap<number, OpenCall>;
  callBytes: number;
  replies: Reply[];
  replyBytes: number;
  isBlocked: boolean;
}

export class Sessions {
  readonly #requests: Requests;
  readonly #outputs: Outputs<SessionOutput>;
  readonly #sessions = new Map<number, Session>();
  readonly #calls = new YoungMap<number, OpenCall>();
  /** Sessions with replies that can leave now. */
  readonly #ready = new Set<Session>();
  readonly #ends: SessionOutput[] = [];
  /** These ids differ from those of the host. */
  #nextRequestId = NO_CLIENT - 1;

  constructor(requests: Requests, outputs: Outputs<SessionOutput>) {
    this.#outputs = outputs;
    this.#requests = requests;
    outputs.atEnd(() => this.#nextMessage());
  }

  /** Replies depend on the other outputs, and the host may block a session after any message. */
  #nextMessage(): SessionOutput | undefined {
    for (const session of this.#ready) {
      const message = takeMessage(session);
      if (session.replies.length === 0) this.#ready.delete(session);
      return { type: "session-message", session: session.number, message };
    }
    return this.#ends.shift();
  }

  /** Whether the node works on a call of this session. */
  isBusy(session: number): boolean {
    return (this.#sessions.get(session)?.calls.size ?? 0) > 0;
  }

  handle(input: SessionInput, nowMs: number): void {
    if (input.type === "session-opened") {
      this.#sessions.set(input.session, newSession(input.session, input.caller));
      return;
    }
    const session = this.#sessions.get(input.session);
    if (session === undefined) return; // It has ended, and the host did not know that yet.
    switch (input.type) {
      case "session-message":
        this.#handleMessage(session, input.message, nowMs);
        break;
      case "session-blocked":
        session.isBlocked = input.isBlocked;
        if (session.isBlocked) this.#ready.delete(session);
        else if (session.replies.length > 0) this.#ready.add(session);
        break;
      case "session-closed":
        this.#forget(session);
        break;
      default:
        input satisfies never;
    }
  }

  /** The callback can wait for long. It must not keep the request's body in memory. */
  #answering(requestId: number): Answering {
    return (answer) => this.#outputs.later((nowMs) => this.#handleAnswer(requestId, answer, nowMs));
  }

  #handleAnswer(requestId: number, output: Answer, nowMs: number): void {
    const call = this.#calls.get(requestId);
    if (call === undefined) return; // Its session has ended.
    const { session, read } = call;
    // The proof of a large value exceeds the bound by itself. One such reply may wait.
    const added = output.body.length > UNREAD_BYTES_MAX ? 0 : output.body.length;
    if (read !== undefined && session.replyBytes + added > UNREAD_BYTES_MAX) this.#finish(call, UNREAD);
    else if (output.watch === undefined) this.#finish(call, output);
    else this.#continue(call, output, output.watch, nowMs);
  }

  /** This node stops. Writes must have their answers already. */
  handleEnd(): void {
    for (const session of this.#sessions.values()) {
      for (const id of session.calls.entries.keys()) this.#reply(session, id, STOPPING);
      this.#end(session, SESSION_END.stopping, "This node is stopping. Open a session with another node.");
    }
  }

  #handleMessage(session: Session, bytes: Uint8Array, nowMs: number): void {
    try {
      const message = decodeClientMessage(bytes);
      if (message.type === "calls") for (const call of message.calls) this.#begin(session, call, nowMs);
      else if (message.type === "cancel") for (const id of message.ids) this.#cancel(session.calls.get(id));
      else for (const id of message.ids) this.#handleTaken(session.calls.get(id), nowMs);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#end(session, SESSION_END.invalid, `This message is invalid: ${error.message}`);
    }
  }

  #begin(session: Session, { id, method, path, headers, body }: Call, nowMs: number): void {
    if (!this.#sessions.has(session.number)) return; // An earlier call of this message has ended it.
    if (session.calls.has(id)) {
      this.#end(session, SESSION_END.invalid, "Two open calls have the same id.");
      return;
    }
    if (session.calls.size >= SESSION_CALLS_MAX) {
      this.#end(session, SESSION_END.limit, `A session has at most ${SESSION_CALLS_MAX} open calls.`);
      return;
    }
    if (body.length > BODY_BYTES_MAX || session.callBytes + body.length > CALL_BYTES_MAX) {
      this.#reply(session, id, body.length > BODY_BYTES_MAX ? BODY_REFUSED : CALLS_TOO_LARGE);
      return;
    }
    const requestId = this.#nextRequestId--;
    const request = { id: requestId, method, path, headers, body, ...session.caller };
    const read = method === "GET" && body.length === 0 ? request : undefined;
    const call: OpenCall = {
      session,
      id,
      requestId,
      read,
      bytes: body.length,
      room: WATCH_REPLIES_MAX,
      next: undefined,
      repliedMs: Number.NEGATIVE_INFINITY,
    };
    session.calls.set(id, call);
    session.callBytes += body.length;
    this.#calls.set(requestId, call);
    this.#requests.handleRequest(request, this.#answering(requestId), nowMs, session.number);
  }

  /**
   * Replies with a page of a watch, and asks for the next one. So the client needs the right to
   * each page anew.
   */
  #continue(call: OpenCall, answer: Answer, { next, isEmpty }: NonNullable<Answer["watch"]>, nowMs: number): void {
    this.#calls.delete(call.requestId);
    if (!isEmpty || nowMs - call.repliedMs >= WATCH_SILENCE_MS) {
      this.#reply(call.session, call.id, answer, true);
      call.room -= 1;
      call.repliedMs = nowMs;
    }
    if (call.room > 0) this.#askFrom(call, next, nowMs);
    else call.next = next;
  }

  /** The client has processed a reply of a watch. */
  #handleTaken(call: OpenCall | undefined, nowMs: number): void {
    if (call === undefined || call.room >= WATCH_REPLIES_MAX) return; // It has ended, or is no watch.
    call.room += 1;
    if (call.next !== undefined) this.#askFrom(call, call.next, nowMs);
  }

  #askFrom(call: OpenCall, from: Seqno, nowMs: number): void {
    if (call.read === undefined) return; // Only reads are watches.
    call.next = undefined;
    call.requestId = this.#nextRequestId--;
    this.#calls.set(call.requestId, call);
    const request = { ...call.read, id: call.requestId, from };
    this.#requests.handleRequest(request, this.#answering(request.id), nowMs, call.session.number);
  }

  /** The client no longer waits for this call. It gets a reply all the same, to keep count. */
  #cancel(call: OpenCall | undefined): void {
    if (call === undefined) return; // Its reply is already on the way.
    if (call.next !== undefined || this.#requests.handleGone(call.requestId)) this.#finish(call, CANCELLED);
  }

  #finish({ session, id, requestId, bytes }: OpenCall, answer: Answer): void {
    this.#calls.delete(requestId);
    session.calls.delete(id);
    session.callBytes -= bytes;
    this.#reply(session, id, answer);
  }

  #reply(session: Session, id: number, answer: Answer, more = false): void {
    const reply = { id, more, status: answer.status, headers: headersOf(answer), body: answer.body };
    session.replies.push(reply);
    session.replyBytes += bytesOf(reply);
    if (!session.isBlocked) this.#ready.add(session);
  }

  #end(session: Session, code: number, reason: string): void {
    this.#forget(session);
    if (session.replies.length > 0 && !session.isBlocked) this.#ready.add(session);
    this.#ends.push({ type: "session-end", session: session.number, code, reason: reason.slice(0, REASON_BYTES_MAX) });
  }

  #forget(session: Session): void {
    this.#sessions.delete(session.number);
    this.#ready.delete(session);
    for (const { requestId } of session.calls.entries.values()) {
      this.#calls.delete(requestId);
      this.#requests.handleGone(requestId);
    }
  }
}

function newSession(number: number, caller: ClientConnection): Session {
  const nothing = { callBytes: 0, replies: [], replyBytes: 0, isBlocked: false };
  return { number, caller, calls: new YoungMap(), ...nothing };
}

/**
 * Takes as many replies as fit into one message, and at least one. A long page of a history can be
 * longer than `SESSION_MESSAGE_BYTES_MAX` by itself.
 */
function takeMessage(session: Session): Uint8Array {
  const { replies } = session;
  if (session.replyBytes <= SESSION_MESSAGE_BYTES_MAX) {
    session.replies = [];
    session.replyBytes = 0;
    return encodeNodeMessage(replies);
  }
  let bytes = 0;
  const end = replies.findIndex((reply, index) => {
    bytes += bytesOf(reply);
    return index > 0 && bytes > SESSION_MESSAGE_BYTES_MAX;
  });
  const taken = replies.splice(0, end === -1 ? replies.length : end);
  for (const reply of taken) session.replyBytes -= bytesOf(reply);
  return encodeNodeMessage(taken);
}

function bytesOf({ headers, body }: Reply): number {
  let bytes = REPLY_HEAD_BYTES + body.length;
  if (headers !== JSON_HEADERS) {
    for (const name in headers) bytes += 8 + name.length + (headers[name]?.length ?? 0);
  }
  return bytes;
}

/** Almost all replies are JSON, and need no header to say so. */
const JSON_HEADERS: Headers = {};

function headersOf({ contentType, location, headers }: Answer): Headers {
  if (contentType === undefined && location === undefined) return headers ?? JSON_HEADERS;
  return {
    ...headers,
    ...(contentType !== undefined && { "content-type": contentType }),
    ...(location !== undefined && { location }),
  };
}

const BODY_REFUSED = refusal(BODY_TOO_LARGE);
const CALLS_TOO_LARGE = refusal(overloaded("The open calls of this session are too large."));
const CANCELLED = refusal(new RequestError("timeout", "The client has cancelled this request."));
const UNREAD = refusal(overloaded("This session has too many replies that its client has not read."));
const STOPPING = refusal(stopping());
