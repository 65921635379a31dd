import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Proofs } from "@sealane/client";
import { followToWebhook } from "@sealane/client/follow";
import { json, map, utf8Text } from "@sealane/kv";
import { changes, defineApp, everyone, write } from "@sealane/node/app";
import { exportFromLedger } from "@sealane/operate";
import { verify } from "@sealane/verify";
import { fromBase64, fromUtf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { LedgerSecrets } from "../../ledger/src/index.js";
import { all, newFolder, opened, seeds, temporary } from "./support.js";
import { namesIn, tryTenants } from "./tenants.js";

test.each(seeds(1))("a tenant gets no key, value or caller of another (seed %i)", (seed) => tryTenants(seed, 40));

test("the search for a leak looks into encoded parts", () => {
  const encoded = (text, encoding) => Buffer.from(text).toString(encoding);
  const nested = encoded(`{"is":"${encoded(`x${encoded("ab secretsecret", "hex")}`, "base64")}"}`, "base64");
  expect(namesIn(`<p>${nested}</p>`, ["secretsecret", "other"])).toEqual(["secretsecret"]);
});

const invoices = map("invoices", { key: utf8Text, value: json((value) => value) });

const START = Date.UTC(2025, 0, 1);
/** A report up to now would wait for a second. */
const to = new Date(START + 1);

/** Its writes have the time `START` until `leave` is called. */
async function atStart(options = {}) {
  let now = START;
  const ledger = await temporary({ ...options, clock: () => now });
  return { ledger, leave: () => (now += 60_000) };
}

async function withInvoices(values: Record<string, unknown>) {
  const app = defineApp({
    name: "invoices",
    endpoints: {
      "PUT /invoices": write({
        allow: everyone,
        handler: (tx) => Object.entries(values).forEach(([key, value]) => void tx.map(invoices).put(key, value)),
      }),
      "GET /changes": changes({ allow: everyone, map: invoices, prefix: () => "" }),
      "GET /in/:part": changes({
        allow: everyone,
        map: invoices,
        prefix: ({ params, query }) => params.part + query.prefix,
      }),
    },
  });
  const { ledger, leave } = await atStart({ app });
  await ledger.call("PUT /invoices");
  leave();
  return ledger;
}

test("an endpoint that ignores the prefix is refused before the first of several pages", async () => {
  const large = "!".repeat(400_000);
  const ledger = await withInvoices({ "a/1": large, "a/2": large, "a/3": large, "acme/1": 1 });
  const refusal = { code: "malformed", message: expect.stringContaining('the parameter "prefix"') };
  await expect(ledger.report({ to, prefix: "acme/", endpoint: "/changes" })).rejects.toMatchObject(refusal);
  await expect(ledger.report({ to, prefix: "acme/" })).rejects.toMatchObject({ code: "bad-receipt" });
  await expect(ledger.changes({ prefix: "acme/" }).next()).rejects.toMatchObject(refusal);
});

test("an endpoint may put a part of its own before the prefix, but no part of a name", async () => {
  const ledger = await withInvoices({ "eu:acme/1": "ours", "not-acme/1": "theirs" });
  const file = await ledger.report({ to, prefix: "acme/", endpoint: "/in/eu:" });
  expect(await new Response(file).text()).toContain("ours");
  await expect(ledger.report({ to, prefix: "acme/", endpoint: "/in/not-" })).rejects.toThrow("ignores or changes");
});

test("a report with a prefix refuses to show the users", async () => {
  const { ledger, leave } = await atStart();
  await ledger.append(1, { prefix: "acme/" });
  leave();
  const { serviceCertificate } = ledger;
  const callersOf = async (options) =>
    (await verify(await ledger.report({ ...options, to }), { serviceCertificate })).facts.callers;
  await expect(callersOf({ callers: true, prefix: "acme/" })).rejects.toThrow("all users");
  expect(await callersOf({ callers: true })).toBeDefined();
});

test("an export from the files of a ledger shows no other log either", async () => {
  const folder = await newFolder();
  const ledger = await opened(folder);
  for (const prefix of ["shop-1/", "shop-10/", "shop-10/eu/"]) await ledger.append(1, { prefix });
  await ledger.put("note-1/0000000001", "no event");
  await ledger.close();
  const { serviceCertificate } = ledger;
  const { ledgerSecrets } = JSON.parse(await readFile(join(folder, "node.private.json"), "utf8"));
  const secrets = new LedgerSecrets(ledgerSecrets.map(({ from, key }) => ({ from, key: fromBase64(key) })));
  const exported = (asked) =>
    all(exportFromLedger({ ledger: folder, secrets, serviceCertificate, since: new Date(0), ...asked }));
  const refusals = { "shop-": "every log", note: "separator", "": "empty", "shop-10/": "other keys" };
  for (const [prefix, why] of Object.entries(refusals)) await expect(exported({ prefix })).rejects.toThrow(why);
  const counts = [{ prefix: "shop-1/" }, { prefix: "note-" }, { prefix: "shop-10/0" }, {}].map(
    async (asked) => (await exported(asked))[0],
  );
  expect((await Promise.all(counts)).map(({ changes }) => changes.length)).toEqual([1, 1, 1, 4]);
});

test("an undefined log does not stand for all logs", async () => {
  const { ledger, leave } = await atStart();
  leave();
  const options = { log: undefined };
  for (const call of [() => all(ledger.events(options)), () => ledger.report(options), () => ledger.append(1, options)])
    await expect(call()).rejects.toThrow('empty "log"');
});

test.each(["", undefined])("the prefix %j is refused by every call", async (prefix) => {
  const { ledger, leave } = await atStart();
  await ledger.append(1, { prefix: "acme/" });
  leave();
  const { serviceCertificate } = ledger;
  const hook = { serviceCertificate, url: "http://127.0.0.1:1", secret: "", cursor: "unused" };
  for (const call of [
    () => all(ledger.list({ prefix })),
    () => all(ledger.changes({ prefix })),
    () => all(ledger.events({ prefix })),
    () => ledger.append(2, { prefix }),
    () => ledger.noteErasure({ before: to }, { prefix }),
    () => ledger.report({ prefix, to }),
    () => all(new Proofs(ledger).state({ prefix, at: to })),
    () => all(new Proofs(ledger).pages({ prefix, since: new Date(0), until: to })),
    () => followToWebhook(ledger, { ...hook, prefix }),
    () => followToWebhook(ledger, { ...hook, log: prefix }),
  ])
    await expect(async () => call(), `${call}`).rejects.toThrow("empty");
  expect(await all(ledger.list())).toHaveLength(1);
});

test("an empty parameter is refused by every route", async () => {
  const { ledger } = await atStart();
  const routes = ["GET /records", "GET /node/maps/records", "GET /node/maps/records/changes"];
  const ofLogs = ["GET /changes", "GET /events", "GET /events/own/2.1", "POST /events"];
  for (const route of [...routes, ...ofLogs]) {
    for (const name of ofLogs.includes(route) ? ["prefix", "log"] : ["prefix"]) {
      const request = { query: { [name]: "" }, body: route.startsWith("POST") ? { value: 1 } : undefined };
      await expect(ledger.call(route, request), route).rejects.toThrow(`"${name}" is empty`);
    }
  }
});

async function keysIn(source, options = {}): Promise<string[]> {
  const keys = [];
  const onPage = ({ changes }) => keys.push(...changes.map(({ key }) => fromUtf8(key)));
  await all(await source.report({ to, onPage, ...options }));
  return keys;
}

test("a report of records needs a prefix that ends with a separator, and that a key has", async () => {
  const { ledger, leave } = await atStart();
  await ledger.putMany(Object.entries({ "acme/1": 1, "acme-eu/1": 2 }));
  leave();
  for (const endpoint of [undefined, "/changes", "/node/maps/records/changes?codecs=true"])
    await expect(keysIn(ledger, { prefix: "acme", endpoint })).rejects.toThrow("separator");
  await expect(all(new Proofs(ledger).state({ prefix: "acme", at: to }))).rejects.toThrow("separator");
  await expect(keysIn(ledger, { prefix: "acmee/" })).rejects.toMatchObject({ code: "not-found" });
  expect(await keysIn(ledger, { prefix: "acme/" })).toEqual(["acme/1"]);
});

test.each([
  ["a nested log", (ledger) => ledger.append("theirs", { prefix: "acme/eu/" })],
  ["a record", (ledger) => ledger.put("acme/notes", "theirs")],
  ["a removed record", (ledger) => ledger.put("acme/notes", "theirs").then(() => ledger.remove("acme/notes"))],
])("a log reaches nothing of %s with its prefix", async (_, write) => {
  const { ledger, leave } = await atStart();
  const log = ledger.log("acme");
  const first = await log.append("ours", { tags: ["t"] });
  await write(ledger);
  const own = [first.key, (await log.append("ours")).key];
  leave();
  expect((await all(log.events())).map(({ key }) => key)).toEqual(own);
  expect((await ledger.call("GET /events", { query: { log: "acme" } })).events.map(({ key }) => key)).toEqual(own);
  expect(JSON.stringify(await ledger.call("GET /changes", { query: { log: "acme" } }))).not.toMatch(/theirs|notes/);
  expect(await keysIn(log)).toEqual(own);
  for (const key of ["acme/eu/0000000001", "acme/notes"]) await expect(log.proof(key)).rejects.toThrow("this log");

  const check = async (asked) =>
    verify(await log.report({ to, record: true }), { serviceCertificate: ledger.serviceCertificate, asked });
  const title = expect.stringContaining('events 1 to 2, without a gap, in the log "acme"');
  expect(await check({ log: "acme" })).toMatchObject({ result: "proven", title });
  for (const asked of [{ log: "acm" }, { prefix: "acme/" }]) expect((await check(asked)).result).toBe("refused");
});

test("a nested log is read by its whole prefix, and never comes with another one", async () => {
  const { ledger, leave } = await atStart();
  for (const prefix of ["acme/", "acme/eu/", "shop/", "shop/007/", "only/eu/"]) await ledger.append(1, { prefix });
  leave();
  expect(await all(ledger.events({ prefix: "acme/eu/" }))).toMatchObject([{ key: "acme/eu/0000000001" }]);
  expect(await keysIn(ledger, { prefix: "acme/eu/" })).toEqual(["acme/eu/0000000001"]);
  await expect(keysIn(ledger, { prefix: "acme/" })).rejects.toMatchObject({ code: "conflict" });
  await expect(keysIn(ledger.log("shop"))).rejects.toMatchObject({ code: "conflict" });
  const query = { log: "shop", proof: "true", since: new Date(0).toISOString(), until: to.toISOString() };
  await expect(ledger.call("GET /changes", { query })).rejects.toMatchObject({ code: "conflict" });
  await expect(all(ledger.events({ prefix: "only/" }))).rejects.toThrow("whole prefix");
  expect(await all(ledger.log("only").events())).toEqual([]);
});

test("a log has one name, which people type and read as it is", async () => {
  const { ledger, leave } = await atStart();
  const name = "Müller GmbH";
  await ledger.log(name).append(1);
  const post = (query) => ledger.call("POST /events", { query, body: { value: 2 } });
  expect((await post({ log: name })).key).toBe("M%C3%BCller%20GmbH/0000000002");
  await expect(post({ prefix: `${name}/` })).rejects.toThrow("name of the log");
  await expect(all(ledger.events({ prefix: `${name}/` }))).rejects.toThrow("name of the log");
  leave();
  for (const period of [{ to }, { from: to, to: new Date(START + 2) }]) {
    const checks = { serviceCertificate: ledger.serviceCertificate, asked: { log: name } };
    const { result, title, fields } = await verify(await ledger.log(name).report(period), checks);
    expect([result, title]).toEqual(["proven", expect.stringContaining(`in the log "${name}"`)]);
    expect(JSON.stringify(fields)).not.toContain("%C3");
  }
});

test("a log that never had an event has no report, and takes no notice of erasure", async () => {
  const { ledger, leave } = await atStart();
  await ledger.log("acme").append(1);
  await ledger.put("acne/notes", 1);
  leave();
  await expect(ledger.log("acne").report({ to })).rejects.toMatchObject({ code: "not-found" });
  for (const source of [ledger, ledger.log("acne")])
    await expect(source.noteErasure({ before: to })).rejects.toThrow("never had an event");
});

test("an auditor who asks only for a period is told to ask for the tenant's log too", async () => {
  const { ledger, leave } = await atStart();
  await ledger.log("acme").append(1);
  leave();
  const from = new Date(START);
  const check = async (asked) =>
    verify(await ledger.log("acme").report({ from, to }), { serviceCertificate: ledger.serviceCertificate, asked });
  const refused = await check({ since: START });
  expect([refused.result, refused.error.message]).toEqual([
    "refused",
    expect.stringContaining('ask for the log "acme"'),
  ]);
  expect((await check({ since: START, prefix: "acme/" })).result).toBe("proven");
});
