/** `docs/reference/platforms.md` is true for the runtimes of this machine. */

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startCluster } from "@sealane/node/testing";
import { program } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { findRuntimes, TASKS, tryTasks } from "../src/runtimes.js";

const TIMEOUT_MS = 1_200_000;

/** The cells of the table, by the name of the runtime. */
async function readTable(): Promise<ReadonlyMap<string, readonly string[]>> {
  const text = await readFile(new URL("../../../docs/reference/platforms.md", import.meta.url), "utf8");
  const rows = text.split("\n").filter((line) => line.startsWith("|"));
  const cells = rows.map((row) => row.split("|").map((cell) => cell.trim()));
  return new Map(cells.map(([, name = "", ...rest]) => [name, rest.slice(0, -1)]));
}

test("the docs say what works on each runtime", { timeout: TIMEOUT_MS }, async () => {
  const table = await readTable();
  const names = Object.keys(TASKS);
  expect(table.get("runtime")).toEqual(names);

  const dir = await mkdtemp(join(tmpdir(), "sealane-runtimes-"));
  const cluster = await startCluster({ public: true, dir, nodes: 1 });
  onTestFinished(async () => {
    await cluster.stop();
    await rm(dir, { recursive: true });
  });
  const service = { url: cluster.urls[0] ?? "", certificate: join(dir, "node0", "service.pem") };
  const runtimes = await findRuntimes([process.execPath, program("deno"), program("bun")]);
  expect(runtimes).toHaveLength(3);
  for (const runtime of runtimes) {
    const claims = table.get(runtime.name);
    expect(claims, `the table has no row for ${runtime.name}`).toBeDefined();
    const failures = await tryTasks(runtime, service);
    const found = names.map((name) => (failures[name] === undefined ? "yes" : "no"));
    expect(found, JSON.stringify(failures)).toEqual(claims);
  }
});
