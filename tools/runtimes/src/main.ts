/**
 * `pnpm runtimes [PROGRAM…]`: tries the packages on `node`, `deno` and `bun` of this machine, and
 * on other programs that you name. Prints the table of `docs/reference/platforms.md`.
 */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import process from "node:process";
import { startCluster } from "@sealane/node/testing";
import { findRuntimes, TASKS, tryTasks } from "./runtimes.js";

const dir = await mkdtemp(join(tmpdir(), "sealane-runtimes-"));
const cluster = await startCluster({ public: true, dir, nodes: 1 });
const service = { url: cluster.urls[0] ?? "", certificate: join(dir, "node0", "service.pem") };
const names = Object.keys(TASKS);
const print = (cells: readonly string[]) => process.stdout.write(`| ${cells.join(" | ")} |\n`);
print(["runtime", ...names]);
print(["---", ...names.map(() => "---")]);
for (const runtime of await findRuntimes(["node", "deno", "bun", ...process.argv.slice(2)])) {
  const failures = await tryTasks(runtime, service);
  print([runtime.name, ...names.map((name) => (failures[name] === undefined ? "yes" : "no"))]);
  for (const [name, why] of Object.entries(failures)) {
    if (why !== undefined) process.stderr.write(`${runtime.name} cannot ${name}:\n${why}\n`);
  }
}
await cluster.stop();
await rm(dir, { recursive: true });
