/** The lines of the table that compares Sealane with etcd. */
import type { LoadResult } from "../load/generator.js";
import type { Load } from "../load/load.js";
import type { Curve } from "../servers/sealane.js";
import type { Fault } from "./field.js";

export const SMALL = { operation: "put", keys: 10_000, valueBytes: 100 } as const;
/**
 * etcd's client waits for a lost write until its deadline. This one is several times the latency of
 * a write, and a twentieth of etcd's election timeout, so it adds little to a pause.
 */
const ETCD_ATTEMPT_MS = 50;

export interface Line {
  readonly name: string;
  /** What the table shows. */
  readonly metric: keyof LoadResult;
  readonly unit: string;
  readonly load: Omit<Load, "ms">;
  readonly fault?: Fault;
  /** Nothing warms the services up, and a round has only a few hundred writes. */
  readonly isLukewarm?: true;
}

/** Lines that share their services. The next group gets new ones, which nothing has filled. */
export interface Group {
  readonly curve?: Curve;
  readonly lines: readonly Line[];
}

export const GROUPS: readonly Group[] = [
  {
    lines: [
      latency("write, 1 in flight"),
      ...[16, 64, 256].map((inFlight) => throughput("write", { ...SMALL, inFlight })),
      throughput("gathered write beside etcd's puts", { ...SMALL, inFlight: 256, gather: true }),
      throughput("write in batches of 128", { ...SMALL, operation: "batch", inFlight: 2 }),
      ...[1, 64].map((inFlight) => throughput("read", { ...SMALL, operation: "get", inFlight })),
      {
        name: "memory of a node, 500,000 keys",
        metric: "residentMb",
        unit: "MB",
        load: { ...SMALL, inFlight: 256, keys: 500_000 },
      },
    ],
  },
  { lines: [{ ...latency("lone write soon after the start"), isLukewarm: true }] },
  { lines: [throughput("10 KiB values", { ...SMALL, inFlight: 64, valueBytes: 10 * 1024 })] },
  { curve: "P-384", lines: [latency("P-384, 1 in flight")] },
  { lines: [pause("pause, primary killed", "SIGKILL"), pause("pause, primary silent", "SIGSTOP")] },
];

/** What a backup misses. Each write is a transaction of its own. */
export interface Backlog {
  /** The names of its lines begin with this. */
  readonly name: string;
  readonly writes: number;
  readonly valueBytes: number;
}

/** Each is about 50 MiB of Sealane's ledger. */
export const BACKLOGS: readonly Backlog[] = [
  { name: "catch up, small values", writes: 100_000, valueBytes: SMALL.valueBytes },
  { name: "catch up, 10 KiB values", writes: 5_120, valueBytes: 10 * 1024 },
];

/** The names of its lines begin with `name`. */
export const STEADY = { name: "a million keys, 500 writes a second", keys: 1_000_000, perSecond: 500 } as const;

function latency(name: string): Line {
  return { name, metric: "p50Ms", unit: "ms", load: { ...SMALL, inFlight: 1 } };
}

function throughput(what: string, load: Line["load"]): Line {
  return { name: `${what}, ${load.inFlight} in flight`, metric: "perSecond", unit: "1/s", load };
}

function pause(name: string, fault: Fault): Line {
  return { name, metric: "worstMs", unit: "ms", load: { ...SMALL, inFlight: 1, attemptMs: ETCD_ATTEMPT_MS }, fault };
}
