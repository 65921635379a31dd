/** What `erase` and the release of a hold read in an ordinary shop, as its log grows. */
import { expect, test } from "vitest";
import { eventsSql } from "../src/events/search.js";
import { erased } from "./reports.js";
import { useServer } from "./server.js";

const SHOP = `create table cities (id int primary key, name text);
  create table staff (id int primary key);
  create table products (id int primary key, stock int);
  create table addresses (id int primary key, city int references cities, street text);
  create table customers (id int primary key, address int references addresses);
  create table orders (id int primary key, customer int references customers on delete cascade,
    seller int references staff, product int references products, state text);
  create table lines (id int primary key, part_of int references orders on delete cascade);
  create table shifts (id int primary key, worker int references staff);
  create table breaks (id int primary key, shift int references shifts)`;
const tables = {
  cities: {},
  staff: { person: "id" },
  products: {},
  addresses: { person: "id" },
  customers: { person: "id" },
  orders: { person: "customer" },
  lines: { person: "part_of" },
  shifts: { person: "worker" },
  breaks: {},
};
const OPENING = `insert into cities values (1, 'old'), (2, 'old'); update cities set name = 'new';
  insert into staff values (1), (2), (3); insert into shifts values (1, 3); insert into products values (1, 0)`;

/** The two sellers have the same ids as the first two customers. Customer 2 buys no product. */
function tradeSql(first: number, last: number): string {
  const each = `from generate_series(${first}, ${last}) as n`;
  return `insert into cities select 2 + n ${each};
    insert into addresses select n, 1, 'old' ${each}; update addresses set street = 'new' where id >= ${first};
    insert into customers select n, n ${each};
    insert into orders select 70000 + n, n, 1 + n % 2, case when n <> 2 then 1 end ${each};
    update orders set state = 'paid' where customer >= ${first};
    insert into lines select n, 70000 + n ${each}; insert into breaks select n, 1 ${each};
    do $$ begin for n in ${first} .. ${last} loop update products set stock = n; end loop; end $$;
    delete from customers where id % 50 = 1; delete from addresses where id % 50 = 1`;
}

const { newDatabase } = useServer();
const leftBy = async (audit, person: string, options = {}) =>
  (await erased(audit, person, { kind: "customers", dryRun: true, ...options })).left
    .map(({ why, table, events }) => `${why} ${table.replace("public.", "")} ${events}`)
    .sort();

async function releasedBy(audit, name: string) {
  const counts = {};
  const onReport = (all) => all.map(({ table, events }) => Object.assign(counts, { [table.slice(7)]: events }));
  await audit.release(name, { dryRun: true, onReport });
  return counts;
}

async function buffersOf(app, owner): Promise<number> {
  for (const each of [app, owner]) await each.query("select pg_stat_force_next_flush()");
  const { rows } = await owner.query(`select sum(pg_stat_get_blocks_fetched(oid))::int as count from pg_class
    where relnamespace::regnamespace::text in ('sealane_audit', 'public')`);
  return rows[0].count;
}

test("erase and release do not read the events of other customers", async () => {
  const { app, owner, open } = await newDatabase(SHOP);
  await owner.query("alter system set autovacuum = off");
  await owner.query("select pg_reload_conf()");
  const audit = await open({ tables, database: owner });
  await audit.baseline();
  await app.query(OPENING);
  const buffers = () => buffersOf(app, owner);
  /** The first run indexes the newest events. */
  async function measured(job: () => Promise<unknown>) {
    await job();
    const before = await buffers();
    return { result: await job(), buffers: (await buffers()) - before };
  }
  async function held(hold: object) {
    await audit.hold("case", hold);
    const cost = await measured(() => releasedBy(audit, "case"));
    await audit.release("case");
    return cost;
  }
  async function costs(first: number, last: number) {
    await app.query(tradeSql(first, last));
    return {
      customer: await measured(() => leftBy(audit, "1")),
      address: await measured(() => leftBy(audit, "1", { kind: "addresses" })),
      order: await measured(() => leftBy(audit, "70001", { kind: "orders" })),
      employee: await measured(() => leftBy(audit, "3", { kind: "staff" })),
      heldPerson: await held({ person: "2", kind: "customers" }),
      heldTable: await held({ table: "shifts" }),
    };
  }
  const [few, many] = [await costs(1, 300), await costs(301, 1_800)];
  expect(few.customer.result).toEqual(
    expect.arrayContaining([
      "referred addresses 3",
      "shared-row products 0",
      "unlinked addresses 0",
      "unlinked cities 2",
    ]),
  );
  expect(few.employee.result).toEqual(expect.arrayContaining(["indirect breaks 0", "lead shifts 1"]));
  expect(few.heldPerson.result).toEqual({ addresses: 2, cities: 2, customers: 1, lines: 1, orders: 2, staff: 1 });
  for (const [name, { result, buffers }] of Object.entries(few)) {
    expect.soft(many[name].result, name).toEqual(result);
    // The index has more parts now. One event of each new customer would take 4,500 buffers.
    expect.soft(many[name].buffers - buffers, name).toBeLessThan(3_000);
  }
});

test("the index is asked once for a tag that many events give", async () => {
  const { app, owner, open } = await newDatabase(SHOP);
  const audit = await open({ tables, database: owner });
  await app.query(OPENING);
  await leftBy(audit, "3", { kind: "staff" });
  await owner.query("set search_path = sealane_audit");
  async function cost(times: number): Promise<number> {
    const before = await buffersOf(app, owner);
    await owner.query(`select from ${eventsSql({ tags: `array_fill(md5(''), '{${times}}')` })} as e`);
    return (await buffersOf(app, owner)) - before;
  }
  const once = await cost(1);
  expect(await cost(5_000)).toBeLessThan(once + 1_000);
});
