/**
 * One end of a connection (docs/spec/connection.md §4 and §5). It joins an outbox and an inbox to
 * the current link, keeps the deadlines, and decides when the connection has ended.
 */
import { utf8 } from "@sealane/wire";
import type { Connection } from "./connection.js";
import { ConnectionError, type ConnectionErrorCode, interrupted } from "./errors.js";
import { Fallback } from "./fallback.js";
import { type Frame, MESSAGE_BYTES_MAX, type Progress, WINDOW_BYTES } from "./frames.js";
import { Inbox, type Message } from "./inbox.js";
import type { Link } from "./link.js";
import { Outbox, type Part } from "./outbox.js";
import { type Holder, type Peer, quoted } from "./peer.js";
import type { Settings } from "./settings.js";

/** A receiver reports this much room without waiting for its tick. */
const ACK_AFTER_BYTES = WINDOW_BYTES / 4;
const EMPTY = new Uint8Array(0);

export interface SessionOwner {
  /** The link is broken. The end that has dialled makes a new one. */
  handleInterrupted(): void;
  handleEnded(): void;
}

export class Session implements Connection {
  peer: Peer;
  readonly fallback = new Fallback();
  readonly #settings: Settings;
  readonly #owner: SessionOwner;
  readonly #outbox = new Outbox((parts) => this.#transmit(parts));
  readonly #inbox = new Inbox(() => this.#handleTaken());
  #link: Link | undefined;
  #isNew = true;
  #reportedTaken = 0;
  #isClosing = false;
  /** Set if the peer's close has overtaken messages that waited for the window. */
  #unsent: ConnectionError | undefined;
  #ending: ConnectionError | "closed" | undefined;
  #resolveEnded = (): void => undefined;
  readonly #ended = new Promise<void>((resolve) => {
    this.#resolveEnded = resolve;
  });
  /** Runs while there is no link. */
  #outage: NodeJS.Timeout | undefined;
  #lastFault: ConnectionError | undefined;
  /** Runs while a call of the program waits for the peer. */
  #stall: NodeJS.Timeout | undefined;

  constructor(settings: Settings, peer: Peer, owner: SessionOwner) {
    this.peer = peer;
    this.#settings = settings;
    this.#owner = owner;
  }

  get progress(): Progress {
    return this.#inbox.progress;
  }

  send(data: string | Uint8Array): Promise<void> {
    return this.sendBulk(data, EMPTY);
  }

  async sendBulk(header: string | Uint8Array, bulk: Uint8Array): Promise<void> {
    const data = typeof header === "string" ? utf8(header) : header;
    if (!(data instanceof Uint8Array && bulk instanceof Uint8Array)) {
      throw new TypeError("A message must be a string or a Uint8Array, and a bulk must be a Uint8Array.");
    }
    const bytes = data.length + bulk.length;
    if (bytes > MESSAGE_BYTES_MAX) {
      throw new RangeError(`A message has ${bytes} bytes, but at most ${MESSAGE_BYTES_MAX} fit. Send it in parts.`);
    }
    if (this.#ending instanceof ConnectionError) throw this.#ending;
    if (this.#isClosing) throw this.#closedError();
    if (!this.#outbox.hasRoom(bytes)) {
      throw new ConnectionError("queue-full", "Too many messages wait, so this one was not sent. Await each `send`.");
    }
    const accepted = this.#outbox.add(data, bulk);
    this.#watchStall();
    await accepted;
  }

  receive(): Promise<Message | undefined> {
    return this.#inbox.next();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Message, void> {
    for (let message = await this.receive(); message !== undefined; message = await this.receive()) yield message;
  }

  async flush(): Promise<void> {
    if (this.#ending instanceof ConnectionError) throw this.#ending;
    const confirmed = this.#outbox.flush();
    this.#ask();
    this.#watchStall();
    await confirmed;
  }

  async close(): Promise<void> {
    this.#beginClose();
    await this.#ended;
    if (this.#ending instanceof ConnectionError) throw this.#ending;
    if (this.#unsent !== undefined) throw this.#unsent;
  }

  abort(): void {
    this.fail("aborted", `This program has aborted the connection to ${quoted(this.peer.name)}.`);
  }

  /** Whether a certificate is that of this connection's peer. Its key may be a new one. */
  isWith({ names }: Holder): boolean {
    return names.includes(this.peer.name);
  }

  /**
   * Whether a link with this claim can continue the connection. A link with an outdated claim
   * cannot.
   */
  canResume(progress: Progress): boolean {
    return this.#outbox.isPossible(progress);
  }

  /** Continues on a new link, after what the peer says it has. `canResume` must allow that. */
  attach(link: Link, { peer }: Holder, progress: Progress & { readonly tickMs: number }): void {
    this.#link?.destroy();
    this.#link = undefined;
    clearTimeout(this.#outage);
    this.#inbox.dropPartial();
    if (this.#outbox.handleProgress(progress)) this.#stall?.refresh();
    this.#link = link;
    if (peer.fingerprint !== this.peer.fingerprint || peer.hosts.join() !== this.peer.hosts.join()) {
      this.peer = { ...peer, name: this.peer.name };
    }
    const warning = this.fallback.handleAttached(link.own, this.peer);
    if (warning !== undefined) this.#settings.keeper.warn("not-renewed", this.peer, warning);
    link.agreeOnTicks(progress.tickMs);
    link.owner = {
      handleFrame: (frame, bulk) => this.#handleFrame(frame, bulk),
      handleTick: () => this.#acknowledge(),
      handleRekeyed: () => this.#settings.notify({ type: "rekeyed", peer: this.peer }),
      handleDown: (error) => this.#handleDown(error),
    };
    const parts = this.#outbox.unconfirmedParts();
    if (parts === undefined) {
      this.fail("bulk-changed", "A bulk was changed before it had arrived. Await `flush` before you reuse its memory.");
      return;
    }
    if (!this.#isNew) this.#settings.notify({ type: "reconnected", peer: this.peer });
    this.#isNew = false;
    this.#transmit(parts);
    this.#ask();
    this.#settle();
  }

  /**
   * Remembers why an attempt to reconnect has failed, so that the error can name it if all attempts
   * fail.
   */
  noteFault(error: ConnectionError): void {
    this.#lastFault = error;
  }

  /** The peer has refused the credentials of a new link. */
  noteRefusal({ own }: Link, error: ConnectionError): void {
    if (this.#link !== undefined) return;
    this.#lastFault = error;
    this.fallback.handleRefusal(own, error);
  }

  fail(code: ConnectionErrorCode, message: string, cause?: ConnectionError): void {
    if (this.#ending !== undefined) return;
    const { unconfirmed } = this.#outbox;
    // The peer has closed and has every message. Only the final confirmation of the close is
    // missing.
    if (this.#inbox.isClosed && unconfirmed === 0) {
      this.#end("closed");
      return;
    }
    const which = unconfirmed === 1 ? "The last message" : `The last ${unconfirmed} messages`;
    const loss = unconfirmed === 0 ? "" : ` ${which} may not have arrived.`;
    const error = new ConnectionError(code, message + loss, { unconfirmed, ...(cause && { cause }) });
    this.#link?.send({ kind: "abort" });
    this.#end(error);
    this.#settings.notify({ type: "failed", peer: this.peer, error });
  }

  #handleFrame(frame: Frame, bulk: Uint8Array): void {
    switch (frame.kind) {
      case "piece":
        this.#inbox.handlePiece(frame, bulk);
        break;
      case "ask":
        this.#acknowledge();
        break;
      case "ack":
        if (this.#outbox.handleProgress(frame)) {
          this.#stall?.refresh();
          // More messages may have entered the window since this end last asked for a confirmation.
          this.#ask();
        }
        this.#settle();
        break;
      case "close":
        this.#inbox.handleClose();
        this.#acknowledge();
        if (this.#outbox.rejectWaiting(this.#closedError()) > 0) this.#unsent = this.#closedError();
        this.#beginClose();
        this.#settle();
        break;
      case "abort":
        this.fail("aborted", `${quoted(this.peer.name)} has aborted the connection.`);
        break;
      default:
        throw interrupted("the other program has greeted twice");
    }
  }

  #handleDown(error: ConnectionError): void {
    const { timeoutMs, notify } = this.#settings;
    this.#link = undefined;
    this.#lastFault = error;
    this.#outage = setTimeout(() => {
      const what = `The connection to ${quoted(this.peer.name)} broke, and did not come back within ${timeoutMs} ms`;
      this.fail("lost", withReason(what, this.#lastFault), this.#lastFault);
    }, timeoutMs);
    notify({ type: "interrupted", peer: this.peer, error });
    this.#owner.handleInterrupted();
  }

  #handleTaken(): void {
    if (this.progress.taken - this.#reportedTaken >= ACK_AFTER_BYTES) this.#acknowledge();
  }

  #transmit(parts: readonly Part[]): void {
    for (const { plaintext, bulk } of parts) this.#link?.send(plaintext, bulk);
  }

  #acknowledge(): void {
    const { progress } = this;
    this.#reportedTaken = progress.taken;
    this.#link?.send({ kind: "ack", ...progress });
  }

  #ask(): void {
    if (this.#outbox.isFlushing) this.#link?.send({ kind: "ask" });
  }

  #beginClose(): void {
    if (this.#isClosing || this.#ending !== undefined) return;
    this.#isClosing = true;
    this.#outbox.addClose();
    this.#watchStall();
  }

  #settle(): void {
    if (this.#inbox.isClosed && this.#outbox.isEmpty) this.#end("closed");
    else this.#watchStall();
  }

  #watchStall(): void {
    if (this.#ending === undefined && (this.#outbox.isAwaited || this.#isClosing)) {
      this.#stall ??= setTimeout(() => {
        const what = `${quoted(this.peer.name)} has taken no message for ${this.#settings.stallTimeoutMs} ms.`;
        this.fail("stalled", `${what} Let it read while it sends, or raise \`stallTimeoutMs\`.`);
      }, this.#settings.stallTimeoutMs);
    } else {
      clearTimeout(this.#stall);
      this.#stall = undefined;
    }
  }

  #end(ending: ConnectionError | "closed"): void {
    this.#ending = ending;
    clearTimeout(this.#outage);
    clearTimeout(this.#stall);
    this.#link?.close();
    this.#link = undefined;
    this.#outbox.end(ending === "closed" ? undefined : ending);
    this.#inbox.end(ending);
    this.#owner.handleEnded();
    this.#resolveEnded();
  }

  #closedError(): ConnectionError {
    const what = `The connection to ${quoted(this.peer.name)} is closed, so a message was not sent.`;
    return new ConnectionError("closed", `${what} Let the program that gets the last message call \`close\`.`);
  }
}

/** Ends a sentence with the reason why the last link has ended. */
export function withReason(what: string, fault: ConnectionError | undefined): string {
  if (fault !== undefined && fault.code !== "interrupted") return `${what}. ${fault.message}`;
  return `${what}: ${fault?.message ?? "nothing has answered"}. Check the network, and that the other program runs.`;
}
