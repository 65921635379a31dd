/**
 * Why a transport could not start, or could not use an address. What happens on the network later
 * is an event, not an error.
 */
import { CodedError } from "@sealane/wire";

/**
 * - `address-in-use`: another process listens there. Stop it, or choose another port.
 * - `address-denied`: the operating system does not allow it. Usually the port is below 1024.
 * - `bad-address`: the address does not have the form `host:port`, or this machine does not have
 *   it.
 * - `listen-failed`: anything else. See `cause`.
 * - `id-in-use`: the in-memory network already has a transport with this id.
 */
export type TransportErrorCode = "address-in-use" | "address-denied" | "bad-address" | "listen-failed" | "id-in-use";

/** The message is a sentence for the operator. */
export class TransportError extends CodedError<TransportErrorCode> {
  override readonly name = "TransportError";
}
