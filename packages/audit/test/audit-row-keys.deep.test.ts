/** The file of a row has one tag. Its verdict must say when that is not the whole row. */
import { setMaxListeners } from "node:events";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { verify } from "@sealane/verify";
import { describe, expect, test } from "vitest";
import { verifyInPython } from "../../verify/test/python.js";
import { fileOf } from "./log.js";
import { useServer } from "./server.js";

// All files of a test wait for the end of their period at once.
setMaxListeners(30);

describe.concurrent("the key of a row", () => {
  const { server, newDatabase, exported } = useServer(true);

  /** Returns the verdicts, after it has compared them with those of Python. */
  async function judged(cases: readonly { html: string; asked?: object }[]) {
    const { serviceCertificate } = server.cluster;
    const name = join(server.dir, crypto.randomUUID());
    await writeFile(name, serviceCertificate);
    await Promise.all(cases.map(({ html }, n) => writeFile(name + n, html)));
    const verdicts = await Promise.all(cases.map(({ html, asked }) => verify(html, { serviceCertificate, asked })));
    const words = cases.map(({ asked: { table, key = [], row = key } = {} }, n) => [
      ...[name + n, "--service-cert", name, ...(table ? ["--table", table] : [])],
      ...[row].flat().flatMap((value) => ["--key", value]),
    ]);
    expect(verifyInPython(words, server.dir).map(({ result, events }) => [result, events?.spellings])).toEqual(
      verdicts.map(({ result, facts, error }) => (error ? [result, undefined] : [result, facts.events.spellings])),
    );
    return verdicts;
  }

  /** Returns a time of the ledger after all events so far, and before all later ones. */
  const sent = async (audit): Promise<Date> => new Date((await exported(audit)).facts.until);

  const filesOf = (audit, questions) =>
    Promise.all(questions.map(async (question) => ({ html: await fileOf(audit, question) })));

  test("limits the file and the history if it has several spellings, or a new type", async () => {
    const cases = [
      ["citext", "Ada", "ada", "limited"],
      ["email", "Ada", "ada", "limited"],
      ["text collate blind", "Ada", "ada", "limited"],
      ["text", "Ada", "ada", "limited", "text collate blind"],
      ["numeric", "1.0", "1.00", "limited"],
      ["bpchar", "a ", "a", "limited"],
      ["interval", "24 hours", "1 day", "limited"],
      ["float8", "-0", "0", "limited"],
      ["jsonb", "1.0", "1", "limited"],
      ["numeric[]", "{1.0}", "{1}", "limited"],
      ["int", "1", "1", "limited", "text"],
      ["int", "01", "1", "proven", "bigint"],
      ["text", "a", "a", "proven"],
      ["uuid", "A".repeat(32), "a".repeat(32), "proven"],
      ["char(3)", "a ", "a", "proven"],
      ["price", "1.0", "1", "proven"],
      ["mood", "glad", "glad", "proven"],
      ["timestamptz", "2020-01-01 01:00+01", "2020-01-01 00:00Z", "proven"],
    ];
    const { app, open } = await newDatabase(`create extension citext; create domain email as citext;
      create domain price as numeric(8,2); create type mood as enum ('glad');
      create collation blind (provider = icu, locale = 'und-u-ks-level2', deterministic = false);
      ${cases.map(([type, old], n) => `create table t${n} (v numeric, id ${type} primary key); insert into t${n} values (1, '${old}')`).join(";")}`);
    const tables = Object.fromEntries(cases.map((_, n) => [`t${n}`, {}]));
    const audit = await open({ tables });
    await audit.baseline();
    for (const [n, [, , key, , type]] of cases.entries())
      await app.query(`delete from t${n}; ${type ? `alter table t${n} alter id type ${type};` : ""}
        insert into t${n} values (2, '${key}')`);
    await sent(audit);
    const questions = cases.map(([, , key], n) => ({ table: `t${n}`, key }));
    const verdicts = await judged(await filesOf(audit, [...questions, { table: "t3", at: "now" }]));
    for (const [n, [type, , key, result]] of cases.entries()) {
      const doubt = await Array.fromAsync(audit.history(`t${n}`, key)).then(
        () => undefined,
        ({ code }) => code,
      );
      const found = [type, verdicts[n].result, verdicts[n].facts.events.count, doubt];
      expect(found).toEqual(result === "proven" ? [type, result, 3, undefined] : [type, result, 1, "incomplete"]);
    }
    expect(verdicts.at(-1).result).toBe("proven");
  });

  test("and its table are asked for as they were exported", async () => {
    const { open } = await newDatabase(`create table "User" (a text, b text, primary key (a, b));
      create table "x.y" (a text primary key); insert into "User" values ('a,b', 'c'); insert into "x.y" values ('a,b')`);
    const audit = await open({ tables: { User: {}, '"x.y"': {} } });
    await sent(audit);
    const [pair, one, whole] = await filesOf(audit, [
      { table: "User", key: ["a,b", "c"] },
      { table: '"x.y"', key: "a,b" },
      { table: "User" },
    ]);
    const row = ["a,b", "c"];
    const cases = [
      ...["User", '"User"', "public.User", '"public"."User"'].map((table) => [pair, { table, row }, "proven"]),
      ...["user", "other.User", '"public.User"', "User."].map((table) => [pair, { table, row }, "refused"]),
      [pair, { table: "User", key: JSON.stringify(row) }, "proven"],
      [pair, { table: "User", row: ["a", "b,c"] }, "refused"],
      [pair, { table: "User", row: [...row, ""] }, "refused"],
      [whole, { table: "User", row }, "refused"],
      [one, { table: '"x.y"', key: "a,b" }, "proven"],
      [one, { table: "x.y", key: "a,b" }, "refused"],
      [one, { table: '"x.y"', row: ["a", "b"] }, "refused"],
    ];
    const verdicts = await judged(cases.map(([file, asked]) => ({ ...file, asked })));
    expect(verdicts.map(({ result }) => result)).toEqual(cases.map(([, , result]) => result));
  });

  test("is proven in a period that has no events, or only expired ones", async () => {
    const { app, owner, open } = await newDatabase("create table t (id int primary key, v text)");
    const audit = await open({ tables: { t: { person: "id" } } });
    await app.query("insert into t values (1, 'kept')");
    await audit.expire({ before: await sent(audit) });
    await app.query(`insert into t values (2, 'hidden'), (3, 'hidden'), (4, 'hidden'), (5, 'hidden');
      update t set v = 'last' where id = 2; delete from t where id in (3, 4); update t set id = 6 where id = 5`);
    await audit.erase("4");
    const since = await sent(audit);
    const questions = [{ key: 1 }, ...[1, 2, 3, 4, 5, 99].map((key) => ({ key, since, record: key === 2 }))];
    const files = await filesOf(
      audit,
      questions.map((question) => ({ table: "t", hiddenValues: true, ...question })),
    );
    expect((await judged(files)).map(({ result, facts: { events } }) => [result, events.row, events.count])).toEqual([
      ["proven", '{"id":1}', 1],
      ...[1, 2, 3].map((id) => ["proven", `{"id":${id}}`, 0]),
      ...Array(3).fill(["limited", null, 0]),
    ]);
    for (const { html } of files) expect(html.slice(html.lastIndexOf("<plaintext>"))).not.toContain("hidden");

    // The old tag has no later events, because the row has another one by then.
    await app.query("alter table t alter id type text; insert into t values ('3', 'again')");
    const later = await sent(audit);
    await app.query("update t set v = 'changed'");
    await sent(audit);
    await owner.query(`create or replace function sealane_audit.tag_of(s jsonb, key text[]) returns bytea
      return decode('${/"tag":"(.{16})"/.exec(files[3].html)[1]}', 'base64')`);
    const stale = await filesOf(audit, [{ table: "t", key: 3, since: later, hiddenValues: true }]);
    const other = { html: files[2].html.replace('{\\"id\\":2}', '{\\"id\\":7}') };
    expect(await judged([...stale, other])).toMatchObject([
      { result: "limited", facts: { events: { row: '{"id":3}', doubt: "rekeyed" } } },
      { result: "refused" },
    ]);
  });
});
