/** What the audit log costs PostgreSQL, beside the trigger that most applications begin with. */
import { type Audit, attach, type Watched } from "@sealane/audit";
import { auditApp } from "@sealane/audit/app";
import { startCluster } from "@sealane/node/testing";
import pg from "pg";
import { withDirectory } from "../measure/directory.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { ratios, shuffled, spreadOf } from "../measure/statistics.js";
import { type Postgres, startPostgres } from "./postgres.js";

const PLAIN = "a plain jsonb trigger";
const TABLES = ["accounts", "branches", "tellers", "history"].map((name) => `pgbench_${name}`);
const PLAIN_SQL = `
  create schema audit;
  create table audit.events (id bigint generated always as identity primary key, at timestamptz default clock_timestamp(),
    who text default session_user, name text, action text, before jsonb, after jsonb);
  create function audit.note() returns trigger language plpgsql as $$ begin
    insert into audit.events (name, action, before, after) values (tg_table_name, tg_op, to_jsonb(old), to_jsonb(new));
    return null;
  end $$;
  ${TABLES.map((table) => `create trigger audit after insert or update or delete on ${table} for each row execute function audit.note()`).join(";")}`;
const CONTESTANTS: Readonly<Record<string, string | Watched>> = {
  "no trigger": "select",
  [PLAIN]: PLAIN_SQL,
  sealane: { omit: [] },
  "sealane, with person and omit": { person: "bid", omit: ["filler"] },
};
const LOG_TABLES = `select oid, oid::regclass::text as table from pg_class
  where relkind = 'r' and relnamespace::regnamespace::text like '%audit'`;
const LOG_BYTES = `select coalesce(sum(pg_total_relation_size(oid)), 0)::float8 as bytes from (${LOG_TABLES}) as own`;

interface Bench {
  readonly postgres: Postgres;
  newDatabase(): Promise<{ name: string; pool: pg.Pool }>;
  open(pool: pg.Pool, tables: Record<string, Watched>, relay?: boolean): Promise<Audit>;
}

export async function* benchAudit(isQuick: boolean): AsyncGenerator<Section> {
  yield await withDirectory(async (directory) => {
    const postgres = await startPostgres(directory);
    const apiKey = crypto.randomUUID();
    const cluster = await startCluster({ app: auditApp, nodes: 1, users: { relay: { apiKey, roles: ["recorder"] } } });
    const { urls, serviceCertificate } = cluster;
    const pools: pg.Pool[] = [];
    const bench: Bench = {
      postgres,
      async newDatabase() {
        const name = `bench${pools.length}`;
        await postgres.run("createdb", name);
        const pool = new pg.Pool({ ...postgres.connection, database: name });
        pools.push(pool);
        return { name, pool };
      },
      open: (database, tables, relay = false) => attach({ database, urls, serviceCertificate, apiKey, tables, relay }),
    };
    try {
      const parts = [await pgbench(bench, isQuick), await omitted(bench, isQuick), await baseline(bench, isQuick)];
      const [measures, verdicts] = [parts.flatMap((part) => part.measures), parts.flatMap((part) => part.verdicts)];
      return {
        title: "The audit log for PostgreSQL",
        measures,
        verdicts,
        remarks: [(await postgres.run("postgres", "-V")).trim()],
      };
    } finally {
      await Promise.all([cluster.stop(), ...pools.map((pool) => pool.end())]);
      await postgres.stop();
    }
  });
}

type Part = { measures: Measure[]; verdicts: Verdict[] };

/**
 * Each transaction of pgbench changes four rows. The relay runs meanwhile, and sends all events.
 */
async function pgbench({ postgres, newDatabase, open }: Bench, isQuick: boolean): Promise<Part> {
  // The index merges its parts after 32,768 events. So each round has that work once.
  const transactions = isQuick ? 1_000 : 8_192;
  const contestants = [];
  for (const [contestant, setUp] of Object.entries(CONTESTANTS)) {
    const { name, pool } = await newDatabase();
    await postgres.run("pgbench", "-i", name);
    const tables = typeof setUp === "string" ? undefined : Object.fromEntries(TABLES.map((table) => [table, setUp]));
    if (tables === undefined) await pool.query(`${setUp}`);
    const audit = tables && (await open(pool, tables));
    await audit?.baseline();
    await audit?.flush();
    await audit?.close();
    await pool.query("vacuum analyze");
    contestants.push({ contestant, name, pool, tables, cpu: [] as number[], bytes: [] as number[] });
  }
  for (let round = 0; round < (isQuick ? 2 : 5); round++) {
    for (const { name, pool, tables, cpu, bytes } of shuffled(contestants)) {
      const size = async (): Promise<number> => (await pool.query(LOG_BYTES)).rows[0].bytes;
      const audit = tables && (await open(pool, tables, true));
      const [bytesBefore, cpuBefore] = [await size(), postgres.cpuMs()];
      await postgres.run("pgbench", "-n", "-t", `${transactions}`, name);
      await audit?.flush();
      await audit?.close();
      for (const { table } of (await pool.query(LOG_TABLES)).rows) await pool.query(`vacuum ${table}`);
      bytes.push(((await size()) - bytesBefore) / (4 * transactions));
      cpu.push((1_000 * (postgres.cpuMs() - cpuBefore)) / transactions);
      await pool.query(`vacuum ${TABLES}`);
    }
  }
  const peer = contestants.find(({ contestant }) => contestant === PLAIN);
  return {
    measures: contestants.flatMap(({ contestant, cpu, bytes }) => [
      { what: "PostgreSQL's processor time for a transaction", unit: "µs", contestant, value: spreadOf(cpu) },
      { what: "space for an event", unit: "bytes", contestant, value: spreadOf(bytes) },
    ]),
    verdicts: contestants
      .filter(({ tables }) => tables !== undefined)
      .flatMap(({ contestant, cpu, bytes }) => [
        { ...verdict("PostgreSQL's processor time", PLAIN, spreadOf(ratios(cpu, peer?.cpu ?? []))), contestant },
        { ...verdict("space", PLAIN, spreadOf(ratios(bytes, peer?.bytes ?? []))), contestant },
      ]),
  };
}

async function omitted({ postgres, newDatabase, open }: Bench, isQuick: boolean): Promise<Part> {
  const { pool } = await newDatabase();
  await pool.query(`create table files (id int primary key, count int, file bytea); alter table files alter file set storage external;
    insert into files values (0, 0, null), (1, 0, repeat('x', 5000000)::bytea)`);
  await (await open(pool, { files: { omit: ["file"] } })).close();
  const times: [number[], number[]] = [[], []];
  for (let round = 0; round < (isQuick ? 2 : 5); round++) {
    for (const [id, own] of times.entries()) {
      const before = postgres.cpuMs();
      for (let count = 0; count < 2_000; count++)
        await pool.query("update files set count = count + 1 where id = $1", [id]);
      own.push(postgres.cpuMs() - before);
    }
  }
  return {
    measures: [],
    verdicts: [
      verdict("an update beside an omitted column of 5 MB", "an empty one", spreadOf(ratios(times[1], times[0]))),
    ],
  };
}

async function baseline({ postgres, newDatabase, open }: Bench, isQuick: boolean): Promise<Part> {
  const sizes = isQuick ? [20_000, 100_000] : [100_000, 1_000_000];
  const peaks: { server: number; relay: number }[] = [];
  const measures: Measure[] = [];
  for (const rows of sizes) {
    const { pool } = await newDatabase();
    await pool.query(
      `create table big (id int primary key, name text); insert into big select n, md5(n::text) from generate_series(1, ${rows}) n`,
    );
    const peak = { server: 0, relay: 0 };
    const sampling = setInterval(() => {
      peak.server = Math.max(peak.server, postgres.privateBytes());
      peak.relay = Math.max(peak.relay, process.memoryUsage.rss());
    }, 50);
    const began = performance.now();
    const audit = await open(pool, { big: {} });
    await audit.baseline();
    await audit.flush();
    await audit.close();
    clearInterval(sampling);
    peaks.push(peak);
    const what = `a baseline of ${rows.toLocaleString("en-US")} rows`;
    measures.push({ what, unit: "s", contestant: "sealane", value: spreadOf([(performance.now() - began) / 1_000]) });
  }
  const [few, many] = sizes.map((rows) => `${rows.toLocaleString("en-US")} rows`);
  const growth = (side: "server" | "relay") => spreadOf([(peaks[1]?.[side] ?? 0) / (peaks[0]?.[side] ?? 1)]);
  return {
    measures,
    verdicts: [
      verdict(`PostgreSQL's memory in a baseline of ${many}`, `${few}`, growth("server")),
      verdict(`the relay's memory in a baseline of ${many}`, `${few}`, growth("relay")),
    ],
  };
}
