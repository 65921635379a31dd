/** etcd servers on loopback. Clients and servers prove who they are with mutual TLS. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { freePorts } from "@sealane/node/testing";
import { Agent, request } from "undici";
import { makeIdentities } from "../contestants/identity.js";
import type { Relays } from "../relays/relays.js";
import { ASK_MS_MAX, HOST, MARK_KEY, NODES, poll, type Servers } from "./servers.js";

const STOP_MS_MAX = 10_000;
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

interface EtcdOptions {
  /** The servers reach each other through these. */
  readonly relays?: Relays;
  /** Leaves it to etcd how many entries it keeps for a server that is behind. */
  readonly hasDefaultSnapshots?: boolean;
}

export async function startEtcd(dir: string, program: string, options: EtcdOptions = {}): Promise<Servers> {
  const { relays, hasDefaultSnapshots = false } = options;
  const [identity] = makeIdentities(1, "P-256");
  if (identity === undefined) throw new Error("one identity was made");
  const { certificate: cert, privateKey: key, serviceCertificate: ca } = identity;
  const files = { cert: join(dir, "cert.pem"), key: join(dir, "key.pem"), ca: join(dir, "ca.pem") };
  await mkdir(dir, { recursive: true });
  await writeFile(files.cert, cert);
  await writeFile(files.key, key, { mode: 0o600 });
  await writeFile(files.ca, ca);
  const urlOf = (port = 0): string => `https://${HOST}:${port}`;
  const [urls, peerPorts] = [(await freePorts(NODES)).map(urlOf), await freePorts(NODES)];
  const peerUrls = (await Promise.all(peerPorts.map((port, index) => relays?.before(index, port) ?? port))).map(urlOf);

  const run = (index: number): ChildProcess => {
    const flags = {
      name: `node${index}`,
      "data-dir": join(dir, `node${index}`),
      "listen-client-urls": urls[index],
      "advertise-client-urls": urls[index],
      "listen-peer-urls": urlOf(peerPorts[index]),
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
      ...(!hasDefaultSnapshots && { "snapshot-count": SNAPSHOT_COUNT }),
      logger: "zap",
      "log-level": "error",
    };
    const args = Object.entries(flags).map(([option, value]) => `--${option}=${value}`);
    const child = spawn(program, args, { stdio: "ignore", env: { PATH: process.env.PATH } });
    void relays?.assign(index, child.pid ?? 0);
    return child;
  };
  const children = urls.map((_, index) => run(index));
  const away = new Set<number>();
  const kill = (): void => {
    for (const child of children) child.kill("SIGKILL");
  };
  process.once("exit", kill);
  const dispatcher = new Agent({ connect: { ca, cert, key } });
  const ask = (index: number, path: string, question?: object): Promise<string> => {
    if (!isRunning(children[index])) throw new Error(`a server of ${program} has ended`);
    const post = question && ({ method: "POST", body: JSON.stringify(question) } as const);
    return request(`${urls[index]}${path}`, { ...post, dispatcher, signal: AbortSignal.timeout(ASK_MS_MAX) })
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
          if (away.has(index)) continue;
          if (/^etcd_server_is_leader 1$/m.test(await ask(index, "/metrics"))) return index;
        }
        return undefined;
      }),
    async revive(index) {
      await end(children[index]);
      children[index] = run(index);
      await untilHealthy(index);
    },
    leave(index) {
      away.add(index);
      return end(children[index], "SIGTERM");
    },
    async comeBack(index) {
      away.delete(index);
      children[index] = run(index);
    },
    peerPort: (index) => peerPorts[index] ?? 0,
    async mark(value) {
      const answer = await ask(await servers.primary(), "/v3/kv/put", { key: btoa(MARK_KEY), value: btoa(value) });
      if (!answer.includes('"revision"')) throw new Error(`etcd has not written the mark: ${answer}`);
    },
    hasMark: async (index, value) =>
      (await ask(index, "/v3/kv/range", { key: btoa(MARK_KEY), serializable: true })).includes(`"${btoa(value)}"`),
    // A snapshot of etcd has all that it keeps.
    untilWhole: async () => undefined,
    async stop() {
      await Promise.all([dispatcher.destroy(), ...children.map((child) => end(child))]);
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

async function end(child: ChildProcess | undefined, signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
  if (!isRunning(child)) return;
  const exited = once(child, "exit");
  child.kill(signal);
  const timer = setTimeout(() => child.kill("SIGKILL"), STOP_MS_MAX);
  await exited;
  clearTimeout(timer);
}
