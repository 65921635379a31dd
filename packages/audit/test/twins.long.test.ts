/**
 * Runs the same random statements, migrations and settings on two databases, one with the log and
 * one without. SEALANE_SEED chooses others.
 */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { INSTALLERS, useServer } from "./server.js";
import { waitsForRelay } from "./waits.js";

const STATEMENTS = 400;
const SCHEMA = `
  create type mood as enum ('good', 'bad');
  create table plain (id int primary key deferrable, a text, b text, secret text, n serial);
  create table child () inherits (plain);
  create table keyless (id int, a text, b text, secret text);
  create table parted (id int primary key, a text, b text, secret text) partition by range (id);
  create table low partition of parted for values from (minvalue) to (5);
  create table high (secret text, b text, a text, id int not null);
  alter table parted attach partition high for values from (5) to (maxvalue);
  create table linked (id int primary key references parted on update cascade on delete cascade, a text, b text, secret text);
  create function touch() returns trigger language plpgsql as 'begin update linked set id = id; return null; end';
  create trigger touch after insert on linked for each row execute function touch()`;
const TABLES = ["plain", "keyless", "parted", "linked"];

const table = fc.constantFrom(...TABLES, "child", "high");
const root = fc.constantFrom(...TABLES);
const column = fc.constantFrom("a", "b", "c", "d");
const id = fc.nat(9);
const value = fc.constantFrom(
  ...["null", "'1'", "'0.1'", "'1499999.99'", "'NaN'", "'2026-01-02'", "'1 day'", "'good'", "'{1,2}'", "'t'", "''"],
  ...["'Zoë 💡'", `'{"k": 1e400, "k": 2}'`, "'[2026-01-02,2026-02-01)'", "E'a\\\\b\\n'", "'</script>'", "default"],
);
const type = fc.constantFrom(
  ..."text float8 numeric json jsonb date timestamptz interval int[] mood bytea daterange money bool".split(" "),
);
const sql = (parts: TemplateStringsArray, ...choices) =>
  fc.tuple(...choices).map((chosen) => String.raw({ raw: parts }, ...chosen));

const write = fc.oneof(
  sql`insert into ${table} (id, ${column}) values (${id}, ${value}), (${id}, ${value}) returning *`,
  sql`insert into ${table} (id) values (${id}) returning id`,
  sql`insert into ${table} values (${id}) on conflict (id) do update set ${column} = ${value}`,
  sql`update ${table} set ${column} = ${value} where id % 3 = ${id} % 3`,
  sql`update ${table} set ${fc.constantFrom("secret", "hidden")} = 'top secret'`,
  sql`update ${table} set id = (id + ${id}) % 10`,
  sql`delete from ${table} where id = ${id}`,
  sql`merge into ${root} as t using (select ${id} as id) as s on t.id = s.id when matched then delete when not matched then insert (id) values (s.id)`,
  sql`insert into plain (id) values (${id} + 10); select lastval()`,
);
const migration = fc.oneof(
  sql`alter table ${root} add ${column} ${type}`,
  sql`alter table ${root} add ${column} ${type} default ${value}`,
  sql`alter table ${root} drop ${column}`,
  sql`alter table ${root} rename ${column} to ${column}`,
  sql`alter table ${root} rename ${fc.constantFrom("secret to hidden", "hidden to secret")}`,
  fc.tuple(root, column, type).map(([t, c, to]) => `alter table ${t} alter ${c} type ${to} using ${c}::text::${to}`),
  sql`alter table ${root} alter id type ${fc.constantFrom("bigint", "int", "numeric(5, 1)")}`,
  sql`truncate ${table} cascade`,
  fc.constantFrom(
    "alter type mood rename value 'bad' to 'sad'",
    "alter table keyless add constraint k primary key (id)",
    "alter table keyless drop constraint k",
    "alter table plain rename to renamed; insert into renamed (id) values (77) on conflict do nothing; alter table renamed rename to plain",
    "vacuum full plain",
  ),
);
const session = fc.constantFrom(
  ...["begin", "begin isolation level serializable", "commit", "commit", "rollback", "savepoint s", "rollback to s"],
  ...[
    "set extra_float_digits = -15",
    "set datestyle = german",
    "set timezone = 'Asia/Tokyo'",
    "set bytea_output = escape",
  ],
  ...[
    "set intervalstyle = iso_8601",
    "set quote_all_identifiers = on",
    "set array_nulls = off",
    "reset all",
    "discard plans",
  ],
  ...[
    "set transform_null_equals = on",
    "set plpgsql.extra_errors = 'all'",
    "set default_transaction_isolation = 'repeatable read'",
  ],
);
const statement = fc.oneof(
  { arbitrary: write, weight: 12 },
  { arbitrary: migration, weight: 3 },
  { arbitrary: session, weight: 3 },
  fc.constant("RELAY"),
);

/** Prints a row as the log promises to. It shares no code with the log. */
const asLogged = (name: string) => `
  select format('select jsonb_build_object(%s)::text as row from %s ${name}', string_agg(format('%L, %s', attname,
    format(case when atttypid = 'mood'::regtype then '%I::text' else '%I' end, attname)), ', '), '${name === "parted" ? "" : "only"}') as sql
  from pg_attribute where attrelid = '${name}'::regclass and attnum > 0 and not attisdropped and attname not in ('secret', 'hidden')`;

describe("with and without the log", () => {
  const server = useServer();
  const { newDatabase, exported, checked } = server;

  // `waits.deep.test.ts` measures the same on the clock.
  test("beside pgbench, a migration waits for one bounded step of the relay at most", async () => {
    const { tableWaits, rowsReadMax } = await waitsForRelay(server, { rows: 5_000, padBytes: 400, rounds: 1 });
    expect(tableWaits).toBeLessThanOrEqual(15); // one for each migration
    expect(rowsReadMax).toBeGreaterThan(0);
    expect(rowsReadMax).toBeLessThan(2_500);
  });

  test.each(INSTALLERS)("all results are equal, and the log gives the tables: %s installs", async (installer) => {
    const [logged, bare] = [await newDatabase(SCHEMA), await newDatabase(SCHEMA)];
    const tables = Object.fromEntries(TABLES.map((name) => [name, { omit: ["secret"], reveal: ["c"], person: "a" }]));
    // One of the two compares in small steps.
    if (installer === "app") await logged.owner.query(`alter database ${logged.name} set sealane_audit.step = 20`);
    const audit = await logged.open({ tables }, installer);
    const seed = Number(process.env.SEALANE_SEED ?? 1) * 1_000 + INSTALLERS.indexOf(installer);
    let successes = 0;
    for (const text of [...(await fc.sample(statement, { seed, numRuns: STATEMENTS })), "commit"]) {
      if (text === "RELAY") {
        if (logged.app.getTransactionStatus() === "I") await audit.baseline();
        await audit.flush();
        continue;
      }
      const resultOf = ({ app }) =>
        app.query(text).then(
          (results) => [results].flat().map(({ command, rowCount, rows }) => ({ command, rowCount, rows })),
          ({ code, message }) => ({ code, message }),
        );
      const [found, expected] = [await resultOf(logged), await resultOf(bare)];
      expect(found, `seed ${seed}: ${text}`).toEqual(expected);
      if (Array.isArray(found)) successes++;
      else if (logged.app.getTransactionStatus() !== "I")
        for (const { app } of [logged, bare]) await app.query("rollback to s").catch(() => app.query("rollback"));
    }
    expect(successes).toBeGreaterThan(STATEMENTS / 3);

    const reveal = ["a", "b", "c", "d"];
    // The first settings have used the name "c" up.
    for (const { table, undecided } of (await audit.status()).tables)
      if (undecided.includes("c")) await logged.open({ tables: { [table]: { omit: ["c"] } } }, installer);
    const revealing = Object.fromEntries([...TABLES, "child"].map((name) => [name, { reveal }]));
    await logged.open({ tables: revealing }, installer);
    expect((await checked(audit)).findings.filter(({ problem }) => problem !== "unerasable")).toEqual([]);
    await bare.owner.query(`set timezone = utc; set lc_monetary = "C"`);
    const normal = async (rows: string[]) =>
      (await bare.owner.query("select r::jsonb::text from unnest($1::text[]) as r order by 1", [rows])).rows;
    const files = await Promise.all(
      [...TABLES, "child"].map(async (name) => ({
        name,
        ...(await exported(audit, { table: name, at: "now", hiddenValues: true })),
      })),
    );
    for (const { name, rows, isWhole } of files) {
      const expected = (await bare.owner.query((await bare.owner.query(asLogged(name))).rows[0].sql)).rows.map(
        ({ row }) => row,
      );
      const played = rows.flatMap(({ value, copies = 1 }) => Array(copies).fill(Buffer.from(value).toString()));
      expect([name, isWhole, await normal(played)]).toEqual([name, true, await normal(expected)]);
    }
    expect((await exported(audit, { hiddenValues: true })).data).not.toContain("top secret");
  });
});
