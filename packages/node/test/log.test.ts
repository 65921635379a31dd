/** The built-in application `sealane/log`: its roles, its names of callers, and its first key. */
import { rm, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { utf8 } from "@sealane/wire";
import { formatSetting } from "@sealane/wire/internal";
import { fetch, type RequestInit } from "undici";
import { describe, expect, onTestFinished, test } from "vitest";
import { defineApp } from "../src/app/app.js";
import { logApp } from "../src/app/log/log-app.js";
import { recordsApp } from "../src/app/records-app.js";
import { answerOf } from "./fuzz/routes.js";
import { addUser, agentFor, decide, keyOf, overHttp, settingIn, shows } from "./log-world.js";
import { LoneCore } from "./lone-core.js";
import { found, joined, resume, sharedByTests, temporaryDir, type WatchedNode } from "./support.js";

function askerAt({ node }: WatchedNode, headers: Readonly<Record<string, string>>) {
  return async (request: string, body?: unknown, more: Readonly<Record<string, string>> = {}) => {
    const [method = "", path = ""] = request.split(" ");
    const { status, text } = await overHttp(node)({ method, path, body, headers: { ...headers, ...more } });
    return { status, ...JSON.parse(text), httpStatus: status };
  };
}

describe("a log with limited keys", () => {
  const USERS = {
    all: [],
    "the 100% shop": [],
    writer: ["append"],
    reader: ["read"],
    both: ["append", "read"],
    tenant: ["log:Zoë & Co"],
    "tenant-writer": ["append", "log:Zoë & Co"],
    "tenant-reader": ["read", "log:Zoë & Co"],
  };
  const PREFIX = `${encodeURIComponent("Zoë & Co")}/`;
  const OWN = `prefix=${encodeURIComponent(PREFIX)}`;
  const world = sharedByTests(async () => {
    const first = await found({ app: logApp });
    for (const [id, roles] of Object.entries(USERS)) await addUser(first, id, ...roles);
    const ask = askerAt(first, keyOf("all"));
    const lines = [`POST /events?${OWN} {"value":"own"}`, 'POST /events?prefix=b%2F {"value":"secret-value"}', ""];
    await ask("POST /tx", utf8(lines.join("\n")));
    await ask("POST /events?prefix=b%2F", { value: "secret-value" }, { "sealane-as": "secret-caller" });
    await ask(`PUT /records/${encodeURIComponent(`${PREFIX.slice(0, -1)}x`)}`, { value: "secret-value" });
    return first;
  });
  const as = (user: string) => askerAt(world(), keyOf(user));
  const clientOf = (user: string) => {
    const { apiUrl, serviceCertificate = "" } = world().node;
    const client = connect({ urls: [apiUrl], serviceCertificate, headers: () => keyOf(user), gather: true });
    onTestFinished(() => client.close());
    return client;
  };

  test.each([
    [`POST /events?${OWN}`, "all writer both tenant tenant-writer"],
    [`POST /events?${OWN}eu%2F`, "all writer both"],
    ["POST /events?log=Zo%C3%AB+%26+Co", "all writer both tenant tenant-writer"],
    ["POST /events?log=b", "all writer both"],
    ["GET /changes?log=Zo%C3%AB+%26+Co", "all reader both tenant tenant-reader"],
    [`GET /records/${encodeURIComponent(`${PREFIX}eu/`)}0000000001`, "all reader both"],
    ["POST /events", "all writer both"],
    ["PUT /records/plain", "all"],
    [`GET /events?${OWN}`, "all reader both tenant tenant-reader"],
    [`GET /events?${OWN}&after=b%2F0000000001`, "all reader both"],
    [`GET /changes?${OWN}`, "all reader both tenant tenant-reader"],
    [`GET /changes?${OWN.slice(0, -3)}`, "all reader both"],
    [`GET /records/${encodeURIComponent(PREFIX)}0000000001`, "all reader both tenant tenant-reader"],
    [`GET /records/${encodeURIComponent(PREFIX)}note/history`, "all reader both"],
    [`GET /records?${OWN}`, "all reader both"],
    ["GET /governance/users", "all reader both"],
    ["GET /node/state", "all reader both"],
    ["GET /node/network", "all writer reader both tenant tenant-writer tenant-reader"],
    ["GET /node/time", "all writer reader both tenant tenant-writer tenant-reader"],
  ])("%s is for the keys: %s", async (request, allowed) => {
    for (const user of Object.keys(USERS).filter((id) => !id.includes(" "))) {
      const { httpStatus } = await as(user)(request, request.startsWith("GET") ? undefined : { value: 1 });
      expect(httpStatus, user).toBe(allowed.split(" ").includes(user) ? 200 : 403);
    }
  });

  test("each gathered call passes the gate by itself", async () => {
    const lines = [`POST /events?${OWN} {"value":1}`, 'POST /events {"value":1}', 'PUT /records/a {"value":1}'];
    const fences = ["POST /events fence", "POST /records fence", ""];
    const { outcomes, calls } = await as("tenant-writer")("POST /tx", utf8([...lines, ...fences].join("\n")));
    expect(calls.map((at: number) => outcomes[at][0])).toEqual([200, 403, 403, 200, 403]);
  });

  test("the handle of its log works for a limited key, and its evidence shows no other log", async () => {
    const writer = clientOf("tenant-writer").log("Zoë & Co");
    const appended = await Promise.all([1, 2, 1].map((id) => writer.append(id, { id: `${id}`, tags: ["t"] })));
    expect(appended[2]?.key).toBe(appended[0]?.key);
    const reader = clientOf("tenant-reader").log("Zoë & Co");
    const values = [];
    for await (const { value } of reader.events({ tag: "t" })) values.push(value);
    expect(values).toEqual([1, 2]);
    const report = await new Response(await reader.report({ record: true })).text();
    const { proof } = await reader.proof(`${PREFIX}0000000001`);
    for (const text of [report, proof])
      expect(
        ['"own"', "secret-value", "secret-caller"].filter((each) => shows(text.replaceAll('\\"', '"'), each)),
      ).toEqual(['"own"']);
  });

  test("a key for one log gets nothing of another log or a record with its prefix", async () => {
    await as("all")(`POST /events?${OWN}eu%2F`, { value: "secret-value" });
    await as("all")(`PUT /records/${encodeURIComponent(`${PREFIX}notes`)}`, { value: "secret-value" });
    const now = new Date().toISOString();
    const proofs = [`since=1970-01-01T00:00:00Z&until=${now}&proofVersion=3&record=true`, `at=${now}&proofVersion=3`];
    for (const scope of [OWN, `${OWN}0`, "log=Zo%C3%AB+%26+Co"]) {
      const lists = [`/changes?${scope}`, ...(scope === `${OWN}0` ? [] : [`/events?${scope}`])];
      for (const path of [...lists, ...proofs.map((query) => `/changes?${scope}&proof=true&${query}`)]) {
        const answer = await as("tenant-reader")(`GET ${path}`);
        expect(answer.httpStatus, path).toBe(scope === OWN && !lists.includes(path) ? 409 : 200);
        expect(shows(JSON.stringify(answer), "secret-value"), path).toBe(false);
      }
    }
  });

  test("a key that may not read gets the key of its event although the answer is lost", async () => {
    const { node } = world();
    const dispatcher = agentFor(node);
    onTestFinished(() => dispatcher.close());
    const appended: string[] = [];
    const losing = async (url: string, init: RequestInit) => {
      const response = await fetch(url, { ...init, dispatcher });
      if (init.method !== "POST" || !response.ok) return response;
      appended.push(JSON.parse(await response.text()).key);
      throw new TypeError("the line is cut");
    };
    const headers = () => ({ ...keyOf("tenant-writer"), "sealane-as": "ada" });
    const client = connect({ urls: [node.apiUrl], fetch: losing, headers, follow: false });
    onTestFinished(() => client.close());
    const { key } = await client.log("Zoë & Co").append(1);
    expect(appended).toEqual([key]);
  });

  test("a key finds only its own events by their transaction", async () => {
    const own = await as("tenant-writer")(`POST /events?${OWN}`, { value: 1 }, { "sealane-as": "ada" });
    const other = await as("tenant")(`POST /events?${OWN}`, { value: 2 }, { "sealane-as": "tenant-writer" });
    const keys = [];
    for (const txId of [own.txId, other.txId, "2.1", `9.${own.txId.split(".")[1]}`])
      keys.push((await as("tenant-writer")(`GET /events/own/${txId}?${OWN}`)).key);
    expect(keys).toEqual([own.key, undefined, undefined, undefined]);
  });

  test("a name is recorded with the key that vouched for it, and a search finds it", async () => {
    const names = ["Zoë", "Zoë via all", "Zoë via all  x"];
    const ask = as("the 100% shop");
    for (const name of names)
      await ask("POST /events?prefix=n%2F", { value: 1 }, { "sealane-as": encodeURIComponent(name) });
    await ask("POST /events?prefix=n%2F", { value: 1 });
    const vouched = names.map((caller) => ({ caller, isProgramsWord: true, via: "the 100% shop" }));
    const { events } = await ask("GET /events?prefix=n%2F");
    expect(events).toMatchObject([...vouched, { caller: "the 100% shop" }]);
    expect(events[3]).not.toHaveProperty("isProgramsWord");
    expect((await ask("GET /events?prefix=n%2F&caller=Zo%C3%AB")).events).toEqual([events[0]]);
    const { changes } = await ask("GET /records/n%2F0000000001/history");
    expect(changes[0].caller).toBe("Zoë via the%20100%25%20shop  (program's word)");
  });

  test.each(["%", "", "ada%20", "a%0Ab", "Zo\u00eb"])("the name %j is refused", async (name) => {
    expect(await as("all")("POST /events", { value: 1 }, { "sealane-as": name })).toMatchObject({
      error: { code: "malformed" },
    });
  });

  test.each(["idempotency-key", "write-id"])("no user gets the answer to another's %s", async (header) => {
    const keys = new Set();
    for (const [user, name] of [["writer"], ["both", "writer"], ["writer", "ada"], ["both", "ada"]]) {
      const headers = { [header]: "the-same", ...(name && { "sealane-as": name }) };
      keys.add((await as(user ?? "")("POST /events", { value: 1 }, headers)).key ?? "refused");
    }
    expect([keys.size, keys.has("refused")]).toEqual([4, false]);
  });

  test("a question that waits does not outlive its key", async () => {
    const first = world();
    await addUser(first, "leaver", "read");
    // The ballot and its signature come first, so the question still waits when they commit.
    const [from, seen] = [first.node.state().lastSeqno + 3, first.events.length];
    const watch = as("leaver")(`GET /changes?from=${from}&to=${from}`);
    await first.until(() => first.events.slice(seen).some(({ type }) => type === "asked"));
    await decide(first, { type: "remove-user", userId: "leaver" });
    await as("all")("POST /events", { value: "secret-value" });
    expect(await watch).toMatchObject({ error: { code: "unauthenticated" } });
  });

  test("a watch does not outlive its key", async () => {
    const first = world();
    await addUser(first, "watcher", "read");
    const { txId } = await as("all")("POST /events", { value: 1 });
    const watch = clientOf("watcher").changes({ watch: true, from: Number(txId.split(".")[1]) });
    await watch.next();
    const next = watch.next().catch((error: unknown) => error);
    await decide(first, { type: "remove-user", userId: "watcher" });
    await as("all")("POST /events", { value: "secret-value" });
    expect(await next).toMatchObject({ code: "unauthenticated" });
  });

  test("members cannot give a user an unknown role", async () => {
    await expect(addUser(world(), "typo", "apend")).rejects.toThrow(/no role .*apend.*append.*read.*log:NAME/);
  });
});

test("a user with a role from before the log may do nothing, and no first key is made beside it", async () => {
  const before = await found({ app: recordsApp });
  await addUser(before, "old", "read", "teller");
  await before.node.stop();
  const log = await resume(before.dir, { app: logApp });
  for (const request of ["GET /events", "GET /node/network"])
    expect((await askerAt(log, keyOf("old"))(request)).error).toMatchObject({
      code: "forbidden",
      message: expect.stringContaining("log:NAME"),
    });
  await expect(settingIn(log)).rejects.toMatchObject({ code: "ENOENT" });
});

test("the first key is made once, and a restart without the application revives no revoked one", async () => {
  const first = await found({ app: logApp });
  const { key = "", addresses } = await settingIn(first);
  expect(addresses).toEqual([first.node.apiAddress]);
  if (process.platform !== "win32") expect((await stat(join(first.dir, "setting.txt"))).mode & 0o777).toBe(0o600);
  expect((await askerAt(first, { "x-api-key": key })("POST /events", { value: 1 })).httpStatus).toBe(200);
  await decide(first, { type: "remove-user", userId: "app" });
  await first.node.stop();
  const again = await resume(first.dir);
  for (const headers of [{}, { "x-api-key": key }])
    expect((await askerAt(again, headers)("GET /events")).httpStatus).toBe(401);
  await again.node.stop();
  await rm(join(first.dir, "setting.txt"));
  await expect(settingIn(await resume(first.dir, { app: logApp }))).rejects.toMatchObject({ code: "ENOENT" });
});

test("the key of a start that ended before its ballot counts, and the file follows the nodes", async () => {
  const dataDir = await temporaryDir();
  const key = "k".repeat(64);
  await writeFile(
    join(dataDir, "setting.txt"),
    formatSetting({ key, addresses: ["a:1"], fingerprint: "0".repeat(64) }),
  );
  const first = await found({ app: logApp, dataDir });
  const second = await joined(first);
  expect((await askerAt(second, { "x-api-key": key })("POST /events", { value: 1 })).httpStatus).toBe(200);
  await expect
    .poll(() => settingIn(first))
    .toMatchObject({ key, addresses: [first, second].map(({ node }) => node.apiAddress) });
});

test("a log and an application of its own refuse each other's ledgers", async () => {
  const own = defineApp({ name: "sealane/log", endpoints: {} });
  for (const [app, other] of [
    [own, logApp],
    [logApp, own],
    [logApp, { ...logApp }],
  ] as const) {
    const first = await found({ app });
    await first.node.stop();
    await expect(resume(first.dir, { app: other })).rejects.toMatchObject({ code: "other-app" });
  }
});

test("an application that does not read a name refuses it", async () => {
  const ask = askerAt(await found(), { "sealane-as": "ada" });
  expect(await ask("POST /events", { value: 1 })).toMatchObject({ error: { code: "malformed" } });
});

test("a joiner shows nothing while it replays, because its entries may be from before the gate", () => {
  const joiner = new LoneCore({}, { type: "join", nodes: [] });
  for (const path of ["/records?", "/changes?", "/tx?", "/node/maps/records?", "/governance/users?"])
    expect(answerOf(joiner, "GET", `${path}consistency=serializable`).status, path).toBe(503);
  expect(joiner.core.snapshotSender(undefined)).toBeUndefined();
  expect(answerOf(joiner, "GET", "/node/state").status).toBe(200);
});
