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
      "public.lands in-use 1",
      "public.shops in-use 2",
    ]);
    const open = async (options) => (await named(audit, options)).filter((each) => !each.startsWith("in-use"));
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
    expect(await named(audit)).toEqual(["in-use"]);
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

  test("the rows that a setting gives to a seller are not the buyer's", async () => {
    const { shop, audit } = await begin(
      `create table sellers (id int primary key); create table goods (id int primary key, seller int references sellers);
       create table customers (id int primary key, likes int references goods);
       insert into sellers values (7); insert into goods values (8, 7); insert into customers values (1, 8), (2, null)`,
      { customers: { person: "id" }, goods: { person: "seller" } },
    );
    await shop.app.query("delete from customers; delete from goods");
    expect(await named(audit, { dryRun: true })).not.toContainEqual(expect.stringMatching(/referred|in-use/));
    await audit.hold("case", { person: "1", kind: "customers" });
    expect(await erased(audit, "7", { kind: "sellers" })).toMatchObject({ erased: 2 });
  });
});
