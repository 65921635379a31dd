/** etcd servers on loopback. Clients and servers prove who they are with mutual TLS. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "@sealane/node/testing";
import { Agent, request } from "undici";
import { makeIdentities } from "../contestants/identity.js";
import { NODES, poll, type Servers } from "./servers.js";

const HOST = "127.0.0.1";
const ASK_MS_MAX = 5_000;
/** The most that etcd recommends. Large values might not fit into its default of 2 GB. */
const QUOTA_BYTES = 8 * 1024 ** 3;
/** The default since etcd 3.6, and Sealane's. With the earlier 100,000, etcd needs more memory. */
const SNAPSHOT_COUNT = 10_000;

/** @returns the version of an etcd program, or undefined if there is no such program. */
export async function etcdVersion(program: string): Promise<string | undefined> {
  try {
    const { stdout } = await promisify(execFile)(program, ["--version"], { timeout: ASK_MS_MAX });
    return /etcd Version: (\S+)/.exec(stdout)?.[1];
  } catch {
    return undefined;
  }
}

export async function startEtcd(dir: string, program: string): Promise<Servers> {
  const [identity] = makeIdentities(1, "P-256");
  if (identity === undefined) throw new Error("one identity was made");
  const { certificate: cert, privateKey: key, serviceCertificate: ca } = identity;
  const files = { cert: join(dir, "cert.pem"), key: join(dir, "key.pem"), ca: join(dir, "ca.pem") };
  await mkdir(dir, { recursive: true });
  await writeFile(files.cert, cert);
  await writeFile(files.key, key, { mode: 0o600 });
  await writeFile(files.ca, ca);
  const all = (await freePorts(2 * NODES)).map((port) => `https://${HOST}:${port}`);
  const [urls, peerUrls] = [all.slice(0, NODES), all.slice(NODES)];

  const run = (index: number): ChildProcess => {
    const options = {
      name: `node${index}`,
      "data-dir": join(dir, `node${index}`),
      "listen-client-urls": urls[index],
      "advertise-client-urls": urls[index],
      "listen-peer-urls": peerUrls[index],
      "initial-advertise-peer-urls": peerUrls[index],
      "initial-cluster": peerUrls.map((url, each) => `node${each}=${url}`).join(),
      "cert-file": files.cert,
      "key-file": files.key,
      "trusted-ca-file": files.ca,
      "client-cert-auth": true,
      "peer-cert-file": files.cert,
      "peer-key-file": files.key,
      "peer-trusted-ca-file": files.ca,
      "peer-client-cert-auth": true,
      "quota-backend-bytes": QUOTA_BYTES,
      "snapshot-count": SNAPSHOT_COUNT,
      logger: "zap",
      "log-level": "error",
    };
    const args = Object.entries(options).map(([option, value]) => `--${option}=${value}`);
    return spawn(program, args, { stdio: "ignore", env: { PATH: process.env.PATH } });
  };
  const children = urls.map((_, index) => run(index));
  const kill = (): void => {
    for (const child of children) child.kill("SIGKILL");
  };
  process.once("exit", kill);
  const dispatcher = new Agent({ connect: { ca, cert, key } });
  const ask = (index: number, path: string): Promise<string> => {
    if (!isRunning(children[index])) throw new Error(`a server of ${program} has ended`);
    return request(`${urls[index]}${path}`, { dispatcher, signal: AbortSignal.timeout(ASK_MS_MAX) })
      .then(({ body }) => body.text())
      .catch(() => "");
  };
  /** The answer is positive once the server can read linearizably, so it has everything. */
  const untilHealthy = (index: number): Promise<true> =>
    poll("etcd", async () => ((await ask(index, "/health")).includes('"true"') ? true : undefined));

  const servers: Servers = {
    get pids() {
      return children.map(({ pid }) => pid ?? 0);
    },
    target: { urls, ca, client: { cert, key } },
    primary: () =>
      poll("a leader of etcd", async () => {
        for (const index of urls.keys()) {
          if (/^etcd_server_is_leader 1$/m.test(await ask(index, "/metrics"))) return index;
        }
        return undefined;
      }),
    async revive(index) {
      await end(children[index]);
      children[index] = run(index);
      await untilHealthy(index);
    },
    async stop() {
      await Promise.all([dispatcher.destroy(), ...children.map(end)]);
      process.off("exit", kill);
    },
  };
  try {
    for (const index of urls.keys()) await untilHealthy(index);
    return servers;
  } catch (error) {
    await servers.stop();
    throw error;
  }
}

function isRunning(child: ChildProcess | undefined): child is ChildProcess {
  return child?.exitCode === null && child.signalCode === null;
}

async function end(child: ChildProcess | undefined): Promise<void> {
  if (!isRunning(child)) return;
  const exited = once(child, "exit");
  child.kill("SIGKILL");
  await exited;
}
