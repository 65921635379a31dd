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
import { poll, type Servers } from "./servers.js";

export type Curve = "P-384" | "P-256";

interface Node {
  readonly dataDir: string;
  url: string;
  readonly worker: Worker<NodeFunctions>;
}

export interface SealaneServers extends Servers {
  /** The primary first. */
  readonly nodes: readonly Node[];
}

/** @param formats - The newest formats that the nodes say they know. Default: all. */
export async function startSealane(
  dir: string,
  count: number,
  curve: Curve,
  formats?: number,
): Promise<SealaneServers> {
  const nodes: Node[] = [];
  const start = async (dataDir: string, service: NodeOptions["service"]) => {
    const worker = new Worker<NodeFunctions>(new URL("node-process.js", import.meta.url));
    const node: Node = { dataDir, worker, url: "" };
    nodes.push(node);
    const started = await worker.call("start", { dataDir, service }, formats);
    node.url = started.apiUrl;
    return { node, ...started };
  };
  const stop = async (): Promise<void> => {
    await Promise.all(nodes.map(({ worker }) => worker.stop()));
  };
  /** Waits until a node has what the primary has now. */
  const untilComplete = async ({ worker }: Node): Promise<void> => {
    await worker.call("ready");
    const target = (await nodes[0]?.worker.call("progress"))?.lastSeqno ?? 0;
    await poll("a node", async () => ((await worker.call("progress")).lastSeqno >= target ? true : undefined));
  };
  try {
    const first = await start(join(dir, "node0"), { type: "new", curve });
    const { apiUrl: url, serviceCertificate: ca } = first;
    const member = await readFile(join(first.node.dataDir, "member0.private.pem"), "utf8");
    const joinService = async (): Promise<void> => {
      const service = { type: "join", url, serviceCertificate: ca } as const;
      const { node, nodeId } = await start(join(dir, `node${nodes.length}`), service);
      await trust(url, ca, member, NodeId.parse(nodeId));
      await untilComplete(node);
    };
    while (nodes.length < count) await joinService();
    return {
      nodes,
      get pids() {
        return nodes.map(({ worker }) => worker.pid);
      },
      get dataDirs() {
        return nodes.map(({ dataDir }) => dataDir);
      },
      target: { url, ca },
      get urls() {
        return nodes.map((node) => node.url);
      },
      async restart() {
        const node = nodes.splice(1, 1)[0];
        if (node === undefined) throw new RangeError("a single node cannot be restarted under load");
        await node.worker.stop();
        await untilComplete((await start(node.dataDir, { type: "resume" })).node);
      },
      async restartAll() {
        for (const node of [...nodes]) {
          nodes.splice(nodes.indexOf(node), 1);
          await node.worker.call("handOver"); // the command does so before it stops
          await node.worker.stop();
          await untilComplete((await start(node.dataDir, { type: "resume" })).node);
        }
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
