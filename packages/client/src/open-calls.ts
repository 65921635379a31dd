/** Bounds the calls that a client has at the same time, wherever they wait. */
import { ClientError } from "./errors.js";

/** The most calls at the same time, and the most bytes in their bodies. */
export const CALLS_MAX = 16_384;
export const CALLS_BYTES_MAX = 64 * 1024 * 1024;

export class OpenCalls {
  #count = 0;
  #bytes = 0;

  /** @throws {ClientError} `overloaded`. Otherwise call `leave` later. */
  enter(bodyBytes: number): void {
    if (this.#count >= CALLS_MAX || this.#bytes + bodyBytes > CALLS_BYTES_MAX) {
      const message = "this client has too many calls under way. Wait for some of them";
      throw new ClientError("overloaded", message, { retryable: true });
    }
    this.#count += 1;
    this.#bytes += bodyBytes;
  }

  leave(bodyBytes: number): void {
    this.#count -= 1;
    this.#bytes -= bodyBytes;
  }
}
