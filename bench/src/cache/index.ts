/**
 * Three nodes that hold many times their cache. The same steps run at two sizes, which shows what
 * grows with the state.
 */
import { measureLoad, type SealaneGenerator, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import type { Section, Verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { NODES, peakResidentBytes, untilIdle } from "../servers/servers.js";

const MIB = 2 ** 20;
const FULL = { cacheBytes: 16 * MIB, loadMs: 20_000, rounds: 5 };
const QUICK = { cacheBytes: MIB, loadMs: 2_000, rounds: 1 };
/** The values alone are this many times the cache. */
const SIZES = [10, 30];
const VALUE_BYTES = 400;
/** Before each restart the load runs for this long, and for up to as long again. */
const BEFORE_RESTART_MS = 1_000;
const ELECTIONS = "elections in all these steps";

/** @param project - A folder in which `sealane` is installed. */
export async function benchCache(isQuick: boolean, project: string): Promise<Section> {
  const plan = isQuick ? QUICK : FULL;
  const verdicts: Verdict[] = [];
  for (const size of SIZES) {
    await withDirectory(async (dir) => {
      const servers = await startSealane(dir, { cacheBytes: plan.cacheBytes, release: project });
      let generator: SealaneGenerator | undefined;
      try {
        generator = await startGenerator(servers.target);
        const results = await measure(servers, generator, Math.ceil((size * plan.cacheBytes) / VALUE_BYTES), plan);
        for (const [what, values] of Object.entries(results))
          verdicts.push({ what, contestant: `${size} times the cache`, result: spreadOf(values) });
      } finally {
        await generator?.stop();
        await servers.stop();
      }
    });
  }
  const remarks = verdicts
    .filter(({ what, result }) => what === ELECTIONS && result.max > 0)
    .map(({ contestant }) => `The nodes have held an election with ${contestant}.`);
  return { title: `Three nodes with a cache of ${plan.cacheBytes / MIB} MiB`, measures: [], verdicts, remarks };
}

async function measure(
  servers: SealaneServers,
  generator: SealaneGenerator,
  keys: number,
  { loadMs, rounds }: typeof FULL,
): Promise<Record<string, readonly number[]>> {
  const firstView = await viewOf(servers);
  await generator.fill(0, keys, VALUE_BYTES);
  const load = { operation: "mixed", keys, valueBytes: VALUE_BYTES, inFlight: 64 } as const;
  const mixed = await measureLoad(generator, servers.pids, { ...load, ms: loadMs });
  const restarts = await Rounds.cold(["restart", "revive"] as const, rounds, async (how) => {
    const backup = ((await servers.primary()) + 1) % NODES;
    await generator.run({ ...load, ms: BEFORE_RESTART_MS * (1 + Math.random()) });
    return secondsOf(() => servers[how](backup));
  });
  await untilIdle(servers.pids);
  const joinSeconds = await secondsOf(servers.join);
  await servers.untilWhole(NODES);
  return {
    "random reads and writes in a second": [mixed.perSecond],
    "ms for the slowest of them": [mixed.worstMs],
    "MB of memory of a node meanwhile": [mixed.residentMb],
    "seconds to stop a backup and start it": restarts.values("restart"),
    "the same with `SIGKILL`": restarts.values("revive"),
    "seconds for a fourth node to join": [joinSeconds],
    "MB of memory for that": [peakResidentBytes(servers.pids.slice(NODES)) / 1e6],
    [ELECTIONS]: [(await viewOf(servers)) - firstView],
  };
}

async function viewOf({ nodes }: SealaneServers): Promise<number> {
  return Math.max(...(await Promise.all(nodes.map(async ({ worker }) => (await worker.call("progress")).view))));
}

async function secondsOf(work: () => Promise<void>): Promise<number> {
  const beganMs = performance.now();
  await work();
  return (performance.now() - beganMs) / 1_000;
}
