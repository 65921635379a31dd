/** A backup catches up while writes continue, on loopback and between continents. */

import { type SealaneGenerator, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import { digits, type Measure, type Section } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { Relays } from "../relays/relays.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { bestRate, pauseWithoutOther, returnUnderLoad, type Setup } from "./trials.js";

/** What the help of `--election-timeout` advises for nodes that are far apart. */
const CONTINENTS = { electionTimeoutMs: 5_000, heartbeatMs: 500 };
const RATE_KEPT_MIN = 0.7;
const RECEIVED_MAX = 1.2;
/** What the backup has missed when the other one is killed. */
const PAUSE_MIB_MAX = 50;

/**
 * @param mib - How much the backup misses.
 * @param delaysMs - The delays in each direction. Each gets a service of its own.
 * @param tell - Reports progress.
 * @returns a section for each delay. Its remarks are the points that have failed.
 */
export async function* benchCatchUp(
  mib: number,
  delaysMs: readonly number[],
  tell: (text: string) => void,
): AsyncGenerator<Section> {
  for (const delayMs of delaysMs) {
    const title = `A backup has missed ${mib} MiB, with ${delayMs} ms of delay each way`;
    tell(title);
    yield await withDirectory(async (dir) => {
      const relays = new Relays(delayMs);
      let servers: SealaneServers | undefined;
      let generator: SealaneGenerator | undefined;
      try {
        servers = await startSealane(dir, { relays, ...(delayMs > 0 && { timing: CONTINENTS }) });
        const { urls, ca } = servers.target;
        // The client is near the primary. It needs the other addresses only after an election.
        const primary = await servers.primary();
        generator = await startGenerator({ ca, urls: [...urls.slice(primary), ...urls.slice(0, primary)] });
        return { title, verdicts: [], ...(await judge({ servers, relays, generator, tell }, mib)) };
      } finally {
        await generator?.stop();
        await servers?.stop();
        await relays.stop();
      }
    });
  }
}

async function judge(setup: Setup, mib: number): Promise<Pick<Section, "measures" | "remarks">> {
  const best = await bestRate(setup);
  const { rateBefore, rateMeanwhile, seconds, lag, received } = await returnUnderLoad(setup, mib, best);
  const pauseMib = Math.min(mib, PAUSE_MIB_MAX);
  const pauseMs = await pauseWithoutOther(setup, pauseMib, best);
  const kept = rateMeanwhile / rateBefore;
  const measures = [
    measure("best rate", "1/s", best.perSecond),
    measure("commits before", "1/s", rateBefore),
    measure("commits meanwhile", "1/s", rateMeanwhile),
    measure("commits meanwhile", "× before", kept),
    measure(lag === 0 ? "from the start until level" : "from the start until given up", "s", seconds),
    measure("received", "× missed", received),
    measure(`no commit, if the other backup is killed at ${pauseMib} MiB`, "s", pauseMs / 1000),
  ];
  const remarks = [
    lag > 0 && `FAILED: The backup did not become level. It still lacked ${digits(lag)} entries.`,
    !(kept >= RATE_KEPT_MIN) && `FAILED: Commits kept less than ${100 * RATE_KEPT_MIN} % of their rate.`,
    !(received <= RECEIVED_MAX) && `FAILED: The backup received more than ${RECEIVED_MAX} times what it had missed.`,
  ];
  return { measures, remarks: remarks.filter((remark) => remark !== false) };
}

function measure(what: string, unit: string, value: number): Measure {
  return { what, unit, contestant: "sealane", value: spreadOf([value]) };
}
