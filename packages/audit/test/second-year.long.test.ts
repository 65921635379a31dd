/** An audit log while its service changes. PostgreSQL runs inside this process. */
import { createHash, X509Certificate } from "node:crypto";
import { mkdtemp, readFile as readText, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PGlite } from "@electric-sql/pglite";
import { startNode } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
import { describeExport } from "@sealane/receipt/audit";
import { expect, onTestFinished, test } from "vitest";
import { vote } from "../../node/src/host/vote.js";
import { auditApp } from "../src/app.js";
import { attach } from "../src/index.js";
import { apiKey, fileOf, readFile, users } from "./log.js";

test("the first row is proven after a new key, a replaced node and a recovery", { timeout: 120_000 }, async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-audit-"));
  // Its start blocks this process for seconds, so no request to a node may be under way.
  const database = await PGlite.create();
  const cluster = await startCluster({ app: auditApp, nodes: 1, users, dir });
  let [node] = cluster.nodes;
  onTestFinished(async () => {
    await Promise.all([cluster.stop(), node.stop(), database.close()]);
    await rm(dir, { recursive: true, force: true });
  });
  await database.exec("create table invoices (id int primary key, cents int); insert into invoices values (1, 0)");
  let years = 0;
  async function liveOneYear(recoveries = 0) {
    const { apiUrl, serviceCertificate } = node;
    const options = { database, urls: [apiUrl], serviceCertificate, apiKey, relay: false };
    const audit = await attach({ ...options, tables: { invoices: { omit: [] } } });
    await audit.baseline();
    await database.exec(`update invoices set cents = ${++years}`);
    await audit.record({ what: "login", person: "kept" });
    await audit.record({ what: "login", person: "gone" });
    const select = "select number from sealane_audit.versions where person like $1";
    if (years === 1) await audit.hold("case", { select, values: ["kept"] });
    await expect(audit.erase({ select, values: ["%"] })).rejects.toMatchObject({ code: "incomplete" });
    expect(await audit.check()).toMatchObject({ findings: [], erased: years });
    const { events, facts } = await readFile(await fileOf(audit, { table: "invoices", key: 1 }), serviceCertificate);
    expect(events.flatMap(({ after }) => after?.cents ?? [])).toEqual([...Array(years + 1).keys()]);
    expect([describeExport(facts).isWhole, facts.recoveries.length]).toEqual([recoveries === 0, recoveries]);
    await audit.close();
  }
  await liveOneYear();

  const before = node.serviceCertificate;
  const key = new X509Certificate(before).publicKey.export({ type: "spki", format: "der" });
  const current = createHash("sha256").update(key).digest("hex");
  await vote(node, cluster.memberKey, { type: "rotate-service-key", current });
  await expect.poll(() => readText(join(dir, "node0/service.pem"), "utf8"), { timeout: 30_000 }).not.toBe(before);
  await liveOneYear();

  const [first, dataDir] = [node, join(dir, "next")];
  const joining = { type: "join", url: first.apiUrl, serviceCertificate: first.serviceCertificate } as const;
  node = await startNode({ dataDir, app: auditApp, service: joining });
  await vote(first, cluster.memberKey, { type: "trust-node", nodeId: node.nodeId, host: "127.0.0.1" });
  await node.ready;
  await vote(first, cluster.memberKey, { type: "remove-node", nodeId: first.nodeId });
  await first.retired;
  await first.stop();
  await liveOneYear();

  await node.stop();
  node = await startNode({ dataDir, app: auditApp, service: { type: "recover" } });
  await liveOneYear(1);
});
