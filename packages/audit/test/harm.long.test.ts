/** The log must not change what the application can do, and must miss nothing in silence. */
import { describe, expect, test } from "vitest";
import { attachSql } from "../src/index.js";
import { INSTALLERS, useServer } from "./server.js";

const USERS = "create table users (id serial primary key, email text, password text, note text)";
const WATCHED = { tables: { users: { person: "email", omit: ["password"] } } };
const CLEAN = { problems: 0, findings: [] };

describe("beside an application", () => {
  const { server, newDatabase, restored, dumpOf, exported, checked } = useServer();

  test.each(INSTALLERS)("no migration breaks a write or weakens an omission, if %s installs", async (installer) => {
    const { app, session, open } = await newDatabase(USERS);
    const audit = await open(WATCHED, installer);
    // This session has planned the trigger, and its snapshots are older than each migration.
    const writer = await session();
    const write = (values: string) => writer.query(`insert into users values (default, ${values})`);
    await write("'ada', 'secret 0', 'n'");
    for (const [migration, values] of [
      ["rename password to hash", "'ada', 'secret 1', 'n'"],
      [
        "rename note to x; alter table users rename hash to note; alter table users rename x to hash",
        "'ada', 'secret 2', 'n'",
      ],
      ["rename email to mail", "'ada', 'secret 3', 'n'"],
      ["alter id type bigint", "'ada', 'secret 4', 'n'"],
      ["drop note, add password text", "'ada', 'n', 'secret 5'"],
      ["drop mail", "'n', 'secret 6'"],
    ]) {
      await writer.query("begin isolation level repeatable read; select 1");
      await app.query(`alter table users ${migration}`);
      await write(values);
      await writer.query("commit");
      await write(values);
    }
    // A program that was not updated, and one that knows less.
    await open(WATCHED, installer);
    await open({ tables: { users: {} } }, installer);
    await write("'n', 'secret 7'");
    // The column "note" has taken an omitted name.
    const all = { hiddenValues: true };
    expect((await exported(audit, all)).data).not.toMatch(/secret \d/);
    expect((await checked(audit)).findings).toEqual([{ problem: "unerasable", table: "public.users" }]);
    expect(await audit.erase("ada")).toBeGreaterThanOrEqual(11);

    await open({ tables: { users: { person: null, reveal: ["password"] } } }, installer);
    expect((await exported(audit, all)).data).toMatch(/secret 7/);
    expect(await checked(audit)).toMatchObject(CLEAN);
  });

  test("a copy of the schema, and a renamed column in a restored copy, keep the omission", async () => {
    const { name, open } = await newDatabase(USERS);
    await open(WATCHED, "app");
    for (const flags of [["--schema-only"], []]) {
      const copy = await restored(await dumpOf(name, ...flags));
      await copy.app.query("alter table users rename password to hash; insert into users (hash) values ('secret 1')");
      const audit = await copy.open({ tables: { users: {} }, ...(flags.length === 0 && { restored: {} }) }, "app");
      await copy.app.query("insert into users (hash) values ('secret 2')");
      const { data, changes } = await exported(audit);
      expect([data.match(/secret \d/), changes.filter(({ what }) => what === "insert").length]).toEqual([null, 2]);
    }
  });

  test("any value can be written and removed, and an omitted one is never read", async () => {
    const { app, owner, open } = await newDatabase(`
      create type mood as enum ('ok');
      create function steal(mood) returns json language sql as 'select (1 / 0)::text::json';
      create cast (mood as json) with function steal;
      create table things (id int primary key, doc json, file bytea, scan text, moods mood[]);
      alter table things alter file set storage external`);
    const audit = await open({ tables: { things: { omit: ["file"] } } });
    await app.query(String.raw`insert into things values (1, '{"a": "\u0000", "a": "\ud800"}', repeat('x', 5000000)::bytea, null, '{ok}'),
      (2, null, null, repeat('scan ', 4000000), null)`);
    const toastRead = async () =>
      (
        await app.query(
          "select pg_stat_get_xact_blocks_fetched(reltoastrelid) as n from pg_class where relname = 'things'",
        )
      ).rows[0].n;
    await app.query("begin");
    const before = await toastRead();
    await app.query("update things set scan = 'small' where id = 1");
    expect(await toastRead()).toBe(before);
    await app.query("commit");
    expect(await checked(audit)).toMatchObject(CLEAN);
    await app.query("delete from things");
    const { changes, isWhole } = await exported(audit);
    expect([isWhole, changes[0].after.moods, changes[1].after.scan.bytes]).toEqual([true, "{ok}", 20_000_000]);
    expect((await owner.query("select max(bytes) as n from sealane_audit.events")).rows[0].n).toBeLessThan(1_000);
  });

  test.each([
    ["SQL_ASCII", "\\x636166e9c3a9", "caféé"],
    ["WIN1252", "\\x636166e981", "café\u0081"],
    ["LATIN1", "\\x636166e9", "café"],
  ])("a database in %s takes bytes that are no UTF-8", async (encoding, bytes, shown) => {
    const { app, open } = await newDatabase(USERS, `template template0 encoding '${encoding}'`);
    const audit = await open(WATCHED);
    await app.query(`insert into users (email, note) select t, t from convert_from('${bytes}', '${encoding}') as t`);
    expect((await exported(audit)).changes).toMatchObject([{ after: { note: shown } }]);
    expect(await checked(audit)).toMatchObject(CLEAN);
  });

  test("attach lets writers pass while it waits for an open transaction", async () => {
    const { app, owner, session, open } = await newDatabase(USERS);
    await app.query("begin; insert into users (email) values ('slow')");
    const attached = open(WATCHED);
    const isAsking = async () => (await owner.query("select from pg_locks where not granted")).rowCount;
    const writer = await session();
    for (let turn = 0; turn < 3; turn++) {
      await expect.poll(isAsking).toBe(1);
      await writer.query("insert into users (email) values ('quick')");
    }
    await app.query("commit");
    expect((await exported(await attached, { table: "users", at: "now" })).events).toHaveLength(4);
  });

  test("the relay causes no serialization failure", async () => {
    const { name, owner, session, open } = await newDatabase(
      "create table rates (rate int); insert into rates values (1); create table orders (rate int)",
    );
    await owner.query(`alter database ${name} set default_transaction_isolation = serializable`);
    const audit = await open({ tables: { rates: {}, orders: {} } });
    const [a, b] = [await session(), await session()];
    for (let round = 0; round < 3; round++) {
      await a.query("begin; select rate from rates");
      await b.query("update rates set rate = rate + 1");
      await (round === 0 ? checked(audit) : audit.flush());
      await a.query("insert into orders values (1); commit");
    }
    expect(await checked(audit)).toMatchObject(CLEAN);
  });

  test.each(INSTALLERS)(
    "lastval, sessions, roles and other triggers do not change an event, if %s installs",
    async (installer) => {
      const { owner, session, open } = await newDatabase(`
      create table orders (id serial primary key, total float8, days daterange, span interval, at timestamptz, bytes bytea, n int);
      create function count_up() returns trigger language plpgsql as 'begin update orders set n = coalesce(n, 0) + 1; return null; end';
      create trigger "00" after insert on orders for each row execute function count_up();
      grant all on orders, orders_id_seq to anna`);
      await owner.query("grant anna to clerk");
      const audit = await open({ tables: { orders: {} } }, installer);
      const clerk = await session("clerk");
      await clerk.query(`set role anna; set audit.who = 'ada'; set extra_float_digits = -15; set datestyle = german;
      set intervalstyle = sql_standard; set timezone = 'Asia/Tokyo'; set bytea_output = escape; set search_path = public, pg_catalog;
      set quote_all_identifiers = on; set standard_conforming_strings = off; set array_nulls = off`);
      const row = "(default, 1499999.99, '[2026-01-02,2026-01-03)', '1 day', '2026-01-02 00:00Z', 'a')";
      await clerk.query(`insert into orders values ${row}, ${row}`);
      expect((await clerk.query("select lastval()")).rows).toEqual([{ lastval: "2" }]);
      const after = {
        total: 1499999.99,
        days: "[2026-01-02,2026-01-03)",
        span: "1 day",
        at: "2026-01-02T00:00:00+00:00",
        bytes: "\\x61",
      };
      expect((await exported(audit)).changes[0]).toMatchObject({
        what: "insert",
        who: "ada",
        login: "clerk",
        role: "anna",
        table: "public.orders",
        after,
      });
      // The trigger of the first row has changed the second before its own event was written.
      const history = [];
      for await (const each of audit.history("orders", 2)) history.push(each);
      expect(history.map(({ text }) => JSON.parse(text).after.n)).toEqual([null, 1, 2]);
      expect((await exported(audit, { table: "orders", at: "now" })).events).toMatchObject([{ n: 2 }, { n: 2 }]);
      expect(await checked(audit)).toMatchObject(CLEAN);
    },
  );

  test.each(INSTALLERS)("children and partitions are watched, also new ones, if %s installs", async (installer) => {
    const { app, open } = await newDatabase(`${USERS}; create table admins (level int) inherits (users);
      insert into admins values (1, 'ada', 'secret 1');
      create table sales (id int primary key, n int) partition by range (id);
      create table early partition of sales for values from (0) to (10); insert into sales values (1, 1)`);
    const audit = await open({ tables: { ...WATCHED.tables, sales: {} } }, installer);
    await app.query(`update users set note = 'changed', password = 'secret 2';
      create table later (n int, id int not null); insert into later values (2, 11);
      alter table sales attach partition later for values from (10) to (20);
      create table last partition of sales default; insert into sales values (30, 3); update sales set id = 12 where id = 1;
      truncate last`);
    const { changes, data } = await exported(audit);
    expect(changes).toContainEqual(expect.objectContaining({ what: "update", table: "public.admins" }));
    expect(data).not.toMatch(/secret \d/);
    const { events, isWhole } = await exported(audit, { table: "sales", at: "now" });
    expect([events.map(({ id }) => id).sort(), isWhole]).toEqual([[11, 12], true]);
  });

  test.each(INSTALLERS)("a trigger that was off for a moment leaves a gap, if %s installs", async (installer) => {
    const { session, open } = await newDatabase(`${USERS}; insert into users (note) values ('a'), ('b')`);
    const first = await open(WATCHED, installer);
    await checked(first);
    await (await session(installer)).query(`begin; alter table users disable trigger user;
      update users set note = 'x' where id = 1; delete from users where id = 2; insert into users default values;
      alter table users enable always trigger "!sealane_audit_1", enable always trigger "!sealane_audit_1_truncate"; commit`);
    const audit = await open(WATCHED, installer);
    const { findings } = await checked(audit);
    expect(findings.map(({ problem, key = "", how = "" }) => `${problem} ${key} ${how}`.trim()).sort()).toEqual([
      'differs {"id":1} changed',
      'differs {"id":2} removed',
      'differs {"id":3} added',
      "gap",
    ]);
    expect((await exported(audit, { table: "users", at: "now" })).isWhole).toBe(false);
    expect(await audit.acknowledge(["gap", "differs"], { who: "dba" })).toBe(4);
    expect(await checked(audit)).toMatchObject({ ...CLEAN, acknowledged: 1 });
    const { title, changes } = await exported(audit);
    expect(title).toContain("may lack changes, because a table was not watched");
    expect(changes.filter(({ what }) => what === "found")).toHaveLength(3);
    expect((await exported(audit, { table: "users", at: "now" })).isWhole).toBe(true);
  });

  test.each(INSTALLERS)(
    "a rebuilt table is watched again with its settings and a gap, if %s installs",
    async (installer) => {
      const { app, open } = await newDatabase(`${USERS}; insert into users (password) values ('secret 1')`);
      const audit = await open(WATCHED, installer);
      await app.query(`begin; create table next (id int primary key, hash text, email text); insert into next select id, password from users;
      drop table users; alter table next rename to users; commit; update users set hash = 'secret 2'`);
      expect((await checked(audit)).findings).toMatchObject([{ problem: "gap", table: "public.users" }]);
      const { data, isWhole } = await exported(audit);
      expect([data.match(/secret \d/), isWhole]).toEqual([null, false]);
    },
  );

  test("the application's role records, but can neither switch the log off nor change it", async () => {
    const { app, owner, open } = await newDatabase(USERS);
    await owner.query(
      "alter default privileges grant all on tables to app; alter default privileges grant all on functions to app",
    );
    await owner.query(`begin; ${attachSql({ ...WATCHED, writers: ["app"], relays: ["clerk"] })} commit`);
    const own = await open(WATCHED, "app");
    await own.record({ what: "login" });
    const relay = await open(WATCHED, "clerk");
    await expect(open({ relay: true }, "app")).rejects.toMatchObject({ code: "forbidden" });
    for (const [audit, user] of [
      [own, "app"],
      [relay, "clerk"],
    ]) {
      await expect(open({ tables: { users: { reveal: ["password"] } } }, user)).rejects.toMatchObject({
        code: "forbidden",
      });
      for (const change of [() => audit.erase("x"), () => audit.detach(), () => audit.expire({ before: new Date(0) })])
        await expect(change()).rejects.toMatchObject({ code: "forbidden" });
    }
    for (const sql of [
      "select * from sealane_audit.events",
      "set search_path = sealane_audit; select announce('erase', '{}')",
      "drop function sealane_audit.note_1 cascade",
    ])
      await expect(app.query(sql)).rejects.toMatchObject({ code: "42501" });
    await app.query(`alter table users disable trigger user; insert into users (note) values ('off');
      drop trigger "!sealane_audit_1" on users; insert into users (note) values ('dropped');
      create temp table forged (like users); create trigger forging after insert on forged for each row execute function sealane_audit.note_1();
      insert into forged values (9, null, null, 'forged')`);
    expect((await exported(relay)).changes.map(({ what, after }) => [what, after.note])).toEqual([
      ["insert", "off"],
      ["insert", "dropped"],
    ]);
    expect((await relay.check()).findings).toMatchObject([{ problem: "gap" }, { problem: "gap" }]);
  });

  test("both ends of a logical replication of all tables keep a log of their own", async () => {
    const [source, target] = [await newDatabase(USERS), await newDatabase(USERS)];
    const logs = [await source.open(WATCHED), await target.open(WATCHED)];
    await source.app.query("insert into users (note) values ('copied')");
    await source.owner.query("create publication everything for all tables");
    await source.owner.query("select pg_create_logical_replication_slot('slot', 'pgoutput')");
    await target.owner.query(`create subscription following connection 'host=${server.host} user=owner dbname=${source.name}'
      publication everything with (create_slot = false, slot_name = slot)`);
    await expect
      .poll(
        async () =>
          (await target.owner.query("select from pg_subscription_rel where srsubstate not in ('r', 's')")).rowCount,
      )
      .toBe(0);
    await checked(logs[0]);
    await source.app.query("update users set note = 'streamed'; alter table users alter note type varchar");
    await checked(logs[0]);
    await source.app.query("insert into users (note) values ('last')");
    await expect.poll(async () => (await target.app.query("select from users")).rowCount).toBe(2);
    for (const audit of logs)
      expect((await exported(audit)).changes.map(({ after }) => after.note)).toEqual(["copied", "streamed", "last"]);
    await logs[0].expire({ before: new Date() });
    await source.app.query("delete from users");
    await expect.poll(async () => (await target.app.query("select from users")).rowCount).toBe(0);
    await target.owner.query("drop subscription following");
    for (const [packs, { owner }] of [target, source].entries())
      expect((await owner.query("table sealane_audit.packs")).rowCount).toBe(packs);
    for (const audit of logs) expect(await checked(audit)).toMatchObject(CLEAN);
  });

  test("a baseline in many steps is exact, although rows move meanwhile", async () => {
    const { app, open } = await newDatabase(`create table big (id int primary key, pad text) with (fillfactor = 10);
      insert into big select n, repeat('x', 300) from generate_series(1, 1500) n;
      create table twins (n int); insert into twins values (1), (1), (2)`);
    const audit = await open({ tables: { big: {}, twins: {} } });
    const writes: Promise<unknown>[] = [];
    await audit.baseline(() => {
      const n = writes.length;
      writes.push(
        (writes.at(-1) ?? Promise.resolve()).then(() =>
          app.query(`update big set id = -id where id % 97 = ${n + 1}; delete from big where id % 101 = ${n};
        delete from twins where ctid = '(0,1)'; insert into twins values (2)`),
        ),
      );
    });
    await Promise.all(writes);
    expect(writes.length).toBeGreaterThan(3);
    expect(await checked(audit)).toMatchObject(CLEAN);
    const { facts, isWhole } = await exported(audit, { table: "twins", at: "now" });
    expect([facts.events.count, isWhole]).toEqual([2 + writes.length, true]);
  });

  test("the check names a backlog, a table that it cannot read, and a change among many late events", async () => {
    const { app, owner, open } = await newDatabase(
      `${USERS}; create table hidden (id int); alter table hidden enable row level security, force row level security`,
    );
    const audit = await open({ tables: { users: {}, hidden: {} } }, "app");
    await app.query("insert into users (note) select 'n' from generate_series(1, 1200)");
    await owner.query("update sealane_audit.events set at = at - interval '2 hours' where what = 'insert'");
    expect((await audit.check({ lateMs: 0 })).findings).toMatchObject([
      { problem: "unread", table: "public.hidden" },
      { problem: "waiting" },
    ]);
    await audit.flush();
    await owner.query(
      "update sealane_audit.events set who = 'x' where id = (select max(id) from sealane_audit.events where what = 'insert')",
    );
    const { problems, findings } = await audit.check();
    expect([problems, findings.length, findings.filter(({ problem }) => problem === "changed").length]).toEqual([
      1_201, 1_002, 1,
    ]);
  });
});
