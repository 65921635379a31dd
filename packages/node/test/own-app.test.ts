/** A ledger remembers its application, so a forgotten or wrong one opens nothing. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { map, Store, utf8Text } from "@sealane/kv";
import { settled } from "@sealane/test-support/settled";
import { soundnessOf } from "@sealane/wire/internal";
import { expect, onTestFinished, test } from "vitest";
import { isSurelyDefault, ownerOf } from "../src/app/ownership.js";
import { apiKey, authenticated, defineApp, everyone, migration, recordsApp, write } from "../src/index.js";
import { startCluster } from "../src/testing.js";
import { call, copyOf, found, joined, joining, put, refused, resume, sharedByTests, WatchedNode } from "./support.js";

const accounts = map("accounts", { key: utf8Text, value: utf8Text });
const endpoints = {
  "PUT /accounts/:id": write({ allow: everyone, handler: (tx, { params }) => tx.map(accounts).put(params.id, "") }),
};
const bank = defineApp({ name: "bank", inspect: authenticated, authenticate: [apiKey()], endpoints });
const shop = defineApp({ name: "shop", endpoints });
const OTHER_APP = { code: "other-app" };

/** It has no data yet, so only its name protects it. */
const stopped = sharedByTests(async () => {
  const { node, dir } = await found({ app: bank });
  await node.stop();
  return dir;
});

/** Starts a node that is alone, waits until it has committed a write, and stops it. */
async function runOnce(dir, app) {
  const own = await resume(dir, { app, electionTimeoutMs: 150 });
  await settled(own.node);
  expect((await call(own.node, "PUT", "/accounts/1")).status).toBe(200);
  await own.node.stop();
}

test.each(["new", "resume", "recover"])("%s refuses a forgotten application and another one", async (type) => {
  const dataDir = await copyOf(stopped());
  await expect(WatchedNode.start({ dataDir, service: { type } })).rejects.toMatchObject({
    ...OTHER_APP,
    message: expect.stringMatching(/belongs to the application "bank", and none was given.*with --app/),
  });
  await expect(WatchedNode.start({ dataDir, service: { type }, app: shop })).rejects.toMatchObject({
    ...OTHER_APP,
    message: expect.stringContaining('recorded by mistake, add formerNames: ["bank"]'),
  });
  await runOnce(dataDir, bank);
});

test("no option puts the default application in front of another one's data", async () => {
  const dir = await copyOf(stopped());
  await expect(resume(dir, { app: recordsApp, public: true })).rejects.toMatchObject(OTHER_APP);
});

test("an application is renamed with `formerNames`", async () => {
  const dir = await copyOf(stopped());
  await runOnce(dir, defineApp({ name: "shop", formerNames: ["bank"], endpoints }));
  await expect(resume(dir, { app: bank })).rejects.toMatchObject(OTHER_APP);
  await runOnce(dir, shop);
});

test("only a cluster for development follows a new name", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-rename-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const start = async (app, development) => {
    const users = { ada: { apiKey: "k".repeat(32), roles: [] } }; // The vote waits for a commit.
    await (await startCluster({ dir, nodes: 1, app, development, users, electionTimeoutMs: 150 })).stop();
  };
  await start(bank, true);
  await expect(start(shop, false)).rejects.toMatchObject(OTHER_APP);
  await start(shop, true);
  await start(shop, false);
});

test("the default application with callers is not the default one", async () => {
  const { node, dir } = await found({ app: { ...recordsApp, authenticate: [apiKey()] } });
  await node.stop();
  await expect(resume(dir)).rejects.toMatchObject(OTHER_APP);
});

test("a joiner that cannot run the application is refused before anybody votes", async () => {
  const migrated = { ...shop, migrations: [migration("first", () => {})] };
  const first = await found({ app: migrated });
  await first.until(() => first.node.upgrade.application.migrations === 1);
  for (const [app, why] of [
    [undefined, "has none"],
    [bank, 'has another one, "bank"'],
    [shop, "lacks a migration"],
  ]) {
    const { node } = await WatchedNode.start({ ...joining(first), app });
    const isListed = first.until(() => first.node.state().nodes.length > 1);
    await expect(Promise.race([node.closed, isListed])).rejects.toEqual(refused("join-refused"));
    await expect(node.closed).rejects.toThrow(why);
  }
});

test("a service moves to an application, and a node without it shows nothing and cannot lead", async () => {
  const first = await found();
  await put(first, "early");
  const next = await joined(first, { app: shop });
  await first.node.handOver();
  await next.until(() => next.node.upgrade.nodes.some(({ release }) => release?.canLead === false));
  await settled(first.node, next.node);

  for (const path of ["/records/early?consistency=serializable", "/governance/users"])
    expect([401, 403, 503], path).toContain((await call(first.node, "GET", path)).status);
  expect(first.events).toContainEqual(expect.objectContaining({ type: "application-failed", what: "this node" }));
  expect(soundnessOf(next.node.state(), [], next.node.upgrade)).toMatchObject({
    isHealthy: false,
    reason: "can commit, but only 1 of 2 nodes can lead",
  });
});

const USERS = "public:sealane.gov.users";

test.each([
  [["records", "sealane.events", "sealane:codecs"], true, "records"],
  [["accounts"], false, null],
  [["public:accounts"], false, null],
  [["sealane.migrations"], false, null],
  [[USERS], true, null],
  [[USERS], false, "records"],
  [[USERS, "records"], true, "records"],
  [[USERS, "records", "sealane.caller"], true, null],
])("without a recorded name, the maps %j (with ports: %s) show the application %s", (names, hasPorts, owner) => {
  const tx = new Store().begin();
  for (const name of names) tx.put(name, new Uint8Array(8), utf8Text.encode("ada"));
  expect(ownerOf(tx, hasPorts)).toBe(owner);
  expect(isSurelyDefault(tx)).toBe(owner === "records" && !names.includes(USERS));
});
