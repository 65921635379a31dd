/** Counts how the relay holds the application up, beside pgbench and migrations. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { launch, POSTGRES } from "./processes.js";
import type { useServer } from "./server.js";

const MIGRATIONS = ["add a int", "add b int default 1", "rename a to c", "drop b", "drop c"];
const ROWS_READ = `select sum(pg_stat_get_xact_tuples_returned(oid))::int as n from pg_class
  where relname in ('accounts', 'accounts_pkey')`;

/** @returns Each wait for the relay, and the most rows that it has read under one lock. */
export async function waitsForRelay(
  { server, newDatabase }: ReturnType<typeof useServer>,
  { rows, padBytes, rounds }: Record<"rows" | "padBytes" | "rounds", number>,
) {
  const { name, app, owner, session, open } = await newDatabase(`
    create table accounts (id int primary key, cents int, pad char(${padBytes}) default '') with (autovacuum_enabled = off);
    insert into accounts select generate_series(1, ${rows}), 0; create table history (id int, at timestamptz)`);
  const relay = await session("owner");
  let rowsReadMax = 0;
  const database = {
    idleCount: 0,
    async query(sql: string, values: string[]) {
      if (!/settle\(|differences/.test(values[0])) return relay.query(sql, values);
      const call = sql.replace(/\$(\d)/g, (_, n) => relay.escapeLiteral(values[n - 1]));
      const [before, result, after] = await relay.query(`${ROWS_READ}; ${call}; ${ROWS_READ}`);
      rowsReadMax = Math.max(rowsReadMax, after.rows[0].n - before.rows[0].n);
      return result;
    },
  };
  const audit = await open({ database, tables: { accounts: {}, history: {} } });
  const script = join(server.dir, `${name}.sql`);
  await writeFile(
    script,
    `\\set id random(1, ${rows})
    begin; update accounts set cents = cents + 1 where id = :id; insert into history values (:id, now()); commit;`,
  );
  const flags = `-n -c 2 -R 50 -T 3600 -P 1 -U app -h ${server.host} -f ${script} ${name}`.split(" ");
  const pgbench = await launch([], /progress/, join(POSTGRES, "pgbench"), flags);
  onTestFinished(async () => void (await pgbench.kill()));

  const waits = new Map<string, number>();
  /** Asks until the work has ended, or until an answer is wanted. */
  async function during(work: Promise<unknown>, ask: () => Promise<unknown>) {
    let hasEnded = false;
    const end = () => (hasEnded = true);
    work.then(end, end);
    while (!hasEnded && !(await ask()));
  }
  const isReading = async () =>
    (
      await owner.query(
        `select from pg_sleep(0.002), pg_locks where pid = ${relay.processID} and relation = 'accounts'::regclass`,
      )
    ).rowCount;
  async function noteWaits() {
    const found =
      await owner.query(`select concat(locktype, pid, waitstart) as id, 1000 * date_part('epoch', now() - waitstart) as ms
      from pg_locks where waitstart is not null and ${relay.processID} = any(pg_blocking_pids(pid)); select pg_sleep(0.002)`);
    for (const { id, ms } of found[0].rows) waits.set(id, ms);
  }
  async function migrateBeside<T>(work: Promise<T>): Promise<T> {
    for (const [index, migration] of Array(rounds).fill(MIGRATIONS).flat().entries()) {
      await during(work, isReading);
      // Each one meets a step at another point.
      const done = app.query(`select pg_sleep(${(index % 8) * 0.012}); alter table accounts ${migration}`);
      await Promise.all([done, during(done, noteWaits)]);
    }
    return work;
  }
  await migrateBeside(audit.baseline());
  await app.query("alter table accounts alter cents type bigint using cents + id % 2");
  await migrateBeside(audit.baseline());
  // No relay runs, and the first check reads everything.
  expect(await migrateBeside(audit.check({ quick: true }))).toMatchObject({ problems: 0 });
  expect(pgbench.output).not.toMatch(/error|abort/i);
  const tableWaits = [...waits.keys()].filter((id) => id.startsWith("relation")).length;
  return { waitsMs: [...waits.values()], tableWaits, rowsReadMax };
}
