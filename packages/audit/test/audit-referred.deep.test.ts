/** `erase` and holds beside the rows to which a person's rows refer, such as an address. */
import { describe, expect, test } from "vitest";
import { contentOf, erased } from "./reports.js";
import { useServer } from "./server.js";

const HOMES = `create table addresses (id int primary key, street text);
  create table customers (id int primary key, home int constraint home references addresses);
  insert into addresses values (5, 'own street'), (6, 'other street'); insert into customers values (1, 5), (2, 6)`;
const BOTH = { customers: { person: "id" }, addresses: { person: "id" } };

describe.concurrent("referred rows", () => {
  const server = useServer(true);

  async function begin(schema: string, tables) {
    const shop = await server.newDatabase(schema);
    const audit = await shop.open({ tables });
    await audit.baseline();
    return { shop, audit };
  }

  /** Returns each reason with its key. */
  async function named(audit, options = {}, person = "1") {
    const { left } = await erased(audit, person, { kind: "customers", ...options });
    return left.map(({ why, advice }) => `${why} ${/\("(.*)"\)$/.exec(advice)?.[1] ?? ""}`.trim());
  }

  async function streetsAfterExpiry(shop, audit) {
    await audit.expire({ before: new Date((await server.exported(audit)).facts.until) });
    return [...new Set((await contentOf(shop)).match(/\w+ street/g))];
  }

  test("erase fails until the rows are gone to which only this person has referred", async () => {
    const { shop, audit } = await begin(
      `create table addresses (id text primary key, street text);
       create table shops (id int primary key); create table plans (id int primary key); create table lands (id int primary key);
       create table customers (id int primary key, home text references addresses, bills text references addresses,
         shop int references shops, plan int references plans, land int references lands, friend int references customers);
       insert into addresses values ('a', 'first street'), ('b', 'second street'), ('c', 'other street');
       insert into shops values (1); insert into plans values (1); insert into lands values (1);
       insert into customers values (2, 'c', null, 1, null, null, null), (1, 'a', 'a', 1, 1, 1, 2)`,
      { customers: { person: "id" }, addresses: {}, shops: {}, plans: { person: null }, lands: {} },
    );
    await shop.app.query(`update customers set home = 'b' where id = 1;
      delete from customers; delete from addresses; delete from shops; delete from plans`);
    const { left } = await erased(audit, "1", { dryRun: true });
    expect(left.map(({ table, why, events }) => `${table} ${why} ${events}`).sort()).toEqual([
      "public.addresses referred 2",
      "public.addresses referred 2",
      "public.customers lead 1",
      "public.lands live-row 1",
      "public.shops shared-row 2",
    ]);
    const open = async (options) => (await named(audit, options)).filter((each) => !/^(live|shared)-row/.test(each));
    for (const _ of [1, 2]) expect(await open()).toEqual(["referred a", "referred b", "lead"]);
    expect(await open({ keep: ["referred"], dryRun: true })).toEqual(["kept a", "kept b"]);
    await shop.open({ tables: { addresses: { person: "id" } } });
    expect(await open()).toEqual(["referred a of addresses", "referred b of addresses", "lead"]);
    for (const value of ["a", "b"]) expect(await audit.erase(value, { kind: "addresses" })).toBe(2);
    expect(await open()).toEqual([]);
    await audit.hold("case", { person: "2", kind: "customers" });
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["other street"]);
  });

  const GONE = "delete from customers; delete from addresses";
  const REBUILD = `create table fresh (street text, id int primary key); insert into fresh select street, id from addresses;
    drop table addresses cascade; alter table fresh rename to addresses`;

  test.for([
    ["it is overwritten", "delete from customers; update addresses set street = null"],
    ["its table is truncated", "truncate addresses cascade"],
    ["its table is dropped", "delete from customers; drop table addresses cascade"],
    ["its table is rebuilt", `delete from customers; ${REBUILD}`, "delete from addresses"],
    ["the foreign key is dropped", `${GONE}; alter table customers drop constraint home`],
    ["its column is dropped", `${GONE}; alter table customers drop home`],
    ["the customers are dropped", `${GONE}; drop table customers`],
    [
      "the key has become a text",
      "delete from customers; alter table customers drop constraint home; alter table addresses alter id type text",
      "delete from addresses",
    ],
    ["its table has become nobody's", GONE, "select", { addresses: { person: null } }],
  ])("erase names an address, and a hold keeps it, after %s", async ([, change, later = "select", tables = {}]) => {
    const { shop, audit } = await begin(HOMES, BOTH);
    await shop.app.query(change);
    await shop.open({ tables });
    await audit.baseline();
    await shop.app.query(later);
    expect(await named(audit, { dryRun: true })).toEqual(["referred 5 of addresses", "lead"]);
    await audit.hold("case", { person: "1", kind: "customers" });
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["own street"]);
  });

  test.for([
    ["customers", "addresses"],
    ["addresses", "customers"],
  ])("a dropped foreign key outlasts new names and a restore, if %s were watched first", async (order) => {
    const shop = await server.newDatabase(HOMES);
    for (const table of order) await (await shop.open({ tables: { [table]: BOTH[table] } })).baseline();
    await shop.app.query(`${GONE}; alter table customers drop constraint home; alter table customers rename home to lives_at;
      alter table addresses rename id to number; alter table addresses rename to places`);
    await (await shop.open({})).hold("case", { person: "1", kind: "customers" });
    const copy = await server.restored(await server.dumpOf(shop.name));
    const audit = await copy.open({ restored: {} });
    await audit.acknowledge(["gap"]);
    expect((await erased(audit, "5", { kind: "places" })).code).toBe("held");
    expect(await named(audit, {}, "2")).toEqual(["referred 6 of places", "lead"]);
  });

  test("a shared address is named to each person, kept for each, and erased with the last", async () => {
    const { shop, audit } = await begin(HOMES, BOTH);
    await shop.app.query(`update customers set home = 5; ${GONE}`);
    await audit.hold("case", { person: "2", kind: "customers" });
    expect((await erased(audit, "5", { kind: "addresses" })).code).toBe("held");
    expect(await named(audit)).toEqual(["shared-row"]);
    await audit.release("case");
    expect(await named(audit, {}, "2")).toEqual(["referred 5 of addresses", "referred 6 of addresses", "lead"]);
  });

  test("neither a guest nor another table makes an address shared", async () => {
    const { shop, audit } = await begin(
      `${HOMES}; create table parcels (id int primary key, goes_to int references addresses); insert into parcels values (9, 5);
       create table orders (buyer int references customers, goes_to int references addresses); insert into orders values (null, 5)`,
      { ...BOTH, parcels: { person: "id" }, orders: { person: "buyer" } },
    );
    await shop.app.query(`delete from parcels; delete from orders; ${GONE}`);
    expect(await named(audit)).toEqual(["referred 5 of addresses", "lead"]);
  });

  test("erase and holds follow a foreign key of several columns, between partitioned tables", async () => {
    const { shop, audit } = await begin(
      `create table addresses (tenant char(4), id int, street text, whole text generated always as (tenant || id::text) stored,
         primary key (tenant, id)) partition by list (tenant);
       create table customers (id int primary key, tenant varchar, home int, foreign key (home, tenant) references addresses (id, tenant))
         partition by range (id);
       create table all_addresses partition of addresses default; create table all_customers partition of customers default;
       insert into addresses values ('a', 5, 'own street'), ('b', 5, 'other street'); insert into customers values (1, 'a', 5), (2, 'b', 5)`,
      { customers: { person: "id" }, addresses: {} },
    );
    await shop.app.query(GONE);
    expect(await named(audit, { dryRun: true })).toEqual(["referred 5, a", "lead"]);
    await audit.hold("case", { person: "1", kind: "customers" });
    await shop.open({ tables: { addresses: { person: null } } });
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["own street"]);
  });

  test.for([
    ["its foreign key", { ...BOTH, customers: { person: "id", omit: ["home"] } }],
    ["its own key", { ...BOTH, addresses: { omit: ["id"] } }],
  ])("an address is hidden if %s is omitted, and a hold keeps each one", async ([, tables]) => {
    const { shop, audit } = await begin(HOMES, tables);
    await shop.app.query(GONE);
    expect(await erased(audit, "2", { kind: "customers" })).toMatchObject({
      code: "incomplete",
      left: [{ table: "public.addresses", why: "hidden-key", events: 4 }],
    });
    expect((await erased(audit, "2")).code).toBe("incomplete");
    await audit.hold("case", { person: "1", kind: "customers" });
    await shop.open({ tables: { customers: { reveal: ["home"] }, addresses: { reveal: ["id"] } } });
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["own street", "other street"]);
  });

  test("a hold still keeps a hidden address after a setting gives its table owners", async () => {
    const { shop, audit } = await begin(
      `${HOMES}; create table staff (id int primary key); alter table addresses add owner int references staff`,
      { customers: { person: "id", omit: ["home"] }, addresses: {} },
    );
    await audit.hold("case", { person: "1", kind: "customers" });
    await shop.app.query(GONE);
    await shop.open({ tables: { addresses: { person: "owner" } } });
    expect(await streetsAfterExpiry(shop, audit)).toContain("own street");
  });

  test("erase names the table of a deleted address to which no event leads any more", async () => {
    const { shop, audit } = await begin(HOMES, BOTH);
    await shop.app.query("delete from customers where id = 1");
    expect(await named(audit)).toEqual(["live-row 5 of addresses"]);
    await shop.app.query("delete from addresses where id = 5");
    expect((await erased(audit, "1")).left).toMatchObject([{ table: "public.addresses", why: "unlinked", events: 2 }]);
  });

  test.for([
    ["the link is not watched", BOTH],
    ["the link is nobody's", { ...BOTH, lives: { person: null } }],
    ["the customers are not watched", { orders: { person: "buyer" }, addresses: BOTH.addresses }],
  ])("erase names the table of a deleted address if %s", async ([, tables]) => {
    const { shop, audit } = await begin(
      `create table addresses (id int primary key); create table customers (id int primary key);
       create table lives (who int references customers, at int references addresses); create table orders (buyer int references customers);
       insert into addresses values (5); insert into customers values (1); insert into lives values (1, 5); insert into orders values (1)`,
      tables,
    );
    await shop.app.query(`delete from lives; delete from orders; ${GONE}`);
    const unlinked = { table: "public.addresses", why: "unlinked", events: 2 };
    expect((await erased(audit, "1", { kind: "customers" })).left).toContainEqual(expect.objectContaining(unlinked));
  });

  test.for([
    ["numeric(9, 2)", "int", ["10", "10", "1"], ["referred 10.00 of addresses", "lead"]],
    ["citext", "citext", ["Ab", "aB", "c"], ["referred Ab of addresses", "lead"]],
    ["text", "text", ["Ab", "Ab", "aB"], ["referred Ab of addresses", "lead"]],
  ])("a key of the type %s is equal where PostgreSQL says so", async ([type, ours, [key, own, other], reasons]) => {
    const { shop, audit } = await begin(
      `create extension citext; create table addresses (id ${type} primary key, street text);
       create table customers (id int primary key, home ${ours} references addresses);
       insert into addresses values ('${key}', 'own street'), ('${other}', 'other street');
       insert into customers values (7, '${own}'), (8, '${other}')`,
      BOTH,
    );
    await shop.app.query(GONE);
    expect(await named(audit, { dryRun: true }, "7")).toEqual(reasons);
    await audit.hold("case", { person: "7", kind: "customers" });
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["own street"]);
  });

  test("erase and holds go on from a card to its address, and a hold keeps the notes on that", async () => {
    const { shop, audit } = await begin(
      `create table addresses (id int primary key, street text); create table notes (about int references addresses, text text);
       create table cards (id int primary key, bills int references addresses);
       create table customers (id int primary key, card int references cards); create table staff (id int primary key, home int references addresses);
       insert into addresses values (5, 'own street'), (6, 'other street'); insert into notes values (5, 'noted street'), (6, 'far street');
       insert into cards values (3, 5), (4, 6); insert into customers values (1, 3), (2, 4); insert into staff values (9, 5)`,
      { ...BOTH, cards: { person: "id" }, notes: { person: "about" }, staff: { person: "id" } },
    );
    await shop.app.query("delete from customers; delete from notes; update addresses set street = null");
    expect(await named(audit, { dryRun: true })).toEqual(["referred 5 of addresses", "lead", "live-row 3 of cards"]);
    expect((await erased(audit, "1")).left[0].advice).toContain("Rows of public.notes, public.staff refer there too");
    await audit.hold("case", { person: "1", kind: "customers" });
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["own street", "noted street"]);
  });

  test("a chain of rows is in doubt beyond its eighth, and a hold keeps all of it", async () => {
    const { shop, audit } = await begin(
      `create table addresses (id int primary key, street text, former int references addresses);
       create table customers (id int primary key, home int references addresses);
       insert into addresses select n, 'no' || n || ' street', nullif(n + 1, 23) from generate_series(11, 22) as n;
       insert into customers values (1, 11)`,
      BOTH,
    );
    expect(await named(audit, { dryRun: true })).toContain("referred 18 of addresses");
    await audit.hold("case", { person: "1", kind: "customers" });
    await shop.app.query(GONE);
    expect(await streetsAfterExpiry(shop, audit)).toHaveLength(12);
  });

  test("a hold keeps the rows to which a table without a person can refer", async () => {
    const { shop, audit } = await begin(
      `create table customers (id int primary key); create table orders (id int primary key, buyer int references customers);
       create table addresses (id int primary key, street text); create table parcels (part_of int references orders, goes_to int references addresses);
       insert into customers values (1); insert into orders values (3, 1); insert into addresses values (5, 'own street'); insert into parcels values (3, 5)`,
      { ...BOTH, orders: { person: "buyer" }, parcels: {} },
    );
    await audit.hold("case", { person: "1", kind: "customers" });
    await shop.app.query("delete from parcels; delete from addresses");
    expect(await streetsAfterExpiry(shop, audit)).toEqual(["own street"]);
  });

  test("in a table of addresses that have a customer, erase names one that has had none", async () => {
    const { shop, audit } = await begin(
      `create table customers (id int primary key); create table addresses (id int primary key, of int references customers);
       create table orders (buyer int references customers, goes_to int references addresses); insert into customers values (1), (2);
       insert into addresses values (4, 1), (5, null), (6, 2); insert into orders values (1, 4), (1, 5), (1, 6)`,
      { orders: { person: "buyer" }, addresses: { person: "of" } },
    );
    await shop.app.query("delete from orders; delete from addresses");
    expect(await named(audit)).toEqual(["referred 5", "lead"]);
  });

  test("the rows that a setting gives to a seller are not the buyer's", async () => {
    const { shop, audit } = await begin(
      `create table sellers (id int primary key); create table goods (id int primary key, seller int references sellers);
       create table customers (id int primary key, likes int references goods);
       insert into sellers values (7); insert into goods values (8, 7); insert into customers values (1, 8), (2, null)`,
      { customers: { person: "id" }, goods: { person: "seller" } },
    );
    await shop.app.query("delete from customers; delete from goods");
    expect(await named(audit, { dryRun: true })).not.toContainEqual(expect.stringMatching(/referred|-row/));
    await audit.hold("case", { person: "1", kind: "customers" });
    expect(await erased(audit, "7", { kind: "sellers" })).toMatchObject({ erased: 2 });
  });
});
