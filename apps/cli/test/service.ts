/** Services of real processes in a temporary directory, for the tests of proofs. */
import { existsSync } from "node:fs";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { Auditor } from "@sealane/client/auditor";
import { settled } from "@sealane/test-support/settled";
import { expect, onTestFinished } from "vitest";
import { launch, started } from "./command.js";
import { command } from "./fake-io.js";
import { LISTEN, STEADY } from "./listen.js";

export type RunningNode = Awaited<ReturnType<typeof run>>;

export async function newDirectory(): Promise<(name: string) => string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-auditor-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return (name) => join(dir, name);
}

/** Runs a command that must succeed, and returns its lines. */
export async function ok(...args: readonly string[]): Promise<readonly string[]> {
  const { code, out, err } = await command(args);
  expect(code, err).toBe(0);
  return out;
}

export const fails = (why: RegExp): object => ({ code: 1, out: [], err: expect.stringMatching(why) });

/** Runs a node until the test ends. A new service without `--app` is public. */
export async function run(dataDir: string, ...args: readonly string[]) {
  const isNew = args[0] === "start" && !existsSync(join(dataDir, "node.json"));
  const access = isNew && !args.includes("--app") ? ["--public"] : [];
  const {
    process: child,
    end,
    apiUrl,
    monitorUrl,
    nodeId,
  } = await started(launch([...args, ...access, "--data-dir", dataDir, "--json"]));
  const isJoining = args[0] === "join";
  const certificate = isJoining ? (args[args.indexOf("--service-cert") + 1] ?? "") : join(dataDir, "service.pem");
  const serviceCertificate = await readFile(certificate, "utf8");
  const client = connect({ urls: [apiUrl], serviceCertificate });
  const stop = async (signal: NodeJS.Signals = "SIGTERM"): Promise<void> => {
    client.close();
    child.kill(signal);
    await end;
  };
  onTestFinished(() => stop("SIGKILL"));
  const trust = ["--service-cert", certificate];
  return {
    ...{ apiUrl, monitorUrl, nodeId, dataDir, client, serviceCertificate, stop, end, trust },
    service: ["--url", apiUrl, ...trust],
    auditor: (saved?: string) => new Auditor(client, { serviceCertificate, saved }),
    /** Saves what `receipt get` prints. */
    async save(file: string, txId: string, ...flags: readonly string[]): Promise<string> {
      await writeFile(file, `${(await ok("receipt", "get", apiUrl, txId, ...trust, ...flags)).join("\n")}\n`);
      return file;
    },
  };
}

export async function settledNodes(...nodes: readonly RunningNode[]): Promise<void> {
  await settled(...nodes.map(({ client }) => client));
}

/** Founds a service of three nodes in the directories `<name>0` to `<name>2`. All take part. */
export async function threeNodes(name: string, ...flags: readonly string[]) {
  const first = await run(`${name}0`, "start", ...LISTEN, ...STEADY, ...flags);
  const member = ["--member-key", join(first.dataDir, "member0.private.pem")];
  const joined = async (index: number): Promise<RunningNode> =>
    run(`${name}${index}`, "join", ...first.service, ...LISTEN, ...STEADY, ...flags);
  const others = await Promise.all([joined(1), joined(2)]);
  for (const { nodeId, service } of others) {
    const trust = async () => (await command(["trust", nodeId, ...member, ...first.service])).code;
    await expect.poll(trust).toBe(0);
    await expect
      .poll(async () => (await command(["status", ...member, ...service])).out)
      .toContain("phase:       active");
  }
  return { nodes: [first, ...others] as const, member };
}
