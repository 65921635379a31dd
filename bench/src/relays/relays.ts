/** The relays between the servers of one service. All of them run in one process. */
import { freePorts } from "@sealane/node/testing";
import { Worker } from "../measure/worker.js";
import type { RelayFunctions } from "./relay-process.js";

export class Relays {
  readonly #worker = new Worker<RelayFunctions>(new URL("relay-process.js", import.meta.url));
  readonly #delayMs: number;

  /** @param delayMs - How long a byte takes in each direction. */
  constructor(delayMs: number) {
    this.#delayMs = delayMs;
  }

  /** @returns the port at which the other servers must reach this port of a server. */
  async before(server: number, port: number): Promise<number> {
    const [from = 0] = await freePorts(1);
    await this.#worker.call("open", server, from, port, this.#delayMs);
    return from;
  }

  /** Call this as soon as a server has a new process, so that its own connections count for it. */
  assign(server: number, pid: number): Promise<void> {
    return this.#worker.call("assign", server, pid);
  }

  /** @returns how many bytes a server has got from the others so far. */
  received(server: number): Promise<number> {
    return this.#worker.call("received", server);
  }

  stop(): Promise<void> {
    return this.#worker.stop();
  }
}
