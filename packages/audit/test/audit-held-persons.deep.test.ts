/** The hold of a person never shrinks. An expiry keeps the "held" events, and no "free" one. */
import { describe, expect, test } from "vitest";
import { useServer } from "./server.js";
import * as stories from "./stories.js";

const { BACKFILL, eventsWith, KEEP_OLD, link, migrate, RETAGGINGS, rebuild, refused, SHOP, TABLES, UNLINK } = stories;
const hold =
  (person = "1", kind = "customers") =>
  ({ audit }) =>
    audit.hold(person, { person, kind });
const server = useServer(true);

function keeps(title: string, ...steps): void {
  test(title, async () => {
    const shop = await stories.told(server, steps);
    const before = new Date((await server.exported(shop.audit)).facts.until);
    const held = await eventsWith(shop, "held");
    await shop.audit.expire({ before });
    expect(held).not.toEqual([]);
    expect([await eventsWith(shop, "held"), await eventsWith(shop, "free")]).toEqual([held, []]);
    await shop.close();
  });
}

const TWO = `${SHOP}; insert into customers values (1, 'held one'), (2, 'free one')`;
const GONE = "delete from orders; delete from customers";

describe.concurrent("a person with another key", () => {
  keeps(
    "by updates, also in a table that is not watched, but not by a row that changes hands",
    `${TWO}; ${UNLINK}; ${link()} on update cascade; create table staff (id int primary key); insert into staff values (5), (6);
     create table shifts (worker int references staff on update cascade, name text)`,
    { ...TABLES, shifts: { person: "worker" } },
    `insert into orders values (1, 1, 'held first'); delete from orders; update customers set id = 7 where id = 1;
     update customers set id = 17 where id = 7; insert into orders values (2, null, 'held guest');
     update orders set customer = 17, name = ''; update orders set customer = 2; insert into orders values (3, 2, 'free buyer');
     insert into shifts values (5, ''), (6, 'free worker')`,
    hold("17"),
    hold("5", "staff"),
    `update customers set id = 1017 where id = 17; update staff set id = 50 where id = 5;
     insert into orders values (4, 1017, 'held last'); insert into shifts values (50, 'held shift'); delete from shifts; ${GONE}`,
    refused("held", "1017"),
  );

  const retype = `alter table orders alter customer type text using 'C-' || customer; ${link()}`;
  const inPlace = `${UNLINK}; alter table customers alter id type text using 'C-' || id; ${retype}`;
  const add = "alter table customers add next text; alter table customers alter next type text using 'C-' || id";
  const fill = "alter table orders add next text; update orders set next = 'C-' || customer";
  const swap = `alter table orders drop customer; alter table orders rename next to customer;
    alter table customers drop id; alter table customers rename next to id; alter table customers add primary key (id); ${link()}`;
  const copy = (name) => `${UNLINK}; create table copy (name text, id text primary key);
    insert into copy select ${name}, 'C-' || id from customers; drop table customers; alter table copy rename to customers; ${retype}`;
  const ORDERED = `${SHOP}; insert into customers values (1, 'held one'), (2, ''); insert into orders select id, * from customers`;
  for (const [way, steps] of Object.entries({
    "a new type": [inPlace],
    "a new type and other values": [`${inPlace}; alter table customers alter name type text using name || '!'`],
    "a new column": [`${add}; ${fill}; ${swap}`],
    "a new column in steps": [add, fill, swap],
    "a filled column": [`alter table customers add next text; update customers set next = 'C-' || id; ${fill}`, swap],
    "a new table": [copy("name")],
    "a new table with other values": [copy("name || '.'")],
    "a new table that is filled later": [
      { customers: { kind: "customers" }, orders: { kind: "customers" } },
      `${UNLINK}; alter table customers rename to old; create table customers (id text primary key, name text)`,
      `insert into customers select 'C-' || id, name from old; drop table old; ${retype}`,
    ],
  }))
    for (const write of ["", "update customers set name = name || '!'; update orders set name = name || '!'", GONE])
      for (const [key, other] of [
        ["1", "C-1"],
        ["C-1", "1"],
      ]) {
        const all = [...steps.slice(0, -1), `${steps.at(-1)}; ${write}`, GONE];
        keeps(
          `by ${way}, as ${key} (${write})`,
          ORDERED,
          TABLES,
          ...all,
          hold(key),
          refused("held", other, { kind: "customers" }),
        );
      }
  const order = `insert into orders (id, customer, name) values (2, 'C-1', 'held order'); ${GONE}`;
  for (const sql of [inPlace, `${add}; ${fill}; ${swap}`])
    keeps(`since the hold (${sql})`, TWO, TABLES, hold(), sql, order);
  keeps("before the comparison", TWO, TABLES, (shop) => shop.app.query(inPlace).then(() => hold("C-1")(shop)), GONE);
  const alike = `${SHOP}; insert into customers select id, 'held alike' from generate_series(1, 200) as id`;
  keeps("that may be any", alike, TABLES, inPlace, GONE, hold("3"));
  const unseen = ({ owner }) =>
    owner.query(`set session_replication_role = replica; drop event trigger sealane_audit; alter table customers disable trigger user;
      update customers set id = id + 100; update orders set customer = customer + 100; reset session_replication_role`);
  keeps("from a gap", ORDERED, TABLES, unseen, GONE, hold("101"));
  keeps(
    "that joins a tenant and the earlier key",
    "create table customers (id int primary key, name text)",
    { customers: { person: "id" } },
    `alter table customers add tenant int default 1, drop constraint customers_pkey, add primary key (tenant, id);
     insert into customers values (17, 'held first', 1), (17, '', 2), (18, 'free first', 1);
     alter table customers add joined text generated always as (tenant::text || ':' || id::text) stored unique`,
    { customers: { person: "joined" } },
    "update customers set name = ''; delete from customers",
    ({ audit }) => audit.hold("case", { person: "1:17" }),
  );
  keeps(
    "or spelling, also before a setting",
    `create table customers (id numeric primary key, mail text unique, name text);
     create table orders (id int primary key, customer numeric(10, 2) references customers, name text);
     create table letters (mail text references customers (mail), name text)`,
    { ...TABLES, orders: {}, letters: { person: "mail" } },
    `insert into customers values (10, 'a@x', ''), (100, 'b@x', 'free one');
     insert into orders values (1, 10, 'held early'), (2, 100, 'free early')`,
    TABLES,
    `insert into orders values (3, 10, 'held late'); insert into letters values ('a@x', 'held letter'), ('b@x', 'free letter');
     delete from letters; ${GONE}`,
    hold("10"),
  );
  for (const person of ["user_id", "id"])
    keeps(
      `in a table whose person is ${person}`,
      `${TWO}; create table users (id int primary key); insert into users values (11), (12);
       alter table customers add user_id int unique references users; update customers set user_id = id + 10;
       insert into orders select id, id, name from customers`,
      { ...TABLES, users: { person: "id" }, customers: { person } },
      hold("11", "users"),
      GONE,
    );
});

describe.concurrent("a row without its person", () => {
  const guests = (first) => `${TWO}; insert into orders values (1, ${first}, 'held order'), (2, null, 'a guest')`;
  const renamed = `update orders set name = 'held again' where id = 1; ${GONE}`;
  keeps("that a migration gives to it", guests(null), TABLES, `${migrate("nullif(id, 2)")}; ${renamed}`, hold());
  for (const sql of [
    `${migrate("null")}; ${renamed}`,
    `${migrate("null")}, alter id type text, alter name type text using name || '.'`,
    `${migrate("null")}, alter id type text; ${GONE}`,
    rebuild("null"),
    `alter table orders drop customer, add customer bigint; ${link()}; ${renamed}`,
    `${UNLINK}; alter table orders drop customer, add customer bigint; ${link()}; ${renamed}`,
    `${KEEP_OLD}; insert into orders (id, customer, name) values (3, 1, 'held rival')`,
    `${BACKFILL}; insert into orders (id, next, name) values (3, 1, 'held next')`,
  ])
    keeps(`after ${sql}`, guests(1), TABLES, sql, GONE, hold());
  for (const sql of RETAGGINGS) {
    keeps(`since before ${sql}`, guests(1), TABLES, `update orders set customer = null; ${sql}`, GONE, hold());
    const claim = `update orders set customer = 1 where name ~ 'held'; ${GONE}`;
    keeps(`until after ${sql}`, guests(null), TABLES, sql, claim, hold());
  }
});

describe.concurrent("the items of a person's order", () => {
  const ITEMS = `${TWO}; create table items (part_of int constraint own references orders, name text);
    insert into orders values (10, 1, 'held order'); insert into items values (10, 'held item')`;
  for (const [items, sql, tables = {}] of [
    [{}, "select"],
    [{}, "drop table items"],
    [{}, "alter table items drop constraint own"],
    [{}, "alter table items add buyer int references customers", { items: { person: "buyer" } }],
    ...[{ orders: { person: null } }, { orders: { person: "id" } }, { items: { person: null } }].map((tables) => [
      { person: "part_of" },
      "select",
      tables,
    ]),
    [{ person: "part_of" }, "alter table items drop constraint own"],
    [{ person: "part_of" }, "alter table items drop constraint own", { items: { kind: "orders" } }],
    [{ person: "part_of" }, "alter table items drop part_of"],
    [{ person: "part_of" }, "drop table orders cascade"],
  ]) {
    const steps = [`delete from items; delete from customers; ${sql}`, tables, hold()];
    keeps(JSON.stringify([items, sql, tables]), ITEMS.replace("'held order'", "''"), { ...TABLES, items }, ...steps);
  }
  const unwatched = { customers: { person: "id" }, items: { person: "part_of" } };
  keeps("in a table that is not watched", ITEMS, unwatched, hold(), `delete from items; ${GONE}`);
  keeps(
    "or the letters to an omitted address",
    `${TWO}; alter table customers add unique (name); create table letters (name text references customers (name));
     insert into letters values ('held one')`,
    { customers: { person: "id", omit: ["name"] }, letters: { person: "name" } },
    hold(),
    "delete from letters",
  );
});

describe.concurrent("the address to which a person refers", () => {
  const homes = (other = "free street", [type, ours] = ["int", "int"], [key, own, next] = [5, 5, 6]) =>
    `create extension citext; create table addresses (id ${type} primary key, street text);
     create table customers (id int primary key, home ${ours} constraint home references addresses);
     insert into addresses values ('${key}', 'held street'), ('${next}', '${other}');
     insert into customers values (1, '${own}'), (2, '${next}')`;
  const BOTH = { customers: { person: "id" }, addresses: { person: "id" } };
  const LEFT = "delete from customers; delete from addresses";
  for (const steps of [
    ["delete from customers; update addresses set street = null"],
    ["truncate addresses cascade"],
    ["delete from customers; drop table addresses cascade"],
    [
      `delete from customers; create table fresh (street text, id int primary key); insert into fresh select street, id from addresses;
       drop table addresses cascade; alter table fresh rename to addresses`,
      LEFT,
    ],
    [`${LEFT}; alter table customers drop constraint home`],
    [`${LEFT}; alter table customers drop home`],
    [`${LEFT}; drop table customers`],
    [
      "delete from customers; alter table customers drop constraint home; alter table addresses alter id type text",
      LEFT,
    ],
    [LEFT, { addresses: { person: null } }],
  ])
    keeps(`after ${JSON.stringify(steps)}`, homes(), BOTH, ...steps, hold());
  keeps("as a decimal", homes("free street", ["numeric(9, 2)", "int"]), BOTH, LEFT, hold());
  keeps("in another case", homes("free street", ["citext", "citext"], ["Ab", "aB", "c"]), BOTH, LEFT, hold());
  keeps("in exactly its case", homes("free street", ["text", "text"], ["Ab", "Ab", "aB"]), BOTH, LEFT, hold());
  keeps("with another person", homes("held too"), BOTH, `update customers set home = 5; ${LEFT}`, hold("2"));

  const hidden = { customers: { person: "id", omit: ["home"] }, addresses: {} };
  const shown = { customers: { reveal: ["home"] }, addresses: { reveal: ["id"] } };
  for (const tables of [
    { ...BOTH, customers: hidden.customers },
    { ...BOTH, addresses: { omit: ["id"] } },
  ])
    keeps(`by an omitted key: ${JSON.stringify(tables)}`, homes("held too"), tables, LEFT, hold(), shown);
  const owned = `${homes("")}; create table staff (id int primary key); alter table addresses add owner int references staff`;
  keeps("in a table that gets owners later", owned, hidden, hold(), LEFT, { addresses: { person: "owner" } });

  async function restore(shop, { restored, dumpOf }): Promise<void> {
    Object.assign(shop, await restored(await dumpOf(shop.name)));
    shop.audit = await shop.open({ restored: {} });
    await shop.audit.acknowledge(["gap"]);
  }
  const renamed = `${LEFT}; alter table customers drop constraint home; alter table customers rename home to lives_at;
    alter table addresses rename id to number; alter table addresses rename to places`;
  for (const first of Object.keys(BOTH))
    keeps(
      `after new names and a restore, with ${first} first`,
      homes(),
      { [first]: BOTH[first] },
      BOTH,
      renamed,
      hold(),
      restore,
    );
  keeps(
    "by several columns, between partitioned tables",
    `create table addresses (tenant char(4), id int, street text, primary key (tenant, id)) partition by list (tenant);
     create table customers (id int primary key, tenant varchar, home int, foreign key (home, tenant) references addresses (id, tenant))
       partition by range (id);
     create table all_addresses partition of addresses default; create table all_customers partition of customers default;
     insert into addresses values ('a', 5, 'held street'), ('b', 5, 'free street'); insert into customers values (1, 'a', 5), (2, 'b', 5)`,
    { ...BOTH, addresses: {} },
    LEFT,
    hold(),
    { addresses: { person: null } },
  );
  keeps(
    "through a card, with the notes on it",
    `create table addresses (id int primary key, street text); create table notes (about int references addresses, text text);
     create table cards (id int primary key, bills int references addresses); create table customers (id int primary key, card int references cards);
     insert into addresses values (5, 'held street'), (6, 'free street'); insert into notes values (5, 'held note'), (6, 'free note');
     insert into cards values (3, 5), (4, 6); insert into customers values (1, 3), (2, 4)`,
    { ...BOTH, cards: { person: "id" }, notes: { person: "about" } },
    "delete from customers; delete from notes; update addresses set street = null",
    hold(),
  );
  const chain = `${homes("")}; alter table addresses add former int references addresses;
    insert into addresses select n, 'held street', nullif(n + 1, 23) from generate_series(11, 22) as n; update addresses set former = 11 where id = 5`;
  keeps("through a chain of more than eight rows", chain, BOTH, hold(), LEFT);
  keeps(
    "through a table without a person",
    `${TWO}; create table addresses (id int primary key, street text); insert into addresses values (5, 'held street');
     create table parcels (part_of int references orders, goes_to int references addresses);
     insert into orders values (3, 1); insert into parcels values (3, 5)`,
    { ...BOTH, ...TABLES, parcels: {} },
    hold(),
    `delete from parcels; delete from addresses; ${GONE}`,
  );
  const sold = `${owned}; insert into staff values (7); update addresses set owner = 7, street = 'free goods'`;
  const named = `insert into addresses values (8, 'held ware'); update customers set home = 8; ${LEFT}`;
  keeps("unless a setting gives it to somebody else", sold, { ...BOTH, addresses: { person: "owner" } }, named, hold());
});
