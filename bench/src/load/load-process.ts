/** Generates load with `@sealane/client` and its defaults. `generator.ts` describes the calls. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, connect } from "@sealane/client";
import { serve } from "../measure/worker.js";
import type { Target } from "../servers/servers.js";
import type { Load, Timings } from "./load.js";

const BATCH_MAX = 1_000;
/** It is the default bound of a transaction in etcd. */
const BATCH_KEYS = 128;
const BATCHES_IN_FLIGHT = 8;
const FILL_VALUE_BYTES = 100;
const RETRY_PAUSE_MS = 5;
/** An operation that fails for longer ends the benchmark. */
const RETRY_MS_MAX = 120_000;

let client: Client | undefined;
let gathering: Client | undefined;
let [written, failures, answered] = [0, 0, 0];
let isEnding = false;

const functions = {
  connect({ urls, ca }: Target): void {
    client?.close();
    gathering?.close();
    client = connect({ urls, serviceCertificate: ca });
    gathering = connect({ urls, serviceCertificate: ca, gather: true });
  },

  async fill(first: number, end: number, valueBytes = FILL_VALUE_BYTES): Promise<void> {
    let next = first;
    await together(BATCHES_IN_FLIGHT, async (service) => {
      while (next < end) {
        const from = next;
        next = Math.min(end, from + BATCH_MAX);
        const record = (_: unknown, index: number) => [keyOf(from + index), newValue(valueBytes)] as const;
        const records = Array.from({ length: next - from }, record);
        await retried(() => service.putMany(records));
      }
    });
  },

  async run({ operation, inFlight, ms, keys, valueBytes, perSecond, operations = 0, gather }: Load): Promise<Timings> {
    const each = operation === "batch" ? BATCH_KEYS : 1;
    [failures, isEnding] = [0, false];
    let begun = 0;
    const latencies: number[] = [];
    const firstMs = performance.now();
    await together(inFlight, async (plain) => {
      const service = (gather === true && gathering) || plain;
      while (!isEnding && (++begun * each <= operations || performance.now() - firstMs < ms)) {
        const startMs = perSecond === undefined ? performance.now() : await due(firstMs + (1000 * begun) / perSecond);
        const key = keyOf(Math.floor(Math.random() * keys));
        const isWrite = operation === "put" || (operation === "mixed" && Math.random() < 0.5);
        if (operation === "batch") await retried(() => service.putMany(batchOf(keys, valueBytes)));
        else await retried(() => (isWrite ? service.put(key, newValue(valueBytes)) : service.get(key)));
        latencies.push(performance.now() - startMs);
        answered += each;
      }
    });
    const tookMs = performance.now() - firstMs;
    const sorted = Float64Array.from(latencies).sort();
    const at = (share: number): number => sorted[Math.ceil(share * sorted.length) - 1] ?? 0;
    return { operations: each * sorted.length, ms: tookMs, failures, p50Ms: at(0.5), p99Ms: at(0.99), worstMs: at(1) };
  },

  /** @returns how many operations have ended in all runs so far. */
  answered: (): number => answered,

  /** Lets the current run end before its time. */
  end(): void {
    isEnding = true;
  },
};
export type LoadFunctions = typeof functions;

serve(functions, () => {
  client?.close();
  gathering?.close();
});

function together(count: number, work: (service: Client) => Promise<void>): Promise<unknown> {
  const service = client;
  if (service === undefined) throw new Error("connect comes first");
  return Promise.all(Array.from({ length: count }, () => work(service)));
}

/** Waits until an operation may begin. @returns the time from which its latency counts. */
async function due(dueMs: number): Promise<number> {
  const earlyMs = dueMs - performance.now();
  if (earlyMs <= 0) return dueMs;
  await sleep(earlyMs);
  return performance.now();
}

/** The client retries by itself. This matters only if a service stops for longer than it waits. */
async function retried(work: () => Promise<unknown>): Promise<unknown> {
  for (const endMs = performance.now() + RETRY_MS_MAX; ; failures++) {
    try {
      return await work();
    } catch (error) {
      if (performance.now() > endMs) throw error;
      await sleep(RETRY_PAUSE_MS);
    }
  }
}

/** The keys differ, and lie far apart. */
function batchOf(keys: number, valueBytes: number): (readonly [string, string])[] {
  const [first, step] = [Math.floor(Math.random() * keys), Math.floor(keys / BATCH_KEYS)];
  return Array.from({ length: BATCH_KEYS }, (_, index) => [keyOf((first + index * step) % keys), newValue(valueBytes)]);
}

function keyOf(index: number): string {
  return `key-${String(index).padStart(7, "0")}`;
}

/** No two values are equal, so that no server can skip a write. */
function newValue(bytes: number): string {
  return String(++written).padStart(bytes, "v");
}
