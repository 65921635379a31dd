/** Sealane nodes on loopback, each in a process of its own. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { ClientError, connect } from "@sealane/client";
import { parseCertificate, pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { NodeOptions } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import { base64, NodeId } from "@sealane/wire";
import { type Ballot, ballotBytes, type GovernanceAction } from "@sealane/wire/api";
import { Agent, request } from "undici";
import { Worker } from "../measure/worker.js";
import type { Relays } from "../relays/relays.js";
import type { NodeFunctions } from "./node-process.js";
import { ASK_MS_MAX, HOST, MARK_KEY, NODES, poll, type Servers } from "./servers.js";

export type Curve = "P-384" | "P-256";

type Ports = Readonly<Record<"node" | "api", NonNullable<NodeOptions["node"]>>>;

interface Node {
  readonly dataDir: string;
  /** It leads through no relay. */
  readonly url: string;
  readonly ports: Ports;
  readonly worker: Worker<NodeFunctions>;
}

export interface SealaneServers extends Servers {
  readonly nodes: readonly Node[];
  /** Stops a node in order, starts it again, and waits until it has everything. */
  restart(index: number): Promise<void>;
  /** Adds a node, and waits until it has everything. */
  join(): Promise<void>;
}

/** All other options of the nodes have their defaults. */
export interface SealaneOptions {
  readonly curve?: Curve | undefined;
  /** A built checkout, or a project with the package `sealane`. Default: this checkout. */
  readonly release?: string | undefined;
  /** The nodes reach both ports of each other through these. */
  readonly relays?: Relays;
  readonly timing?: Pick<NodeOptions, "electionTimeoutMs" | "heartbeatMs">;
  readonly cacheBytes?: number;
  readonly snapshotEvery?: number;
}

export async function startSealane(dir: string, options: SealaneOptions = {}): Promise<SealaneServers> {
  const { curve, release, relays, timing, ...others } = options;
  const settings = { ...timing, ...others };
  const nodes: Node[] = [];
  const away = new Set<number>();
  const start = async (index: number, service: NodeOptions["service"]) => {
    const ports = nodes[index]?.ports ?? (await newPorts(index, relays));
    const worker = new Worker<NodeFunctions>(new URL("node-process.js", import.meta.url));
    const node: Node = { dataDir: join(dir, `node${index}`), worker, ports, url: `https://${HOST}:${ports.api.port}` };
    nodes[index] = node;
    await relays?.assign(index, worker.pid);
    const started = await worker.call("start", { dataDir: node.dataDir, service, ...ports, ...settings }, release);
    away.delete(index);
    return { node, ...started };
  };
  let dispatcher: Agent | undefined;
  const stop = async (): Promise<void> => {
    await dispatcher?.destroy();
    await Promise.all(nodes.map(({ worker }) => worker.stop()));
  };
  const primary = (): Promise<number> =>
    poll("a primary", async () => {
      const states = await Promise.all(
        nodes.map(({ worker }, at) => (away.has(at) ? undefined : worker.call("progress"))),
      );
      const index = states.findIndex((state) => state?.role === "primary");
      return index < 0 ? undefined : index;
    });
  /** Waits until a node has what the primary has now. */
  const untilComplete = async ({ worker }: Node): Promise<void> => {
    await worker.call("ready");
    const target = (await nodes[await primary()]?.worker.call("progress"))?.lastSeqno ?? 0;
    await poll("a node", async () => ((await worker.call("progress")).lastSeqno >= target ? true : undefined));
  };
  const resume = async (index: number): Promise<void> => untilComplete((await start(index, { type: "resume" })).node);
  try {
    const first = await start(0, curve === undefined ? { type: "new" } : { type: "new", curve });
    const [{ url }, ca] = [first.node, first.serviceCertificate];
    const agent = new Agent({ connect: { ca } });
    dispatcher = agent;
    const askMark = async (index: number, query: string, value?: string): Promise<string> => {
      const put = {
        method: "PUT",
        headers: { "content-type": "application/json" },
        body: JSON.stringify({ value }),
      } as const;
      const how = { ...(value !== undefined && put), dispatcher: agent, signal: AbortSignal.timeout(ASK_MS_MAX) };
      return (await request(`${nodes[index]?.url}/records/${MARK_KEY}${query}`, how)).body.text();
    };
    const member = await readFile(join(first.node.dataDir, "member0.private.pem"), "utf8");
    const joinService = async (): Promise<void> => {
      const { node, nodeId } = await start(nodes.length, { type: "join", url, serviceCertificate: ca });
      await trust(url, ca, member, NodeId.parse(nodeId));
      await untilComplete(node);
    };
    while (nodes.length < NODES) await joinService();
    return {
      nodes,
      get pids() {
        return nodes.map(({ worker }) => worker.pid);
      },
      get target() {
        return { urls: nodes.map((node) => node.url), ca };
      },
      primary,
      async revive(index) {
        await nodes[index]?.worker.kill();
        await resume(index);
      },
      async restart(index) {
        await nodes[index]?.worker.stop();
        await resume(index);
      },
      async leave(index) {
        away.add(index);
        await nodes[index]?.worker.stop();
      },
      async comeBack(index) {
        await start(index, { type: "resume" });
      },
      peerPort: (index) => nodes[index]?.ports.node.port ?? 0,
      async mark(value) {
        const answer = await askMark(await primary(), "", value);
        if (!answer.includes('"created"')) throw new Error(`Sealane has not written the mark: ${answer}`);
      },
      hasMark: async (index, value) =>
        (await askMark(index, "?consistency=serializable").catch(() => "")).includes(`"${value}"`),
      async untilWhole(index) {
        await poll("the old entries", async () => (await nodes[index]?.worker.call("isWhole")) || undefined);
      },
      join: joinService,
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
}

/** A node keeps its ports, because it needs them again after it was killed. */
async function newPorts(index: number, relays: Relays | undefined): Promise<Ports> {
  const [node = 0, api = 0] = await freePorts(2);
  const listen = async (port: number): Promise<Ports["node"]> => ({
    host: HOST,
    port,
    ...(relays && { published: `${HOST}:${await relays.before(index, port)}` }),
  });
  return { node: await listen(node), api: await listen(api) };
}

/** Votes for a node that has asked to join. */
async function trust(url: string, ca: string, memberKey: string, nodeId: NodeId): Promise<void> {
  const client = connect({ urls: [url], serviceCertificate: ca });
  const ballot = trustBallot(memberKey, ca, nodeId);
  await poll("a node that asks to join", () =>
    client.ballot(ballot).catch((error: unknown) => {
      // The request of the node is still on its way.
      if (error instanceof ClientError && error.code === "not-found") return undefined;
      throw error;
    }),
  );
  client.close();
}

function trustBallot(memberKey: string, serviceCertificate: string, nodeId: NodeId): Ballot {
  const { privateKey, publicKey } = suite.importPrivateKey(pemDecode("PRIVATE KEY", memberKey));
  const service = parseCertificate(suite, pemDecode("CERTIFICATE", serviceCertificate));
  const action: GovernanceAction = { type: "trust-node", nodeId, host: HOST };
  const vote = { action, signedAtMs: Date.now() };
  const signature = suite.sign(privateKey, ballotBytes(spkiHash(suite, service.publicKey.spki), vote));
  return { ...vote, memberId: spkiHash(suite, publicKey.spki), signature: base64(signature) };
}
