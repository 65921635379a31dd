/** Shows the lives of the services as a table and as charts. */
import { formatSpread, table } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { type Chart, drawChart } from "./chart.js";
import type { Life, MillionFigures, Sample } from "./index.js";

type Of = (sample: Sample) => number;

export function lifeTable({ keys, minutes, perSecond, lives }: MillionFigures): string[] {
  const seconds = (of: (life: Life) => number) => (life: Life) => `${of(life).toFixed(1)} s`;
  const millis = (ms: number | undefined) => (ms === undefined ? "–" : `${ms.toFixed(0)} ms`);
  const spread = (unit: string, of: Of) => (life: Life) =>
    `${formatSpread(spreadOf(life.samples.map(of)))} ${unit}`.trimEnd();
  const rows: readonly (readonly [what: string, of: (life: Life) => string])[] = [
    [`load ${keys.toLocaleString("en")} keys`, seconds(({ loadS }) => loadS)],
    ["restart a node", seconds(({ restartS }) => restartS)],
    ["join with a new node", seconds(({ joinS }) => joinS)],
    [
      `operations in ${minutes} min, at most ${perSecond.toLocaleString("en")} a second`,
      ({ operations }) => operations.toLocaleString("en"),
    ],
    ["p50 latency", spread("ms", ({ p50Ms }) => p50Ms)],
    ["p99 latency", spread("ms", ({ p99Ms }) => p99Ms)],
    ["worst latency", spread("ms", ({ worstMs }) => worstMs)],
    ["memory of a node", spread("MB", ({ memoryMb }) => memoryMb)],
    ["open files and connections", spread("", ({ descriptors }) => descriptors)],
    ["snapshots by the primary", ({ snapshots }) => String(snapshots ?? "–")],
    ["longest pause of the primary", ({ longestPauseMs }) => millis(longestPauseMs)],
    ["most processor time in one pause", ({ longestWorkMs }) => millis(longestWorkMs)],
  ];
  const names = lives.map(({ name }) => name);
  return table(
    ["", ...names],
    rows.map(([what, of]) => [what, ...lives.map(of)]),
  );
}

/** @returns the charts as SVG, by name. */
export function drawLives({ minutes, lives }: MillionFigures): ReadonlyMap<string, string> {
  const draw = (title: string, unit: string, of: Of): string => {
    const lines = lives.map(({ name, samples }) => ({ name, values: samples.map(of) }));
    const chart: Chart = { title, unit, isLogarithmic: unit === "ms", minutes, lines };
    return drawChart(chart);
  };
  return new Map([
    ["memory", draw("Memory of a node", "MB", ({ memoryMb }) => memoryMb)],
    ["disk", draw("Disk space of a node", "MB", ({ diskMb }) => diskMb)],
    ["descriptors", draw("Open files and connections of a node", "", ({ descriptors }) => descriptors)],
    ["p99", draw("p99 latency", "ms", ({ p99Ms }) => p99Ms)],
    ["worst", draw("Worst latency", "ms", ({ worstMs }) => worstMs)],
  ]);
}
