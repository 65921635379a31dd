/** Prometheus reads a node. */

import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { startNode } from "@sealane/node";
import { need } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { startMonitor } from "../src/index.js";

need("prometheus");

// Vitest shows the name of a skipped test, so it says what is missing.

test("Prometheus reads the metrics of a node", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-prometheus-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const dataDir = join(dir, "node");
  const monitor = await startMonitor({ dataDir, listen: { host: "127.0.0.1", port: 0 } });
  const node = await startNode({ dataDir, service: { type: "new" }, public: true, observer: monitor.observer });
  onTestFinished(() => node.stop());
  monitor.watch(node);

  const target = new URL(monitor.url ?? "").host;
  const config = {
    scrape_configs: [{ job_name: "sealane", scrape_interval: "1s", static_configs: [{ targets: [target] }] }],
  };
  await writeFile(join(dir, "prometheus.yml"), JSON.stringify(config)); // JSON is YAML too
  const flags = ["--web.listen-address=127.0.0.1:0", `--config.file=${dir}/prometheus.yml`];
  const prometheus = spawn("prometheus", [...flags, `--storage.tsdb.path=${dir}/data`], {
    stdio: ["ignore", "ignore", "pipe"],
  });
  onTestFinished(async () => {
    prometheus.kill();
    await once(prometheus, "exit");
  });
  const address = await listeningAddress(prometheus.stderr);

  const query = async (expression: string): Promise<unknown> => {
    const url = `http://${address}/api/v1/query?query=${encodeURIComponent(expression)}`;
    const answer = await fetch(url);
    if (!answer.ok) return undefined; // Prometheus is still starting.
    const found = (await answer.json()) as { data?: { result: { value: [number, string] }[] } };
    return found.data?.result[0]?.value[1];
  };
  await expect.poll(() => query("sealane_can_commit")).toBe("1");
  await expect.poll(() => query("sealane_committed_seqno > 0")).toBeDefined();
});

/** Prometheus chooses a free port, and its log names it. The rest of the log is not kept. */
async function listeningAddress(log: Readable): Promise<string> {
  return new Promise((resolve, reject) => {
    createInterface({ input: log })
      .on("line", (line) => {
        const [, address] = /Listening on.* address=(\S+)/.exec(line) ?? [];
        if (address !== undefined) resolve(address);
      })
      .on("close", () => reject(new Error("Prometheus ended before it listened")));
  });
}
