/**
 * Shows the whole path on this machine: a database changes, the ledger proves it, a customer checks
 * the proof, and an operator fails to rewrite the past.
 */
import { readFile } from "node:fs/promises";
import { PGlite } from "@electric-sql/pglite";
import { connect } from "@sealane/client";
import { startCluster } from "@sealane/node/testing";
import { auditApp } from "./app.js";
import { audit, type Proof, verify } from "./proof.js";
import { relay } from "./relay.js";

const say = (text: string): void => void process.stdout.write(`${text}\n`);

say("Starting a database and a ledger with three nodes…");
const database = new PGlite(); // a PostgreSQL inside this process
await database.exec(await readFile(new URL("../audit-log.sql", import.meta.url), "utf8"));
const apiKey = crypto.randomUUID();
const cluster = await startCluster({
  app: auditApp,
  users: { relay: { apiKey, roles: ["recorder", "auditor"] } },
});
const ledger = connect<typeof auditApp>({ ...cluster, headers: () => ({ "x-api-key": apiKey }) });
try {
  await database.exec(`
    create table invoices (number int primary key, customer text, cents int);
    create trigger audit after insert or update or delete on invoices for each row execute function note_change();
    set audit.who = 'ada';
    insert into invoices values (1, 'Harbour Ltd', 120000);
    set audit.who = 'grace';
    update invoices set cents = 90000 where number = 1;
  `);
  say(`\nAda wrote an invoice and Grace changed it. The ledger has ${await relay(database, ledger)} events now.`);

  const { rows } = await database.query<Proof>("select event, receipt from audit_log order by number desc limit 1");
  const [proof] = rows;
  if (proof === undefined) throw new Error("the trigger has noted nothing");
  say(`\nThis is what the customer gets, with a receipt of ${proof.receipt.length} bytes:\n  ${proof.event}`);
  const txId = await verify(proof, cluster.serviceCertificate);
  say(`The customer has checked it without the database and without the ledger. It is transaction ${txId}.`);

  await database.exec(
    "update audit_log set event = replace(event, 'grace', 'ada'); delete from audit_log where number = 1;",
  );
  say("\nAn operator of the database now blames Ada for the change, and removes the first event.");
  for (const { id, problem } of await audit(database, ledger, cluster.serviceCertificate)) {
    say(`The audit finds: event ${id} was ${problem}.`);
  }
} finally {
  ledger.close();
  await cluster.stop();
  await database.close();
}
