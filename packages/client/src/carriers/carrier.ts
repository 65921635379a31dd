/**
 * What `Exchange` needs from a connection: something that carries one request to one node and
 * returns the reply. `Sessions` does so over WebSockets, and `FetchCarrier` with `fetch`.
 */
import type { Call, Headers, Reply } from "@sealane/wire/session";
import { ClientError, type ClientErrorCode } from "../errors.js";
import { type Deadline, Wait } from "../waits.js";
import type { Pushes, Source } from "./pushes.js";

/** A request, as the API of a node takes it. */
export interface Request {
  readonly method: string;
  /** Path and query. */
  readonly path: string;
  readonly headers: Headers;
  /** JSON as UTF-8. Empty without a body. */
  readonly body: Uint8Array;
  /** Takes the replies after the first one, if the request is a watch. */
  readonly pushes?: Pushes;
  /** Whether only the header with the node's last commit is wanted. */
  readonly asksForLastCommit?: boolean;
}

export interface Carrier {
  /**
   * Sends the request of an attempt to its node. It never throws. Later it calls `resolve` or
   * `fail` of the attempt.
   */
  carry(attempt: Attempt): void;
  /** Closes all connections at once. The attempts have ended before. */
  close(): void;
}

/** Whoever has an attempt in hand. */
export interface Holder {
  /** Nobody waits for the attempt any more. */
  giveUp(attempt: Attempt): void;
  /** The caller has processed one more reply of a watch. */
  confirm?(attempt: Attempt): void;
}

/**
 * One request on its way to one node. It is also the `Call` that a session encodes, so that each
 * request needs only one object.
 */
export class Attempt extends Wait<Reply> implements Call, Source {
  /** Set by the session that sends it. */
  id = 0;
  /** Whether the node may have got the request. */
  wasSent = false;
  readonly origin: string;
  readonly method: string;
  readonly path: string;
  readonly headers: Headers;
  readonly body: Uint8Array;
  readonly asksForLastCommit: boolean;
  readonly #pushes: Pushes | undefined;
  holder: Holder | undefined;

  constructor(
    origin: string,
    { method, path, headers, body, pushes, asksForLastCommit = false }: Request,
    deadline: Deadline,
  ) {
    super(deadline);
    this.origin = origin;
    this.method = method;
    this.path = path;
    this.headers = headers;
    this.body = body;
    this.asksForLastCommit = asksForLastCommit;
    this.#pushes = pushes;
  }

  /** Takes a reply. Only a watch gets several. @throws {WireError} `malformed` */
  take(reply: Reply): void {
    if (this.isOpen) {
      // A plain call can ask for a watch too. It takes one reply, so the node must stop.
      if (reply.more) this.#pushes ? this.#pushes.start(this) : this.giveUp();
      this.resolve(reply);
    } else if (reply.more) this.#pushes?.add(this, reply);
    else this.#pushes?.end(this);
  }

  confirm(): void {
    this.holder?.confirm?.(this);
  }

  stop(): void {
    this.giveUp();
  }

  override expire(): void {
    this.giveUp();
    this.fail("timeout", `${this.origin} did not answer in time`);
  }

  /** Ends the attempt without a reply. Another attempt may succeed, at this node or another. */
  fail(code: ClientErrorCode, message: string, { cause, retryable = true }: FailureDetails = {}): void {
    this.#pushes?.end(this);
    this.reject(new ClientError(code, message, { retryable, cause }));
  }

  protected override giveUp(): void {
    this.holder?.giveUp(this);
  }
}

interface FailureDetails {
  readonly cause?: unknown;
  readonly retryable?: boolean;
}
