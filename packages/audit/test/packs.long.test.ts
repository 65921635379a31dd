/** Expired events leave the table `events`, and each reader still finds them. */
import { expect, test } from "vitest";
import { queryAlone } from "../src/database.js";
import { storedFrom } from "../src/events/stored.js";
import { useServer } from "./server.js";
import { expectExactIndex, listOf } from "./terms.js";

const { newDatabase, checked, exported, restored, dumpOf } = useServer(true);
const tables = { invoices: { person: "id" }, notes: { person: null } };

/** Its steps are small, so that some hundred events need several, and get a summary. */
async function newShop() {
  const shop = await newDatabase(`create table invoices (id int primary key, cents int); create table notes (text text);
    insert into invoices select generate_series(1, 60), 0; insert into notes values ('a'), ('a')`);
  const { app, owner, name } = shop;
  await owner.query(`alter database ${name} set sealane_audit.step = 25; set search_path = sealane_audit, public`);
  const audit = await shop.open({ tables, relays: ["clerk"] });
  await audit.baseline();
  await app.query("begin; insert into notes values ('never'); rollback");
  await app.query(`${"update invoices set cents = cents + 1;".repeat(4)} update invoices set id = 100 where id = 2;
    delete from invoices where id = 3; truncate notes; insert into notes values ('b'), ('b'), ('c');
    alter table invoices alter cents type bigint using cents + id % 2`);
  await audit.baseline();
  await app.query("update invoices set cents = 9 where id < 30");
  const all = async (sql: string) => (await owner.query({ text: sql, rowMode: "array" })).rows.flat();
  /** A time after all events so far, and before all later ones. */
  async function now(): Promise<Date> {
    await audit.flush();
    return new Date((await exported(audit, { table: "invoices", key: 0 })).facts.until);
  }
  /** Lets an expiry fail at an insert into this table. */
  async function interrupt(before: Date, table: string, when = "true"): Promise<void> {
    await owner.query(`create function public.stop() returns trigger language plpgsql as $$ begin raise 'stopped'; end $$;
      create trigger stop after insert on ${table} for each row when (${when}) execute function stop()`);
    await expect(audit.expire({ before })).rejects.toThrow("stopped");
    await owner.query("drop function stop cascade");
  }
  return { ...shop, audit, all, now, interrupt };
}

test.concurrent("each reader sees the same events after each step of packing, also in a restored dump", async () => {
  const shop = await newShop();
  const { audit, owner, all, interrupt } = shop;
  await audit.erase("7"); // Its row stays in the table, and has a state without content.
  await audit.record({ what: "login" });
  const before = await shop.now();
  await interrupt(before, "summary_parts", "new.n = 2");
  const relay = await shop.open({}, "clerk");
  const seen = async () => ({
    checked: await checked(relay).then(({ problems, expired }) => ({ problems, expired })),
    rows: await all("select e::text from numbered(1, 1000) as n, event_with(n.id) as e order by n.number"),
    history: await listOf(relay.history("invoices", 1)),
    versions: await all("select versions(id, 200) from tables order by 1"),
    file: (await exported(relay, { table: "invoices" })).events,
  });
  const unpacked = await seen();
  expect(unpacked.checked.problems).toBe(0);
  const stored = await listOf(storedFrom(queryAlone(owner, 60_000), 1, 1000));
  await interrupt(before, "packs", "new.base > 0");
  expect(await seen()).toEqual(unpacked);

  await owner.query("update playbacks set used_at = used_at - interval '2 hours'");
  while ((await all("select sweep_step()"))[0] !== "done");
  expect(await audit.expire({ before })).toEqual({ expired: 0, held: 0 });
  expect(await all("select id from events where depth = 3")).toEqual([]);
  expect(await all("select summary from summary_parts except select id from summaries")).toEqual([]);
  await owner.query("select drop_parts(1, 1000); select index_step(1000)");
  await expectExactIndex(shop);
  expect(await seen()).toEqual(unpacked);
  expect(await listOf(storedFrom(queryAlone(owner, 60_000), 1, 1000))).toEqual(stored);
  await expect((await shop.session("clerk")).query("delete from sealane_audit.packs")).rejects.toThrow("denied");

  const copy = await (await restored(await dumpOf(shop.name))).open({ tables, restored: {} });
  expect(copy.restored).toEqual({ lost: 0, erasedAgain: 0 });
  await copy.acknowledge(["gap"]);
  expect(await checked(copy)).toMatchObject(unpacked.checked);
});

test.concurrent("check notices a packed event that is changed, deleted, added or stored twice", async () => {
  const { audit, owner, all, now } = await newShop();
  await audit.expire({ before: await now() });
  await audit.flush();
  await owner.query("create temp table saved as table packs; delete from holes");
  const [free] = await all("select generate_series(1, 255) except select id from numbered(1, 1000)");
  const forge = (id: number) => `insert into packs (base, first, keeps_tag, places, times, seeds)
    values (0, -1, false, '{${id}}', array[now()], sha256(''))`;
  for (const [sql, problem] of [
    ["update packs set times[1] = now() where base = 0 and 100 = any(places)", "changed"],
    ["delete from packs where base = 0 and 100 = any(places)", "removed"],
    [forge(free), "added"],
    [forge(100), "changed"],
    ["insert into events (id) overriding system value values (100)", "changed"],
  ]) {
    await owner.query(sql);
    expect((await audit.check()).findings[0], sql).toMatchObject({ problem });
    await owner.query("delete from packs; insert into packs table saved; delete from events where id = 100");
  }
  expect((await audit.check()).findings).toEqual([]);

  // A ledger that was restored from a backup has only the first 100 events.
  const later = await all("select id from numbered(101, 1000) order by id");
  await owner.query("select restore(100, 100, null, '[]', '[]', null, null)");
  expect(await all("select waiting(1000)")).toEqual(later);
  expect(await all("select (summary_of(id)).id from tables")).toEqual([null, null]);

  // A damaged copy has lost a batch too.
  await owner.query("delete from batches where last = 100");
  await owner.query("select restore(0, 0, null, '[]', '[]', null, null)");
  expect(await all("select waiting(1000)")).toHaveLength(100 + later.length);
});

test.concurrent("no event is lost to a reader while it moves, or while an older one waits", async () => {
  const { audit, app, owner, session, now } = await newShop();
  const slow = await session();
  await slow.query("begin; insert into notes values ('slow')");
  await app.query(`insert into notes values (repeat('x', 9000)); delete from notes where text ^@ 'x';
    insert into invoices values (200, 0); delete from invoices where id = 200`);
  const [before, query] = [await now(), queryAlone(owner, 60_000)];
  const racing = async (sql: string, ...values: unknown[]) => {
    const rows = await query(sql, ...values);
    if (sql.includes("as bytes") && rows.length > 0) await audit.expire({ before });
    return rows;
  };
  const events = await listOf(storedFrom(racing, 1, 1000));
  expect(events.filter(({ id, depth }) => id === null || depth === "3")).toMatchObject([
    { depth: "3" },
    { depth: "3" },
  ]);
  await slow.query("commit");
  expect(await listOf(audit.history("invoices", 200))).toHaveLength(2);
});

test.concurrent("an expiry that continues from a summary keeps the rows that a whole playback finds", async () => {
  const { audit, app, all, now } = await newShop();
  let [before, [last]] = [await now(), await all("select numbered from state")];
  for (const sql of [
    "delete from invoices where id % 5 = 0; delete from notes where ctid = (select min(ctid) from notes)",
    "insert into invoices values (3, 0), (5, 0); update invoices set id = -id where id % 7 = 0",
    "alter table invoices alter cents type int using cents + id % 3; truncate notes; insert into notes values ('b')",
    "update invoices set cents = 1 where id % 2 = 0; delete from notes",
    "select",
  ]) {
    await app.query(sql);
    await audit.baseline();
    await Promise.all([audit.expire({ before }), audit.expire({ before })]);
    expect(
      await all(
        `select n.number from numbered(1, ${last}) as n join events using (id) where notice is null order by 1`,
      ),
    ).toEqual(await all(`select versions(id, ${last}) from tables order by 1`));
    expect(await all("select last from summaries")).toEqual([last, last]);
    [before, [last]] = [await now(), await all("select numbered from state")];
  }
  expect((await checked(audit)).findings).toEqual([]);
  expect(await exported(audit, { table: "invoices", at: "now" })).toMatchObject({ isWhole: true });
});
