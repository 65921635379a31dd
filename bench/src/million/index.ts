/**
 * The life of a service with a million keys: they are loaded, a node restarts, another one joins,
 * and then clients read and write for an hour. etcd does the same afterwards.
 */
import { join } from "node:path";
import type { LoadResult } from "../load/load-process.js";
import { withDirectory } from "../measure/directory.js";
import type { Pauses } from "../measure/pauses.js";
import { etcdVersion, startEtcd } from "../servers/etcd.js";
import { NODES, startGenerator } from "../servers/field.js";
import { startSealane } from "../servers/sealane.js";
import { directoryBytes, openDescriptors, type Servers } from "../servers/servers.js";

/** The number of points in each chart. */
const SAMPLES = 120;
const IN_FLIGHT = 64;
const MS_PER_MINUTE = 60_000;
/** As the API server of Kubernetes does. Otherwise etcd would keep every old value in its index. */
const ETCD_OPTIONS = { "auto-compaction-mode": "periodic", "auto-compaction-retention": "5m" };

export interface MillionOptions {
  readonly keys: number;
  /** How long each service is under mixed load. */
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

/** The pauses are those of the primary's main thread. etcd has no such thread. */
export interface Life extends Partial<Pauses> {
  readonly name: string;
  readonly loadS: number;
  readonly restartS: number;
  readonly joinS: number;
  readonly operations: number;
  readonly failures: number;
  /** Snapshots that the primary wrote under mixed load. */
  readonly snapshots?: number;
  readonly samples: readonly Sample[];
}

export interface MillionFigures extends MillionOptions {
  readonly lives: readonly Life[];
}

/**
 * Yields the figures after the life of each service, because the next one takes as long again.
 * @param tell - Reports progress.
 */
export async function* runMillion(
  options: MillionOptions,
  tell: (text: string) => void,
): AsyncGenerator<MillionFigures> {
  const lives = [await live("Sealane", options, tell)];
  yield { ...options, lives };
  if ((await etcdVersion()) === undefined) return;
  yield { ...options, lives: [...lives, await live("etcd", options, tell)] };
}

function live(
  name: "Sealane" | "etcd",
  { keys, minutes, perSecond }: MillionOptions,
  tell: (text: string) => void,
): Promise<Life> {
  return withDirectory(async (dir) => {
    const sealane = name === "Sealane" ? await startSealane(join(dir, name), NODES, "P-256") : undefined;
    const servers: Servers = sealane ?? (await startEtcd(join(dir, name), NODES, ETCD_OPTIONS));
    const timed = async (what: string, work: () => Promise<unknown>): Promise<number> => {
      const startMs = performance.now();
      await work();
      const seconds = (performance.now() - startMs) / 1000;
      tell(`${name}: ${what} took ${seconds.toFixed(1)} s`);
      return seconds;
    };
    try {
      const generator = await startGenerator(sealane ? "sealane" : "etcd over gRPC", servers, IN_FLIGHT);
      const loadS = await timed(`loading ${keys.toLocaleString("en")} keys`, () => generator.call("fill", 0, keys));
      const restartS = await timed("restarting a node", () => servers.restart());
      const joinS = await timed("joining", () => servers.join());
      await generator.call("watch", servers.pids);
      const primary = sealane?.nodes[0]?.worker;
      await primary?.call("watchPauses");

      const samples: Sample[] = [];
      const snapshots = new Set<number>();
      let [operations, failures] = [0, 0];
      const load = {
        operation: "mixed",
        inFlight: IN_FLIGHT,
        keys,
        perSecond,
        ms: (minutes * MS_PER_MINUTE) / SAMPLES,
      } as const;
      for (let sample = 0; sample < SAMPLES; sample++) {
        const result = await generator.call("run", load);
        operations += result.operations;
        failures += result.failures;
        if (primary) snapshots.add((await primary.call("progress")).lastSnapshot);
        samples.push(await sampleOf(result, servers));
        if ((sample + 1) % (SAMPLES / 10) === 0) tell(`${name}: ${(100 * (sample + 1)) / SAMPLES} % of the mixed load`);
      }
      await generator.stop();
      const times = { loadS, restartS, joinS };
      const life = { name, ...times, operations, failures, samples };
      if (primary === undefined) return life;
      return { ...life, ...(await primary.call("endPauses")), snapshots: snapshots.size - 1 };
    } finally {
      await servers.stop();
    }
  });
}

async function sampleOf({ p50Ms, p99Ms, worstMs, residentMb }: LoadResult, servers: Servers): Promise<Sample> {
  const sizes = await Promise.all(servers.dataDirs.map((directory) => directoryBytes(directory)));
  const diskMb = sizes.reduce((sum, bytes) => sum + bytes, 0) / sizes.length / 1e6;
  const descriptors = openDescriptors(servers.pids) / servers.pids.length;
  return { p50Ms, p99Ms, worstMs, memoryMb: residentMb, diskMb, descriptors };
}
