/** Rows that get or lose their person without an event that shows both states. */
import { describe, expect, test } from "vitest";
import { ALL, leftBy, streetsIn, tables } from "./guests.js";
import { erased } from "./reports.js";
import { useServer } from "./server.js";
import { listOf } from "./terms.js";

const migrate = (sql) => `alter table orders alter customer type bigint using ${sql}`;
const rebuild = (sql) => `create table copy (like orders including all, foreign key (customer) references customers);
  insert into copy select id, ${sql}, street from orders; drop table orders; alter table copy rename to orders`;

describe.concurrent("a row without a person", () => {
  const { newDatabase, checked, exported, restored, dumpOf } = useServer(true);

  async function newShop(customer, key = "primary key") {
    const shop =
      await newDatabase(`create table customers (id int primary key); insert into customers values (17), (18);
      create table orders (id int ${key}, customer int references customers on delete set null, street text);
      insert into orders values (1, ${customer}, 'Elm Street'), (2, null, 'Oak Street')`);
    const audit = await shop.open({ tables });
    await audit.baseline();
    return { ...shop, audit };
  }

  test.each([
    [null, "case id when 1 then 17 end"],
    [17, "null"],
  ])("is held and erased, if a write hides that a migration has changed its person %s", async (first, then) => {
    const { audit, app, owner } = await newShop(first);
    await app.query(
      `${migrate(then)}; update orders set street = 'Ash Street' where id = 1; delete from orders where id = 1`,
    );
    expect(await leftBy(audit, { dryRun: true })).toEqual(["ownerless"]);
    await audit.hold("case", { person: "17", kind: "customers" });
    const before = new Date((await exported(audit)).facts.until);
    expect(await audit.expire({ before, dryRun: true })).toEqual({ held: 4, expired: 2 });
    await audit.release("case");
    expect(await leftBy(audit, ALL)).toEqual([]);
    expect(await streetsIn(owner)).toEqual(["Oak"]);
  });

  test("stays if it has been another person's in between", async () => {
    const { audit, app, owner } = await newShop(17);
    await app.query(
      `update orders set customer = 18, street = 'Ash Street' where id = 1; ${migrate("null")}; delete from orders`,
    );
    expect(await leftBy(audit)).toEqual([]);
    expect(await streetsIn(owner)).toEqual(["Ash", "Oak"]);
  });

  test.each([
    ["delete from customers", "delete from orders"],
    [migrate("null"), "truncate orders"],
    ["update orders set customer = null; update orders set id = id + 5", "drop table orders"],
  ])("keeps its link while its table has it (%s)", async (disown, remove) => {
    const { audit, app, owner } = await newShop(17);
    await app.query(disown);
    expect(await leftBy(audit, ALL)).toEqual(["undeleted"]);
    await app.query(remove);
    expect(await leftBy(audit, ALL)).toEqual([]);
    expect(await streetsIn(owner)).toEqual(["Oak"]);
  });

  const CLAIM = "update orders set customer = 17 where street = 'Elm Street'";
  const SIDES = [
    { first: 17, before: "update orders set customer = null", after: "" },
    { first: null, before: "", after: CLAIM },
  ];
  const RETAGGINGS = [
    "alter table orders alter id type text",
    "alter table orders alter id type bigint using id + 1",
    "alter table orders alter id type int using 3 - id",
    "alter table orders alter id type int using 3 - id; update orders set street = street",
    "alter table orders alter id type int using id + 5; insert into orders values (1, null, 'Oak Street')",
    "alter table orders drop id",
    rebuild("customer"),
  ];

  test.each(SIDES.flatMap((side) => RETAGGINGS.map((sql) => ({ ...side, sql }))))(
    "fails an erasure and widens a hold, if it began with $first and lost its tag to $sql",
    async ({ first, before, sql, after }) => {
      const { audit, app, owner } = await newShop(first);
      await app.query(`${before}; ${sql}`);
      await audit.baseline();
      await app.query(`${after}; delete from orders`);
      for (const _ of [1, 2]) expect(await leftBy(audit, ALL)).toContain("lost-link");
      await audit.hold("case", { person: "17", kind: "customers" });
      const onReport = ({ tables }) => expect(tables).toEqual([{ table: "public.customers", events: 1 }]);
      await audit.expire({ before: new Date((await exported(audit)).facts.until), dryRun: true, onReport });
      await audit.release("case");
      const others = async () =>
        (await owner.query("select from sealane_audit.events as e where e::text ~ 'Oak'")).rowCount;
      const count = await others();
      expect(new Set(await leftBy(audit, { ...ALL, keep: ["lost-link"] }))).toEqual(new Set(["kept"]));
      expect(await others()).toBe(count);
    },
  );

  test.each(SIDES)("is followed through a rewrite, and a key that it shares for a moment ($first)", async (side) => {
    const { audit, app, owner } = await newShop(side.first, "primary key deferrable");
    await app.query(`${side.before}; alter table orders add luck float default random()`);
    await audit.baseline();
    await app.query(`update orders set id = id + 1; ${side.after}; delete from orders`);
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Oak"]]);
    const erased = await owner.query("select from sealane_audit.events where depth = 3 and table_name ~ 'orders'");
    expect(erased.rowCount).toBe(5);
  });

  test("is followed through a time in which its partition was detached", async () => {
    const { audit, app, owner, open } = await newShop(null);
    await app.query(`create table parcels (like orders including all, foreign key (customer) references customers)
      partition by list (id); create table part partition of parcels default`);
    await open({ tables: { parcels: tables.orders } });
    await app.query("insert into parcels values (1, 17, 'Ash Street'); update parcels set customer = null");
    for (const change of ["detach partition part", "attach partition part default"]) {
      await audit.baseline();
      await app.query(`alter table parcels ${change}`);
    }
    await audit.baseline();
    await app.query("delete from parcels");
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Elm", "Oak"]]);
  });

  test("is not taken for a row without a key that was equal at another time", async () => {
    const { audit, app, owner } = await newShop(17, "");
    await app.query(`insert into orders values (1, null, 'Elm Street');
      update orders set street = 'Ash Street' where id = 1 and customer is null; delete from customers; delete from orders`);
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Ash", "Elm", "Oak"]]);
  });

  test.each([
    ["(1, null, 'Elm Street')", ["lost-link"], ["Ash", "Elm", "Oak"]],
    ["(1, 17, 'Elm Street')", [], ["Oak"]],
  ])("is followed among equal rows only if all are the person's (%s)", async (twin, left, streets) => {
    const { audit, app, owner } = await newShop(17, "");
    await app.query(`insert into orders values ${twin}; delete from customers;
      update orders set street = 'Ash Street' where id = 1; delete from orders`);
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([left, streets]);
  });

  test("is found if migrations hide both ends of that time", async () => {
    const { audit, app, owner } = await newShop(17);
    await app.query(`${migrate("null")}; update orders set street = 'Ash Street' where id = 1;
      ${migrate("case id when 1 then 17 end")}; delete from orders`);
    expect(await leftBy(audit)).toEqual(["ownerless"]);
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Oak"]]);
  });

  test.each([
    ["primary key", `${migrate("null")}, alter id type text`, ["lost-link"]],
    ["", migrate("null"), ["lost-link"]],
    ["primary key", "alter table orders alter id type text", []],
  ])("is named only if it has lost its person with its tag (%s, %s)", async (key, sql, left) => {
    const { audit, app } = await newShop(17, key);
    await app.query(sql);
    expect(await leftBy(audit, ALL)).toEqual(left);
  });

  test.each([
    `${migrate("null")}, alter id type text, alter street type text using street || '.'`,
    `${migrate("null")}, alter id type text; delete from orders`,
    rebuild("null"),
  ])("is held, and named before and after an expiry, if it is lost in %s", async (sql) => {
    const { audit, app, owner } = await newShop(17);
    const now = async () => new Date((await exported(audit)).facts.until);
    const earlier = await now();
    await app.query(sql);
    await audit.baseline();
    await audit.hold("case", { person: "17", kind: "customers" });
    const onReport = ({ tables }) => expect(tables).toEqual([{ table: "public.customers", events: 1 }]);
    await audit.expire({ before: await now(), dryRun: true, onReport });
    await audit.release("case");
    for (const before of [undefined, earlier, await now()]) {
      if (before) await audit.expire({ before });
      const left = (await streetsIn(owner)).includes("Elm") ? ["lost-link"] : [];
      expect([...new Set(await leftBy(audit, { ...ALL, dryRun: true }))]).toEqual(left);
    }
  });

  test.each(["alter table orders alter id type text", rebuild("customer")])(
    "is not lost between two calls, if it was the person's on both sides of %s",
    async (sql) => {
      const { audit, app, owner } = await newShop(null);
      await app.query(`${CLAIM}; ${sql}`);
      await audit.baseline();
      await app.query("delete from orders");
      expect(await leftBy(audit)).toEqual(["ownerless", "lead"]);
      expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Oak"]]);
    },
  );

  test("is named if it gets its person on the way into a table that has begun empty", async () => {
    const { audit, app } = await newShop(null);
    await app.query(`alter table orders rename to old;
      create table orders (like old including all, foreign key (customer) references customers)`);
    await audit.baseline();
    await app.query("insert into orders select id, 17, street from old; drop table old; delete from orders");
    expect(await leftBy(audit)).toEqual(["lost-link", "lost-link"]);
  });

  test("is named in each table that may have it after a rebuild", async () => {
    const { audit, app } = await newShop(17);
    await app.query(`delete from customers where id = 17; ${rebuild("customer").replace("drop table orders", "alter table orders rename to old")};
      drop table old`);
    await audit.baseline();
    await app.query("delete from orders");
    const { left } = await erased(audit, "17", { ...ALL, kind: "customers" });
    expect(left.map(({ why, table }) => `${why} ${table}`)).toEqual([
      "lost-link public.old",
      "lost-link public.orders",
    ]);
    const history = await listOf(audit.history("orders", 1));
    expect(history.map(({ text }) => JSON.parse(text).what)).toEqual(["baseline", "update", "baseline", "delete"]);
  });

  test("is not suspected after a comparison that has only removed rows", async () => {
    const { audit, app, owner, open } = await newShop(null);
    await app.query(`create table parcels (like orders including all, foreign key (customer) references customers)
      partition by list (id); create table part partition of parcels default;
      insert into parcels values (1, 17, 'Ash Street'), (2, null, 'Oak Street')`);
    await (await open({ tables: { parcels: tables.orders } })).baseline();
    await app.query("drop table part");
    expect([await leftBy(audit), await streetsIn(owner)]).toEqual([[], ["Elm", "Oak"]]);
  });

  test("is followed through new types that print its values in another way", async () => {
    const { audit, app, owner } = await newShop(17);
    await app.query(`alter table orders add price int, add zip int, add paid timestamp;
      update orders set customer = null, price = 5, zip = 8000, paid = now();
      alter table orders alter price type numeric(9, 2), alter zip type text, alter paid type timestamptz using paid at time zone 'UTC'`);
    await audit.baseline();
    await app.query("delete from orders");
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Oak"]]);
  });

  test("keeps its link until the gap is acknowledged in which it has lost its person", async () => {
    const { audit, app, owner } = await newShop(17);
    await owner.query(`set session_replication_role = replica; drop event trigger if exists sealane_audit;
      alter table orders disable trigger user; update orders set customer = null; reset session_replication_role`);
    expect([await leftBy(audit, ALL), await leftBy(audit, ALL, "18")]).toEqual([["unsettled", "lead"], []]);
    await audit.acknowledge(["gap"]);
    await app.query("delete from orders");
    expect([await leftBy(audit, ALL), await streetsIn(owner)]).toEqual([[], ["Oak"]]);
  });

  test("keeps its link while a lock prevents the comparison after a migration", async () => {
    const { audit, app, open } = await newShop(17);
    const impatient = await open({ tables, databaseTimeoutMs: 10_000 });
    await app.query(migrate("null"));
    await app.query("begin; lock orders");
    expect(await leftBy(impatient, ALL)).toEqual(["unsettled", "lead"]);
    await app.query("commit");
    expect(await leftBy(audit, ALL)).toEqual(["undeleted"]);
  });

  test("keeps only its last version, if the caller has made that anonymous", async () => {
    const { audit, app, owner } = await newShop(17);
    await app.query("delete from customers; update orders set street = 'No Street' where id = 1");
    expect(await leftBy(audit, { ...ALL, keep: ["undeleted"] })).toEqual(["kept"]);
    expect(await streetsIn(owner)).toEqual(["No", "Oak"]);
    expect(await checked(audit)).not.toHaveProperty("uncompared");
  });

  test.each([
    ["", ["lost-link"], ["Elm", "Oak"]],
    ["update orders set customer = 17 where id = 1", [], ["Oak"]],
  ])("is named or erased after a restore has brought it back (%s)", async (sql, left, streets) => {
    const { audit, app, name } = await newShop(null);
    const dump = await dumpOf(name);
    await app.query("update orders set customer = 17 where id = 1; delete from orders where id = 1");
    await leftBy(audit, ALL);
    const copy = await restored(dump);
    const again = await copy.open({ tables, restored: {} });
    await again.acknowledge(["gap"]);
    await copy.owner.query(`${sql}; delete from orders`);
    expect([await leftBy(again, ALL), await streetsIn(copy.owner)]).toEqual([left, streets]);
  });

  test("does not fail the erasure of others, while a lead shows whose it was", async () => {
    const { audit, app, open } = await newShop(null);
    await app.query("create table tickets (id int primary key); insert into tickets values (1)");
    await (await open({ tables: { tickets: {} } })).baseline();
    await app.query("alter table tickets add customer int references customers; update tickets set customer = 17");
    await open({ tables: { tickets: { person: "customer" } } });
    await app.query("delete from tickets");
    expect(await leftBy(audit)).toEqual(["unreadable", "lead"]);
    expect(await leftBy(audit, {}, "18")).toEqual([]);
  });
});
