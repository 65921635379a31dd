/**
 * One source and its sinks, each in a process of its own. They connect once and stay connected for
 * all rounds.
 */
import type { Address } from "../contestants/contestant.js";
import type { Identity } from "../contestants/identity.js";
import type { ContestantName } from "../contestants/index.js";
import { Worker } from "../measure/worker.js";
import type { SideFunctions } from "./side.js";
import { planOf, type RoundTrips, type StreamShape } from "./traffic.js";

const BYTES_PER_GB = 1e9;
const US_PER_S = 1e6;

type Side = Worker<SideFunctions>;

export class Pair {
  readonly contestant: ContestantName;
  readonly #source: Side;
  readonly #sinks: readonly Side[];

  private constructor(contestant: ContestantName, source: Side, sinks: readonly Side[]) {
    this.contestant = contestant;
    this.#source = source;
    this.#sinks = sinks;
  }

  /** @param identities - The identity of the source, then one for every sink. */
  static async open(contestant: ContestantName, identities: readonly Identity[]): Promise<Pair> {
    const [first, ...others] = identities;
    if (first === undefined) throw new RangeError("a pair needs identities");
    const source = startSide();
    const sinks = others.map(() => startSide());
    const addressOf = async (side: Side, identity: Identity, role: "source" | "sink"): Promise<Address> => ({
      id: identity.id,
      port: await side.call("open", contestant, identity, role),
    });
    const at = await addressOf(source, first, "source");
    const peers: Address[] = [];
    for (const [index, sink] of sinks.entries()) {
      const identity = others[index];
      if (identity !== undefined) peers.push(await addressOf(sink, identity, "sink"));
    }
    const connecting = [source.call("connect", peers)];
    for (const sink of sinks) connecting.push(sink.call("connect", [at]));
    await Promise.all(connecting);
    return new Pair(contestant, source, sinks);
  }

  /** @returns CPU seconds of all sides for each GB delivered. */
  async stream(shape: StreamShape): Promise<number> {
    for (const sink of this.#sinks) await sink.call("take", shape);
    const spentUs = (await this.#source.call("stream", shape)) + (await this.#sinkCpu());
    const { batches, batchBytes } = planOf(shape);
    return spentUs / US_PER_S / ((batches * batchBytes * this.#sinks.length) / BYTES_PER_GB);
  }

  /** @returns CPU µs of both sides for each round trip. */
  async roundTrips(roundTrips: RoundTrips): Promise<number> {
    for (const sink of this.#sinks) await sink.call("echo", roundTrips.flush);
    return ((await this.#source.call("roundTrips", roundTrips)) + (await this.#sinkCpu())) / roundTrips.count;
  }

  async close(): Promise<void> {
    await Promise.all([this.#source.stop(), ...this.#sinks.map((sink) => sink.stop())]);
  }

  async #sinkCpu(): Promise<number> {
    let spentUs = 0;
    for (const sink of this.#sinks) spentUs += await sink.call("cpu");
    return spentUs;
  }
}

/** Two processes for the handshakes of a contestant: one dials, the other answers. */
export class ShakerPair {
  readonly contestant: ContestantName;
  readonly #answerer: Side;
  readonly #dialler: Side;
  readonly #at: Address;

  private constructor(contestant: ContestantName, answerer: Side, dialler: Side, at: Address) {
    this.contestant = contestant;
    this.#answerer = answerer;
    this.#dialler = dialler;
    this.#at = at;
  }

  static async open(contestant: ContestantName, [first, second]: readonly Identity[]): Promise<ShakerPair> {
    if (first === undefined || second === undefined) throw new RangeError("two sides need two identities");
    const [answerer, dialler] = [startSide(), startSide()];
    const port = await answerer.call("openShaker", contestant, first, "source");
    await dialler.call("openShaker", contestant, second, "sink");
    return new ShakerPair(contestant, answerer, dialler, { id: first.id, port });
  }

  /** @returns CPU ms of both sides for each handshake. */
  async shake(count: number): Promise<number> {
    await this.#answerer.call("startCpu");
    const dialled = await this.#dialler.call("shake", this.#at, count);
    return (dialled + (await this.#answerer.call("cpu"))) / count / 1000;
  }

  /** @returns the longest turn of either event loop during one handshake, in ms. */
  async longestTurn(): Promise<number> {
    const sides = [this.#answerer, this.#dialler];
    for (const side of sides) await side.call("watch");
    await this.#dialler.call("shake", this.#at, 1);
    let longestUs = 0;
    for (const side of sides) longestUs = Math.max(longestUs, await side.call("longestTurn"));
    return longestUs / 1000;
  }

  async close(): Promise<void> {
    await Promise.all([this.#answerer.stop(), this.#dialler.stop()]);
  }
}

function startSide(): Side {
  return new Worker(new URL("side.js", import.meta.url));
}
