/**
 * One WebSocket to a node, over which many calls are under way. All calls that the caller makes in
 * one turn of the event loop leave in one message.
 */
import { WireError } from "@sealane/wire";
import {
  callBytes,
  decodeNodeMessage,
  encodeClientMessage,
  LAST_COMMIT,
  type Reply,
  SESSION_CALLS_MAX,
  SESSION_MESSAGE_BYTES_MAX,
  SESSION_PATH,
  YoungMap,
} from "@sealane/wire/session";
import type { Clock } from "../clock.js";
import type { Attempt, Holder } from "./carrier.js";
import type { Platform, Socket, SocketEnd } from "./platform.js";

/** A node that does not open the session within this time counts as unreachable. */
const OPEN_TIMEOUT_MS = 5_000;
/** A handshake that a freeze has interrupted is probably dead, so it gets less time. */
const OPEN_AFTER_FREEZE_MS = 1_000;
/**
 * A session ends when the node has said nothing for this long. Then the client has no calls, or the
 * node is gone. Nodes answer each call sooner, and keep a silent session for longer.
 */
const SILENCE_MS = 10_000;
/** How often the client checks that. */
const CHECK_MS = 5_000;
/** Calls leave in messages of about this length, so that a node can soon begin with a long list. */
const MESSAGE_BYTES = 256 * 1024;
/** The longest call. A message also has a kind and a count. */
const CALL_BYTES_MAX = SESSION_MESSAGE_BYTES_MAX - 5;
/**
 * The length of all calls that wait for their replies. So a node that reads slowly cannot fill the
 * client's memory.
 */
const SENT_BYTES_MAX = 8 * 1024 * 1024;

export interface SessionEnd extends SocketEnd {
  /** Whether the node has ever replied. */
  readonly hasReplied: boolean;
  /** The attempts that were not sent yet. */
  readonly unsent: readonly Attempt[];
  /** The client itself has ended an idle session after a freeze. The node is not to blame. */
  readonly isStale: boolean;
}

export interface SessionConfig extends Pick<Platform, "openSocket" | "afterTurn"> {
  /** Such as "https://127.0.0.1:8001". */
  readonly origin: string;
  readonly clock: Clock;
  /** Called once, unless `close` ends the session. */
  readonly onEnd: (end: SessionEnd) => void;
}

export class Session implements Holder {
  readonly #config: SessionConfig;
  readonly #socket: Socket;
  #state: "opening" | "open" | "ended" = "opening";
  /** In the order of the calls. */
  readonly #waiting = new YoungMap<Attempt, true>();
  /** Each one stays until its reply comes, even if nobody waits for it. So the node counts. */
  readonly #sent = new YoungMap<number, Attempt>();
  #sentBytes = 0;
  #nextId = 1;
  /** The sent calls that are watches. The node owes them no reply. */
  readonly #watches = new Set<number>();
  /** What the node does not know yet: calls that nobody waits for, and processed replies. */
  #cancelled: number[] = [];
  #taken: number[] = [];
  #isFlushPlanned = false;
  #hasReplied = false;
  #wasFrozen = false;
  /** When the node last said something, or began to owe a reply. */
  #heardAtMs = 0;
  #cancelTimer: () => void;

  /** @throws what the platform throws when it refuses to connect. */
  constructor(config: SessionConfig) {
    this.#config = config;
    const { origin, clock, openSocket } = config;
    this.#socket = openSocket(origin.replace("http", "ws") + SESSION_PATH, {
      opened: (lastCommit) => this.#handleOpen(lastCommit),
      received: (bytes) => this.#handleMessage(bytes),
      closed: (end) => this.#end(end),
    });
    // This comes last, so that no timer is left if there is no socket.
    this.#cancelTimer = clock.after(OPEN_TIMEOUT_MS, () => this.#handleSilence(), true);
  }

  carry(attempt: Attempt): void {
    if (callBytes(attempt) > CALL_BYTES_MAX) {
      attempt.fail("too-large", `a request has at most ${CALL_BYTES_MAX} bytes`, { retryable: false });
      return;
    }
    attempt.holder = this;
    this.#waiting.set(attempt, true);
    this.#planFlush();
  }

  giveUp(attempt: Attempt): void {
    if (this.#waiting.delete(attempt)) return;
    this.#cancelled.push(attempt.id);
    this.#planFlush();
  }

  confirm(attempt: Attempt): void {
    this.#taken.push(attempt.id);
    this.#planFlush();
  }

  /** A write on a dead connection would be in doubt. So the session ends as soon as it is idle. */
  handleThaw(): void {
    this.#wasFrozen = true;
    if (this.#state !== "opening") return;
    this.#cancelTimer();
    this.#cancelTimer = this.#config.clock.after(OPEN_AFTER_FREEZE_MS, () => this.#handleSilence(), true);
  }

  close(): void {
    if (this.#state === "ended") return;
    this.#state = "ended";
    this.#cancelTimer();
    this.#socket.close();
  }

  #handleOpen(lastCommit: string | undefined): void {
    this.#state = "open";
    this.#heardAtMs = this.#config.clock.nowMs();
    this.#cancelTimer();
    this.#watchSilence();
    if (lastCommit !== undefined) this.#answerWith(lastCommit);
    this.#planFlush();
  }

  /** The node has named its last commit by itself. That saves the first write a round trip. */
  #answerWith(lastCommit: string): void {
    const headers = { [LAST_COMMIT]: lastCommit };
    for (const attempt of this.#waiting.entries.keys()) {
      if (!attempt.asksForLastCommit) continue;
      this.#waiting.delete(attempt);
      attempt.take({ id: 0, more: false, status: 200, headers, body: new Uint8Array() });
    }
  }

  #watchSilence(): void {
    const { clock } = this.#config;
    const check = (): void => {
      const hasOnlyWatches = this.#watches.size > 0 && this.#watches.size === this.#sent.size;
      if (clock.nowMs() - this.#heardAtMs >= SILENCE_MS && !hasOnlyWatches) this.#handleSilence();
      else this.#watchSilence();
    };
    this.#cancelTimer = clock.after(CHECK_MS, check, true);
  }

  #handleSilence(): void {
    this.#end({ isRefusal: false, cause: new Error("the node said nothing for too long") });
  }

  #planFlush(): void {
    if (this.#isFlushPlanned || this.#state !== "open") return;
    if (this.#waiting.size + this.#cancelled.length + this.#taken.length === 0) return;
    this.#isFlushPlanned = true;
    this.#config.afterTurn(() => {
      this.#isFlushPlanned = false;
      if (this.#state === "open") this.#flush();
    });
  }

  /** Sends what waits, as far as the bounds allow. Each reply makes room for more. */
  #flush(): void {
    // The clock notices a freeze when it is read.
    const nowMs = this.#config.clock.nowMs();
    // Each session gets to send once, or a process that often stalls would only ever connect.
    if (this.#wasFrozen && this.#hasReplied && this.#sent.size === 0) {
      this.#end({ isRefusal: false }, true);
      return;
    }
    if (this.#cancelled.length > 0) {
      this.#socket.send(encodeClientMessage({ type: "cancel", ids: this.#cancelled }));
      this.#cancelled = [];
    }
    if (this.#taken.length > 0) {
      this.#socket.send(encodeClientMessage({ type: "taken", ids: this.#taken }));
      this.#taken = [];
    }
    let calls: Attempt[] = [];
    let messageBytes = 0;
    for (const attempt of this.#waiting.entries.keys()) {
      const bytes = callBytes(attempt);
      const { size } = this.#sent;
      if (size >= SESSION_CALLS_MAX || (size > 0 && this.#sentBytes + bytes > SENT_BYTES_MAX)) break;
      if (calls.length > 0 && messageBytes + bytes > MESSAGE_BYTES) {
        this.#socket.send(encodeClientMessage({ type: "calls", calls }));
        [calls, messageBytes] = [[], 0];
      }
      if (size === this.#watches.size) this.#heardAtMs = nowMs;
      this.#waiting.delete(attempt);
      attempt.id = this.#nextId++;
      attempt.wasSent = true;
      this.#sent.set(attempt.id, attempt);
      this.#sentBytes += bytes;
      calls.push(attempt);
      messageBytes += bytes;
    }
    if (calls.length > 0) this.#socket.send(encodeClientMessage({ type: "calls", calls }));
  }

  #handleMessage(bytes: Uint8Array): void {
    this.#heardAtMs = this.#config.clock.nowMs();
    try {
      for (const reply of decodeNodeMessage(bytes)) this.#handleReply(reply);
    } catch (cause) {
      if (!(cause instanceof WireError)) throw cause;
      this.#end({ isRefusal: false, cause });
    }
    this.#planFlush();
  }

  /** @throws {WireError} `malformed` when the client waits for no such reply. */
  #handleReply(reply: Reply): void {
    const attempt = this.#sent.get(reply.id);
    if (attempt === undefined) throw new WireError("malformed", "a reply belongs to no call");
    this.#hasReplied = true;
    if (reply.more) this.#watches.add(reply.id);
    else {
      this.#watches.delete(reply.id);
      this.#sent.delete(reply.id);
      this.#sentBytes -= callBytes(attempt);
    }
    attempt.take(reply);
  }

  /** Ends the session after a failure. The owner decides about the attempts that were not sent. */
  #end(end: SocketEnd, isStale = false): void {
    if (this.#state === "ended") return;
    this.close();
    const sent = [...this.#sent.entries.values()];
    const unsent = [...this.#waiting.entries.keys()];
    this.#sent.clear();
    this.#waiting.clear();
    this.#config.onEnd({ ...end, hasReplied: this.#hasReplied, unsent, isStale });
    for (const attempt of sent) {
      attempt.fail("unreachable", `the connection to ${attempt.origin} was lost`, { cause: end.cause });
    }
  }
}
