/** One real PostgreSQL and one node for a test file, and a new database for each test. */
import { execFile } from "node:child_process";
import { chmod, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { startCluster } from "@sealane/node/testing";
import { describeExport } from "@sealane/receipt/audit";
import pg from "pg";
import { afterAll, beforeAll, onTestFinished } from "vitest";
import { auditApp } from "../src/app.js";
import { type Audit, type AuditOptions, attach } from "../src/index.js";
import { apiKey, decided, fileOf, readFile, users } from "./log.js";
import { POSTGRES, type Running, startPostgres } from "./processes.js";

/**
 * Call it inside `describe`. The user `owner` is a superuser.
 * @param isConcurrent - Tests run side by side, so connections stay open until all have ended.
 */
export function useServer(isConcurrent = false) {
  const atEnd: (() => Promise<void>)[] = [];
  const all: Running[] = [];
  const server = { dir: "", host: "", cluster: undefined, count: 0 };
  beforeAll(async () => {
    server.dir = await mkdtemp(join(tmpdir(), "sealane-audit-"));
    await chmod(server.dir, 0o755);
    server.host = await startPostgres(all, server.dir, isConcurrent ? ["max_connections=200"] : []);
    await newLedger();
    await run("psql", "postgres", "-c", "create role app login; create role clerk login; create role anna");
  });
  afterAll(async () => {
    await Promise.all(atEnd.map((close) => close()));
    await server.cluster?.stop();
    await all[0]?.kill("SIGQUIT");
    await rm(server.dir, { recursive: true, force: true });
  });

  async function newLedger() {
    await server.cluster?.stop();
    server.cluster = await startCluster({ app: auditApp, nodes: 1, users });
  }

  async function run(program: string, ...args: string[]): Promise<string> {
    const env = { ...process.env, PGHOST: server.host, PGUSER: "owner" };
    return (await promisify(execFile)(join(POSTGRES, program), args, { env, maxBuffer: 1e9 })).stdout;
  }

  /** The role `app` owns the database, and runs `schema` in it. */
  async function newDatabase(schema = "", clauses = "") {
    const name = `db${server.count++}`;
    await run("psql", "postgres", "-c", `create database ${name} owner app ${clauses}`);
    const closing: (() => Promise<unknown>)[] = [];
    const closeAll = async () => {
      for (const close of closing.splice(0).toReversed()) await close();
    };
    if (isConcurrent) atEnd.push(closeAll);
    else onTestFinished(closeAll);
    const connection = (user: string) => ({ host: server.host, user, database: name });
    async function session(user = "app") {
      const client = new pg.Client(connection(user));
      await client.connect();
      closing.push(() => client.end());
      return client;
    }
    async function open(options: Partial<AuditOptions> = {}, user = "owner"): Promise<Audit> {
      const database = new pg.Pool(connection(user));
      closing.push(() => database.end());
      const { urls, serviceCertificate } = server.cluster;
      const audit = await attach({
        database,
        ...(!("ledger" in options) && { urls, serviceCertificate, apiKey }),
        relay: false,
        ...options,
        ...(options.tables && { tables: decided(options.tables) }),
      });
      closing.push(() => audit.close());
      return audit;
    }
    const [app, owner] = [await session(), await session("owner")];
    await app.query(schema);
    return { name, app, owner, session, open, close: closeAll };
  }

  /** Loads a dump into a new database. */
  async function restored(dump: string) {
    const copy = await newDatabase();
    await run("psql", copy.name, "-q", "-v", "ON_ERROR_STOP=1", "-f", dump);
    return copy;
  }

  async function dumpOf(name: string, ...flags: string[]): Promise<string> {
    const path = join(server.dir, `dump${server.count++}.sql`);
    await run("pg_dump", name, "-f", path, ...flags);
    return path;
  }

  /** Sends all events, and reads the report. */
  async function exported(audit: Audit, options?: Parameters<Audit["export"]>[0]) {
    await audit.baseline();
    await audit.flush();
    const html = await fileOf(audit, options);
    const read = await readFile(html, server.cluster.serviceCertificate);
    const changes = read.events.filter(({ source }) => source === "table");
    return { ...read, ...describeExport(read.facts), data: html.slice(html.lastIndexOf("<plaintext>")), changes };
  }

  async function checked(audit: Audit, options?: Parameters<Audit["check"]>[0]) {
    await audit.baseline();
    await audit.flush();
    return audit.check(options);
  }

  return { server, run, newLedger, newDatabase, restored, dumpOf, exported, checked };
}

/** A superuser gets an event trigger. The owner of the tables does not, and relies on the relay. */
export const INSTALLERS = ["owner", "app"];
