/**
 * What happens around the recovery of a service: interruptions, lost nodes that return, and
 * joiners.
 */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { suiteCrypto, verifyReceipt } from "@sealane/ledger/receipt";
import { parseTxId, VIEW_MAX } from "@sealane/wire";
import { Agent, fetch } from "undici";
import { describe, expect, it, vi } from "vitest";
import { DataDir } from "../src/host/directory/data-dir.js";
import { KeyFiles } from "../src/host/directory/key-files.js";
import { startNode } from "../src/index.js";
import { changeFields } from "./kept-files.js";
import {
  call,
  callBytes,
  copyOf,
  found,
  get,
  joined,
  leaderOf,
  put,
  refused,
  resume,
  resumeAll,
  sharedByTests,
  verifyDirectory,
  WatchedNode,
} from "./support.js";

const recover = { service: { type: "recover" } } as const;

/** The directory of the first of three nodes, with one record. The two others are lost. */
const survivor = sharedByTests(async () => {
  const first = await found();
  const others = [await joined(first), await joined(first)];
  const txId = await put(first, "kept");
  await Promise.all([first, ...others].map(({ node }) => node.stop()));
  return { dir: first.dir, txId };
});

/** Makes a request that trusts only nodes with this service certificate. */
async function fetchWith(ca = "", url = ""): Promise<unknown> {
  const dispatcher = new Agent({ connect: { ca } });
  try {
    return await fetch(`${url}/health`, { dispatcher });
  } finally {
    await dispatcher.close();
  }
}

describe("a recovered service", () => {
  it("takes in new nodes, and comes back with them", async () => {
    const recovered = await WatchedNode.start({ ...recover, dataDir: await copyOf(survivor().dir) });
    await put(recovered, "more");
    const added = await joined(recovered);
    expect(await get(added, "kept")).toBe("kept");
    const { serviceCertificate } = recovered.node;
    await Promise.all([added.node.stop(), recovered.node.stop()]);
    const dirs = [recovered.dir, added.dir];
    for (const dir of dirs) {
      const facts = { ok: true, unsigned: 0, serviceIdentities: 2, serviceCertificate };
      expect(await verifyDirectory(dir, serviceCertificate)).toMatchObject(facts);
    }
    const { nodes } = await resumeAll(dirs);
    for (const node of nodes) expect(await get(node, "more")).toBe("more");
  });

  it("is a different service for lost nodes that return, and for clients with the old certificate", async () => {
    const options = { electionTimeoutMs: 2_000 };
    const first = await found(options);
    const others = [await joined(first, options), await joined(first, options)];
    await first.node.stop();
    const recovered = await WatchedNode.start({ ...recover, dataDir: first.dir });
    await joined(recovered);
    // The two others are a majority of the old service, which continues without the first node.
    const leader = await leaderOf(others);
    await put(leader, "there");
    expect(await call(recovered.node, "GET", "/records/there")).toMatchObject({ status: 404 });
    expect(recovered.node.state().channels.filter(({ open }) => open)).toHaveLength(1);
    expect(leader.node.serviceCertificate).toBe(first.node.serviceCertificate);
    await expect(fetchWith(first.node.serviceCertificate, recovered.node.apiUrl)).rejects.toThrow("fetch failed");
  });

  it("keeps writes that were signed but not committed, because another node may have committed them", async () => {
    const first = await found({ commitTimeoutMs: 500, signing: { delayMsMax: 50 } });
    const second = await joined(first);
    await second.node.stop();
    expect(await call(first.node, "PUT", "/records/open", { value: 1 })).toMatchObject({ status: 504 });
    await first.node.stop();
    expect(await get(await WatchedNode.start({ ...recover, dataDir: first.dir }), "open")).toBe(1);
  });

  it("can be recovered again, and an old receipt leads over all identities to the newest", async () => {
    const { dir: original, txId } = survivor();
    const dir = await copyOf(original);
    const once = await WatchedNode.start({ ...recover, dataDir: dir });
    await once.node.stop();
    changeFields(join(dir, "node.json"), { recovering: true });
    await expect(startNode({ service: { type: "resume" }, dataDir: dir })).rejects.toEqual(
      refused("recovery-unfinished"),
    );
    const twice = await WatchedNode.start({ ...recover, dataDir: dir });
    expect(await get(twice, "kept")).toBe("kept");
    const { body } = await call(twice.node, "GET", `/tx/${txId}/receipt`);
    expect(body).toMatchObject({ service_endorsements: [expect.anything(), expect.anything()] });
    const receipt = JSON.stringify(body);
    const verifyFor = ({ node }: WatchedNode) =>
      verifyReceipt(receipt, { crypto: suiteCrypto(suite), serviceCertificate: node.serviceCertificate ?? "" });
    expect(await verifyFor(twice)).toMatchObject({ transactionId: parseTxId(txId) });
    await expect(verifyFor(once)).rejects.toMatchObject({ code: "not-endorsed" });

    await twice.node.stop();
    expect(await verifyDirectory(dir, twice.node.serviceCertificate)).toMatchObject({ serviceIdentities: 3 });
    await put(await resume(dir), "more");
  });

  it("elects primaries although a thief had driven the old nodes to the last view number", async () => {
    const dir = await copyOf(survivor().dir);
    for (const value of ["once", "again"]) {
      changeFields(join(dir, "state.json"), { view: VIEW_MAX, votedFor: null });
      const recovered = await WatchedNode.start({ ...recover, dataDir: dir });
      expect(await get(recovered, "kept")).toBe("kept");
      const added = await joined(recovered);
      await put(added, "more", value);
      await Promise.all([added.node.stop(), recovered.node.stop()]);
    }
  });

  it("takes a new snapshot, because joiners refuse snapshots of the old identity", async () => {
    const snapshotEvery = 10;
    const first = await found({ snapshotEvery });
    for (let n = 0; n < 20; n++) await put(first, `k${n}`);
    const { lastSeqno } = first.node.state();
    await first.node.stop();
    const recovered = await WatchedNode.start({ ...recover, dataDir: first.dir, snapshotEvery });
    // The service still has to commit the evidence of that snapshot.
    const path = `/node/snapshot?since=${lastSeqno + 1}`;
    while ((await callBytes(recovered.node, path)).status !== 200) await get(recovered, "k7");
    const added = await joined(recovered, { snapshotEvery });
    expect(await get(added, "k7")).toBe("k7");
    const names = (await readdir(join(added.dir, "snapshots"))).filter((name) => name.endsWith(".committed"));
    expect(names).not.toEqual([]);
    for (const name of names) expect(Number(name.split("_")[1])).toBeGreaterThan(lastSeqno);
  });
});

it.each([
  ["node.json", "writeNode", "resume"],
  ["node.private.json", "writePrivate", "recover"],
] as const)("a recovery that fails on writing %s can be repeated", async (_file, write, next) => {
  const dir = await copyOf(survivor().dir);
  const crash = vi
    .spyOn((write === "writeNode" ? DataDir : KeyFiles).prototype, write)
    .mockRejectedValueOnce(new Error("the power is gone"));
  await expect(startNode({ ...recover, dataDir: dir })).rejects.toThrow("the power is gone");
  crash.mockRestore();
  if (next === "recover") {
    await expect(startNode({ service: { type: "resume" }, dataDir: dir })).rejects.toEqual(
      refused("recovery-unfinished"),
    );
  } else {
    // The old service is unharmed. It only lacks its majority.
    const old = await resume(dir);
    expect(await get(old, "kept", "?consistency=serializable")).toBe("kept");
    await old.node.stop();
  }
  expect(await verifyDirectory(dir)).toMatchObject({ ok: true, serviceIdentities: 1 });
  const again = await WatchedNode.start({ ...recover, dataDir: dir });
  expect(await get(again, "kept")).toBe("kept");
  await again.node.stop();
  expect(await verifyDirectory(dir, again.node.serviceCertificate)).toMatchObject({ ok: true, serviceIdentities: 2 });
});
