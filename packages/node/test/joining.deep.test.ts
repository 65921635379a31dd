/** Joining from snapshots when files were archived, secrets were replaced, or nodes have left. */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pemDecode, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { archiveBelow } from "@sealane/ledger/files";
import { settled } from "@sealane/test-support/settled";
import { base64, formatAddress } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { DataDir } from "../src/host/directory/data-dir.js";
import { privateFile } from "../src/host/directory/private-file.js";
import { joinService } from "../src/host/joining/joiner-client.js";
import { acceptKeyring, joinerIdentity, newNodeKeys } from "../src/host/shared/keyring.js";
import {
  cast,
  copyOf,
  found,
  get,
  joined,
  joining,
  joinPending,
  LISTEN,
  ledgerSecretSeqno,
  put,
  remove,
  resume,
  resumeAll,
  rotate,
  sharedByTests,
  temporaryDir,
  trust,
  trustAction,
  verifyDirectory,
  WatchedNode,
} from "./support.js";

const OPTIONS = { snapshotEvery: 10 };
const OWN = "?consistency=serializable";
const snapshotsIn = (dir: string) => readdir(join(dir, "snapshots"));
/** Whether the primary has sent a node the first entry, so that it has replayed the ledger. */
const hasReplayed = ({ events }: WatchedNode) =>
  events.some((event) => event.type === "header" && event.prevSeqno === 0 && event.entries > 0);

/** The directory of a stopped node that leads a service of its own and has taken snapshots. */
const founder = sharedByTests(async () => {
  const first = await found(OPTIONS);
  for (let index = 0; index < 25; index++) await put(first, `k${index}`);
  await put(first, "k1", "changed");
  await first.node.stop();
  return first.dir;
});
const startFounder = async () => resume(await copyOf(founder()), OPTIONS);

/** Moves away the ledger files that the snapshots of a stopped node replace. */
async function archive(dir: string): Promise<void> {
  const target = await mkdtemp(join(tmpdir(), "sealane-archive-"));
  const { moved } = await archiveBelow(join(dir, "ledger"), target, { suite, snapshots: join(dir, "snapshots") });
  await rm(target, { recursive: true });
  expect(moved.length).toBeGreaterThan(0);
}

describe("a node that joined from a snapshot", () => {
  it("comes back, leads, and admits others when the founder has left", async () => {
    const first = await startFounder();
    const second = await joined(first, OPTIONS);
    await second.node.stop();
    const again = await resume(second.dir, OPTIONS);
    await put(again, "back");
    await remove(first, first.node.nodeId, again);
    await again.until(() => again.node.state().role === "primary");
    await put(again, "alone");
    await again.until(() => again.node.state().nodes.some(({ retiredCommitted }) => retiredCommitted === true));
    for (let index = 0; index < 15; index++) await put(again, `later${index}`);
    const third = await joinPending(again, OPTIONS);
    await cast(first, again, trustAction(again, third.node.nodeId));
    await third.node.ready;
    expect([await get(third, "k24"), await get(third, "later14")]).toEqual(["k24", "later14"]);
  });

  it("has the ledger secrets from before its snapshot, and learns later ones", async () => {
    const first = await startFounder();
    expect(await rotate(first, 1)).toMatchObject({ status: 200 });
    for (let index = 0; index < 15; index++) await put(first, `new${index}`);
    const second = await joined(first, OPTIONS);
    expect(await rotate(first, await ledgerSecretSeqno(first))).toMatchObject({ status: 200 });
    await put(second, "newest");
    expect([await get(second, "k0"), await get(second, "new14")]).toEqual(["k0", "new14"]);
    await second.node.stop();
    const again = await resume(second.dir, OPTIONS);
    await put(again, "back");
    expect(await get(again, "newest")).toBe("newest");
  });

  it("takes the same snapshots as the others, across changes of the secret and of the nodes", async () => {
    const first = await found(OPTIONS);
    await put(first, "early");
    const second = await joined(first, OPTIONS);
    expect(await rotate(first, 1)).toMatchObject({ status: 200 });
    for (let index = 0; index < 25; index++) await put(second, `k${index}`);
    await Promise.all([first.node.stop(), second.node.stop()]);
    const names = (await snapshotsIn(first.dir)).filter((name) => name.endsWith(".committed"));
    const others = await snapshotsIn(second.dir);
    const common = names.filter((name) => others.includes(name));
    expect(common.length).toBeGreaterThan(0);
    for (const name of common) {
      const [one, other] = await Promise.all([first, second].map(({ dir }) => readFile(join(dir, "snapshots", name))));
      expect(one?.equals(other ?? Buffer.alloc(0))).toBe(true);
    }
    const { nodes, primary } = await resumeAll([first.dir, second.dir], OPTIONS);
    await put(primary, "last");
    await settled(...nodes.map(({ node }) => node));
    for (const node of nodes) {
      expect([await get(node, "early", OWN), await get(node, "k24", OWN)]).toEqual(["early", "k24"]);
    }
    await Promise.all(nodes.map(({ node }) => node.stop()));
    for (const { dir } of nodes) expect(await verifyDirectory(dir)).toMatchObject({ ok: true });
  });
});

describe("a node can join from a snapshot", () => {
  it("when the primary has archived its older files", async () => {
    const dir = await copyOf(founder());
    await archive(dir);
    const first = await resume(dir, OPTIONS);
    await put(first, "back");
    const second = await joined(first, OPTIONS);
    expect([await get(second, "k1", OWN), await get(second, "k0")]).toEqual(["changed", "k0"]);
  });

  it("when the service was recovered, and older snapshots belong to its old identity", async () => {
    const dataDir = await copyOf(founder());
    const first = await WatchedNode.start({ dataDir, service: { type: "recover" }, ...OPTIONS });
    const second = await joined(first, OPTIONS);
    expect(await get(second, "k1", OWN)).toBe("changed");
    await put(second, "after");
  });

  it("that it has fetched before a restart, while it was waiting to be trusted", async () => {
    const first = await startFounder();
    const pending = await joinPending(first, OPTIONS);
    expect(await snapshotsIn(pending.dir)).toHaveLength(1);
    await pending.node.stop();
    const again = await resume(pending.dir, OPTIONS);
    await trust(first, again.node.nodeId);
    await again.node.ready;
    expect(await get(again, "k1")).toBe("changed");
    expect(hasReplayed(again)).toBe(false);
  });

  it("unless it is told to begin at the beginning", async () => {
    const first = await startFounder();
    const whole = await joined(first, joining(first, "beginning"));
    expect(await get(whole, "k1")).toBe("changed");
    expect(hasReplayed(whole)).toBe(true);
  });
});

/**
 * Admits a node that stores its keys and then stops, before it receives any entry.
 * @returns its directory.
 */
async function admitAndStop(first: WatchedNode): Promise<string> {
  const { apiUrl, serviceCertificate = "" } = first.node;
  const dir = await temporaryDir();
  const keys = newNodeKeys(suite, wrapping, "P-384");
  const node = await freeAddress();
  const api = await freeAddress();
  const nodeAddress = formatAddress(node);
  const apiAddress = formatAddress(api);
  const publicKey = base64(keys.keyPair.publicKey.spki);
  const request = { publicKey, encryptionKey: keys.encryption.publicKey, nodeAddress, apiAddress };
  const identity = joinerIdentity(suite, keys, LISTEN.host);
  const signal = AbortSignal.timeout(300_000);
  const network = joinService({ url: apiUrl, serviceCertificate, identity, request, signal });
  await first.until(() => first.node.state().nodes.some(({ id }) => id === keys.id));
  // The joiner may have its answer before the ballot is committed.
  void trust(first, keys.id).catch(() => {});
  const keyring = acceptKeyring(suite, keys, pemDecode("CERTIFICATE", serviceCertificate), await network);
  const dataDir = new DataDir(dir);
  await dataDir.keyFiles.writePrivate(privateFile(suite, keys, keyring));
  await dataDir.writeNode({
    version: 1,
    nodeId: keys.id,
    node,
    api,
    nodeAddress,
    apiAddress,
    serviceCertificate: pemEncode("CERTIFICATE", keyring.service.certificate),
    certificate: pemEncode("CERTIFICATE", keyring.certificate),
    nodes: [...keyring.nodes],
  });
  return dir;
}

async function freeAddress(): Promise<{ host: string; port: number }> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, LISTEN.host, resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  return { host: LISTEN.host, port: typeof address === "object" ? (address?.port ?? 0) : 0 };
}

it("a new node fetches a newer snapshot when the service has archived the entries that it needs next", async () => {
  const first = await startFounder();
  await put(first, "back");
  const dir = await admitAndStop(first);
  await first.node.stop();
  await archive(first.dir);
  const { nodes } = await resumeAll([first.dir, dir], OPTIONS);
  const joiner = nodes[1];
  if (joiner === undefined) throw new Error("two nodes start");
  await joiner.node.ready;
  expect(await get(joiner, "k7", OWN)).toBe("k7");
  expect((await snapshotsIn(dir)).length).toBeGreaterThan(0);
});
