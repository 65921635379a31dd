/** Comparisons in steps: exact beside writers, bounded, and in nobody's way. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { INSTALLERS, useServer } from "./server.js";

const CLEAN = { problems: 0, findings: [] };
const ORDERS = `create type mood as enum ('good', 'bad');
  create table orders (id int primary key, cents int, note varchar(9), feeling mood, at timestamp);
  insert into orders values (1, 900, 'n', 'good', '2026-01-02')`;
const SETTLE = "select sealane_audit.settle(1) as outcome";
const one = async (client, sql: string) => Object.values((await client.query(sql)).rows[0])[0];

describe.concurrent("a comparison", () => {
  const { newDatabase, exported, checked } = useServer(true);

  async function watching(schema: string, installer = "owner") {
    const database = await newDatabase(schema);
    const audit = await database.open({ tables: { orders: {} } }, installer);
    await audit.baseline();
    return { ...database, audit };
  }

  test.each(["default", 12])("counts the erased rows that it cannot compare, in steps of the size %s", async (step) => {
    const { name, owner, app, open } = await newDatabase(`
      create table orders (id int primary key, buyer int, pad char(700) default ''); create table notes (buyer int);
      insert into orders select n, n % 4 from generate_series(1, 60) as n; insert into notes values (1)`);
    await owner.query(`alter database ${name} set sealane_audit.step = ${step}`);
    const own = { person: "buyer", kind: "buyer" };
    const audit = await open({ tables: { orders: own, notes: own } });
    expect(await checked(audit)).not.toHaveProperty("uncompared");
    await audit.erase("1");
    await app.query("update orders set buyer = 2 where id = 1");
    // No comparison may bring the erased values back.
    await owner.query("alter table orders alter pad type text using 'new'");
    expect(await checked(audit)).toMatchObject({ ...CLEAN, uncompared: [{ table: "public.orders", rows: 14 }] });
    expect(await one(owner, "select count(*) from sealane_audit.events where what = 'found'")).toBe("46");
    await owner.query(`alter event trigger sealane_audit disable; alter table orders disable trigger user;
      delete from orders where id = 5`);
    expect((await checked(audit)).findings).toContainEqual({
      problem: "differs",
      table: "public.orders",
      key: "null",
      how: "removed",
    });
  });

  test.each([
    ["a key", "(id int primary key deferrable, cents int, pad char(700) default '')", 0],
    ["no key", "(id int, cents int, pad char(700) default '')", 0],
    ["a key that it cannot look up", "(id float8 primary key, cents int, pad char(700) default '')", 0],
    ["partitions", "(id int primary key, cents int, pad char(700) default '') partition by hash (id)", 2],
  ])("is exact although writers come between all its steps, with %s", async (_, columns, parts) => {
    const { name, app, owner, session, open } = await watching(`create table orders ${columns};
      ${Array.from({ length: parts }, (_, n) => `create table p${n} partition of orders for values with (modulus 2, remainder ${n});`).join("")}
      insert into orders select n % 60, 1 from generate_series(1, ${columns.includes("key") ? 60 : 80}) as n`);
    await owner.query(`set sealane_audit.step = 12; alter database ${name} set sealane_audit.step = 12`);
    const audit = await open();
    const writers = [await session(), await session()];
    for (const writer of writers) await writer.query("set lock_timeout = 1");
    const seed = Number(process.env.SEALANE_SEED ?? 1);
    const draws = await fc.sample(fc.noBias(fc.tuple(fc.nat(1), fc.nat(7), fc.nat(70), fc.nat(70))), {
      seed,
      numRuns: 900,
    });
    /** Transactions stay open across steps, and commit in any order. */
    async function besideWriters(sql: string) {
      for (let steps = 1; ; steps++) {
        const [row] = (await owner.query(sql)).rows;
        for (const [who, what, a, b] of draws.splice(0, 4)) {
          const text = [
            ...["begin", "commit", a % 2 ? "rollback" : "commit"],
            `insert into orders values (${a}, 1)`,
            `insert into orders values (${b}, 2)`,
            `delete from orders where id = ${a} and ctid = (select min(ctid) from orders where id = ${a})`,
            `update orders set id = ${b} where id = ${a}`,
            `update orders set cents = 3 - cents where id = ${a}`,
          ][what];
          await writers[who].query(text).catch(() => writers[who].query("rollback"));
        }
        if (steps % 5 === 0) await audit.flush();
        if (row.outcome !== "done") continue;
        for (const writer of writers) await writer.query("commit");
        expect(steps).toBeGreaterThan(10);
        return row;
      }
    }
    expect(await besideWriters("select * from sealane_audit.differences_step(1, 'test', 9)")).toMatchObject({
      total: "0",
    });
    await owner.query(`alter table orders disable trigger user; delete from orders where id::int % 4 = 0;
      update orders set cents = 2 where id::int % 4 = 1; insert into orders select generate_series(0, 70, 8), 1;
      alter table orders enable trigger user`);
    await audit.baseline();
    const atOnce = async () => Number(await one(owner, "select count(*) from sealane_audit.differences(1, 999)"));
    const differs = (await checked(audit)).findings.filter(({ problem }) => problem === "differs");
    expect([differs.length, differs.length > 10]).toEqual([await atOnce(), true]);
    await owner.query("set search_path = sealane_audit; select accept(1)");
    await besideWriters(SETTLE);
    expect(await atOnce()).toBe(0);
    const { rows } = await exported(audit, { table: "orders", at: "now" });
    const played = rows.flatMap(({ value, copies = 1 }) => Array(copies).fill(Buffer.from(value).toString()));
    expect(played.sort()).toEqual((await one(app, "select array_agg(to_json(orders)::text) from orders")).sort());
    expect(await one(owner, "select count(*) from tallies")).toBe("0");
  });

  test("ends although a row without a key never rests, and after a truncate", async () => {
    const { app, owner } = await watching(
      "create table orders (id int, pad char(700) default '') with (fillfactor = 10)",
    );
    await app.query("insert into orders values (0); truncate orders; insert into orders select generate_series(1, 60)");
    await app.query("alter table orders alter id type int using id / 2");
    const outcomes = [];
    while (outcomes.at(-1) !== "done") {
      await app.query("update orders set id = id where id = 7");
      outcomes.push(await one(owner, SETTLE));
    }
    expect(outcomes.filter((each) => each !== "more")).toEqual(["again", "again", "done"]);
    expect(await one(owner, "select count(*) from sealane_audit.differences(1, 9)")).toBe("0");
  });

  test("yields to a migration, and keeps its progress through that and through timeouts", async () => {
    const { app, owner, session, open } = await watching(`${ORDERS};
      alter table orders set (fillfactor = 10); insert into orders select generate_series(2, 2500), 2`);
    await app.query("alter table orders alter cents type bigint using 2");
    const progress = () => one(owner, "select (id, phase, page)::text from sealane_audit.playbacks");
    for (const _ of [1, 2]) await owner.query(SETTLE);
    const before = await progress();
    expect(before).toContain("read,50");
    await owner.query("begin; lock table orders in access share mode");
    const migration = app.query("alter table orders add b int");
    await expect.poll(() => one(owner, "select sealane_audit.is_awaited()")).toBe(true);
    expect(await one(owner, SETTLE)).toBe("busy");
    await owner.query("commit");
    await migration;
    expect([await progress(), await one(owner, SETTLE), await progress()]).toEqual([
      before,
      "more",
      before.replace(",50)", ",100)"),
    ]);

    // On this host, a large step is too slow for the limit.
    await owner.query(`create sequence cancelled; create function slow() returns trigger language plpgsql as $$ begin
        if sealane_audit.step_tags() > 500 then perform nextval('public.cancelled'), pg_cancel_backend(pg_backend_pid()), pg_sleep(9); end if;
        return null; end $$;
      create trigger slow after update on sealane_audit.playbacks execute function slow()`);
    const audit = await open({ database: await session("owner") });
    expect(await checked(audit)).toMatchObject(CLEAN);
    expect(Number(await one(owner, "select last_value from cancelled"))).toBeGreaterThan(1);
    expect(await one(owner, "select count(*) from sealane_audit.events where what = 'found'")).toBe("1");
  });

  test("a repair that waits for a table does not hold what the migration of that table needs", async () => {
    const { app, owner, session } = await watching(ORDERS);
    const relay = await session("owner");
    await app.query("begin; lock table orders");
    const mended = relay.query("select sealane_audit.do_chore(1, null, 75)");
    const isWaiting = `select wait_event in ('relation', 'PgSleep') from pg_stat_activity where pid = ${relay.processID}`;
    await expect.poll(() => one(owner, isWaiting)).toBe(true);
    await owner.query("select from sealane_audit.tables for update nowait");
    await app.query("commit");
    await mended;
  });

  test.each(INSTALLERS)("is left out only if the catalog proves the rows, if %s installs", async (installer) => {
    const { app, owner, audit, open } = await watching(ORDERS, installer);
    await open({ tables: { orders: { reveal: [..."abcdefgh"] } } }, installer);
    await app.query("set intervalstyle = iso_8601; set bytea_output = escape; set timezone = utc");
    const revision = () => one(owner, "select revision from sealane_audit.tables");
    for (const [isRead, migration] of [
      [false, "table orders add a int"],
      [false, "table orders add b interval default '1 day', add c bytea default 'a', add d int[] default '{1}'"],
      [false, "table orders rename a to z"],
      [false, "table orders drop z, alter note type text, add e mood"],
      [false, "type mood add value 'fine'"],
      [true, "type mood rename value 'good' to 'glad'"],
      [true, "table orders add f mood default 'bad'"],
      [false, "table orders add undecided mood default 'bad'"],
      [true, "table orders add g serial"],
      [true, "table orders alter at type timestamptz"],
      [true, "table orders alter cents type int using 1"],
      [true, "table orders drop constraint orders_pkey"],
      [true, "table orders add h int"],
      [false, "table orders rename h to i"],
    ]) {
      const before = await revision();
      await app.query(`alter ${migration}`);
      await audit.baseline();
      const differences = await one(owner, "select count(*) from sealane_audit.differences(1, 9)");
      expect([migration, (await revision()) > before, differences]).toEqual([migration, isRead, "0"]);
    }
    expect((await exported(audit, { table: "orders", at: "now", hiddenValues: true })).isWhole).toBe(true);
  });

  test.each(INSTALLERS)("names whoever ran the migration, or nobody, if %s installs", async (installer) => {
    const { app, audit } = await watching(ORDERS, installer);
    const by = (who: string, cents: number) =>
      `set audit.who = ${who}; alter table orders alter cents type int using ${cents};`;
    for (const sql of [
      `${by("mallory", 1)} set audit.who = ada; alter table orders add a int`,
      by("mallory", 2) + by("ada", 3),
      "alter type mood rename value 'good' to 'glad'; set audit.who = bob; alter table orders add b int",
    ]) {
      await app.query(sql);
      await audit.baseline();
    }
    const { events } = await exported(audit);
    const actors = (action: string) =>
      events.filter(({ what }) => what === action).map(({ who, login }) => `${who} ${login}`);
    const first = installer === "owner" ? "mallory app" : "null null";
    expect([actors("found"), actors("alter")[0]]).toEqual([[first, "null null", "null null"], first]);
  });

  test("neither blames a migration for a truncated partition, nor vouches for a missed row", async () => {
    const { app, owner, audit } = await watching(`create table orders (id int primary key) partition by list (id);
      create table rest partition of orders default; insert into orders values (1)`);
    await app.query("truncate rest; set audit.who = ada; alter table orders add a int");
    await audit.baseline();
    expect(await one(owner, "select array_agg(who) from sealane_audit.events where what = 'found'")).toEqual([null]);
    await owner.query(`set search_path = sealane_audit; select announce('gap', '{"sqlstate": "54000"}', 1)`);
    await app.query("alter table orders add b int");
    expect(await one(owner, "select settled < revision from tables")).toBe(true);
  });

  test("a gap needs a moment in which a write could be missed", async () => {
    const { app, owner, audit } = await watching(`${ORDERS}; create function sneak(int) returns boolean language sql as
      'insert into orders (id) select 2 where $1 = 1; select true'`);
    const enable = "alter table orders enable trigger user";
    const disable = "alter table orders disable trigger user";
    for (const client of [app, owner]) await client.query(enable);
    expect([await checked(audit), (await exported(audit)).isWhole]).toMatchObject([CLEAN, true]);
    const guard = "alter event trigger sealane_audit";
    await owner.query(`${guard} disable; ${disable}; ${guard} enable always; ${enable}`);
    await audit.baseline();
    await owner.query(`${disable}; ${enable}`);
    await audit.baseline();
    await app.query(`${disable}, add check (sneak(id))`);
    expect((await checked(audit)).findings.map(({ problem }) => problem)).toEqual(["gap", "gap", "gap", "differs"]);
  });
});
