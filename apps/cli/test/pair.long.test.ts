/** Two nodes and all commands that a service needs, in this process. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { command, type Ended, FakeIo, ONE_LINE } from "./fake-io.js";

const ANY_PORT = ["--node", "127.0.0.1:0", "--api", "127.0.0.1:0", "--election-timeout", "60000"];

interface Started {
  readonly nodeId: string;
  readonly apiUrl: string;
  readonly memberKey: string;
  readonly monitorUrl: string;
  stop(): Promise<number>;
}

let dir = "";
const running: Started[] = [];
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-pair-"));
});
afterAll(async () => {
  for (const node of running) await node.stop();
  await rm(dir, { recursive: true });
});

async function startNode(...args: string[]): Promise<Started> {
  const io = new FakeIo();
  const ended = run([...args, ...ANY_PORT, "--json"], io);
  await io.spoken;
  expect(io.err).toEqual([]);
  const stop = (): Promise<number> => {
    io.signal("SIGTERM");
    return ended;
  };
  // its documented line
  const node = { ...(JSON.parse(io.out[0] ?? "") as Omit<Started, "stop">), stop };
  running.push(node);
  return node;
}

/** Repeats a command until its output fits, because nodes need a moment. */
async function eventually(args: readonly string[], fits: (ended: Ended) => boolean): Promise<Ended> {
  for (const deadlineMs = Date.now() + 300_000; ;) {
    const ended = await command(args);
    if (fits(ended)) return ended;
    if (Date.now() > deadlineMs) throw new Error(`the output never fitted: ${JSON.stringify(ended)}`);
  }
}

test("a second node joins, and without it the service says that it has no quorum", async () => {
  const first = await startNode("start", "--public", "--data-dir", join(dir, "n0"), "--monitor", "127.0.0.1:0");
  // People type localhost, but the certificate is for 127.0.0.1.
  const localhost = first.apiUrl.replace("127.0.0.1", "localhost");
  const service = ["--service-cert", join(dir, "n0", "service.pem")];
  const at = ["--url", localhost, ...service];
  const second = await startNode("join", ...at, "--data-dir", join(dir, "n1"));
  const member = ["--member-key", first.memberKey];
  // The first address is the joining node, which answers no client yet. So the next one is used.
  const either = ["--url", second.apiUrl, ...at];
  const trusted = await eventually(["trust", second.nodeId, ...member, ...either], ({ code }) => code === 0);
  expect(trusted.out[0]).toMatch(/^accepted in \d+\.\d+: the node is trusted at the host 127\.0\.0\.1$/);
  const atSecond = ["--url", second.apiUrl, ...service];
  await eventually(["status", ...atSecond], ({ out }) => out[0] === "service:     can commit");

  await writeFile(join(dir, "ships"), '"Vega"\n{"name":"Lyra"}\n');
  const appended = await command(["append", join(dir, "ships"), "--prefix", "ship", ...atSecond]);
  expect(appended).toMatchObject({ code: 0, err: "" });
  expect(await command(["append", join(dir, "ships"), "--prefix", "ship", ...at])).toEqual(appended);
  const [txId = ""] = (appended.out[1] ?? "").split(" ");
  expect(await command(["get", "ship-2", ...at])).toMatchObject({ out: ['{"name":"Lyra"}'] });
  expect(await command(["history", "key", "ship-2", ...at])).toMatchObject({ out: [`${txId}  {"name":"Lyra"}`] });
  const receipt = await command(["receipt", "get", second.apiUrl, txId, ...service]);
  await writeFile(join(dir, "receipt"), receipt.out.join(""));
  const verified = await command(["verify", join(dir, "receipt"), ...service]);
  expect(verified.out[0]).toBe(`Transaction ${txId} is committed`);

  expect(await second.stop()).toBe(0);
  const status = await eventually(["status", ...at], ({ out }) => out[0]?.includes("no quorum") === true);
  expect(status.out[0]).toBe("service:     no quorum: 1 of 2 nodes connected. Writes need 2");
  expect(status.out[1]).toContain(`missing:     ${second.nodeId} at 127.0.0.1:`);
  expect(status.out.at(-1)).toContain("NOT CONNECTED for");
  const ready = await fetch(`${first.monitorUrl}/ready`);
  expect(ready.status).toBe(503);
  expect(await ready.text()).toContain("not ready: no quorum: 1 of 2 nodes connected");
  const refused = await command(["append", "--prefix", "late", "--timeout", "1000", ...at], "1\n");
  expect(refused).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });
  expect(refused.err).toContain("run the command again with --prefix late");
  expect(await command(["get", "ship-1", "--serializable", ...at])).toMatchObject({ code: 0, out: ['"Vega"'] });

  expect(await first.stop()).toBe(0);
  expect(await command(["ledger", "verify", join(dir, "n1"), ...service])).toMatchObject({ code: 0, err: "" });
});

test("with --read-lease, the primary answers a read without asking the other node", async () => {
  const lease = ["--read-lease", "1"];
  const first = await startNode("start", "--public", "--data-dir", join(dir, "lease0"), ...lease);
  const service = ["--service-cert", join(dir, "lease0", "service.pem")];
  const at = ["--url", first.apiUrl, ...service];
  const second = await startNode("join", ...at, "--data-dir", join(dir, "lease1"), ...lease);
  await eventually(["trust", second.nodeId, "--member-key", first.memberKey, ...at], ({ code }) => code === 0);
  await eventually(["status", "--url", second.apiUrl, ...service], ({ out }) => out[0] === "service:     can commit");
  expect(await command(["put", "ship", '"Vega"', ...at])).toMatchObject({ code: 0 });
  // This read asks the other node, and so begins a lease of almost half the election timeout.
  expect(await command(["get", "ship", ...at])).toMatchObject({ code: 0 });

  await second.stop();
  expect(await command(["get", "ship", "--timeout", "10000", ...at])).toMatchObject({ code: 0, out: ['"Vega"'] });
});

test("while one of three nodes is dead, only that one can be removed, and --preview says so", async () => {
  const first = await startNode("start", "--public", "--data-dir", join(dir, "three0"), "--curve", "P-256");
  const service = ["--service-cert", join(dir, "three0", "service.pem")];
  const at = ["--url", first.apiUrl, ...service];
  const member = ["--member-key", first.memberKey];
  const add = async (name: string): Promise<Started> => {
    const node = await startNode("join", ...at, "--data-dir", join(dir, name));
    await eventually(["trust", node.nodeId, ...member, ...at], ({ code }) => code === 0);
    await eventually(["status", "--url", node.apiUrl, ...service], ({ out }) => out.includes("phase:       active"));
    return node;
  };
  const healthy = await add("three1");
  const dead = await add("three2");
  expect(await command(["put", "ship", '"Vega"', ...at])).toMatchObject({ code: 0 });
  await dead.stop();
  await eventually(["status", ...at], ({ out }) => out.some((line) => line.startsWith(`missing:     ${dead.nodeId}`)));

  const remove = (node: Started, ...flags: string[]) =>
    command(["remove", node.nodeId, ...member, "--url", healthy.apiUrl, ...service, ...flags]);
  const advice = expect.stringContaining("Remove the silent node first");
  expect(await remove(healthy, "--preview")).toMatchObject({ code: 0, out: [expect.any(String), advice] });
  expect(await remove(healthy)).toMatchObject({ code: 1, err: advice });
  expect(await remove(dead)).toMatchObject({ code: 0 });
  expect(await command(["remove", healthy.nodeId, ...member, ...at])).toMatchObject({ code: 0 });
});
