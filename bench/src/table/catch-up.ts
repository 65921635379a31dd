/** The lines of the table in which a backup catches up with an idle service. */
import { join } from "node:path";
import { Absence, BYTES_PER_MIB } from "../catch-up/absence.js";
import { type Generator, startGenerator } from "../load/generator.js";
import { withDirectory } from "../measure/directory.js";
import { Rounds } from "../measure/rounds.js";
import { Relays } from "../relays/relays.js";
import { startSealane } from "../servers/sealane.js";
import { type Servers, untilIdle } from "../servers/servers.js";
import type { ContestantName } from "./field.js";
import { type Backlog, SMALL } from "./lines.js";
import type { Peer } from "./peer.js";
import type { Row } from "./report.js";

const IN_FLIGHT = 256;

interface Return {
  readonly fromStartMs: number;
  readonly fromListeningMs: number;
  readonly missedMib: number;
  readonly receivedMib: number;
}

/** @param peer - Undefined measures Sealane alone. */
export async function measureCatchUp(backlog: Backlog, rounds: number, peer: Peer | undefined): Promise<Row[]> {
  const names: ContestantName[] = peer === undefined ? ["Sealane"] : ["Sealane", "peer"];
  const all = await Rounds.cold(names, rounds, (name) => returnOnce(backlog, name === "peer" ? peer : undefined));
  const row = (what: string, unit: string, of: (result: Return) => number): Row => {
    const figures = (name: ContestantName) => {
      const median = (key: keyof Return): number => all.spread(name, (result) => result[key]).median;
      return {
        ...all.spread(name, of),
        details: { missedMib: median("missedMib"), receivedMib: median("receivedMib") },
      };
    };
    const ours = { name: `${backlog.name}, ${what}`, unit, sealane: figures("Sealane") };
    return peer === undefined ? ours : { ...ours, etcd: figures("peer"), ratio: all.ratio("Sealane", "peer", of) };
  };
  return [
    row("from the start", "ms", ({ fromStartMs }) => fromStartMs),
    row("from listening", "ms", ({ fromListeningMs }) => fromListeningMs),
    row("received", "× missed", ({ receivedMib, missedMib }) => receivedMib / missedMib),
  ];
}

/**
 * Each round has a new service, because a snapshot of etcd grows with all earlier rounds.
 * @param peer - Undefined measures Sealane.
 */
function returnOnce({ writes, valueBytes }: Backlog, peer: Peer | undefined): Promise<Return> {
  return withDirectory(async (parent) => {
    const [dir, relays] = [join(parent, "servers"), new Relays(0)];
    let servers: Servers | undefined;
    let generator: Generator | undefined;
    try {
      servers = await (peer?.start ?? startSealane)(dir, { relays });
      const absence = await Absence.begin(servers, relays);
      const target = { ...servers.target, urls: servers.target.urls.slice(absence.primary, absence.primary + 1) };
      generator = await (peer?.startGenerator ?? startGenerator)(target);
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
