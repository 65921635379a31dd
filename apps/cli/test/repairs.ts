/** Damages the files of real nodes in all the ways that a disk can, and watches them heal. */
import { open, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { expect, onTestFinished } from "vitest";
import { command } from "./fake-io.js";
import { newDirectory, type RunningNode, run, settledNodes, threeNodes } from "./service.js";

const BLOCK_BYTES = 4_096;
/** No snapshot comes by itself during a test, so a damaged one cannot just be pushed out. */
const FILES = ["--cache-mb", "1", "--snapshot-every", "1000000"];
export const FLAGS = [...FILES, "--scrub-every", "2s", "--election-timeout", "2s"];
const PATIENT = { timeout: 90_000, interval: 250 };

const byNumber = (a: string, b: string): number => a.localeCompare(b, "en", { numeric: true });
const namesIn = async (folder: string, pattern: RegExp): Promise<string[]> =>
  (await readdir(folder)).filter((name) => pattern.test(name)).sort(byNumber);

/** The path of a file in a node's directory, by the name that the tests have for it. */
export async function pathOf(dataDir: string, what: string): Promise<string> {
  const [ledger, snapshots] = [join(dataDir, "ledger"), join(dataDir, "snapshots")];
  if (what === "first chunk") return join(ledger, (await namesIn(ledger, /committed$/))[0]);
  if (what === "committed chunk") return join(ledger, (await namesIn(ledger, /committed$/))[1]);
  if (what === "open chunk") return join(ledger, (await namesIn(ledger, /^ledger_\d+$/)).at(-1));
  if (what === "snapshot") return join(snapshots, (await namesIn(snapshots, /committed$/)).at(-1));
  return join(dataDir, what);
}

/** @param at - How far into the file the damage is, from 0 to 1. */
export async function harm(path: string, how: string, at = 0.5): Promise<void> {
  if (how === "deleted") return rm(path);
  const { size } = await stat(path);
  const middle = how === "header" ? 0 : Math.floor(size * at);
  const start = how === "bit" ? middle : middle - (middle % BLOCK_BYTES);
  const bytes =
    how === "bit" ? Buffer.of((await readFile(path))[start] ^ 4) : Buffer.alloc(Math.min(BLOCK_BYTES, size - start));
  const file = await open(path, "r+");
  await file.write(bytes, 0, bytes.length, start);
  await file.close();
}

/** Three nodes with several chunks, two snapshots, a page file, and a long open chunk. */
export async function filledService() {
  const at = await newDirectory();
  const founded = await threeNodes(at("node"), "--cache-mb", "1", "--snapshot-every", "60");
  const values = new Map<string, string>();
  const fill = async ({ client }: RunningNode, count: number) => {
    for (const end = values.size + count; values.size < end;) {
      const key = `key-${values.size}`;
      values.set(key, key.padEnd(3_000, "."));
      await client.put(key, values.get(key));
    }
  };
  const chunks = async ({ dataDir }: RunningNode) => (await namesIn(join(dataDir, "ledger"), /committed$/)).length;
  while ((await chunks(founded.nodes[0])) < 4) await fill(founded.nodes[0], 5);
  const hasSnapshots = async ({ dataDir }: RunningNode) =>
    (await namesIn(join(dataDir, "snapshots"), /committed$/)).length;
  await expect.poll(() => Promise.all(founded.nodes.map(hasSnapshots)), PATIENT).toEqual([2, 2, 2]);
  await Promise.all(founded.nodes.map(({ stop }) => stop()));
  const nodes = await Promise.all(founded.nodes.map(({ dataDir }) => run(dataDir, "start", ...FLAGS)));
  await settledNodes(...nodes);
  await fill(nodes[0], 200);
  await settledNodes(...nodes);
  return { at, nodes, values };
}

/**
 * Writes and reads until `end`, which fails if any answer was wrong or any confirmed write lost.
 */
export function keepWriting(nodes: readonly RunningNode[], values: Map<string, string>) {
  const client = connect({ urls: nodes.map(({ apiUrl }) => apiUrl), serviceCertificate: nodes[0].serviceCertificate });
  onTestFinished(() => client.close());
  const state = { isOver: false, confirmed: 0 };
  const read = async (key: string): Promise<void> => {
    const found = await client.get(key).catch((error) => (error.code === "not-found" ? {} : undefined));
    if (found !== undefined) expect(found.value, key).toBe(values.get(key));
  };
  const writing = (async () => {
    for (let count = 0; !state.isOver; count++) {
      const key = `live-${count}`;
      if (await client.put(key, key).catch(() => false)) state.confirmed += Number(values.set(key, key).has(key));
      await read([...values.keys()][(count * 7) % values.size]);
      await new Promise((resolve) => setTimeout(resolve, 50)); // The ledger must stay small.
    }
  })();
  writing.catch(() => {}); // `end` fails.
  return {
    async more(): Promise<void> {
      const { confirmed } = state;
      await expect.poll(() => state.confirmed, PATIENT).toBeGreaterThan(confirmed);
    },
    async end(): Promise<void> {
      state.isOver = true;
      await writing;
      for (const [key, value] of values) expect((await client.get(key)).value).toBe(value);
    },
  };
}

/** Waits until the node has its files again, as the command checks them, and `status` passes. */
export async function expectHealed(node: RunningNode, others: readonly RunningNode[]): Promise<void> {
  const { dataDir } = node;
  const chunksOf = async (each: RunningNode) => (await namesIn(join(each.dataDir, "ledger"), /^ledger_/)).join();
  const small = ["state.json", "node.json", "node.private.json", "behind.json"];
  const problem = async (): Promise<string | undefined> => {
    for (const name of small) JSON.parse(await readFile(join(dataDir, name), "utf8"));
    const copy = JSON.parse(await readFile(join(dataDir, "node.copy.private.json"), "utf8"));
    expect(JSON.parse(await readFile(join(dataDir, "node.private.json"), "utf8"))).toEqual({
      ...copy,
      sha256: undefined,
    });
    expect(await chunksOf(node)).toBe(await chunksOf(others[0]));
    const verified = await command(["ledger", "verify", dataDir, "--service-cert", join(dataDir, "service.pem")]);
    const status = await command(["status", ...node.service]);
    return verified.code + status.code === 0 ? undefined : `${verified.err} ${status.out} ${status.err}`;
  };
  await expect.poll(() => problem().catch(String), PATIENT).toBeUndefined();
}
