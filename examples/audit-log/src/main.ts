/** A database changes, a ledger proves it, and an operator fails to rewrite the past. */
import { writeFile } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { PGlite } from "@electric-sql/pglite";
import { attach } from "@sealane/audit";
import { auditApp } from "@sealane/audit/app";
import { startCluster } from "@sealane/node/testing";

const say = (text: string): void => void process.stdout.write(`${text}\n`);

say("Starting a database and a ledger with three nodes…");
const database = new PGlite(); // a PostgreSQL inside this process
await database.exec("create table invoices (number int primary key, customer text, cents int)");
const apiKey = crypto.randomUUID();
const cluster = await startCluster({ app: auditApp, users: { relay: { apiKey, roles: ["recorder"] } } });
const { urls, serviceCertificate } = cluster;
const audit = await attach({
  database,
  urls,
  serviceCertificate,
  apiKey,
  tables: { invoices: { person: "customer", omit: [] } },
});
try {
  await database.exec(`
    set audit.who = 'ada';
    insert into invoices values (1, 'Harbour Ltd', 120000), (2, 'Kim', 500);
    set audit.who = 'grace';
    update invoices set cents = 90000 where number = 1;
    delete from invoices where customer = 'Kim';
  `);
  const select = "select number from sealane_audit.versions where data->>'customer' = $1";
  const erased = await audit.erase({ select, values: ["Kim"] });
  say(`Ada wrote two invoices, and Grace changed one. ${erased} events about Kim are erased.`);
  const file = fileURLToPath(new URL("audit.html", import.meta.url));
  await writeFile(file, audit.export());
  say(`This is what an auditor gets: ${file}`);

  await database.exec("update sealane_audit.events set who = 'ada' where who = 'grace'");
  say("An operator of the database blames Ada for the change.");
  for (const finding of (await audit.check()).findings) say(`The check finds: ${JSON.stringify(finding)}`);
} finally {
  await audit.close();
  await cluster.stop();
  await database.close();
}
