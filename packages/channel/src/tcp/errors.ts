/** The one class of errors that `connect`, `listen` and their connections report. */

/**
 * - `bad-credentials`: this program's own key, certificate or authority cannot be used.
 * - `expiring`: a certificate ends soon, or has ended. This code appears only in warnings.
 * - `cannot-listen`: the address is in use, is not allowed, or does not belong to this machine.
 * - `unreachable`: `connect` got no connection in time.
 * - `untrusted`: this program refuses the certificate of the other one.
 * - `refused`: the other program refuses this one's certificate.
 * - `incompatible`: the other program speaks another protocol, or another version of this one. Or
 *   it lacks ML-KEM.
 * - `busy`: the listener has too many connections, or too many strangers.
 * - `interrupted`: one TCP connection was cut, was silent, or carried changed bytes. This code
 *   appears only in events and as a `cause`, because the connection is made again.
 * - `lost`: the connection could not be made again in time.
 * - `peer-restarted`: the other program no longer knows this connection. Call `connect` again.
 * - `stalled`: the other program has taken no message for too long.
 * - `aborted`: one of the two programs has given up the connection.
 * - `closed`: one of the two programs has called `close`, so the message was not sent.
 * - `queue-full`: too many calls of `send` wait, so the message was not sent.
 * - `bulk-changed`: this program has changed the bytes of a bulk before they had arrived.
 */
export type ConnectionErrorCode =
  | "bad-credentials"
  | "expiring"
  | "cannot-listen"
  | "unreachable"
  | "untrusted"
  | "refused"
  | "incompatible"
  | "busy"
  | "interrupted"
  | "lost"
  | "peer-restarted"
  | "stalled"
  | "aborted"
  | "closed"
  | "queue-full"
  | "bulk-changed";

/** The message says what happened, and what to do. */
export class ConnectionError extends Error {
  override readonly name = "ConnectionError";
  readonly code: ConnectionErrorCode;
  /**
   * How many messages may not have arrived when the connection failed. They are the last ones whose
   * `send` has resolved. All earlier ones have arrived, and none whose `send` has rejected.
   */
  readonly unconfirmed: number;

  constructor(code: ConnectionErrorCode, message: string, options?: ErrorOptions & { readonly unconfirmed?: number }) {
    super(message, options);
    this.code = code;
    this.unconfirmed = options?.unconfirmed ?? 0;
  }
}

/** Thrown where a frame breaks a rule. It ends the TCP connection that carried the frame. */
export function interrupted(what: string): ConnectionError {
  return new ConnectionError("interrupted", what);
}
