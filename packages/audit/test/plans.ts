/** No plan depends on statistics: each command runs on a database that was just restored. */
import { expect } from "vitest";
import { fileOf } from "./log.js";
import type { useServer } from "./server.js";

const shopSql = (customers: number) => `create table addresses (id int primary key, street text);
  create table customers (id int primary key, email text unique, address int references addresses);
  create table invoices (id int primary key, customer int references customers on delete cascade, total int);
  insert into addresses select n, md5(n::text) from generate_series(1, ${customers}) as n;
  insert into customers select id, street, id from addresses;
  insert into invoices select n, 1 + n % ${customers}, 0 from generate_series(1, ${2 * customers}) as n`;
const tables = { addresses: { person: "id" }, customers: { person: "id" }, invoices: { person: "customer" } };
export const BUFFERS = `select sum(pg_stat_get_blocks_fetched(oid))::int as count from pg_class
  where relnamespace::regnamespace::text in ('sealane_audit', 'public', 'pg_toast')`;
/** A nested loop over rows in memory needs no buffer, so the plans of slow statements count too. */
const EXPLAIN = [
  "min_duration = 10",
  "analyze = on",
  "timing = off",
  "nested_statements = on",
  "format = json",
  "level = info",
];

/** The most rows that one node of a plan has looked at. */
function rowsOf(plan): number {
  const own = plan["Actual Rows"] + (plan["Rows Removed by Filter"] ?? 0) + (plan["Rows Removed by Join Filter"] ?? 0);
  return Math.max(own * plan["Actual Loops"], ...(plan.Plans ?? []).map(rowsOf));
}

export async function expectBoundedPlans(server: ReturnType<typeof useServer>, customers: number): Promise<void> {
  const { newDatabase, restored, dumpOf, checked } = server;
  const events = 7 * customers;
  const source = await newDatabase(shopSql(customers));
  await source.owner.query("alter system set autovacuum = off");
  await source.owner.query("select pg_reload_conf()");
  const original = await source.open({ tables });
  await source.app.query("update customers set email = upper(email) where id > 10");
  await checked(original);
  // The dump has these events without numbers, and lacks the erasure.
  await source.app.query("update invoices set total = 1; delete from customers where id in (1, 2)");
  const dump = await dumpOf(source.name);
  const erased = await original.erase("1", { kind: "customers" });

  const { app, owner, open } = await restored(dump);
  await owner.query(`load 'auto_explain'; ${EXPLAIN.map((setting) => `set auto_explain.log_${setting};`).join("")}`);
  const wasteful: string[] = [];
  let planCount = 0;
  owner.on("notice", ({ message }) => {
    const { Plan, "Query Text": sql } = JSON.parse(message.slice(message.indexOf("{")));
    planCount++;
    if (rowsOf(Plan) > 20 * events) wasteful.push(`${rowsOf(Plan)} rows: ${sql}`);
  });
  async function buffers(): Promise<number> {
    for (const each of [app, owner]) await each.query("select pg_stat_force_next_flush()");
    return (await owner.query(BUFFERS)).rows[0].count;
  }
  async function within<T>(command: string, buffersMax: number, work: () => Promise<T>): Promise<T> {
    const before = await buffers();
    const result = await work();
    const used = (await buffers()) - before;
    expect.soft(used, command).toBeLessThan(buffersMax);
    expect.soft(wasteful.splice(0), command).toEqual([]);
    return result;
  }

  const audit = await within("attach --restored", 15 * events, () => open({ database: owner, tables, restored: {} }));
  expect(audit.restored).toMatchObject({ lost: 1, erasedAgain: erased });
  await within("status", 500, () => audit.status());
  await within("run", 500, () => audit.flush());
  await within("check", 35 * events, () => audit.check({ quick: true }));
  await within("acknowledge", 70 * events, () => audit.acknowledge(["gap"]));
  await within("check after that", 35 * events, () => audit.check({ quick: true }));
  await within("the next check", 20 * events, () => audit.check({ quick: true }));
  await within("history", 500, () => audit.history("invoices", 7).next());
  await within("export", events, () => fileOf(audit));
  await within("export --key", 500, () => fileOf(audit, { table: "invoices", key: 7 }));
  await within("export --table", events, () => fileOf(audit, { table: "customers" }));
  await within("export --at", 10 * events, () => fileOf(audit, { table: "customers", at: "now" }));
  await within("hold", 2_000, () => audit.hold("case", { person: "3", kind: "customers" }));
  await within("erase", 6_000, () => audit.erase("2", { kind: "customers" }));
  await app.query("alter table invoices alter total type bigint using total + id % 2");
  await within("run after a migration", 25 * events, () => audit.baseline());
  await within("expire", 100 * events, () => audit.expire({ before: new Date() }));
  await within("hold --release", 2_000, () => audit.release("case"));
  await within("detach", 2_000, () => audit.detach());
  const statistics = await owner.query("select from pg_stats where schemaname in ('sealane_audit', 'public')");
  expect([statistics.rowCount, planCount > 0]).toEqual([0, true]);
}
