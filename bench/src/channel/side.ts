/** One side of one contestant, in a process of its own. It reports what its work costs. */
import type { Address, Endpoint, Handlers, Link, Role, Shaker } from "../contestants/contestant.js";
import type { Identity } from "../contestants/identity.js";
import { CONTESTANTS, type ContestantName } from "../contestants/index.js";
import { type CpuTimer, startCpu } from "../measure/cpu.js";
import { serve } from "../measure/worker.js";
import { Caller, echoHandlers, Outbox, type RoundTrips, Sink, Source, type StreamShape } from "./traffic.js";
import { TurnWatch } from "./turn-watch.js";

let endpoint: Endpoint | undefined;
let shaker: Shaker | undefined;
let links: readonly Link[] = [];
let cpu: CpuTimer = startCpu();
let echoes: Outbox | undefined;
let mode: "stream" | "echo" | "call" = "stream";
const sources: Source[] = [];
const sink = new Sink(() => links[0]);
const caller = new Caller();
const echo = echoHandlers(() => echoes);
const watch = new TurnWatch();

/** All times are in µs. */
const functions = {
  /** @returns the port. */
  async open(contestant: ContestantName, identity: Identity, role: Role): Promise<number> {
    endpoint = await CONTESTANTS[contestant].open(identity, role);
    return endpoint.port;
  },
  async connect(peers: readonly Address[]): Promise<void> {
    links = (await endpoint?.connect(peers, handlersOf)) ?? [];
  },
  /** The sink starts to count CPU time and receives a stream. */
  take(shape: StreamShape): void {
    mode = "stream";
    sink.expect(shape);
    cpu = startCpu();
  },
  /** @returns the CPU time until every sink has credited everything. */
  async stream(shape: StreamShape): Promise<number> {
    const spent = startCpu();
    await Promise.all(links.map((link, peer) => sources[peer]?.send(link, shape)));
    return spent();
  },
  /** The sink starts to count CPU time and sends back every item. */
  echo(flush: RoundTrips["flush"]): void {
    mode = "echo";
    echoes = links[0] && new Outbox(links[0], flush);
    cpu = startCpu();
  },
  /** @returns the CPU time. */
  async roundTrips(roundTrips: RoundTrips): Promise<number> {
    mode = "call";
    const spent = startCpu();
    const [link] = links;
    if (link !== undefined) await caller.run(link, roundTrips);
    return spent();
  },
  /** @returns the port. */
  async openShaker(contestant: ContestantName, identity: Identity, role: Role): Promise<number> {
    shaker = await CONTESTANTS[contestant].openShaker(identity, role);
    return shaker.port;
  },
  startCpu(): void {
    cpu = startCpu();
  },
  /** @returns the CPU time since the side began to count. */
  cpu: () => cpu(),
  /** @returns the CPU time of `count` handshakes, one after another. */
  async shake(peer: Address, count: number): Promise<number> {
    const spent = startCpu();
    for (let done = 0; done < count; done++) await shaker?.shake(peer);
    return spent();
  },
  /** Starts to watch for long turns of the event loop. */
  watch: () => watch.start(),
  /** @returns the longest turn since then. */
  longestTurn: () => watch.stop(),
};
export type SideFunctions = typeof functions;

serve(functions, async () => {
  await endpoint?.close();
  await shaker?.close();
});

function handlersOf(peer: number): Handlers {
  const source = new Source();
  sources[peer] = source;
  return {
    onItem: (bytes, at, length) => {
      if (mode === "stream") sink.take(length);
      else if (mode === "echo") echo(bytes, at, length);
      else caller.handleAnswer(length);
    },
    onCredit: () => source.handleCredit(),
  };
}
