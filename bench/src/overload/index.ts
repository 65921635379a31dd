/** Gives three nodes with the defaults ten times what they can do. They must stay steady. */
import { withDirectory } from "../measure/directory.js";
import type { Measure, Section, Verdict } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { Worker } from "../measure/worker.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { poll, type Target, untilIdle } from "../servers/servers.js";
import type { FloodFunctions, Work } from "./flood-process.js";
import { HANDLER_MS } from "./slow-app.js";

const WORKS: Readonly<Record<string, Work>> = {
  "100 B": { valueBytes: 100, isSlow: false },
  "64 KB": { valueBytes: 64_000, isSlow: false },
  [`${HANDLER_MS} ms`]: { valueBytes: 100, isSlow: true },
};
const WAYS = ["primary", "backups"] as const;
/** The best rate is the highest one with so many calls in flight. */
const IN_FLIGHT = [16, 64, 256];
const TOO_MUCH = 10;
const KEPT_SHARE_MIN = 0.8;
const LEVEL_MS_MAX = 2_000;
/** The outcomes that a flood may have. All but the first say that nothing was written. */
const HARMLESS: ReadonlySet<string> = new Set(["ok", "overloaded", "client full"]);

export interface OverloadOptions {
  readonly quick: boolean;
  /** Only the lines whose name contains one of these texts. */
  readonly only?: readonly string[] | undefined;
}

interface Result {
  readonly bestPerSecond: number;
  readonly perSecond: number;
  readonly overloaded: number;
  /** The calls that ended in another way, by their codes. */
  readonly others: readonly (readonly [code: string, count: number])[];
  readonly elections: number;
  readonly levelMs: number;
}

export const OVERLOAD_LINES = Object.entries(WORKS).flatMap(([what, work]) =>
  WAYS.map((way) => ({ name: `${what}, ${way}`, work, way })),
);

/** The section has a remark for each promise that was not kept. */
export async function benchOverload({ quick, only }: OverloadOptions): Promise<Section> {
  const measures: Measure[] = [];
  const verdicts: Verdict[] = [];
  const remarks: string[] = [];
  for (const { name, work, way } of OVERLOAD_LINES) {
    if (only?.some((text) => name.includes(text)) === false) continue;
    const result = await withDirectory((dir) => measure(dir, work, way, quick ? 10_000 : 60_000));
    const { bestPerSecond, perSecond, overloaded, others, elections, levelMs } = result;
    const figures = {
      "best rate (1/s)": bestPerSecond,
      "share of it in the flood": perSecond / bestPerSecond,
      elections,
      undecided: others.find(([code]) => code === "undecided")?.[1] ?? 0,
      "level after (ms)": levelMs,
    };
    for (const [contestant, value] of Object.entries(figures)) {
      verdicts.push({ what: name, contestant, result: spreadOf([value]) });
    }
    measures.push({ what: name, unit: "calls", contestant: "overloaded", value: spreadOf([overloaded]) });
    remarks.push(...broken(result).map((what) => `FAILED with ${name}: ${what}.`));
  }
  return { title: `${TOO_MUCH} times what the service can do`, measures, verdicts, remarks };
}

function broken({ bestPerSecond, perSecond, others, elections, levelMs }: Result): string[] {
  return [
    ...(elections > 0 ? ["there was an election"] : []),
    ...others.map(([code, count]) => `${count} calls ended with ${code}`),
    ...(perSecond < KEPT_SHARE_MIN * bestPerSecond ? [`the rate fell below ${KEPT_SHARE_MIN} of the best one`] : []),
    ...(levelMs > LEVEL_MS_MAX ? [`the nodes needed more than ${LEVEL_MS_MAX} ms to be level`] : []),
  ];
}

async function measure(dir: string, work: Work, way: (typeof WAYS)[number], ms: number): Promise<Result> {
  const servers = await startSealane(dir, { isSlow: work.isSlow });
  const worker = new Worker<FloodFunctions>(new URL("flood-process.js", import.meta.url));
  try {
    const primary = await servers.primary();
    const urls = servers.target.urls.filter((_, index) => (index === primary) === (way === "primary"));
    const target: Target = { ...servers.target, urls };
    const probe = async (): Promise<number[]> => {
      const rates: number[] = [];
      for (const inFlight of IN_FLIGHT) rates.push(await worker.call("steady", target, work, inFlight, ms / 15));
      return rates;
    };
    await worker.call("steady", target, work, 64, ms / 10); // warms the nodes up
    const before = await probe();
    await untilIdle(servers.pids);
    const firstView = (await standing(servers)).view;
    const outcomes = await worker.call("flood", target, work, TOO_MUCH * Math.max(...before), ms);
    const endMs = performance.now();
    const { view } = await poll("level nodes", async () => {
      const found = await standing(servers);
      return found.isLevel ? found : undefined;
    });
    const levelMs = performance.now() - endMs;
    // A shared machine changes its speed within minutes.
    const after = await probe();
    return {
      bestPerSecond: Math.max(...before.map((rate, index) => (rate + (after[index] ?? rate)) / 2)),
      perSecond: (1000 * (outcomes.ok ?? 0)) / ms,
      overloaded: (outcomes.overloaded ?? 0) + (outcomes["client full"] ?? 0),
      others: Object.entries(outcomes).filter(([code]) => !HARMLESS.has(code)),
      elections: view - firstView,
      levelMs,
    };
  } finally {
    await Promise.all([worker.stop(), servers.stop()]);
  }
}

/** Nodes are level when each has committed all entries that any of them has. */
async function standing({ nodes }: SealaneServers): Promise<{ view: number; isLevel: boolean }> {
  const states = await Promise.all(nodes.map(({ worker }) => worker.call("progress")));
  const last = Math.max(...states.map(({ lastSeqno }) => lastSeqno));
  const isLevel = states.every(({ committed }) => committed.endsWith(`.${last}`));
  return { view: Math.max(...states.map(({ view }) => view)), isLevel };
}
