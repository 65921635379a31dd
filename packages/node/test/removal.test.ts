/** Removing nodes. `governance.long.test.ts` has more. */
import { settled } from "@sealane/test-support/settled";
import { expect, it } from "vitest";
import { startNode } from "../src/index.js";
import { call, found, joinAs, joined, joinPending, keyPairOf, refused, remove, resume, trust } from "./support.js";

it("a removed node says so, refuses requests, and can never return", async () => {
  const primary = await found();
  const leaver = await joined(primary);
  const { nodeId } = leaver.node;
  await settled(primary.node, leaver.node);
  expect(await remove(primary, nodeId)).toMatchObject({ status: 200, body: { status: "accepted" } });
  await leaver.node.retired;

  expect(await call(leaver.node, "GET", "/node/state")).toMatchObject({ body: { phase: "retired", role: "none" } });
  const retired = { status: 503, body: { error: { code: "retired", retryable: true } } };
  expect(await call(leaver.node, "PUT", "/records/a", { value: 1 })).toMatchObject(retired);
  expect(await call(leaver.node, "GET", "/records/a")).toMatchObject(retired);
  expect(await call(primary.node, "PUT", "/records/a", { value: 1 })).toMatchObject({ status: 200 });

  const keyPair = await keyPairOf(leaver);
  await leaver.node.stop();
  await expect(startNode({ dataDir: leaver.dir, service: { type: "resume" } })).rejects.toEqual(refused("retired"));
  const conflict = { status: 409, body: { error: { code: "conflict" } } };
  expect(await joinAs(primary, keyPair)).toMatchObject(conflict);
  expect(await trust(primary, nodeId)).toMatchObject(conflict);
});

it("a node that waits to be trusted keeps its place when it restarts", async () => {
  const primary = await found();
  const joiner = await joinPending(primary);
  await joiner.node.stop();
  // This commits only with the help of the joiner.
  const accepted = trust(primary, joiner.node.nodeId);
  const returned = await resume(joiner.dir);
  expect(returned.node.nodeId).toBe(joiner.node.nodeId);
  await returned.node.ready;
  expect(await accepted).toMatchObject({ status: 200, body: { status: "accepted" } });
});
