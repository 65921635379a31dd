/** The results of a run as data. They are printed as a table or as JSON. */
import type { Spread } from "./statistics.js";

/** One measurement of one contestant. */
export interface Measure {
  readonly what: string;
  readonly contestant: string;
  readonly unit: string;
  readonly value: Spread;
}

/** A result, usually as a multiple of that of a peer. */
export interface Verdict {
  readonly what: string;
  readonly contestant: string;
  /** Whom the contestant is compared with. Absent if the result is not a ratio. */
  readonly peer?: string;
  /** Our result divided by the result of the peer within one round, or our result alone. */
  readonly result: Spread;
}

export interface Section {
  readonly title: string;
  readonly measures: readonly Measure[];
  readonly verdicts: readonly Verdict[];
  readonly remarks: readonly string[];
}

/** Compares a cost of Sealane with that of a peer. */
export function verdict(what: string, peer: string, result: Spread): Verdict {
  return { what, contestant: "sealane", peer, result };
}

export function formatSection({ title, measures, verdicts, remarks }: Section): string {
  const blocks = [[title, "=".repeat(title.length)], measureTable(measures), verdictTable(verdicts), remarks];
  const texts = blocks.filter((block) => block.length > 0).map((block) => block.join("\n"));
  return `${texts.join("\n\n")}\n`;
}

/** A Markdown table with a line for each measure, and a column for each contestant. */
export function measureTable(measures: readonly Measure[]): string[] {
  const cells = measures.map(({ what, unit, contestant, value }): Cell => {
    return { row: `${what} (${unit})`, column: contestant, text: formatSpread(value) };
  });
  return pivot("measure", cells);
}

/** A Markdown table with a line for each result and peer, and a column for each contestant. */
export function verdictTable(verdicts: readonly Verdict[]): string[] {
  const rowOf = ({ what, peer }: Verdict) => (peer === undefined ? what : `${what}, against ${peer}`);
  const cells = verdicts.map((verdict): Cell => {
    return { row: rowOf(verdict), column: verdict.contestant, text: formatSpread(verdict.result) };
  });
  return pivot("result", cells);
}

interface Cell {
  readonly row: string;
  readonly column: string;
  readonly text: string;
}

function pivot(title: string, cells: readonly Cell[]): string[] {
  const rows = [...new Set(cells.map(({ row }) => row))];
  const columns = [...new Set(cells.map(({ column }) => column))];
  if (rows.length === 0) return [];
  const textAt = (row: string, column: string): string =>
    cells.find((cell) => cell.row === row && cell.column === column)?.text ?? "";
  return table(
    [title, ...columns],
    rows.map((row) => [row, ...columns.map((column) => textAt(row, column))]),
  );
}

export function formatSpread({ median, min, max }: Spread): string {
  return min === max ? digits(median) : `${digits(median)} (${digits(min)}–${digits(max)})`;
}

/** Formats a number with about three significant digits. */
export function digits(value: number): string {
  if (value === 0) return "0";
  if (value >= 100) return Math.round(value).toLocaleString("en");
  if (value >= 10) return value.toFixed(1);
  return value >= 1 ? value.toFixed(2) : value.toPrecision(2);
}

/** Aligns the cells, so that the Markdown can be read as it is. */
export function table(head: readonly string[], rows: readonly (readonly string[])[]): string[] {
  const all = [head, ...rows];
  const widths = head.map((_, column) => Math.max(...all.map((row) => row[column]?.length ?? 0)));
  const line = (row: readonly string[], fill = " "): string =>
    `| ${row.map((cell, column) => cell.padEnd(widths[column] ?? 0, fill)).join(" | ")} |`;
  return [
    line(head),
    line(
      head.map(() => ""),
      "-",
    ),
    ...rows.map((row) => line(row)),
  ];
}
