/**
 * Makes an audit log with the library of a release: the tables of a real PostgreSQL, the node that
 * proves them, and a report. One person is erased, and the last event still waits in the
 * database. From 0.4.0 on, the log also has expired events, a hold, and a batch that has skipped
 * the id of that last event. From 0.5.0 on, the expiry leaves a pack. From 0.6.0 on, the
 * hold of a person has one of a query beside it.
 */
import { execFileSync } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import pg from "pg";
import { hasEmbedded, hasLogs, type Programs, until, voting } from "./programs.js";
import type { AuditLogReport } from "./report.js";

/** The name of the log, and what it watches. */
export const SHOP = { name: "shop", tables: { invoices: { person: "customer", omit: ["pin"] } } } as const;
const LOGINS = "select number from sealane_audit.versions where what = 'login'";

/** Writes the folder `audit` in the current directory. `PGDATABASE` names an empty database. */
export async function makeAuditLog({ name, command, library }: Programs): Promise<AuditLogReport> {
  await mkdir("audit");
  const [database, slowWriter] = [new pg.Client(), new pg.Client()];
  await Promise.all([database.connect(), slowWriter.connect()]);
  const node = await library.node.startNode({
    app: library.auditApp.auditApp,
    dataDir: "audit/node0",
    service: { type: "new" },
  });
  try {
    const keyFile = ["--api-key", "audit/shop.key"];
    await command.run("user", "add", "shop", "--role", "recorder", ...keyFile, ...voting("audit/node0", node));
    await database.query("create table invoices (id int primary key, customer text, cents int, pin text)");
    const audit = await library.audit.attach({
      ...SHOP,
      database,
      urls: [node.apiUrl],
      serviceCertificate: node.serviceCertificate ?? "",
      apiKey: await readFile("audit/shop.key", "utf8"),
    });
    if (hasEmbedded(name)) {
      await database.query("insert into invoices values (4, 'Lin', 300, '3456'); update invoices set cents = 350");
      await audit.flush();
      const before = new Date(Date.now() + 1);
      await until(async () => (await audit.expire({ before, who: "dpo" })).expired > 0);
    }
    await database.query(`
      set audit.who = 'ada';
      insert into invoices values (1, 'Zoë', 900, '1234'), (2, 'Kim', 500, '5678');
      update invoices set cents = 950 where id = 1;
      delete from invoices where customer = 'Kim';
    `);
    await audit.record({ what: "login", who: "web", person: "Zoë" });
    await audit.erase("Kim");
    await slowWriter.query("begin; insert into invoices values (3, 'Grace', 100, '9012')");
    if (hasEmbedded(name)) await audit.hold("case-12", { person: "Zoë", kind: "customer" });
    if (hasLogs(name)) await audit.hold("case-13", { select: LOGINS });
    await writeFile("audit/audit.html", audit.export());
    const checked = await audit.check();
    await audit.close();
    await slowWriter.query("commit");

    const dump = execFileSync("pg_dump", ["--inserts", "--no-owner"], { encoding: "utf8" });
    // Lines with a backslash are commands of psql, which no server knows.
    await writeFile("audit/database.sql", dump.replace(/^\\.*\n/gm, ""));
    const check = ["verify", "audit.html", "--list", "--service-cert", "node0/service.pem"];
    return { checked, verdicts: [await command.in("audit").verdict(...check)] };
  } finally {
    await Promise.all([node.stop(), database.end(), slowWriter.end()]);
  }
}
