/** Real nodes whose state is many times their cache. */
import { truncateSync } from "node:fs";
import { readdir, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { call, found, joined, leaderOf, put, resume } from "./support.js";

const options = { cacheBytes: 64 * 1024, snapshotEvery: 100 };
const KEYS = Array.from({ length: 2_000 }, (_, at) => `event-${Math.imul(at, 0x9e3779b1) >>> 0}`);
const textOf = (key) => key.padEnd(400, ".");

function clientOf(...nodes) {
  const { serviceCertificate } = nodes[0].node;
  const client = connect({ urls: nodes.map(({ node }) => node.apiUrl), serviceCertificate, gather: true });
  onTestFinished(() => client.close());
  return client;
}

async function expectAll(watched) {
  const client = clientOf(watched);
  for (let from = 0; from < KEYS.length; from += 200) {
    const keys = KEYS.slice(from, from + 200);
    const found = await Promise.all(keys.map((key) => client.get(key, { consistency: "serializable" })));
    expect(keys.filter((key, at) => found[at]?.value !== textOf(key))).toEqual([]);
  }
}

async function fill(watched) {
  const client = clientOf(watched);
  for (let from = 0; from < KEYS.length; from += 100)
    await Promise.all(KEYS.slice(from, from + 100).map((key) => client.put(key, textOf(key))));
  await expect.poll(() => watched.node.state().snapshots.last, { timeout: 30_000 }).toBeGreaterThan(0);
}

const caughtUp = (watched, txId) =>
  expect
    .poll(() => Number(watched.node.state().committed.split(".")[1]), { timeout: 30_000 })
    .toBeGreaterThanOrEqual(Number(txId.split(".")[1]));

test("a node restarts from its checkpoint, and then gives its snapshot to a joiner", async () => {
  const before = await found(options);
  await fill(before);
  const { last } = before.node.state().snapshots;
  await before.node.stop();

  const first = await resume(before.dir, options);
  await first.node.ready;
  const { cache } = first.node.vitals;
  expect(cache.stateBytes).toBeGreaterThan(10 * options.cacheBytes);
  expect(cache.reads).toBeLessThan(cache.stateBytes / 4_096 / 2);
  expect(first.node.state().snapshots.last).toBeGreaterThanOrEqual(last);

  const second = await joined(first, options);
  expect(await readdir(join(second.dir, "snapshots"))).not.toEqual([]);
  await caughtUp(second, await put(first, "last"));
  for (const node of [first, second]) await expectAll(node);
  expect(second.node.vitals.cache.bytes).toBeLessThan(2 * options.cacheBytes);
});

test("a primary whose page file is overwritten builds it again, and no client gets a wrong answer", async () => {
  const electing = { ...options, electionTimeoutMs: 3_000 };
  const founder = await found(electing);
  const nodes = [founder, await joined(founder, electing), await joined(founder, electing)];
  await fill(founder);
  const first = await leaderOf(nodes);
  const path = join(first.dir, "pages.cache");
  await writeFile(path, Buffer.alloc((await stat(path)).size, 1), { flag: "r+" });

  const client = clientOf(...nodes);
  for (const key of KEYS.slice(0, 20)) expect((await client.get(key)).value).toBe(textOf(key));
  await first.until(() => first.events.some(({ type }) => type === "rebuilding"));
  await caughtUp(first, (await client.put("last", 1)).txId);
  const told = first.events.filter(({ type, percent }) => ["rebuilding", "repaired"].includes(type) && !percent);
  expect(told.map(({ type }) => type)).toEqual(["rebuilding", "repaired"]);
  await expectAll(first);
});

/** Another reader may have been faster, and the node may be back already. */
const answered = async (reply) => expect([200, 404, 503, 504]).toContain((await reply).status);

test.each([
  ["its own timers", (_, rebuilding) => Promise.race([rebuilding, delay(3_000)])],
  ["a monitor", (node) => [node.vitals, node.upgrade, node.state()]],
  ["a joiner", (node) => answered(call(node, "GET", "/node/snapshot"))],
  ["a read", (node) => answered(call(node, "GET", `/records/${KEYS[0]}`))],
  ["a write", (node) => answered(call(node, "PUT", `/records/${KEYS[0]}`, { value: textOf(KEYS[0]) }))],
])("a node continues if the first to meet a damaged page is %s", async (_, meet) => {
  // With four pages in memory, a few reads push out the node's own maps.
  const watched = await found({ cacheBytes: 16_384 });
  const [client, keys] = [clientOf(watched), KEYS.slice(0, 200)];
  await Promise.all(keys.map((key) => client.put(key, textOf(key))));
  const values = () => Promise.all(keys.map(async (key) => (await client.get(key)).value));
  await values();
  truncateSync(join(watched.dir, "pages.cache"));
  const rebuilding = watched.until(() => watched.events.some(({ type }) => type === "rebuilding"));
  await meet(watched.node, rebuilding);
  expect(await values()).toEqual(keys.map(textOf));
  await rebuilding;
});
