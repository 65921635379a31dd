/** The usual ways from whole numbers to UUIDs. Holds and erasures must follow the person. */
import { describe, expect, test } from "vitest";
import { combine, leftBy, streetsIn, tables } from "./guests.js";
import { useServer } from "./server.js";

const uuid = (sql) => `lpad(${sql}::text, 32, '0')::uuid`;
const KEYS = { old: "17", new: "00000000-0000-0000-0000-000000000017" };
const UNLINK = "alter table orders drop constraint orders_customer_fkey";
const LINK = "alter table orders add foreign key (customer) references customers on delete cascade";
const RETYPE = `alter table orders alter customer type uuid using ${uuid("customer")}; ${LINK}`;
const IN_PLACE = `${UNLINK}; alter table customers alter id type uuid using ${uuid("id")}; ${RETYPE}`;
const BACKFILL = `alter table orders add next uuid; update orders set next = ${uuid("customer")}`;
const SWAP = `alter table orders drop customer; alter table orders rename next to customer;
  alter table customers drop id; alter table customers rename next to id; alter table customers add primary key (id); ${LINK}`;
const ADD = `alter table customers add next uuid; alter table customers alter next type uuid using ${uuid("id")}`;
const copy = (home) => `${UNLINK}; create table copy (home text, id uuid primary key);
  insert into copy select ${home}, ${uuid("id")} from customers`;
const RENAME = `alter table copy rename to customers; ${RETYPE}`;
/** The log compares the tables between two steps. */
const MIGRATIONS = {
  "a new type": [IN_PLACE],
  "a new column": [`${ADD}; ${BACKFILL}; ${SWAP}`],
  "a new column in steps": [ADD, BACKFILL, SWAP],
  "a filled column": [
    `alter table customers add next uuid; update customers set next = ${uuid("id")}; ${BACKFILL}`,
    SWAP,
  ],
  "a new table": [`${copy("home")}; drop table customers; ${RENAME}`],
  "a new table that is filled later": [
    `${UNLINK}; alter table customers rename to old; create table customers (id uuid primary key, home text)`,
    `insert into customers select ${uuid("id")}, home from old; drop table old; ${RETYPE}`,
  ],
  "a new table with other values": [`${copy("home || '.'")}; drop table customers; ${RENAME}`],
};
const DELETE = "delete from customers where home ~ 'Elm'";
const UPDATE = "update customers set home = home || '!'; update orders set street = street || '!'";

describe("a person with a new key", () => {
  const { newDatabase, exported } = useServer();

  async function migrated(steps) {
    const shop = await newDatabase(`create table customers (id int primary key, home text);
      create table orders (id int primary key, customer int references customers, street text);
      insert into customers values (17, 'Elm Street'), (18, 'Ash Street'); insert into orders select id, * from customers`);
    // The catalog proves no kind for a key that two tables have had at the same time.
    const stated = steps[0].includes("rename to old") && {
      customers: { person: "id", kind: "customers" },
      orders: { person: "customer", kind: "customers" },
    };
    const audit = await shop.open({ tables: stated || tables });
    for (const step of steps) {
      await audit.baseline();
      await shop.app.query(step);
    }
    const count = async () =>
      (await shop.owner.query("select from sealane_audit.events as e where e::text ~ 'Elm'")).rowCount;
    const expire = async () => audit.expire({ before: new Date((await exported(audit)).facts.until) });
    return { ...shop, audit, count, expire };
  }

  describe.each(
    combine({
      migration: Object.keys(MIGRATIONS),
      write: ["", UPDATE, DELETE, `${UPDATE}; ${DELETE}`],
      key: ["old", "new"],
    }),
  )("by $migration, under the $key key ($write)", ({ migration, write, key }) => {
    const [one, other] = [KEYS[key], KEYS[key === "old" ? "new" : "old"]];
    const steps = [...MIGRATIONS[migration].slice(0, -1), `${MIGRATIONS[migration].at(-1)}; ${write}`, DELETE];

    test("stays on hold", async () => {
      const { audit, count, expire } = await migrated(steps);
      await audit.hold("case", { person: one, kind: "customers" });
      const events = await count();
      await expect(audit.erase(other, { kind: "customers" })).rejects.toMatchObject({ code: "held" });
      await expire();
      expect(await count()).toBe(events);
    });

    test("is erased only with both keys", async () => {
      const { audit, owner } = await migrated(steps);
      for (const _ of [1, 2])
        await expect(audit.erase(one, { kind: "customers" })).rejects.toMatchObject({ code: "incomplete" });
      await leftBy(audit, { keep: ["new-key", "disputed"] }, other);
      const left = await leftBy(audit, { keep: ["new-key"] }, one);
      expect([left.filter((why) => why !== "kept"), await streetsIn(owner)]).toEqual([[], ["Ash"]]);
    });
  });

  test("is followed through an update of a key for which the catalog proves no kind", async () => {
    const { audit } = await migrated([
      `${UNLINK}; alter table customers rename to old; create table customers (like old including all)`,
      "insert into customers table old; drop table old",
      `update customers set id = id + 100; ${DELETE}`,
    ]);
    expect(await leftBy(audit)).toContain("new-key");
  });

  test("can be put on hold before the comparison", async () => {
    const { audit } = await migrated([IN_PLACE]);
    await audit.hold("case", { person: KEYS.new, kind: "customers" });
    await expect(audit.erase(KEYS.old, { kind: "customers" })).rejects.toMatchObject({ code: "held" });
  });

  test("loses no event while a gap keeps the log from comparing", async () => {
    const { audit, app, owner, count, expire } = await migrated([UPDATE]);
    await owner.query(`set session_replication_role = replica; drop event trigger if exists sealane_audit;
      alter table customers disable trigger user; update customers set id = id + 100;
      update orders set customer = customer + 100; reset session_replication_role`);
    await audit.baseline();
    await app.query(`delete from orders; ${DELETE}`);
    const events = await count();
    expect(await leftBy(audit, {}, "117")).toContain("unsettled");
    await audit.hold("case", { person: "117", kind: "customers" });
    await expire();
    expect(await count()).toBe(events);
  });
});
