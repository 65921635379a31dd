/** A node that builds its page file from a snapshot, as after a join, a restore or a repair. */
import { rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeOptions } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import { type SealaneGenerator, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { Worker } from "../measure/worker.js";
import type { NodeFunctions } from "../servers/node-process.js";
import { HOST, peakResidentBytes } from "../servers/servers.js";
import { SMALL } from "../table/lines.js";

const EARLIER = "earlier release";
const VALUE_BYTES = 400;
/** That of a folder. */
const CACHE_BYTES = 32 * 1024 * 1024;
/** A large state has one round, because it takes minutes. */
const ROUND_EVENTS_MAX = 1_000_000;
/** A node with a large state begins no snapshot in its first entries. */
const FIRST_WRITES = 100;
const SNAPSHOT_MS_MAX = 3_600_000;

interface Built {
  readonly seconds: number;
  readonly memoryMb: number;
  readonly fileMb: number;
}

/** @param release - A built checkout, which gets a ledger of its own. */
export function benchRebuild(events: number, release: string | undefined): Promise<Section> {
  return withDirectory(async (dir) => {
    const names = release === undefined ? ["sealane"] : ["sealane", EARLIER];
    const builds = new Map<string, () => Promise<Built>>();
    for (const [index, name] of names.entries())
      builds.set(name, await prepared(join(dir, `${index}`), events, name === EARLIER ? release : undefined));
    const rounds = await Rounds.cold(names, events > ROUND_EVENTS_MAX ? 1 : 3, async (name) => builds.get(name)?.());
    const of = (key: keyof Built) => (built: Built | undefined) => built?.[key] ?? Number.NaN;
    const what = `to build ${events.toLocaleString("en")} events`;
    const measures = names.flatMap((contestant) => [
      { what: `time ${what}`, unit: "s", contestant, value: rounds.spread(contestant, of("seconds")) },
      { what: "memory for that", unit: "MB", contestant, value: rounds.spread(contestant, of("memoryMb")) },
      { what: "the page file", unit: "MB", contestant, value: rounds.spread(contestant, of("fileMb")) },
    ]);
    const ratio = () => verdict(`time ${what}`, EARLIER, rounds.ratio("sealane", EARLIER, of("seconds")));
    return {
      title: "A state from a snapshot",
      measures,
      verdicts: release === undefined ? [] : [ratio()],
      remarks: [],
    };
  });
}

/** Makes a ledger whose snapshot has all events. @returns a function that builds its state anew. */
async function prepared(dataDir: string, events: number, release: string | undefined): Promise<() => Promise<Built>> {
  const [node = 0, api = 0] = await freePorts(2);
  const own = { dataDir, node: { host: HOST, port: node }, api: { host: HOST, port: api }, cacheBytes: CACHE_BYTES };
  async function withNode<T>(
    options: Partial<NodeOptions>,
    work: (worker: Worker<NodeFunctions>, ca: string) => Promise<T>,
  ): Promise<T> {
    const worker = new Worker<NodeFunctions>(new URL("../servers/node-process.js", import.meta.url));
    try {
      const started = await worker.call("start", { ...own, service: { type: "resume" }, ...options }, release);
      await worker.call("ready");
      return await work(worker, started.serviceCertificate);
    } finally {
      await worker.stop();
    }
  }
  async function withClient(ca: string, work: (generator: SealaneGenerator) => Promise<unknown>): Promise<void> {
    const generator = await startGenerator({ urls: [`https://${HOST}:${api}`], ca });
    try {
      await work(generator);
    } finally {
      await generator.stop();
    }
  }

  await withNode({ service: { type: "new" }, snapshotEvery: 1e9 }, (_, ca) =>
    withClient(ca, (generator) => generator.fill(0, events, VALUE_BYTES)),
  );
  await withNode({ snapshotEvery: FIRST_WRITES }, async (worker, ca) => {
    await withClient(ca, (generator) => generator.run({ ...SMALL, inFlight: 1, ms: 0, operations: FIRST_WRITES }));
    const endMs = performance.now() + SNAPSHOT_MS_MAX;
    for (; (await worker.call("progress")).lastSnapshot === 0; await sleep(1_000))
      if (performance.now() > endMs) throw new Error("no snapshot has come");
  });
  return async () => {
    const pages = join(dataDir, "pages.cache");
    await rm(pages);
    const beganMs = performance.now();
    return withNode({}, async ({ pid }) => ({
      seconds: (performance.now() - beganMs) / 1_000,
      memoryMb: peakResidentBytes([pid]) / 1e6,
      fileMb: (await stat(pages)).size / 1e6,
    }));
  };
}
