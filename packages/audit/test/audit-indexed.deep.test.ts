/** What `erase`, holds and `history` read, and what the index keeps. */
import { describe, expect, test } from "vitest";
import { eventsSql } from "../src/events/search.js";
import { erased } from "./reports.js";
import { useServer } from "./server.js";
import { expectExactIndex, listOf } from "./terms.js";

const SHOP = `create table countries (id int primary key, name text); insert into countries values (1, 'old');
  create table staff (id int primary key);
  create table customers (id int primary key, country int references countries, name text);
  create table invoices (id int primary key, customer int references customers on delete cascade, agent int);
  create index on invoices (customer)`;
const tables = {
  countries: {},
  staff: { person: "id" },
  customers: { person: "id" },
  invoices: { person: "customer" },
};

/** Each customer gets four events. */
const customersSql = (first: number, last: number) => `
  insert into customers select n, 1, 'name ' || n from generate_series(${first}, ${last}) as n;
  insert into invoices select 3 * n + k, n, n + 1 from generate_series(0, 2) as k, generate_series(${first}, ${last}) as n`;

async function buffersOf(app, owner): Promise<number> {
  for (const each of [app, owner]) await each.query("select pg_stat_force_next_flush()");
  const { rows } = await owner.query(`select sum(pg_stat_get_blocks_fetched(oid))::int as count from pg_class
    where relnamespace::regnamespace::text in ('sealane_audit', 'public')`);
  return rows[0].count;
}

describe("the index of the events", () => {
  const { newDatabase } = useServer();

  test("a job for one person or row reads about as much in a log that is eight times as long", async () => {
    const shop = await newDatabase(SHOP);
    const { app, owner } = shop;
    const audit = await shop.open({ tables, database: owner });
    await owner.query("alter system set autovacuum = off");
    await owner.query("select pg_reload_conf()");
    await audit.baseline();
    await app.query("update countries set name = 'new'");
    const buffers = () => buffersOf(app, owner);
    async function costs(first: number, last: number, id: number) {
      await app.query(`${customersSql(first, last)}; delete from customers where id = ${id}`);
      await audit.flush();
      const jobs = {
        history: async () => expect(await listOf(audit.history("invoices", 3 * id))).toHaveLength(2),
        hold: () => audit.hold("case", { person: `${id + 1}` }),
        erase: async () =>
          expect(await erased(audit, `${id}`)).toMatchObject({ erased: 8, left: [{ why: "shared-row" }] }),
        tablesWith: async () => expect(await audit.tablesWith(`${id}`)).toEqual([]),
      };
      const counts = {};
      for (const [name, job] of Object.entries(jobs)) {
        const before = await buffers();
        await job();
        counts[name] = (await buffers()) - before;
      }
      await audit.release("case");
      return counts;
    }
    // Each length lies just beyond a step of the relay.
    const [few, many] = [await costs(1, 1_024, 1_011), await costs(1_025, 8_190, 5_011)];
    for (const name of Object.keys(few)) expect(many[name], name).toBeLessThan(1.5 * few[name]);
    await expectExactIndex(shop);

    // The index is asked once for a tag that many events give.
    await owner.query("set search_path = sealane_audit");
    const seen = [await buffers()];
    for (const times of [1, 5_000]) {
      await owner.query(`select from ${eventsSql({ tags: `array_fill(md5(''), '{${times}}')` })} as e`);
      seen.push(await buffers());
    }
    expect(seen[2] - seen[1]).toBeLessThan(seen[1] - seen[0] + 1_000);
  });

  test("erase finds indexed events by a later person, and those of a late commit", async () => {
    const shop = await newDatabase(SHOP);
    const audit = await shop.open({ tables: { ...tables, invoices: {} } });
    await shop.app.query(customersSql(1, 9));
    const late = await shop.session();
    await late.query("begin; insert into invoices values (99, null, 5)");
    // Each hold adds a part, so that some are merged.
    for (let n = 0; n < 13; n++) await audit.hold(`case ${n}`, { person: "9" }).then(() => audit.release(`case ${n}`));
    await late.query("commit");
    await shop.open({ tables: { invoices: { person: "agent", kind: "agents" } } });
    expect(await erased(audit, "5", { kind: "agents" })).toMatchObject({ erased: 4 });
    expect(await listOf(audit.history("invoices", 99))).toMatchObject([{ hasContent: false }]);
    await expectExactIndex(shop);
  });

  test("a relay builds it, and can neither change it nor let a writer read it", async () => {
    const shop = await newDatabase(SHOP);
    await shop.owner.query("alter default privileges grant all on tables to app");
    await shop.open({ tables, writers: ["app"], relays: ["clerk"] });
    await shop.app.query(customersSql(1, 1_024));
    const relay = await shop.open({}, "clerk");
    await relay.flush();
    const clerk = await shop.session("clerk");
    expect((await clerk.query("select last from sealane_audit.index_parts")).rows).toEqual([{ last: "4096" }]);
    expect(await listOf(relay.history("customers", 7))).toHaveLength(1);
    await expect(clerk.query("delete from sealane_audit.index_terms")).rejects.toThrow("permission denied");
    for (const sql of ["table sealane_audit.index_terms", "select sealane_audit.index_step(null)"])
      await expect(shop.app.query(sql)).rejects.toThrow("permission denied");
  });

  test("tablesWith takes any text for a person", async () => {
    const shop = await newDatabase(`${SHOP}; ${customersSql(1, 1)}`);
    const audit = await shop.open({ tables });
    for (const text of ["01", "x", "", "9".repeat(30)]) expect(await audit.tablesWith(text)).toEqual([]);
    expect(await audit.tablesWith("1")).toHaveLength(2);
  });
});
