/** Erasure, expiry and restores. A text that must be gone has a space, unlike any base64. */
import { readFile } from "node:fs/promises";
import { describe, expect, test } from "vitest";
import { useServer } from "./server.js";

const SHOP = `create table customers (id int primary key, name text); create table staff (id int primary key, name text);
  create table orders (id int primary key, buyer int references customers on delete cascade, name text); create table prices (name text)`;
const WATCHED = {
  tables: { customers: { person: "id" }, staff: { person: "id" }, orders: { person: "buyer" }, prices: {} },
};
const CLEAN = { problems: 0, findings: [] };

describe("forgetting", () => {
  const server = useServer();
  const { newDatabase, restored, dumpOf, exported, checked } = server;
  const textOf = async (name: string) => readFile(await dumpOf(name, "--schema", "sealane_audit"), "utf8");

  test("erase refuses to guess, follows a new name of a kind, and respects a hold", async () => {
    const { app, open } = await newDatabase(SHOP);
    const audit = await open(WATCHED);
    await app.query(
      "insert into customers values (17), (18); insert into staff values (17); insert into orders values (1, 17), (2, 18)",
    );
    await audit.record({ what: "login", person: "17" });
    for (const options of [{}, { kind: "customer" }, { kind: "customers" }])
      await expect(audit.erase("17", options)).rejects.toMatchObject({ code: "ambiguous" });
    for (const typo of [{ person: "17", kind: "stuff" }, { person: "017" }])
      await expect(audit.hold("case 1", typo)).rejects.toMatchObject({ code: "ambiguous" });
    await audit.hold("case 1", { person: "17", kind: "staff" });
    await expect(audit.erase("17", { kind: "staff", withoutKind: "keep" })).rejects.toMatchObject({ code: "held" });
    await open({ tables: { customers: { kind: "buyer" }, orders: { kind: "buyer" } } });
    expect(await audit.erase("17", { kind: "buyer", withoutKind: "keep" })).toBe(2);
    expect(await audit.erase("18")).toBe(2);
    expect((await audit.tablesWith("17", "buyer")).sort()).toEqual(["public.customers", "public.orders"]);
    expect(await audit.tablesWith("19")).toEqual([]);
  });

  test("a notice `erase` does not count for an event whose head allows none", async () => {
    const { app, owner, open } = await newDatabase(SHOP);
    const audit = await open(WATCHED);
    await app.query("insert into prices values ('a'), ('b')");
    await audit.flush();
    await owner.query("update sealane_audit.events set persons = '{x}' where what = 'insert'");
    expect(await audit.erase("x")).toBe(0);
    // It takes the right seed, and writes a notice of its own.
    await owner.query("update sealane_audit.events set persons = null");
    const { data } = await exported(audit, { table: "prices", at: "now" });
    const { seed, layers } = data
      .split("\n")
      .flatMap((line) => (line.includes('\\"a\\"') ? [JSON.parse(line)] : []))[0];
    const { createHash } = await import("node:crypto");
    const inner = createHash("sha256").update(seed, "hex").update(layers[3]).update(Uint8Array.of(255)).digest("hex");
    const { id } = (await owner.query("select min(id) as id from sealane_audit.events where what = 'insert'")).rows[0];
    await owner.query(
      `set search_path = sealane_audit; select strip('[{"id":${id},"seed":"${inner}","depth":3}]', 'erase', '{"events":[[${id},${id}]]}', null, null)`,
    );
    expect((await checked(audit)).findings).toEqual([{ problem: "removed", number: Number(id) }]);
    expect((await exported(audit)).title).toMatch(/is not complete: .* 1 missing/);
  });

  test("old events expire, but not the rows that the tables need, nor those on hold", async () => {
    const { name, app, owner, open } = await newDatabase(SHOP);
    const audit = await open(WATCHED);
    await app.query(`set audit.who = 'old clerk';
      insert into customers values (1, 'old name'), (2, 'gone'), (3, 'held'), (4, 'then'); update customers set name = 'kept' where id = 1;
      delete from customers where id in (2, 3); insert into prices values ('by hand'); delete from prices; reset audit.who`);
    await audit.hold("case 1", { person: "3" });
    const before = new Date((await exported(audit)).facts.until);
    await app.query("update customers set name = 'now' where id = 4");
    await owner.query("delete from sealane_audit.events where table_name = 'public.prices' and notice is null");
    await expect(audit.expire({ before: new Date(Date.now() + 60_000) })).rejects.toThrow("future");
    expect(await audit.expire({ before, who: "job" })).toEqual({ expired: 5, held: 2 });
    const dump = await textOf(name);
    expect([/old name|\bgone\\/.test(dump), /held/.test(dump), dump.match(/old clerk/g).length]).toEqual([
      false,
      true,
      2,
    ]);
    expect(await checked(audit)).toMatchObject({
      expired: 5,
      findings: [{ problem: "removed" }, { problem: "removed" }],
    });
    expect(await audit.check({ since: before })).toMatchObject(CLEAN);
    const namesAt = async (at) =>
      (await exported(audit, { table: "customers", at })).events.flatMap((row) => row.name ?? []);
    expect([await namesAt(new Date(before - 1)), await namesAt("now")]).toEqual([
      ["kept", "then"],
      ["kept", "now"],
    ]);
    await audit.release("case 1");
    expect(await audit.expire({ before })).toEqual({ expired: 2, held: 0 });
    expect((await exported(audit)).title).toContain("7 expired, 2 missing");
  });

  test("a copy cannot touch the live log. Declared as a restore, it erases again and shows the loss", async () => {
    const live = await newDatabase(SHOP);
    const audit = await live.open(WATCHED);
    await live.app.query("insert into customers values (1, 'Zoe sent'), (2, 'Kim')");
    await checked(audit);
    const current = await restored(await dumpOf(live.name));
    await expect(current.open(WATCHED)).rejects.toMatchObject({ code: "copy" });
    await expect((await newDatabase(SHOP)).open({ ...WATCHED, name: live.name })).rejects.toMatchObject({
      code: "copy",
    });

    await live.app.query("update customers set name = 'Zoe waiting' where id = 1; delete from customers where id = 1");
    const dump = await dumpOf(live.name);
    await live.app.query("update customers set name = 'lost'");
    expect(await audit.erase("1")).toBe(3);

    const copy = await restored(dump);
    await copy.app.query("insert into staff values (5, 'after the restore')");
    const next = await copy.open({ restored: { who: "dba" } });
    expect(next.restored).toEqual({
      lost: 2,
      erasedAgain: 3,
      erasedAgainIn: [{ table: "public.customers", events: 3 }],
    });
    expect(await textOf(copy.name)).not.toContain("Zoe ");
    const { title, data, changes } = await exported(next);
    expect([title, data.includes("Zoe "), changes.at(-1).after.id]).toEqual([
      expect.stringMatching(/a restore has lost: .* 3 erased, 2 lost/),
      false,
      5,
    ]);
    await next.acknowledge(["gap"]);
    expect(await checked(next)).toMatchObject({ ...CLEAN, erased: 3, lost: 2 });
    expect(await exported(next, { table: "customers", at: "now" })).toMatchObject({
      isWhole: true,
      events: [{ name: "Kim" }],
    });
    // The original is now the one that is behind.
    await expect(audit.flush()).rejects.toMatchObject({ code: "copy" });
  });

  test("a ledger that has lost events gets them again, with the same numbers", async () => {
    const { app, owner, open } = await newDatabase(SHOP);
    await app.query("insert into customers values (1)");
    const { events } = await checked(await open(WATCHED));
    await owner.query("update sealane_audit.state set name = 'empty'");
    expect(await checked(await open())).toMatchObject({ ...CLEAN, events });
  });

  test("a detached table is a visible gap, and keeps its settings for the next attach", async () => {
    const { app, owner, open } = await newDatabase(SHOP);
    const audit = await open({ tables: { customers: { omit: ["name"] } } });
    expect(await audit.detach()).toEqual(["public.customers"]);
    expect(
      (await owner.query("select from pg_trigger where tgname like '%sealane%' union all select from pg_event_trigger"))
        .rowCount,
    ).toBe(0);
    await app.query("insert into customers values (1, 'Zoe unwatched')");
    expect((await exported(audit)).facts.events.gaps).toEqual([
      { table: "public.customers", since: expect.any(Number) },
    ]);
    await open({ tables: { customers: {} } });
    expect(await checked(audit)).toMatchObject(CLEAN);
    const { facts, data } = await exported(audit);
    expect([facts.events.gaps, data.includes("Zoe ")]).toMatchObject([[{ until: expect.any(Number) }], false]);
  });
});
