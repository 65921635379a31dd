/** The past of a map stays readable through migrations, and is never shown as something else. */
import { connect, migrationOf, Proofs } from "@sealane/client";
import { followToWebhook } from "@sealane/client/follow";
import { integer, json, map, Store, u64, utf8Text } from "@sealane/kv";
import { fromUtf8, seqno, view } from "@sealane/wire";
import { describe, expect, it, onTestFinished } from "vitest";
import { z } from "zod";
import { migrateOn } from "../src/app/migrations.js";
import { PastForms } from "../src/core/features/history/past-forms.js";
import { changes, defineApp, everyone, history, migration, write } from "../src/index.js";
import { receiver, SECRET } from "./follow-world.js";
import { call, found, resume, sharedByTests } from "./support.js";

const jsonOf = (schema) => json((value) => schema.parse(value));
const Account = z.strictObject({ balance: z.int() });
const old = {
  accounts: map("accounts", { key: utf8Text, value: jsonOf(Account) }),
  // Both codecs have eight bytes, so each accepts what the other has written.
  counts: map("counts", { key: utf8Text, value: u64 }),
  sums: map("sums", { key: utf8Text, value: u64 }),
  prices: map("prices", { key: utf8Text, value: jsonOf(z.number()) }),
  ports: map("ports", { key: u64, value: utf8Text }),
  boats: map("boats", { key: utf8Text, value: utf8Text }),
  quiet: map("quiet", { key: utf8Text, value: u64 }),
  broken: map("broken", { key: utf8Text, value: utf8Text }),
};
const bigEndian = {
  encode: (value) => u64.encode(value).reverse(),
  decode: (bytes) => Number(new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0)),
};
const today = {
  ...old,
  accounts: map("accounts", { key: utf8Text, value: jsonOf(Account.extend({ currency: z.string() })) }),
  counts: map("counts", { key: utf8Text, value: bigEndian }),
  sums: map("sums", { key: utf8Text, value: bigEndian }),
  ports: map("ports", { key: bigEndian, value: utf8Text }),
  ships: map("ships", { key: utf8Text, value: utf8Text }),
  broken: map("broken", {
    key: utf8Text,
    value: jsonOf(z.number()),
    indexes: { size: { key: integer, of: (value) => value } },
  }),
};
const CURRENCY = migration("add a currency", {
  map: old.accounts,
  each: (tx, id, account) => tx.map(today.accounts).put(id, { ...account, currency: "EUR" }),
});
const MIGRATIONS = [
  CURRENCY,
  migration("turn counts", { map: old.counts, each: (tx, id, count) => tx.map(today.counts).put(id, count) }),
  migration("use cents", (tx) => {
    tx.map(today.prices).put("ada", 100 * tx.map(old.prices).get("ada"));
    tx.map(today.sums).put("ada", tx.map(old.sums).get("ada"));
    tx.map(today.quiet).put("fees", 0);
  }),
  migration("turn ports", {
    map: old.ports,
    each(tx, id, name) {
      if (id > 255) return;
      tx.map(old.ports).delete(id);
      tx.map(today.ports).put(id, name);
    },
  }),
  migration("rename boats", {
    map: old.boats,
    each(tx, id, name) {
      tx.map(old.boats).delete(id);
      tx.map(today.ships).put(id, name);
    },
  }),
];

function appOf(maps, more = {}) {
  const endpoints = Object.entries(maps).flatMap(([name, map]) => {
    const key = ({ params }) => (name === "ports" ? Number(params.id) : params.id);
    const all = { ...map, key: { ...map.key, encode: () => new Uint8Array(0) } };
    const handler = (tx, request) => tx.map(map).put(key(request), request.body);
    return [
      [`PUT /${name}/:id`, write({ allow: everyone, body: z.unknown(), handler })],
      [`GET /${name}/:id`, history({ allow: everyone, map, key })],
      [`GET /${name}`, changes({ allow: everyone, map: all, prefix: () => "" })],
    ];
  });
  const authenticate = [
    { identify: ({ headers }) => headers.tracestate && { id: JSON.parse(headers.tracestate), roles: [] } },
  ];
  return defineApp({
    name: "forms",
    inspect: everyone,
    authenticate,
    endpoints: Object.fromEntries(endpoints),
    ...more,
  });
}

describe("after migrations", () => {
  const world = sharedByTests(async () => {
    const first = await found({ app: appOf(old) });
    const values = { accounts: { balance: 7 }, counts: 1, sums: 1, prices: 3, boats: "Vega", quiet: 5, broken: "text" };
    for (const [name, value] of Object.entries(values))
      await call(first.node, "PUT", `/${name}/ada`, JSON.stringify(value));
    const { txId } = (await call(first.node, "PUT", "/ports/1", '"Kiel"')).body;
    await first.node.stop();
    const node = await resume(first.dir, {
      app: appOf(today, { migrations: MIGRATIONS, indexedMaps: [today.broken], browse: everyone }),
    });
    await node.until(() => node.events.some(({ name }) => name === "rename boats"));
    await call(node.node, "PUT", "/accounts/ada", { balance: 8, currency: "USD" });
    return { node, txId, get: async (path) => (await call(node.node, "GET", path)).body };
  });
  const anyId = { txId: expect.any(String) };
  const by = (name) => ({ ...anyId, caller: `migration\t${name}` });

  function clientOf(headers = {}) {
    const { apiUrl, serviceCertificate } = world().node.node;
    const client = connect({ urls: [apiUrl], serviceCertificate, headers: () => headers });
    onTestFinished(() => client.close());
    return client;
  }

  it("a value that today's codec refuses is read with the codec of its time", async () => {
    const { get, txId } = world();
    const first = { ...anyId, value: { balance: 7 }, before: "add a currency" };
    expect((await get("/accounts/ada")).changes).toEqual([
      first,
      { ...by("add a currency"), value: { balance: 7, currency: "EUR" } },
      { ...anyId, value: { balance: 8, currency: "USD" } },
    ]);
    expect(await new Proofs(clientOf()).at({ endpoint: "/accounts/ada" }, txId)).toMatchObject(first);
  });

  it("a value that today's codec would misread is too, and a client of 0.3.0 gets no new field", async () => {
    const { get } = world();
    expect((await get("/counts/ada")).changes).toEqual([
      { ...anyId, value: 1 },
      { ...by("turn counts"), value: 1 },
    ]);
    const { value } = await new Proofs(clientOf()).history({ endpoint: "/counts/ada" }).next();
    expect(value).toMatchObject({ value: 1, before: "turn counts" });
  });

  it("a function leaves JSON readable, and other bytes as they are stored", async () => {
    const { get } = world();
    expect((await get("/prices")).transactions).toEqual([
      { ...anyId, writes: [["ada", 3]], removes: [], before: "use cents" },
      { ...by("use cents"), writes: [["ada", 300]], removes: [] },
    ]);
    const stored = { stored: { base64: "AQAAAAAAAAA=" } };
    const marks = { ...anyId, before: "use cents", stored: true };
    expect((await get("/sums/ada")).changes[0]).toEqual({ ...marks, value: stored });
    expect((await get("/sums")).transactions[0]).toEqual({ ...marks, writes: [["ada", stored]], removes: [] });
  });

  it("a function that only adds a key changes no form", async () => {
    expect((await world().get("/quiet/ada?migrations=true")).changes).toEqual([{ ...anyId, value: 5 }]);
  });

  it("keys have the form of their time too", async () => {
    const { get, txId } = world();
    expect((await get("/ports")).transactions).toEqual([
      { txId, writes: [[1, "Kiel"]], removes: [], before: "turn ports" },
      { ...by("turn ports"), writes: [[1, "Kiel"]], removes: [1] },
    ]);
    expect(await get(`/ports/1?at=${txId}`)).toEqual({ change: null, before: "turn ports" });
  });

  it("a renamed map says that its values were elsewhere, and the old map keeps its past", async () => {
    const { get, txId } = world();
    const { time, value } = (await get(`/boats/ada?at=${txId}`)).change;
    expect(value).toBe("Vega");
    for (const at of [txId, time])
      expect(await get(`/ships/ada?at=${at}`)).toEqual({ change: null, before: "rename boats" });
    const moved = (await get("/ships/ada")).changes[0].txId;
    expect(await get(`/ships/bob?at=${moved}`)).toEqual({ change: null });
  });

  it("a codec that has changed without a migration gives the stored value, and the log says why", async () => {
    const { get, node } = world();
    expect((await get("/broken/ada")).changes).toEqual([{ ...anyId, value: { stored: "text" }, stored: true }]);
    expect(node.events.filter(({ type }) => type === "application-failed")).toMatchObject([
      { what: 'the indexes of the map "broken"', why: expect.stringMatching(/leave out 1 of .* not JSON/) },
      { what: "GET /broken/:id", why: expect.stringMatching(/transaction \d+\.\d+ wrote.* not JSON/) },
    ]);
  });

  it("a page in the order of an index is refused while the index lacks an entry", async () => {
    const { get } = world();
    const [index] = Object.keys(today.broken.indexes);
    expect((await get(`/node/maps/broken?index=${index}`)).error?.code).toBe("conflict");
    expect((await get("/node/maps/broken")).entries).toMatchObject([{ key: "ada" }]);
  });

  it("a proof names the migration, and no caller can take that name", async () => {
    const { facts } = await clientOf().proof({ endpoint: "/counts/ada" });
    expect(migrationOf(facts.change?.caller)).toBe("turn counts");
    const forger = clientOf({ tracestate: JSON.stringify("migration\tturn counts") });
    await expect(forger.call("PUT /counts/ada", { body: 2 })).rejects.toMatchObject({ code: "unauthenticated" });
  });

  it("inspectors still get the proofs of a public map, because no entry has a user", async () => {
    const path = "/node/maps/public:ccf.gov.service.info/history?key64=AAAAAAAAAAA=&proof=true";
    expect(await world().get(path)).toHaveProperty("format");
  });

  it("a follower delivers old values with their mark", async () => {
    const { url, messages } = await receiver();
    const { serviceCertificate } = world().node.node;
    const cursor = { load: async () => undefined, save: async () => {} };
    await followToWebhook(clientOf(), {
      serviceCertificate,
      endpoint: "/accounts",
      url,
      secret: SECRET,
      cursor,
      watch: false,
    });
    expect(messages.map(({ body }) => JSON.parse(body).data.before)).toEqual(["add a currency", undefined, undefined]);
  });
});

describe("migrations of which only the names are recorded", () => {
  /** Writes one account and one count, and migrates as release 0.3.0 did. */
  function readAfter(migrations, handle) {
    const store = new Store();
    const entries = [
      (tx) => {
        tx.map(old.accounts).put("ada", { balance: 7 });
        tx.map(old.counts).put("ada", 1);
      },
      ...migrations.flatMap((each) => [1, 2].map(() => (tx) => migrateOn(tx, each, { now: 0, random: undefined }))),
    ].map((run, index) => {
      const tx = store.begin();
      run(tx);
      const entry = { view: view(2), seqno: seqno(index + 1), writeSet: tx.writeSet() };
      store.apply(entry.writeSet, entry);
      return entry;
    });
    const history = { map: handle.name, prefix: new Uint8Array(0), show: handle.value.decode, showKey: fromUtf8 };
    const forms = new PastForms(history, { migrations, state: store.read("latest"), failed: expect.unreachable });
    return entries.flatMap((entry) => {
      const changes = entry.writeSet.find(({ name }) => name === handle.name);
      return changes === undefined ? [] : forms.ofMap(entry, changes);
    });
  }

  it("have the codecs of their time, if the order is certain or the value is JSON", () => {
    expect(readAfter([MIGRATIONS[1]], today.counts).map(({ writes }) => writes)).toEqual([[["ada", 1]], [["ada", 1]]]);
    expect(readAfter(MIGRATIONS.slice(0, 2), today.accounts)).toEqual([
      { writes: [["ada", { balance: 7 }]], removes: [], before: "add a currency" },
      { writes: [["ada", { balance: 7, currency: "EUR" }]], removes: [] },
    ]);
  });

  it("leave other values as they are stored", () => {
    const shown = readAfter([MIGRATIONS[1], CURRENCY], today.counts);
    expect(shown).toMatchObject([{ stored: true }, { writes: [["ada", 1]] }]);
  });
});
