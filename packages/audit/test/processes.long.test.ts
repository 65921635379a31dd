/** Debian's PostgreSQL, three nodes and a relay, all as processes that can be killed. */

import { execFile } from "node:child_process";
import { chmod, mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { SEALANE } from "@sealane/test-support/programs";
import { fieldsOf } from "@sealane/wire";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, onTestFinished, test, vi } from "vitest";
import { type Audit, type AuditOptions, attach, attachSql } from "../src/index.js";
import { BATCH_EVENTS_MAX } from "../src/limits.js";
import { fileOf, readFile as readEvents } from "./log.js";
import { launch, POSTGRES, type Running, startPostgres } from "./processes.js";

const built = (path: string) => fileURLToPath(new URL(`../../../${path}`, import.meta.url));
const PERSON = "zoe.quartz@example.com";
const PATIENT = { timeout: 300_000, interval: 100 };

const all: Running[] = [];
const nodes: { running: Running; url: string }[] = [];
let dir: string;
let pool: pg.Pool;
let connection: object;
let options: Omit<AuditOptions, "database">;
let audit: Audit;

const at = (...path: string[]) => join(dir, ...path);
async function sealane(...args: string[]): Promise<string> {
  const env = { ...process.env, SEALANE_SERVICE_CERT: at("node0/service.pem") };
  return (await promisify(execFile)(process.execPath, [SEALANE, ...args], { env, maxBuffer: 1e9 })).stdout;
}

async function startNode(number: number, ...args: string[]) {
  const own = ["--data-dir", at(`node${number}`), "--node", "127.0.0.2:0", "--api", "127.0.0.2:0"];
  const app = ["--app", built("packages/audit/dist/app.js"), "--snapshot-every", "10", "--election-timeout", "5s"];
  const running = await launch(all, /clients: +\S+\s/, process.execPath, [SEALANE, ...args, ...own, ...app]);
  nodes[number] = { running, url: /clients: +(\S+)/.exec(running.output)?.[1] ?? "" };
  return running;
}

function startRelay() {
  const program = `
    import pg from "pg";
    import { attach } from "./dist/index.js";
    await attach({ ...${JSON.stringify(options)}, database: new pg.Pool(${JSON.stringify(connection)}) });
    console.log("attached");`;
  return launch(all, /attached/, process.execPath, ["--input-type=module", "-e", program], {
    cwd: built("packages/audit"),
  });
}

const one = async (sql: string) => Number(Object.values((await pool.query(sql)).rows[0])[0]);
const events = async () => (await readEvents(await fileOf(audit), options.serviceCertificate)).events;

describe("with a real server", () => {
  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), "sealane-audit-"));
    await chmod(dir, 0o755);
    connection = { host: await startPostgres(all, dir), user: "owner", database: "postgres" };
    pool = new pg.Pool(connection);
    await pool.query(`
      create table invoices (id int primary key, customer text, scan text) partition by range (id);
      create table early partition of invoices for values from (0) to (100);
      create table later partition of invoices default;
      create role clerk login; grant all on invoices, early to clerk;`);
    await startNode(0, "start");
    const first = ["--url", nodes[0]?.url ?? "", "--service-cert", at("node0/service.pem")];
    const member = [...first, "--member-key", at("node0/member0.private.pem")];
    for (const number of [1, 2]) {
      const running = await startNode(number, "join", ...first);
      await vi.waitFor(
        () => sealane("trust", /sealane trust (\w+)/.exec(running.output)?.[1] ?? "", ...member),
        PATIENT,
      );
      await vi.waitFor(() => expect(running.output).toContain("takes part"), PATIENT);
    }
    await sealane("user", "add", "shop", "--role", "recorder", "--api-key", at("key"), ...member);
    const [serviceCertificate = "", apiKey = ""] = await Promise.all(
      ["node0/service.pem", "key"].map((name) => readFile(at(name), "utf8")),
    );
    options = {
      urls: nodes.map(({ url }) => url),
      serviceCertificate,
      apiKey,
      tables: { invoices: { person: "customer", omit: [] } },
    };
    // Programs that start at the same moment must not get in each other's way.
    const attached = await Promise.all([0, 1, 2, 3].map(() => attach({ ...options, database: pool, relay: false })));
    for (const other of attached.slice(1)) await other.close();
    audit = attached[0] as Audit;
    await audit.baseline();
  });
  afterAll(async () => {
    await audit?.close();
    await pool?.end();
    await Promise.all(all.map((each, index) => each.kill(index === 0 ? "SIGQUIT" : "SIGKILL")));
    await rm(dir, { recursive: true, force: true });
  });

  test("transactions that commit out of order, a row of 10 MB and TRUNCATE all arrive", async () => {
    const clerk = new pg.Client({ ...connection, user: "clerk" });
    await clerk.connect();
    await clerk.query("begin; insert into invoices values (1, 'slow')");
    await pool.query("set session_replication_role = replica; insert into invoices values (2, 'fast'); reset all");
    await audit.flush();
    await clerk.query("commit");
    await clerk.query("update invoices set scan = repeat('scan ', 2048000) where id = 2");
    await clerk.query("truncate early");
    await expect(clerk.query("delete from sealane_audit.events")).rejects.toThrow("permission denied");
    await clerk.end();
    await audit.baseline();
    await audit.flush();
    const found = (await events()).filter(({ source, what }) => source === "table" && what !== "found");
    expect(found.map(({ who, what, after, table }) => [who, what, after?.id ?? table, after?.scan?.length])).toEqual([
      ["owner", "insert", 2, undefined],
      ["clerk", "insert", 1, undefined],
      ["clerk", "update", 2, 10_240_000],
      ["clerk", "truncate", "public.early", undefined],
    ]);
  });

  test.each([
    ["never", 0],
    ["when the log was empty", 1],
    ["when all events had numbers", 2],
  ])("a batch reads a few rows for each event of a long log that was analysed %s", async (_, moment) => {
    await pool.query(`create database plan${moment}`);
    const database = new pg.Client({ ...connection, database: `plan${moment}` });
    await database.connect();
    onTestFinished(() => database.end());
    await database.query(`${attachSql({})} alter table sealane_audit.events set (autovacuum_enabled = off)`);
    await database.query("set jit = off"); // as the library does around each of its queries
    const add = (count: number) =>
      database.query(`insert into sealane_audit.events (what) select 'test' from generate_series(1, ${count})`);
    const take = async (recorded: number) =>
      Number((await database.query("select * from sealane_audit.take($1, null, true)", [recorded])).rows[0].last);
    if (moment === 1) await database.query("analyze");
    await add(10 * BATCH_EVENTS_MAX - 1);
    let sent = 0;
    while (sent < 10 * BATCH_EVENTS_MAX) sent = await take(sent);
    if (moment === 2) await database.query("analyze");
    await add(30 * BATCH_EVENTS_MAX);
    // The counters also see the statements inside a function, which EXPLAIN does not show.
    const rowsRead = async () => {
      const { rows } = await database.query(`select sum(pg_stat_get_xact_tuples_returned(oid)) as count
        from pg_class where relnamespace = 'sealane_audit'::regnamespace`);
      return Number(rows[0].count);
    };
    // From the sixth call on, PostgreSQL may use a plan that does not look at the parameters.
    for (let batch = 0; batch < 8; batch++, sent += BATCH_EVENTS_MAX) {
      await database.query("begin");
      const before = await rowsRead();
      expect(await take(sent)).toBe(sent + BATCH_EVENTS_MAX);
      const read = (await rowsRead()) - before;
      expect(read).toBeGreaterThanOrEqual(BATCH_EVENTS_MAX);
      expect(read).toBeLessThan(8 * BATCH_EVENTS_MAX);
      await database.query("commit");
    }
  });

  test("each event is in the ledger once, although relays and the primary are killed under load", async () => {
    const relays = [await startRelay(), await startRelay()];
    let next = 100;
    let isOver = false;
    const writer = async () => {
      while (!isOver) {
        const from = next;
        next += 20;
        await pool.query(`begin; insert into invoices select n, 'load' from generate_series(${from}, ${from + 19}) n;
          select pg_sleep(random() / 20); commit`);
      }
    };
    const load = Promise.all([writer(), writer(), writer()]);
    /** Returns just after a relay has numbered events, when it is about to send them. */
    const progress = async () => {
      const numbered = () => one("select numbered from sealane_audit.state");
      const before = await numbered();
      await vi.waitFor(async () => expect(await numbered()).toBeGreaterThan(before), { ...PATIENT, interval: 1 });
    };
    for (let round = 0; round < 3; round++) {
      await progress();
      await Promise.all(relays.splice(0).map((relay) => relay.kill()));
      relays.push(...(await Promise.all([startRelay(), startRelay()])));
    }
    await progress();
    const member = ["--member-key", at("node0/member0.private.pem")];
    const primary = await vi.waitUntil(async () => {
      const roles = await Promise.all(nodes.map(({ url }) => sealane("status", "--url", url, "--json", ...member)));
      return nodes[roles.findIndex((text) => /"role":"primary"/.test(text))];
    }, PATIENT);
    await progress();
    await primary.running.kill();
    for (let round = 0; round < 3; round++) await progress();
    isOver = true;
    await load;
    await Promise.all(relays.map((relay) => relay.kill()));
    await audit.flush();

    const ids = (await events()).flatMap(({ after }) => (after?.customer === "load" ? [after.id] : []));
    expect(ids.toSorted((a, b) => a - b)).toEqual(Array.from({ length: next - 100 }, (_, index) => 100 + index));
    expect(await audit.check()).toMatchObject({
      events: await one("select count(*) from sealane_audit.events"),
      problems: 0,
    });
  });

  test("after an erasure, no ledger file, snapshot, backup or dump has the person", async () => {
    await pool.query(`insert into invoices select n, '${PERSON}' from generate_series(-1100, -1) n`);
    await pool.query(`delete from invoices where customer = '${PERSON}'; update invoices set scan = '' where id = 100`);
    await audit.flush();
    const { salt } = (await pool.query("select salt from sealane_audit.events where persons @> $1", [[PERSON]]))
      .rows[0];
    expect(await audit.erase(PERSON)).toBe(2_200);
    await writeFile(at("audit.html"), audit.export());
    // Only a ledger that reaches beyond the end of the file can confirm it.
    await audit.record({ what: "export" });
    await audit.flush();
    expect(await sealane("verify", at("audit.html"))).toMatch(/^The period is complete: [\d,]+ events, 2,200 erased/);
    expect((await sealane("verify", at("audit.html"), "--list")).match(/" erased by "owner" at /g)).toHaveLength(2_200);

    const live = at(`node${nodes.findIndex(({ running }) => running.child.signalCode === null)}`);
    await sealane("backup", at("backup"), "--data-dir", live);
    for (const { running } of nodes) await running.kill("SIGTERM");
    const share = ["--encryption-key", at("node0/member0.encryption.private.pem")];
    await sealane("ledger", "recover-secrets", live, ...share, "--out", at("secrets.json"));
    const withLedger = ["--with", live, "--secrets", at("secrets.json")];
    expect(await sealane("verify", at("audit.html"), ...withLedger)).toContain("is complete");
    const texts = [await sealane("ledger", "show", live, "--secrets", at("secrets.json"))];
    expect(texts[0]).toContain("audit.notices");
    const dump = ["-h", String(fieldsOf(connection).host), "-U", "owner", "postgres"];
    texts.push((await promisify(execFile)(join(POSTGRES, "pg_dump"), dump, { maxBuffer: 1e9 })).stdout);
    const names = (await readdir(dir, { recursive: true })).filter((name) => !name.startsWith("postgres"));
    expect(names.filter((name) => /^(backup|node\d).*snapshot_/.test(name))).not.toEqual([]);
    for (const name of names) texts.push(await readFile(at(name), "latin1").catch(() => ""));
    const traces = [PERSON, salt.toString("hex"), salt.toString("base64"), salt.toString("latin1")];
    expect(traces.filter((trace) => texts.some((text) => text.includes(trace)))).toEqual([]);
  });
});
