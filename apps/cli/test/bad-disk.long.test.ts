/** Three real processes, of which one has a bad disk. */
import { cp, rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { damageEntry } from "@sealane/test-support/damage";
import { expect, test } from "vitest";
import { sealane } from "./command.js";
import { HOST, STEADY } from "./listen.js";
import { newDirectory, type RunningNode, run, settledNodes, threeNodes } from "./service.js";

const LONG = { timeout: 240_000 };
const HASTY = ["--election-timeout", "1s"];

async function service() {
  const at = await newDirectory();
  const { nodes } = await threeNodes(at("node"));
  await settledNodes(...nodes);
  return nodes;
}

const again = ({ dataDir }: RunningNode, ...flags: readonly string[]) => run(dataDir, "start", ...flags);
const ledgerOf = ({ dataDir }: RunningNode): string => join(dataDir, "ledger");

async function statusOf({ service }: RunningNode) {
  const { code, stdout, stderr } = await sealane(["status", ...service]);
  return { code, stdout: stdout || stderr };
}

/** @returns the transaction of each record. Each value is its key, filled up to `bytes`. */
async function write({ client }: RunningNode, count: number, bytes = 0): Promise<readonly string[]> {
  const txIds = [];
  for (let key = 0; key < count; key++) txIds.push((await client.put(`${key}`, `${key}`.padEnd(bytes))).txId);
  return txIds;
}

/** The transactions of the records, as this node itself has them. */
async function heldBy({ client }: RunningNode, count: number) {
  const read = (key: number) =>
    client.get(`${key}`, { consistency: "serializable" }).then(
      ({ txId }) => txId,
      ({ code }) => code,
    );
  return Promise.all(Array.from({ length: count }, (_, key) => read(key)));
}

test("a flipped bit on one of two nodes that have some writes loses none of them", LONG, async () => {
  const [a, b, c] = await service();
  await c.stop();
  const written = await write(a, 8);
  await Promise.all([a.stop("SIGKILL"), b.stop("SIGKILL")]);
  await damageEntry(ledgerOf(b), written[0], "value");

  const [damaged, lagging] = await Promise.all([again(b, ...HASTY, "--log-level", "info"), again(c, ...HASTY)]);
  // These two are a majority. They have time for several elections, but must win none.
  const early = await lagging.client.put("early", 1, { timeoutMs: 5_000 }).catch(() => "refused");
  const waiting = await statusOf(damaged);

  const nodes = [await again(a, ...HASTY), damaged, lagging];
  await settledNodes(...nodes);
  for (const node of nodes) expect(await heldBy(node, 8)).toEqual(written);
  expect(early).toBe("refused");
  expect(waiting).toEqual({ code: 1, stdout: expect.stringMatching(/waits for other nodes/) });
  await expect.poll(() => statusOf(damaged)).toMatchObject({ code: 0 });
  await damaged.stop();
  expect((await damaged.end).stderr).toMatch(
    /cannot take part .* it needs entry \d+.*repaired ledger_1 from the node/s,
  );
});

// Only the next signature shows damage of the flags, and only to the backup.
const FIELDS = ["value", "flags"] as const;

test.each(FIELDS)("a flipped bit in the %s of an entry on the primary stops no lagging backup", LONG, async (field) => {
  const [count, bytes] = [120, 100_000];
  const [a, b, c] = await service();
  await c.stop();
  const written = await write(a, count, bytes);
  await damageEntry(ledgerOf(a), written[5], field);

  const lagging = await again(c, ...STEADY, "--monitor", `${HOST}:0`);
  const received = async (): Promise<number> => {
    const metrics = await (await fetch(`${lagging.monitorUrl}/metrics`)).text();
    return Number(/^sealane_message_bytes_total\{direction="received"\} (\d+)/m.exec(metrics)?.[1] ?? 0);
  };
  const bytesMax = 6 * count * bytes;
  const hasAll = async () => (await heldBy(lagging, count)).at(-1) === written.at(-1);
  await expect.poll(async () => (await received()) > bytesMax || (await hasAll())).toBe(true);
  expect(await received()).toBeLessThan(bytesMax);
  await settledNodes(a, b, lagging);
  expect(await heldBy(lagging, count)).toEqual(written);
  await expect.poll(async () => (await sealane(["ledger", "verify", a.dataDir])).code).toBe(0);
  await a.stop("SIGKILL");
  expect((await a.end).stderr).toMatch(/repaired ledger_\d+\S* from the node at/);
});

test("a backup whose directory has gone back gets its entries again, and helps to commit", LONG, async () => {
  const [a, b, c] = await service();
  await b.stop();
  await cp(b.dataDir, `${b.dataDir}-old`, { recursive: true });
  const newer = await again(b, ...STEADY);
  const written = await write(a, 8);
  await settledNodes(a, newer, c);
  await newer.stop();
  await rm(b.dataDir, { recursive: true });
  await rename(`${b.dataDir}-old`, b.dataDir);

  const older = await again(b, ...STEADY);
  await c.stop();
  await a.client.put("after", 1, { timeoutMs: 30_000 });
  expect(await heldBy(older, 8)).toEqual(written);
  await expect.poll(async () => (await statusOf(a)).stdout).toMatch(/^service: +can commit, but has no node to spare/);
});
