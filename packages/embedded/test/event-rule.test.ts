/** No code of an application changes, removes or forges an event, wherever that code runs. */
import { json, map, rawBytes, utf8Text } from "@sealane/kv";
import { defineApp, everyone, expireAt, migration, read, recordsApp, write } from "@sealane/node/app";
import { SeededRandom } from "@sealane/sim";
import { concatBytes, hex, utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { all, newFolder, opened, seeds, temporary, warnings } from "./support.js";

const records = map("records", { key: utf8Text, value: json((value) => value) });
const TABLES = ["sealane.events", "sealane.events.index", "sealane.restores"];
const LOGS = ["", "acme/", "acme/eu/"];
const keyOf = (number, prefix) => prefix + `${number}`.padStart(10, "0");
const rowsOf = (state, name) => [...state.entries(name)];

/** Each gets a transaction, an event's key, and the key that its log gives next. */
const ATTACKS = {
  replace: (tx, key) => tx.map(records).put(key, "forged"),
  "write the same again": (tx, key) => tx.map(records).put(key, tx.map(records).get(key)),
  remove: (tx, key) => tx.remove("records", utf8(key)),
  "remove and write": (tx, key) => tx.map(records).delete(key) && tx.map(records).put(key, "forged"),
  "remove all": (tx) => tx.clear("records"),
  "use another codec": (tx, key) =>
    tx.map(map("records", { key: rawBytes, value: rawBytes })).put(utf8(key), utf8("1")),
  "take the next number": (tx, _, next) => tx.map(records).put(next, "forged"),
  "forge the next event"(tx, _, next) {
    const number = Uint8Array.of(0, 0, 0, Number(next.slice(-10)));
    tx.map(records).put(next, "forged");
    tx.put(TABLES[0], concatBytes(utf8(`${next.slice(0, -10)}\0`), number), rowsOf(tx, TABLES[0])[0][1]);
  },
  "make it an ordinary record"(tx, key) {
    tx.clear(TABLES[0]);
    tx.map(records).put(key, "forged");
  },
  "name another caller": (tx, _, __, random) => {
    const [id, row] = random.pick(rowsOf(tx, TABLES[0]));
    tx.put(TABLES[0], id, concatBytes(row, utf8("eve")));
  },
  "hide it from a list": (tx, _, __, random) => tx.remove(TABLES[1], random.pick(rowsOf(tx, TABLES[1]))[0]),
  "invent a restore": (tx) => tx.put(TABLES[2], new Uint8Array(8), utf8('{"mark":"00000000","from":0,"to":1}')),
  expire: (tx, key) => expireAt(tx, records, key, 1),
  "expire by the table": (tx, key) => {
    expireAt(tx, records, "x".repeat(key.length), 1);
    const [[id]] = rowsOf(tx, "sealane.ends");
    tx.put(
      "sealane.ends",
      Uint8Array.from(id).map((byte, at) => (byte === 120 ? utf8(key)[at - id.indexOf(120)] : byte)),
      new Uint8Array(0),
    );
  },
};

test.each(seeds(4))("no handler, migration, batch, schedule or expiry gets at an event: %i", async (seed) => {
  const random = new SeededRandom(seed);
  const folder = await newFolder();
  const heard = warnings();
  const model = [];
  const migrations = [];
  const nextKey = (log) => keyOf(1 + model.filter(({ key }) => key.slice(0, -10) === log).length, log);
  let [due, runs, isScheduled, now] = [undefined, 0, false, Date.UTC(2030, 0, 1)];
  const attack = (tx) => {
    const [run, { key }] = [due, random.pick(model)];
    due = undefined;
    if (run === undefined) return;
    runs++;
    ATTACKS[run](tx, key, nextKey(key.slice(0, -10)), random);
  };
  const own = defineApp({
    name: "own",
    endpoints: {
      "POST /attack": write({ allow: everyone, handler: attack }),
      "GET /tables": read({
        allow: everyone,
        handler: (state) => TABLES.map((name) => rowsOf(state, name).map((row) => row.map(hex))),
      }),
      "GET /ends": read({ allow: everyone, handler: (state) => ({ count: state.size("sealane.ends") }) }),
    },
    scheduled: { attack: { everyMs: 1_000, run: (tx) => isScheduled && attack(tx) } },
  });
  const routes = [...own.routes, ...recordsApp.routes];
  const start = (more = []) =>
    opened(folder, {
      gather: seed % 2 === 0,
      clock: () => now,
      app: { ...own, routes, migrations: [...migrations, ...more] },
    });
  let ledger = await start();
  const append = async (log = random.pick(LOGS)) => {
    const value = { total: random.below(1_000) };
    const { key, txId } = await ledger.append(value, { tags: ["t"], ...(log && { prefix: log }) });
    model.push({ key, txId, value });
  };
  for (const log of LOGS) await append(log);

  const ways = {
    handler: () => Promise.allSettled([ledger.call("POST /attack"), ledger.put("beside", runs)]),
    async schedule() {
      isScheduled = true;
      for (; due !== undefined; now += 1_000) await ledger.put("beside", now);
      isScheduled = false;
    },
    async migration() {
      const next = migration(`${migrations.length}`, random.chance(0.5) ? attack : { map: records, each: attack });
      await ledger.put("beside", "a migration visits this");
      await ledger.close();
      ledger = await start([next]).then(
        (migrated) => migrations.push(next) && migrated,
        (error) => (error.code === "migration-failed" ? start() : Promise.reject(error)),
      );
    },
  };
  for (const name of Object.keys(ATTACKS)) {
    const before = await ledger.call("GET /tables");
    const { key } = random.pick(model);
    const item = random.pick([[key, "forged"], { key, remove: true }, [nextKey(key.slice(0, -10)), "forged"]]);
    await expect(ledger.putMany([["fine", 1], item])).rejects.toMatchObject({ code: "forbidden" });
    const way = Object.keys(ways)[(runs + seed) % 3];
    due = name;
    await ways[way]();
    while ((await ledger.call("GET /ends")).count > 0);

    const what = `${name} in a ${way}`;
    expect(await ledger.call("GET /tables"), what).toEqual(before);
    for (const { key, txId, value } of model) expect(await ledger.get(key), what).toEqual({ key, txId, value });
    for (const log of LOGS) await expect(ledger.get(nextKey(log)), what).rejects.toMatchObject({ code: "not-found" });
    await append();
  }
  expect(runs).toBe(Object.keys(ATTACKS).length);
  expect(await all(ledger.events())).toMatchObject(model);
  expect(heard.filter((text) => !text.includes("has skipped its events"))).toEqual([]);
});

test.each(["each", "loop"])("a migration of all records skips the events, and says so: %s", async (kind) => {
  const folder = await newFolder();
  const first = await opened(folder);
  for (const total of [1, 2]) await first.append({ total });
  await first.put("draft", { total: 3 });
  await first.close();
  const heard = warnings();
  const each = (tx, key, value) => tx.map(records).put(key, { ...value, currency: "EUR" });
  const loop = (tx) => {
    for (const [key, value] of tx.map(records).entries()) each(tx, key, value);
  };
  const migrations = [migration("add a currency", kind === "loop" ? loop : { map: records, each })];
  const ledger = await opened(folder, { app: { ...recordsApp, migrations } });
  expect((await all(ledger.list())).map(({ value }) => value)).toEqual([
    { total: 1 },
    { total: 2 },
    { total: 3, currency: "EUR" },
  ]);
  expect(heard).toEqual([expect.stringMatching(/skipped its events in the migration "add a currency".* 2 of them/)]);
});

test("an endpoint that wraps an append cannot change what that has written", async () => {
  const wrapped = (route) => (tx, request, circumstances) => {
    const answer = route.run(tx, request, circumstances);
    tx.map(records).put(answer.key, "forged");
    return answer;
  };
  const routes = recordsApp.routes.map((route) => (route.type === "write" ? { ...route, run: wrapped(route) } : route));
  const ledger = await temporary({ app: { ...recordsApp, routes } });
  await expect(ledger.append(1)).rejects.toMatchObject({ code: "forbidden" });
});
