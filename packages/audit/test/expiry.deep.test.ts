/** How much room the log keeps under steady writing and expiry. */
import { describe, expect, test } from "vitest";
import { useServer } from "./server.js";
import { expectExactIndex, listOf } from "./terms.js";

const [ROWS, ROUND_EVENTS] = [100, 6_000];

describe("expiry", () => {
  const { newDatabase, checked } = useServer();

  test("new events take the room of expired ones, and those stay proven", async () => {
    const shop = await newDatabase(`create table invoices (id int primary key, cents int, text text);
      insert into invoices select n, 0, repeat(md5(n::text), 8) from generate_series(1, ${ROWS}) as n`);
    const { app, owner } = shop;
    const audit = await shop.open({ tables: { invoices: { person: "id" } } });
    await audit.baseline();
    await owner.query("alter table sealane_audit.events set (autovacuum_enabled = off)");
    const size = async (): Promise<number> => {
      const { rows } = await owner.query(`select sum(pg_total_relation_size(oid))::float8 as bytes from pg_class
        where relkind = 'r' and relnamespace = 'sealane_audit'::regnamespace`);
      return rows[0].bytes / ROUND_EVENTS;
    };
    const sizes = [];
    for (let round = 0; round < 4; round++) {
      await app.query("update invoices set cents = cents + 1;".repeat(ROUND_EVENTS / ROWS));
      await audit.flush();
      const written = await size();
      expect((await audit.expire({ before: new Date() })).expired).toBe(ROUND_EVENTS + ROWS);
      sizes.push({ written, expired: await size() });
    }
    expect(sizes[0].expired).toBeLessThan(1.2 * sizes[0].written);
    expect((sizes[3].expired - sizes[1].expired) / 2).toBeLessThan(250);
    expect(await checked(audit)).toMatchObject({ problems: 0, expired: 4 * ROUND_EVENTS + ROWS });
    expect(await listOf(audit.history("invoices", 1))).toHaveLength((4 * ROUND_EVENTS) / ROWS + 1);
    await expectExactIndex(shop);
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
