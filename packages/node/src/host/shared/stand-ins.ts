/**
 * Lets nodes for several machines meet in one process. Each listens on a free loopback port that
 * stands in for its address. Ledgers, certificates and files have only the real addresses, and
 * nothing is sent there.
 */
import { type Address, formatAddress } from "@sealane/wire";

export const FREE_PORT: Address = { host: "127.0.0.1", port: 0 };

export class StandIns {
  readonly #ports = new Map<string, number>();

  /** Notes the loopback port that stands in for an address. */
  add(address: Address, port: number): void {
    this.#ports.set(formatAddress(address), port);
  }

  /** @throws {RangeError} for an address of no node. A node listens before others hear of it. */
  of(address: Address): Address {
    const port = this.#ports.get(formatAddress(address));
    if (port === undefined) throw new RangeError(`no node of this process has the address ${formatAddress(address)}`);
    return { ...FREE_PORT, port };
  }
}
