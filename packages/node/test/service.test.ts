import { nativeSuite as suite } from "@sealane/crypto/native";
import { settled } from "@sealane/test-support/settled";
import { base64 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import {
  call,
  found,
  joinAs,
  joinPending,
  keyPairOf,
  memberKey,
  pair,
  sharedByTests,
  signedBy,
  trust,
  trustAction,
  upload,
} from "./support.js";

const lone = sharedByTests(found);

describe("a service of one node", () => {
  it("answers a write once it is committed, and reads it back", async () => {
    const { node } = lone();
    const written = await call(node, "PUT", "/records/ship", { value: { name: "Vega" } });
    expect(written).toMatchObject({ status: 200, body: { status: "committed", created: true } });
    expect(await call(node, "GET", "/records/ship")).toMatchObject({ status: 200, body: { value: { name: "Vega" } } });
  });

  it("answers a repeated write with the transaction that first wrote the value", async () => {
    const { node } = lone();
    const first = await call(node, "PUT", "/records/again", { value: 1 });
    const second = await call(node, "PUT", "/records/again", { value: 1 });
    expect(second.body).toEqual({ ...(first.body as object), created: false, unchanged: true });
    expect(await call(node, "PUT", "/records/again", { value: 2 })).toMatchObject({ body: { created: false } });
    expect(await call(node, "GET", "/records/again")).toMatchObject({ body: { value: 2 } });
  });

  it("refuses a body that is too large before all of it has arrived, and keeps serving", async () => {
    const { node } = lone();
    const tooLarge = { status: 413, body: { error: { code: "too-large" } } };
    expect(await upload(node, "/records/a", 3_000_000, "announced")).toMatchObject(tooLarge);
    expect(await upload(node, "/records/a", 3_000_000, "in chunks")).toMatchObject(tooLarge);
    expect(await call(node, "PUT", "/records/a", { value: 1 })).toMatchObject({ status: 200 });
  });

  it("tells the status of transactions", async () => {
    const { node } = lone();
    const { body } = await call(node, "PUT", "/records/status", { value: 1 });
    const { txId } = body as { txId: string };
    expect(await call(node, "GET", `/tx/${txId}`)).toMatchObject({ status: 200, body: { txId, status: "committed" } });
    expect(await call(node, "GET", "/tx/2.99999")).toMatchObject({ body: { status: "unknown" } });
    expect(await call(node, "GET", "/tx/1.1")).toMatchObject({ body: { status: "invalid" } });
  });

  it.each([
    ["GET", "/records/none", undefined, 404, "not-found"],
    ["GET", "/nowhere", undefined, 404, "not-found"],
    ["PATCH", "/records/a", undefined, 405, "method-not-allowed"],
    ["PUT", "/records/a", "{", 400, "malformed"],
    ["PUT", "/records/a", {}, 400, "malformed"],
    ["PUT", "/records/a", { value: 1, more: 2 }, 400, "malformed"],
    ["PUT", "/records/%zz", { value: 1 }, 400, "malformed"],
    ["PUT", "/records/a%0Ab", { value: 1 }, 400, "malformed"],
    ["PUT", "/records/a", { value: "x".repeat(1_100_000) }, 413, "too-large"],
    ["GET", "/tx/x.y", undefined, 400, "malformed"],
    ["POST", "/node/join", { publicKey: 1 }, 400, "malformed"],
    ["POST", "/governance/ballots", { action: "x" }, 400, "malformed"],
  ])("refuses %s %s with a full sentence", async (method, path, body, status, code) => {
    const reply = await call(lone().node, method, path, body);
    expect(reply).toMatchObject({ status, body: { error: { code, retryable: false } } });
    expect((reply.body as { error: { message: string } }).error.message).toMatch(/^[A-Z].*\.$/);
  });

  it("refuses a key that is too long", async () => {
    const reply = await call(lone().node, "PUT", `/records/${"k".repeat(257)}`, { value: 1 });
    expect(reply).toMatchObject({ status: 400, body: { error: { code: "malformed" } } });
  });

  it("refuses to record a joiner's key unless the client proves that it holds the key", async () => {
    const { publicKey } = suite.generateKeyPair("P-384");
    const addresses = { nodeAddress: "127.0.0.1:1", apiAddress: "127.0.0.1:2" };
    const body = { publicKey: base64(publicKey.spki), ...addresses };
    expect(await call(lone().node, "POST", "/node/join", body)).toMatchObject({
      status: 403,
      body: { error: { code: "forbidden" } },
    });
  });
});

describe("joining", () => {
  it("counts only ballots that a member signed for this service and this node", async () => {
    const primary = await found();
    const other = lone();
    const joiner = await joinPending(primary);
    const id = joiner.node.nodeId;
    const forbidden = { status: 403, body: { error: { code: "forbidden" } } };
    const cast = async (body: object) => call(primary.node, "POST", "/governance/ballots", body);
    const member = await memberKey(primary);
    const action = trustAction(primary, id);
    expect(await cast(signedBy(await memberKey(other), action, other))).toMatchObject(forbidden);
    expect(await cast(signedBy(member, action, other))).toMatchObject(forbidden);
    const forged = { ...signedBy(member, action, primary), action: trustAction(primary, other.node.nodeId) };
    expect(await cast(forged)).toMatchObject(forbidden);
    expect(await trust(primary, other.node.nodeId)).toMatchObject({
      status: 404,
      body: { error: { code: "not-found" } },
    });
    // Until the members trust it, the node has no channel and no data.
    expect(joiner.node.state()).toMatchObject({ phase: "pending", lastSeqno: 0, channels: [] });
    expect(primary.node.state().channels).toEqual([]);
    expect(await trust(primary, id)).toMatchObject({ status: 200, body: { status: "accepted" } });
    await joiner.node.ready;
    expect(await trust(primary, id)).toMatchObject({ status: 200, body: { status: "accepted" } });
  });
});

describe("a service of two nodes", () => {
  const both = sharedByTests(pair);

  it("establishes the channel in both directions", () => {
    const { primary, backup } = both();
    for (const { node } of [primary, backup]) {
      expect(node.state().channels).toMatchObject([{ state: "ESTABLISHED", open: true }]);
    }
  });

  it("gives a trusted node the service's secrets until it takes part, and never again", async () => {
    const { primary, backup } = both();
    await settled(primary.node, backup.node);
    const again = await joinAs(primary, await keyPairOf(backup));
    expect(again).toMatchObject({ status: 409, body: { error: { code: "conflict" } } });
    expect(JSON.stringify(again.body)).not.toContain("PRIVATE KEY");
  });

  it("commits a write that the backup forwards encrypted", async () => {
    const { primary, backup } = both();
    expect(await call(backup.node, "PUT", "/records/b", { value: "x" })).toMatchObject({
      status: 200,
      body: { status: "committed" },
    });
    expect(await call(primary.node, "GET", "/records/b")).toMatchObject({ body: { value: "x" } });
    expect(await call(backup.node, "GET", "/records/b")).toMatchObject({ body: { value: "x" } });
    expect(backup.events).toContainEqual(
      expect.objectContaining({ type: "forwarded", what: "calls", count: 1, direction: "sent" }),
    );
  });

  it("commits a batch through a backup, and names the same transaction when the batch comes again", async () => {
    const { primary, backup } = both();
    const records = [
      ["batch-1", 1],
      ["batch-2", { name: "Vega" }],
    ];
    const first = await call(backup.node, "POST", "/records?if=absent", { records });
    const written = { result: "written" };
    expect(first).toMatchObject({ status: 200, body: { status: "committed", results: [written, written] } });
    const { txId } = first.body as { txId: string };
    const unchanged = { result: "unchanged", txId };
    for (const { node } of [backup, primary]) {
      const again = await call(node, "POST", "/records?if=absent", { records });
      expect(again).toMatchObject({ status: 200, body: { results: [unchanged, unchanged] } });
    }
  });

  it("returns the refusal of a forwarded request to the client", async () => {
    expect(await call(both().backup.node, "PUT", "/records/b", { value: 1, more: 2 })).toMatchObject({
      status: 400,
      body: { error: { code: "malformed" } },
    });
  });

  it("answers a write before its commit when asked to, and tells its status later", async () => {
    const { primary } = both();
    const { body } = await call(primary.node, "PUT", "/records/c?commit=async", { value: 1 });
    expect(body).toMatchObject({ status: "pending" });
    const { txId } = body as { txId: string };
    await primary.until(() => Number(primary.node.state().committed.split(".")[1]) >= Number(txId.split(".")[1]));
    expect(await call(primary.node, "GET", `/tx/${txId}`)).toMatchObject({ body: { status: "committed" } });
  });
});
