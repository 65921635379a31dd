/**
 * An attested service of two nodes that keep running, and the directories of a third. The host of
 * the third is the enemy.
 */
import { cpSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type NodeOptions, startNode } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import {
  type AttestedNode,
  at,
  decide,
  found,
  type Member,
  newDirectory,
  newMember,
  startAttested,
  succeeds,
} from "../consortium.js";
import { HOST } from "../listen.js";
import type { Supplies } from "./moves.js";

export const PRIVATE_TEXT = "a text that only the service may read";
export const SNAPSHOT_EVERY = 10;

let filler = 0;

export interface World {
  readonly alice: Member;
  readonly founder: AttestedNode;
  /** The ids of the nodes that have asked to join. */
  readonly asked: ReadonlySet<string>;
  readonly supplies: Supplies;
  /** The directory of the third node, after it has stopped. */
  readonly stopped: string;
  /** Where the third node has listened. */
  readonly addresses: Pick<NodeOptions, "node" | "api">;
  /** The id of the key in `supplies.own`. */
  readonly knownId: string;
  /** The file of a receipt for the write of `PRIVATE_TEXT`. */
  readonly receipt: string;
  stop(): Promise<unknown>;
}

export function copyOf(dataDir: string, to = newDirectory()): string {
  cpSync(dataDir, to, { recursive: true, filter: (name) => !/lock\.|occupant|\.tmp/.test(name) });
  return to;
}

export function joining({ node }: AttestedNode): NodeOptions["service"] {
  return { type: "join", url: node.apiUrl, serviceCertificate: node.serviceCertificate ?? "" };
}

export async function freeAddresses(): Promise<World["addresses"]> {
  const [node = 0, api = 0] = await freePorts(2);
  return { node: { host: HOST, port: node }, api: { host: HOST, port: api } };
}

/** Writes until the node has a new snapshot. @returns the transaction of the first write. */
export async function writeUntilSnapshot(writer: readonly string[], dataDir: string, value: string): Promise<string> {
  const names = () => readdirSync(join(dataDir, "snapshots")).filter((name) => name.endsWith(".committed"));
  const before = names();
  const [txId = ""] = /\d+\.\d+/.exec(await succeeds("put", "secret", JSON.stringify(value), ...writer)) ?? [];
  while (names().every((name) => before.includes(name))) await succeeds("put", "filler", `${filler++}`, ...writer);
  return txId;
}

async function add(founder: AttestedNode, alice: Member, options: Partial<NodeOptions>): Promise<AttestedNode> {
  const added = await startAttested(joining(founder), { snapshotEvery: SNAPSHOT_EVERY, ...options });
  await decide(founder, [alice], "trust", added.node.nodeId);
  await added.node.ready;
  return added;
}

/** A node without attestation leaves its keys. Its other file then claims to be attested. */
async function nodeOfTheHost(): Promise<{ dataDir: string; id: string }> {
  const dataDir = newDirectory();
  const node = await startNode({ dataDir, service: { type: "new" }, public: true, snapshotEvery: SNAPSHOT_EVERY });
  await writeUntilSnapshot(["--url", node.apiUrl, "--service-cert", join(dataDir, "service.pem")], dataDir, "planted");
  await node.stop();
  const file = JSON.parse(readFileSync(join(dataDir, "node.json"), "utf8"));
  writeFileSync(join(dataDir, "node.json"), JSON.stringify({ ...file, version: 2, attestation: "AMD_SEV_SNP_v1" }));
  return { dataDir, id: node.nodeId };
}

export async function buildWorld(): Promise<World> {
  const alice = newMember("alice");
  const own = await nodeOfTheHost();
  const foreign = await found([alice], 1, { snapshotEvery: SNAPSHOT_EVERY });
  await writeUntilSnapshot(foreign.flags, foreign.dataDir, "foreign");
  await foreign.node.stop();

  const asked = new Set<string>();
  const observer = (event) => void (event.type === "joiner" && asked.add(event.id));
  const founder = await found([alice], 1, { snapshotEvery: SNAPSHOT_EVERY, observer });
  const second = await add(founder, alice, {});
  const addresses = await freeAddresses();
  const third = await add(founder, alice, addresses);
  await writeUntilSnapshot(founder.flags, third.dataDir, "an older text");
  const older = copyOf(third.dataDir);
  const txId = await writeUntilSnapshot(founder.flags, third.dataDir, PRIVATE_TEXT);
  const receipt = at("receipt.json");
  writeFileSync(receipt, await succeeds("receipt", "get", founder.node.apiUrl, txId, ...founder.flags.slice(2)));
  await third.node.stop();
  await decide(founder, [alice], "remove", third.node.nodeId);
  const supplies = { own: own.dataDir, foreign: foreign.dataDir, older };
  const stop = () => Promise.all([founder.node.stop(), second.node.stop()]);
  return { alice, founder, asked, supplies, stopped: third.dataDir, addresses, knownId: own.id, receipt, stop };
}
