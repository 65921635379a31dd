import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { Proofs } from "@sealane/client";
import { json, map, utf8Text } from "@sealane/kv";
import { changes, defineApp, everyone, write } from "@sealane/node/app";
import { exportFromLedger } from "@sealane/operate";
import { verify } from "@sealane/verify";
import { fromBase64 } from "@sealane/wire";
import { expect, test } from "vitest";
import { LedgerSecrets } from "../../ledger/src/index.js";
import { all, newFolder, opened, seeds, temporary, warnings } from "./support.js";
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

test("a report with a prefix has no users, and says so", async () => {
  const { ledger, leave } = await atStart();
  await ledger.append(1, { prefix: "acme/" });
  leave();
  const { serviceCertificate } = ledger;
  const heard = warnings();
  const callersOf = async (options) =>
    (await verify(await ledger.report({ ...options, to }), { serviceCertificate })).facts.callers;
  expect(await callersOf({ callers: true, prefix: "acme/" })).toBeUndefined();
  expect(await callersOf({ callers: true })).toBeDefined();
  expect(heard).toEqual([expect.stringContaining("has no roles")]);
});

test("an export from the files of a ledger shows no other log either", async () => {
  const folder = await newFolder();
  const ledger = await opened(folder);
  for (const prefix of ["shop-1/", "shop-10/"]) await ledger.append(1, { prefix });
  await ledger.put("note-1/0000000001", "no event");
  await ledger.close();
  warnings();
  const { serviceCertificate } = ledger;
  const { ledgerSecrets } = JSON.parse(await readFile(join(folder, "node.private.json"), "utf8"));
  const secrets = new LedgerSecrets(ledgerSecrets.map(({ from, key }) => ({ from, key: fromBase64(key) })));
  const exported = (asked) =>
    all(exportFromLedger({ ledger: folder, secrets, serviceCertificate, since: new Date(0), ...asked }));
  await expect(exported({ prefix: "shop-1" })).rejects.toThrow("every log");
  const counts = [{ prefix: "shop-1/" }, { prefix: "note-" }, { prefix: "" }].map(
    async (asked) => (await exported(asked))[0],
  );
  expect((await Promise.all(counts)).map(({ changes }) => changes.length)).toEqual([1, 1, 3]);
});

test("an empty prefix stands for all keys, and causes a warning", async () => {
  const { ledger, leave } = await atStart();
  const heard = warnings();
  await ledger.append(1, { prefix: "acme/" });
  leave();
  const calls = {
    list: (options) => all(ledger.list(options)),
    changes: (options) => all(ledger.changes(options)),
    events: (options) => all(ledger.events(options)),
    "an export": async (options) => [await new Response(await ledger.report({ ...options, to })).text()],
    "a state": (options) => all(new Proofs(ledger).state({ ...options, at: to })),
  };
  for (const [index, [name, call]] of Object.entries(calls).entries()) {
    await call({});
    expect(heard).toEqual([]);
    expect(JSON.stringify(await call({ prefix: index % 2 === 0 ? "" : undefined }))).toContain("acme/0000000001");
    expect(heard.splice(0)).toEqual([expect.stringContaining(`${name} has got an empty`)]);
  }
});

test("an auditor who asks only for a period is told to ask for the tenant's prefix too", async () => {
  const { ledger, leave } = await atStart();
  await ledger.log("acme").append(1);
  leave();
  const from = new Date(START);
  const check = async (asked) =>
    verify(await ledger.log("acme").report({ from, to }), { serviceCertificate: ledger.serviceCertificate, asked });
  const refused = await check({ since: START });
  expect([refused.result, refused.error.message]).toEqual(["refused", expect.stringContaining("ask for that prefix")]);
  expect((await check({ since: START, prefix: "acme/" })).result).toBe("proven");
});
