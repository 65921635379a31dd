/** What a program sees of a connection. `session.ts` implements it. */
import type { ConnectionError } from "./errors.js";
import type { Message } from "./inbox.js";
import type { Peer } from "./peer.js";

/**
 * A connection to one other program. It outlives the TCP connections that carry it. Each message
 * arrives once and in order, or the connection fails with a `ConnectionError`. From then on `send`,
 * `flush` and `close` reject with that error.
 *
 * `for await (const message of connection)` calls `receive` until the peer closes.
 */
export interface Connection extends AsyncIterable<Message> {
  /** Its `name` stays. The other fields follow the peer's renewed certificates. */
  readonly peer: Peer;
  /**
   * Sends an encrypted message. It resolves when there is room for the message, which has not
   * arrived by then. Await it, so that a slow peer slows this program down.
   * @param data - At most `MESSAGE_BYTES_MAX` bytes. They are copied. Text is sent as UTF-8.
   */
  send(data: string | Uint8Array): Promise<void>;
  /**
   * Sends an encrypted header with a bulk that is only authenticated. Anyone on the path can read
   * the bulk. Nobody can change it, or move it to another header.
   * @param bulk - It is not copied. Leave it unchanged until `flush` or `close` has resolved.
   */
  sendBulk(header: string | Uint8Array, bulk: Uint8Array): Promise<void>;
  /**
   * Takes the next message. After a failure, it first returns the messages that had arrived.
   * @returns Undefined when the connection is closed and no message is left.
   */
  receive(): Promise<Message | undefined>;
  /** Resolves when all messages so far have arrived in the memory of the peer's process. */
  flush(): Promise<void>;
  /**
   * Flushes, and ends the connection in both directions. The peer can send nothing once it learns
   * of this, so wait for its answers first.
   */
  close(): Promise<void>;
  /** Gives up the connection at once. Both ends get the error `aborted`. */
  abort(): void;
}

/**
 * - `interrupted`: the TCP connection is broken. Messages wait until `reconnected`.
 * - `rekeyed`: new keys are in use.
 * - `failed`: the connection has ended with an error.
 * - `turned-away`: a listener has ended a TCP connection that had not become part of a connection.
 * - `renewed`: this program has taken new credentials. Here `peer` describes this program.
 * - `not-renewed`: new credentials cannot be used, or do not work with `peer`.
 * - `expiring`: the certificate of `peer`, or an authority, ends soon.
 *
 * The last two repeat daily, and are also warnings of the process. Their `peer` may be this
 * program.
 */
export type ConnectionEvent =
  | { readonly type: "reconnected" | "rekeyed" | "renewed"; readonly peer: Peer }
  | {
      readonly type: "interrupted" | "failed" | "not-renewed" | "expiring";
      readonly peer: Peer;
      readonly error: ConnectionError;
    }
  | { readonly type: "turned-away"; readonly address: string; readonly error: ConnectionError };
