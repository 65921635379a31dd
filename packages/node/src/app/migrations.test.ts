import { integer, map, Store } from "@sealane/kv";
import { fromUtf8, seqno, view } from "@sealane/wire";
import { expect, it } from "vitest";
import { LoneCore } from "../../test/lone-core.js";
import { defineApp } from "./app.js";
import { MIGRATED_ENTRIES_MAX, migrateOn, migration, migrationProgress } from "./migrations.js";

it("only the operator hears why a migration failed, because the reason may quote data", () => {
  const app = defineApp({
    name: "failing",
    endpoints: {},
    migrations: [
      migration("count", () => {
        throw new Error("zora owes 7");
      }),
    ],
  });
  const lone = new LoneCore({}, undefined, undefined, { app, observe: true });
  const events = lone.settle().flatMap((output) => (output.type === "event" ? [output.event] : []));
  const failure = expect.stringContaining("zora owes 7");
  expect(events).toContainEqual(expect.objectContaining({ type: "migration", name: "count", failure }));

  const request = { id: 0, method: "GET", path: "/node/upgrade", body: new Uint8Array(0) };
  lone.core.handle({ type: "request", request }, lone.nowMs);
  const answer = lone.settle().find((output) => output.type === "respond");
  const text = fromUtf8(answer?.body ?? request.body);
  expect(JSON.parse(text)).toMatchObject({ application: { current: "count", failure: expect.any(String) } });
  expect(text).not.toContain("zora");
});

it("a migration counts as done only when it is committed, because a stop would undo it before", () => {
  const migrations = ["first", "second"].map((name) => migration(name, () => {}));
  const lone = new LoneCore({}, undefined, undefined, { app: defineApp({ name: "two", endpoints: {}, migrations }) });
  const ask = () => {
    const path = "/node/upgrade?consistency=serializable";
    const request = { id: 0, method: "GET", path, body: new Uint8Array(0) };
    lone.core.handle({ type: "request", request }, lone.nowMs);
    const answer = lone.turn().find((output) => output.type === "respond");
    return JSON.parse(fromUtf8(answer.body)).application;
  };
  for (let turns = 0; turns < 5; turns++) lone.turn();
  expect(ask()).toEqual({ migrations: 0, current: "first", failure: null });
  lone.settle();
  expect(ask()).toEqual({ migrations: 2, current: null, failure: null });
});

const seats = map("seats", { key: integer, value: integer });

/** Runs a migration over the keys from 0 on. @returns the entries afterwards. */
function migrated(count: number, each, valueAt = (key: number) => key) {
  const store = new Store();
  const commit = (work) => {
    const tx = store.begin();
    work(tx);
    store.apply(tx.writeSet(), { view: view(2), seqno: seqno(store.lastSeqno + 1) });
  };
  commit((tx) => {
    for (let key = 0; key < count; key++) tx.map(seats).put(key, valueAt(key));
  });
  const next = migration("move", { map: seats, each: (tx, key, value) => void each(tx.map(seats), key, value) });
  while (migrationProgress(store.read("latest")).done.length === 0) commit((tx) => migrateOn(tx, next, { now: 0 }));
  return [...store.read("latest").map(seats).entries()];
}

const MANY = MIGRATED_ENTRIES_MAX + 2;
const move = (all, key, value) => all.delete(key) && all.put(key + 1, value);

it.each([
  ["moves a value to the next key", 3, move, undefined],
  ["moves an equal value to the next key", 3, move, () => 7],
  ["brings back a key that it has removed", 3, (all, key) => (key === 0 ? all.delete(1) : all.put(key, 9)), undefined],
  ["replaces a value of a later transaction", MANY, (all, key, value) => all.put(key + 1, value), undefined],
  ["removes a key of a later transaction", MANY, (all, key) => key === 0 && all.delete(MANY - 1), undefined],
])("a migration fails instead of losing data if `each` %s", (_, count, each, valueAt) => {
  expect(() => migrated(count, each, valueAt)).toThrow("an old key that it had not visited yet");
});

it("`each` may change the keys that it has visited or added, and others while nothing is lost", () => {
  const down = migrated(MANY, (all, key, value) => {
    all.delete(key);
    all.put(key - 1, value);
    for (const sum of [MANY, 2 * MANY]) all.put(sum, (all.get(sum) ?? 0) + 1);
  });
  const moved = Array.from({ length: MANY }, (_, key) => [key - 1, key]);
  expect(down).toEqual([...moved, [MANY, MANY], [2 * MANY, MANY]]);
  expect(migrated(3, (all, key, value) => all.put(key + 1, value)).map(([, value]) => value)).toEqual([0, 0, 1, 2]);
});
