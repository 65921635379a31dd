/** What it costs a service that a new node fetches its past, and that a node reads an archive. */
import { mkdir, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { archiveBelow, ledgerDirectory } from "@sealane/ledger/files";
import { Agent, request } from "undici";
import { type Generator, measureLoad, startGenerator } from "../load/generator.js";
import type { Load } from "../load/load.js";
import { withDirectory } from "../measure/directory.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { poll, untilIdle, watchResidentBytes } from "../servers/servers.js";

const LARGE: Load = { operation: "put", inFlight: 64, ms: 0, keys: 100, valueBytes: 10_240 };
const SMALL: Load = { ...LARGE, valueBytes: 100 };
/** The past is written in this many parts. Each begins with values that never change again. */
const PARTS = 20;
/** A node looks at its directory once a second. */
const NOTICED_MS = 1_500;

export async function* benchPast(quick: boolean): AsyncGenerator<Section> {
  yield await withDirectory((dir) => measure(dir, quick ? 3 : 9, quick ? 2e8 : 2e9));
}

async function measure(dir: string, rounds: number, bytes: number): Promise<Section> {
  const servers = await startSealane(dir);
  const generator = await startGenerator(servers.target);
  try {
    const client = connect({ urls: servers.target.urls, serviceCertificate: servers.target.ca });
    for (let part = 0; part < PARTS; part++) {
      for (let round = 0; round <= rounds; round++) await client.put(`old-${round}-${part}`, round);
      await generator.run({ ...LARGE, operations: bytes / PARTS / LARGE.valueBytes });
    }
    client.close();
    // These warm the nodes up. They also bring two more snapshots, so all large values are old.
    await generator.run({ ...SMALL, operations: 30_000 });
    const parts = [await fetching(dir, servers, generator, rounds), await proving(dir, servers, rounds)];
    return {
      title: `A past of ${bytes / 1e9} GB`,
      measures: parts.flatMap(({ measures }) => measures),
      verdicts: parts.flatMap(({ verdicts }) => verdicts),
      remarks: [],
    };
  } finally {
    await Promise.all([generator.stop(), servers.stop()]);
  }
}

interface Part {
  readonly measures: readonly Measure[];
  readonly verdicts: readonly Verdict[];
}

async function fetching(dir: string, servers: SealaneServers, generator: Generator, count: number): Promise<Part> {
  const dataDir = join(dir, `node${servers.nodes.length}`);
  const note = join(dataDir, "archives.json");
  // A node does not fetch what this file calls archived. So it turns the work off and on.
  const pause = () => writeFile(note, JSON.stringify({ version: 1, last: 2 ** 40, folders: [] }));
  const files = () =>
    ledgerDirectory(join(dataDir, "ledger"))
      .files()
      .catch(() => undefined);
  await mkdir(dataDir);
  await pause();
  await servers.join();
  const joiner = servers.pids.slice(-1);
  const own = Math.min(...(await poll("the files", files)).map(({ name }) => Number.parseInt(name.slice(7), 10)));
  const fetchedMb = async (): Promise<number> => {
    const earlier = (await poll("the files", files)).filter(({ name }) => Number.parseInt(name.slice(7), 10) < own);
    return earlier.reduce((sum, { size }) => sum + size, 0) / 1e6;
  };
  await generator.run({ ...SMALL, operations: 20_000 });
  const rounds = await Rounds.run(["fetching", "not fetching"], count, async (name) => {
    await (name === "fetching" ? rm(note, { force: true }) : pause());
    await generator.run({ ...SMALL, ms: NOTICED_MS });
    const beforeMb = await fetchedMb();
    const peak = watchResidentBytes(joiner);
    const { perSecond, ms } = await measureLoad(generator, [], { ...SMALL, ms: 4_000 });
    return { perSecond, peakMb: peak() / 1e6, mbPerSecond: (1_000 * ((await fetchedMb()) - beforeMb)) / ms };
  });

  const beforeMb = await fetchedMb();
  const startMs = performance.now();
  const peak = watchResidentBytes(joiner);
  await rm(note, { force: true });
  await poll("the whole past", async () => (await files())?.find(({ name }) => name.startsWith("ledger_1-")));
  const idleRate = (1_000 * ((await fetchedMb()) - beforeMb)) / (performance.now() - startMs);
  const usualMb = rounds.spread("not fetching", ({ peakMb }) => peakMb).median;
  const alone = (what: string, result: Verdict["result"]): Verdict => ({ what, contestant: "sealane", result });
  return {
    measures: rounds.names.flatMap((contestant) => [
      { what: "commits", contestant, unit: "1/s", value: rounds.spread(contestant, ({ perSecond }) => perSecond) },
      { what: "new node", contestant, unit: "MB", value: rounds.spread(contestant, ({ peakMb }) => peakMb) },
    ]),
    verdicts: [
      verdict(
        "commits while a node fetches",
        "no fetching",
        rounds.ratio("fetching", "not fetching", (of) => of.perSecond),
      ),
      verdict(
        "its memory meanwhile",
        "no fetching",
        rounds.ratio("fetching", "not fetching", (of) => of.peakMb),
      ),
      verdict("its peak memory until it has all", "no fetching", spreadOf([peak() / 1e6 / usualMb])),
      alone(
        "MB a second that it fetches under full load",
        rounds.spread("fetching", (of) => of.mbPerSecond),
      ),
      alone("MB a second that it fetches from an idle service", spreadOf([idleRate])),
    ],
  };
}

async function proving(dir: string, servers: SealaneServers, count: number): Promise<Part> {
  const primary = await servers.primary();
  const [archived, whole] = servers.nodes.filter((_, index) => index !== primary);
  if (archived === undefined || whole === undefined) throw new RangeError("the service has too few nodes");
  const snapshots = join(archived.dataDir, "snapshots");
  await archiveBelow(join(archived.dataDir, "ledger"), join(dir, "archive"), { suite, snapshots });
  await untilIdle(servers.pids);
  const dispatcher = new Agent({ connect: { ca: servers.target.ca } });
  const nodes = { archive: { url: archived.url, round: 0 }, disk: { url: whole.url, round: 0 } };
  const rounds = await Rounds.run(["archive", "disk"], count, async (name) => {
    const { url, round } = nodes[name];
    nodes[name].round += 1;
    const startMs = performance.now();
    for (let part = 0; part < PARTS; part++) {
      const { statusCode, body } = await request(`${url}/records/old-${round}-${part}/history?proof=true`, {
        dispatcher,
      });
      const text = await body.text();
      if (statusCode !== 200) throw new Error(`there is no proof: ${text}`);
    }
    return (performance.now() - startMs) / PARTS;
  });
  await dispatcher.close();
  return {
    measures: rounds.names.map((contestant) => ({
      what: "proof",
      contestant,
      unit: "ms",
      value: rounds.spread(contestant),
    })),
    verdicts: [verdict("proof from an archive", "the node's disk", rounds.ratio("archive", "disk"))],
  };
}
