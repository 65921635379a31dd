/** Shows the comparison with etcd as Markdown. */
import type { LoadResult } from "../load/generator.js";
import { digits, formatSpread, table } from "../measure/report.js";
import type { Spread } from "../measure/statistics.js";

interface Figures extends Spread {
  /** The medians of what else was measured in the same rounds. */
  readonly details: Partial<LoadResult> & { readonly missedMib?: number; readonly receivedMib?: number };
}

export interface Row {
  readonly name: string;
  readonly unit: string;
  readonly sealane: Figures;
  /** With `--release`, these are the figures of that release. */
  readonly etcd?: Figures;
  /** Sealane's figure divided by etcd's, round by round. */
  readonly ratio?: Spread;
  /** When and where the row was measured, if that was not in the run of its file. */
  readonly conditions?: string;
}

/** One run of `pnpm bench`. */
export interface TableFigures {
  /** The version of Node.js. */
  readonly node: string;
  readonly rows: readonly Row[];
}

export function comparisonTable({ rows }: TableFigures, peer = "etcd"): string[] {
  const lines = rows.map((row) => [`${row.name} (${row.unit})`, ...cellsOf(row)]);
  return table(["work", "Sealane", peer, "ratio"], lines);
}

/** Says the result of a row in one line, with the CPU time that an operation costs. */
export function progressLine({ name, unit, sealane, etcd }: Row, peer = "etcd"): string {
  const part = (who: string, { median, details }: Figures): string => {
    const { serverUs, clientUs, missedMib } = details;
    const text = `${who} ${digits(median)}`;
    if (missedMib !== undefined) return `${text} (${digits(missedMib)} MiB missed)`;
    if (serverUs === undefined || clientUs === undefined) return text;
    return `${text} (CPU: servers ${digits(serverUs)} µs, client ${digits(clientUs)} µs)`;
  };
  return `${name} (${unit}): ${part("Sealane", sealane)}${etcd === undefined ? "" : `; ${part(peer, etcd)}`}`;
}

function cellsOf(row: Row): string[] {
  return [row.sealane, row.etcd, row.ratio].map((spread) => (spread === undefined ? "–" : formatSpread(spread)));
}
