/** Compares the processor time of a write with that of an earlier release, on the same curve. */
import { join } from "node:path";
import { type Generator, type LoadResult, measureLoad, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import { type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { readsAndWrites, threadWaits, untilIdle } from "../servers/servers.js";
import { SMALL } from "../table/lines.js";

/** The speed of a shared machine changes within seconds, so the rounds are short and many. */
const FULL = { rounds: 31, ms: 500, warmUp: 40_000 };
const QUICK = { rounds: 3, ms: 500, warmUp: 3_000 };
const WARM_UP_STEPS = 10;
/** Below this, the noise of a shared machine decides. */
const SLOWER = 1.1;
const NAMES = ["this release", "earlier release"] as const;

/** The counts are for one write, on all nodes together. */
interface Result extends LoadResult {
  readonly calls: number;
  readonly waits: number;
}

/** @param release - A built checkout. The client is always that of this release. */
export function benchReleases(isQuick: boolean, release: string): Promise<Section> {
  const { rounds, ms, warmUp } = isQuick ? QUICK : FULL;
  return withDirectory(async (dir) => {
    const services = new Map<string, { readonly servers: SealaneServers; readonly generator: Generator }>();
    const run = async (name: string, inFlight: number, operations = 0): Promise<Result> => {
      const service = services.get(name);
      if (service === undefined) throw new RangeError(`${name} does not take part`);
      await Promise.all([...services.values()].map(({ servers }) => untilIdle(servers.pids)));
      const { pids } = service.servers;
      const [calls, waits] = [readsAndWrites(pids), threadWaits(pids)];
      const result = await measureLoad(service.generator, pids, { ...SMALL, inFlight, ms, operations });
      return {
        ...result,
        calls: (readsAndWrites(pids) - calls) / result.operations,
        waits: (threadWaits(pids) - waits) / result.operations,
      };
    };
    try {
      for (const [index, name] of NAMES.entries()) {
        const servers = await startSealane(join(dir, `${index}`), {
          curve: "P-256",
          release: [undefined, release][index],
        });
        const urls = [servers.target.urls[await servers.primary()] ?? ""];
        services.set(name, { servers, generator: await startGenerator({ ...servers.target, urls }) });
      }
      // They take turns, because V8 discards optimised code in a process that is idle for long.
      await Rounds.cold(NAMES, WARM_UP_STEPS, async (name) => {
        await run(name, 64, warmUp / WARM_UP_STEPS);
        await run(name, 1, warmUp / WARM_UP_STEPS / 5);
      });
      const [verdicts, counts]: [Verdict[], Verdict[]] = [[], []];
      for (const inFlight of [1, 256]) {
        const measured = await Rounds.cold(NAMES, rounds, (name) => run(name, inFlight));
        const ratio = measured.ratio(...NAMES, ({ serverUs }) => serverUs);
        verdicts.push(verdict(`processor time of a write, ${inFlight} in flight`, NAMES[1], ratio));
        if (inFlight > 1) continue;
        const count = (what: string, of: (result: Result) => number): Verdict => ({
          what,
          contestant: "sealane",
          result: measured.spread(NAMES[0], of),
        });
        counts.push(
          count("system calls that read or write, for a lone write", ({ calls }) => calls),
          count("times that a thread waits, for a lone write", ({ waits }) => waits),
        );
      }
      const remarks = verdicts
        .filter(({ result }) => result.median > SLOWER)
        .map(({ what }) => `The ${what} has grown.`);
      return { title: "Beside an earlier release", measures: [], verdicts: [...verdicts, ...counts], remarks };
    } finally {
      for (const { generator, servers } of services.values()) await generator.stop().then(servers.stop);
    }
  });
}
