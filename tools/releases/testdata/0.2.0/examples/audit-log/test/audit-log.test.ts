/** A real PostgreSQL and a real ledger. */
import { readFile } from "node:fs/promises";
import { PGlite } from "@electric-sql/pglite";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { type AuditLedger, audit, auditApp, type Proof, relay, verify } from "../src/index.js";

const apiKey = "the key of the relay";
let cluster: Awaited<ReturnType<typeof startCluster>>;
let ledger: AuditLedger;
let database: PGlite;

beforeAll(async () => {
  const users = { relay: { apiKey, roles: ["recorder", "auditor"] } };
  cluster = await startCluster({ app: auditApp, nodes: 1, users });
  ledger = connect<typeof auditApp>({ ...cluster, headers: () => ({ "x-api-key": apiKey }) });
  database = new PGlite();
  await database.exec(await readFile(new URL("../audit-log.sql", import.meta.url), "utf8"));
  await database.exec(`
    create table ships (name text primary key, berth int);
    create trigger audit after insert or update or delete on ships for each row execute function note_change();
  `);
});
afterAll(async () => {
  ledger?.close();
  await cluster?.stop();
  await database?.close();
});

test("every change is proven, and the audit finds what an operator rewrites", async () => {
  await database.query("select set_config('audit.who', 'ada', false)");
  await database.query("insert into ships values ('Vega', 4)");
  await database.query("update ships set berth = 5");
  await database.query("delete from ships");
  await database.exec("begin; insert into ships values ('Lyra', 1); rollback;");
  expect(await relay(database, ledger)).toBe(3);
  expect(await relay(database, ledger)).toBe(0);

  const proofs = await log();
  expect(proofs.map(({ event }) => JSON.parse(event))).toMatchObject([
    { who: "ada", what: "insert", table: "ships", before: null, after: { name: "Vega", berth: 4 } },
    { what: "update", before: { berth: 4 }, after: { berth: 5 } },
    { what: "delete", before: { berth: 5 }, after: null },
  ]);
  const { serviceCertificate } = cluster;
  for (const proof of proofs) expect(await verify(proof, serviceCertificate)).toMatch(/^\d+\.\d+$/);
  expect(await audit(database, ledger, serviceCertificate)).toEqual([]);

  const [first, second, third] = proofs.map(({ event }) => String(JSON.parse(event).id));
  await database.query("update audit_log set event = replace(event, 'ada', 'eve') where id = $1", [first]);
  // The proof of another event does not help.
  await database.query(
    "update audit_log a set event = b.event, receipt = b.receipt from audit_log b where a.id = $1 and b.id = $2",
    [second, third],
  );
  await database.query("delete from audit_log where id = $1", [third]);
  expect(await audit(database, ledger, serviceCertificate)).toEqual([
    { id: first, problem: "changed" },
    { id: second, problem: "changed" },
    { id: third, problem: "removed" },
  ]);
});

test("a relay that lost an answer sends the event again", async () => {
  await database.query("insert into ships values ('Lyra', 1)");
  await relay(database, ledger);
  const before = (await log()).at(-1);
  await database.query("update audit_log set receipt = null where number = (select max(number) from audit_log)");
  expect(await relay(database, ledger)).toBe(1);
  expect(JSON.parse((await log()).at(-1)?.receipt ?? "").leaf_components).toEqual(
    JSON.parse(before?.receipt ?? "").leaf_components,
  );
});

test("nobody can replace an event of the ledger", async () => {
  const { event } = (await log()).at(-1) ?? { event: "" };
  const params = { id: String(JSON.parse(event).id) };
  const lie = ledger.call("PUT /events/:id", { params, body: { event: event.replace("Lyra", "Vega") } });
  await expect(lie).rejects.toMatchObject({ code: "conflict" });
  const stranger = connect<typeof auditApp>(cluster);
  await expect(stranger.call("GET /events")).rejects.toMatchObject({ code: "unauthenticated" });
  stranger.close();
});

async function log(): Promise<readonly Proof[]> {
  return (await database.query<Proof>("select event, receipt from audit_log order by number")).rows;
}
