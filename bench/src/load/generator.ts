/**
 * Load generators. Each is a process that uses the client of its service: `load-process.ts` for
 * Sealane, and `etcd-load/main.go` for etcd. They must do the same, so change both together.
 */
import { Worker } from "../measure/worker.js";
import { cpuMs, type Target, watchResidentBytes } from "../servers/servers.js";
import type { Load, Timings } from "./load.js";
import type { LoadFunctions } from "./load-process.js";

export interface LoadResult extends Timings {
  readonly perSecond: number;
  /** CPU time of all servers for each operation. */
  readonly serverUs: number;
  /** CPU time of the load generator for each operation. */
  readonly clientUs: number;
  /** The peak memory of a server, as the mean of all servers. */
  readonly residentMb: number;
}

export interface Generator {
  readonly pid: number;
  /** Replaces the client. */
  connect(target: Target): Promise<unknown>;
  /** Writes the keys from `first` on, in large transactions. */
  fill(first: number, end: number): Promise<unknown>;
  /** A write ends when it is durable on a majority, and a read is linearizable. */
  run(load: Load): Promise<Timings>;
  end?(): Promise<void>;
  stop(): Promise<void>;
}

/** Only Sealane's generator takes calls during a run. */
export interface SealaneGenerator extends Generator {
  fill(first: number, end: number, valueBytes?: number): Promise<unknown>;
  /** @returns how many operations have ended in all runs so far. */
  answered(): Promise<number>;
  /** Lets the current run end before its time. */
  end(): Promise<void>;
}

export async function startGenerator(target: Target): Promise<SealaneGenerator> {
  const worker = new Worker<LoadFunctions>(new URL("load-process.js", import.meta.url));
  await worker.call("connect", target);
  return {
    pid: worker.pid,
    connect: (other) => worker.call("connect", other),
    fill: (...range) => worker.call("fill", ...range),
    run: (load) => worker.call("run", load),
    answered: () => worker.call("answered"),
    end: () => worker.call("end"),
    stop: () => worker.stop(),
  };
}

/** Runs a load, and reads what it costs. @param servers - The processes of the service. */
export async function measureLoad(generator: Generator, servers: readonly number[], load: Load): Promise<LoadResult> {
  const residentBytes = watchResidentBytes(servers);
  const [serverMs, clientMs] = [cpuMs(servers), cpuMs([generator.pid])];
  const timings = await generator.run(load);
  return {
    ...timings,
    perSecond: (1000 * timings.operations) / timings.ms,
    serverUs: (1000 * (cpuMs(servers) - serverMs)) / timings.operations,
    clientUs: (1000 * (cpuMs([generator.pid]) - clientMs)) / timings.operations,
    residentMb: residentBytes() / servers.length / 1e6,
  };
}
