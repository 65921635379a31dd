/** A reader that continues after a recovery learns whether the ledger still has its position. */
import { once } from "node:events";
import { createServer } from "node:net";
import { Proofs } from "@sealane/client";
import { followToWebhook } from "@sealane/client/follow";
import { parseTxId } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { clientOf, receiver, SECRET } from "./follow-world.js";
import { call, copyOf, found, LISTEN, put, resume, sharedByTests, WatchedNode } from "./support.js";

async function all(items) {
  const list = [];
  for await (const item of items) list.push(item);
  return list;
}

/** A node that comes back takes its old ports unless it is given others. */
async function otherPorts() {
  const servers = [1, 2].map(() => createServer().listen(0, LISTEN.host));
  await Promise.all(servers.map((server) => once(server, "listening")));
  const [node, api] = servers.map((server) => ({ ...LISTEN, port: server.address().port }));
  await Promise.all(servers.map((server) => once(server.close(), "close")));
  return { node, api };
}

const seqnoOf = (txId) => parseTxId(txId).seqno;

describe("after a recovery from an old disk", () => {
  const world = sharedByTests(async () => {
    const recover = async (dir) =>
      WatchedNode.start({ dataDir: await copyOf(dir), service: { type: "recover" }, ...(await otherPorts()) });
    const last = async ({ node }) => (await call(node, "GET", "/changes?positions=true")).body.transactions.at(-1);
    const write = async (node, count, value) => {
      for (let index = 0; index < count; index++) await put(node, "stock", `${value} ${index}`);
      return last(node);
    };
    const first = await found();
    const kept = await write(first, 1, "kept");
    await first.node.stop();
    // Two recoveries from one disk begin in the same view, so their ids repeat.
    const disk = await copyOf(first.dir);
    const original = await resume(first.dir);
    const [short, grown, other] = [await recover(disk), await recover(disk), await recover(disk)];
    const lost = await write(original, 8, "lost");
    const twin = await write(other, 8, "twin");
    await write(grown, 16, "new");
    return { short, grown, kept, lost, twin };
  });

  it.each(["short", "grown"])("a lost position is refused by the %s ledger, with where to continue", async (name) => {
    const { [name]: node, kept, lost } = world();
    const { client } = clientOf(node);
    for (const after of [lost.txId, lost.position]) {
      const readers = [
        client.changes({ watch: true, after }),
        client.history("stock", { after }),
        client.entries({ after, newestFirst: true }),
        new Proofs(client).history("stock", { watch: true, after }),
      ];
      for (const reader of readers) await expect(reader.next()).rejects.toMatchObject({ code: "conflict" });
    }
    const { status, body } = await call(node.node, "GET", `/node/maps/records/changes?after=${lost.txId}&to=999`);
    expect(status).toBe(409);
    expect(seqnoOf(body.error.txId)).toBeGreaterThanOrEqual(seqnoOf(kept.txId));
    const [, after] = /continue after (\S+)\.$/.exec(body.error.message);
    expect(after.startsWith(`${body.error.txId}-`)).toBe(true);
    expect(await all(client.changes({ after }))).toHaveLength(name === "short" ? 0 : 16);
  });

  it("a position is refused although the ledger has another transaction with its id", async () => {
    const { grown, twin } = world();
    const { client } = clientOf(grown);
    expect(await client.status(twin.txId)).toBe("committed");
    await expect(client.changes({ after: twin.position }).next()).rejects.toMatchObject({ code: "conflict" });
  });

  it("a position that was kept continues without a gap", async () => {
    const { grown, kept } = world();
    const { client } = clientOf(grown);
    const changes = await all(client.history("stock", { after: kept.position, pageSize: 5, positions: true }));
    expect(changes.map(({ value }) => value)).toEqual(Array.from({ length: 16 }, (_, index) => `new ${index}`));
    const { value } = await client.history("stock", { after: changes[14].position, watch: true }).next();
    expect(value).toEqual({ txId: changes[15].txId, value: "new 15" });
  });

  it("a bare seqno is refused beyond the end, and comes with a warning before it", async () => {
    const { short, grown, lost } = world();
    const from = seqnoOf(lost.txId) + 1;
    const watch = clientOf(short).client.changes({ watch: true, from });
    await expect(watch.next()).rejects.toMatchObject({ code: "conflict", txId: expect.any(String) });
    const recoveries = [];
    await all(clientOf(grown).client.changes({ from, pageSize: 1, onRecovery: (txId) => recoveries.push(txId) }));
    expect(recoveries).toHaveLength(1);
  });

  it("a request without the new parameters gets only the fields of 0.3.0", async () => {
    const { body } = await call(world().grown.node, "GET", "/records/stock/history?from=30&limit=1");
    expect(Object.keys(body)).toEqual(["changes", "from", "to", "next"]);
    expect(Object.keys(body.changes[0])).toEqual(["txId", "value"]);
  });

  it("a new follower checks its start", async () => {
    const { grown, kept, lost } = world();
    const { url, messages } = await receiver();
    const { client, serviceCertificate } = clientOf(grown);
    const cursor = { load: async () => undefined, save: async () => {} };
    const follow = (after) =>
      followToWebhook(client, { serviceCertificate, url, secret: SECRET, cursor, after, watch: false });
    await expect(follow(lost.txId)).rejects.toMatchObject({ code: "conflict" });
    await follow(kept.txId);
    expect(messages).toHaveLength(16);
  });

  it.each(["17", "2.0", "2.17-xyz"])("the position %s is malformed", async (after) => {
    expect((await call(world().short.node, "GET", `/changes?after=${after}`)).status).toBe(400);
    await expect(clientOf(world().short).client.changes({ after }).next()).rejects.toMatchObject({ code: "malformed" });
  });
});
