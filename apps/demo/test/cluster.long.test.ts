/** Real node processes that are killed: alone, and while clients write. */
import { execFileSync } from "node:child_process";
import { mkdtemp, readdir } from "node:fs/promises";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { Cluster } from "../src/cluster/cluster.js";
import { isAlive } from "./built.js";

// The node processes run the built script. This takes about a second when nothing changed.
const tsc = join(dirname(createRequire(import.meta.url).resolve("typescript/package.json")), "bin", "tsc");
execFileSync(process.execPath, [tsc, "-b"], { cwd: fileURLToPath(new URL("..", import.meta.url)), stdio: "inherit" });

/** Short, but long enough for a busy machine. */
const TIMES = { electionTimeoutMs: 1_500, heartbeatMs: 50, commitTimeoutMs: 1_000 };

/** How many writes a client sends at once, and how often. */
const BATCH = 50;
const BATCHES = 10;

test("a pair survives the kill of its primary, and leaves nothing behind", async () => {
  const dataDir = await mkdtemp(join(tmpdir(), "sealane-cluster-"));
  const cluster = await Cluster.open({ nodes: 2, dataDir, temporary: true, ...TIMES });
  onTestFinished(() => cluster.close());
  await cluster.bringUp();
  const pids = cluster.view().nodes.map(({ pid }) => pid ?? 0);
  await cluster.client(1).put("ship", "Vega");

  await cluster.node(0).kill();
  await expect(cluster.client(1).put("ship", "Lyra", { timeoutMs: 1_000 })).rejects.toThrow();
  await cluster.restart(0);
  expect(await cluster.client(0).get("ship")).toMatchObject({ value: expect.stringMatching(/^(Vega|Lyra)$/) });

  await cluster.close();
  expect(pids.filter(isAlive)).toEqual([]);
  await expect(readdir(dataDir)).rejects.toThrow("ENOENT");
});

test("no write is lost or done twice when the primary is killed in the middle of a batch", async () => {
  const dataDir = await mkdtemp(join(tmpdir(), "sealane-cluster-"));
  const cluster = await Cluster.open({ nodes: 3, dataDir, temporary: true, ...TIMES });
  onTestFinished(() => cluster.close());
  await cluster.bringUp();
  const urls = [0, 1, 2].map((node) => cluster.node(node).apiUrl);
  const client = connect({ urls, serviceCertificate: cluster.serviceCertificate, timeoutMs: 300_000 });
  onTestFinished(() => client.close());

  const keys = Array.from({ length: BATCHES * BATCH }, (_, number) => `ship-${number}`);
  const writes: Promise<unknown>[] = [];
  let answered = 0;
  for (let batch = 0; batch < BATCHES; batch++) {
    // All writes of a batch leave in one message of the client's session.
    for (const key of keys.slice(batch * BATCH, (batch + 1) * BATCH)) {
      writes.push(client.put(key, { key }).then(() => answered++));
    }
    await new Promise(setImmediate);
    if (batch !== BATCHES / 2) continue;
    expect(answered).toBeLessThan(writes.length);
    await cluster.node(0).kill();
  }
  await Promise.all(writes);

  // Each key was written. So each was written only once if there are as many entries as keys.
  let entries = 0;
  for await (const { publicMaps } of client.entries()) if (publicMaps.length === 0) entries += 1;
  expect(entries).toBe(keys.length);
});
