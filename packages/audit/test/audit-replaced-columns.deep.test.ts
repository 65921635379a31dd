/** Migrations that drop the `person` column, and give its name to a new one. */
import { describe, expect, test } from "vitest";
import { ALL, leftBy, streetsIn, tables } from "./guests.js";
import { erased } from "./reports.js";
import { useServer } from "./server.js";

const UNLINK = "alter table orders drop constraint orders_customer_fkey";
const link = (table = "customers") => `alter table orders add foreign key (customer) references ${table}`;
const SWAP = "alter table orders drop customer; alter table orders rename next to customer";
const RECREATE = "alter table orders drop customer, add customer bigint";
const NEW_KEY = `alter table customers add next bigint; update customers set next = id;
  create unique index next_key on customers (next)`;
const USE_KEY = `alter table customers drop constraint customers_pkey cascade;
  alter table customers add primary key using index next_key`;
const RENAME = "alter table customers rename next to id";
const BACKFILL = "alter table orders add next bigint references customers; update orders set next = customer";
/** The application then writes only the new column. */
const KEEP_OLD = `${BACKFILL}; alter table orders rename customer to old; alter table orders rename next to customer;
  insert into orders (id, customer, street) values (19, 17, 'Fir Street'); delete from orders where id = 19`;
const DELETE = "delete from orders where street !~ 'Ash'; delete from customers where home !~ 'Ash'";

describe.concurrent("a replaced person column", () => {
  const { newDatabase, exported } = useServer(true);

  async function migrated(sql, settings = tables) {
    const shop = await newDatabase(`create table customers (id int primary key, home text, number int unique);
      create table orders (id int primary key, customer int references customers, street text);
      insert into customers values (17, 'Elm Street', 18), (18, 'Ash Street', 17);
      insert into orders select id, id, home from customers`);
    const audit = await shop.open({ tables: settings });
    await audit.baseline();
    await shop.app.query(sql);
    return { ...shop, audit };
  }

  test.each([
    ["it is dropped and added", `${RECREATE}; ${link()}`],
    ["its foreign key is dropped first", `${UNLINK}; ${RECREATE}; ${link()}`],
    ["both are omitted", `${RECREATE}; ${link()}`, { ...tables, orders: { person: "customer", omit: ["customer"] } }],
    [
      "a backfill misses a row",
      `alter table orders add next bigint; update orders set next = customer where id = 18;
       update orders set street = street || '!'; ${SWAP}; ${link()}`,
    ],
  ])("leaves a row without a person if %s", async (_, sql, settings) => {
    const { audit, app, owner } = await migrated(sql, settings);
    expect(await leftBy(audit)).toEqual(["undeleted", "lead"]);
    await app.query(`update orders set street = 'Fir Street' where id = 17; ${DELETE}`);
    await audit.hold("case", { person: "17", kind: "customers" });
    const onReport = ({ tables }) => expect(tables.map(({ table }) => table)).not.toContain("public.orders");
    await audit.hold("other", { person: "18", kind: "customers" });
    await audit.expire({ before: new Date((await exported(audit)).facts.until), dryRun: true, onReport });
    for (const name of ["case", "other"]) await audit.release(name);
    expect(await leftBy(audit)).toEqual(["ownerless"]);
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Ash"]]);
  });

  test.each([
    ["a key", `${NEW_KEY}; ${USE_KEY}; alter table customers drop id; ${RENAME}; ${link()}`],
    [
      "a key that is renamed first",
      `${NEW_KEY}; alter table customers rename id to old; ${RENAME}; ${USE_KEY};
       alter table customers drop old; ${link()}`,
      { ...tables, orders: { person: "customer", kind: "customers" } },
    ],
    [
      "a foreign key",
      `alter table orders add next bigint; update orders set next = customer; ${UNLINK}; ${SWAP}; ${link()}`,
    ],
  ])("keeps the persons of %s, although its constraint was dropped before it", async (_, sql, settings) => {
    const { audit, app, owner } = await migrated(sql, settings);
    await app.query(`insert into customers (id, home) values (19, 'Fir Street');
      insert into orders (id, customer, street) values (19, 19, 'Fir Street'); ${DELETE}`);
    await audit.hold("case", { person: "18", kind: "customers" });
    expect([await leftBy(audit, {}, "19"), await streetsIn(owner)]).toEqual([[], ["Ash", "Elm"]]);
    expect([await leftBy(audit), await streetsIn(owner)]).toEqual([[], ["Ash"]]);
  });

  test.each([
    ["another table", "create table accounts (id int primary key); insert into accounts values (17), (18)", "accounts"],
    ["another key", "", "customers (number)", "customers.number"],
  ])("does not pass its persons on to a column that refers to %s", async (_, sql, target, kind = target) => {
    const { audit, owner } = await migrated(`${sql}; ${UNLINK}; ${RECREATE}; ${link(target)};
      insert into orders (id, customer, street) values (19, 17, 'Fir Street'); delete from orders where id = 19`);
    await leftBy(audit, { kind, withoutKind: "keep" });
    const { rows } = await owner.query("select from sealane_audit.events where after[3] ~ 'Elm'");
    expect([rows.length, await streetsIn(owner)]).toEqual([1, ["Ash", "Elm"]]);
  });

  test.each([
    ["the new column is set", { person: "customer" }, "", [], ["Ash"]],
    ["the old column is set", { person: "old" }, "", ["disputed"], ["Ash", "Fir"]],
    ["the old column is dropped", {}, "alter table orders drop old", [], ["Ash"]],
    ["the table is dropped", undefined, "drop table orders", ["disputed"], ["Ash", "Fir"]],
  ])("that stays under another name stops erasures until %s", async (_, orders, sql, left, streets) => {
    const { audit, app, owner, open } = await migrated(KEEP_OLD);
    await app.query(DELETE);
    expect(await erased(audit, "17", { kind: "customers" })).toEqual({
      code: "ambiguous",
      message: expect.stringMatching(/"old" of public.orders .* "customer"/),
    });
    await audit.hold("case", { person: "17", kind: "customers" });
    const onReport = ({ tables }) => expect(tables.map(({ table }) => table)).not.toContain("public.orders");
    await audit.expire({ before: new Date((await exported(audit)).facts.until), dryRun: true, onReport });
    await audit.release("case");
    await app.query(sql);
    if (orders) await open({ tables: { orders } });
    expect([await leftBy(audit), await streetsIn(owner)]).toEqual([left, streets]);
  });

  test("is suspected in a new foreign key to the same persons, if the old column is empty", async () => {
    const { audit, owner, open } = await migrated(`${BACKFILL};
      insert into orders (id, next, street) values (19, 17, 'Fir Street'); ${DELETE}`);
    await audit.hold("case", { person: "17", kind: "customers" });
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    await audit.release("case");
    expect([await leftBy(audit), await streetsIn(owner)]).toEqual([["disputed"], ["Ash", "Fir"]]);
    await open({ tables: { orders: { person: "next" } } });
    expect([await leftBy(audit), await streetsIn(owner)]).toEqual([[], ["Ash"]]);
  });

  test("says whose a row is, although the old column has kept an earlier person", async () => {
    const { audit, owner } = await migrated(`${KEEP_OLD}; update orders set customer = 18 where id = 17;
      update orders set street = 'Oak Street' where id = 17; alter table orders drop old; ${DELETE}`);
    await leftBy(audit, { keep: ["disputed"] });
    expect(await streetsIn(owner)).toContain("Oak");
    await leftBy(audit, {}, "18");
    expect(await streetsIn(owner)).not.toContain("Oak");
  });

  test("can leave an event that has the person only in the dropped column", async () => {
    const { audit, app, open } = await migrated(BACKFILL);
    await open({ tables: { orders: { person: "next" } } });
    await app.query(`insert into orders values (19, 17, 'Fir Street'); ${DELETE}; alter table orders drop customer`);
    expect([await leftBy(audit), await leftBy(audit, { keep: ["disputed"] })]).toEqual([["disputed"], ["kept"]]);
  });

  test.each([link("accounts"), ""])("gives no earlier event the kind of its new target (%s)", async (sql) => {
    const { audit, app, owner, open } = await migrated(`create table accounts (id int primary key);
      insert into accounts values (17), (18); ${UNLINK}; update orders set customer = 35 - customer; ${sql}`);
    await open({ tables: { accounts: { person: "id" }, orders: { kind: "accounts" } } });
    await app.query("insert into orders values (19, 18, 'Fir Street'); delete from orders where id = 19");
    for (const kind of ["accounts", "customers"])
      expect(await erased(audit, "18", { kind })).toEqual({
        code: "ambiguous",
        message: expect.stringMatching(/public.orders .* "customers"/),
      });
    expect(await leftBy(audit, { kind: "accounts", withoutKind: "keep" }, "18")).toEqual(["kept", "other-kind"]);
    const { rows } = await owner.query("select from sealane_audit.events where what = 'baseline' and after[3] ~ 'Ash'");
    expect([rows.length, await streetsIn(owner)]).toEqual([1, ["Ash", "Elm"]]);
  });

  test("loses a stated kind if its foreign key moves to other persons", async () => {
    const stated = { person: "customer", kind: "customers" };
    const { audit, open } = await migrated(
      `create table accounts (id int primary key); insert into accounts values (17), (18); ${UNLINK}; ${link("accounts")}`,
      { ...tables, orders: stated },
    );
    const options = { kind: "customers", dryRun: true };
    expect((await erased(audit, "17", options)).message).toMatch(/public.orders names. Set "kind"/);
    await open({ tables: { accounts: { person: "id", kind: "customers" } } });
    expect(await erased(audit, "17", options)).toMatchObject({ isComplete: true, erased: 3 });
  });

  test("still leads to a key that the person has had before it", async () => {
    const { audit } = await migrated(`delete from orders; update customers set id = 7 where id = 17;
      ${NEW_KEY}; ${USE_KEY}; alter table customers drop id; ${RENAME}; ${link()}; ${DELETE}`);
    expect(await leftBy(audit, {}, "7")).toContain("other-value");
  });
});
