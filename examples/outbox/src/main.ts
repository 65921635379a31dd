/** Takes payments, of which the database refuses some, while a relay moves their events. */
import { randomInt, randomUUID } from "node:crypto";
import { setTimeout } from "node:timers/promises";
import { open } from "@sealane/embedded";
import { openDatabase } from "./databases.js";
import { addEvent, outboxTables, relay } from "./outbox.js";

const IDLE_MS = 20;
/** A value has violated a check: the codes of PostgreSQL and of SQLite. */
const REFUSED: readonly unknown[] = ["23514", 275];

const [place = "shop.db", folder = "ledger", count = "10"] = process.argv.slice(2);
const database = openDatabase(place);
const ledger = await open(folder);
await database.transaction([
  ["create table if not exists payments (id text primary key, tenant text, total integer check (total > 0))"],
  ...outboxTables(database),
]);

let isPaying = true;
await Promise.all([payAll(), relayAll()]);
await Promise.all([ledger.close(), database.close()]);

async function payAll(): Promise<void> {
  for (let left = Number(count); left > 0; left--) {
    await pay(randomInt(2) === 0 ? "acme" : "Müller & Co", randomInt(-250, 1_000));
    await setTimeout(1);
  }
  isPaying = false;
}

async function pay(tenant: string, total: number): Promise<void> {
  const id = randomUUID();
  // The ledger's own time is that of the relay.
  const value = { action: "payment.received", payment: id, total, at: new Date() };
  try {
    await database.transaction([
      addEvent({ tenant, caller: "ada", tags: [`payment:${id}`], value }),
      ["insert into payments values ($1, $2, $3)", id, tenant, total],
    ]);
    print(`committed ${id}`);
  } catch (error) {
    const { code, errcode } = error as { code?: unknown; errcode?: unknown };
    if (!REFUSED.includes(errcode ?? code)) throw error;
    print(`rolled back ${id}`);
  }
}

async function relayAll(): Promise<void> {
  for (;;) {
    const isLast = !isPaying;
    const answers = await relay(database, ledger);
    for (const { key, unchanged } of answers) print(`${unchanged ? "found" : "appended"} ${key}`);
    if (answers.length > 0) continue;
    if (isLast) return;
    await setTimeout(IDLE_MS);
  }
}

function print(line: string): void {
  process.stdout.write(`${line}\n`);
}
