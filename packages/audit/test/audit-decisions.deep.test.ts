/** No interruption or restore ends an erasure or a hold in silence. */
import { describe, expect, test, vi } from "vitest";
import { contentOf } from "./reports.js";
import { useServer } from "./server.js";

const SHOP = `create table customers (id int primary key, name text);
  create table orders (id int primary key, buyer int references customers, seller int references customers, name text)`;

describe.concurrent("a decision", () => {
  const { newDatabase, restored, dumpOf, exported, checked } = useServer(true);

  test.for([1, 2])("an erasure that stops after %i of its steps takes the rest when it is repeated", async (steps) => {
    // Two such events are more than one step takes.
    const large = (name: string) => `'own ${name} ' || repeat('.', 5000000)`;
    const shop = await newDatabase(`${SHOP}; insert into customers values (1)`);
    const audit = await shop.open({ tables: { orders: { person: "buyer" } } });
    await shop.app.query(`insert into orders values (1, 1, null, 'own first'); update orders set buyer = null;
      update orders set name = ${large("second")}; update orders set name = 'own third'; delete from orders`);
    await shop.owner.query(`create function stop() returns trigger language plpgsql as $$ begin
        if (select count(*) from sealane_audit.events where what in ('erase', 'expire')) = ${steps} then raise 'stopped'; end if;
        return new; end $$;
      create trigger stop before insert on sealane_audit.events for each row execute function stop()`);
    const options = { kind: "customers", withoutPerson: "erase" };
    await expect(audit.erase("1", options)).rejects.toThrow("stopped");
    await shop.owner.query("drop trigger stop on sealane_audit.events");
    await audit.erase("1", options);
    expect((await contentOf(shop)).match(/own \w+/g)).toBeNull();
    expect((await checked(audit)).problems).toBe(0);
  });

  test("after a restore nothing is destroyed until each lost hold and setting is decided again", async () => {
    const live = await newDatabase(`${SHOP}; insert into customers values (7, 'on hold'), (8, 'erased one')`);
    const audit = await live.open({ tables: { customers: { person: "id" }, orders: {} } });
    await audit.baseline();
    await live.app.query("delete from customers");
    await audit.hold("old case", { table: "orders" });
    const dump = await dumpOf(live.name);
    await audit.hold("case-12", { person: "7" });
    await audit.release("old case");
    await live.open({ tables: { customers: { omit: ["name"] } }, writers: ["clerk"] });
    await audit.detach(["orders"]);
    await audit.erase("8", { withoutKind: "keep" });

    const copy = await restored(dump);
    const trial = (await copy.open({ restored: { dryRun: true } })).restored;
    expect(await contentOf(copy)).toContain("erased one");
    const next = await copy.open({ restored: {} });
    expect([next.restored, trial.erasedAgain]).toEqual([trial, 2]);
    expect(trial.undone.map(({ what }) => what)).toEqual(["release", "hold", "settings", "settings", "detach"]);
    const expire = async () => next.expire({ before: new Date((await exported(next)).facts.until) });
    await next.acknowledge(["gap", "undone"]);
    expect((await next.check()).findings).toMatchObject([{ problem: "hold" }, { problem: "hold" }]);
    await next.release("old case");
    for (const destroy of [expire, () => next.erase("7")])
      await expect(destroy()).rejects.toMatchObject({ code: "undone", message: expect.stringContaining("case-12") });
    await next.hold("case-12", { person: "7" });
    expect(await expire()).toEqual({ expired: 0, held: 2 });

    // An interrupted declaration leaves the content of erased events in place.
    await copy.owner.query(`set local search_path = sealane_audit;
      insert into events overriding system value select * from packed_among('[0,)');
      update events set depth = null where depth = 3`);
    await expect(next.erase("9")).rejects.toMatchObject({
      code: "undone",
      message: expect.stringContaining("--restored"),
    });
  });

  test("a hold that begins during an expiry stops it", async () => {
    const shop = await newDatabase(`${SHOP}; insert into customers values (1, 'on hold')`);
    const audit = await shop.open({ tables: { customers: { person: "id" } } });
    await audit.baseline();
    await shop.app.query("delete from customers");
    const before = new Date((await exported(audit)).facts.until);
    const lawyer = await shop.session("owner");
    await lawyer.query(
      "begin; set local search_path = sealane_audit; select hold('late', null, null, null, null, null)",
    );
    const expiry = audit.expire({ before }).catch((error) => error);
    const waiting = "select from pg_locks where not granted and relation = 'sealane_audit.holds'::regclass";
    await vi.waitUntil(async () => (await shop.owner.query(waiting)).rowCount, { timeout: 120_000 });
    await lawyer.query("commit");
    expect([(await expiry).code, await contentOf(shop)]).toEqual(["held", expect.stringContaining("on hold")]);
    // A restore of this one table loses no event.
    await lawyer.query("delete from sealane_audit.holds");
    await expect(audit.erase("1")).rejects.toMatchObject({ code: "undone" });
  });
});
