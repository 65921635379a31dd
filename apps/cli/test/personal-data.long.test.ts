/** Runs the queries and the commands of the manual for the rows of a real PostgreSQL. */

import { execFile } from "node:child_process";
import { chmod, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { expect, onTestFinished, test } from "vitest";
import { POSTGRES, type Running, startPostgres } from "../../../packages/audit/test/processes.js";
import { runPython } from "../../../packages/verify/test/python.js";
import { command } from "./fake-io.js";
import { newDirectory } from "./service.js";

const SHOP = `create table customers (id int primary key, name text);
  create table orders (id int primary key, customer_id int references customers on delete cascade, address text);
  create table order_lines (id int primary key, order_id int references orders on delete cascade, item text);
  create table letters (id int primary key, author int, reader int, body text);
  create table users (id int primary key, email text);
  insert into customers values (17, 'Zoe Lind'), (18, 'Kim');
  insert into orders values (1, 17, 'Elm Street'), (2, 18, 'Oak Street');
  insert into order_lines values (1, 1, 'insulin'), (2, 2, 'tea');
  insert into letters values (1, 17, 18, 'threat'), (2, 18, 17, 'reply'), (3, 18, 19, 'gossip');
  insert into users values (17, 'zoe@example.com'), (18, 'kim@example.com')`;

test("the queries of the manual erase and hold what it says", { timeout: 180_000 }, async () => {
  const at = await newDirectory();
  await chmod(at("."), 0o755);
  const servers: Running[] = [];
  const host = await startPostgres(servers, at("."));
  onTestFinished(() => servers[0].kill("SIGQUIT"));
  const run = async (program: string, ...args: string[]) =>
    (await promisify(execFile)(join(POSTGRES, program), ["-h", host, "-U", "owner", ...args, "postgres"])).stdout;
  const psql = (sql: string) => run("psql", "-v", "ON_ERROR_STOP=1", "-c", sql);
  const flags = ["--database", `postgresql://owner@/postgres?host=${host}`, "--data-dir", at("ledger")];
  async function audit(code: number, line: string): Promise<string> {
    const args = line.split(" ").map((word) => (/\.(sql|yaml|html)$/.test(word) ? at(word) : word));
    const ended = await command(["audit", ...args, ...flags]);
    const text = [ended.out, ended.err].flat().join("\n");
    expect(ended.code, text).toBe(code);
    return text;
  }
  async function verdictsOn(file: string) {
    const args = [at(file), "--service-cert", at("ledger/service.pem"), "--json"];
    const [ours, theirs] = [(await command(["verify", ...args])).out[0], runPython(args).stdout].map((json) => {
      const { result, events } = JSON.parse(json);
      return [result, events.erased];
    });
    expect(theirs).toEqual(ours);
    return ours;
  }

  const manual = await readFile(new URL("../../../docs/retention.md", import.meta.url), "utf8");
  // An editor on Windows saves them in this way.
  for (const [, query, name] of manual.matchAll(/```sql\n(-- (\S+)\n[^`]*)```/g))
    await writeFile(at(name), `\ufeff${query.replaceAll("\n", "\r\n")};`);
  const [dryRun, erase, hold, expire, release] = [...manual.matchAll(/^sealane audit (.*)/gm)].map(([, line]) => line);
  await psql(SHOP);
  await writeFile(
    at("audit.yaml"),
    `tables: { ${["customers", "orders", "order_lines", "letters", "users"].map((table) => `${table}: { omit: [] }`).join(", ")} }`,
  );
  await audit(0, "attach --settings audit.yaml");
  await audit(0, "export --out before.html");
  const then = new Date().toISOString();

  expect(await audit(1, dryRun)).toMatch(/^would erase 0 of 3[\s\S]*order_lines {2}id = 1 {2}STILL IN THE TABLE/);
  await psql("delete from customers where id = 17; delete from letters");
  expect(await audit(1, erase.replace("17", "71"))).toContain("selects no event");
  for (const wrong of ["erase", "erase 17 --select customer.sql", "erase 17 --value 17", `${erase} --kind customers`])
    await audit(2, wrong);
  expect(await audit(0, dryRun)).toMatch(/^would erase 6 selected events/);
  expect((await audit(0, erase)).split("\n")).toEqual(
    expect.arrayContaining(["erased 6 selected events", "  public.orders: 2 erased, 1 not selected"]),
  );

  expect(await audit(0, hold)).toContain("Its query selects 4 events now");
  const letters = "erase --select letters.sql --value 18";
  expect(JSON.parse((await audit(1, `${letters} --json`)).split("\n")[0])).toMatchObject({
    ok: false,
    erased: 2,
    held: 4,
  });
  await psql("alter table letters rename reader to addressee");
  expect(await audit(1, expire)).toContain('the hold "case-12" is stale');
  expect(await audit(1, "status")).toContain('the hold "case-12" is stale');
  expect(await audit(1, hold)).toContain("does not select 2 of the events");
  await psql("alter table letters rename addressee to reader; alter table letters add seen boolean");
  await audit(1, expire);
  await audit(0, hold);
  await audit(0, expire);
  expect(await run("pg_dump")).toContain("threat");
  await audit(0, release);
  await audit(0, letters);

  await psql("update users set email = null where id = 17");
  expect(await audit(0, "erase --select anonymous.sql --value 17")).toContain("2 erased (1 apart from the new row)");
  const dump = await run("pg_dump");
  expect(dump).not.toMatch(/Zoe Lind|Elm Street|insulin|threat|reply|gossip|zoe@/);
  expect(dump.match(/Oak Street|kim@/g)).toHaveLength(4);
  expect(JSON.parse(await audit(0, "check --full --json"))).toEqual(
    expect.not.objectContaining({ uncompared: expect.anything() }),
  );
  await audit(0, "export --out after.html");
  await audit(0, "export --table users --at now --out users.html");
  await audit(1, `export --table users --at ${then} --out then.html`);
  expect(await Promise.all(["before", "after", "users", "then"].map((name) => verdictsOn(`${name}.html`)))).toEqual([
    ["proven", 0],
    ["proven", 14],
    ["proven", 0],
    ["limited", 1],
  ]);
});
