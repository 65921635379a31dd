/** A folder that grows into a service of real processes, with the commands of docs/deploying.md. */
import { existsSync } from "node:fs";
import { readFile, rename } from "node:fs/promises";
import { connect } from "@sealane/embedded";
import { formatSetting, parseSetting } from "@sealane/wire/internal";
import { expect, onTestFinished } from "vitest";
import { launch, started } from "./command.js";
import { ELECTING, HOST } from "./listen.js";
import { newDirectory, ok } from "./service.js";

export const PATIENTLY = { interval: 200, timeout: 120_000 };

let lastPort = 20_000;
/** With port 0, a folder would keep its default addresses. */
export const listening = () => ["--node", `${HOST}:${++lastPort}`, "--api", `${HOST}:${++lastPort}`];

/** Runs a node until the test ends. */
export async function runNode(dataDir: string, args: readonly string[]) {
  const child = launch([...args, ...ELECTING, "--data-dir", dataDir, "--json"]);
  let stderr = "";
  child.stderr.on("data", (chunk) => {
    stderr += chunk;
  });
  onTestFinished(() => void child.kill("SIGKILL"));
  const node = await started(child, 3_600_000);
  const stop = (signal: NodeJS.Signals = "SIGTERM") => child.kill(signal) && node.end;
  onTestFinished(async () => void (await stop("SIGKILL")));
  return { ...node, dataDir, stop, stderr: () => stderr };
}

export async function newLog() {
  const at = await newDirectory();
  const nodes = [];
  const first = listening();
  const setting = async () => (await readFile(at("ledger/setting.txt"), "utf8")).trim();
  const keyless = async () => formatSetting({ ...parseSetting(await setting()), key: undefined });
  const asOwner = async () => ["--url", await keyless(), "--member-key", at("recovery-key.pem")];
  return {
    at,
    nodes,
    setting,
    asOwner,
    /** Serves the folder `ledger`, and moves the owner's file away. */
    async serve(...flags: readonly string[]) {
      nodes[0] = await runNode(at("ledger"), ["start", "--app", "sealane/log", ...first, ...flags]);
      if (existsSync(at("ledger/recovery-key.pem")))
        await rename(at("ledger/recovery-key.pem"), at("recovery-key.pem"));
      return nodes[0];
    },
    async addNode() {
      const node = await runNode(at(`node${nodes.length}`), ["join", ...listening(), "--url", await keyless()]);
      nodes.push(node);
      await ok("trust", node.nodeId, ...(await asOwner()));
      await expect.poll(async () => parseSetting(await setting()).addresses.length, PATIENTLY).toBe(nodes.length);
      return node;
    },
    async restart(index: number, ...flags: readonly string[]) {
      nodes[index] = await runNode(nodes[index].dataDir, ["start", ...flags]);
      return nodes[index];
    },
    async connect(options = {}) {
      const client = connect(await setting(), options);
      onTestFinished(() => client.close().catch(() => {}));
      return client;
    },
  };
}
