/** A connection string means what it means to psql, and a silent connection is given up. */
import { execFile } from "node:child_process";
import { once } from "node:events";
import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { connect, createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import pg from "pg";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { queryWithin } from "../../../packages/audit/src/database.js";
import { POSTGRES, type Running, startPostgres } from "../../../packages/audit/test/processes.js";
import { run } from "../src/cli.js";
import { withDatabase } from "../src/database.js";
import { command, FakeIo } from "./fake-io.js";
import { HOST } from "./listen.js";

const dir = await mkdtemp(join(tmpdir(), "sealane-tls-"));
const PORT = 15432;
const ENV = { HOME: dir, PGSYSCONFDIR: dir, PGHOST: HOST, PGPORT: `${PORT}`, PGUSER: "owner", PGDATABASE: "postgres" };
const FACTS = `select concat_ws(' ', user, current_database(), version, client_dn, current_setting('work_mem')) as facts
  from pg_stat_ssl where pid = pg_backend_pid()`;
const FILES = `
  new() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $1.key -out $1.crt -subj /CN=$1 "\${@:2}"; }
  new ca; new other; new carded -CA ca.crt -CAkey ca.key
  new server -CA ca.crt -CAkey ca.key -addext subjectAltName=DNS:db.test
  openssl pkey -in carded.key -aes256 -passout pass:hunter2 -out locked.key
  printf '[ca]\ndefault_ca=own\n[own]\ndatabase=index\ndefault_md=sha256\n' > ca.cnf; touch index
  for step in "-gencrl -out empty.crl" "-revoke server.crt" "-gencrl -out revoked.crl"; do
    openssl ca -config ca.cnf -cert ca.crt -keyfile ca.key -crldays 1 $step; done
  mkdir -p home/.postgresql; cp ca.crt home/.postgresql/root.crt
  cp carded.crt home/.postgresql/postgresql.crt; cp carded.key home/.postgresql/postgresql.key
  printf '%s\n' '*:1:*:*:wrong' '*:*:*:scram:hunter2\\: @+' > home/.pgpass; cp home/.pgpass open; chmod 600 home/.pgpass; chmod 644 open
  printf '[shop]\n# a comment\ndbname=template1\nsslmode=disable\n[other]\nuser=tls\n' > .pg_service.conf
  printf '%s\n' 'local all all trust' 'host all owner all trust' 'hostssl all tls all trust' 'hostnossl all clear all trust' \
    'hostssl all carded all cert' 'host all scram all scram-sha-256' 'host all bare all password' > hba
  if [ $UID = 0 ]; then chown nobody server.key; fi`;
const servers: Running[] = [];

async function psql(text: string, sql: string, env = {}): Promise<string> {
  const args = ["-XAtwq", "-c", sql, text];
  return (await promisify(execFile)(join(POSTGRES, "psql"), args, { env: { ...ENV, ...env } })).stdout.trim();
}

function ours(database: string, env = {}, io = new FakeIo()): Promise<string> {
  io.env = { ...ENV, ...env };
  return withDatabase(io, { database, timeout: 60_000 }, async (pool) => (await pool.query(FACTS)).rows[0].facts);
}

/** @returns How many of them connect. */
async function compare(cases: readonly (string | readonly [string, object])[]): Promise<number> {
  let count = 0;
  for (const [text, env] of cases.map((each) => [each].flat())) {
    const [theirs, own] = await Promise.allSettled([psql(text, FACTS, env), ours(text, env)]);
    expect.soft(own.value, `${text} ${JSON.stringify(env)} ${own.reason} ${theirs.reason?.stderr}`).toBe(theirs.value);
    if (own.status === "fulfilled") count++;
    else expect.soft(`${own.reason}`).toMatch(/^CliError: (?!.*hunter2).*$/);
  }
  return count;
}

beforeAll(async () => {
  await chmod(dir, 0o755);
  await promisify(execFile)("bash", ["-ec", FILES], { cwd: dir });
  const files = ["hba_file=hba", "ssl_cert_file=server.crt", "ssl_key_file=server.key", "ssl_ca_file=ca.crt"];
  await startPostgres(servers, dir, [
    `listen_addresses=${HOST}`,
    `port=${PORT}`,
    ...files.map((each) => each.replace("=", `=${dir}/`)),
  ]);
  const roles = ["tls", "clear", "carded", "scram", "bare"].map(
    (role) => `create role ${role} login password 'hunter2: @+';`,
  );
  await psql("postgres", `${roles.join("")} create table things (id int primary key)`);
});
afterAll(async () => {
  await servers[0]?.kill("SIGQUIT");
  await rm(dir, { recursive: true, force: true });
});

async function offerTls(value: "on" | "off"): Promise<void> {
  await psql("postgres", `alter system set ssl = ${value}`);
  await psql("postgres", "select pg_reload_conf()");
  await expect.poll(() => psql("postgres", "show ssl")).toBe(value);
}

const MODES = ["disable", "allow", "prefer", "require", "verify-ca", "verify-full"].map((mode) => `sslmode=${mode}`);
const TRUST = `sslrootcert=${dir}/ca.crt`;

test("each sslmode connects as psql does", async () => {
  await offerTls("off");
  expect(await compare(MODES)).toBe(3);
  await offerTls("on");
  const others = ["", "user=tls", "user=clear", TRUST, `sslrootcert=${dir}/other.crt`, `sslrootcert=${dir}/none`];
  const places = [`${TRUST} host=db.test hostaddr=${HOST}`, `host=${dir}/postgres`];
  expect(await compare(MODES.flatMap((mode) => [...others, ...places].map((more) => `${mode} ${more}`)))).toBe(34);
  expect(await ours("postgresql://")).toContain("TLS");
});

test("certificates, passwords, hosts and variables work as in psql", async () => {
  await offerTls("on");
  const [card, password, home] = [
    `user=carded sslcert=${dir}/carded.crt`,
    "password='hunter2: @+'",
    { HOME: `${dir}/home` },
  ];
  const good = [
    `${card} sslkey=${dir}/carded.key`,
    `${card} sslkey=${dir}/locked.key sslpassword=hunter2`,
    ["user=carded", { PGSSLCERT: `${dir}/carded.crt`, PGSSLKEY: `${dir}/carded.key` }],
    ["user=carded sslmode=verify-ca", home],
    ["postgres://", { PGSSLMODE: "verify-ca", PGSSLROOTCERT: `${dir}/ca.crt` }],
    ["postgres://?ssl=true", { PGSSLMODE: "disable" }],
    "template1",
    ["service=shop", { PGSSLMODE: "require" }],
    ["user = scram", home],
    `sslmode=require ${TRUST} sslcrl=${dir}/empty.crl ssl_max_protocol_version=TLSv1.2`,
    `user=scram ${password} channel_binding=require`,
    `postgresql://bare:hunter2:%20%40+@${HOST}:${PORT}/template1?options=-c%20work_mem%3D5MB&connect_timeout=60`,
    `postgresql://${encodeURIComponent(dir)},${HOST}/?port=${PORT}&target_session_attrs=read-write`,
  ];
  const bad = [
    card,
    `${card} sslkey=${dir}/locked.key sslpassword=wrong`,
    ["sslmode=require", { PGSSLROOTCERT: `${dir}/other.crt` }],
    `sslmode=require ${TRUST} sslcrl=${dir}/revoked.crl`,
    `sslmode=verify-full ${TRUST} host=server hostaddr=${HOST}`,
    ...["user=bare", "user=owner", "user=scram sslmode=disable"].map(
      (who) => `${who} ${password} channel_binding=require`,
    ),
    ...["user=scram password=hunter2", `user=scram passfile=${dir}/open`, "password='hunter2", "service=none"],
    ...["sslmod=require", "sslmode=yes", "port=x", "target_session_attrs=standby"],
    ...["postgres://owner:hunter2%00@/", "postgres://?hunter2"],
  ];
  expect([await compare(good), await compare(bad)]).toEqual([good.length, 0]);
});

test("no parameter is ignored in silence", async () => {
  const io = new FakeIo();
  await ours("postgres://owner:100%@/?schema=public&tcp_user_timeout=5&statement_timeout=60000", {}, io);
  expect(io.err).toEqual([expect.stringContaining("tcp_user_timeout"), expect.stringContaining("schema")]);
  await expect(ours("postgres://", { PGREQUIREAUTH: "md5" })).rejects.toThrow("PGREQUIREAUTH");
});

/** After `freeze`, its present connections neither forward nor close. */
async function startProxy() {
  const sockets: Socket[] = [];
  let frozenCount = 0;
  const proxy = createServer({ allowHalfOpen: true }, (near) => {
    const far = connect(PORT, HOST);
    for (const each of [near, far]) sockets.push(each.on("error", () => {}));
    near.pipe(far).pipe(near);
  });
  await once(proxy.listen(0, HOST), "listening");
  onTestFinished(() => {
    proxy.close();
    for (const each of sockets) each.destroy();
  });
  /** Resolves when something has gone unanswered. */
  function freeze() {
    const fresh = sockets.slice(frozenCount);
    frozenCount = sockets.length;
    return Promise.any(fresh.map((each) => once(each.unpipe().resume(), "data")));
  }
  return { port: proxy.address().port, freeze };
}

test("a pool loses no place to a silent connection, and no session to a lock", async () => {
  const { port, freeze } = await startProxy();
  const server = { host: HOST, user: "owner", database: "postgres" };
  const [own, locker] = [new pg.Pool({ ...server, port, max: 1 }), new pg.Client({ ...server, port: PORT })];
  await locker.connect();
  await locker.query("begin; lock things");
  async function outlive(pool: pg.Pool): Promise<void> {
    for (let loss = 0; loss < 5; loss++) {
      await pool.query("select");
      void freeze();
      await expect(queryWithin(pool, 20)("select")).rejects.toMatchObject({ code: "timeout" });
      await expect.poll(() => pool.idleCount).toBe(1);
    }
    await expect(queryWithin(pool, 500)("table things")).rejects.toMatchObject({ code: "timeout" });
    await expect.poll(async () => (await locker.query("select from pg_locks where not granted")).rowCount).toBe(0);
  }
  await outlive(own);
  await withDatabase(Object.assign(new FakeIo(), { env: ENV }), { database: `port=${port}`, timeout: 60_000 }, outlive);
  await Promise.all([own.end(), locker.end()]);
});

test("SIGTERM ends a relay whose connections are silent", async () => {
  const { port, freeze } = await startProxy();
  const flags = ["--database", `postgresql://owner@${HOST}:${port}/postgres`, "--data-dir", join(dir, "ledger")];
  await writeFile(join(dir, "audit.yaml"), "tables: { things: { omit: [] } }");
  const attached = await command(["audit", "attach", "--settings", join(dir, "audit.yaml"), ...flags]);
  expect(attached.code, attached.err).toBe(0);
  const io = new FakeIo();
  const ended = run(["audit", "run", ...flags], io);
  await io.spoken;
  await freeze();
  io.signal("SIGTERM");
  // By itself, a statement is given up only after a minute.
  expect(await Promise.race([ended, once(AbortSignal.timeout(30_000), "abort")])).toBe(0);
});
