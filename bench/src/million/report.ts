/** Shows the life of a service as a table and as charts. */
import { formatSpread, table } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { drawChart } from "./chart.js";
import type { Life, Sample } from "./index.js";

export function lifeTable(life: Life): string[] {
  const { keys, minutes, perSecond, samples } = life;
  const millis = (ms: number | undefined) => (ms === undefined ? "–" : `${ms.toFixed(0)} ms`);
  const spread = (key: keyof Sample) => formatSpread(spreadOf(samples.map((sample) => sample[key])));
  const operations = `operations in ${minutes} min, at most ${perSecond.toLocaleString("en")} a second`;
  return table(
    ["", "Sealane"],
    [
      [`load ${keys.toLocaleString("en")} keys`, `${life.loadS.toFixed(1)} s`],
      ["restart a node", `${life.restartS.toFixed(1)} s`],
      ["join with a new node", `${life.joinS.toFixed(1)} s`],
      [operations, life.operations.toLocaleString("en")],
      ["p50 latency", `${spread("p50Ms")} ms`],
      ["p99 latency", `${spread("p99Ms")} ms`],
      ["worst latency", `${spread("worstMs")} ms`],
      ["memory of a node", `${spread("memoryMb")} MB`],
      ["open files and connections", spread("descriptors")],
      ["snapshots by the primary", `${life.snapshots}`],
      ["longest pause of the primary", millis(life.longestPauseMs)],
      ["most processor time in one pause", millis(life.longestWorkMs)],
    ],
  );
}

/** @returns the charts as SVG, by name. */
export function drawLife({ minutes, samples }: Life): ReadonlyMap<string, string> {
  const draw = (title: string, unit: string, key: keyof Sample): string => {
    const lines = [{ name: "Sealane", values: samples.map((sample) => sample[key]) }];
    return drawChart({ title, unit, isLogarithmic: unit === "ms", minutes, lines });
  };
  return new Map([
    ["memory", draw("Memory of a node", "MB", "memoryMb")],
    ["disk", draw("Disk space of a node", "MB", "diskMb")],
    ["p99", draw("p99 latency", "ms", "p99Ms")],
  ]);
}
