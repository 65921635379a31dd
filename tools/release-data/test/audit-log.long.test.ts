/** Today's audit log continues on the tables of each release, and sends the event that waited. */
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { PGlite } from "@electric-sql/pglite";
import { type Audit, attach } from "@sealane/audit";
import { auditApp } from "@sealane/audit/app";
import { startNode } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { errorCode } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { verifyInPython } from "../../../packages/verify/test/python.js";
import { SHOP } from "../src/make-audit-log.js";
import { hasEmbedded, hasLogs } from "../src/programs.js";
import { dataOf, freeAddress, programsOf, RELEASES } from "./support.js";
import { todayIn } from "./today.js";

/** The event that waited is as old as the release. */
const NEVER_LATE = { lateMs: Number.POSITIVE_INFINITY };

// To load an empty database takes a third of the time that a new one needs.
const empty = await PGlite.create();
const loadDataDir = await empty.dumpDataDir("none");
await empty.close();

async function load(release: string) {
  const { dir, report } = await dataOf(release);
  const { checked } = report.audit ?? expect.fail('the report has no part "audit"');
  const at = (file: string): string => join(dir, "audit", file);
  const database = new PGlite({ loadDataDir });
  onTestFinished(() => database.close());
  await database.exec(`${await readFile(at("database.sql"), "utf8")}; set search_path = public`);
  const addresses = { node: await freeAddress(), api: await freeAddress() };
  const node = await startNode({ app: auditApp, dataDir: at("node0"), service: { type: "resume" }, ...addresses });
  onTestFinished(() => node.stop());
  await node.ready;
  const apiKey = await readFile(at("shop.key"), "utf8");
  const options = { ...SHOP, database, urls: [node.apiUrl], serviceCertificate: node.serviceCertificate ?? "", apiKey };

  /** The settings still omit a column and erase a person, and an auditor finds every event. */
  async function expectContinued(audit: Audit): Promise<void> {
    const before = await audit.check(NEVER_LATE);
    await database.exec(
      "alter table invoices rename pin to code; update invoices set code = 'top secret' where id = 1",
    );
    await database.exec("delete from invoices where customer = 'Grace'");
    const erased = await audit.erase("Grace");
    expect(erased).toBe(hasEmbedded(release) ? 2 : 3);
    // The update, the deletion, the erasure and two notices of the new column are events too.
    expect(await audit.check(NEVER_LATE)).toEqual({
      ...before,
      events: before.events + 5,
      erased: checked.erased + erased,
    });
    await writeFile(at("today.html"), audit.export());
    expect(await readFile(at("today.html"), "utf8")).not.toMatch(/top secret|Grace/);
    const { lines } = await todayIn(at(".")).verdict("verify", "today.html", "--service-cert", "node0/service.pem");
    // The file still shows the gap of a restore.
    const result = hasEmbedded(release) ? "limited" : "proven";
    expect(lines).toMatchObject([{ result, events: { count: before.events + 5, missing: 0 } }]);
    // The ledger's index has only the last event of this row.
    await writeFile(at("row.html"), audit.export({ table: "invoices", key: 1 }));
    expect(await readFile(at("row.html"), "utf8")).toContain('{"format":"sealane/events/3"');
    const row = await todayIn(at(".")).verdict("verify", "row.html", "--service-cert", "node0/service.pem");
    expect(row.lines).toMatchObject([{ result, events: { count: hasEmbedded(release) ? 3 : 2, missing: 0 } }]);
  }
  return { checked, database, options, expectContinued };
}

test("the audit log of 0.3.0 is migrated, and continues", async () => {
  const { checked, database, options, expectContinued } = await load("0.3.0");
  const audit = await attach(options);
  onTestFinished(() => audit.close());
  // The migration adds four notices, and the baseline has both rows.
  expect(await audit.check(NEVER_LATE)).toEqual({ ...checked, events: checked.events + 1 + 4 + 2 });
  await expectContinued(audit);
  // That release accepted another name. The page on upgrading lists this refusal.
  await expect(attach({ ...options, name: "till" })).rejects.toMatchObject({ code: "other-log" });

  await database.exec("update sealane_audit.events set event = replace(event, '950', '590')");
  expect((await audit.check(NEVER_LATE)).findings).toMatchObject([{ problem: "changed" }]);
});

test.each(RELEASES.filter(hasEmbedded))(
  "the audit log of %s keeps its settings and holds, and continues",
  async (release) => {
    const { checked, database, options, expectContinued } = await load(release);
    // These tables know their database, and a dump is a copy of it.
    await expect(attach(options)).rejects.toMatchObject({ code: "copy" });
    const audit = await attach({ ...options, tables: {}, restored: { who: "dba" } });
    onTestFinished(() => audit.close());
    expect(audit.restored).toEqual({ lost: 0, erasedAgain: 0 });
    const { erased, expired } = checked;
    expect(await audit.check(NEVER_LATE)).toMatchObject({ erased, expired, findings: [{ problem: "gap" }] });
    await audit.acknowledge(["gap"], NEVER_LATE);
    expect(await audit.check(NEVER_LATE)).toMatchObject({ erased, expired, problems: 0 });
    expect(await audit.status()).toMatchObject({
      waiting: 0,
      holds: hasLogs(release) ? ["case-12", "case-13"] : ["case-12"],
      tables: [{ table: "public.invoices", state: "watched", omit: ["pin"], person: "customer" }],
    });
    await expect(audit.erase("Zoë")).rejects.toMatchObject({ code: "held" });
    const historyOf = async (id: number) => {
      const events: unknown[] = [];
      for await (const event of audit.history("invoices", id)) events.push(JSON.parse(event.text));
      return events;
    };
    expect(await historyOf(1)).toMatchObject([
      { what: "insert", who: "ada" },
      { what: "update", who: "ada" },
    ]);
    expect(await historyOf(3)).toMatchObject([{ what: "insert" }]);
    await expectContinued(audit);

    await database.exec("update sealane_audit.events set who = 'eve' where what = 'login'");
    expect((await audit.check(NEVER_LATE)).findings).toMatchObject([{ problem: "changed" }]);
  },
);

test("a running log of 0.4.0 is migrated without a gap, and its guesses decide nothing", async () => {
  const { library } = await programsOf("0.4.0");
  const apiKey = "the key of the relay";
  const cluster = await startCluster({ app: auditApp, nodes: 1, users: { relay: { apiKey, roles: ["recorder"] } } });
  const database = new PGlite({ loadDataDir });
  onTestFinished(async () => void (await Promise.all([cluster.stop(), database.close()])));
  await database.exec(`create role shop; create schema north; create schema south;
    create table north.customers (id int primary key); create table south.customers (id int primary key);
    create table notes (author int); create table orders (id int primary key, buyer int references north.customers)`);
  const { urls, serviceCertificate } = cluster;
  const options = { database, urls, serviceCertificate, apiKey, relay: false };
  const tables = {
    "north.customers": { person: "id" },
    "south.customers": { person: "id" },
    notes: { person: "author" },
    orders: { person: "buyer" },
  };
  const old = await library.audit.attach({ ...options, tables: { ...tables, orders: {} }, relays: ["shop"] });
  onTestFinished(() => old.close());
  await old.baseline();
  await database.exec(`insert into north.customers values (17); insert into south.customers values (17);
    insert into notes values (17); insert into orders values (1, 17)`);
  await old.hold("case-12", { person: "17", kind: "customers" });
  async function opened(role: string, more = {}): Promise<Audit> {
    await database.exec(`set role ${role}`);
    const audit = await attach({ ...options, ...more });
    onTestFinished(() => audit.close());
    return audit;
  }

  // A relay may be upgraded before the owner migrates the log, and keeps its rights afterwards.
  const relay = await opened("shop", { tables: { notes: tables.notes } });
  await relay.flush();
  expect(await relay.status()).toMatchObject({ waiting: 0 });
  await expect((await opened("postgres", { install: false })).erase("17")).rejects.toMatchObject({ code: "no-log" });
  const audit = await opened("postgres", { tables });
  const leaks = "select from sealane_audit.tables join pg_proc on strpos(prosrc, settings->>'secret') > 0";
  expect((await database.query(leaks)).rows).toEqual([]);
  await database.exec("set role shop");
  await relay.record({ what: "start" });
  expect((await relay.status()).tables.map(({ kindBy }) => kindBy)).toEqual(["catalog", "guess", "catalog", "catalog"]);
  await database.exec("reset role");

  const north = { kind: "north.customers" };
  await expect(audit.erase("17", north)).rejects.toMatchObject({ code: "ambiguous" });
  await opened("postgres", { tables: { notes: north } });
  await expect(audit.erase("17", north)).rejects.toMatchObject({ code: "held" });
  await old.release("case-12");
  expect(await audit.erase("17", north)).toBe(3);
  // Release 0.4.0 counts an erased event without a recorded person as expired.
  const report = { erased: 3, problems: 0 };
  expect([await audit.check(), await old.check()]).toMatchObject([report, { erased: 2, expired: 1, problems: 0 }]);

  // The next expiry packs what that release has expired.
  await database.exec("delete from south.customers");
  await audit.flush();
  await audit.check();
  const before = new Date();
  expect(await old.expire({ before })).toMatchObject({ expired: 3 });
  expect(await audit.expire({ before })).toMatchObject({ expired: 0 });
  expect((await database.query("select from sealane_audit.events where depth = 3")).rows).toEqual([]);
  expect(await audit.check()).toMatchObject({ ...report, expired: 3 });

  // That release continues beside the packs.
  await old.record({ what: "login", person: "18", kind: "visitor" });
  expect(await old.erase("18")).toBe(1);
  expect(await old.expire({ before })).toMatchObject({ expired: 0 });
  expect(await old.check()).toMatchObject({ erased: 3, expired: 4, problems: 0 });
  expect(await audit.check()).toMatchObject({ erased: 4, expired: 3, problems: 0 });
});

test.each(["0.3.0", "0.4.0"])("erase and holds find an address among the events of %s", async (release) => {
  const { library } = await programsOf(release);
  const apiKey = "the key of the relay";
  const cluster = await startCluster({ app: auditApp, nodes: 1, users: { relay: { apiKey, roles: ["recorder"] } } });
  const database = new PGlite({ loadDataDir });
  onTestFinished(async () => void (await Promise.all([cluster.stop(), database.close()])));
  await database.exec(`create table addresses (id int primary key, street text);
    create table customers (id int primary key, "user's home" int constraint home references addresses)`);
  const { urls, serviceCertificate } = cluster;
  const tables = { customers: { person: "id" }, addresses: { person: "id" } };
  const options = { database, urls, serviceCertificate, apiKey, relay: false, tables };
  const old = await library.audit.attach(options);
  await database.exec(`insert into addresses values (5, 'one'), (6, 'two'); insert into customers values (1, 5), (2, 6);
    delete from customers; delete from addresses`);
  await old.flush();
  await old.close();

  const audit = await attach(options);
  onTestFinished(() => audit.close());
  await database.exec("alter table customers drop constraint home");
  await audit.hold("case", { person: "2", kind: "customers" });
  await expect(audit.erase("6", { kind: "addresses" })).rejects.toMatchObject({ code: "held" });
  await expect(audit.erase("1", { kind: "customers" })).rejects.toThrow('"5 of addresses"');
  expect([await audit.erase("5", { kind: "addresses" }), await audit.erase("1", { kind: "customers" })]).toEqual([
    2, 1,
  ]);
});

test("the file of a row says what 0.4.0 has not recorded about its key", async () => {
  const { library } = await programsOf("0.4.0");
  const apiKey = "the key of the relay";
  const cluster = await startCluster({ app: auditApp, nodes: 1, users: { relay: { apiKey, roles: ["recorder"] } } });
  const database = new PGlite({ loadDataDir });
  onTestFinished(async () => void (await Promise.all([cluster.stop(), database.close()])));
  const cases = [
    ["retyped", "int", "alter id type text", "limited"],
    ["spelled", "numeric", "add w int", "limited"],
    ["rewritten", "int", "alter v type text", "proven"],
    ["widened", "int", "alter id type bigint", "proven"],
  ] as const;
  for (const [table, type] of cases)
    await database.exec(`create table ${table} (id ${type} primary key, v int); insert into ${table} values (1, 1)`);
  const { urls, serviceCertificate } = cluster;
  const tables = Object.fromEntries(cases.map(([table]) => [table, {}]));
  const options = { database, urls, serviceCertificate, apiKey, relay: false, tables };
  const old = await library.audit.attach(options);
  await old.baseline();
  for (const [table, , change] of cases) await database.exec(`alter table ${table} ${change}`);
  await old.baseline();
  await old.flush();
  await old.close();

  const audit = await attach(options);
  onTestFinished(() => audit.close());
  await audit.flush();
  const { dir } = await dataOf("0.4.0");
  await writeFile(join(dir, "own.pem"), serviceCertificate);
  await Promise.all(cases.map(([table]) => writeFile(join(dir, table), audit.export({ table, key: 1 }))));
  const words = cases.map(([table]) => [table, "--service-cert", "own.pem"]);
  const expected = cases.map(([, type, , result]) => ({
    result,
    events: { spellings: type === "numeric" ? "several" : "unknown" },
  }));
  const verdicts = await Promise.all(words.map((each) => todayIn(dir).verdict("verify", ...each)));
  expect(verdicts.flatMap(({ lines }) => lines)).toMatchObject(expected);
  expect(verifyInPython(words, dir)).toMatchObject(expected);
  for (const [table, , , result] of cases) {
    const doubt = await Array.fromAsync(audit.history(table, 1)).then(() => undefined, errorCode);
    expect(doubt, table).toBe(result === "limited" ? "incomplete" : undefined);
  }
});
