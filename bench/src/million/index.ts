/**
 * The life of a service with a million keys: they are loaded, a node restarts, another one joins,
 * and then clients read and write for an hour.
 */
import { type LoadResult, measureLoad, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import type { Pauses } from "../measure/pauses.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { directoryBytes, openDescriptors } from "../servers/servers.js";

/** The number of points in each chart. */
const SAMPLES = 120;
const IN_FLIGHT = 64;
const MS_PER_MINUTE = 60_000;

export interface MillionOptions {
  readonly keys: number;
  /** How long the service is under mixed load. */
  readonly minutes: number;
  readonly perSecond: number;
}

export interface Sample {
  readonly p50Ms: number;
  readonly p99Ms: number;
  readonly worstMs: number;
  /** What one node uses. */
  readonly memoryMb: number;
  /** What one node uses. */
  readonly diskMb: number;
  /** The files and connections that one node has open. */
  readonly descriptors: number;
}

/** The pauses are those of the primary's main thread. */
export interface Life extends MillionOptions, Partial<Pauses> {
  readonly loadS: number;
  readonly restartS: number;
  readonly joinS: number;
  readonly operations: number;
  readonly failures: number;
  /** Snapshots that the primary wrote under mixed load. */
  readonly snapshots: number;
  readonly samples: readonly Sample[];
}

/** @param tell - Reports progress. */
export function runMillion(options: MillionOptions, tell: (text: string) => void): Promise<Life> {
  const { keys, minutes, perSecond } = options;
  return withDirectory(async (dir) => {
    const servers = await startSealane(dir);
    const timed = async (what: string, work: () => Promise<unknown>): Promise<number> => {
      const startMs = performance.now();
      await work();
      const seconds = (performance.now() - startMs) / 1000;
      tell(`${what} took ${seconds.toFixed(1)} s`);
      return seconds;
    };
    try {
      const generator = await startGenerator(servers.target);
      const loadS = await timed(`loading ${keys.toLocaleString("en")} keys`, () => generator.fill(0, keys));
      const restartS = await timed("restarting a node", () => servers.restart(1));
      const joinS = await timed("joining", () => servers.join());
      const primary = servers.nodes[await servers.primary()]?.worker;
      await primary?.call("watchPauses");

      const samples: Sample[] = [];
      const snapshots = new Set<number>();
      let [operations, failures] = [0, 0];
      const load = {
        operation: "mixed",
        inFlight: IN_FLIGHT,
        keys,
        valueBytes: 100,
        perSecond,
        ms: (minutes * MS_PER_MINUTE) / SAMPLES,
      } as const;
      for (let sample = 0; sample < SAMPLES; sample++) {
        const result = await measureLoad(generator, servers.pids, load);
        operations += result.operations;
        failures += result.failures;
        if (primary) snapshots.add((await primary.call("progress")).lastSnapshot);
        samples.push(await sampleOf(result, servers));
        if ((sample + 1) % (SAMPLES / 10) === 0) tell(`${(100 * (sample + 1)) / SAMPLES} % of the mixed load`);
      }
      await generator.stop();
      const times = { loadS, restartS, joinS };
      const pauses = await primary?.call("endPauses");
      return { ...options, ...times, operations, failures, samples, ...pauses, snapshots: snapshots.size - 1 };
    } finally {
      await servers.stop();
    }
  });
}

async function sampleOf({ p50Ms, p99Ms, worstMs, residentMb }: LoadResult, servers: SealaneServers): Promise<Sample> {
  const sizes = await Promise.all(servers.nodes.map(({ dataDir }) => directoryBytes(dataDir)));
  const diskMb = sizes.reduce((sum, bytes) => sum + bytes, 0) / sizes.length / 1e6;
  const descriptors = openDescriptors(servers.pids) / servers.pids.length;
  return { p50Ms, p99Ms, worstMs, memoryMb: residentMb, diskMb, descriptors };
}
