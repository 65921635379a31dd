/** `erase` beside tables that name their persons by another key, and beside others' equal keys. */
import { describe, expect, test } from "vitest";
import { contentOf, erased } from "./reports.js";
import { useServer } from "./server.js";

describe.concurrent("other keys", () => {
  const { newDatabase, exported } = useServer(true);

  test.for(["user_id", "id"])("a user's orders are those of the customer whose person is %s", async (person) => {
    const shop = await newDatabase(`create table users (id int primary key);
      create table customers (id int primary key, user_id int unique references users);
      create table orders (id int primary key, buyer int references customers, name text);
      insert into users values (1), (2), (3); insert into customers select id + 10, id from users;
      insert into orders values (1, 11, 'gone order'), (2, 12, 'held order'), (3, 13, 'free order')`);
    const audit = await shop.open({
      tables: { orders: { person: "buyer" }, users: { person: "id" }, customers: { person } },
    });
    await audit.baseline();
    await audit.hold("case", { person: "2", kind: "users" });
    await shop.app.query("delete from orders; delete from customers; delete from users");
    expect((await erased(audit, "12")).code).toBe("held");
    const advice = expect.stringContaining(person === "id" ? "another key" : '("11 of customers")');
    const left = [{ why: "other-key", events: 2, advice }, ...(person === "id" ? [] : [{ why: "lead", events: 1 }])];
    // A program that tries again must not get a success.
    for (const options of [{ dryRun: true }, {}, {}])
      expect(await erased(audit, "1", options)).toMatchObject({ code: "incomplete", left });
    await erased(audit, "11");
    expect(await erased(audit, "1")).toMatchObject({ isComplete: true });
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    expect(new Set((await contentOf(shop)).match(/\w+ order/g))).toEqual(new Set(["held order"]));
  });

  const ITEMS = `create table users (id int primary key, mail text unique);
    create table orders (id int primary key, buyer int references users on delete set null, name text);
    create table items (part_of int references orders, name text); create table news (mail text references users (mail), name text);
    insert into users values (1, 'own mail'), (2, 'other mail'); insert into news select mail, mail from users;
    insert into orders values (10, 1, 'own order'), (20, 2, 'other order'); insert into items select id, name from orders`;
  const BUYERS = { users: { person: "id" }, orders: { person: "buyer" } };

  test.for([
    ["a guest's order", "insert into orders values (11, null, 'own guest'); update orders set buyer = 1 where id = 11"],
    [
      "an order that got its key without a person",
      `insert into orders values (12, 1, 'own first'); update orders set buyer = null where id = 12;
       update orders set id = 11 where id = 12; update orders set name = 'own late' where id = 11`,
    ],
  ])("who follows each advice of erase leaves nothing of %s, and gets no earlier success", async ([, changes]) => {
    const shop = await newDatabase(ITEMS);
    const audit = await shop.open({ tables: { ...BUYERS, items: {} } });
    await audit.baseline();
    await shop.app.query(`${changes}; insert into items values (11, 'own item');
      delete from items where part_of = 11; delete from orders where buyer is null`);
    const options = { kind: "users", withoutPerson: "erase" };
    const reasons = async () => (await erased(audit, "1", options)).left.map(({ why }) => why);
    for (const _ of [1, 2]) expect(await reasons()).toEqual(["indirect", "lead"]);
    await shop.open({ tables: { items: { person: "part_of" } } });
    for (const _ of [1, 2]) expect(await reasons()).toEqual(["other-key", "other-key", "lead"]);
    const { left } = await erased(audit, "10", { kind: "orders" });
    expect(left).toMatchObject([{ why: "other-key", advice: expect.stringContaining('("1 of users")') }]);
    await erased(audit, "11", { kind: "orders" });
    expect(await reasons()).toEqual([]);
    expect(new Set((await contentOf(shop)).match(/(own|other) \w+/g))).toEqual(new Set(["other mail", "other order"]));
  });

  test.for([
    ["is omitted", { users: { person: "id", omit: ["mail"] }, news: { person: "mail" } }],
    ["is in a table that is not watched", { users: { person: "id" }, items: { person: "part_of" } }],
  ])("erase names a table whose key %s until the caller decides, and a hold keeps it", async ([, tables]) => {
    const shop = await newDatabase(ITEMS);
    const audit = await shop.open({ tables });
    await audit.baseline();
    const table = Object.keys(tables)[1];
    const left = [{ why: "hidden-key", table: `public.${table}`, events: 2 }];
    expect(await erased(audit, "1")).toMatchObject({ code: "incomplete", left });
    await shop.open({ tables: { [table]: { kind: "things" } } });
    expect(await erased(audit, "1", { kind: "users" })).toMatchObject({ code: "incomplete", left });
    const decided = await erased(audit, "2", { kind: "users", keep: ["hidden-key"], dryRun: true });
    expect(decided).toMatchObject({ isComplete: true, left: [{ why: "kept", events: 2 }] });
    for (const keep of ["hidden-key", ["indirect"]])
      await expect(audit.erase("2", { keep })).rejects.toThrow('"keep" must be a list');
    await audit.hold("case", { person: "2", kind: "users" });
    const value = table === "news" ? "own mail" : "10";
    expect((await erased(audit, value, { kind: "things" })).code).toBe("held");
  });

  test.for([
    ["was omitted", { omit: ["mail"] }, "", ""],
    ["had no trigger", {}, "alter table users disable trigger user", "alter table users enable trigger user"],
  ])("erase names the events from a time in which the key %s, and no later ones", async ([, more, stop, resume]) => {
    const shop = await newDatabase(ITEMS.replace(/insert into news [^;]*;/, ""));
    const tables = { users: { person: "id", ...more }, news: { person: "mail" } };
    const audit = await shop.open({ tables }, "app");
    await audit.baseline();
    await shop.app.query(`${stop}; update users set mail = 'old mail' where id = 1; insert into news values ('old mail');
      delete from news; update users set mail = 'own mail' where id = 1; ${resume}`);
    await shop.open({ tables: { users: { reveal: ["mail"] } } }, "app");
    await audit.baseline();
    await shop.app.query("insert into news values ('other mail'); delete from users where id = 1");
    expect((await erased(audit, "1")).left).toMatchObject([{ why: "hidden-key", events: 2 }]);
  });

  test("erase warns before it advises the later owner of an order", async () => {
    const shop = await newDatabase(ITEMS);
    const audit = await shop.open({ tables: { ...BUYERS, items: { person: "part_of" } } });
    await audit.baseline();
    await shop.app.query("update orders set buyer = 2 where id = 10");
    await erased(audit, "1", { kind: "users" });
    const advice = async (order) => (await erased(audit, order, { kind: "orders" })).left[0].advice;
    expect(await advice("10")).toContain(`may be a stranger's ("2 of users")`);
    expect(await advice("20")).not.toContain("stranger");
  });

  test.for([{}, { person: "part_of" }])("a second foreign key to the persons hides no item: %j", async (items) => {
    const shop = await newDatabase(`${ITEMS}; alter table items add packer int default 2 references users`);
    const audit = await shop.open({ tables: { ...BUYERS, items } });
    await audit.baseline();
    const left = [{ why: items.person ? "other-key" : "indirect", table: "public.items" }, { why: "lead" }];
    expect(await erased(audit, "1", { kind: "users" })).toMatchObject({ code: "incomplete", left });
  });

  test("erase names a key that has also been another person's, until the caller decides", async () => {
    const shop = await newDatabase(ITEMS);
    const audit = await shop.open({ tables: { users: { person: "id" }, news: { person: "mail" } } });
    await audit.baseline();
    await shop.app.query(`delete from news; delete from users where id = 1;
      insert into users values (3, 'own mail'); insert into news values ('own mail', 'of the next')`);
    const left = [{ why: "shared-key", events: 3 }, { why: "lead" }];
    for (const count of [1, 0])
      expect(await erased(audit, "1")).toMatchObject({ code: "incomplete", erased: count, left });
    expect(await erased(audit, "1", { keep: ["shared-key"] })).toMatchObject({
      isComplete: true,
      erased: 1,
      left: [{ why: "kept", events: 3 }],
    });
    expect(await contentOf(shop)).toContain("of the next");
  });

  test.for([
    ["the orders have no person", "", { orders: { person: null } }],
    ["the orders are persons of their own", "", { orders: { person: "id" } }],
    ["the items have no person", "", { items: { person: null } }],
    ["a foreign key is dropped", "alter table items drop constraint items_part_of_fkey", {}],
    [
      "a stated kind replaces it",
      "alter table items drop constraint items_part_of_fkey",
      { items: { kind: "orders" } },
    ],
    ["its column is dropped", "alter table items drop part_of", {}],
    ["the orders are dropped", "drop table orders cascade", {}],
  ])("erase still names a user's items, and a hold keeps them, after %s", async ([, migration, tables]) => {
    const shop = await newDatabase(ITEMS);
    const audit = await shop.open({ tables: { ...BUYERS, items: { person: "part_of" } } });
    await audit.baseline();
    await shop.app.query(`delete from items; ${migration}`);
    await shop.open({ tables });
    const { left } = await erased(audit, "1", { kind: "users", dryRun: true });
    // An order that has two persons is named itself.
    const table = tables.orders?.person === "id" ? "public.orders" : "public.items";
    expect(left).toContainEqual(expect.objectContaining({ table, mayBeOwn: true }));
    await audit.hold("case", { person: "1", kind: "users" });
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    expect(await contentOf(shop)).toContain('{10,"\\"own order');
  });

  test("erase names the items of an order that has a key of two columns", async () => {
    const shop = await newDatabase(`create table users (id int primary key); insert into users values (1);
      create table orders (id int, year int, buyer int references users, primary key (id, year));
      create table items (part_of int, year int, foreign key (part_of, year) references orders);
      insert into orders values (10, 2026, 1); insert into items values (10, 2026)`);
    const audit = await shop.open({ tables: { ...BUYERS, items: { person: "part_of" } } });
    await audit.baseline();
    expect((await erased(audit, "1")).left).toMatchObject([{ table: "public.items", why: "hidden-key" }]);
  });

  test("erase refuses a part of a primary key until its kind is stated", async () => {
    const shop = await newDatabase(`create table members (club int, id int, primary key (club, id));
      insert into members values (1, 17), (2, 17)`);
    const audit = await shop.open({ tables: { members: { person: "id" } } });
    await audit.baseline();
    expect(await erased(audit, "17")).toEqual({ code: "ambiguous", message: expect.stringContaining('Set "kind"') });
    await shop.open({ tables: { members: { kind: "people" } } });
    expect(await audit.erase("17")).toBe(2);
  });

  test("a key that has become part of a wider one names several persons", async () => {
    const shop = await newDatabase("create table customers (id int primary key, name text)");
    const audit = await shop.open({ tables: { customers: { person: "id" } } });
    await shop.app.query(`alter table customers add tenant int default 1, drop constraint customers_pkey, add primary key (tenant, id);
      insert into customers values (17, 'own first', 1), (17, 'other tenant', 2), (18, 'free first', 1)`);
    expect((await erased(audit, "17", { kind: "customers" })).code).toBe("ambiguous");

    await shop.app.query(
      "alter table customers add joined text generated always as (tenant::text || ':' || id::text) stored unique",
    );
    await shop.open({ tables: { customers: { person: "joined" } } });
    await audit.baseline();
    await shop.app.query("update customers set name = ''; delete from customers");
    await audit.hold("case", { person: "1:17" });
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    const text = await contentOf(shop);
    expect([/\{17,"\\"own first\\"",1\}/.test(text), text.includes("free first")]).toEqual([true, false]);
    await audit.release("case");
    for (const _ of [1, 2])
      expect((await erased(audit, "1:17")).left).toMatchObject([{ why: "disputed" }, { why: "lead" }]);
  });

  test("a repeated erasure still names a key that one transaction has moved to a new column", async () => {
    const shop = await newDatabase(
      "create table users (id int primary key, name text); insert into users values (17, 'own')",
    );
    const audit = await shop.open({ tables: { users: { person: "id" } } });
    await audit.baseline();
    await shop.app.query(`alter table users add code text; update users set code = 'u' || id;
      alter table users drop id; alter table users rename code to id; alter table users add primary key (id)`);
    await audit.baseline();
    await shop.app.query("delete from users");
    for (const _ of [1, 2]) {
      const { left } = await erased(audit, "u17", { keep: ["disputed"] });
      expect(left).toContainEqual(expect.objectContaining({ why: "new-key" }));
    }
  });

  test.for([
    ["loses its person, and then moves", "1", "update orders set buyer = null; update orders set state = 'done'"],
    ["loses its person as it moves", "1", "update orders set buyer = null, state = 'done'"],
    ["gets its person as it moves", "null", "update orders set buyer = 1, state = 'done'"],
    ["moves, and then gets its person", "null", "update orders set state = 'done'; update orders set buyer = 1"],
  ])("erase follows a row to another partition if it %s", async ([, buyer, changes]) => {
    const shop = await newDatabase(`create table users (id int primary key); insert into users values (1);
      create table orders (id int, state text, buyer int references users, name text, primary key (id, state)) partition by list (state);
      create table orders_open partition of orders for values in ('open'); create table orders_rest partition of orders default`);
    const audit = await shop.open({ tables: BUYERS });
    await shop.app.query(`insert into orders values (1, 'open', ${buyer}, 'own order'); ${changes};
      delete from orders; insert into orders values (2, 'open', null, 'other guest')`);
    expect((await erased(audit, "1")).left).toMatchObject([{ why: "ownerless" }]);
    expect(await erased(audit, "1", { withoutPerson: "erase" })).toMatchObject({ isComplete: true });
    expect((await contentOf(shop)).match(/(own|other) \w+/g)).toEqual(["other guest"]);
  });

  test("erase names the events of a kind whose name is almost the same, and tables by their current names", async () => {
    const shop = await newDatabase("create schema north; create table north.users (id int primary key)");
    const audit = await shop.open({ tables: { "north.users": { person: "id" } } });
    await shop.app.query("insert into north.users values (1); alter schema north rename to old");
    await audit.record({ what: "login", person: "1", kind: "User" });
    expect(await erased(audit, "1", { kind: "users" })).toMatchObject({
      code: "incomplete",
      tables: [{ table: "old.users" }],
      left: [{ why: "unknown-kind", advice: expect.stringContaining('("User")') }],
    });
    expect(await audit.erase("1", { kind: "User" })).toBe(1);
    for (const kind of ["east.people", "west.people"]) await audit.record({ what: "login", person: "2", kind });
    expect(await audit.erase("2", { kind: "east.people" })).toBe(1);
  });

  const NAMESAKES = `create table customers (id int primary key); create table staff (id int primary key, name text);
    create table orders (buyer int references customers); create table users (name text primary key);
    insert into customers values (17), (19); insert into orders values (17), (19);
    insert into staff values (17, 'of staff'), (18, ''); insert into users values ('kim')`;

  test.for([
    ["its own table", { customers: { person: "id" }, orders: { person: "buyer" } }, undefined],
    ["a table that refers to it", { orders: { person: "buyer" } }, "ambiguous"],
    ["a program", {}, "ambiguous"],
  ])("without a kind, erase takes no namesake of an erased person whom %s has named", async ([by, tables, code]) => {
    const shop = await newDatabase(NAMESAKES);
    const audit = await shop.open({ tables: { ...tables, staff: { person: "id" }, users: { person: "name" } } });
    await audit.baseline();
    for (const person of by === "a program" ? ["17", "19"] : [])
      await audit.record({ what: "login", person, kind: "customers" });
    expect((await erased(audit, "18", { dryRun: true })).isComplete).toBe(true);
    await audit.erase("17", { kind: "customers" });
    expect(await erased(audit, "17")).toEqual({
      code: "ambiguous",
      message: expect.stringMatching(/kind "staff", and may also stand for one of "customers"/),
    });
    expect(await contentOf(shop)).toContain("of staff");
    // Only the tags of the customers' own table show that no customer 18 was erased.
    expect((await erased(audit, "18")).code).toBe(code);
    expect([await audit.erase("kim"), await audit.erase("17", { kind: "staff" })]).toEqual([1, 1]);
  });

  test("without a kind, erase takes an address, but no name that an erased person may have had", async () => {
    const shop = await newDatabase(`create table posts (author text); create table visits (guest text);
      insert into posts values ('kim'), ('kim@example.org'); insert into visits values ('kim'), ('lee@example.org')`);
    const tables = { posts: { person: "author", kind: "authors" }, visits: { person: "guest", kind: "guests" } };
    const audit = await shop.open({ tables });
    await audit.baseline();
    await audit.erase("kim@example.org");
    await audit.erase("kim", { kind: "authors" });
    expect([(await erased(audit, "kim")).code, await audit.erase("lee@example.org")]).toEqual(["ambiguous", 1]);
  });

  test("without a kind, erase takes no user whose id is also that of an order", async () => {
    const shop = await newDatabase(`${ITEMS}; insert into orders values (1, 2, 'without items')`);
    const audit = await shop.open({ tables: { ...BUYERS, items: { person: "part_of" } } });
    await audit.baseline();
    expect((await erased(audit, "1")).code).toBe("ambiguous");
  });
});
