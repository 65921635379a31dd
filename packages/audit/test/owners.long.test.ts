/** What the owner of a watched table can do, after a superuser has installed the log. */
import { describe, expect, test } from "vitest";
import { useServer } from "./server.js";

const USERS = "create table users (id int primary key, note text); insert into users values (1, 'first')";
const WATCHED = { tables: { users: {} } };
const DENIED = { code: "42501" };

/** The statements of pg-osc, which keeps the old table unless it is told to drop it. */
async function swap(session): Promise<void> {
  const { rows } = await session.query(
    "select pg_get_triggerdef(oid) as sql from pg_trigger where tgrelid = 'users'::regclass and not tgisinternal",
  );
  await session.query("create table shadow (like users including all); insert into shadow table users");
  await session.query(`alter table users rename to was_users; alter table shadow rename to users;
    ${rows.map(({ sql }) => sql).join(";")}`);
}

async function mayUse({ owner }, role: string): Promise<boolean> {
  return (await owner.query("select has_schema_privilege($1, 'sealane_audit', 'usage') as may", [role])).rows[0].may;
}

describe.concurrent("the owner of a table", () => {
  const { newDatabase, exported, checked, restored, dumpOf } = useServer(true);

  test("makes its triggers again, and each later write is one event, also after a restore", async () => {
    const { app, open, name } = await newDatabase(USERS);
    const audit = await open(WATCHED);
    await audit.baseline();
    await swap(app);
    await audit.baseline();
    await app.query("insert into users values (2, 'second')");
    const { changes } = await exported(audit);
    expect(changes.filter(({ after }) => after?.note === "second")).toHaveLength(1);
    expect((await checked(audit)).findings.filter(({ problem }) => problem !== "gap")).toEqual([]);

    const copy = await restored(await dumpOf(name));
    const { tables } = await (await copy.open({ restored: {} })).status();
    expect(tables.map(({ table }) => table)).toEqual(["public.users", "public.was_users"]);
  });

  test("gets that right with the table, and loses it with its last one", async () => {
    const shop = await newDatabase(`${USERS}; create table notes (id int); grant create on schema public to clerk`);
    const audit = await shop.open({ tables: { users: {}, notes: {} } });
    await shop.owner.query("alter table users owner to clerk");
    await swap(await shop.session("clerk"));
    expect(await mayUse(shop, "app")).toBe(true);
    await audit.detach(["notes"]);
    expect(await mayUse(shop, "app")).toBe(false);
    // No event trigger sees this statement, so the relay follows it.
    await shop.owner.query("reassign owned by clerk to anna");
    await audit.baseline();
    expect([await mayUse(shop, "clerk"), await mayUse(shop, "anna")]).toEqual([false, true]);
  });

  test("can neither read nor write the log, whatever the default privileges say", async () => {
    const shop = await newDatabase(USERS);
    const { app, owner } = shop;
    for (const what of ["tables", "sequences", "functions"])
      await owner.query(`alter default privileges grant all on ${what} to app`);
    const audit = await shop.open(WATCHED);
    await audit.baseline();
    expect(await mayUse(shop, "app")).toBe(true);
    const { rows } = await owner.query(`select relname from pg_class
      where relnamespace = 'sealane_audit'::regnamespace and relkind in ('r', 'v', 'S') and relname <> 'echo'`);
    await app.query("set search_path = sealane_audit, public");
    for (const sql of [
      ...rows.map(({ relname }) => `table ${relname}`),
      "delete from events",
      "select record('login', null, null, null, null)",
      "select note(null, 'login', null, null)",
      "select announce('erase', '{}')",
      "select standing()",
      "select is_met('users', '{}')",
      "select unmasked(1, repeat('0', 64))",
      "select masked(gen_random_uuid()::text)",
      "select allow('app', true)",
      "select detach(1)",
    ])
      await expect(app.query(sql), sql).rejects.toMatchObject(DENIED);
  });

  test("makes no event with a trigger of its own", async () => {
    const { app, open } = await newDatabase(`${USERS}; create table other (like users)`);
    const audit = await open(WATCHED);
    await audit.baseline();
    for (const when of ["before insert on users", "after update on users", "after insert on other"])
      await app.query(`create trigger mine ${when} for each row execute function sealane_audit.note_1()`);
    await app.query(
      "insert into other values (9); insert into users values (2); update users set note = '' where id = 2",
    );
    expect((await exported(audit)).changes.map(({ what }) => what)).toEqual(["baseline", "insert", "update"]);
    expect((await audit.check()).findings).toMatchObject([{ problem: "gap" }, { problem: "gap" }]);
  });

  test("does not get back the rights of a relay that has lost the schema, and a writer keeps its own", async () => {
    const shop = await newDatabase(USERS);
    const audit = await shop.open({ ...WATCHED, writers: ["app"], relays: ["clerk"] });
    await shop.owner.query("revoke usage on schema sealane_audit from clerk; alter table users owner to clerk");
    expect((await checked(audit)).problems).toBe(0);
    expect([await mayUse(shop, "app"), await mayUse(shop, "clerk")]).toEqual([true, false]);
  });
});
