/** What `pnpm bench catch-up` does to one service. All values have 10 KiB. */
import { setTimeout as sleep } from "node:timers/promises";
import type { SealaneGenerator } from "../load/generator.js";
import { digits } from "../measure/report.js";
import type { Relays } from "../relays/relays.js";
import type { SealaneServers } from "../servers/sealane.js";
import { SMALL } from "../table/lines.js";
import { Absence, BYTES_PER_MIB } from "./absence.js";

const LARGE = { ...SMALL, valueBytes: 10 * 1024 } as const;
/** A long line needs more writes in flight than a short one. */
const IN_FLIGHT = [64, 256, 1_024] as const;
const IN_FLIGHT_MAX = Math.max(...IN_FLIGHT);
const ROUND_MS = 3_000;
/** The backup is level when it has applied what the primary had committed one look before. */
const LOOK_MS = 250;
const TELL_MS = 2_000;
/** The trial ends if the lag has reached no new low for so long. */
const NO_GAIN_MS_MAX = 30_000;
const TRIAL_MS_MAX = 600_000;

export interface Setup {
  readonly servers: SealaneServers;
  readonly relays: Relays;
  readonly generator: SealaneGenerator;
  readonly tell: (text: string) => void;
}

interface Best {
  readonly perSecond: number;
  readonly inFlight: number;
}

interface Chase {
  /** From the start of the backup's process. */
  readonly seconds: number;
  /** The entries that the backup lacked in the end, or 0 if it became level. */
  readonly lag: number;
  readonly rateMeanwhile: number;
}

interface Outcome extends Chase {
  readonly rateBefore: number;
  /** The bytes that the backup got beyond the new writes, divided by those that it had missed. */
  readonly received: number;
}

/** Finds the most writes that all three nodes commit in a second. */
export async function bestRate({ generator, tell }: Setup): Promise<Best> {
  await generator.run({ ...LARGE, inFlight: IN_FLIGHT[1], ms: ROUND_MS });
  let best: Best = { perSecond: 0, inFlight: 0 };
  for (const inFlight of IN_FLIGHT) {
    const { operations, ms } = await generator.run({ ...LARGE, inFlight, ms: ROUND_MS });
    const perSecond = (1000 * operations) / ms;
    tell(`${digits(perSecond)} writes a second with ${inFlight} in flight`);
    if (perSecond > best.perSecond) best = { perSecond, inFlight };
  }
  return best;
}

/** A backup returns while writes begin at half the best rate, however slow their answers are. */
export async function returnUnderLoad(setup: Setup, mib: number, best: Best): Promise<Outcome> {
  const rateBefore = await underLoad(setup, best, async () => {
    const rate = await watchRate(setup.generator);
    await sleep(ROUND_MS);
    return rate();
  });
  const absence = await miss(setup, mib, best);
  const { missed, ...chase } = await underLoad(setup, best, async () => ({
    missed: (await absence.received()).other,
    ...(await follow(setup, absence)),
  }));
  await absence.untilSettled();
  const { late, other } = await absence.received();
  return { ...chase, rateBefore, received: (late - (other - missed)) / missed };
}

/**
 * Kills the other backup as soon as the late one listens.
 * @returns how many ms the next write takes. The service has only two nodes afterwards.
 */
export async function pauseWithoutOther(setup: Setup, mib: number, best: Best): Promise<number> {
  const absence = await miss(setup, mib, best);
  await absence.end();
  await setup.servers.nodes[absence.other]?.worker.kill();
  return (await setup.generator.run({ ...LARGE, inFlight: 1, ms: 0, operations: 1 })).worstMs;
}

/** The backup misses its entries at the best rate, because that keeps the run short. */
async function miss({ servers, relays, generator, tell }: Setup, mib: number, { inFlight }: Best): Promise<Absence> {
  const absence = await Absence.begin(servers, relays);
  await generator.run({ ...LARGE, inFlight, ms: 0, operations: Math.ceil((mib * BYTES_PER_MIB) / LARGE.valueBytes) });
  tell(`the backup has missed ${digits((await absence.close()) / BYTES_PER_MIB)} MiB`);
  return absence;
}

async function underLoad<T>({ generator }: Setup, best: Best, work: () => Promise<T>): Promise<T> {
  const load = { ...LARGE, inFlight: IN_FLIGHT_MAX, perSecond: best.perSecond / 2, ms: 2 * TRIAL_MS_MAX };
  // The first answers need a round trip, so the rate is steady only after a moment.
  const working = async () => {
    try {
      await sleep(ROUND_MS / 3);
      return await work();
    } finally {
      await generator.end();
    }
  };
  const [result] = await Promise.all([working(), generator.run(load)]);
  return result;
}

/** Starts the late backup, and reports its lag until it is level or no longer gains. */
async function follow({ servers, generator, tell }: Setup, absence: Absence): Promise<Chase> {
  const committed = async (index: number): Promise<number> =>
    Number((await servers.nodes[index]?.worker.call("progress"))?.committed.split(".")[1] ?? 0);
  const rate = await watchRate(generator);
  let lately = await watchRate(generator);
  const { startMs } = await absence.end();
  let lowest = { lag: Number.POSITIVE_INFINITY, atMs: startMs };
  for (let tellMs = startMs; ;) {
    const goal = Math.max(await committed(absence.primary), await committed(absence.other));
    await sleep(LOOK_MS);
    const lag = Math.max(0, goal - (await committed(absence.late)));
    const nowMs = performance.now();
    const seconds = (nowMs - startMs) / 1000;
    if (lag < lowest.lag) lowest = { lag, atMs: nowMs };
    const isOver = lag === 0 || nowMs - lowest.atMs > NO_GAIN_MS_MAX || nowMs - startMs > TRIAL_MS_MAX;
    if (isOver || nowMs >= tellMs) {
      tell(
        `${seconds.toFixed(1)} s: ${lag.toLocaleString("en")} entries behind, ${digits(await lately())} commits a second`,
      );
      [lately, tellMs] = [await watchRate(generator), nowMs + TELL_MS];
    }
    if (isOver) return { seconds, lag, rateMeanwhile: await rate() };
  }
}

/** @returns a function that says how many writes have committed in a second since this call. */
async function watchRate(generator: SealaneGenerator): Promise<() => Promise<number>> {
  const [before, startMs] = [await generator.answered(), performance.now()];
  return async () => (1000 * ((await generator.answered()) - before)) / (performance.now() - startMs);
}
