/** The lines of the table in which a large service takes steady writes through a snapshot. */
import { setTimeout as sleep } from "node:timers/promises";
import type { LoadResult } from "../load/generator.js";
import type { Load } from "../load/load.js";
import type { SealaneServers } from "../servers/sealane.js";
import type { Servers } from "../servers/servers.js";
import { type ContestantName, Field } from "./field.js";
import { SMALL, STEADY } from "./lines.js";
import type { Peer } from "./peer.js";
import type { Row } from "./report.js";

/** The first snapshot comes after this many entries. To fill the service takes fewer. */
const SNAPSHOT_EVERY = 80_000;
/** The steady writes begin this many entries earlier, which is some seconds. */
const LEAD_ENTRIES = 3_000;
/** etcd takes a snapshot every 20 s under this load. */
const MS_MIN = 30_000;
const MS_MAX = 900_000;
const LOOK_MS = 1_000;
const METRICS = { p50: "p50Ms", p99: "p99Ms", worst: "worstMs" } as const;

/**
 * Has one round, because the next snapshot would wait for twice the state in new entries. It lasts
 * until all nodes have their snapshot, and etcd gets as much time.
 * @param peer - Undefined measures Sealane alone.
 */
export function measureSteady(isQuick: boolean, peer: Peer | undefined): Promise<Row[]> {
  const keys = isQuick ? STEADY.keys / 10 : STEADY.keys;
  const snapshotEvery = isQuick ? SNAPSHOT_EVERY / 8 : SNAPSHOT_EVERY;
  return Field.with({ peer, snapshotEvery }, async (field) => {
    await field.fill(keys);
    const warmUp = { ...SMALL, keys, inFlight: 64, ms: 0 };
    const steady = { ...SMALL, keys, inFlight: 256, perSecond: STEADY.perSecond };
    let ms = MS_MIN;
    async function measure(name: ContestantName): Promise<LoadResult> {
      const { servers } = field.contestant(name);
      if (!isSealane(servers)) {
        await field.run(name, { ...warmUp, operations: snapshotEvery / 4 });
        return field.run(name, { ...steady, ms });
      }
      for (;;) {
        const left = snapshotEvery - LEAD_ENTRIES - Math.max(...(await progressOf(servers)).map((at) => at.lastSeqno));
        if (left <= 0) break;
        await field.run(name, { ...warmUp, operations: Math.ceil(0.9 * left) });
      }
      const result = await throughSnapshot(field, name, servers, { ...steady, ms: MS_MAX });
      ms = Math.round(result.ms);
      return result;
    }
    const ours = await measure("Sealane");
    const theirs = peer && (await measure("peer"));
    return Object.entries(METRICS).map(([what, metric]) => {
      const figures = (details: LoadResult) => ({ ...only(details[metric]), details });
      const row = { name: `${STEADY.name}, ${what}`, unit: "ms", sealane: figures(ours) };
      return theirs === undefined ? row : { ...row, etcd: figures(theirs), ratio: only(ours[metric] / theirs[metric]) };
    });
  });
}

async function throughSnapshot(field: Field, name: ContestantName, servers: SealaneServers, load: Load) {
  const snapshots = async (): Promise<number> =>
    (await progressOf(servers)).filter(({ lastSnapshot }) => lastSnapshot > 0).length;
  if ((await snapshots()) > 0) throw new Error("a snapshot has come too early");
  const running = field.run(name, load);
  const endMs = performance.now() + MS_MIN;
  while (performance.now() < endMs || (await snapshots()) < servers.nodes.length)
    if (await Promise.race([running.then(() => true), sleep(LOOK_MS, false)])) throw new Error("no snapshot has come");
  await field.contestant(name).generator.end?.();
  return running;
}

function progressOf({ nodes }: SealaneServers) {
  return Promise.all(nodes.map(({ worker }) => worker.call("progress")));
}

function isSealane(servers: Servers): servers is SealaneServers {
  return "nodes" in servers;
}

function only(value: number) {
  return { median: value, min: value, max: value };
}
