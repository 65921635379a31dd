/** Measures the table that compares Sealane with etcd. */
import type { LoadResult } from "../load/generator.js";
import { Rounds } from "../measure/rounds.js";
import { profile } from "../servers/profile.js";
import { measureCatchUp } from "./catch-up.js";
import { type ContestantName, Field } from "./field.js";
import { BACKLOGS, GROUPS, type Line, SMALL, STEADY } from "./lines.js";
import type { Peer } from "./peer.js";
import type { Row } from "./report.js";
import { measureSteady } from "./steady.js";

/**
 * `warmUp` is a number of writes. They let V8 compile the code of the nodes and of the client.
 * `returns` is the number of rounds in which a backup catches up.
 */
const FULL = { rounds: 5, ms: 2_000, warmUp: 20_000, returns: 3 };
const QUICK = { rounds: 2, ms: 300, warmUp: 2_000, returns: 1 };
const LUKEWARM_WRITES = 200;
/** At least so many, so that a profile shows more than the start. */
const PROFILED_OPERATIONS = 5_000;
const DETAILS = ["perSecond", "p50Ms", "p99Ms", "worstMs", "serverUs", "clientUs", "residentMb", "failures"] as const;

export interface TableOptions {
  readonly quick: boolean;
  /** Measures only the lines whose name contains one of these texts. */
  readonly only?: readonly string[] | undefined;
  /** Where to write CPU profiles, if they are wanted. */
  readonly profile?: string | undefined;
  /** Undefined measures Sealane alone. */
  readonly peer: Peer | undefined;
}

/** @param tell - Gets each row as soon as it is measured. */
export async function benchTable(options: TableOptions, tell: (row: Row) => void): Promise<readonly Row[]> {
  const { only = [""], peer, quick } = options;
  const rows: Row[] = [];
  function add(row: Row): void {
    rows.push(row);
    tell(row);
  }
  const isChosen = ({ name }: { readonly name: string }): boolean => only.some((text) => name.includes(text));
  for (const { curve, lines } of GROUPS) {
    const chosen = lines.filter(isChosen);
    if (chosen.length === 0) continue;
    await Field.with({ peer, curve }, async (field) => {
      await field.fill(SMALL.keys);
      const operations = chosen[0]?.isLukewarm ? 1 : (quick ? QUICK : FULL).warmUp;
      await field.warmUp({ ...SMALL, inFlight: 64, ms: 0, operations });
      for (const line of chosen) add(await measure(field, line, options));
    });
  }
  for (const backlog of BACKLOGS.filter(isChosen))
    (await measureCatchUp(backlog, (quick ? QUICK : FULL).returns, peer)).forEach(add);
  if (isChosen(STEADY)) (await measureSteady(quick, peer)).forEach(add);
  return rows;
}

async function measure(field: Field, line: Line, options: TableOptions): Promise<Row> {
  const { rounds, ms, warmUp } = options.quick ? QUICK : FULL;
  const [{ fault }, load] = [line, { ...line.load, ms }];
  if (fault !== undefined) {
    return rowOf(line, await Rounds.cold(field.names, rounds, (name) => field.runThrough(fault, name, load)), []);
  }
  if (line.isLukewarm) {
    const few = { ...load, ms: 0, operations: LUKEWARM_WRITES };
    return rowOf(line, await Rounds.cold(field.names, rounds, (name) => field.run(name, few)), DETAILS);
  }
  await field.fill(load.keys);
  // Some code runs only once for each commit or each read, and has hardly run so far.
  await field.warmUp({ ...load, operations: warmUp / 5 });
  const row = rowOf(line, await Rounds.cold(field.names, rounds, (name) => field.run(name, load)), DETAILS);
  if (options.profile !== undefined) {
    const run = () => field.run("Sealane", { ...load, operations: PROFILED_OPERATIONS });
    await profile(field.sealane, options.profile, line.name, run);
  }
  return row;
}

function rowOf(
  { name, unit, metric }: Line,
  rounds: Rounds<ContestantName, Partial<LoadResult>>,
  details: readonly (keyof LoadResult)[],
): Row {
  const of = (key: keyof LoadResult) => (result: Partial<LoadResult>) => result[key] ?? Number.NaN;
  const figures = (contestant: ContestantName) => {
    const medians = details.map((key): [string, number] => [key, rounds.spread(contestant, of(key)).median]);
    return { ...rounds.spread(contestant, of(metric)), details: Object.fromEntries(medians) };
  };
  const row = { name, unit, sealane: figures("Sealane") };
  if (!rounds.names.includes("peer")) return row;
  return { ...row, etcd: figures("peer"), ratio: rounds.ratio("Sealane", "peer", of(metric)) };
}
