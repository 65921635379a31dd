/** Programs of earlier releases keep running beside today's, on one log in a real PostgreSQL. */
import { join } from "node:path";
import { type Audit, attachSql } from "@sealane/audit";
import { afterAll, describe, expect, test } from "vitest";
import { apiKey, fileOf } from "../../../packages/audit/test/log.js";
import { useServer } from "../../../packages/audit/test/server.js";
import type { Programs } from "../src/programs.js";
import { programsOf } from "./support.js";

const { server, newDatabase, restored, dumpOf, exported, checked } = useServer(true);

const SCHEMA = `create table customers (id int primary key);
  create table orders (id int primary key, customer int references customers);
  create table lines (id int primary key, order_id int references orders, item text)`;
/** Release 0.4.0 takes the person of a line for an order, and not for its customer. */
const tables = { customers: { person: "id" }, orders: { person: "customer" }, lines: { person: "order_id" } };
const ROWS = `insert into customers values (1), (2); insert into orders values (10, 1), (20, 2);
  insert into lines values (100, 10, 'evidence'), (200, 20, 'tea');
  update lines set item = item || '!'; delete from lines`;
const FROM = "select number from sealane_audit.versions";
const CUSTOMER = { person: "1", kind: "customers" };
const ORDER = { kind: "orders" };

/** To load a release takes seconds, so all tests share it. */
const loaded: Record<string, Promise<Programs>> = {};
const attached: Audit[] = [];
afterAll(() => Promise.all(attached.map((audit) => audit.close())));

async function attachOf(release: string, database, more = {}): Promise<Audit> {
  loaded[release] ??= programsOf(release, join(server.dir, release));
  const { library } = await loaded[release];
  const { urls, serviceCertificate } = server.cluster;
  const audit = await library.audit.attach({ database, urls, serviceCertificate, apiKey, relay: false, ...more });
  attached.push(audit);
  return audit;
}

/** A program of 0.4.0 has made the log, and still runs. A test may change `link.query`. */
async function shopOf040() {
  const shop = await newDatabase(SCHEMA);
  const own = await shop.session("owner");
  const link = { query: (sql, values) => own.query(sql, values) };
  const old = await attachOf("0.4.0", link, { tables });
  await old.baseline();
  await shop.app.query(ROWS);
  await old.flush();
  return { ...shop, old, link };
}

async function evidenceIn({ owner }): Promise<number> {
  return (await owner.query("select from sealane_audit.events as e where e::text like '%evidence%'")).rowCount;
}

/** The ledger has all events before this time. */
async function cutOf(audit: Audit): Promise<{ before: Date }> {
  const before = new Date();
  await audit.check();
  return { before };
}

describe.concurrent("a hold of today's release", () => {
  test.each([
    ["is new", { tables }],
    ["is made without `attach` on a log of 0.5.0", { install: false }],
  ])("stops expiry and erasure of 0.4.0 and 0.5.0, if it %s", async (_, options) => {
    const shop = await shopOf040();
    const { old } = shop;
    const last = await attachOf("0.5.0", await shop.session("owner"), { tables });
    const audit = await shop.open(options);
    await audit.hold("case-12", CUSTOMER);
    const cut = await cutOf(audit);

    expect(await old.expire(cut)).toMatchObject({ expired: 0 });
    for (const each of [old, last]) await expect(each.erase("10", ORDER)).rejects.toMatchObject({ code: "held" });
    expect((await last.expire(cut)).expired).toBeGreaterThan(0);
    expect(await evidenceIn(shop)).toBe(3);

    await audit.release("case-12");
    expect((await old.expire(cut)).expired).toBeGreaterThan(0);
    expect(await evidenceIn(shop)).toBe(0);
    expect((await checked(audit)).findings).toEqual([]);
  });

  test("stops an expiry of 0.4.0 that has chosen its events already", async () => {
    const shop = await shopOf040();
    const audit = await shop.open({ tables });
    const { query } = shop.link;
    shop.link.query = async (sql, values) => {
      if (String(values[0]).includes("strip(")) await audit.hold("case-12", { table: "lines" });
      return query(sql, values);
    };
    await expect(shop.old.expire(await cutOf(audit))).rejects.toThrow("Upgrade this program");
    expect(await evidenceIn(shop)).toBe(3);
  });

  test("stops 0.4.0 after a restore has lost it", async () => {
    const shop = await shopOf040();
    const audit = await shop.open({ tables });
    const cut = await cutOf(audit);
    const dump = await dumpOf(shop.name);
    await audit.hold("case-12", CUSTOMER);
    const copy = await restored(dump);
    await copy.open({ restored: { who: "dba" } });
    shop.link.query = (sql, values) => copy.owner.query(sql, values);

    await expect(shop.old.expire(cut)).rejects.toThrow("Upgrade this program");
    await expect(shop.old.erase("10", ORDER)).rejects.toThrow("Upgrade this program");
    expect(await evidenceIn(copy)).toBe(3);
  });

  test("covers all events for earlier releases, if it has a query", async () => {
    const shop = await shopOf040();
    const audit = await shop.open({ tables });
    const last = await attachOf("0.5.0", await shop.session("owner"), { tables });
    await audit.hold("case-12", { select: `${FROM} where data->>'item' like 'evidence%'` });
    const cut = await cutOf(audit);
    for (const each of [shop.old, last]) {
      expect(await each.expire(cut)).toMatchObject({ expired: 0 });
      await expect(each.erase("20", ORDER)).rejects.toMatchObject({ code: "held" });
    }
  });
});

test.concurrent.each(["0.5.0", "today's release"])(
  "earlier programs read all events that %s has packed",
  async (packer) => {
    const shop = await shopOf040();
    const { old, owner } = shop;
    // An event from before its table had a `person` is erased with the notice of an expiry.
    await shop.app.query("create table notes (id int primary key, author text); insert into notes values (1, 'ada')");
    const last = await attachOf("0.5.0", await shop.session("owner"), { tables: { ...tables, notes: {} } });
    await last.baseline();
    await attachOf("0.5.0", owner, { tables: { notes: { person: "author", kind: "authors" } } });
    await shop.app.query("delete from notes");
    // This row's only events have ids that no step of `history` reaches from an event in `events`.
    const skip = "select setval('sealane_audit.events_id_seq', nextval('sealane_audit.events_id_seq') + 300000)";
    await owner.query(`${skip}; insert into lines values (300, 20, 'salt'); delete from lines; ${skip}`);
    await last.flush();
    const expiring = packer === "0.5.0" ? last : await shop.open({ tables });
    expect(await expiring.erase("ada", { kind: "authors" })).toBe(2);
    await expiring.expire(await cutOf(expiring));
    expect((await owner.query("table sealane_audit.packs")).rowCount).toBeGreaterThan(0);
    await owner.query(attachSql({ tables }));
    const audit = await shop.open({ install: false });

    async function seenBy(each: Audit) {
      const histories = [];
      for (const key of [100, 300]) for await (const { text } of each.history("lines", key)) histories.push(text);
      const files = [{}, { table: "lines" }, { table: "orders", at: "now" }];
      const read = await Promise.all(files.map((options) => exported(each, options)));
      return {
        report: await each.check(),
        histories,
        files: read.map(({ isWhole, changes }) => ({ isWhole, changes })),
      };
    }
    const [today, ...earlier] = await Promise.all([audit, old, last].map(seenBy));
    expect(today).toMatchObject({ report: { problems: 0 }, files: Array(3).fill({ isWhole: true }) });
    expect(today.histories).toHaveLength(5);
    // They count such an erasure as an expiry.
    const summed = ({ report: { erased, expired, ...report }, files, histories }) => ({
      report: { ...report, removed: erased + expired },
      files,
      histories,
    });
    expect(earlier.map(summed)).toEqual([today, today].map(summed));

    // They still notice real tampering.
    await owner.query(`delete from sealane_audit.holes; delete from sealane_audit.packs where what = 'update';
    insert into sealane_audit.packs (base, first, keeps_tag, places, times, seeds)
    values (2560, 0, false, '{0}', array[now()], sha256(''))`);
    for (const { findings } of await Promise.all([old.check(), last.check()]))
      expect(new Set(findings.map(({ problem }) => problem))).toEqual(new Set(["removed", "added"]));
  },
);

test.concurrent("a running program of 0.3.0 destroys nothing, and gives no false report or file", async () => {
  const shop = await newDatabase(SCHEMA);
  const old = await attachOf("0.3.0", await shop.session("owner"));
  await old.record({ what: "evidence", person: "1" });
  await old.flush();
  const audit = await shop.open({ tables });
  await audit.hold("case-12", { person: "1" });
  await old.record({ what: "logout", person: "1" });
  await audit.flush();

  await expect(old.erase("1")).rejects.toThrow();
  await expect(old.check()).rejects.toThrow();
  await expect(fileOf(old)).rejects.toThrow();
  expect(await evidenceIn(shop)).toBe(1);
});

test.concurrent("a query finds and erases the events of release 0.3.0", async () => {
  const shop = await newDatabase(SCHEMA);
  const old = await attachOf("0.3.0", await shop.session("owner"), { tables });
  await shop.app.query(ROWS);
  await old.record({ what: "login", who: "ada", person: "1", data: { item: "evidence" } });
  await old.flush();
  const audit = await shop.open({ tables });
  const selection = { select: `${FROM} where data->>'item' like $1`, values: ["evidence%"] };
  const sql = selection.select.replace("number", `what, "table", version, person, who`);
  expect(
    (await shop.owner.query(`${sql} order by number, version desc`, selection.values)).rows.map(Object.values),
  ).toEqual([
    ["insert", "public.lines", "after", "10", "app"],
    ["update", "public.lines", "before", "10", "app"],
    ["update", "public.lines", "after", "10", "app"],
    ["delete", "public.lines", "before", "10", "app"],
    ["login", null, null, "1", "ada"],
  ]);
  expect(await audit.erase(selection)).toBe(4);
  expect(await evidenceIn(shop)).toBe(0);
  expect(await checked(audit)).toMatchObject({ findings: [], erased: 4 });
});

test("the owner of a table can name its trigger's function after `attach` on a log of 0.5.0", async () => {
  const shop = await newDatabase(SCHEMA);
  await (await attachOf("0.5.0", await shop.session("owner"), { tables })).baseline();
  const named = () => shop.app.query("select 'sealane_audit.note_1'::regproc");
  await expect(named()).rejects.toMatchObject({ code: "42501" });
  const audit = await shop.open({ tables });
  await named();
  await expect(shop.app.query("table sealane_audit.events")).rejects.toMatchObject({ code: "42501" });
  expect((await checked(audit)).findings).toEqual([]);
});

test.concurrent.each(["owner", "app"])(
  "a log that %s has made with 0.6.0 keeps its columns, and that program gets no new one",
  async (installer) => {
    const shop = await newDatabase("create table users (id int primary key, name text, password text)");
    const old = await attachOf("0.6.0", await shop.session(installer), { tables: { users: { omit: ["password"] } } });
    await old.baseline();
    await shop.app.query("alter table users add city text; insert into users values (1, 'ada', 'secret', 'Paris')");
    await old.baseline();
    expect(await (await shop.open({ install: false })).status()).toMatchObject({ isOutdated: true });

    const audit = await shop.open({}, installer);
    await shop.app.query("alter table users add totp text; update users set totp = 'secret', city = 'Rome'");
    // Only the earlier program relays and exports.
    const { changes, data, isWhole } = await exported(old);
    expect([isWhole, data.includes("secret")]).toEqual([true, false]);
    expect(changes.map(({ after, data }) => [after, data])).toEqual([
      [{ id: 1, name: "ada", city: "Paris" }, undefined],
      [{ id: 1, name: "ada", city: "Rome" }, { changed: ["totp"] }],
    ]);
    expect([(await old.check()).findings, (await checked(audit)).findings]).toEqual([[], []]);
    expect(await audit.status()).toMatchObject({
      isOutdated: false,
      tables: [{ logged: ["id", "name", "city"], omit: ["password"], undecided: ["totp"] }],
    });
  },
);
