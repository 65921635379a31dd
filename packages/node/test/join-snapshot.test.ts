/** A node that joins from a snapshot. `joining.deep.test.ts` has more. */
import { settled } from "@sealane/test-support/settled";
import { expect, it } from "vitest";
import { recordsApp } from "../src/index.js";
import { call, found, get, joined, put, verifyDirectory } from "./support.js";

const OPTIONS = { snapshotEvery: 5 };

it("a node that joins from a snapshot has all the state, and answers for the entries before it", async () => {
  const first = await found(OPTIONS);
  for (let index = 0; index < 12; index++) await put(first, `k${index}`);
  const early = await put(first, "k1", "changed");
  const second = await joined(first, OPTIONS);
  await put(first, "after");
  await settled(first.node, second.node);
  const own = "?consistency=serializable";
  expect([await get(second, "k0", own), await get(second, "k1", own)]).toEqual(["k0", "changed"]);
  expect(await get(second, "after", own)).toBe("after");
  const late = await put(second, "late");
  expect((await call(second.node, "GET", `/tx/${late}/receipt`)).status).toBe(200);
  expect((await call(second.node, "GET", `/tx/${early}`)).body).toMatchObject({ status: "committed" });
  expect((await call(second.node, "GET", "/tx/2.1/receipt")).status).toBe(200);
  await second.node.stop();
  expect(await verifyDirectory(second.dir)).toMatchObject({ ok: true });
});

it("a node joins a service that shows its snapshots only to its own nodes", async () => {
  const options = { ...OPTIONS, app: { ...recordsApp, inspect: () => false } };
  const first = await found(options);
  for (let index = 0; index < 12; index++) await put(first, `k${index}`);
  for (const path of ["/node/snapshot", "/node/state"]) {
    expect((await call(first.node, "GET", path)).status).toBe(path === "/node/state" ? 401 : 404);
  }
  const second = await joined(first, options);
  await settled(first.node, second.node);
  expect(await get(second, "k0", "?consistency=serializable")).toBe("k0");
});
