/**
 * Draws schemas, and what happens to them. There are three peoples with the same ids. Each row of a
 * drawn table names two persons, in the columns `a` and `b`. A text beside each says who that
 * really is, such as `<a north.customers 2>`, so a test needs neither the catalog nor the log. The
 * text stays when that person gets another key. It is `<a was north.customers 2>` while the column
 * is null.
 */
import * as fc from "fast-check";
import { some, step } from "./lives.js";

export const PEOPLES = ["north.customers", "south.customers", "public.staff"];
export const IDS = [1, 2];
const TABLES = ["north.orders", "south.orders", "public.payments"];
/** How a column refers to its people. The catalog proves the first four. */
const LINKS = ["direct", "partitions", "through", "composite", "one-partition", "none"];

const people = fc.constantFrom(...PEOPLES);
const id = fc.constantFrom(...IDS);
const table = fc.constantFrom(...TABLES);
const column = fc.record({ people, link: fc.constantFrom(...LINKS) });
const setting = fc.record({ person: fc.constantFrom("a", "a", "b", null), isStated: fc.boolean() });

const write = step("write", { table, row: fc.nat(3), a: id, b: id, isDeleted: fc.boolean() });
/** Each of these happens to all rows of a table, so that it seldom happens to none. */
const change = fc.oneof(
  { weight: 3, arbitrary: step("orphan", { table, column: fc.constantFrom("a", "a", "b"), id }) },
  { weight: 2, arbitrary: step("move", { table }) },
  { weight: 2, arbitrary: step("rekey", { people, id }) },
);
const erase = step("erase", {
  people,
  id,
  naming: fc.constantFrom("full", "full", "full", "short", "none"),
  withoutPerson: fc.constantFrom(undefined, undefined, "erase", "keep"),
});
const name = fc.constantFrom("case 1", "case 2");
const decision = fc.oneof(
  { weight: 3, arbitrary: step("set", { table, setting }) },
  { weight: 2, arbitrary: step("hold", { name, people, id }) },
  step("hold", { name, table }),
  step("release", { name }),
  step("record", { people, id }),
);
const any = fc.oneof(
  { weight: 4, arbitrary: write },
  { weight: 3, arbitrary: decision },
  { weight: 2, arbitrary: erase },
);
const rarely = (action: string) => fc.constantFrom([], [], [{ action }]);

export const lives = fc.record({
  tables: fc.tuple(...TABLES.map((name) => fc.record({ name: fc.constant(name), a: column, b: column, setting }))),
  watchesPeoples: fc.constantFrom(true, true, false),
  hasNicknames: fc.boolean(),
  steps: fc
    .tuple(
      some(write, 4, 8),
      some(change, 0, 3),
      some(any, 2, 6),
      some(change, 0, 2),
      fc.constant({ action: "dump" }),
      some(fc.oneof(decision, any), 1, 4),
      rarely("expire"),
      fc.constantFrom([], [{ action: "restore" }], [{ action: "restore" }]),
      some(any, 0, 3),
      rarely("restore"),
      some(erase, 2, 3),
      rarely("expire"),
    )
    .map((parts) => parts.flat()),
});

export function isProven({ link }): boolean {
  return LINKS.indexOf(link) < 4;
}

export function markOf(column: string, people: string, id: number): string {
  return `<${column} ${people} ${id}>`;
}

export function schemaOf(tables): string {
  const cascade = "on update cascade";
  const peoples = PEOPLES.map(
    (name) => `create table ${name} (id int primary key, mark text);
      create table ${name}_profiles (owner int primary key references ${name} ${cascade});
      create table ${name}_cards (shop int, holder int references ${name}_profiles ${cascade}, primary key (shop, holder));
      insert into ${name} values ${IDS.map((id) => `(${id}, '${markOf("id", name, id)}')`)};
      insert into ${name}_profiles select id from ${name}; insert into ${name}_cards select 0, id from ${name}`,
  );
  const drawn = tables.flatMap(({ name, a, b }) => {
    const isParted = [a, b].some(({ link }) => link.includes("partition"));
    const keys = Object.entries({ a, b }).flatMap(([own, { link, people }]) => {
      const key = (on: string, columns: string, to: string) =>
        `alter table ${on} add foreign key (${columns}) references ${to} ${cascade}`;
      return {
        direct: [key(name, own, people)],
        partitions: [key(`${name}_low`, own, people), key(`${name}_high`, own, `${people}_profiles`)],
        through: [key(name, own, `${people}_profiles`)],
        composite: [key(name, `shop, ${own}`, `${people}_cards`)],
        "one-partition": [key(`${name}_low`, own, people)],
        none: [],
      }[link];
    });
    const parts = `partition by range (id); create table ${name}_low partition of ${name} for values from (0) to (2);
      create table ${name}_high partition of ${name} default`;
    return [
      `create table ${name} (id int primary key, shop int default 0, a int, b int, mark text) ${isParted ? parts : ""}`,
      ...keys,
    ];
  });
  return ["create schema north", "create schema south", ...peoples, ...drawn].join(";\n");
}
