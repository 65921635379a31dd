/**
 * Combines migrations that change the person of a row with those that change its tag or its values.
 * An erasure may report success only if the log no longer has the address of that row.
 */
import { describe, expect, test } from "vitest";
import { ALL, combine, leftBy, streetsIn, tables } from "./guests.js";
import { useServer } from "./server.js";

const columns = (key) => `(id int ${key}, customer int references customers on delete set null, street text)`;
const rewrite = (id) => (person, street) =>
  `alter table orders alter customer type bigint using ${person}, alter street type text using ${street}, ${id}`;
const fill = (to, from, person, street) => `insert into ${to} select id, ${person}, ${street} from ${from}`;
const SWAP = `alter table orders drop constraint orders_customer_fkey; alter table orders drop customer;
  alter table orders rename next to customer; alter table orders add foreign key (customer) references customers`;
const MIGRATIONS = {
  "the same keys": rewrite("alter id type bigint"),
  "a new type of key": rewrite("alter id type text"),
  "shifted keys": rewrite("alter id type int using id + 1"),
  "rotated keys": rewrite("alter id type int using id % 4 + 1"),
  "a dropped key": rewrite("drop id"),
  "a column that is filled": (person, street) =>
    `alter table orders add next bigint; update orders set next = ${person}, street = ${street}; ${SWAP}`,
  "a column that is rewritten": (person, street) => `alter table orders add next bigint;
    alter table orders alter next type bigint using ${person}, alter street type text using ${street}; ${SWAP}`,
  "a renamed copy": (person, street, key) => `create table copy ${columns(key)};
    ${fill("copy", "orders", person, street)}; drop table orders; alter table copy rename to orders`,
  "a copy beside the old table": (person, street, key) => `create table copy ${columns(key)};
    ${fill("copy", "orders", person, street)}; alter table orders rename to old; alter table copy rename to orders`,
  "a new table that is filled": (person, street, key) => `alter table orders rename to old;
    create table orders ${columns(key)}; ${fill("orders", "old", person, street)}; drop table old`,
};
const CLAIMED = "case when street ~ 'Oak' then 17 else customer end";
const DISOWNED = "case when street !~ 'Elm' then customer end";
const CHANGES = {
  "loses a row": { person: DISOWNED },
  "gets a row": { person: CLAIMED, hasOak: true },
  "loses one and gets one": { person: `case when street !~ 'Elm' then ${CLAIMED} end`, hasOak: true },
  "has lost a row before": { before: `update orders set customer = ${DISOWNED}` },
  "gets a row later": { after: `update orders set customer = ${CLAIMED}`, hasOak: true },
  "keeps its rows": {},
};
const WRITES = ["", "update orders set street = street || '!'", "delete from orders"];

describe("an erasure after a migration", () => {
  const { newDatabase } = useServer();

  test.each(
    combine({
      migration: Object.keys(MIGRATIONS),
      change: Object.keys(CHANGES),
      write: WRITES,
      street: ["street", "street || '.'"],
      key: ["primary key", ""],
    }).filter(({ change, write }) => !(CHANGES[change].after && write.startsWith("delete"))),
  )("with $migration, if the person $change ($street, $key, $write)", async (each) => {
    const { person = "customer", before = "", after = "", hasOak } = CHANGES[each.change];
    const { open, app, owner } = await newDatabase(`
      create table customers (id int primary key); insert into customers values (17), (18);
      create table orders ${columns(each.key)}; insert into orders
      values (1, 17, 'Elm Street'), (2, 18, 'Ash Street'), (3, null, 'Oak Street'), (4, 18, 'Fir Street')`);
    const audit = await open({ tables });
    await audit.baseline();
    await app.query(`${before}; ${MIGRATIONS[each.migration](person, each.street, each.key)}; ${each.write}`);
    await audit.baseline();
    await app.query(`${after}; delete from orders; ${each.migration.includes("beside") ? "delete from old" : ""}`);

    const options = { ...ALL, keep: ["new-key"] };
    await leftBy(audit, options);
    const left = (await leftBy(audit, options)).filter((why) => why !== "kept" && why !== "mention");
    const streets = await streetsIn(owner);
    expect(streets).toEqual(expect.arrayContaining(["Ash", "Fir", ...(hasOak ? [] : ["Oak"])]));
    if (streets.includes("Elm") || (hasOak && streets.includes("Oak"))) expect(left).toContain("lost-link");
    // Without a key, a backfill gives each row three new tags before the comparison.
    const isRetagged =
      /shifted|rotated/.test(each.migration) || (!each.key && each.migration.includes("column that is filled"));
    const isPlain = each.street === "street" && !isRetagged;
    if (each.change === "keeps its rows" && isPlain) expect(left).toEqual([]);
  });
});
