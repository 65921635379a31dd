/**
 * Tells the story of a database in steps, for the tests of the frozen calls that take a person. The
 * rows have words such as "held street", which say what must become of their events.
 */
import { expect } from "vitest";
import type { Watched } from "../src/index.js";

export const SHOP = `create table customers (id int primary key, name text);
  create table orders (id int primary key, customer int references customers on delete set null, name text)`;
export const TABLES = { customers: { person: "id" }, orders: { person: "customer" } };
export const UNLINK = "alter table orders drop constraint orders_customer_fkey";
export const link = (table = "customers") => `alter table orders add foreign key (customer) references ${table}`;
export const migrate = (sql) => `alter table orders alter customer type bigint using ${sql}`;
export const rebuild = (
  sql,
) => `create table copy (like orders including all, foreign key (customer) references customers);
  insert into copy select id, ${sql}, name from orders; drop table orders; alter table copy rename to orders`;
export const BACKFILL = "alter table orders add next bigint references customers; update orders set next = customer";
export const KEEP_OLD = `${BACKFILL}; alter table orders rename customer to old; alter table orders rename next to customer`;
/** Each of these gives the orders other tags, without a trigger. */
export const RETAGGINGS = [
  "alter table orders alter id type text",
  "alter table orders alter id type bigint using id + 1",
  "alter table orders alter id type int using 3 - id",
  "alter table orders alter id type int using 3 - id; update orders set name = name",
  "alter table orders alter id type int using id + 5; insert into orders values (1, null, 'other guest')",
  "alter table orders drop id",
  rebuild("customer"),
];

/** The stories add these columns, and the log has them from their first value. */
const ADDED = ["next", "seller", "mail", "joined", "user_id", "buyer", "owner", "former"];

function revealing(tables: Record<string, Watched>): Record<string, Watched> {
  const reveal = (watched: Watched) => ADDED.filter((name) => !watched.omit?.includes(name));
  return Object.fromEntries(Object.entries(tables).map(([name, each]) => [name, { reveal: reveal(each), ...each }]));
}

/** A step is SQL, the settings of tables, or a function. The log compares the tables first. */
export async function told(server, [schema, ...steps]) {
  const shop = await server.newDatabase(schema);
  for (const step of steps) {
    await shop.audit?.baseline();
    if (typeof step === "string") await shop.app.query(step);
    else if (typeof step === "function") await step(shop, server);
    else shop.audit = await shop.open({ tables: shop.audit ? step : revealing(step) });
  }
  return shop;
}

/** The rows of each event that has this word. */
export async function eventsWith({ owner }, word: string): Promise<{ before: string; after: string }[]> {
  const sql = "select before::text, after::text from sealane_audit.events where concat(before, after) ~ $1 order by id";
  return (await owner.query(sql, [`${word} `])).rows;
}

export function refused(code: string, person: string, options = {}) {
  return ({ audit }) => expect(audit.erase(person, options)).rejects.toMatchObject({ code });
}
