/**
 * Checks that the default timeouts are long enough for a service that has too much to do: full
 * load, a large state and its snapshots must cause no election.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { type Generator, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import { digits, table } from "../measure/report.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { untilIdle, watchResidentBytes } from "../servers/servers.js";

const IN_FLIGHT = 256;
const MS_PER_MINUTE = 60_000;
const LOOK_EVERY_MS = 1_000;

export interface SteadyOptions {
  readonly keys: number;
  readonly minutes: number;
}

type Tell = (text: string) => void;

/** @returns whether the nodes are still in their first view. */
export function runSteady(options: SteadyOptions, tell: Tell): Promise<boolean> {
  return withDirectory(async (dir) => {
    const servers = await startSealane(dir);
    const generator = await startGenerator(servers.target);
    try {
      const first = await newestView(servers);
      await generator.fill(0, options.keys);
      await untilIdle(servers.pids);
      tell(`loaded ${digits(options.keys)} keys, view ${await newestView(servers)}`);
      await underLoad(servers, generator, options, tell);
      const last = await newestView(servers);
      tell(`View ${first} before and ${last} after: ${last === first ? "no election" : "there was an election"}.`);
      return last === first;
    } finally {
      await generator.stop();
      await servers.stop();
    }
  });
}

async function underLoad(servers: SealaneServers, generator: Generator, { keys, minutes }: SteadyOptions, tell: Tell) {
  const nodes = await Promise.all(
    servers.nodes.map(async ({ worker }) => {
      await worker.call("watchPauses");
      const { lastSnapshot } = await worker.call("progress");
      return { worker, snapshots: new Set([lastSnapshot]), peakBytes: watchResidentBytes([worker.pid]) };
    }),
  );
  const load = { operation: "put", inFlight: IN_FLIGHT, ms: MS_PER_MINUTE, keys, valueBytes: 100 } as const;
  for (let minute = 1; minute <= minutes; minute++) {
    const running = generator.run(load);
    for (let isOver = false; !isOver; ) {
      isOver = await Promise.race([running.then(() => true), sleep(LOOK_EVERY_MS, false)]);
      for (const { worker, snapshots } of nodes) snapshots.add((await worker.call("progress")).lastSnapshot);
    }
    const { operations, worstMs, failures } = await running;
    const peaks = nodes.map(({ peakBytes }) => digits(peakBytes() / 1e6));
    tell(
      `minute ${minute}: ${digits(operations)} writes, ${failures} errors, the slowest took ${digits(worstMs)} ms, ` +
        `view ${await newestView(servers)}, peak memory so far ${peaks.join(", ")} MB`,
    );
  }
  const rows = nodes.map(async ({ worker, snapshots, peakBytes }) => {
    const [{ role }, pauses] = [await worker.call("progress"), await worker.call("endPauses")];
    return [role, `${snapshots.size - 1}`, digits(pauses?.longestPauseMs ?? 0), digits(peakBytes() / 1e6)];
  });
  const head = ["node", "snapshots", "longest pause of its event loop (ms)", "peak memory (MB)"];
  tell(`\n${table(head, await Promise.all(rows)).join("\n")}\n`);
}

async function newestView({ nodes }: SealaneServers): Promise<number> {
  const states = await Promise.all(nodes.map(({ worker }) => worker.call("progress")));
  return Math.max(...states.map(({ view }) => view));
}
