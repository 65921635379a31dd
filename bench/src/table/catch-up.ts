/** The lines of the table in which a backup catches up with an idle service. */
import { join } from "node:path";
import { Absence, BYTES_PER_MIB } from "../catch-up/absence.js";
import { startEtcdGenerator } from "../load/etcd-generator.js";
import { type Generator, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import { Rounds } from "../measure/rounds.js";
import { Relays } from "../relays/relays.js";
import { startEtcd } from "../servers/etcd.js";
import { startSealane } from "../servers/sealane.js";
import { type Servers, untilIdle } from "../servers/servers.js";
import type { ContestantName } from "./field.js";
import { type Backlog, SMALL } from "./lines.js";
import type { Row } from "./report.js";

const IN_FLIGHT = 256;

interface Return {
  readonly fromStartMs: number;
  readonly fromListeningMs: number;
  readonly missedMib: number;
  readonly receivedMib: number;
}

/** @param etcd - The program of etcd. Undefined leaves etcd out. */
export async function measureCatchUp(backlog: Backlog, rounds: number, etcd: string | undefined): Promise<Row[]> {
  const names: ContestantName[] = etcd === undefined ? ["Sealane"] : ["Sealane", "etcd"];
  const all = await Rounds.cold(names, rounds, (name) => returnOnce(backlog, name === "etcd" ? etcd : undefined));
  const row = (what: string, unit: string, of: (result: Return) => number): Row => {
    const figures = (name: ContestantName) => {
      const median = (key: keyof Return): number => all.spread(name, (result) => result[key]).median;
      return {
        ...all.spread(name, of),
        details: { missedMib: median("missedMib"), receivedMib: median("receivedMib") },
      };
    };
    const ours = { name: `${backlog.name}, ${what}`, unit, sealane: figures("Sealane") };
    return etcd === undefined ? ours : { ...ours, etcd: figures("etcd"), ratio: all.ratio("Sealane", "etcd", of) };
  };
  return [
    row("from the start", "ms", ({ fromStartMs }) => fromStartMs),
    row("from listening", "ms", ({ fromListeningMs }) => fromListeningMs),
    row("received", "× missed", ({ receivedMib, missedMib }) => receivedMib / missedMib),
  ];
}

/**
 * Each round has a new service, because a snapshot of etcd grows with all earlier rounds.
 * @param etcd - Undefined measures Sealane.
 */
function returnOnce({ writes, valueBytes }: Backlog, etcd: string | undefined): Promise<Return> {
  return withDirectory(async (parent) => {
    const [dir, relays] = [join(parent, "servers"), new Relays(0)];
    let servers: Servers | undefined;
    let generator: Generator | undefined;
    try {
      servers = await (etcd === undefined
        ? startSealane(dir, { relays })
        : startEtcd(dir, etcd, { relays, hasDefaultSnapshots: true }));
      const absence = await Absence.begin(servers, relays);
      const target = { ...servers.target, urls: servers.target.urls.slice(absence.primary, absence.primary + 1) };
      generator = await (etcd === undefined ? startGenerator(target) : startEtcdGenerator(target));
      await generator.run({ ...SMALL, valueBytes, inFlight: IN_FLIGHT, ms: 0, operations: writes });
      const missed = await absence.close();
      await untilIdle(servers.pids.filter((_, index) => index !== absence.late));

      const [{ startMs, listensMs }, levelMs] = await Promise.all([absence.end(), absence.untilLevel()]);
      await absence.untilSettled();
      return {
        fromStartMs: levelMs - startMs,
        fromListeningMs: levelMs - listensMs,
        missedMib: missed / BYTES_PER_MIB,
        receivedMib: (await absence.received()).late / BYTES_PER_MIB,
      };
    } finally {
      await generator?.stop();
      await servers?.stop();
      await relays.stop();
    }
  });
}
