/** What stamps cost a write, and how the time to read the past grows with the ledger. */
import { join } from "node:path";
import { connect } from "@sealane/client";
import { Agent, request } from "undici";
import { measureLoad, startGenerator } from "../load/generator.js";
import type { Load } from "../load/load.js";
import { withDirectory } from "../measure/directory.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { type SealaneServers, startSealane } from "../servers/sealane.js";
import { cpuMs, untilIdle } from "../servers/servers.js";

const [STAMPED, PLAIN] = ["stamps", "no stamps"] as const;
/** The last formats without stamps. */
const PLAIN_FORMATS = 2;
const KEYS = 10_000;
const IN_FLIGHT = 256;
const WRITES: Load = { operation: "put", inFlight: IN_FLIGHT, ms: 0, keys: KEYS, valueBytes: 100 };
/** Each key whose past is read changes so often, at even distances. */
const CHANGES = 10;
/** A round asks about so many keys. No key is asked about twice, so no cache helps. */
const KEYS_PER_ROUND = 10;

export async function* benchProofs(quick: boolean): AsyncGenerator<Section> {
  yield await withDirectory((dir) => benchWrites(dir, quick ? 3 : 11));
  yield await withDirectory((dir) => benchPast(dir, quick ? 3 : 9, quick ? 100_000 : 2_000_000));
}

async function benchWrites(dir: string, count: number): Promise<Section> {
  const start = async (name: string, formats?: number) => {
    const servers = await startSealane(join(dir, name), { formats });
    const generator = await startGenerator(servers.target);
    await generator.fill(0, KEYS);
    await generator.run({ ...WRITES, operations: 3 * KEYS });
    return { servers, generator };
  };
  const services = { [STAMPED]: await start(STAMPED), [PLAIN]: await start(PLAIN, PLAIN_FORMATS) };
  const [measures, verdicts]: [Measure[], Verdict[]] = [[], []];
  const compare = async (what: string, measure: (service: (typeof services)[typeof PLAIN]) => Promise<number>) => {
    const rounds = await Rounds.run([STAMPED, PLAIN], count, (name) => measure(services[name]));
    measures.push(...rounds.names.map((name) => ({ what, contestant: name, unit: "µs", value: rounds.spread(name) })));
    verdicts.push(verdict(what, PLAIN, rounds.ratio(STAMPED, PLAIN)));
  };
  try {
    for (const inFlight of [1, IN_FLIGHT]) {
      const load: Load = { ...WRITES, inFlight, ms: 3_000 };
      await compare(`write, ${inFlight} in flight: server CPU`, async ({ servers, generator }) => {
        return (await measureLoad(generator, servers.pids, load)).serverUs;
      });
    }
    const added = (await entryBytes(services[STAMPED].servers)) - (await entryBytes(services[PLAIN].servers));
    await compare("record of `putMany`: server CPU", async ({ servers, generator }) => {
      const beforeMs = cpuMs(servers.pids);
      for (let turn = 0; turn < 10; turn++) await generator.fill(0, KEYS);
      return (1_000 * (cpuMs(servers.pids) - beforeMs)) / (10 * KEYS);
    });
    verdicts.push({ what: "bytes that a stamp adds to a write", contestant: "sealane", result: spreadOf([added]) });
    return { title: "What stamps cost", measures, verdicts, remarks: [] };
  } finally {
    for (const { servers, generator } of Object.values(services)) await Promise.all([generator.stop(), servers.stop()]);
  }
}

/** The mean length of the newest entries that are not signatures. */
async function entryBytes({ target: { urls, ca } }: SealaneServers): Promise<number> {
  const dispatcher = new Agent({ connect: { ca } });
  const { body } = await request(`${urls[0]}/tx?order=descending&limit=200`, { dispatcher });
  const { entries } = (await body.json()) as { entries: { bytes: number; signature: unknown }[] };
  await dispatcher.close();
  const writes = entries.filter(({ signature }) => signature === null);
  return writes.reduce((sum, { bytes }) => sum + bytes, 0) / writes.length;
}

async function benchPast(dir: string, count: number, entries: number): Promise<Section> {
  const name = (size: number): string => `${size.toLocaleString("en")} entries`;
  const [small, large] = [name(20_000), name(entries)];
  const questions = {
    "history of a key": () => "",
    "proof of a value": () => "?proof=true",
    "proof of a past value": (txId: string) => `?proof=true&at=${txId}`,
  };
  const keys = Object.keys(questions).length * (count + 1) * KEYS_PER_ROUND;
  const services = new Map<string, Past>();
  const [measures, verdicts]: [Measure[], Verdict[]] = [[], []];
  try {
    for (const size of [20_000, entries]) services.set(name(size), await startPast(join(dir, `${size}`), size, keys));
    for (const [what, query] of Object.entries(questions)) {
      const rounds = await Rounds.run(
        [small, large],
        count,
        async (each) => (await services.get(each)?.ask(query)) ?? 0,
      );
      measures.push(
        ...rounds.names.map((each) => ({ what, contestant: each, unit: "ms", value: rounds.spread(each) })),
      );
      verdicts.push(verdict(`${what} at ${large}`, small, rounds.ratio(large, small)));
    }
    return { title: "Reading the past", measures, verdicts, remarks: [] };
  } finally {
    for (const service of services.values()) await service.stop();
  }
}

interface Past {
  /** @param query - Gets a transaction in the middle of the ledger. @returns ms for each answer. */
  ask(query: (txId: string) => string): Promise<number>;
  stop(): Promise<void>;
}

async function startPast(dir: string, entries: number, keys: number): Promise<Past> {
  const servers = await startSealane(dir, { count: 1 });
  const { urls, ca } = servers.target;
  const generator = await startGenerator(servers.target);
  const client = connect({ urls, serviceCertificate: ca });
  let middle = "";
  for (let change = 1; change <= CHANGES; change++) {
    const written = await Promise.all(Array.from({ length: keys }, (_, key) => client.put(`past-${key}`, change)));
    const txId = String(written.at(-1)?.txId);
    if (change === CHANGES / 2) middle = txId;
    const operations = (entries * change) / CHANGES - Number(txId.split(".")[1]);
    if (operations > 0) await generator.run({ ...WRITES, operations });
  }
  client.close();
  await generator.stop();
  await untilIdle(servers.pids);
  const dispatcher = new Agent({ connect: { ca } });
  let key = 0;
  return {
    async ask(query) {
      const startMs = performance.now();
      for (let asked = 0; asked < KEYS_PER_ROUND; asked++) {
        const { statusCode, body } = await request(`${urls[0]}/records/past-${key++}/history${query(middle)}`, {
          dispatcher,
        });
        const text = await body.text();
        if (statusCode !== 200 || JSON.parse(text).next > 0) throw new Error(`the answer is not whole: ${text}`);
      }
      return (performance.now() - startMs) / KEYS_PER_ROUND;
    },
    stop: () => dispatcher.close().then(() => servers.stop()),
  };
}
