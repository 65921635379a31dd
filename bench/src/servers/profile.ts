/** CPU profiles of the nodes of a service. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { LoadResult } from "../load/generator.js";
import { table } from "../measure/report.js";
import type { Cost } from "./costs.js";
import type { SealaneServers } from "./sealane.js";

const COSTS_SHOWN = 40;

/** Writes a profile of each node during `run`, and a text with the most expensive functions. */
export async function profile(
  servers: SealaneServers,
  directory: string,
  title: string,
  run: () => Promise<LoadResult>,
): Promise<void> {
  await mkdir(directory, { recursive: true });
  const file = join(directory, title.toLowerCase().replaceAll(/[^a-z0-9]+/g, "-"));
  const primary = await servers.primary();
  for (const { worker } of servers.nodes) await worker.call("startProfile");
  const { operations, serverUs } = await run();
  const texts = [`${title}: ${operations} operations, ${serverUs.toFixed(0)} µs of all nodes for each`];
  for (const [index, { worker }] of servers.nodes.entries()) {
    const costs = await worker.call("stopProfile", `${file}-node${index}.cpuprofile`);
    texts.push(`Node ${index}, ${index === primary ? "the primary" : "a backup"}`, costTable(costs));
  }
  await writeFile(`${file}.txt`, `${texts.join("\n\n")}\n`);
}

function costTable(costs: readonly Cost[]): string {
  const totalUs = costs.reduce((sum, { us }) => sum + us, 0);
  const rows = costs.slice(0, COSTS_SHOWN).map(({ name, us }) => [((100 * us) / totalUs).toFixed(1), name]);
  return table(["%", "function"], rows).join("\n");
}
