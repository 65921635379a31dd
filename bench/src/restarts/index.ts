/**
 * How long clients wait while an operator restarts every server, one after another, as for an
 * upgrade. One client writes all the time, and knows all servers.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { Agent, request } from "undici";
import { type Measure, type Section, verdict } from "../measure/report.js";
import { ratios, spreadOf } from "../measure/statistics.js";
import { etcdVersion, startEtcd } from "../servers/etcd.js";
import { startSealane } from "../servers/sealane.js";
import type { Servers } from "../servers/servers.js";

const SERVERS = 3;
/** The client of etcd tries the next server after this time. */
const ATTEMPT_MS_MAX = 1_000;
const CALL_MS_MAX = 60_000;
const WHAT = "longest pause of a writer while all nodes restart";

interface Contestant {
  readonly name: string;
  start(dir: string): Promise<Servers>;
  /** `write` takes as long as the servers need, and tries again by itself. */
  writer(servers: Servers): { write(value: string): Promise<unknown>; close(): void };
}

const sealane: Contestant = {
  name: "sealane",
  start: (dir) => startSealane(dir, SERVERS, "P-384"),
  writer({ urls, target: { ca } }) {
    const client = connect({ urls, serviceCertificate: ca, timeoutMs: CALL_MS_MAX });
    return { write: (value) => client.put("key", value), close: () => client.close() };
  },
};

const etcd: Contestant = {
  name: "etcd",
  start: (dir) => startEtcd(dir, SERVERS),
  writer({ urls, target: { ca, client } }) {
    const dispatcher = new Agent({ connect: { ca, ...client } });
    let current = 0;
    const write = async (value: string): Promise<void> => {
      const body = JSON.stringify({ key: btoa("key"), value: btoa(value) });
      for (;;) {
        const signal = AbortSignal.timeout(ATTEMPT_MS_MAX);
        const url = `${urls[current % urls.length]}/v3/kv/put`;
        const answer = await request(url, { method: "POST", body, dispatcher, signal }).catch(() => undefined);
        await answer?.body.dump();
        if (answer?.statusCode === 200) return;
        current++;
      }
    };
    return { write, close: () => void dispatcher.destroy() };
  },
};

export async function benchRestarts(rounds: number): Promise<Section> {
  const contestants = (await etcdVersion()) === undefined ? [sealane] : [sealane, etcd];
  const pauses = new Map(contestants.map(({ name }) => [name, [] as number[]]));
  for (let round = 0; round < rounds; round++) {
    for (const contestant of contestants) pauses.get(contestant.name)?.push(await longestPause(contestant));
  }
  const measures = [...pauses].map(([contestant, values]): Measure => {
    return { what: WHAT, contestant, unit: "ms", value: spreadOf(values) };
  });
  const compared = ratios(pauses.get(sealane.name) ?? [], pauses.get(etcd.name) ?? []);
  return {
    title: "Restart every node under load",
    measures,
    verdicts: compared.length === 0 ? [] : [verdict(WHAT, etcd.name, spreadOf(compared))],
    remarks: ["Both hand the role of their leader over before it stops."],
  };
}

async function longestPause(contestant: Contestant): Promise<number> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-bench-"));
  const servers = await contestant.start(dir);
  const { write, close } = contestant.writer(servers);
  let isOver = false;
  let longestMs = 0;
  const load = async (): Promise<void> => {
    for (let value = 0; !isOver; value++) {
      const startMs = performance.now();
      await write(`${value}`);
      // The first write opens the connection.
      if (value > 0) longestMs = Math.max(longestMs, performance.now() - startMs);
    }
  };
  try {
    const loaded = load();
    await servers.restartAll();
    isOver = true;
    await loaded;
    return longestMs;
  } finally {
    isOver = true;
    close();
    await servers.stop();
    await rm(dir, { recursive: true, force: true });
  }
}
