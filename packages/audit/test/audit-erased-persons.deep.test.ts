/** The erasure of a person takes the "own" events, and never an "other" one of a stranger. */
import { describe, expect, test } from "vitest";
import { useServer } from "./server.js";
import * as stories from "./stories.js";

const { eventsWith, KEEP_OLD, link, migrate, RETAGGINGS, refused, SHOP, TABLES, UNLINK } = stories;
const server = useServer(true);
const CUSTOMER = { kind: "customers" };
const ALL = { ...CUSTOMER, withoutPerson: "erase" };
const unclear = (person: string, options = {}) => refused("ambiguous", person, options);

/** @param code - The error of a call that erases what is certain, and leaves something in doubt. */
function erase(person = "1", options = CUSTOMER, code?: string) {
  return async (shop) => {
    // A row that passes to a stranger keeps only its new version.
    const others = async () => (await eventsWith(shop, "other")).map(({ after }) => after);
    const before = await others();
    expect((await shop.audit.erase(person, options).catch((error) => error)).code).toBe(code);
    expect(await others()).toEqual(before);
  };
}

function spares(title: string, ...steps): void {
  test(title, async () => {
    const shop = await stories.told(server, steps);
    expect(await eventsWith(shop, "own")).toEqual([]);
    expect(await eventsWith(shop, "other")).not.toEqual([]);
    await shop.close();
  });
}

const TWO = `${SHOP}; insert into customers values (1, 'own one'), (2, 'other one')`;
const GONE = "delete from orders; delete from customers";

describe.concurrent("a stranger with the same value", () => {
  spares(
    "in a partition without a foreign key",
    `${TWO}; create table payments (payer int, name text) partition by list (name); create table rest partition of payments default;
     create table first partition of payments (foreign key (payer) references customers) for values in ('own payment');
     insert into payments values (1, 'own payment')`,
    { ...TABLES, payments: { person: "payer" } },
    unclear("1", CUSTOMER),
    { payments: CUSTOMER },
    erase(),
  );
  spares(
    "in a table of the same name in another schema",
    `create schema north; create schema south; create table north.customers (id int primary key, name text);
     create table south.customers (like north.customers including all); create table orders (buyer int constraint own references north.customers);
     insert into north.customers values (1, 'own one'), (2, ''); insert into south.customers values (1, 'other one'), (2, '');
     insert into orders values (2)`,
    { "north.customers": { person: "id" }, "south.customers": { person: "id" }, orders: { person: "buyer" } },
    unclear("1"),
    unclear("1", CUSTOMER),
    erase("1", { kind: "north.customers" }),
    "alter table orders drop constraint own, add foreign key (buyer) references south.customers",
    unclear("2", { kind: "south.customers" }),
  );
  const wider = `alter table customers add tenant int default 1, drop constraint customers_pkey cascade, add primary key (tenant, id);
    insert into customers values (7, 'other first', 1), (7, 'other tenant', 2)`;
  spares("in a part of a primary key", `${SHOP}; ${wider}`, { customers: { person: "id" } }, unclear("7"));
  spares("in a key that has become such a part", SHOP, TABLES, wider, unclear("7", CUSTOMER));
  spares(
    "in a dropped table whose kind nothing proves",
    `${TWO}; create table logins (id int, name text); insert into logins values (1, 'other login')`,
    { ...TABLES, logins: { person: "id" } },
    "drop table logins",
    erase("1", { ...CUSTOMER, withoutKind: "erase" }, "incomplete"),
    unclear("1"),
  );
  const login = ({ audit }) =>
    Promise.all(["1", "2"].map((person) => audit.record({ what: "login", person, ...CUSTOMER })));
  for (const [table, tables, step = "select"] of [
    ["its own table", TABLES],
    ["a table that refers to it", { orders: TABLES.orders }],
    ["a program", {}, login],
  ])
    spares(
      `as an erased person whom ${table} has named`,
      `${TWO}; insert into orders values (1, 1); create table staff (id int primary key, name text); insert into staff values (1, 'other staff')`,
      { ...tables, staff: { person: "id" } },
      step,
      erase(),
      unclear("1"),
    );
  spares(
    "as an erased person with a name, but not with an email address",
    `create table posts (author text); create table visits (guest text, name text); insert into posts values ('kim');
     insert into visits values ('kim', 'other kim'), ('lee@example.org', 'own visit')`,
    { posts: { person: "author", kind: "authors" }, visits: { person: "guest", kind: "guests" } },
    erase("kim", { kind: "authors" }),
    unclear("kim"),
    erase("lee@example.org", {}),
  );
  spares(
    "as an order, or as the next owner of an email address",
    `${TWO}; alter table customers add mail text unique; create table news (mail text references customers (mail), name text);
     create table items (part_of int references orders); insert into orders values (1, 2, 'other order')`,
    { ...TABLES, items: { person: "part_of" }, news: { person: "mail" } },
    `update customers set mail = 'a@x' where id = 1; delete from customers where id = 1; update customers set mail = 'a@x';
     insert into news values ('a@x', 'other news')`,
    unclear("1"),
    erase("1", CUSTOMER, "incomplete"),
    erase("1", { ...CUSTOMER, keep: ["shared-key"] }),
  );
});

describe.concurrent("a stranger after a migration", () => {
  const ORDERED = `${SHOP}; insert into customers values (1, 'other one'), (2, 'other two'); insert into orders select id, * from customers;
    create table accounts (id int primary key); insert into accounts values (1), (2)`;
  const order = "insert into orders (id, customer, name) values (9, 1, 'own order'); delete from orders where id = 9";
  const account = { kind: "accounts", withoutKind: "keep" };
  const replaced = `${UNLINK}; alter table orders drop customer, add customer bigint; ${link("accounts")}; ${order}`;
  spares("whose column is replaced by one for other persons", ORDERED, TABLES, replaced, erase("1", account));
  for (const sql of [link("accounts"), "select"])
    spares(
      `whose column now names other persons (${sql})`,
      ORDERED,
      TABLES,
      `${UNLINK}; ${sql}`,
      { accounts: { person: "id" }, orders: { kind: "accounts" } },
      order,
      unclear("1", { kind: "accounts" }),
      unclear("1", CUSTOMER),
      erase("1", account),
    );
  const stated = { ...TABLES, orders: { person: "customer", ...CUSTOMER } };
  spares("whose stated kind no longer fits", ORDERED, stated, `${UNLINK}; ${link("accounts")}`, unclear("1", CUSTOMER));
  spares(
    "who is only in the column that has taken the name of the person",
    `${TWO}; insert into orders values (1, 1, '')`,
    TABLES,
    `${KEEP_OLD}; update orders set customer = 2; update orders set name = 'other heir'`,
    unclear("1", CUSTOMER),
    `alter table orders drop old; ${GONE}`,
    erase("1", { ...CUSTOMER, keep: ["disputed"] }),
  );
  spares(
    "who has an event by an earlier setting",
    `${TWO}; alter table orders add seller int references customers; insert into orders values (1, 1, 'own early'), (2, 2, 'other early')`,
    { ...TABLES, orders: {} },
    { orders: { person: "seller" } },
    "insert into orders values (3, 1, 'other sale', 2)",
    TABLES,
    erase("1", CUSTOMER, "incomplete"),
    erase("1", { ...CUSTOMER, keep: ["disputed"] }),
    async ({ audit }) => {
      expect(await server.checked(audit)).toMatchObject({ erased: 2, problems: 0 });
      expect((await server.exported(audit)).isWhole).toBe(true);
    },
  );
});

describe.concurrent("a stranger's row without a person", () => {
  const guests = (first, name = "own order") =>
    `${TWO}; insert into orders values (1, ${first}, '${name}'), (2, null, 'other guest')`;
  spares(
    "before and after the person has had its key",
    `${TWO}; create table notes (customer int references customers on delete set null, name text)`,
    { ...TABLES, notes: TABLES.orders },
    `insert into orders values (2, null, 'other before'); delete from orders; insert into notes values (1, 'own note'), (null, 'other note');
     insert into orders values (1, 1, 'own street'), (2, null, 'own guest'), (3, 1, 'own passed'); update orders set customer = 1 where id = 2;
     delete from customers where id = 1; update orders set id = 10 where id = 1; update orders set customer = 2, name = 'other heir' where id = 3;
     delete from orders where id in (2, 10); delete from notes; insert into orders values (10, null, 'other after')`,
    erase("1", CUSTOMER, "incomplete"),
    erase("1", ALL),
    async ({ audit }) => expect(await server.checked(audit)).toMatchObject({ problems: 0 }),
  );
  const passed = `update orders set customer = 2, name = 'other heir' where id = 1; ${migrate("null")}; ${GONE}`;
  spares("that has been the person's earlier", guests(1), TABLES, passed, erase("1", ALL));
  const anonymous = "delete from customers; update orders set name = 'other name' where id = 1";
  spares("that was made anonymous", guests(1), TABLES, anonymous, erase("1", { ...ALL, keep: ["undeleted"] }));
  for (const sql of RETAGGINGS) {
    const lost = [erase("1", ALL, "incomplete"), erase("1", { ...ALL, keep: ["lost-link"] })];
    spares(`after ${sql}`, guests(1, "lost"), TABLES, `update orders set customer = null; ${sql}`, GONE, ...lost);
    const claim = `update orders set customer = 1 where name = 'lost'; ${GONE}`;
    spares(`before a claim, after ${sql}`, guests(null, "lost"), TABLES, sql, claim, ...lost);
  }
  const deferred = `${guests(1)}; alter table orders drop constraint orders_pkey, add primary key (id) deferrable`;
  const shifted = `update orders set customer = null; update orders set id = id + 1; ${GONE}`;
  spares("that shares a key for a moment", deferred, TABLES, shifted, erase("1", ALL));
  const keyless = `${guests(1, "same")}; alter table orders drop constraint orders_pkey`;
  const twin = "insert into orders values (1, null, 'same')";
  const change = "update orders set name = 'other twin' where id = 1 and customer is null";
  spares(
    "that was equal at another time",
    keyless,
    TABLES,
    `${twin}; ${change}; delete from customers; ${GONE}`,
    erase("1", ALL),
  );
  const equal = `${twin}; delete from customers; ${change}; ${GONE}`;
  spares("that was equal at the same time", keyless, TABLES, equal, erase("1", ALL, "incomplete"));
  spares(
    "beside a row that moves to another partition",
    `create table customers (id int primary key); insert into customers values (1);
     create table orders (id int, state text, customer int references customers, name text, primary key (id, state)) partition by list (state);
     create table orders_open partition of orders for values in ('open'); create table orders_rest partition of orders default`,
    TABLES,
    `insert into orders values (1, 'open', 1, 'own order'); update orders set customer = null, state = 'done';
     delete from orders; insert into orders values (2, 'open', null, 'other guest')`,
    erase("1", ALL),
  );
});

test("the erasure of a person refuses mistaken options, and `attach` asks for no kind", async () => {
  const shop = await server.newDatabase("create table visits (guest text)");
  const audit = await shop.open({ tables: { visits: { person: "guest" } } });
  expect((await audit.status()).tables[0].kindBy).toBe("guess");
  for (const options of [{ dryrun: true }, { withoutPerson: "yes" }, { keep: "disputed" }, { keep: ["indirect"] }])
    await expect(audit.erase("1", options)).rejects.toThrow(TypeError);
});
