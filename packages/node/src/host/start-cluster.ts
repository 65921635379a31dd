/**
 * Starts a whole service in this process. It lives in a temporary directory, and ends with the
 * test.
 */

import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { parseAddress } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { DEFAULT_APP } from "../app/ownership.js";
import { type TestUser, userWithKey } from "../core/index.js";
import { DataDir } from "./directory/data-dir.js";
import { keylessError, survey } from "./directory/survey.js";
import type { RunningNode } from "./running-node.js";
import { readSetting } from "./setting-file.js";
import { NodeError } from "./shared/errors.js";
import { freePorts } from "./shared/free-ports.js";
import { FREE_PORT } from "./shared/stand-ins.js";
import { CURVES, checkSharedOptions, SHARED_OPTIONS } from "./start/check-options.js";
import { type NewService, type NodeOptions, type Settings, settingsOf } from "./start/options.js";
import { isUsed, startWith } from "./start-node.js";
import { vote } from "./vote.js";

export interface ClusterOptions
  extends Omit<NodeOptions, "dataDir" | "service" | "node" | "api" | "signal" | "standIns">,
    Pick<NewService, "curve"> {
  /** How many nodes. Default 3, the smallest service that survives the loss of a node. */
  readonly nodes?: number;
  /**
   * Keeps the service in this directory. The next cluster there continues it, with the same nodes
   * and addresses. Default: a temporary directory.
   */
  readonly dir?: string;
  /** The users of the application, by id. */
  readonly users?: Readonly<Record<string, TestUser>>;
}

export interface Cluster extends AsyncDisposable {
  readonly nodes: readonly RunningNode[];
  /** The addresses for clients, as `connect` takes them. */
  readonly urls: readonly string[];
  readonly serviceCertificate: string;
  /** With the default application, this gives the first API key, so that `connect` sends it. */
  readonly headers?: () => Readonly<Record<string, string>>;
  /** The private key (PEM) of the only member. It signs ballots, for example to add a user. */
  readonly memberKey: string;
  /**
   * Stops all nodes, and removes their files if the directory is temporary. `await using` does the
   * same.
   */
  stop(): Promise<void>;
}

const KNOWN: Known<ClusterOptions> = { nodes: ANY, dir: ANY, users: ANY, curve: CURVES, ...SHARED_OPTIONS };
const NODES_MAX = 9;
/** Nobody waits long in a test for a new primary. */
const TIMING = { electionTimeoutMs: 1_000, heartbeatMs: 50 };

/**
 * Starts a service and returns when all its nodes take part.
 * @throws {RangeError} unless there are 1 to 9 nodes.
 * @throws NodeError if a node cannot start. Nothing keeps running then.
 * @example
 * await using cluster = await startCluster({ app, nodes: 3 });
 * const api = connect<typeof app>(cluster);
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions("startCluster", options, KNOWN);
  checkSharedOptions(options);
  const { nodes: count = 3, dir: kept, users = {}, curve, ...nodeOptions } = options;
  if (!Number.isInteger(count) || count < 1 || count > NODES_MAX) {
    throw new RangeError(`a cluster for tests has 1 to ${NODES_MAX} nodes, not ${count}`);
  }
  for (const user of Object.values(users)) checkOptions("a user", user, { apiKey: ANY, roles: ANY });
  const dir = kept ?? (await mkdtemp(join(tmpdir(), "sealane-cluster-")));
  const nodes: RunningNode[] = [];
  const addresses = new Map<number, Pick<NodeOptions, "node" | "api">>();
  const start = async (index: number, service: NodeOptions["service"]): Promise<RunningNode> => {
    const dataDir = join(dir, `node${index}`);
    const own = { ...TIMING, ...nodeOptions, ...addresses.get(index), dataDir, service };
    const node = await startWith(own, clusterSettings(own));
    node.closed.catch(() => {}); // The test learns of it when its calls fail.
    nodes[index] = node;
    return node;
  };
  const stop = async (): Promise<void> => {
    await Promise.allSettled(nodes.map((node) => node.stop()));
    if (kept === undefined) await rm(dir, { recursive: true, force: true });
  };
  try {
    const unused = await checkDirectories(dir, count);
    // The nodes of a kept service need their ports again.
    const ports = kept === undefined ? [] : await freePorts(2 * unused.length);
    const next = () => ({ ...FREE_PORT, port: ports.pop() ?? 0 });
    for (const index of unused) addresses.set(index, { node: next(), api: next() });
    const first = await start(0, { type: "new", ...(curve && { curve }) });
    const { apiUrl: url, serviceCertificate = "" } = first; // A node that has founded a service knows it.
    const memberKey = await readFile(join(dir, "node0", NODE_FILES.memberKey), "utf8");
    const others = Array.from({ length: count - 1 }, (_, index) =>
      start(index + 1, { type: "join", url, serviceCertificate }),
    );
    await Promise.allSettled(others); // `stop` misses a node that is still starting
    for (const node of await Promise.all(others)) {
      if (node.state().phase !== "pending") continue;
      const { host } = parseAddress(node.apiAddress);
      await vote(first, memberKey, { type: "trust-node", nodeId: node.nodeId, host });
    }
    await Promise.all(nodes.map(({ ready }) => ready));
    for (const [userId, user] of Object.entries(users)) {
      await vote(first, memberKey, { type: "set-user", userId, user: userWithKey(suite, user) });
    }
    const urls = nodes.map(({ apiUrl }) => apiUrl);
    const key = (await readSetting(new DataDir(join(dir, "node0"))))?.key;
    const headers = key === undefined ? {} : { headers: () => ({ "x-api-key": key }) };
    return { nodes, urls, serviceCertificate, ...headers, memberKey, stop, [Symbol.asyncDispose]: stop };
  } catch (cause) {
    await stop();
    throw cause;
  }
}

/** While somebody writes an application, its ledger follows each new name. */
function clusterSettings(options: NodeOptions): Settings {
  const settings = settingsOf(options);
  if (options.development !== true || settings.appClaim.name === DEFAULT_APP) return settings;
  return { ...settings, appClaim: { ...settings.appClaim, names: undefined } };
}

/**
 * Looks at all directories before the first node writes. Nodes of different services would wait for
 * each other for ever.
 * @returns the numbers of the nodes that have not run yet.
 * @throws NodeError `data-dir-damaged`, and the errors of `survey`.
 */
async function checkDirectories(dir: string, count: number): Promise<number[]> {
  if (await isUsed(new DataDir(join(dir, `node${count}`)))) {
    const what = `${dir} holds more than ${count} nodes, and a majority of them may be missing`;
    throw new NodeError(
      "data-dir-in-use",
      `${what}. Start all of them with --nodes (in a program: nodes), or choose a new directory.`,
    );
  }
  const unused: number[] = [];
  let founder: readonly string[] = [];
  for (let index = 0; index < count; index++) {
    const path = join(dir, `node${index}`);
    const dataDir = new DataDir(path);
    const found = await survey(dataDir);
    if (found.type === "keyless") throw keylessError(dataDir, found.name);
    if (found.type === "unused") {
      unused.push(index);
      continue;
    }
    if (found.type === "attested") {
      throw new NodeError("bad-attestation", `${path} holds an attested node. Choose a new directory.`);
    }
    if (index === 0 && (await dataDir.keyFiles?.readMemberKey("member0")) === undefined) {
      const what = `${path} lacks member0.private.pem, with which the cluster votes`;
      throw new NodeError("data-dir-damaged", `${what}. Put the file back, or choose a new directory.`);
    }
    if (index === 0 && found.keyring !== undefined) founder = found.serviceIds;
    const mayAskAgain = index > 0 && !found.hasSecrets;
    if (mayAskAgain || found.serviceIds.some((id) => founder.includes(id))) continue;
    const what = `${path} holds a node, but ${join(dir, "node0")} holds no trusted node of its service`;
    throw new NodeError("data-dir-damaged", `${what}. Put the right directories back, or choose a new one.`);
  }
  return unused;
}
