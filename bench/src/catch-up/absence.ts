/** One backup of three servers stays away for a while. The relays count what it costs. */
import { connect } from "node:net";
import type { Relays } from "../relays/relays.js";
import { HOST, NODES, poll, type Servers, untilIdle } from "../servers/servers.js";

export const BYTES_PER_MIB = 1024 * 1024;
/** The times of a return are exact to about this many ms. */
const LOOK_MS = 10;

export class Absence {
  readonly primary: number;
  readonly late: number;
  /** The backup that stays. What it gets is the measure of what the late one needs. */
  readonly other: number;
  readonly #servers: Servers;
  readonly #relays: Relays;
  #before = { late: 0, other: 0 };
  #mark = "";

  private constructor(servers: Servers, relays: Relays, primary: number) {
    this.#servers = servers;
    this.#relays = relays;
    this.primary = primary;
    this.late = (primary + 1) % NODES;
    this.other = (primary + 2) % NODES;
  }

  /** Stops a backup in order, when it has everything. */
  static async begin(servers: Servers, relays: Relays): Promise<Absence> {
    const absence = new Absence(servers, relays, await servers.primary());
    const { late, other } = absence;
    await absence.#untilMarked("before", [late, other]);
    await servers.leave(late);
    absence.#before = { late: await relays.received(late), other: await relays.received(other) };
    return absence;
  }

  /** @returns the bytes that each backup has got since the late one left. */
  async received(): Promise<{ readonly late: number; readonly other: number }> {
    return {
      late: (await this.#relays.received(this.late)) - this.#before.late,
      other: (await this.#relays.received(this.other)) - this.#before.other,
    };
  }

  /** Writes the last value that the late backup misses. @returns how many bytes it has missed. */
  async close(): Promise<number> {
    await this.#untilMarked("after", [this.other]);
    return (await this.received()).other;
  }

  /** Starts the late backup. @returns when its process began, and when its port first answered. */
  async end(): Promise<{ readonly startMs: number; readonly listensMs: number }> {
    const startMs = performance.now();
    const port = this.#servers.peerPort(this.late);
    const listening = poll("a server that listens", () => timeOfAnswer(port), LOOK_MS);
    const [listensMs] = await Promise.all([listening, this.#servers.comeBack(this.late)]);
    return { startMs, listensMs };
  }

  /** Waits until the late backup has applied the value of `close`. @returns that time. */
  untilLevel(): Promise<number> {
    const look = async () => ((await this.#servers.hasMark(this.late, this.#mark)) ? performance.now() : undefined);
    return poll("the late backup", look, LOOK_MS);
  }

  /** Waits until nothing more comes for the late backup. The writes must have ended. */
  async untilSettled(): Promise<void> {
    await this.#untilMarked("settled", [this.late, this.other]);
    await this.#servers.untilWhole(this.late);
    await untilIdle(this.#servers.pids);
  }

  async #untilMarked(value: string, servers: readonly number[]): Promise<void> {
    const mark = `${value}-${Math.round(performance.now())}`;
    await this.#servers.mark(mark);
    this.#mark = mark;
    for (const index of servers)
      await poll("a backup", async () => (await this.#servers.hasMark(index, mark)) || undefined);
  }
}

function timeOfAnswer(port: number): Promise<number | undefined> {
  return new Promise((resolve) => {
    const socket = connect({ host: HOST, port }, () => {
      resolve(performance.now());
      socket.destroy();
    });
    socket.on("error", () => resolve(undefined));
  });
}
