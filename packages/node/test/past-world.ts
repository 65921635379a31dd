/** Services with an old value, for the tests of entries that a node's disk lacks. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { archiveBelow } from "@sealane/ledger/files";
import { verifyProof } from "@sealane/ledger/proof";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { expect } from "vitest";
import { call, callBytes, found, put, temporaryDir, type WatchedNode } from "./support.js";

export const OPTIONS = { snapshotEvery: 6 };

/** A node whose first chunk has the only write of `deed`, and whose third has that of `lease`. */
export async function withPast(options = {}) {
  const first = await found({ ...OPTIONS, ...options });
  const deed = await put(first, "deed");
  for (let index = 0; index < 6; index++) await write(first);
  const lease = await put(first, "lease");
  await grow(first, 4);
  return { first, deed, lease };
}

let written = 0;

/** A value that is there already would make no entry. */
export const write = (node: WatchedNode) => put(node, "other", ++written);

/** Writes until the node has made this many further snapshots. */
export async function grow(node: WatchedNode, snapshots: number) {
  for (let made = 0; made < snapshots; made++) {
    const { last } = node.node.state().snapshots;
    while (node.node.state().snapshots.last === last) await write(node);
  }
}

export async function chunksIn(folder: string) {
  const names = (await readdir(folder)).filter((name) => /^ledger_.*committed$/.test(name));
  return names.sort((a, b) => Number.parseInt(a.slice(7), 10) - Number.parseInt(b.slice(7), 10));
}

export async function chunkOf(folder: string, txId: string) {
  const seqno = Number(txId.split(".")[1]);
  return (await chunksIn(folder)).findLast((name) => Number.parseInt(name.slice(7), 10) <= seqno);
}

export async function archive({ dir }: Pick<WatchedNode, "dir">, folder?: string) {
  const target = folder ?? (await temporaryDir());
  await archiveBelow(join(dir, "ledger"), target, { suite, snapshots: join(dir, "snapshots") });
  return target;
}

export function holdingOf({ node }: WatchedNode, id = node.nodeId) {
  return node.vitals?.past.nodes.find((each) => each.id === id)?.holds;
}

/** What a node holds brings no event. */
export async function until(holds: () => unknown) {
  while (!(await holds())) await delay(10);
}

export async function expectProven({ node }: WatchedNode, key: string) {
  const { status, body } = await callBytes(node, `/records/${key}/history?proof=true`);
  expect(status, Buffer.from(body).toString()).toBe(200);
  const trusted = { crypto: suiteCrypto(suite), serviceCertificate: node.serviceCertificate };
  expect(await verifyProof(body, trusted)).toMatchObject({ standing: "current" });
  expect(Buffer.from(body).toString()).toContain(`"is":"\\"${key}\\""`);
}

export async function refusalOf({ node }: WatchedNode, path: string) {
  return (await call(node, "GET", path)).body.error;
}

export function problemsOf({ events }: WatchedNode) {
  return events.flatMap((event) => (event.type === "problem" && event.why ? `${event.what}: ${event.why}` : []));
}
