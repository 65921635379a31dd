/** The client and the command of a release work with today's nodes. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { Client } from "@sealane/client";
import { type NodeOptions, type RunningNode, startNode } from "@sealane/node";
import { Agent, fetch } from "undici";
import { expect, onTestFinished, test } from "vitest";
import type { Server } from "../src/ask.js";
import { FIRST_RELEASE, hasEvents, PATIENCE_MS, type Programs, until, voting } from "../src/programs.js";
import { programsOf, TODAY, temporaryDir } from "./support.js";

async function start(dataDir: string, options: Partial<NodeOptions> = {}): Promise<RunningNode> {
  const node = await startNode({
    dataDir,
    service: { type: "new" },
    public: true,
    electionTimeoutMs: PATIENCE_MS,
    ...options,
  });
  onTestFinished(() => node.stop());
  return node;
}

function joining({ apiUrl: url, serviceCertificate = "" }: Server): Pick<NodeOptions, "service"> {
  return { service: { type: "join", url, serviceCertificate } };
}

/**
 * A client that sends one HTTP request for each call. 0.1.0 has no other.
 * @param isImpatient - Its clock jumps past the time limit with each answer to a write.
 */
function fetchingClient(
  { name, library }: Programs,
  { apiUrl, serviceCertificate: ca }: RunningNode,
  isImpatient = false,
): Client {
  const dispatcher = new Agent({ connect: { ca } });
  onTestFinished(() => dispatcher.destroy());
  const make = name === FIRST_RELEASE ? library.client.createClient : library.client.connect;
  let jumpedMs = 0;
  // From 0.4.0 on, a client reads the node's last commit before its first write.
  const jump = (method = "GET"): void => {
    if (isImpatient && method !== "GET") jumpedMs += PATIENCE_MS;
  };
  return make({
    urls: [apiUrl],
    timeoutMs: PATIENCE_MS,
    fetch: (url, init) => fetch(url, { ...init, dispatcher }).finally(() => jump(init?.method)),
    clock: {
      nowMs: () => performance.now() + jumpedMs,
      after(ms, callback) {
        const timer = setTimeout(callback, ms);
        return () => clearTimeout(timer);
      },
    },
  });
}

async function useClient(client: Client, { nodeId, serviceCertificate }: RunningNode, key: string): Promise<void> {
  const { txId, created } = await client.put(key, { name: "Vega" });
  expect(created).toBe(true);
  expect(await client.get(key)).toEqual({ key, value: { name: "Vega" }, txId });
  await expect(client.get("nothing")).rejects.toMatchObject({ code: "not-found" });
  await client.waitForCommit((await client.put(key, 2, { commit: "async" })).txId);
  expect(await client.status(txId)).toBe("committed");
  expect((await client.history(key).next()).value).toEqual({ txId, value: { name: "Vega" } });
  expect((await client.entries().next()).value).toHaveProperty("writeSetDigest");
  expect(await client.entry(txId)).toMatchObject({ txId });
  for (const form of ["json", "cose"] as const) await client.receipt(txId, { form, serviceCertificate });
  expect(await client.network()).toMatchObject({
    serviceCertificate,
    nodes: expect.arrayContaining([expect.objectContaining({ id: nodeId })]),
  });
}

/** Registers the tests that each release must pass. */
export function testClientsOf(releases: readonly string[]): void {
  test.each(releases)("the client and the command of %s work at a backup", async (release) => {
    const programs = await programsOf(release);
    const { command, library } = programs;
    const dir = await temporaryDir();
    const firstDir = join(dir, "first");
    const lines = join(dir, "lines");
    const receipt = join(dir, "receipt");
    const first = await start(firstDir);
    const node = await start(join(dir, "second"), joining(first));
    // The ballots of 0.1.0 never ended, so no later node takes them.
    await until(() =>
      (release === FIRST_RELEASE ? TODAY : command).run("trust", node.nodeId, ...voting(firstDir, first)),
    );
    await node.ready;

    await useClient(fetchingClient(programs, node), node, "by-fetch");
    const certificate = ["--service-cert", join(firstDir, "service.pem")];
    const asking = ["--url", node.apiUrl, ...certificate];
    await writeFile(lines, '{"line": 1}\n');
    const [txId = "", key = ""] = (await command.run("append", lines, "--prefix", "log", ...asking)).trim().split(" ");
    expect(await command.json("get", key, ...asking)).toEqual([{ key, value: { line: 1 }, txId }]);
    expect(await command.json("history", "key", key, ...asking)).toMatchObject([{ txId }]);
    await writeFile(receipt, await command.run("receipt", "get", node.apiUrl, txId, ...certificate));
    await command.run("receipt", "verify", receipt, ...certificate);
    if (release === FIRST_RELEASE) return;

    const client = library.client.connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
    onTestFinished(() => client.close());
    await useClient(client, node, "by-session");
    // Earlier clients refuse the state of a node with post-quantum channels.
    if (!hasEvents(release)) return;
    for (const each of [client, fetchingClient(programs, node)]) expect(await each.state()).toHaveProperty("snapshots");
    expect(await command.run("status", ...asking)).toContain(node.nodeId);
  });

  test.each(releases.filter((release) => release !== FIRST_RELEASE))(
    "the client of %s learns that a write without a majority is undecided",
    async (release) => {
      const programs = await programsOf(release);
      const dir = await temporaryDir();
      const node = await start(join(dir, "first"), { commitTimeoutMs: 1_000 });
      const other = await start(join(dir, "second"), joining(node));
      await until(() => TODAY.run("trust", other.nodeId, ...voting(join(dir, "first"), node)));
      await other.ready;
      await other.stop();

      const client = fetchingClient(programs, node, true);
      await expect(client.put("ship", 1)).rejects.toMatchObject({ code: "undecided", txId: expect.any(String) });
    },
  );
}
