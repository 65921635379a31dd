/** `sealane status` on three nodes, of which one answers while its disk stands still. */
import { promises } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { settled } from "@sealane/test-support/settled";
import { expect, onTestFinished, test } from "vitest";
import { askLateness } from "../src/late-nodes.js";
import { command, ONE_LINE } from "./fake-io.js";

/** @returns a function that holds all writes in a folder, until its result is called. */
function holdable(folder: string): () => () => void {
  const { open } = promises;
  let held = Promise.resolve();
  promises.open = async (path, ...more) => {
    const handle = await open(path, ...more);
    for (const name of String(path).startsWith(folder) ? ["write", "writev"] : []) {
      const original = handle[name].bind(handle);
      handle[name] = (...args) => held.then(() => original(...args));
    }
    return handle;
  };
  syncBuiltinESMExports();
  onTestFinished(() => {
    promises.open = open;
    syncBuiltinESMExports();
  });
  return () => {
    let release = () => {};
    held = new Promise((resolve) => (release = resolve));
    onTestFinished(() => release());
    return release;
  };
}

test("a late backup shows how far it is, and leaves the service no node to spare", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-late-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const hold = holdable(join(dir, "node2", "ledger"));
  const cluster = await startCluster({ public: true, dir, electionTimeoutMs: 60_000 });
  onTestFinished(() => cluster.stop());
  const [primary, other, late] = cluster.nodes;
  const client = connect({ ...cluster, urls: [primary.apiUrl] });
  onTestFinished(() => client.close());
  const status = ({ apiUrl }, ...flags) =>
    command(["status", "--url", apiUrl, "--service-cert", join(dir, "node0", "service.pem"), ...flags]);
  const headline = (node) => async () => (await status(node)).out[0];
  await settled(...cluster.nodes);
  await expect.poll(headline(other)).toBe("service:     can commit");

  const release = hold();
  for (let value = 0; value < 5; value++) await client.put("ship", value);
  const lacks = new RegExp(
    `^lagging: +${late.nodeId} at ${late.nodeAddress} lacks \\d\\d entries, and falls behind by \\d+ a second$`,
  );
  await expect.poll(async () => (await status(primary)).out[1]).toMatch(lacks);
  for (const node of cluster.nodes) {
    const { code, out, err } = await status(node);
    expect([code, out[0]]).toEqual([1, "service:     can commit, but has no node to spare: 2 of 3 nodes keep up"]);
    expect(err).toMatch(ONE_LINE);
  }
  const json = await status(other, "--json");
  expect([json.code, JSON.parse(json.out[0])]).toMatchObject([0, { ok: false, late: [{ id: late.nodeId }] }]);
  await expect.poll(() => other.vitals.past.late).toMatchObject([{ id: late.nodeId }]);

  await other.stop();
  await expect.poll(headline(primary)).toMatch(/^service: +writes wait for a lagging node: 1 of 3 nodes keeps up/);
  release();
  await expect.poll(headline(primary)).toContain("can commit, but has no node to spare");

  // This time the backup lacks no committed entry, because nothing can commit without it.
  await settled(primary, late);
  const releaseAgain = hold();
  const waiting = client.put("ship", "later");
  for (const node of [primary, late]) await expect.poll(() => node.state().waitsFor).toContain(late.nodeId);
  await expect.poll(headline(primary)).toMatch(/^service: +writes wait for a lagging node: 1 of 3 nodes keeps up/);
  const shown = await status(primary);
  expect([shown.code, shown.out.join("\n")]).toEqual([1, expect.stringMatching(`(stuck|missing): +${late.nodeId}`)]);
  releaseAgain();
  await waiting;
  expect(await headline(primary)()).toContain("can commit, but has no node to spare");
});

test("the nodes are asked themselves if their primary does not say who is late", async () => {
  const nodes = ["a", "b", "c"].map((id) => ({ id, status: "trusted", apiAddress: id }));
  const channels = nodes.map(({ id }) => ({ peer: id, silentMs: 0 }));
  const ask = (held) => {
    const stateOf = (nodeId) => ({
      ...{ nodeId, phase: "active", role: nodeId === "a" ? "primary" : "backup", primary: "a", nodes, channels },
      ...{ committed: "2.90", lastSeqno: held[nodeId] },
    });
    const askPrimary = async (id, question) => (id in held ? question({ state: () => stateOf(id) }) : undefined);
    return askLateness({ state: async () => stateOf("b") }, { askPrimary }, stateOf("b"), undefined);
  };
  expect(await ask({ a: 90, b: 90, c: 90 })).toMatchObject({ best: { nodeId: "a" }, late: [] });
  expect((await ask({ a: 90, b: 90, c: 20 })).late).toEqual([{ id: "c", entries: 70, gainPerSecond: 0 }]);
  expect((await ask({ a: 90, b: 90 })).late).toBeUndefined();
});
