/** A service is closed unless its owner makes it public, and the ledger records the choice. */
import { connect } from "@sealane/client";
import { settled } from "@sealane/test-support/settled";
import { expect, onTestFinished, test } from "vitest";
import { logApp } from "../src/app/log/log-app.js";
import { naming } from "../src/app/naming.js";
import { HOST_ROUTES, type Right, SERVICE_ROUTES } from "../src/base/rights.js";
import { startEmbeddedNode } from "../src/host/start-embedded.js";
import { apiKey, defineApp, everyone, read, recordsApp } from "../src/index.js";
import { freePorts, startCluster } from "../src/testing.js";
import { call, found, joined, joining, put, resume, temporaryDir, trust, WatchedNode } from "./support.js";

const CLOSED = { public: false };
const NOT_PUBLIC = { code: "not-public" };
const hello = defineApp({ name: "hello", endpoints: { "GET /hello": read({ allow: everyone, handler: () => "hi" }) } });

/** A folder has the default ports on record, which another test may use. */
async function freeAddresses() {
  const [node, api] = (await freePorts(2)).map((port) => ({ host: "127.0.0.1", port }));
  return { node, api };
}

async function statusAt({ node }: WatchedNode, path = "/records?consistency=serializable"): Promise<number> {
  return (await call(node, "GET", path)).status;
}

test.each([undefined, recordsApp])("a new service stays closed through a restart and a recovery", async (app) => {
  const first = await found({ ...CLOSED, app });
  expect(await call(first.node, "PUT", "/records/salary", { value: 1 })).toMatchObject({
    status: 401,
    body: { error: { message: expect.stringMatching(/sealane user add.*setting\.txt.*--public/) } },
  });
  await first.node.stop();
  for (const type of ["new", "resume", "recover"] as const) {
    const options = { dataDir: first.dir, service: { type }, app };
    await expect(WatchedNode.start({ ...options, public: true })).rejects.toMatchObject(NOT_PUBLIC);
    const again = await WatchedNode.start({ ...options, ...CLOSED });
    expect(await statusAt(again), type).toBe(401);
    await again.node.stop();
  }
});

test("a public service needs the option once, and its joiners and its recovery need none", async () => {
  const first = await found({ public: true });
  const second = await joined(first);
  await put(second, "ship");
  expect(await statusAt(second)).toBe(200);
  await Promise.all([first.node.stop(), second.node.stop()]);
  await put(await WatchedNode.start({ dataDir: second.dir, service: { type: "recover" } }), "ship");
});

test("a joiner cannot make a closed service public", async () => {
  const first = await found(CLOSED);
  const joiner = await WatchedNode.start({ ...joining(first), public: true });
  await first.until(() => first.node.state().nodes.length > 1);
  await trust(first, joiner.node.nodeId);
  await expect(joiner.node.closed).rejects.toMatchObject(NOT_PUBLIC);
});

test("when one node closes a public service, a node that runs with the option closes too", async () => {
  const first = await found({ public: true });
  const second = await joined(first, { app: logApp });
  await first.node.handOver();
  await expect.poll(() => statusAt(first)).toBe(401);
  await settled(first.node, second.node);
});

test("a backup that closes a public service forwards nothing for strangers", async () => {
  const first = await found({ public: true });
  const second = await joined(first, { app: logApp });
  await settled(first.node, second.node);
  expect(await statusAt(second, "/records")).toBe(401);
  expect((await call(second.node, "PUT", "/records/salary", { value: 1 })).status).toBe(401);
  expect([first.node.access, second.node.access]).toEqual(["public", "closing"]);
  await first.node.handOver();
  await expect.poll(() => [first.node.access, second.node.access]).toEqual([undefined, undefined]);
  await settled(first.node, second.node);
});

const KEY = "c0ffee12".repeat(8);
const withKeys = { ...recordsApp, authenticate: [apiKey()] };
const OF_RECORDS = ["/records", "/changes", "/events", "/tx", "/node/state", "/node/maps/records"];

test.each([
  ["callers", withKeys],
  ["a name", { ...recordsApp, name: "mine" }],
])("a copy of the default application with %s lets strangers in only if it is public", async (_, app) => {
  const closed = await found({ ...CLOSED, app });
  for (const path of OF_RECORDS) expect(await statusAt(closed, path), path).toBe(401);
  expect(await call(closed.node, "PUT", "/records/salary", { value: 1 })).toMatchObject({
    status: 401,
    body: { error: { message: expect.stringContaining("--public") } },
  });
  await closed.node.stop();
  const opened = await resume(closed.dir, { app, public: true });
  await put(opened, "ship");
  for (const path of OF_RECORDS) expect(await statusAt(opened, path), path).toBe(200);
});

test("the callers of such a copy use its endpoints, and inspect", async () => {
  const cluster = await startCluster({ app: withKeys, nodes: 1, users: { web: { apiKey: KEY, roles: [] } } });
  onTestFinished(() => cluster.stop());
  const { urls, serviceCertificate } = cluster;
  const client = connect({ urls, serviceCertificate, headers: () => ({ "x-api-key": KEY }) });
  onTestFinished(() => client.close());
  await client.put("ship", 1);
  expect(await client.state()).toMatchObject({ phase: "active" });
});

test("what an author allows to everyone stays open, and opens no records", async () => {
  const app = { ...recordsApp, name: "mine", inspect: everyone, routes: [...recordsApp.routes, ...hello.routes] };
  const node = await found({ ...CLOSED, app });
  const paths = ["/hello", "/node/state", "/records", "/node/maps/records"];
  expect(await Promise.all(paths.map((path) => statusAt(node, path)))).toEqual([200, 200, 401, 403]);
});

test("a service that was public and then closed stays closed under a copy", async () => {
  const { node, dir } = await found({ public: true });
  await node.stop();
  await (await resume(dir, { app: logApp })).node.stop();
  const copy = await resume(dir, { app: { ...withKeys, name: "mine", formerNames: [logApp.name] } });
  await copy.until(() => copy.node.state().role === "primary");
  await settled(copy.node);
  for (const path of OF_RECORDS) expect(await statusAt(copy, path), path).toBe(401);
});

test("a ledger without a choice does not start, and the error names both choices", async () => {
  const dataDir = await temporaryDir();
  await (await startEmbeddedNode({ dataDir, app: undefined, naming })).stop();
  for (const type of ["resume", "recover"] as const)
    await expect(WatchedNode.start({ dataDir, service: { type }, ...(await freeAddresses()) })).rejects.toMatchObject({
      ...NOT_PUBLIC,
      message: expect.stringMatching(/--public once.*--app sealane\/log once/),
    });
  const opened = await resume(dataDir, { public: true, ...(await freeAddresses()) });
  await put(opened, "ship");
  await opened.node.stop();
  await put(await resume(dataDir), "ship");
});

test("an application without callers opens only its endpoints, until its service is public", async () => {
  const closed = await found({ ...CLOSED, app: hello });
  expect(await statusAt(closed, "/hello")).toBe(200);
  for (const [name, { sender }] of Object.entries<Right>({ ...HOST_ROUTES, ...SERVICE_ROUTES })) {
    if (sender !== "inspector") continue;
    const { status, body } = await call(closed.node, "GET", name.slice("GET ".length).replace(/:\w+/, "2.1"));
    expect([status, JSON.stringify(body)], name).toEqual([401, expect.stringContaining("--public")]);
  }
  await closed.node.stop();
  const opened = await resume(closed.dir, { app: hello, public: true });
  await expect.poll(() => statusAt(opened, "/tx")).toBe(200);
  await settled(opened.node);
  await opened.node.stop();
  expect(await statusAt(await resume(closed.dir, { app: hello }), "/node/state")).toBe(200);
});

test.each([logApp, defineApp({ name: "bank", authenticate: [apiKey()] })])("$name cannot be public", async (app) => {
  await expect(found({ app, public: true })).rejects.toThrow("Leave out --public");
});
