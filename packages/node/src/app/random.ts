/**
 * Random values for handlers. They come from the node's source of randomness. So they are safe for
 * secrets, and a simulation repeats them from its seed.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { hex } from "@sealane/wire";

export class Random {
  readonly #suite: Pick<CryptoSuite, "randomBytes">;

  constructor(suite: Pick<CryptoSuite, "randomBytes">) {
    this.#suite = suite;
  }

  /** @param length - 0 to 65,536. */
  bytes(length: number): Uint8Array {
    return this.#suite.randomBytes(length);
  }

  /** A random UUID (RFC 9562 §5.4), for example as the id of a new record. */
  uuid(): string {
    const bytes = this.bytes(16);
    bytes[6] = 0x40 | ((bytes[6] ?? 0) & 0x0f); // version 4
    bytes[8] = 0x80 | ((bytes[8] ?? 0) & 0x3f); // the variant of RFC 9562
    return hex(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
  }

  /**
   * A whole number from 0 to `limit - 1`. All are equally likely, up to a difference of 2^-16.
   * @param limit - 1 to 2^32.
   */
  below(limit: number): number {
    if (!Number.isInteger(limit) || limit < 1 || limit > 2 ** 32) {
      throw new RangeError(`random.below takes a whole number from 1 to 2^32, not ${limit}`);
    }
    const [high = 0, ...low] = this.bytes(6);
    const value = low.reduce((sum, byte) => sum * 256 + byte, high);
    return value % limit;
  }
}
