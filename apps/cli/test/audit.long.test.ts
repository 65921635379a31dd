/** From an existing database to a report, with commands alone. */

import { execFile } from "node:child_process";
import { chmod, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { describe, expect, onTestFinished, test } from "vitest";
import { POSTGRES, type Running, startPostgres } from "../../../packages/audit/test/processes.js";
import { startAuthority } from "../../../packages/embedded/test/authority.js";
import { runPython } from "../../../packages/verify/test/python.js";
import { run } from "../src/cli.js";
import { finished, launch, started } from "./command.js";
import { chunksOf, command, FakeIo } from "./fake-io.js";
import { HOST, LISTEN } from "./listen.js";
import { newDirectory, ok } from "./service.js";

const SETTINGS = `tables:
  customers: { person: id, omit: password }
  invoices:
    person: customer
    omit: []
`;

const LIMIT = "Sealane does not know what else belongs to this person, so choose the events yourself with --select.";

describe("sealane audit", () => {
  test("takes a database from attach to detach, and both verifiers agree on each file", async () => {
    const at = await newDirectory();
    await chmod(at("."), 0o755);
    const servers: Running[] = [];
    const host = await startPostgres(servers, at("."));
    onTestFinished(() => servers[0].kill("SIGQUIT"));
    const psql = (...args: string[]) =>
      promisify(execFile)(join(POSTGRES, "psql"), [
        "-h",
        host,
        "-U",
        "owner",
        "-Atq",
        "-v",
        "ON_ERROR_STOP=1",
        "postgres",
        ...args,
      ]);
    await psql(
      "-c",
      `create table customers (id int primary key, name text, password text);
      create table invoices (id int primary key, customer int references customers, total numeric(8, 2));
      insert into customers values (17, 'Zoe Lind', 'secret'), (18, 'Kim', 'secret'); insert into invoices values (1, 17, 900), (2, 18, 5)`,
    );

    const node = await started(
      launch(["start", "--app", "sealane/audit/app", "--data-dir", at("node"), "--json", ...LISTEN]),
    );
    onTestFinished(() => void node.process.kill("SIGKILL"));
    const trust = ["--service-cert", at("node/service.pem")];
    const member = ["--url", node.apiUrl, ...trust, "--member-key", at("node/member0.private.pem")];
    await command(["user", "add", "shop", "--role", "recorder", "--api-key", at("key"), ...member]);
    const database = ["--database", `postgresql://owner:hunter2@/postgres?host=${host}`];
    const flags = [...database, "--url", node.apiUrl, ...trust, "--user-api-key", at("key")];
    async function audit(code: number, ...args: string[]): Promise<string> {
      const ended = await command(["audit", args[0], ...flags, ...args.slice(1)]);
      const text = [ended.out, ended.err].flat().join("\n").trim();
      expect(ended.code, text).toBe(code);
      expect(text).not.toMatch(/hunter2|unexpected/);
      return text;
    }
    let files = 0;
    async function exported(
      code: number,
      choice: string[],
      demands: string[] = [],
      demandsCode = code,
    ): Promise<string> {
      const file = at(`${files++}.html`);
      const text = await audit(code, "export", "--out", file, ...choice);
      const ours = await command(["verify", file, ...trust, "--json", ...demands]);
      expect(ours.code, ours.err).toBe(demandsCode);
      const theirs = runPython([file, ...trust, "--json", ...demands]);
      const [{ result, level = null, events }, verdict] = [JSON.parse(theirs.stdout), JSON.parse(ours.out[0])];
      expect([theirs.status, result, level, events?.erased]).toEqual([
        demandsCode,
        verdict.result,
        verdict.level,
        verdict.events?.erased,
      ]);
      return text;
    }

    expect(await audit(1, "status")).toContain("no audit log");
    await writeFile(at("wrong.yaml"), SETTINGS.replace("password", "pasword"));
    expect(await audit(1, "attach", "--settings", at("wrong.yaml"))).toContain('no column "pasword"');
    await writeFile(at("audit.yaml"), SETTINGS);
    await writeFile(
      at("audit.sql"),
      (await command(["audit", "attach", "--settings", at("audit.yaml"), "--print-sql"])).out.join("\n"),
    );
    await psql("--single-transaction", "-f", at("audit.sql"));
    expect(await audit(0, "attach", "--settings", at("audit.yaml"))).toContain(
      "public.invoices: watched, person customer of the kind customers, logs id customer total",
    );

    const beforeUpdate = new Date().toISOString();
    const relay = await started(launch(["audit", "run", ...flags, "--monitor", `${HOST}:0`, "--json"]));
    onTestFinished(() => void relay.process.kill("SIGKILL"));
    const metrics = async () => (await fetch(`${relay.monitorUrl}/metrics`)).text();
    await psql("-c", "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'sealane'");
    await psql("-c", "set audit.who = 'ada'; update invoices set total = 950 where id = 1");
    await expect.poll(metrics).toMatch(/sealane_audit_failing\S* 0\n[\s\S]*sealane_audit_waiting_events\S* 0\n/);
    relay.process.kill("SIGTERM");
    expect((await relay.end).code).toBe(0);

    expect(await audit(0, "history", "invoices", "1")).toMatch(
      /baseline[\s\S]*update {2}by ada \(login "owner"\)\n {2}total: 900.00 → 950.00$/,
    );
    expect(await audit(1, "history", "invoices", "9")).toContain("no event of this row");
    const authority = await startAuthority(at("tsa"));
    const publishing = ["--ledger", at("node"), "--state-dir", at("publisher"), "--origin", "shop", ...trust];
    const publish = () => ok("checkpoint", "publish", at("log"), ...publishing, "--timestamp", authority.url);
    await publish();
    let isWaiting = true;
    const waiting = audit(0, "export", "--out", at("stamped"), "--checkpoints", at("log"), "--wait", "1m").finally(
      () => {
        isWaiting = false;
      },
    );
    while (isWaiting) await publish();
    await waiting;
    await writeFile(at("authority.pem"), authority.root);
    await ok("verify", at("stamped"), ...trust, "--timestamp-ca", at("authority.pem"));

    expect(await exported(0, ["--table", "invoices", "--key", "1"], ["--table", "invoices", "--key", "1"])).toContain(
      "is complete: 2 events",
    );
    await exported(0, ["--table", "invoices"], ["--log", "postgres"], 1);
    // An end alone asks for everything since the log has watched the table.
    const untilNow = ["--table", "invoices", "--to", new Date().toISOString()];
    await exported(0, untilNow, untilNow);
    await exported(0, [...untilNow, "--from", beforeUpdate], untilNow, 1);

    await psql("-c", "delete from invoices where customer = 17; delete from customers where id = 17");
    expect(await audit(0, "check", "--quick")).toContain("not checked: 2 events that no relay has sent");
    expect(await audit(1, "erase", "71")).toContain("nothing was erased");
    expect(await audit(1, "hold", "case", "--person", "17", "--kind", "customer")).toContain('kind "customers"');
    expect(await audit(2, "hold", "case", "--person", "17", "--person", "18")).toContain("takes one value");
    await audit(0, "hold", "case", "--person", "17");
    expect(await audit(1, "erase", "17")).toContain('the hold "case"');
    expect(await audit(0, "hold", "case", "--release", "--dry-run")).toContain("Only this hold keeps 5 events");
    await audit(0, "hold", "case", "--release");
    expect(await audit(0, "erase", "17", "--dry-run")).toBe(
      `would erase 5 events of the kind "customers"\n  public.customers: 2 events\n  public.invoices: 3 events\nsealane: ${LIMIT}`,
    );
    const trial = JSON.parse(await audit(0, "erase", "17", "--dry-run", "--json"));
    expect(trial).toMatchObject({ ok: true, isComplete: true, erased: 5, note: LIMIT });
    expect(await audit(0, "erase", "17", "--who", "dpo")).toBe(`erased 5 events\nsealane: ${LIMIT}`);
    expect(await exported(0, ["--record"], ["--level", "recorded"])).toContain("5 erased");
    expect(await readFile(at(`${files - 1}.html`), "utf8")).not.toMatch(/Zoe Lind|secret\\/);

    await psql("-c", "alter table invoices disable trigger all; update invoices set total = 0");
    expect(await audit(1, "status")).toContain("public.invoices is not watched");
    expect(await audit(1, "check", "--quick")).toMatch(
      /^gap: .*\ndiffers: the row id = 2 of public.invoices differs from the log\n2 problems/,
    );
    await exported(1, ["--table", "invoices", "--at", "now"]);
    await audit(0, "acknowledge", "gap", "--reason", "a repair");
    await audit(0, "check", "--full");
    expect(await audit(2, "expire", "--older-than", "6m")).toContain("Write 6mo or 6min");
    async function atTerminal(answer: string, ...args: string[]) {
      const io = Object.assign(new FakeIo(chunksOf(answer)), { stdinIsTerminal: true, stderrIsTerminal: true });
      return [await run(["audit", "expire", ...flags, ...args], io), io.err.some((line) => line.includes('"yes"'))];
    }
    expect(
      await Promise.all([
        audit(0, "expire", "--older-than", "1s", "--dry-run"),
        atTerminal("no\n", "--older-than", "1s"),
        atTerminal("yes\n", "--older-than", "1d"),
        atTerminal("", "--older-than", "100y"),
      ]),
    ).toEqual([expect.stringMatching(/would expire\n {2}public.customers/), [1, true], [0, true], [0, false]]);
    expect(await audit(0, "expire", "--older-than", "1s")).toMatch(/^[1-9]\d* events from before/);
    expect(await exported(0, ["--table", "invoices", "--at", "now"])).toContain("is complete: 1 row");
    expect(await exported(1, [])).toMatch(/a table was not watched: .* expired/);
    await psql("-c", "insert into customers values (20); update customers set id = 21 where id = 20");
    expect(await audit(1, "erase", "21")).toMatch(/^not complete: erased 0 events\n[\s\S]*another key.*"20"/);
    expect(await audit(1, "erase", "21")).toContain("To leave them, say --keep other-value");
    expect(await audit(2, "erase", "21", "--keep", "indirect")).toContain("Expected one of disputed");
    expect(await audit(0, "erase", "21", "--keep", "other-value", "--dry-run")).toMatch(
      /^would erase 1 event .* leave at least 1/,
    );
    expect(await audit(0, "erase", "20")).toMatch(/^erased 2 events/);
    await psql("-c", "insert into customers values (30); insert into invoices values (3, null, 1)");
    await psql("-c", "update invoices set customer = 30 where id = 3; delete from invoices where id = 3");
    expect(await audit(1, "erase", "30")).toMatch(/^not complete: [\s\S]*See --without-person/);
    expect(await audit(0, "erase", "30", "--without-person", "erase")).toMatch(/^erased 2 events/);
    await psql("-c", "insert into customers values (40), (41); insert into invoices values (4, 41, 1)");
    await psql("-c", "update invoices set customer = null where id = 4");
    await exported(0, ["--table", "invoices", "--at", "now"]);
    await audit(0, "expire", "--before", "now");
    expect(await audit(1, "erase", "40")).toContain("need not erase again. For the next person, say --keep lost-link");
    expect(await audit(0, "detach", "--all", "--dry-run")).toBe("would detach: public.customers, public.invoices");
    expect(await audit(0, "detach", "--all")).toBe("detached: public.customers, public.invoices");

    await psql("-c", `create table "User" (a text, b int, primary key (a, b)); insert into "User" values ('x,y', 1)`);
    async function attachUser(code: number, settings: string): Promise<string> {
      await writeFile(at("user.yaml"), `tables: { User: ${settings} }`);
      return audit(code, "attach", "--settings", at("user.yaml"));
    }
    expect(await attachUser(1, "{}")).toMatch(/needs "omit".* columns a, b\./);
    await attachUser(0, "{ omit: [] }");
    const row = ["--table", "User", "--key", "x,y", "--key", "1"];
    expect(await exported(0, row, row)).toContain("is complete: 1 event");
    await psql("-c", `alter table "User" add pin text; update "User" set pin = 'secret'`);
    expect(await audit(1, "status")).toMatch(/needs a decision on pin\n.*"omit" or "reveal"/s);
    expect(await audit(0, "history", "User", "x,y", "1")).toMatch(/ {2}pin has changed \(not logged\)$/);
    await attachUser(0, "{ reveal: pin }");
    await attachUser(0, "{ omit: pin }");
    expect(await audit(1, "export", "--out", at("hidden.html"), ...row)).toContain("--hidden-values");
    await expect(readFile(at("hidden.html"))).rejects.toMatchObject({ code: "ENOENT" });
    await exported(0, [...row, "--hidden-values"], row);

    const follow = ["follow", "--once", "--table", "batches", "--endpoint", "/audit/batches", ...flags];
    for (const _ of ["first run", "second run"]) expect((await finished(launch(follow))).code).toBe(0);
    expect((await psql("-c", "select count(*) > 5 and count(*) = count(distinct seqno) from batches")).stdout).toBe(
      "t\n",
    );
  });
});
