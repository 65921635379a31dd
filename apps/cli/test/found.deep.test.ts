/** `sealane found`, and real nodes that start from what it has made. */

import type { ChildProcess } from "node:child_process";
import { createHash, X509Certificate } from "node:crypto";
import { once } from "node:events";
import { cp, mkdir, readdir, readFile, rm, stat } from "node:fs/promises";
import type { AddressInfo } from "node:net";
import { createServer } from "node:net";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { run } from "../src/cli.js";
import { finished, launch, sealane, started } from "./command.js";
import { chunksOf, command, FakeIo } from "./fake-io.js";
import { ELECTING } from "./listen.js";
import { fails, newDirectory, ok } from "./service.js";

const HOSTS = ["127.0.29.1", "127.0.29.2", "127.0.29.3"];
const SOON = { timeout: 300_000, interval: 200 };

/** Holds two free ports of each host until `release`, and counts who calls there. */
async function holdPorts() {
  let calls = 0;
  const listen = async (host: string, port: number) => {
    const server = createServer((socket) => {
      calls += 1;
      socket.destroy();
    }).listen(port, host);
    await once(server, "listening");
    onTestFinished(() => void server.close());
    return server;
  };
  const [first = "", ...others] = HOSTS;
  const servers = [await listen(first, 0), await listen(first, 0)];
  const [node, api] = servers.map((server) => (server.address() as AddressInfo).port);
  for (const host of others) servers.push(await listen(host, node), await listen(host, api));
  return {
    flags: ["--node-port", `${node}`, "--api-port", `${api}`],
    urls: HOSTS.map((host) => `https://${host}:${api}`),
    async release(): Promise<number> {
      await Promise.all(servers.map((server) => once(server.close(), "close")));
      return calls;
    },
  };
}

async function curveOf(certificate: string): Promise<string | undefined> {
  return new X509Certificate(await readFile(certificate)).publicKey.asymmetricKeyDetails?.namedCurve;
}

function stderrOf(child: ChildProcess): () => string {
  let text = "";
  child.stderr?.on("data", (chunk) => {
    text += chunk;
  });
  return () => text;
}

async function start(dir: string) {
  const flags = ["--config", join(dir, "settings.yaml"), ...ELECTING, "--json"];
  const child = launch(["start", "--data-dir", dir, ...flags]);
  const said = stderrOf(child);
  const node = await started(child);
  const kill = async () => {
    node.process.kill("SIGKILL");
    return node.end;
  };
  onTestFinished(async () => void (await kill()));
  return { ...node, dir, kill, said };
}

test.runIf(process.platform === "linux")(
  "a founded service survives its primary, votes, and is opened from a backup",
  async () => {
    const at = await newDirectory();
    const ports = await holdPorts();
    const flags = ["--hosts", HOSTS.join(), "--members", "alice,bob,carol", "--user", "ada", "--role", "read"];
    const made = await sealane(["found", at("s"), ...flags, ...ports.flags]);
    expect(made).toMatchObject({ code: 0, stderr: "", stdout: await readFile(at("s/README.txt"), "utf8") });
    expect(await ports.release()).toBe(0);
    expect(await curveOf(at("s/service.pem"))).toBe("prime256v1");
    const spki = new X509Certificate(await readFile(at("s/service.pem"))).publicKey.export({
      type: "spki",
      format: "der",
    });
    expect(made.stdout).toContain(`\nfingerprint: ${createHash("sha256").update(spki).digest("hex")}\n`);
    const key = (name: string, kind: string) => at(`s/members/${name}/${kind}.pem`);
    for (const path of [at("s"), key("bob", "signing"), key("bob", "encryption"), at("s/user.key")])
      expect((await stat(path)).mode & 0o77).toBe(0);
    expect((await readdir(at("s/node0"))).filter((name) => name.startsWith("member"))).toEqual([]);

    const dirs = ["node0", "node1", "node2"].map(at);
    for (const [index, dir] of dirs.entries()) await cp(at(`s/node${index}`), dir, { recursive: true });
    const service = [...ports.urls.flatMap((url) => ["--url", url]), "--service-cert", at("s/service.pem")];
    // The node that has founded the service is not needed.
    const later = await Promise.all(dirs.slice(1).map(start));
    await ok("put", "ship-1", '"Vega"', ...service);
    const nodes = [await start(at("node0")), ...later];
    expect(nodes.map(({ apiUrl }) => apiUrl)).toEqual(ports.urls);
    expect(await ok("user", "list", ...service)).toEqual([expect.stringMatching(/^ada .*pilot/)]);

    // Any node may be the primary, and it may be in the middle of an election.
    const state = async (url: string) =>
      JSON.parse((await command(["status", "--json", "--url", url, ...service.slice(-2)])).out.join() || "{}");
    const primary = await vi.waitUntil(async () => (await state(`${ports.urls[1]}`)).network?.primary, SOON);
    await nodes.find(({ nodeId }) => nodeId === primary)?.kill();
    const [left, last] = nodes.filter(({ nodeId }) => nodeId !== primary);
    await ok("put", "ship-2", '"Altair"', ...service);
    const vote = (name: string) => ok("rotate-secret", "--member-key", key(name, "signing"), ...service);
    expect([await vote("carol"), await vote("alice")].join("\n")).toMatch(/^counted .*\naccepted /);

    // Both nodes that are left have every commit, because each needs both.
    await ok("backup", at("backup"), "--data-dir", `${left?.dir}`);
    const open = (...names: string[]) =>
      command([
        "ledger",
        "recover-secrets",
        at("backup"),
        "--out",
        at("secrets.json"),
        ...names.flatMap((name) => ["--encryption-key", key(name, "encryption")]),
      ]);
    expect((await open("bob")).code).toBe(1);
    expect((await open("bob", "carol")).code).toBe(0);
    expect((await ok("ledger", "show", at("backup"), "--secrets", at("secrets.json"))).join()).toContain("Altair");

    await last?.kill();
    const waiting = launch([
      "get",
      "ship-1",
      "--timeout",
      "5m",
      "--url",
      `${left?.apiUrl}`,
      "--service-cert",
      at("s/service.pem"),
    ]);
    const end = finished(waiting);
    const said = stderrOf(waiting);
    await expect.poll(said, SOON).toContain("sealane: waiting for the service: no quorum: 1 of 3 nodes connected");
    await start(`${last?.dir}`);
    expect(await end).toMatchObject({ code: 0, stdout: '"Vega"\n' });
  },
);

test.runIf(process.platform === "linux")(
  "it asks in a terminal, and members who keep their keys trust the nodes later, on P-384",
  async () => {
    const at = await newDirectory();
    await ok("found", at("keys"), "--members", "dora");
    const own = (name: string) => at(`keys/members/dora/${name}.pem`);
    const ports = await holdPorts();
    const answers = ["a b", HOSTS.join(" "), "alice, dora", "", at("none"), own("signing.pub"), own("encryption.pub")];
    const io = Object.assign(new FakeIo(chunksOf(`${answers.join("\n")}\n`)), {
      stdinIsTerminal: true,
      stderrIsTerminal: true,
    });
    expect(await run(["found", at("s"), "--curve", "P-384", ...ports.flags], io), io.err.join("\n")).toBe(0);
    expect(await curveOf(at("s/service.pem"))).toBe("secp384r1");
    expect(io.err.join("\n")).toMatch(/Expected three hosts.*no such file/s);
    expect(await readdir(at("s/members"))).toEqual(["alice"]);
    expect(await ports.release()).toBe(0);

    const nodes = await Promise.all(["node0", "node1", "node2"].map((name) => start(at(`s/${name}`))));
    const service = (index: number) => ["--url", `${ports.urls[index]}`, "--service-cert", at("s/service.pem")];
    const ids = io.out.flatMap((line) => /sealane trust (\w+)/.exec(line)?.[1] ?? []);
    expect(ids).toHaveLength(2);
    await expect
      .poll(() => nodes[1]?.said(), SOON)
      .toContain(`waits for the votes of the members. They run: sealane trust ${ids[0]}`);
    for (const id of ids) {
      for (const key of [at("s/members/alice/signing.pem"), own("signing")])
        await ok("trust", id, "--member-key", key, ...service(0));
    }
    await ok("put", "ship-1", "1", ...service(1));
    expect(await ok("get", "ship-1", ...service(2))).toEqual(["1"]);
  },
);

test("it destroys nothing, and leaves nothing after an error or Ctrl-C", async () => {
  const at = await newDirectory();
  await mkdir(at("s"));
  expect(await command(["found", at("s")])).toEqual(fails(/already exists/));
  await rm(at("s"), { recursive: true });
  expect(await command(["found", at("s"), "--members", "a", "--recovery-threshold", "2"])).toEqual(
    fails(/from 1 to 1/),
  );
  expect(await readdir(at("."))).toEqual([]);

  const child = launch(["found", at("s")]);
  const end = finished(child);
  const hasNode = async () =>
    (await readdir(at("."), { recursive: true }).catch(() => [])).some((name) => name.endsWith("node0"));
  await expect.poll(hasNode, { interval: 5 }).toBe(true);
  child.kill("SIGINT");
  expect(await end).toEqual({ code: 130, stdout: "", stderr: "sealane: stopped. Nothing was made.\n" });
  expect(await readdir(at("."))).toEqual([]);
});
