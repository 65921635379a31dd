/** Directories of real nodes and their backups, for tests that damage copies of them. */
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Client, connect } from "@sealane/client";
import { nativeKeyWrapping } from "@sealane/crypto/native";
import { type NodeOptions, type RunningNode, startNode } from "@sealane/node";
import { afterAll, beforeAll, expect, vi } from "vitest";
import { run } from "../../src/cli.js";
import { command, type Ended, FakeIo } from "../fake-io.js";
import { HOST } from "../listen.js";

const LISTEN = { host: HOST, port: 0 };
export const QUICK = { node: LISTEN, api: LISTEN, electionTimeoutMs: 100, heartbeatMs: 20, commitTimeoutMs: 60_000 };
const NODE_FLAGS = ["--node", `${HOST}:0`, "--api", `${HOST}:0`, "--election-timeout", "100", "--heartbeat", "20"];

export const MEMBER_KEY = "member0.encryption.private.pem";

/**
 * - `node`: a lone node with snapshots and the record `last`. `backup` has all of it.
 * - `stale`: the same node before its first snapshot. `stale-backup` is its backup.
 * - `other`: the node of another service. `other-backup` is its backup.
 * - `pending`: a node that has asked to join a third service.
 */
export type Original = "node" | "stale" | "other" | "pending" | "backup" | "stale-backup" | "other-backup";

export class World {
  #root = "";
  #running: RunningNode | undefined;

  /** Makes the directories before the first test of a file. */
  constructor() {
    beforeAll(() => this.#make());
    afterAll(async () => {
      vi.restoreAllMocks();
      await this.#running?.stop();
      await rm(this.#root, { recursive: true, force: true });
    });
  }

  /** No test may change what is here. */
  path(name: Original | "secrets.json" | "running", ...inside: string[]): string {
    return join(this.#root, name, ...inside);
  }

  /** The flags that name a running node of the third service. */
  get service(): string[] {
    return ["--url", this.#running?.apiUrl ?? "", "--service-cert", this.path("running", "service.pem")];
  }

  /** The flags with which `restore` opens the ledger of `node`. */
  get secrets(): string[] {
    return ["--secrets", this.path("secrets.json"), "--service-cert", this.path("node", "service.pem")];
  }

  /** @returns a new directory with copies of these, under the same names. */
  async copy(...names: Original[]): Promise<string> {
    const dir = await mkdtemp(join(this.#root, "copy-"));
    for (const name of names) await cp(this.path(name), join(dir, name), { recursive: true });
    return dir;
  }

  async #make(): Promise<void> {
    this.#root = await mkdtemp(join(tmpdir(), "sealane-directories-"));
    // Making an RSA key takes most of the time that a node needs to start.
    const keys = Array.from({ length: 3 }, nativeKeyWrapping.generateKeyPair);
    let made = 0;
    const generate = nativeKeyWrapping.generateKeyPair;
    vi.spyOn(nativeKeyWrapping, "generateKeyPair").mockImplementation(() => keys[made++ % keys.length] ?? generate());

    // This node starts first, so that it cannot take the ports of a stopped one.
    const service = { type: "new", curve: "P-256" } as const;
    this.#running = await startNode({ ...QUICK, dataDir: this.path("running"), service });
    await write(this.path("node"), ["first"]);
    await cp(this.path("node"), this.path("stale"), { recursive: true });
    await write(this.path("node"), ["last"], { snapshotEvery: 4 });
    await write(this.path("other"), ["other"], { snapshotEvery: 4 });
    const done = [
      await start(["join", "--data-dir", this.path("pending"), "--from-beginning", ...this.service]),
      await command(["backup", this.path("backup"), "--data-dir", this.path("node")]),
      await command(["backup", this.path("stale-backup"), "--data-dir", this.path("stale")]),
      await command(["backup", this.path("other-backup"), "--data-dir", this.path("other")]),
      await recoverSecrets(this.path("node"), this.path("secrets.json")),
    ];
    for (const { code, err } of done) expect(code, err).toBe(0);
  }
}

export function recoverSecrets(dataDir: string, out: string): Promise<Ended> {
  return command(["ledger", "recover-secrets", dataDir, "--encryption-key", join(dataDir, MEMBER_KEY), "--out", out]);
}

/** Starts the node, writes and stops it. With `snapshotEvery` it first takes two snapshots. */
export async function write(
  dataDir: string,
  keys: readonly string[],
  options: Partial<NodeOptions> = {},
): Promise<void> {
  await withClient(dataDir, options, async (client, node) => {
    const snapshots = new Set([node.state().snapshots.last]);
    for (let count = 0; options.snapshotEvery !== undefined && snapshots.size < 3; count++) {
      await client.put("filler", count);
      snapshots.add(node.state().snapshots.last);
    }
    for (const key of keys) await client.put(key, key);
  });
}

/** Starts the node, reads a record and stops it. */
export function read(dataDir: string, key: string): Promise<unknown> {
  return withClient(dataDir, {}, async (client) => (await client.get(key)).value);
}

async function withClient<T>(
  dataDir: string,
  options: Partial<NodeOptions>,
  use: (client: Client, node: RunningNode) => Promise<T>,
): Promise<T> {
  const node = await startNode({
    ...QUICK,
    dataDir,
    service: { type: "new", curve: "P-256" },
    public: true,
    ...options,
  });
  try {
    await node.ready;
    const serviceCertificate = await readFile(join(dataDir, "service.pem"), "utf8");
    const client = connect({ urls: [node.apiUrl], serviceCertificate, timeoutMs: 60_000 });
    return await use(client, node).finally(() => client.close());
  } finally {
    await node.stop();
  }
}

/** Runs a command that starts a node, and stops the node as soon as it has started. */
export async function start(args: readonly string[]): Promise<Ended> {
  const io = new FakeIo();
  const printLine = io.printLine.bind(io);
  io.printLine = (text) => {
    io.signal("SIGTERM");
    return printLine(text);
  };
  const code = await run([...args, ...NODE_FLAGS, "--json"], io);
  return { code, out: io.out, err: io.err.join("\n") };
}
