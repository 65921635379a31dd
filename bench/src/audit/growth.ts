/** What the daily jobs of an audit log cost, beside the same jobs in a log of a tenth the size. */
import { mkdir, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { type Audit, attach, type CheckOptions } from "@sealane/audit";
import { auditApp } from "@sealane/audit/app";
import { startCluster } from "@sealane/node/testing";
import pg from "pg";
import { withDirectory } from "../measure/directory.js";
import { type Section, verdict } from "../measure/report.js";
import { ratios, shuffled, spreadOf } from "../measure/statistics.js";
import { type Postgres, startPostgres } from "./postgres.js";

const SCHEMA = `
  create table addresses (id int primary key, street text, city text);
  create table customers (id int primary key, name text, email text, address int references addresses);
  create table invoices (id int primary key, customer int references customers, cents int, state text, note text);
  create index on customers (address);
  create index on invoices (customer)`;
const TABLES = {
  addresses: { person: "id", omit: [] },
  customers: { person: "id", omit: [] },
  invoices: { person: "customer", omit: [] },
};
/** Each customer of a day makes ten events in four rows. */
const DAY_CUSTOMERS = 1_000;
const DAY_EVENTS = 10 * DAY_CUSTOMERS;
/** Linux counts processor time in steps of 10 ms, so one job would be too short to measure. */
const ROUND_ROWS = 8;
const ROUND_PERSONS = 8;
const LOG_BYTES = `select sum(pg_total_relation_size(oid))::float8 as bytes from pg_class
  where relkind = 'r' and relnamespace = 'sealane_audit'::regnamespace`;

interface Figure {
  readonly unit: string;
  readonly values: number[];
}

interface Shop {
  readonly postgres: Postgres;
  readonly pool: pg.Pool;
  readonly audit: Audit;
  readonly name: string;
  readonly figures: Map<string, Figure>;
  days: number;
}

export async function* benchAuditGrowth(isQuick: boolean): AsyncGenerator<Section> {
  yield await withDirectory(async (directory) => {
    const postgres = await startPostgres(directory);
    const closing: (() => Promise<unknown>)[] = [() => postgres.stop()];
    try {
      const days = isQuick ? 2 : 20;
      const few = await grownShop(postgres, directory, days, closing);
      const many = await grownShop(postgres, directory, 10 * days, closing);
      for (let round = 1; round <= (isQuick ? 2 : 5); round++)
        for (const shop of shuffled([few, many])) await doJobs(shop, round);
      return {
        title: "A growing audit log",
        measures: [few, many].flatMap(({ name: contestant, figures }) =>
          [...figures].map(([what, { unit, values }]) => ({ what, unit, contestant, value: spreadOf(values) })),
        ),
        verdicts: [...many.figures].map(([what, { values }]) => ({
          ...verdict(what, few.name, spreadOf(ratios(values, few.figures.get(what)?.values ?? []))),
          contestant: many.name,
        })),
        remarks: [(await postgres.run("postgres", "-V")).trim()],
      };
    } finally {
      for (const close of closing.reverse()) await close();
    }
  });
}

/** Each shop has a database and a node of its own. */
async function grownShop(postgres: Postgres, parent: string, days: number, closing: (() => Promise<unknown>)[]) {
  const [database, apiKey, events] = [`shop${days}`, crypto.randomUUID(), days * DAY_EVENTS];
  const dir = join(parent, database);
  await Promise.all([mkdir(dir), postgres.run("createdb", database)]);
  const users = { relay: { apiKey, roles: ["recorder"] } };
  const cluster = await startCluster({ app: auditApp, nodes: 1, users, dir });
  const pool = new pg.Pool({ ...postgres.connection, database });
  closing.push(() => Promise.all([cluster.stop(), pool.end()]));
  await pool.query(SCHEMA);
  const { urls, serviceCertificate } = cluster;
  const audit = await attach({ database: pool, urls, serviceCertificate, apiKey, tables: TABLES, relay: false });
  closing.push(() => audit.close());
  await audit.baseline();

  const name = `${events.toLocaleString("en-US")} events`;
  const shop: Shop = { postgres, pool, audit, name, figures: new Map(), days: 0 };
  while (shop.days < days) await liveOneDay(shop);
  const forEachEvent = async (what: string, work: () => Promise<unknown>): Promise<void> => {
    const began = performance.now();
    await work();
    note(shop, `${what}, for an event`, "µs", (1_000 * (performance.now() - began)) / events);
  };
  await forEachEvent("the relay and its node", () => audit.flush());
  await forEachEvent("the first check", () => check(audit));
  await pool.query("vacuum analyze");
  await pool.query("checkpoint");
  note(shop, "the database, for an event", "bytes", (await pool.query(LOG_BYTES)).rows[0].bytes / events);
  note(shop, "the node's folder, for an event", "bytes", (await bytesIn(dir)) / events);
  return shop;
}

async function liveOneDay(shop: Shop): Promise<void> {
  const [first, last] = [shop.days * DAY_CUSTOMERS, ++shop.days * DAY_CUSTOMERS - 1];
  const [customers, invoices] = [`id between ${first} and ${last}`, `id between ${2 * first} and ${2 * last + 1}`];
  await shop.pool.query(`
    insert into addresses select n, n || ' Old Street', 'Leeds' from generate_series(${first}, ${last}) as n;
    insert into customers select n, 'Customer ' || n, n || '@example.com', n from generate_series(${first}, ${last}) as n;
    insert into invoices select n, n / 2, n % 9973, 'draft', md5(n::text) from generate_series(${2 * first}, ${2 * last + 1}) as n;
    update addresses set street = id || ' New Street' where ${customers};
    update customers set email = id || '@example.org' where ${customers};
    update invoices set state = 'sent' where ${invoices};
    update invoices set state = 'paid' where ${invoices}`);
}

/** The rows and the persons are from the first day. */
async function doJobs(shop: Shop, round: number): Promise<void> {
  const { audit, pool } = shop;
  const persons = Array.from({ length: ROUND_PERSONS }, (_, index) => round * ROUND_PERSONS + index);
  await liveOneDay(shop);
  await pool.query(`delete from invoices where customer in (${persons});
    delete from customers where id in (${persons}); delete from addresses where id in (${persons})`);
  await audit.flush();
  await timed(shop, "the file of one row", ROUND_ROWS, async () => {
    let bytes = 0;
    for (let index = 0; index < ROUND_ROWS; index++) {
      let file = "";
      const key = DAY_CUSTOMERS + round * ROUND_ROWS + index;
      for await (const text of audit.export({ table: "invoices", key })) file += text;
      bytes += file.length - file.lastIndexOf("<plaintext>");
    }
    note(shop, "the file of one row, without its viewer", "bytes", bytes / ROUND_ROWS);
  });
  await timed(shop, "erase of one person", ROUND_PERSONS, async () => {
    for (const person of persons) await erase(audit, `${person}`);
  });
  await timed(shop, "a daily check", 1, () => check(audit, { quick: true }));
}

/** The address goes first, because the erasure of its customer would otherwise be incomplete. */
async function erase(audit: Audit, id: string): Promise<void> {
  const erased = (await audit.erase(id, { kind: "addresses" })) + (await audit.erase(id, { kind: "customers" }));
  const left = await audit.tablesWith(id, "customers");
  if (erased !== 14 || left.length > 0) throw new Error(`the log has erased ${erased} of 14 events`);
}

async function check(audit: Audit, options?: CheckOptions): Promise<void> {
  const { findings } = await audit.check(options);
  if (findings.length > 0) throw new Error(`the check has found ${JSON.stringify(findings[0])}`);
}

/** A job may wait a second for the end of its period, which would hide its growth on the clock. */
async function timed(shop: Shop, what: string, jobs: number, work: () => Promise<void>): Promise<void> {
  const [began, own, server] = [performance.now(), process.cpuUsage(), shop.postgres.cpuMs()];
  await work();
  const { user, system } = process.cpuUsage(own);
  note(shop, `${what}, on the clock`, "ms", (performance.now() - began) / jobs);
  note(shop, `${what}, processor time`, "ms", ((user + system) / 1_000 + shop.postgres.cpuMs() - server) / jobs);
}

function note({ figures }: Shop, what: string, unit: string, value: number): void {
  figures.set(what, { unit, values: [...(figures.get(what)?.values ?? []), value] });
}

async function bytesIn(dir: string): Promise<number> {
  let bytes = 0;
  for (const name of await readdir(dir, { recursive: true }))
    bytes += (await stat(join(dir, name)).catch(() => undefined))?.size ?? 0; // The node may have removed it.
  return bytes;
}
