/** The ledger loses its end, and continues under a new identity. */
import { cp, mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PGlite } from "@electric-sql/pglite";
import { connect } from "@sealane/client";
import { Auditor } from "@sealane/client/auditor";
import { startNode } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { expect, onTestFinished, test } from "vitest";
import { audit, auditApp, type Proof, relay, verify } from "../src/index.js";

test("the audit accepts the events that the ledger has kept, and names those that it has lost", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-audit-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const database = new PGlite();
  onTestFinished(() => database.close());
  await database.exec(await readFile(new URL("../audit-log.sql", import.meta.url), "utf8"));
  await database.exec("create table ships (name text); call watch_table('ships');");
  const apiKey = "the key of the relay";
  const headers = () => ({ "x-api-key": apiKey });
  const record = async (users: Parameters<typeof startCluster>[0]): Promise<void> => {
    const cluster = await startCluster({ app: auditApp, nodes: 1, dir, ...users });
    const ledger = connect<typeof auditApp>({ ...cluster, headers });
    await database.exec("insert into ships values ('Vega')");
    await relay(database, ledger);
    ledger.close();
    await cluster.stop();
  };
  await record({ users: { relay: { apiKey, roles: ["recorder", "auditor"] } } });
  await cp(join(dir, "node0"), join(dir, "copy"), { recursive: true });
  await record({});

  const node = await startNode({ app: auditApp, dataDir: join(dir, "copy"), service: { type: "recover" } });
  onTestFinished(() => node.stop());
  const { apiUrl, serviceCertificate = "" } = node;
  const ledger = connect<typeof auditApp>({ urls: [apiUrl], serviceCertificate, headers });
  onTestFinished(() => ledger.close());
  const sql = "select id, event, receipt from audit_log order by number";
  const [kept, lost] = (await database.query<Proof & { id: string }>(sql)).rows;
  if (kept === undefined || lost === undefined) throw new Error("there are two events");
  expect(await audit(database, ledger, serviceCertificate)).toEqual([{ id: lost.id, problem: "lost" }]);

  const { consistency } = await new Auditor(ledger, { serviceCertificate }).confirm(kept.receipt);
  expect(await verify({ ...kept, consistency }, serviceCertificate)).toMatch(/^2\.\d+$/);
  await database.exec("update audit_log set event = replace(event, 'Vega', 'Lyra')");
  expect(await audit(database, ledger, serviceCertificate)).toEqual(
    [kept, lost].map(({ id }) => ({ id, problem: "changed" })),
  );
});
