/** PostgreSQL inside this process, and a real node. */
import { PGlite } from "@electric-sql/pglite";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { describeExport } from "@sealane/receipt/audit";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { auditApp } from "../src/app.js";
import { type Audit, type AuditOptions, attach } from "../src/index.js";
import { apiKey, fileOf, readFile, users } from "./log.js";

const database = new PGlite();
const tables = { invoices: { person: "customer", omit: ["pin"] } };
let cluster: Awaited<ReturnType<typeof startCluster>>;
let options: AuditOptions;
let audit: Audit;
let html: string;
const read = (text: string) => readFile(text, cluster.serviceCertificate);

beforeAll(async () => {
  cluster = await startCluster({ app: auditApp, nodes: 1, users });
  options = { database, urls: cluster.urls, serviceCertificate: cluster.serviceCertificate, apiKey, tables };
  await database.exec("create table invoices (id int primary key, customer text, cents numeric, pin text)");
  await expect(attach({ ...options, apiKey: "wrong" })).rejects.toMatchObject({ code: "unauthenticated" });
  audit = await attach(options);
  await database.exec(`
    set audit.who = 'ada';
    insert into invoices values (1, 'zoë@example.com', 12345678901234567890, 'secret'), (2, '</script>', 5, 'secret');
    update invoices set customer = 'kim' where id = 1;
  `);
  await database.exec("begin; delete from invoices; rollback; truncate invoices");
  await audit.record({ what: "login", who: "web", person: "zoë@example.com", data: { from: "192.0.2.1" } });
  await audit.record({ what: "start" });
  html = await fileOf(audit);
}, 60_000);
afterAll(async () => {
  await audit?.close();
  await cluster?.stop();
  await database.close();
});

test("the auditor's file shows each committed change and event", async () => {
  const { events, rows, facts } = await read(html);
  expect(events).toMatchObject([
    { what: "watch", table: "invoices", omitted: ["pin"] },
    { who: "ada", what: "insert", table: "public.invoices", before: null, after: { id: 1 } },
    { what: "insert", after: { customer: "</script>" } },
    { what: "update", before: { customer: "zoë@example.com" }, after: { customer: "kim" } },
    { what: "truncate", table: "public.invoices" },
    { who: "web", what: "login", data: { from: "192.0.2.1" } },
    { who: "ada", what: "start" },
  ]);
  expect(rows[5]?.caller).toBe("web");
  expect([html.includes("12345678901234567890"), html.includes('secret\\"')]).toEqual([true, false]);
  expect(describeExport(facts)).toMatchObject({
    title: "The period is complete: 7 events (asserted by the operators)",
    isWhole: true,
  });
});

test("an event that is left out, changed, added or emptied spoils the file", async () => {
  const lines = html.split("\n");
  const at = lines.findIndex((line) => line.includes('"salt"') && line.includes("login"));
  const line = lines[at] ?? "";
  const { salt, event } = JSON.parse(line);
  const shifted = JSON.stringify({ salt: `${salt}7b`, event: event.slice(1) });
  for (const replaced of [[], [line.replace("web", "ada")], [line, line], [shifted]])
    await expect(read(lines.toSpliced(at, 1, ...replaced).join("\n"))).rejects.toMatchObject({ name: "ReceiptError" });
  await expect(read(lines.toSpliced(-3, 1).join("\n"))).rejects.toThrow("left out");
  const { events, facts } = await read(lines.with(at, "{}").join("\n"));
  expect([events[5], describeExport(facts).isWhole]).toEqual(["missing", false]);
});

test("attaching again changes nothing, and mistakes are refused", async () => {
  await (await attach(options)).close();
  expect((await database.query("select from sealane_audit.events")).rows).toHaveLength(7);
  const refusals: [object, string][] = [
    [{ tables: { nothing: {} } }, '"nothing" does not exist'],
    [{ tables: { invoices: { person: "costumer" } } }, 'no column "costumer"'],
    [{ tables: { invoices: { persons: "customer" } } }, "takes { person"],
    [{ tables: ["invoices"] }, "takes { person"],
    [{ tables: { "sealane_audit.events": {} } }, "cannot watch itself"],
    [{ name: "a b" }, '"name"'],
  ];
  for (const [wrong, message] of refusals) await expect(attach({ ...options, ...wrong })).rejects.toThrow(message);
});

test("a program starts although the ledger refuses it, and hears of that", async () => {
  const errors: unknown[] = [];
  const refused = await attach({ ...options, apiKey: "wrong", onError: (error) => errors.push(error) });
  await vi.waitFor(() => expect(errors[0]).toMatchObject({ code: "unauthenticated" }), { timeout: 300_000 });
  await refused.close();
});

test("only a recorder continues a log, and only with its next event", async () => {
  const send = async (key: string, first: number) => {
    const client = connect({ ...cluster, headers: () => ({ "x-api-key": key }) });
    const body = { first, digests: [Buffer.alloc(32).toString("base64")], erased: [] };
    return client.call("POST /audit/logs/:log", { params: { log: "other" }, body }).finally(() => client.close());
  };
  await expect(send(users.auditor.apiKey, 1)).rejects.toMatchObject({ code: "forbidden" });
  await send(apiKey, 1);
  for (const first of [1, 3]) await expect(send(apiKey, first)).rejects.toMatchObject({ code: "conflict" });
});

test("a ledger that has lost events gets them again, with the same numbers", async () => {
  const again = await attach({ ...options, name: "restored" });
  expect(await again.check()).toMatchObject({ events: 7, problems: 0 });
  await again.close();
});

test("an erased person is gone, and the file says so, also for an earlier period", async () => {
  const until = new Date((await read(html)).facts.until);
  expect(await audit.erase("zoë@example.com", { data: "request 17" })).toBe(3);
  expect(JSON.stringify((await database.query("select * from sealane_audit.events")).rows)).not.toMatch(/zoë|192\.0/);
  const { events, facts } = await read(await fileOf(audit, { until }));
  expect(events.map((each) => each.what ?? each).join()).toBe("watch,erased,insert,erased,truncate,erased,start");
  expect(describeExport(facts)).toMatchObject({
    title: "The period is complete: 7 events, 3 erased (asserted by the operators)",
    isWhole: true,
  });
  const recorded = await read(await fileOf(audit, { until, record: true }));
  expect(describeExport(recorded.facts)).toMatchObject({ level: "recorded", isWhole: true });
});

test("the check finds rows that were changed, removed or added, and a trigger that is off", async () => {
  expect(await audit.check()).toEqual({ events: 8, erased: 3, problems: 0, findings: [] });
  const forged = `'{"at" : "2001-01-01T00:00:00.000Z", "who" : "ada"}'`;
  await database.exec(`
    update sealane_audit.events set event = replace(event, 'ada', 'kim') where number = 3;
    delete from sealane_audit.events where number = 5;
    update sealane_audit.events set event = null, salt = null where number = 7;
    insert into sealane_audit.events (number, digest, salt, event)
      select number, sha256(salt || ${forged}), salt, ${forged}
      from unnest(array[1, 0, 999, null]) as number, sha256('salt') as salt;
    alter table invoices disable trigger sealane_audit;
  `);
  const { findings } = await audit.check();
  expect(findings.map((each) => Object.values(each).join(" "))).toEqual([
    ...["added 1", "changed 3", "removed 5", "removed 7", "late 9", "added 0", "added 999", "unwatched invoices"],
  ]);
});
