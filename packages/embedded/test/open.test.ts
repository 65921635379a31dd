import { once } from "node:events";
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { connect as connectSocket } from "node:net";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { integer, json, map, u64, utf8Text } from "@sealane/kv";
import { defineApp, everyone, history, migration, read, role, startNode, write } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import { verify } from "@sealane/verify";
import { expect, onTestFinished, test } from "vitest";
import { vote } from "../../node/src/host/vote.js";
import { readDoor, withPath } from "../src/door.js";
import { open as openFolder } from "../src/index.js";
import { newFolder, overSockets } from "./support.js";

const ANY_PORT = { node: { host: "127.0.0.1", port: 0 }, api: { host: "127.0.0.1", port: 0 } };
const notes = map("notes", { key: utf8Text, value: json((value) => value) });
const endpoints = {
  "PUT /notes/:id": write({
    allow: role("clerk"),
    handler: (tx, { params, caller }) => void tx.map(notes).put(params.id, caller.id),
  }),
  "GET /notes/:id": read({ allow: role("clerk"), handler: (state, { params }) => state.map(notes).get(params.id) }),
  "GET /notes/:id/history": history({ allow: role("clerk"), map: notes, key: ({ params }) => params.id }),
};
const app = defineApp({ name: "notes", inspect: role("clerk"), endpoints });
const clerk = { id: "zoë, 100%", roles: ["clerk"] };

/** On Windows a folder has the rights of the one above it. */
async function expectPrivate(folder) {
  if (process.platform !== "win32") expect((await stat(folder)).mode & 0o777).toBe(0o700);
}

async function open(folder, options = {}) {
  const ledger = await openFolder(folder, options);
  onTestFinished(() => ledger.close());
  return ledger;
}

test("a proof marks the caller as unverified, and the folder is private", async () => {
  const folder = await newFolder();
  const ledger = await open(folder, { as: "ada" });
  await ledger.put("invoice-1", { total: 900 });
  await ledger.put("invoice-2", 1, { as: "bob" });
  const { proof, facts, verdict } = await ledger.proof("invoice-1");
  expect(facts.change.caller).toBe("ada (program's word)");
  expect(verdict.parts).toContainEqual({
    isLimit: true,
    text: expect.stringContaining("Nothing has checked that name"),
  });
  expect((await ledger.proof("invoice-2")).facts.change.caller).toBe("bob (program's word)");
  await ledger.close();
  await expect(ledger.get("invoice-1")).rejects.toMatchObject({ code: "aborted" });

  const serviceCertificate = await readFile(join(folder, "service.pem"));
  expect(await verify(proof, { serviceCertificate })).toMatchObject({ result: "proven" });
  await expectPrivate(folder);
  expect((await readdir(folder, { recursive: true })).filter((name) => /socket|lock|occupant/.test(name))).toEqual([]);
  expect((await (await open(folder)).get("invoice-1")).value).toEqual({ total: 900 });
});

test.each(["over a socket", "directly"])(
  "a guest shares the folder %s, watches it, and takes it over, also at a long path",
  async (way) => {
    if (way === "over a socket") overSockets();
    const folder = await newFolder("x".repeat(120));
    await mkdir(folder, { mode: 0o755 });
    const [first, second] = await Promise.all([open(folder), open(folder)]);
    await expectPrivate(join(folder, "guests"));
    const guest = await open(folder);
    const news = guest.changes({ watch: true });
    await guest.put("large", "x".repeat(900_000));
    const writes = Array.from({ length: 200 }, (_, index) => guest.put(`k${index}`, index));
    await Promise.all([first.close(), second.close(), ...writes]);
    const keys = [];
    for await (const { writes } of news) if (keys.push(writes[0][0]) === 201) break;
    expect(new Set(keys).size).toBe(201);
    const reads = await Promise.all(Array.from({ length: 20 }, async () => (await open(folder)).get("large")));
    expect(reads.every(({ value }) => value.length === 900_000)).toBe(true);
  },
);

test("the rules of an application see the name and the roles", async () => {
  const ledger = await open(await newFolder(), { app });
  const params = { id: "1" };
  await expect(ledger.call("PUT /notes/:id", { params })).rejects.toMatchObject({ code: "unauthenticated" });
  await expect(ledger.call("PUT /notes/:id", { params, as: "eve" })).rejects.toMatchObject({ code: "forbidden" });
  await ledger.call("PUT /notes/:id", { params, as: clerk });
  expect(await ledger.call("GET /notes/:id", { params, as: clerk })).toBe(clerk.id);
  const { facts } = await ledger.proof({ endpoint: "/notes/1/history" }, { as: clerk });
  expect(facts.change.caller).toBe(`${clerk.id} (program's word)`);
  for (const as of ["", "a\nb", { id: "ada", role: "clerk" }, { id: "ada", roles: "clerk" }, 7])
    await expect(ledger.call("PUT /notes/:id", { params, as })).rejects.toMatchObject({ code: "malformed" });
});

test.each(["over a socket", "directly"])(
  "another application is refused %s, and a visitor gives way to the right one",
  async (way) => {
    if (way === "over a socket") overSockets();
    const folder = await newFolder();
    await (await open(folder)).close(); // Records may get an application later.
    const migrated = defineApp({
      name: "notes",
      endpoints,
      migrations: [migration("nothing", { map: notes, each() {} })],
    });
    const holder = await open(folder, { app: migrated, as: clerk });
    await holder.call("PUT /notes/1");
    for (const options of [{}, { app }])
      await expect(open(folder, options)).rejects.toMatchObject({ code: "other-app" });
    await holder.close();
    await expect(open(folder)).rejects.toMatchObject({ code: "other-app" });

    const visitor = await open(folder, { visit: true, as: clerk });
    const subject = { endpoint: "/node/maps/notes/history?key=1" };
    expect((await visitor.proof(subject)).verdict.result).toBe("proven");
    await expect(visitor.call("GET /notes/1")).rejects.toMatchObject({ code: "not-found" });
    await open(folder, { app: migrated });
    expect(await visitor.call("GET /notes/1")).toBe(clerk.id);
  },
);

test("mistakes are refused before anything is made, and garbage ends only its own connection", async () => {
  const folder = await newFolder();
  for (const options of [
    { ass: "ada" },
    { app: {} },
    { checkpoints: {} },
    { checkpoints: { timestamp: "tsa.example" } },
  ])
    await expect(openFolder(folder, options)).rejects.toThrow(TypeError);
  await expect(stat(folder)).rejects.toMatchObject({ code: "ENOENT" });
  await writeFile(`${folder}.txt`, "");
  await expect(openFolder(`${folder}.txt`)).rejects.toMatchObject({ code: "data-dir-damaged" });
  expect(() => connect({ urls: ["https://127.0.0.1:1"], as: "ada" })).toThrow(/embedded/);

  const ledger = await open(folder);
  const { address } = await readDoor(folder);
  for (const garbage of ["\0\0\0\x01{", "\x7f\0\0\0"])
    await withPath(folder, address, (path) => once(connectSocket(path).end(garbage).resume(), "close"));
  await ledger.put("still", "there");
});

test("a folder grows to three nodes at a new host, and its first proof stays valid", { timeout: 60_000 }, async () => {
  const dataDir = await newFolder();
  const ledger = await open(dataDir, { as: "ada" });
  await ledger.put("invoice-1", { total: 900 });
  const first = await ledger.proof("invoice-1");
  const start = async (options) => {
    const node = await startNode({ dataDir, service: { type: "new" }, ...options });
    onTestFinished(() => node.stop());
    return node;
  };
  await expect(start({ public: true })).rejects.toMatchObject({ code: "data-dir-in-use" });
  await ledger.close();
  await expect(start({})).rejects.toMatchObject({ code: "not-public" });

  const [one, two] = await freePorts(2);
  const at = {
    node: { host: "127.0.0.1", port: one },
    api: { host: "127.0.0.1", port: two, published: `localhost:${two}` },
  };
  const founder = await start({ ...at, public: true });
  expect(founder.unendorsedHost).toBeUndefined();
  await expect(openFolder(dataDir)).rejects.toMatchObject({ code: "not-embedded" });
  const { serviceCertificate, apiUrl: url } = founder;
  const memberKey = await readFile(join(dataDir, "member0.private.pem"), "utf8");
  const urls = [];
  for (const name of ["second", "third"]) {
    const node = await start({
      ...ANY_PORT,
      dataDir: `${dataDir}-${name}`,
      service: { type: "join", url, serviceCertificate },
    });
    await vote(founder, memberKey, { type: "trust-node", nodeId: node.nodeId, host: "127.0.0.1" });
    await node.ready;
    urls.push(node.apiUrl);
  }
  await founder.stop();
  await expect(openFolder(dataDir)).rejects.toMatchObject({ code: "not-embedded" });

  const client = connect({ urls, serviceCertificate });
  onTestFinished(() => client.close());
  const named = { params: { key: "invoice-2" }, body: { value: 2 }, headers: { "sealane-as": "eve" } };
  await expect(client.call("PUT /records/:key", named)).rejects.toMatchObject({ code: "malformed" });
  await client.put("invoice-2", 1);
  expect((await client.proof("invoice-2")).facts.change.caller).toBeUndefined();
  expect((await client.proof("invoice-1")).facts.change).toEqual(first.facts.change);
  expect(await verify(first.proof, { serviceCertificate })).toMatchObject({ result: "proven" });
});

test("only an application that lets everyone in needs a confirmation to grow", async () => {
  const dataDir = await newFolder();
  await (await open(dataDir, { app })).close();
  const [one, two] = await freePorts(2);
  const options = {
    dataDir,
    service: { type: "resume" },
    node: { host: "127.0.0.1", port: one },
    api: { host: "127.0.0.1", port: two },
  };
  await expect(startNode({ ...options, public: true })).rejects.toMatchObject({ code: "other-app" });
  await expect(startNode({ ...options, app: { ...app, inspect: everyone } })).rejects.toMatchObject({
    code: "not-public",
  });
  await (await startNode({ ...options, app })).stop();
  // A node that is still alone can become embedded again.
  await (await open(dataDir, { app, as: clerk })).call("PUT /notes/1");
});

test("a folder with other files stays as it is", async () => {
  const folder = await newFolder();
  await mkdir(folder, { recursive: true });
  await writeFile(join(folder, "service.pem"), "mine");
  await expect(openFolder(folder)).rejects.toMatchObject({ code: "not-embedded" });
  expect([await readdir(folder), await readFile(join(folder, "service.pem"), "utf8")]).toEqual([
    ["service.pem"],
    "mine",
  ]);
});

test("`open` says why a migration fails, and that a later version has migrated the data", async () => {
  const folder = await newFolder();
  const withStep = (run) => ({ app: defineApp({ name: "notes", endpoints, migrations: [migration("step", run)] }) });
  const failing = withStep(() => JSON.parse("oops"));
  await expect(openFolder(folder, failing)).rejects.toMatchObject({
    code: "migration-failed",
    message: expect.stringContaining("oops"),
  });
  await (
    await openFolder(
      folder,
      withStep((tx) => tx.map(notes).put("a", 1)),
    )
  ).close();
  await expect(openFolder(folder, { app })).rejects.toMatchObject({ code: "other-app" });
});

test("a migration that changes keys does not get its own entries again", async () => {
  const folder = await newFolder();
  const [before, after] = [integer, utf8Text].map((key) => map("prices", { key, value: u64 }));
  const migrations = [
    migration("fill", (tx) => {
      for (let id = 0; id < 2_500; id++) tx.map(before).put(id, 5);
    }),
    // The bytes of "é" come after those of every integer.
    migration("rename", {
      map: before,
      each: (tx, id, price) => void (tx.map(before).delete(id) && tx.map(after).put(`é${id}`, 100 * price)),
    }),
  ];
  const list = read({
    allow: everyone,
    handler: (state) => [
      [...state.map(after).entries()].map(([, price]) => price),
      state.size("sealane.migrations.added"),
    ],
  });
  const ledger = await open(folder, {
    app: defineApp({ name: "prices", endpoints: { "GET /prices": list }, migrations }),
  });
  expect(await ledger.call("GET /prices")).toEqual([Array(2_500).fill(500), 0]);
});

test("the folder of a service keeps its application, also after a visit", async () => {
  const folder = await newFolder();
  await (await startNode({ dataDir: folder, service: { type: "new" }, app, ...ANY_PORT })).stop();
  await expect(open(folder)).rejects.toMatchObject({ code: "other-app" });
  const visitor = await open(folder, { visit: true });
  await expect(visitor.put("stray", 1)).rejects.toMatchObject({ code: "not-found" });
  await visitor.close();
  expect(JSON.parse(await readFile(join(folder, "embedded.json"), "utf8")).app).toBe("notes");
  const renamed = defineApp({ name: "memos", formerNames: ["notes"], endpoints });
  await (await open(folder, { app: renamed, as: clerk })).call("PUT /notes/1");
});
