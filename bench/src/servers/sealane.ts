/** Sealane nodes on loopback, each in a process of its own. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { ClientError, connect } from "@sealane/client";
import { parseCertificate, pemDecode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { NodeOptions } from "@sealane/node";
import { base64, NodeId } from "@sealane/wire";
import { type Ballot, ballotBytes, type GovernanceAction } from "@sealane/wire/api";
import { Worker } from "../measure/worker.js";
import type { NodeFunctions } from "./node-process.js";
import { NODES, poll, type Servers } from "./servers.js";

export type Curve = "P-384" | "P-256";

interface Node {
  readonly dataDir: string;
  url: string;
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
  /** A built checkout of the release that the nodes run. Default: this one. */
  readonly release?: string | undefined;
}

export async function startSealane(dir: string, options: SealaneOptions = {}): Promise<SealaneServers> {
  const { curve, release } = options;
  const nodes: Node[] = [];
  const start = async (index: number, service: NodeOptions["service"]) => {
    const worker = new Worker<NodeFunctions>(new URL("node-process.js", import.meta.url));
    const node: Node = { dataDir: join(dir, `node${index}`), worker, url: "" };
    nodes[index] = node;
    const started = await worker.call("start", { dataDir: node.dataDir, service }, release);
    node.url = started.apiUrl;
    return { node, ...started };
  };
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map(({ worker }) => worker.stop()));
  };
  const primary = (): Promise<number> =>
    poll("a primary", async () => {
      const states = await Promise.all(nodes.map(({ worker }) => worker.call("progress")));
      const index = states.findIndex(({ role }) => role === "primary");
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
    const { apiUrl: url, serviceCertificate: ca } = first;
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
      join: joinService,
      stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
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
  const action: GovernanceAction = { type: "trust-node", nodeId, host: "127.0.0.1" };
  const vote = { action, signedAtMs: Date.now() };
  const signature = suite.sign(privateKey, ballotBytes(spkiHash(suite, service.publicKey.spki), vote));
  return { ...vote, memberId: spkiHash(suite, publicKey.spki), signature: base64(signature) };
}
