/** What an expiry means for the jobs that run beside it and after it. */
import { expect, test } from "vitest";
import { fileOf } from "./log.js";
import { useServer } from "./server.js";

const { newDatabase, checked, exported, restored, dumpOf } = useServer(true);
const tables = { customers: { person: "id" }, orders: { person: "customer" } };

async function newShop(options = {}) {
  const shop = await newDatabase(`create table customers (id int primary key, name text);
    create table orders (id int primary key, customer int references customers on delete set null, note text);
    insert into customers select generate_series(1, 4), 'first'; insert into orders values (21, 1, 'a note')`);
  const audit = await shop.open({ tables, ...options });
  await checked(audit);
  const expireAll = async () => audit.expire({ before: new Date((await exported(audit)).facts.until) });
  /** This handle runs `work` after it has read the notices, and before it reads the first event. */
  function interruptedBy(work) {
    let done: Promise<unknown> | undefined;
    async function query(sql, values) {
      if (/as shared/.test(values?.[0])) done ??= work();
      await done;
      return shop.owner.query(sql, values);
    }
    return shop.open({ database: { query, idleCount: 0 } });
  }
  return { ...shop, audit, expireAll, interruptedBy };
}

test.concurrent("a check counts what is erased or expires meanwhile, but believes only the ledger", async () => {
  const { audit, owner, expireAll, interruptedBy } = await newShop();
  const checker = await interruptedBy(() => audit.erase("2", { kind: "customers" }).then(expireAll));
  expect(await checker.check()).toMatchObject({ problems: 0, erased: 1, expired: 4 });

  // The database takes the content of an event, and keeps the notice from the ledger.
  await owner.query("insert into customers values (5, 'new')");
  await audit.flush();
  await owner.query(`create function stop() returns trigger language plpgsql as $$ begin raise 'stopped'; end $$;
    create trigger stop before insert on sealane_audit.batches execute function stop()`);
  await expect(audit.erase("5", { kind: "customers" })).rejects.toThrow("stopped");
  expect((await audit.check({ quick: true })).findings).toMatchObject([{ problem: "removed" }]);
});

test.concurrent.for([{}, { table: "orders" }])(
  "no file of %j calls an event missing that expires meanwhile",
  async (scope) => {
    const { expireAll, interruptedBy } = await newShop();
    const exporter = await interruptedBy(expireAll);
    await expect(fileOf(exporter, scope)).rejects.toMatchObject({ code: "overtaken" });
    expect((await exported(exporter, scope)).facts.events).toMatchObject({ missing: 0 });
  },
);

test.concurrent("a restore keeps the expired versions that are current again, and no erased one", async () => {
  const { audit, app, name, expireAll } = await newShop();
  await app.query("update customers set name = 'second'");
  const dump = await dumpOf(name);
  await app.query("update customers set name = 'third' where id = 2; delete from customers where id > 2");
  await audit.erase("4", { kind: "customers" });
  await expireAll();

  const copy = await restored(dump);
  const again = await copy.open({ tables, restored: {} });
  await again.acknowledge(["gap"]);
  const kept =
    "select after from sealane_audit.events where table_name like '%customers' and after is not null order by 1";
  expect((await copy.owner.query(kept)).rows).toEqual(["1", "2", "3"].map((id) => ({ after: [id, '"second"'] })));
  await copy.owner.query("alter table customers alter name type text using upper(name)");
  const { changes, facts } = await exported(again, { table: "customers" });
  expect(changes.filter(({ what }) => what === "found")).toHaveLength(3);
  await again.expire({ before: new Date(facts.until) });
  expect((await copy.owner.query(kept)).rows).toEqual(["1", "2", "3"].map((id) => ({ after: [id, '"SECOND"'] })));
  expect(await checked(again)).toMatchObject({ problems: 0 });
});

test.concurrent("a restore erases a current row again, although its event has recorded no person", async () => {
  const { audit, app, name, open } = await newShop({ tables: { ...tables, customers: {} } });
  await open({ tables });
  await checked(audit);
  const dump = await dumpOf(name);
  await app.query("delete from customers where id = 4");
  expect(await audit.erase("4", { kind: "customers" })).toBe(2);
  const copy = await restored(dump);
  await copy.open({ tables, restored: {} });
  expect((await copy.owner.query("select from sealane_audit.events where after[1] = '4'")).rows).toEqual([]);
});

test.concurrent.for(["", "update orders set note = 'another'"])(
  "erase is not complete beside rows whose link has expired (%s)",
  async (sql) => {
    const { audit, app, expireAll } = await newShop();
    async function left(answer = {}) {
      const reports = [];
      await audit.erase("1", { ...answer, dryRun: true, onReport: (report) => reports.push(report) });
      return reports[0].left;
    }
    await app.query("insert into orders values (22, null, 'of a guest')");
    await expireAll();
    expect(await left()).toEqual([]);
    await app.query(`update orders set customer = null; ${sql}`);
    await expireAll();
    for (const answer of [{ keep: ["lost-link"] }, { withoutPerson: "keep" }])
      expect(await left(answer)).toMatchObject([{ table: "public.orders", why: "kept" }]);
    // The second call finds no event of the person, and must not succeed either.
    for (const answer of [{ withoutPerson: "erase" }, {}])
      await expect(audit.erase("1", answer)).rejects.toThrow(/public.orders: .* may have cut their link/);
    const row = { table: "orders", key: 21 };
    await expect(exported(audit, row)).rejects.toMatchObject({ code: "hidden-values" });
    expect((await exported(audit, { ...row, hiddenValues: true })).facts.events.row).toBe('{"id":21}');
  },
);
