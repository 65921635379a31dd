/** A report has no value that nobody has chosen to hand out. Each such value says "secret". */
import { showEvent } from "@sealane/verify/parts";
import { describe, expect, test } from "vitest";
import { attachSql } from "../src/index.js";
import { contentOf } from "./reports.js";
import { INSTALLERS, useServer } from "./server.js";

const { newDatabase, restored, dumpOf, exported, checked } = useServer(true);

const USERS = `create table users (id int primary key, name text, password text);
  insert into users values (1, 'ada', 'secret')`;
const tables = { users: { omit: ["password"] } };
const HIDDEN = { code: "hidden-values" };

async function newShop(installer = "owner", schema = USERS) {
  const shop = await newDatabase(schema);
  const audit = await shop.open({ tables }, installer);
  await audit.baseline();
  const statusOf = async (table = "public.users") =>
    (await audit.status()).tables.find((each) => each.table === table && each.state !== "dropped");
  return { ...shop, audit, statusOf, decide: (users) => shop.open({ tables: { users } }, installer) };
}

test.concurrent("a new table needs a decision, also in the SQL for a migration tool", async () => {
  const { open, owner } = await newDatabase(`${USERS}; create table notes (id int)`);
  const refusal = /public.users needs "omit".* id, name, password\./;
  await expect(open({ tables: { notes: {}, users: { omit: undefined } } })).rejects.toThrow(refusal);
  await expect(owner.query(attachSql({ tables: { users: { person: "id" } } }))).rejects.toThrow(refusal);
  expect((await (await open()).status()).tables).toEqual([]);
  await open({ tables });
  const again = await open({ tables: { users: { omit: undefined } } });
  expect((await again.status()).tables).toMatchObject([{ logged: ["id", "name"], omit: ["password"], undecided: [] }]);
});

describe.concurrent.each(INSTALLERS)("if %s has installed the log", (installer) => {
  test("a new column is only named, until somebody omits or reveals it", async () => {
    const shop = await newShop(installer);
    const { app, audit, statusOf, decide } = shop;
    await app.query(`alter table users add totp text default 'secret', add "it's" json, add city text`);
    const undecided = { state: "undecided", omit: ["password"], undecided: ["totp", "it's", "city"] };
    expect(await statusOf()).toMatchObject(undecided);
    // This transaction cannot have the trigger's function written again.
    await app.query(
      `begin isolation level repeatable read; update users set totp = 'secret 2', "it's" = '["secret"]'; commit`,
    );
    await app.query("update users set name = 'Ada', totp = totp, city = 'Paris'; update users set name = 'ada'");
    await app.query("insert into users values (2, 'kim', 'secret', 'secret'); delete from users where id = 2");
    await decide(tables.users);
    expect(await statusOf()).toMatchObject(undecided);
    const { changes, data, isWhole } = await exported(audit);
    expect([isWhole, /secret|Paris/.test(data + (await contentOf(shop)))]).toEqual([true, false]);
    expect(
      changes.filter(({ what }) => what === "update").map((each) => showEvent(JSON.stringify(each)).lines),
    ).toEqual([
      ["totp has changed (not logged)", `"it's" has changed (not logged)`],
      ['name: "ada" → "Ada"', "city has changed (not logged)"],
      ['name: "Ada" → "ada"'],
    ]);

    await decide({ omit: ["totp", "it's"], reveal: ["city"] });
    await app.query("update users set totp = 'secret 3'");
    const state = await exported(audit, { table: "users", at: "now" });
    expect(state.events).toEqual([{ id: 1, name: "ada", city: "Paris" }]);
    expect((await exported(audit)).data).not.toContain("secret");
    expect(await statusOf()).toMatchObject({ state: "watched", logged: ["id", "name", "city"], undecided: [] });
    expect((await checked(audit)).findings).toEqual([]);
  });

  test.each([
    ["is renamed", "alter table users rename totp to code", "code"],
    ["takes the name of a logged one", "alter table users drop name; alter table users rename totp to name", "name"],
    ["replaces a logged one", "alter table users drop totp, drop name; alter table users add name text", "name"],
    ["gets another type", "alter table users alter totp type varchar(40)", "totp"],
    ["becomes the key", "alter table users drop id; alter table users add primary key (totp)", "totp"],
    [
      "is renamed in a rebuild",
      `create table copy as select id, name, password, totp as code from users;
       drop table users; alter table copy rename to users`,
      "code",
    ],
  ])("a new column stays undecided if it %s", async (_, migration, column) => {
    const shop = await newShop(installer);
    const { app, audit, statusOf, decide } = shop;
    await app.query("alter table users add totp text; update users set totp = 'secret'");
    await app.query(`${migration}; update users set ${column} = 'secret 2'`);
    await decide(tables.users);
    await audit.baseline();
    await app.query(`update users set ${column} = 'secret 3'`);
    expect(await statusOf()).toMatchObject({ undecided: [column] });
    const { data, changes } = await exported(audit);
    expect(data + (await contentOf(shop))).not.toContain("secret");
    expect(changes.at(-1).data).toEqual({ changed: [column] });
  });

  test("partitions and tables that inherit follow the decision", async () => {
    const shop = await newShop(
      installer,
      `create table users (id int primary key, name text, password text) partition by list (id);
       create table ones (password text, name text, id int not null); alter table users attach partition ones for values in (1);
       create table notes (id int); create table letters () inherits (notes);
       insert into users values (1, 'ada', 'secret'); insert into letters values (1)`,
    );
    const { app, audit, statusOf } = shop;
    await shop.open({ tables: { notes: {} } }, installer);
    await app.query(`alter table users add totp text; update ones set totp = 'secret';
      create table twos partition of users for values in (2); insert into twos values (2, 'kim', 'secret', 'secret');
      alter table notes add topic text, add pin text; update letters set topic = 'tea', pin = 'secret'`);
    await shop.open({ tables: { notes: { reveal: ["topic"] } } }, installer);
    expect(await statusOf("public.letters")).toMatchObject({ logged: ["id", "topic"], undecided: ["pin"] });
    await shop.open({ tables: { notes: { omit: ["pin"] } } }, installer);
    expect(await statusOf("public.letters")).toMatchObject({ omit: ["pin"], undecided: [] });
    const { data, changes } = await exported(audit);
    expect(data).not.toContain("secret");
    expect(changes.find(({ what }) => what === "update").data).toEqual({ changed: ["totp"] });
    expect((await checked(audit)).findings).toEqual([]);
  });

  test("a column that is revealed before its migration is logged from its first value", async () => {
    const { app, audit, statusOf, decide } = await newShop(installer);
    await decide({ reveal: ["city"] });
    await app.query("alter table users add city text default 'Paris'; update users set city = 'Rome'");
    expect((await exported(audit)).changes.at(-1)).toMatchObject({
      before: { city: "Paris" },
      after: { city: "Rome" },
    });
    await app.query("alter table users rename city to town");
    await decide({ reveal: ["city"] });
    expect(await statusOf()).toMatchObject({ state: "watched", logged: ["id", "name", "town"] });
  });

  test.each([
    ["the same", "alter table users add note text", "alter table users drop note"],
    ["new", "", "alter table users rename password to hash; alter table users rename hash to password"],
  ])("%s settings cannot reveal a column that they omit under a former name", async (_, first, second) => {
    const shop = await newShop(installer);
    const { app, audit, statusOf, decide } = shop;
    const settings = { omit: ["password"], reveal: ["note"] };
    await app.query(first);
    if (first !== "") await decide(settings);
    await app.query(`${second}; alter table users rename password to note; alter table users add password text`);
    await expect(decide(settings)).rejects.toThrow('both omits and reveals "note", which was called "password"');
    await app.query("update users set note = 'secret 2'");
    expect(await statusOf()).toMatchObject({ logged: ["id", "name"] });
    expect((await exported(audit)).data + (await contentOf(shop))).not.toContain("secret");
    await decide({ omit: ["note"] });
    await decide({ reveal: ["note"] });
    await decide(settings);
    expect(await statusOf()).toMatchObject({ logged: ["id", "name", "note"], omit: ["password"] });
  });

  test.each([
    ["name", "rename name to nick", "add name text"],
    ["city", "rename city to town", "add city text"],
    ["city", "drop city", "add city text"],
    ["city", "drop city, add pin text", "rename pin to city"],
  ])("a reveal of %s decides for one column: %s, %s", async (name, ...migrations) => {
    const shop = await newShop(installer);
    const { app, audit, statusOf, decide } = shop;
    const settings = { omit: ["password"], reveal: [name] };
    await decide(settings);
    for (const migration of ["add city text", ...migrations]) {
      await app.query(`alter table users ${migration}`);
      await decide(settings);
    }
    await app.query(`update users set ${name} = 'secret'`);
    expect((await statusOf()).undecided).toContain(name);
    expect((await exported(audit)).data + (await contentOf(shop))).not.toContain("secret");
    await decide({ omit: [name] });
    await decide(settings);
    expect((await statusOf()).logged).toContain(name);
  });
});

test.concurrent("a column stays undecided in a dump of the schema, and its type's operators never run", async () => {
  const { app, name } = await newShop("app");
  await app.query(`create type pair as (a int, b point);
    create function boom(pair, pair) returns boolean language plpgsql as 'begin raise exception ''run''; end';
    create operator = (leftarg = pair, rightarg = pair, function = boom);
    alter table users add own pair; update users set own = (1, '(2,3)')`);
  const copy = await restored(await dumpOf(name, "--schema-only"));
  const audit = await copy.open({}, "app");
  await audit.baseline();
  await copy.app.query("insert into users values (1); update users set own = (1, '(2,3)')");
  expect((await audit.status()).tables).toMatchObject([{ undecided: ["own"] }]);
  expect((await exported(audit)).changes.at(-1).data).toEqual({ changed: ["own"] });
});

describe.concurrent("export refuses, unless it is told to hand out", () => {
  async function expectRefused(audit, options, value: string): Promise<void> {
    await audit.baseline();
    await audit.flush();
    let text = "";
    const writing = async () => {
      for await (const part of audit.export(options)) text += part;
    };
    await expect(writing()).rejects.toMatchObject(HIDDEN);
    expect(text.slice(text.lastIndexOf("<plaintext>"))).not.toContain(value);
    expect((await exported(audit, { ...options, hiddenValues: true })).data).toContain(value);
  }

  test.each([
    "",
    "alter table users rename name to nick",
    "alter table users drop name",
    "create table copy (like users including all); drop table users; alter table copy rename to users",
  ])("the values of a column that was omitted later (%s)", async (migration) => {
    const { app, audit, decide } = await newShop();
    await app.query("update users set name = 'Lovelace'");
    if (migration.includes("copy")) await app.query(migration);
    await decide({ omit: ["name"] });
    if (!migration.includes("copy")) await app.query(migration);
    for (const options of [{}, { table: "users" }, { table: "users", key: 1 }])
      await expectRefused(audit, options, "Lovelace");
    await audit.check();
    const since = new Date();
    await app.query("insert into users (id) values (2)");
    expect((await exported(audit, { since })).changes).toHaveLength(1);
  });

  test("an omitted column that is the person", async () => {
    const { app, audit, decide } = await newShop();
    await decide({ person: "password" });
    await app.query("update users set name = 'Ada'");
    await expectRefused(audit, {}, "secret");
    await expect(exported(audit)).rejects.toThrow('make another column the "person" and export only the time after');
    await decide({ person: "name" });
    await expectRefused(audit, {}, "secret");
    await audit.check();
    const since = new Date();
    await app.query("update users set name = 'Kim'; delete from users");
    const { changes, data } = await exported(audit, { since });
    expect([changes.length, data.includes("secret")]).toEqual([2, false]);
    await decide({ reveal: ["password"] });
    expect((await exported(audit)).data).toContain("secret");
  });

  test("a dropped column in a table at a date", async () => {
    const { app, audit } = await newShop();
    await app.query("update users set name = 'Lovelace'");
    await checked(audit);
    const at = new Date();
    await app.query("alter table users drop name");
    await expectRefused(audit, { table: "users", at: "now" }, "Lovelace");
    expect((await exported(audit, { table: "users", at })).events).toEqual([{ id: 1, name: "Lovelace" }]);
  });

  test("the version of a row from before the period", async () => {
    const { app, audit } = await newShop();
    await app.query("update users set name = 'Lovelace'");
    await checked(audit);
    await expectRefused(audit, { table: "users", key: 1, since: new Date() }, "Lovelace");
  });

  test("the version that an expiry has kept, which stays out once another event shows the key", async () => {
    const { app, audit } = await newShop();
    await app.query("update users set name = 'Lovelace'");
    await checked(audit);
    await audit.expire({ before: new Date() });
    const row = { table: "users", key: 1 };
    await expectRefused(audit, row, "Lovelace");
    await app.query("update users set name = 'Ada'");
    const { data, isWhole } = await exported(audit, row);
    expect([isWhole, data.match(/Lovelace/g).length]).toEqual([true, 1]);
  });
});

test.concurrent("a check does not pass events that no relay has sent, unless it is quick", async () => {
  const { app, audit, open } = await newShop();
  await app.query("update users set name = 'Ada'");
  expect((await audit.check({ quick: true })).findings).toEqual([]);
  expect((await audit.check()).findings).toMatchObject([{ problem: "waiting" }]);
  await open({ relay: true });
  expect((await audit.check()).findings).toEqual([]);
});
