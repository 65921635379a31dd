/** The dumps that the manual advises, the names of tables, and the two ways of a trigger. */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { queryAlone } from "../src/database.js";
import { readById } from "../src/events/by-id.js";
import { COLUMNS } from "../src/events/event.js";
import { attachSql } from "../src/index.js";
import { POSTGRES } from "./processes.js";
import { useServer } from "./server.js";

const USERS = "create table users (id int primary key, password text); insert into users values (1, 'hunter2')";
const WATCHED = { tables: { users: { omit: ["password"] } } };
const SECRET = "select settings->>'secret' as secret from sealane_audit.tables";
const MANUAL = await readFile(new URL("../../../docs/reference/audit-log.md", import.meta.url), "utf8");
const { server, newDatabase, exported, checked } = useServer();

describe("the manual's dump", () => {
  async function follow(file: string, user: string) {
    const [source, copy] = [await newDatabase(USERS), await newDatabase()];
    await checked(await source.open(WATCHED));
    const block = MANUAL.split(/```(?:sh)?\n/).find((each) => each.startsWith("pg_dump") && each.includes(file));
    const script = block.replace(/\bshop\b/g, source.name).replace(/\bcopy\b/g, copy.name);
    const env = { PATH: `${POSTGRES}:${process.env.PATH}`, PGHOST: server.host, PGUSER: user };
    if (file === "structure.sql") await source.open({ relays: ["app"] });
    await promisify(execFile)("bash", ["-eo", "pipefail", "-c", script], { env, cwd: server.dir });
    await copy.app.query("insert into users values (2, 'hunter2')");
    return { source, copy };
  }

  test("of everything continues the log with the same tags", async () => {
    const { copy } = await follow("all.dump", "owner");
    const audit = await copy.open({ restored: {} });
    await copy.app.query("delete from users");
    expect((await checked(audit)).findings).toMatchObject([{ problem: "gap" }]);
    expect(await audit.status()).toMatchObject({ isGuarded: true });
  });

  test("of the schema has no secret, and the owner loads it after a superuser's installation", async () => {
    const { source, copy } = await follow("structure.sql", "app");
    const [{ secret }] = (await source.owner.query(SECRET)).rows;
    const dump = await readFile(join(server.dir, "structure.sql"), "utf8");
    expect([dump.includes("note_1"), dump.replaceAll("-", "").includes(secret.replaceAll("-", ""))]).toEqual([
      true,
      false,
    ]);
    const audit = await copy.open({}, "app");
    await copy.app.query("delete from users");
    expect((await copy.owner.query(SECRET)).rows).not.toEqual([{ secret }]);
    const tags = "select distinct coalesce(from_tag, to_tag) from sealane_audit.events where notice is null";
    expect((await copy.owner.query(tags)).rowCount).toBe(1);
    expect((await exported(audit)).data).not.toContain("hunter2");
    expect(await checked(audit)).toMatchObject({ problems: 0 });
  });

  test("without the log needs no right to it", async () => {
    const { copy } = await follow("tables.dump", "app");
    expect((await copy.app.query("table users")).rowCount).toBe(2);
  });
});

test("a writer has the secret in a snapshot that is older than the log, but cannot ask for it", async () => {
  const { app, owner, open } = await newDatabase(USERS);
  await owner.query("alter default privileges grant all on sequences to app");
  await app.query("begin isolation level repeatable read; select 1");
  const audit = await open({ ...WATCHED, writers: ["app"] });
  await audit.baseline();
  await app.query("delete from users; commit");
  expect(await checked(audit)).toMatchObject({ problems: 0 });
  await expect(app.query("table sealane_audit.key_1")).rejects.toMatchObject({ code: "42501" });
});

test.each([
  ["a", "a"],
  ["b, a", "t"],
  ["t, m", "m"],
  ["n", "j"],
  ["", "z"],
])("a small row makes the event of the general way, with the key (%s) and the person %s", async (key, person) => {
  const { app, owner, open } = await newDatabase(`create type mood as enum ('ok');
    create table things (a int, gone int, b int8, t text, m mood, n numeric, j jsonb, z timestamptz, "it's %s" bool
      ${key && `, primary key (${key})`}); alter table things drop gone`);
  const audit = await open({ tables: { things: { person } } });
  async function noted() {
    await app.query(String.raw`insert into things values (-1, 2, 'a "\ {é}', 'ok', 1.0, null, '2026-01-02', true);
      update things set j = '{"a": null}'; select from things for update; update things set n = 1.00, z = null; update things set a = 3, t = 'NULL'; delete from things`);
    const sql =
      "select to_jsonb(e) - '{id,salt,at,tx}'::text[] as e from sealane_audit.events as e order by id desc limit 5";
    return (await owner.query(sql)).rows.map(({ e }) => e);
  }
  const small = await noted();
  expect(await checked(audit)).toMatchObject({ problems: 0 });
  const [{ sql }] = (await owner.query("select pg_get_functiondef('sealane_audit.note_1'::regproc) as sql")).rows;
  await owner.query(sql.replaceAll("small_tag is not null", "false"));
  const general = await noted();
  // Only the estimate of the size shows which way an event took.
  expect(small).toEqual(general.map((event) => ({ ...event, bytes: expect.any(Number) })));
  expect(small[0].bytes).not.toBe(general[0].bytes);
});

test("no two events have the same salt, even with the same id on another connection", async () => {
  const { app, owner, open } = await newDatabase(USERS);
  await open(WATCHED);
  const salts = new Set();
  for (const writer of [app, owner]) {
    await owner.query("select setval('sealane_audit.events_id_seq', 100)");
    await writer.query("update users set password = '';".repeat(20));
    const { rows } = await owner.query("delete from sealane_audit.events where id > 100 returning salt");
    for (const { salt } of rows) salts.add(salt.toString("hex"));
  }
  expect([...salts].map(({ length }) => length)).toEqual(Array(40).fill(32));
});

test("the relay reads each column as PostgreSQL prints it", async () => {
  const { owner, open } = await newDatabase(USERS);
  await open(WATCHED);
  await owner.query(`insert into sealane_audit.events (at, tx, salt, from_tag, to_tag) select * from
    unnest('{2027-12-31 23:59:59.9999+02, 1999-12-31 23:59:59.0001Z, 1970-01-01Z, infinity, null}'::timestamptz[]) as at,
    unnest('{9007199254740993, null}'::xid8[]) as tx, unnest('{a, bc, null}'::bytea[]) as salt,
    unnest('{a, b, cd, "", null}'::bytea[]) as one, unnest('{a, b, cd, "", null}'::bytea[]) as other`);
  const query = queryAlone(owner, 60_000);
  const columns = Object.entries(COLUMNS).map(([name, sql]) => `${sql}::text as "${name}"`);
  const printed = await query(`select id as number, before, after, ${columns} from events as e order by 1`);
  const wanted = printed.map(({ number }) => ({ number, id: number }));
  expect((await readById(query, wanted).next()).value).toEqual(printed);
});

test("a table is found by Prisma's name, or the message shows how to write it", async () => {
  const { app, owner, open } =
    await newDatabase(`create table "User" (id int primary key); insert into "User" values (1);
    create schema "Shop"; create table "Shop"."Order Item" (); create table "Post" (); create table post ()`);
  await expect(open({ tables: { user: {} } })).rejects.toThrow(`write '"User"'`);
  await owner.query(attachSql({ tables: { "Shop.Order Item": { omit: [] } } }));
  const audit = await open({ tables: { User: { person: "id" }, Post: {} } });
  const { tables } = await audit.status();
  expect(tables.map(({ table }) => table)).toEqual(['"Shop"."Order Item"', 'public."User"', "public.post"]);
  expect((await exported(audit, { table: "User", key: 1 })).changes).toHaveLength(1);
  expect(await audit.detach(["Shop.Order Item"])).toHaveLength(1);
  await expect(audit.hold("case", { table: "user" })).rejects.toThrow(`write 'public."User"'`);
  expect(await audit.erase("1", { kind: "User" })).toBe(1);
  await app.query('drop table "User"');
  for (const name of ["User", '"User"', "public.User"]) expect((await audit.history(name, 1).next()).done).toBe(false);
});
