/** How much room the log keeps under steady writing and expiry. */
import { describe, expect, test } from "vitest";
import { BUFFERS } from "./plans.js";
import { useServer } from "./server.js";
import { expectExactIndex, listOf } from "./terms.js";

const [ROWS, ROUND_EVENTS] = [100, 6_000];
const SIZES = `select sum(pg_total_relation_size(oid))::float8 as bytes, pg_total_relation_size('sealane_audit.events')::float8 as events
  from pg_class where relkind = 'r' and relnamespace = 'sealane_audit'::regnamespace`;

describe("expiry", () => {
  const { newDatabase, checked } = useServer();

  test("new events take the room of expired ones, and those stay proven", async () => {
    const shop = await newDatabase(`create table invoices (id int primary key, cents int, text text);
      insert into invoices select n, 0, repeat(md5(n::text), 8) from generate_series(1, ${ROWS}) as n`);
    const { app, owner } = shop;
    const audit = await shop.open({ tables: { invoices: { person: "id" } } });
    await audit.baseline();
    await owner.query("alter table sealane_audit.events set (autovacuum_enabled = off)");
    const size = async (): Promise<number> => (await owner.query(SIZES)).rows[0].bytes / ROUND_EVENTS;
    const sizes = [];
    for (let round = 0; round < 4; round++) {
      await app.query("update invoices set cents = cents + 1;".repeat(ROUND_EVENTS / ROWS));
      await audit.flush();
      const written = await size();
      expect((await audit.expire({ before: new Date() })).expired).toBe(ROUND_EVENTS + ROWS);
      sizes.push({ written, expired: await size() });
    }
    expect(sizes[0].expired).toBeLessThan(1.2 * sizes[0].written);
    expect((sizes[3].expired - sizes[1].expired) / 2).toBeLessThan(150);
    expect(await checked(audit)).toMatchObject({ problems: 0, expired: 4 * ROUND_EVENTS + ROWS });
    expect(await listOf(audit.history("invoices", 1))).toHaveLength((4 * ROUND_EVENTS) / ROWS + 1);
    await expectExactIndex(shop);
  }, 600_000);

  test("in the tenth year an expiry costs what it did in the fourth", async () => {
    const [rows, yearEvents] = [2_048, 8_192];
    const { app, owner, open } = await newDatabase(`create table invoices (id int primary key, cents int);
      insert into invoices select generate_series(1, ${rows}), 0`);
    await owner.query("alter system set autovacuum = off");
    await owner.query("select pg_reload_conf()");
    const audit = await open({ database: owner, tables: { invoices: { person: "id" } } });
    await audit.baseline();
    async function buffers(): Promise<number> {
      for (const each of [app, owner]) await each.query("select pg_stat_force_next_flush()");
      return (await owner.query(BUFFERS)).rows[0].count;
    }
    const years = [];
    for (let year = 1; year <= 10; year++) {
      await audit.flush();
      const before = new Date();
      await app.query(`delete from invoices; insert into invoices select ${year * rows} + generate_series(1, ${rows}), 0;
        update invoices set cents = 1; update invoices set cents = 2`);
      await audit.flush();
      const start = await buffers();
      await audit.expire({ before });
      const used = (await buffers()) - start;
      await owner.query("vacuum (truncate false)");
      const [sizes] = (await owner.query(SIZES)).rows;
      years.push({ used, ...sizes });
    }
    const growthOf = (name: string) => (years[9][name] - years[3][name]) / (6 * yearEvents);
    expect(years[9].used).toBeLessThan(1.3 * years[3].used);
    expect(growthOf("events")).toBeLessThan(20);
    expect(growthOf("bytes")).toBeLessThan(150);
    expect(await checked(audit)).toMatchObject({ problems: 0 });
  }, 600_000);

  test("it finds more events than one statement takes, and so does history without the index", async () => {
    const { app, owner, open } = await newDatabase("create table counts (id int primary key)");
    const audit = await open({ tables: { counts: {} } });
    await audit.baseline();
    await app.query("insert into counts select generate_series(1, 51000); delete from counts where id = 1");
    await audit.flush();
    expect(await audit.expire({ before: new Date(), dryRun: true })).toEqual({ expired: 51_001, held: 0 });
    await owner.query("set search_path = sealane_audit; select drop_parts(1, 51000)");
    expect(await listOf(audit.history("counts", 1))).toHaveLength(2);
  }, 600_000);
});
