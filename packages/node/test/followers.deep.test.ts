/** Followers are real processes here, and are killed while a service takes writes. */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Client, connect } from "@sealane/client";
import { type Database, followToWebhook } from "@sealane/client/follow";
import { program as pathOf } from "@sealane/test-support/programs";
import pg from "pg";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../src/testing.js";
import { clientOf, receiver, SECRET } from "./follow-world.js";
import { copyOf, found, put, resume, temporaryDir, WatchedNode } from "./support.js";

const bin = dirname(pathOf("postgres"));
const PATIENT = { timeout: 30_000, interval: 20 };

async function end(child: ChildProcess, signal: NodeJS.Signals): Promise<void> {
  if (child.exitCode === null && child.signalCode === null && child.kill(signal)) await once(child, "exit");
}

/** The server refuses root, and listens only on a socket in its directory. */
async function postgresIn(dir: string, programs: string) {
  const idOf = (flag: string) => Number(execFileSync("id", [flag, "nobody"], { encoding: "utf8" }));
  const as = process.getuid?.() === 0 ? { uid: idOf("-u"), gid: idOf("-g") } : undefined;
  if (as !== undefined) chownSync(dir, as.uid, as.gid);
  const options = { ...as, cwd: dir, stdio: "ignore" } as const;
  const data = join(dir, "data");
  execFileSync(join(programs, "initdb"), ["-D", data, "-U", "test", "-E", "UTF8", "--no-locale", "--no-sync"], options);
  const start = () => spawn(join(programs, "postgres"), ["-D", data, "-k", dir, "-c", "listen_addresses="], options);
  let server = start();
  const settings = { host: dir, user: "test", database: "postgres" };
  const pool = new pg.Pool(settings).on("error", () => {}) satisfies Database;
  onTestFinished(async () => {
    await pool.end();
    await end(server, "SIGQUIT");
  });
  const crash = async (): Promise<void> => {
    await end(server, "SIGQUIT");
    server = start();
  };
  return { settings, pool, crash };
}

async function service() {
  const cluster = await startCluster({ public: true, nodes: 3 });
  const client = connect(cluster);
  onTestFinished(async () => {
    client.close();
    await cluster.stop();
  });
  const follower = (options: object): ChildProcess => {
    const all = JSON.stringify({ urls: cluster.urls, serviceCertificate: cluster.serviceCertificate, ...options });
    const program = fileURLToPath(new URL("follower-process.js", import.meta.url));
    const child = spawn(process.execPath, [program, all], { stdio: "inherit" });
    onTestFinished(() => end(child, "SIGKILL"));
    return child;
  };
  const stopPrimary = async () => cluster.nodes.find((node) => node.state().role === "primary")?.stop();
  return { client, follower, stopPrimary };
}

/** Writes until `faults` has ended. @returns the transactions, in order. */
async function writeDuring(client: Client, faults: () => Promise<void>): Promise<string[]> {
  const txIds: string[] = [];
  let isOver = false;
  const write = async (): Promise<void> => {
    while (!isOver)
      txIds.push((await client.put(`key-${txIds.length % 7}`, [txIds.length, "\0ü😀", 2n ** 64n + 1n])).txId);
  };
  await Promise.all([write(), faults().finally(() => (isOver = true))]);
  return txIds;
}

test("two followers put each change into PostgreSQL once, while they, the database and the primary die", async () => {
  const { settings, pool, crash } = await postgresIn(await temporaryDir(), bin ?? "");
  const { client, follower, stopPrimary } = await service();
  const start = () => follower({ postgres: settings, table: "changes" });
  const rows = async () => (await pool.query("SELECT tx_id, value::text FROM changes ORDER BY seqno")).rows;
  const progress = async (): Promise<void> => {
    const before = (await rows().catch(() => [])).length;
    await expect.poll(async () => (await rows()).length, PATIENT).toBeGreaterThan(before + 10);
  };
  const followers = [start(), start()];
  const txIds = await writeDuring(client, async () => {
    for (let round = 0; round < 6; round++) {
      await progress();
      expect(followers.map(({ exitCode }) => exitCode)).toEqual([null, null]);
      for (const oldest of followers.splice(0, 1)) await end(oldest, "SIGKILL");
      followers.push(start());
      if (round === 2) await crash();
      if (round === 4) await stopPrimary();
    }
    await progress();
  });
  const expected = txIds.map((txId, index) => ({
    tx_id: txId,
    value: `[${index},"\\u0000ü😀",18446744073709551617]`,
  }));
  await expect.poll(rows, PATIENT).toEqual(expected);
  expect(followers.map(({ exitCode }) => exitCode)).toEqual([null, null]);
});

test("a webhook gets each change in order, while its follower is killed again and again", async () => {
  const { client, follower, stopPrimary } = await service();
  const { url, messages } = await receiver();
  const cursor = join(await temporaryDir(), "cursor");
  const start = () => follower({ url, secret: SECRET, cursor });
  const txIds = await writeDuring(client, async () => {
    for (let round = 0; round < 4; round++) {
      const child = start();
      const before = messages.length;
      if (round === 2) await stopPrimary();
      await expect.poll(() => messages.length, PATIENT).toBeGreaterThan(before + 10);
      await end(child, "SIGKILL");
    }
  });
  start();
  // Only the message that was under way comes again.
  const withoutRepeats = () =>
    messages.filter(({ id }, index) => id !== messages[index - 1]?.id).map(({ txId }) => txId);
  await expect.poll(withoutRepeats, PATIENT).toEqual(txIds);
});

test("a follower continues after a recovery that has lost nothing, and stops after one that has", async () => {
  // The receiver gets the last message, but the follower never learns that.
  const { url, messages } = await receiver((response, { body }) =>
    response.writeHead(body.includes('"lost"') ? 410 : 200).end(),
  );
  const cursor = join(await temporaryDir(), "cursor");
  const follow = (node: WatchedNode) => {
    const { client, serviceCertificate } = clientOf(node);
    return followToWebhook(client, { serviceCertificate, url, secret: SECRET, cursor, watch: false });
  };
  const recover = (dataDir: string) => WatchedNode.start({ dataDir, service: { type: "recover" } });
  const first = await found();
  const txIds = [await put(first, "first")];
  await follow(first);
  await first.node.stop();
  const whole = await recover(first.dir);
  txIds.push(await put(whole, "second"));
  await follow(whole);
  await whole.node.stop();
  const old = await copyOf(whole.dir);
  const later = await resume(whole.dir);
  txIds.push(await put(later, "lost"));
  await expect(follow(later)).rejects.toMatchObject({ code: "refused" });
  await later.node.stop();

  const restored = await recover(old);
  const stopped = { name: "ContradictionError", message: expect.stringContaining("begin with a new cursor") };
  await expect(follow(restored)).rejects.toMatchObject(stopped);
  for (const key of ["a", "b", "c", "d"]) await put(restored, key); // these take the lost seqnos
  await expect(follow(restored)).rejects.toMatchObject(stopped);
  expect(messages.map(({ txId }) => txId)).toEqual(txIds);
});
