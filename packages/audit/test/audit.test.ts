/** PostgreSQL inside this process, and a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PGlite } from "@electric-sql/pglite";
import { connect } from "@sealane/client";
import { followToTable } from "@sealane/client/follow";
import { open } from "@sealane/embedded";
import { startCluster } from "@sealane/node/testing";
import { describeExport } from "@sealane/receipt/audit";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { auditApp } from "../src/app.js";
import { type Audit, type AuditOptions, attach } from "../src/index.js";
import { apiKey, fileOf, readFile, users } from "./log.js";

const database = await PGlite.create();
const tables = { invoices: { person: "customer", omit: ["pin"] } };
let cluster: Awaited<ReturnType<typeof startCluster>>;
let options: AuditOptions;
let audit: Audit;
let html: string;
const read = (text: string) => readFile(text, cluster.serviceCertificate);
const numberOf = async (condition: string) =>
  (await database.query(`select id from sealane_audit.events where ${condition} order by id`)).rows[0].id;

beforeAll(async () => {
  cluster = await startCluster({ app: auditApp, nodes: 1, users });
  options = { database, urls: cluster.urls, serviceCertificate: cluster.serviceCertificate, apiKey, tables };
  await database.exec(`create table invoices (id int primary key, customer text, cents numeric, pin text);
    insert into invoices values (0, 'kim', 1, 'secret')`);
  await expect(attach({ ...options, apiKey: "wrong" })).rejects.toMatchObject({ code: "unauthenticated" });
  audit = await attach(options);
  await audit.baseline();
  await database.exec(`
    set audit.who = 'ada';
    insert into invoices values (1, 'zoë@example.com', 12345678901234567890, 'secret'), (2, '</script>', 5, 'secret');
    update invoices set customer = 'kim' where id = 1;
  `);
  await database.exec("begin; delete from invoices; rollback; delete from invoices where id = 2");
  await audit.record({ what: "login", who: "web", person: "zoë@example.com", data: { from: "192.0.2.1" } });
  await audit.record({ what: "start" });
  html = await fileOf(audit);
}, 60_000);
afterAll(async () => {
  await audit?.close();
  await cluster?.stop();
  await database.close();
});

test("the report shows the baseline, and each committed change and event", async () => {
  const { events, rows, facts } = await read(html);
  expect(events).toMatchObject([
    { what: "start", source: "log" },
    { what: "watch", table: "public.invoices", omitted: ["pin"] },
    { what: "baseline", key: { id: 0 }, after: { customer: "kim" } },
    { what: "settled" },
    { who: "ada", login: "postgres", what: "insert", table: "public.invoices", before: null, after: { id: 1 } },
    { what: "insert", after: { customer: "</script>" } },
    { what: "update", key: { id: 1 }, before: { customer: "zoë@example.com" }, after: { customer: "kim" } },
    { what: "delete", key: { id: 2 }, after: null },
    { who: "web", what: "login", data: { from: "192.0.2.1" } },
    { who: "ada", what: "start", source: "application" },
  ]);
  expect(rows[8]?.caller).toBe("web");
  expect([html.includes("12345678901234567890"), html.includes('secret\\"')]).toEqual([true, false]);
  expect(describeExport(facts)).toMatchObject({
    title: "The period is complete: 10 events (asserted by the operators)",
    isWhole: true,
  });
});

test("an event that is left out, changed, added or emptied spoils the file", async () => {
  const lines = html.split("\n");
  const at = lines.findIndex((line) => line.includes('"seed"') && line.includes("192.0.2.1"));
  const line = lines[at] ?? "";
  const { seed, layers } = JSON.parse(line);
  const asOld = JSON.stringify({ salt: seed, event: layers[4] });
  for (const replaced of [[], [line.replace("web", "ada")], [line, line], [asOld]])
    await expect(read(lines.toSpliced(at, 1, ...replaced).join("\n"))).rejects.toMatchObject({ name: "ReceiptError" });
  await expect(read(lines.toSpliced(-3, 1).join("\n"))).rejects.toThrow("left out");
  const { events, facts } = await read(lines.with(at, "{}").join("\n"));
  expect([events[8], describeExport(facts).isWhole]).toEqual(["missing", false]);
});

test("attaching again changes nothing, and mistakes are refused", async () => {
  await (await attach(options)).close();
  await (await attach({ ...options, tables: { invoices: {} } })).close();
  expect((await database.query("select from sealane_audit.events")).rows).toHaveLength(10);
  await database.exec("create view seen as select 1");
  const refusals: [object, string][] = [
    [{ tables: { nothing: {} } }, '"nothing" does not exist'],
    [{ tables: { invoices: { person: "costumer" } } }, 'no column "costumer"'],
    [{ tables: { invoices: { omit: ["pim"] } } }, 'no column "pim"'],
    [{ tables: { invoices: { persons: "customer" } } }, 'has no option "persons"'],
    [{ tables: ["invoices"] }, "as a plain object"],
    [{ tables: { "sealane_audit.events": { omit: [] } } }, "cannot watch itself"],
    [{ tables: { seen: { omit: [] } } }, "not an ordinary table"],
    [{ relais: false }, 'has no option "relais"'],
    [{ restored: { dryrun: true } }, 'has no option "dryrun"'],
    [{ databaseTimeoutMs: 0 }, '"databaseTimeoutMs"'],
    [{ name: "a b" }, '"name"'],
    [{ name: "other" }, 'has the log "postgres"'],
  ];
  for (const [wrong, message] of refusals) await expect(attach({ ...options, ...wrong })).rejects.toThrow(message);
});

test("an option that cannot work does not widen an export or narrow a check", async () => {
  const wrong = [{ from: new Date() }, { table: undefined }, { table: "invoices", key: undefined }, { since: "2025" }];
  for (const each of wrong) await expect(fileOf(audit, each)).rejects.toThrow(TypeError);
  for (const each of [{ full: false }, { lateMs: Number.NaN }, { quick: true, since: new Date() }])
    await expect(audit.check(each)).rejects.toThrow(TypeError);
});

test("a program starts although the ledger refuses it, and hears of that", async () => {
  const errors: unknown[] = [];
  const refused = await attach({ ...options, apiKey: "wrong", onError: (error) => errors.push(error) });
  await vi.waitFor(() => expect(errors[0]).toMatchObject({ code: "unauthenticated" }), { timeout: 300_000 });
  await refused.close();
});

test("only a recorder continues a log, only with its next event, and never in the old form", async () => {
  const send = async (key: string, first: number, log = "other") => {
    const client = connect({ ...cluster, headers: () => ({ "x-api-key": key }) });
    const body = { first, digests: [Buffer.alloc(32).toString("base64")], erased: [] };
    return client.call("POST /audit/logs/:log", { params: { log }, body }).finally(() => client.close());
  };
  await expect(send(users.auditor.apiKey, 1)).rejects.toMatchObject({ code: "forbidden" });
  await send(apiKey, 1);
  for (const first of [1, 3]) await expect(send(apiKey, first)).rejects.toMatchObject({ code: "conflict" });
  await expect(send(apiKey, 11, "postgres")).rejects.toMatchObject({ code: "malformed" });
});

test("the relay sends nothing of a transaction that is open on its own connection", async () => {
  await database.exec("begin; insert into invoices values (99, 'never')");
  const impatient = attach({ ...options, relay: false, databaseTimeoutMs: 300 });
  await expect(impatient).rejects.toMatchObject({ code: "timeout" });
  const flushed = audit.flush();
  await database.exec("rollback");
  await flushed;
  expect(await audit.status()).toMatchObject({ recorded: 10, waiting: 0 });
});

test("a file for one row or one date has no other data, and cannot hide its own", async () => {
  const [ofRow, ofDate] = await Promise.all([
    fileOf(audit, { table: "invoices", key: 2 }),
    fileOf(audit, { table: "invoices", at: "now" }),
  ]);
  const row = await read(ofRow);
  expect(row.events.map(({ what }) => what)).toEqual(["insert", "delete"]);
  expect(describeExport(row.facts).title).toMatch(/^The history of id = 2 in "public.invoices" is complete: 2 events/);
  expect(ofRow).not.toMatch(/"kim\\?"|zo\\u00eb|192\.0\.2/);
  const state = await read(ofDate);
  expect(state.events.map(({ id, customer }) => [id, customer])).toEqual([
    [0, "kim"],
    [1, "kim"],
  ]);
  expect(describeExport(state.facts)).toMatchObject({ isWhole: true });
  expect(ofDate.slice(ofDate.indexOf("<plaintext>\n{"))).not.toMatch(/\/script|zo\\u00eb|192\.0\.2/);

  // With the digest of its inner layers, an operator can close any event.
  const { createHash } = await import("node:crypto");
  const closed = (line: string, depth: number) => {
    const { seed, layers } = JSON.parse(line);
    const hashed = (inner, layer) =>
      createHash("sha256").update(inner).update(layer).update(Uint8Array.of(255)).digest();
    const inner = layers.slice(depth).reduceRight(hashed, Buffer.from(seed, "hex"));
    return JSON.stringify({ seed: inner.toString("hex"), layers: layers.slice(0, depth) });
  };
  for (const [file, word] of [
    [ofRow, "delete"],
    [ofDate, "12345678901234567890"],
  ]) {
    const lines = file.split("\n");
    const at = lines.findLastIndex((line) => line.startsWith('{"seed"') && line.includes(word));
    for (const hidden of ["{}", ...[1, 2, 3].map((depth) => closed(lines[at], depth))]) {
      const { facts } = await read(lines.with(at, hidden).join("\n"));
      expect([facts.events.missing > 0, describeExport(facts).isWhole]).toEqual([true, false]);
    }
  }
});

test("an erased event keeps its head, and the file says who erased it, also for an earlier period", async () => {
  const until = new Date((await read(html)).facts.until);
  expect(await audit.erase("zoë@example.com", { who: "dpo", data: "request 17" })).toBe(3);
  expect(JSON.stringify((await database.query("select * from sealane_audit.events")).rows)).not.toMatch(/zoë|192\.0/);
  const { rows, facts } = await read(await fileOf(audit, { until, record: true }));
  const erased = rows.filter(({ absent }) => absent === "erased");
  expect(erased.map(({ head, removal }) => [JSON.parse(head).what, removal.who])).toEqual([
    ["insert", "dpo"],
    ["update", "dpo"],
    ["login", "dpo"],
  ]);
  expect(describeExport(facts)).toMatchObject({
    title: "The period is complete: 10 events, 3 erased (recorded in the operators' ledger)",
    isWhole: true,
  });
});

test("the check finds events that were changed, removed or added, until somebody acknowledges that", async () => {
  expect(await audit.check()).toEqual({ events: 11, erased: 3, problems: 0, findings: [] });
  await database.exec(`
    update sealane_audit.events set who = 'kim' where id = ${await numberOf("what = 'delete'")};
    delete from sealane_audit.events where what = 'start' and notice is null;
    insert into sealane_audit.events (id, what) overriding system value values (0, 'forged');
    insert into sealane_audit.events (what, at) values ('forged', '2001-01-01');
  `);
  const { findings } = await audit.check();
  expect(findings.map((each) => Object.values(each).join(" "))).toEqual([
    "changed 8",
    "removed 10",
    "late 12",
    "added 0 0",
  ]);
  expect(await audit.acknowledge(["changed", "late", "added"])).toBe(3);
  expect(await audit.check()).toMatchObject({ acknowledged: 3, problems: 1, findings: [{ problem: "removed" }] });
});

test("an embedded ledger serves the log and a follower", { timeout: 60_000 }, async () => {
  const folder = await mkdtemp(join(tmpdir(), "sealane-audit-"));
  const ledger = await open(folder, { app: auditApp, as: { id: "shop", roles: ["recorder"] } });
  onTestFinished(() => ledger.close().then(() => rm(folder, { recursive: true })));
  await audit.close();
  await database.exec("drop schema sealane_audit cascade; delete from invoices");
  const own = await attach({ database, ledger, tables, relay: false });
  await own.baseline();
  await database.exec("insert into invoices values (7, 'kim', 1, 'secret')");
  await own.flush();
  const { events } = await readFile(await fileOf(own), ledger.serviceCertificate);
  expect(events.at(-1)).toMatchObject({ what: "insert", after: { id: 7 } });
  await own.close(); // The ledger stays open.
  const { serviceCertificate } = ledger;
  await followToTable(ledger, {
    serviceCertificate,
    database,
    table: "copy",
    endpoint: "/audit/batches",
    watch: false,
  });
  expect((await database.query("select distinct caller from copy")).rows).toEqual([
    { caller: "shop (program's word)" },
  ]);
});

test("a virtual column cannot be the person, because no trigger can read it", async () => {
  await database.exec(`drop schema sealane_audit cascade;
    create table guests (id int primary key, own text generated always as ('a:' || id::text) virtual)`);
  const given = {
    ...options,
    name: "guests",
    relay: false,
    tables: { guests: { person: "own", kind: "guest", omit: [] } },
  };
  await expect(attach(given)).rejects.toThrow("virtual column");
  const own = await attach({ ...given, tables: { guests: { omit: [] } } });
  onTestFinished(() => own.close());
  // Release 0.4.0 accepted these settings.
  await database.exec(`set search_path = sealane_audit;
    update tables set settings = wished(settings, '{"person": "own", "kind": "guest"}'); reset search_path`);
  await expect(own.erase("a:1", { kind: "guest" })).rejects.toThrow("virtual column");
  expect((await own.check()).findings).toMatchObject([{ problem: "unerasable" }]);
});

test("nothing is removed while an undecided column may lead to a held or an erased person", async () => {
  await database.exec(`drop schema sealane_audit cascade;
    create table buyers (id int primary key); create table sales (id int primary key); insert into buyers values (1)`);
  const given = { ...options, name: "sales", relay: false };
  const own = await attach({ ...given, tables: { buyers: { person: "id", omit: [] }, sales: { omit: [] } } });
  onTestFinished(() => own.close());
  await database.exec("alter table sales add buyer int references buyers; insert into sales values (1, 1)");
  const expire = () => own.expire({ before: new Date(0) });
  await expect(own.erase("1")).rejects.toMatchObject({ code: "undecided" });
  await expire();
  await own.hold("case", { person: "1" });
  await expect(expire()).rejects.toMatchObject({ code: "undecided" });
  await (await attach({ ...given, tables: { sales: { reveal: ["buyer"] } } })).close();
  await expire();
});
