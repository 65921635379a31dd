/** The view, and erasures and holds by a query, in a real PostgreSQL. */
import { readFile as readText } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import { testDrawnSelections } from "./drawn-selections.js";
import { fileOf, readFile } from "./log.js";
import { useServer } from "./server.js";

const server = useServer(true);
const { newDatabase, restored, dumpOf, exported, checked } = server;

const FROM = "select number from sealane_audit.versions";
const NOTES = "create table notes (id int primary key, author text, body text)";
const BY_AUTHOR = { select: `${FROM} where data->>'author' = $1`, values: ["ada"] };
const GONE = "insert into notes values (1, 'ada', 'secret'), (2, 'bob', 'hello'); delete from notes";

async function notes(rows = GONE) {
  const db = await newDatabase(NOTES);
  const audit = await db.open({ tables: { notes: {} }, relays: ["clerk"] });
  await db.app.query(rows);
  await audit.flush();
  const has = async (text: string, { owner } = db) =>
    (await owner.query("select from sealane_audit.events as e where strpos(e::text, $1) > 0", [text])).rowCount;
  return { ...db, audit, has };
}

describe("drawn lives", () => testDrawnSelections(server, 8));

describe.concurrent("the view", () => {
  test("follows renames, replaced columns and rebuilds, and is read only by relays", async () => {
    const { app, audit, session } = await notes("insert into notes values (1, 'ada', 'old'); delete from notes");
    const clerk = await session("clerk");
    async function after(...migrations: string[]) {
      for (const sql of migrations) await app.query(sql);
      await audit.baseline();
      await audit.flush();
      return (await clerk.query(`select "table", data from sealane_audit.versions order by number limit 1`)).rows[0];
    }
    const replaced = "alter table notes drop author; alter table notes rename body to author";
    expect((await after(replaced)).data).toEqual({ id: 1, "author (dropped)": "ada", author: "old" });
    // Another table takes the first name, while this one lives.
    expect((await after("alter table notes rename to memos", NOTES)).table).toBe("public.memos");
    const rebuilt = `create table shadow (author text, id bigint); alter table memos rename to former;
      alter table shadow rename to memos; drop table former; alter table memos rename to letters`;
    const retyped =
      "alter table letters add id2 text; alter table letters drop id; alter table letters rename id2 to id";
    expect(await after(rebuilt, retyped, "alter table letters rename id to key")).toEqual({
      table: "public.letters",
      data: { key: 1, "author (dropped)": "ada", author: "old" },
    });
    await expect(app.query(FROM)).rejects.toMatchObject({ code: "42501" });
  });

  test("gets no readers from default privileges", async () => {
    const db = await newDatabase(NOTES);
    await db.owner.query("alter default privileges grant select on tables to public, app");
    await db.open({ tables: { notes: {} }, writers: ["app"] });
    await expect(db.app.query(FROM)).rejects.toMatchObject({ code: "42501" });
  });

  test("shows the neighbours of a value that jsonb cannot have", async () => {
    const { app, audit, has } = await notes("alter table notes alter body type json using null");
    for (const [id, body] of ['"\\u0000"', '"\\ud800"', "1e1000000"].entries())
      await app.query("insert into notes values ($1, 'ada', $2)", [id, body]);
    await app.query("delete from notes");
    await audit.record({ what: "login", data: { author: "ada", agent: "\0" } });
    expect([await has('"ada'), await audit.erase(BY_AUTHOR), await has('"ada')]).toEqual([7, 7, 0]);
  });
});

describe.concurrent("an erasure", () => {
  test.for([
    ["has a mistake", `${FROM} wher true`, [], "syntax error"],
    ["lacks a value", BY_AUTHOR.select, [], "$1"],
    ["gives other numbers", "select id as number from public.notes union select 3", [], "does not read the view"],
    ["gives no numbers", "select data from sealane_audit.versions", [], 'no column "number"'],
    ["gives a null", `${FROM} union select null`, [], "null"],
    ["gives too high a number", `${FROM} union select 999`, [], "999"],
    ["leaves a schema out", `${FROM}, notes`, [], "with its schema"],
    ["misspells a table", `${FROM} where true or "table" in ('public.notes', 'notes')`, [], "no table 'notes'"],
    ["writes", `with gone as (delete from sealane_audit.events) ${FROM}`, [], ""],
    ["calls what writes", `${FROM} where nextval('sealane_audit.echo') is not null`, [], "read-only"],
    ["has two statements", `${FROM} where false; ${FROM}`, [], ""],
  ])("changes nothing if its query %s", async ([, select, values, message]) => {
    const { audit, has } = await notes();
    const error = { code: "bad-query", message: expect.stringContaining(message) };
    await expect(audit.erase({ select, values })).rejects.toMatchObject(error);
    await expect(audit.hold("case", { select, values })).rejects.toMatchObject(error);
    expect([await has("secret"), (await audit.status()).holds]).toEqual([2, []]);
  });

  test("refuses a value or an option that it would overlook", async () => {
    const { audit, has } = await notes();
    for (const values of [[""], ["ada", "bob"], [17], "ada"])
      await expect(audit.erase({ ...BY_AUTHOR, values })).rejects.toThrow(TypeError);
    await expect(audit.erase({ ...BY_AUTHOR, dryRun: true })).rejects.toThrow(TypeError);
    await expect(audit.erase(BY_AUTHOR, { kind: "authors" })).rejects.toThrow(TypeError);
    await expect(audit.expire({ before: new Date() }, { dryRun: true })).rejects.toThrow(TypeError);
    await expect(audit.hold("case", { ...BY_AUTHOR, table: "notes" })).rejects.toThrow(TypeError);
    expect(await has("secret")).toBe(2);
    expect(await audit.erase({ ...BY_AUTHOR, select: `-- Hers.\r\n${BY_AUTHOR.select}; -- That is all.` })).toBe(2);
  });

  test("takes all or nothing, however many notices it needs", async () => {
    const many = "insert into notes select n, 'ada', 'secret' from generate_series(1, 1200) as n; delete from notes";
    const { audit, owner, has } = await notes(many);
    await owner.query(
      `alter table sealane_audit.events add constraint stop check (depth is null or id < 2300) not valid`,
    );
    await expect(audit.erase(BY_AUTHOR)).rejects.toMatchObject({ code: "23514" });
    expect(await has("secret")).toBe(2400);
    await owner.query("alter table sealane_audit.events drop constraint stop");
    expect(await audit.erase(BY_AUTHOR)).toBe(2400);
    expect(await checked(audit)).toMatchObject({ findings: [], erased: 2400 });
  });

  test("leaves no text in a dump, spoils no file, and is repeated after a restore", async () => {
    const db = await notes("insert into notes values (1, 'ada', 'secret'), (2, 'bob', 'hello')");
    const { audit } = db;
    await checked(audit);
    const [earlier, then] = [await fileOf(audit), new Date()];
    await checked(audit);
    await db.app.query("delete from notes where id = 1");
    const backup = await dumpOf(db.name);
    await audit.erase(BY_AUTHOR, { who: "dpo" });

    expect(await readText(await dumpOf(db.name), "utf8")).not.toMatch(/"ada|"secret\\/);
    expect((await readFile(earlier, server.server.cluster.serviceCertificate)).facts.events.erased).toBe(0);
    const file = await exported(audit);
    expect([file.isWhole, file.facts.events.erased]).toEqual([true, 2]);
    expect(file.rows.flatMap(({ removal }) => removal?.who ?? [])).toEqual(["dpo", "dpo"]);
    expect((await exported(audit, { table: "notes", at: "now" })).isWhole).toBe(true);
    // The row has named no person, so an auditor could not have expected it to go.
    expect((await exported(audit, { table: "notes", at: then })).facts.events).toMatchObject({
      erased: 1,
      doubt: "erased",
    });

    const copy = await restored(backup);
    expect((await copy.open({ restored: { who: "dba" } })).restored.erasedAgain).toBe(2);
    expect(await db.has("secret", copy)).toBe(0);
  });

  test("respects the hold of a person and of a table", async () => {
    const db = await notes("select");
    const audit = await db.open({ tables: { notes: { person: "author", kind: "authors" } } });
    await db.app.query(GONE);
    await audit.hold("hers", { person: "ada" });
    await expect(audit.erase({ select: FROM })).rejects.toMatchObject({ code: "incomplete" });
    await audit.hold("all", { table: "notes" });
    await audit.release("hers");
    await expect(audit.erase({ select: FROM })).rejects.toMatchObject({ code: "incomplete" });
    expect([await db.has("secret"), await db.has("hello")]).toEqual([2, 0]);
  });
});

describe.concurrent("a hold", () => {
  const destructions = async (audit) => [
    await audit.erase({ ...BY_AUTHOR, values: ["bob"] }).catch(({ code }) => code),
    await audit.erase("bob", { kind: "authors" }).catch(({ code }) => code),
    await audit.expire({ before: new Date(0) }).catch(({ code }) => code),
  ];
  const ALL_STOPPED = Array(3).fill("stale-hold");

  test.for([
    ["fails", "drop table cases"],
    ["selects less", "delete from cases"],
    ["asks for a column that has changed", "alter table notes rename author to writer"],
    ["may ask for a label that has changed", "alter type mood rename value 'sad' to 'blue'"],
  ])("stops each destruction if its query %s, and can be released", async ([, change]) => {
    const db = await notes(`create table cases as select 'ada' as name;
      create type mood as enum ('sad'); alter table notes add mood mood`);
    const audit = await db.open({ tables: { notes: { person: "author", kind: "authors" } } });
    await db.app.query(GONE);
    await audit.hold("case", { select: `${FROM} where data->>'author' in (select name from public.cases)` });
    await expect(audit.erase("ada", { kind: "authors" })).rejects.toMatchObject({ code: "held" });
    await db.app.query(change);
    expect(await destructions(audit)).toEqual(ALL_STOPPED);
    expect(await db.has("hello")).toBe(2);
    const reports = [];
    await audit.release("case", { onReport: (tables) => reports.push(...tables) });
    expect(reports).toEqual([{ table: "public.notes", events: 2 }]);
    expect(await audit.erase({ select: FROM })).toBe(4);
  });

  test("outlasts a migration of other tables and a restore, and is given again without a notice", async () => {
    const db = await notes(`${GONE}; create table fees (id int primary key, sum int)`);
    const audit = await db.open({ tables: { fees: {} } });
    for (const _ of [1, 2]) await audit.hold("case", BY_AUTHOR);
    await expect(audit.hold("case", { table: "notes" })).rejects.toThrow("covers something else");
    expect(await db.has("case")).toBe(1);
    await db.app.query("alter table fees rename sum to total");
    const copy = await restored(await dumpOf(db.name));
    const again = await copy.open({ restored: { who: "dba" } });
    await expect(again.erase({ select: FROM })).rejects.toMatchObject({ code: "incomplete" });
    expect([await db.has("secret", copy), await db.has("hello", copy)]).toEqual([2, 0]);
  });

  test("stops an erasure that has already chosen its events", async () => {
    const db = await notes();
    await db.audit.hold("case", { ...BY_AUTHOR, select: `${BY_AUTHOR.select} and what = 'insert'` });
    const own = await db.session("owner");
    async function query(sql, values) {
      if (String(values[0]).includes("strip_all(")) await db.audit.hold("case", BY_AUTHOR);
      return own.query(sql, values);
    }
    await expect((await db.open({ database: { query } })).erase(BY_AUTHOR)).rejects.toMatchObject({ code: "held" });
    expect(await db.has("secret")).toBe(2);
  });
});
