/** Generates load from a process of its own, and reads what it costs the servers. */
import { serve } from "../measure/worker.js";
import { cpuMs, diskBytes, type Target, watchResidentBytes } from "../servers/servers.js";
import { CLIENTS, type ClientName } from "./clients.js";
import type { LoadClient } from "./load-client.js";

/** Every answer starts the next operation, so the number in flight is constant. */
export interface Load {
  /** With "mixed", half of the operations are writes. */
  readonly operation: "put" | "get" | "mixed";
  readonly inFlight: number;
  /** The length of the measurement. */
  readonly ms: number;
  /** The measurement takes longer if there are fewer operations than this. Default 1. */
  readonly operations?: number;
  /** Each operation picks one of so many keys. */
  readonly keys: number;
  /**
   * The operations that begin in a second. One that begins late has waited since its time, so a
   * pause of the service counts for all of them. By default, as many as possible begin.
   */
  readonly perSecond?: number;
}

export interface LoadResult {
  readonly operations: number;
  readonly perSecond: number;
  /** CPU time of all servers for each operation. */
  readonly serverUs: number;
  /** CPU time of the load generator for each operation. */
  readonly clientUs: number;
  /** Bytes that one server writes to its disk for each operation. */
  readonly diskBytes: number;
  /** The most memory that one server has used. */
  readonly residentMb: number;
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly worstMs: number;
  /** Operations that failed and were sent again. */
  readonly failures: number;
}

const VALUE_BYTES = 100;
/** The load begins earlier than the measurement, so that all connections are open. */
const LEAD_MS = 150;
/** An operation that fails for longer ends the benchmark. */
const RETRY_MS_MAX = 120_000;
const PAUSE_MS = 50;
const BATCHES_IN_FLIGHT = 8;

let client: LoadClient | undefined;
let servers: readonly number[] = [];
let written = 0;

const functions = {
  connect(name: ClientName, target: Target, inFlight: number): void {
    client = CLIENTS[name](target, inFlight);
  },

  /** Says which processes the servers are. */
  watch(pids: readonly number[]): void {
    servers = pids;
  },

  /** Writes the keys from `first` on, in large transactions. */
  async fill(first: number, end: number): Promise<void> {
    let next = first;
    const writer = async (): Promise<void> => {
      while (next < end) {
        const from = next;
        next = Math.min(end, from + (client?.batchMax ?? 1));
        const records = Array.from({ length: next - from }, (_, index) => [keyOf(from + index), newValue()] as const);
        await retried((connected) => connected.putMany(records));
      }
    };
    await Promise.all(Array.from({ length: BATCHES_IN_FLIGHT }, writer));
  },

  async run({ operation, inFlight, ms, keys, perSecond, operations: least = 1 }: Load): Promise<LoadResult> {
    const latencies: number[] = [];
    let failures = 0;
    let isOver = false;
    let started = 0;
    const firstMs = performance.now();
    /** Waits until the next operation may begin. @returns when it should have begun. */
    const turn = async (): Promise<number> => {
      const order = started++;
      const dueMs = perSecond === undefined ? 0 : firstMs + (1000 * order) / perSecond;
      const earlyMs = dueMs - performance.now();
      if (earlyMs > 0) await sleep(earlyMs);
      return perSecond === undefined || earlyMs > 0 ? performance.now() : dueMs;
    };
    const caller = async (): Promise<void> => {
      while (!isOver) {
        const startMs = await turn();
        const key = keyOf(Math.floor(Math.random() * keys));
        const isRead = operation === "get" || (operation === "mixed" && Math.random() < 0.5);
        failures += await retried((connected) => (isRead ? connected.get(key) : connected.put(key, newValue())));
        latencies.push(performance.now() - startMs);
      }
    };
    const callers = Promise.all(Array.from({ length: inFlight }, caller));
    const wait = (forMs: number) => Promise.race([callers, sleep(forMs)]);
    if (perSecond === undefined) {
      while (latencies.length < inFlight) await wait(LEAD_MS);
      await wait(LEAD_MS);
      latencies.length = 0;
    }
    const residentBytes = watchResidentBytes(servers);
    const before = usage();
    await wait(ms);
    while (latencies.length < least) await wait(LEAD_MS);
    const [after, operations] = [usage(), latencies.length];
    isOver = true;
    await callers; // Their last operations count too, because the slowest one may be among them.
    const sorted = latencies.toSorted((a, b) => a - b);
    const at = (share: number): number => sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
    return {
      operations,
      perSecond: (1000 * operations) / (after.ms - before.ms),
      serverUs: (1000 * (after.serverMs - before.serverMs)) / operations,
      clientUs: (1000 * (after.clientMs - before.clientMs)) / operations,
      diskBytes: (after.diskBytes - before.diskBytes) / operations / servers.length,
      residentMb: residentBytes() / servers.length / 1e6,
      p50Ms: at(0.5),
      p99Ms: at(0.99),
      worstMs: at(1),
      failures,
    };
  },
};
export type LoadFunctions = typeof functions;

serve(functions, () => client?.close());

function usage() {
  const { user, system } = process.cpuUsage();
  return {
    ms: performance.now(),
    serverMs: cpuMs(servers),
    clientMs: (user + system) / 1000,
    diskBytes: diskBytes(servers),
  };
}

/** @returns how often it failed. An election, for example, stops a service for a while. */
async function retried(work: (client: LoadClient) => Promise<unknown>): Promise<number> {
  if (client === undefined) throw new Error("connect comes first");
  const endMs = performance.now() + RETRY_MS_MAX;
  for (let failures = 0; ; failures++) {
    try {
      await work(client);
      return failures;
    } catch (error) {
      if (performance.now() > endMs) throw error;
      await sleep(PAUSE_MS);
    }
  }
}

function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function keyOf(index: number): string {
  return `key-${String(index).padStart(7, "0")}`;
}

/** No two values are equal, so that no server can skip a write. */
function newValue(): string {
  return String(++written).padStart(VALUE_BYTES, "v");
}
