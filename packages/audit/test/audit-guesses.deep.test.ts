/** No guess decides what is destroyed, and no restore ends a decision in silence. */
import { describe, expect, test, vi } from "vitest";
import { contentOf, erased } from "./reports.js";
import { useServer } from "./server.js";

const SHOP = `create table customers (id int primary key, name text);
  create table orders (id int primary key, buyer int references customers, seller int references customers, name text)`;

describe.concurrent("without a guess", () => {
  const { newDatabase, restored, dumpOf, exported, checked } = useServer(true);

  test("foreign keys on the partitions prove a kind, but only if each partition has one", async () => {
    const shop = await newDatabase(`create table customer (customer_id int primary key);
      create table payment (customer_id int, month int, name text) partition by list (month);
      create table payment_1 partition of payment (foreign key (customer_id) references customer) for values in (1);
      insert into customer values (5), (6); insert into payment values (5, 1, 'by five'), (6, 1, 'by six')`);
    const warnings: string[] = [];
    const tables = { customer: { person: "customer_id" }, payment: { person: "customer_id" } };
    const audit = await shop.open({ tables, onWarning: (text) => warnings.push(text) });
    await audit.baseline();
    expect([await audit.erase("5", { kind: "customer" }), warnings]).toEqual([2, []]);
    expect(await contentOf(shop)).not.toContain("by five");

    await shop.app.query("create table payment_2 partition of payment default");
    await shop.open({ tables, onWarning: (text) => warnings.push(text) });
    // A user who erases by query needs no kind, so only the erasure of a person asks for one.
    expect(warnings).toEqual([]);
    expect(await erased(audit, "6", { kind: "customer" })).toEqual({
      code: "ambiguous",
      message: expect.stringMatching(/public.payment names. Set "kind"/),
    });
    await shop.open({ tables: { payment: { kind: "customer" } } });
    expect(await audit.erase("6", { kind: "customer" })).toBe(2);
  });

  test("tables of one name in two schemas have different persons, also after a key has moved", async () => {
    const shop = await newDatabase(`create schema north; create schema south;
      create table north.customers (id int primary key, name text); create table south.customers (like north.customers including all);
      insert into north.customers values (17, 'of north'), (18, ''); insert into south.customers values (17, 'of south'), (18, '');
      create table orders (buyer int constraint own references north.customers); insert into orders values (18)`);
    const tables = {
      "north.customers": { person: "id", kind: "north.customers" },
      "south.customers": { person: "id" },
      orders: { person: "buyer" },
    };
    const audit = await shop.open({ tables });
    await audit.baseline();
    for (const options of [{}, { kind: "customers" }])
      expect((await erased(audit, "17", options)).code).toBe("ambiguous");
    expect(await erased(audit, "17", { kind: "north.customers" })).toMatchObject({
      isComplete: true,
      tables: [{ table: "north.customers", events: 1 }],
      left: [{ table: "south.customers", events: 1, why: "other-kind", mayBeOwn: false }],
    });
    expect((await contentOf(shop)).match(/of \w+/g)).toEqual(["of south"]);

    await shop.app.query("alter table orders drop constraint own, add foreign key (buyer) references south.customers");
    expect((await erased(audit, "18", { kind: "south.customers" })).code).toBe("ambiguous");
  });

  test("events from before a setting are erased if that is certain, and otherwise named", async () => {
    const shop = await newDatabase(`${SHOP}; create table notes (id int primary key, name text);
      create table lines (of int references orders); insert into customers values (1), (2), (3)`);
    const audit = await shop.open({ tables: { customers: { person: "id" }, orders: {}, notes: {}, lines: {} } });
    await audit.baseline();
    await shop.app.query(`insert into orders values (1, 1, null, 'early one'), (2, 2, null, 'early two'); insert into lines values (1);
      insert into notes values (1, 'no column'), (2, 'no column')`);
    const reasonsOf = ({ left }) => left.map(({ table, why, events }) => `${table} ${why} ${events}`).sort();
    expect(reasonsOf(await erased(audit, "1", { dryRun: true }))).toEqual([
      "public.lines indirect 1",
      "public.orders no-person 1",
    ]);

    await shop.open({ tables: { orders: { person: "seller" } } });
    await shop.app.query(`insert into orders values (3, 1, 3, 'set otherwise');
      alter table notes add author int references customers; update notes set author = id`);
    await shop.open({ tables: { orders: { person: "buyer" }, notes: { person: "author" } } });
    const result = await erased(audit, "1");
    expect([result.code, result.erased, reasonsOf(result)]).toEqual([
      "incomplete",
      1,
      [
        "public.lines indirect 1",
        "public.notes lead 1",
        "public.notes unreadable 1",
        "public.orders disputed 1",
        "public.orders lead 1",
      ],
    ]);
    await shop.open({ tables: { lines: { person: null } } });
    expect(await erased(audit, "1", { keep: ["disputed"] })).toMatchObject({
      code: "incomplete",
      erased: 1,
      left: [{ why: "unreadable" }, { why: "lead" }, { why: "kept" }],
    });
    expect(await erased(audit, "1", { keep: ["disputed", "unreadable"] })).toMatchObject({
      isComplete: true,
      erased: 1,
    });
    expect((await contentOf(shop)).match(/early \w+|set otherwise/g)).toEqual(["early two", "set otherwise"]);
    expect(await checked(audit)).toMatchObject({ erased: 1, expired: 2, problems: 0 });
    expect((await exported(audit)).isWhole).toBe(true);
    expect((await exported(audit, { table: "orders", at: "now" })).facts.events.missing).toBe(0);
  });

  test("erase names an open transaction, another key of the person, and a dropped table", async () => {
    const shop =
      await newDatabase(`${SHOP}; create table old (buyer int references customers); create table logins (id int);
      insert into customers values (1), (2), (3), (4); insert into old values (1); insert into logins values (4)`);
    const tables = { customers: { person: "id" }, old: { person: "buyer" }, logins: { person: "id" } };
    const audit = await shop.open({ tables });
    await audit.baseline();
    await shop.app.query("drop table old, logins; update customers set id = 20 where id = 2");
    expect(await audit.erase("1")).toBe(2);
    const options = { kind: "customers", withoutKind: "erase" };
    expect(await erased(audit, "4", options)).toMatchObject({
      code: "incomplete",
      erased: 1,
      left: [{ why: "unknown-kind" }],
    });
    expect((await erased(audit, "4")).code).toBe("ambiguous");
    expect(await audit.erase("4", { kind: "id" })).toBe(1);
    await shop.app.query("begin; delete from customers where id = 20");
    expect(await erased(audit, "20", { kind: "customers" })).toMatchObject({
      code: "incomplete",
      left: [{ why: "other-value" }, { why: "uncommitted" }, { why: "lead" }],
    });
    await shop.app.query("commit");
    await expect(audit.erase("3", { dryrun: true })).rejects.toThrow("dryRun: true");
  });

  test("erase names another key of the person until its events are gone, also in a circle of keys", async () => {
    const shop = await newDatabase(`${SHOP}; insert into customers values (1), (2), (3)`);
    const audit = await shop.open({ tables: { customers: { person: "id" } } });
    await audit.baseline();
    const change = (...ids) => ids.slice(1).map((id, at) => `update customers set id = ${id} where id = ${ids[at]}`);
    await shop.app.query(
      [...change(1, 10), ...change(2, 20, 200, 2), ...change(3, 30), "delete from customers where id <> 30"].join(";"),
    );
    const named = async (person) =>
      (await erased(audit, person)).left.flatMap(({ advice }) => /"(\d+)"/.exec(advice)?.[1] ?? []);
    expect([await named("1"), await named("1"), await named("10"), await named("1")]).toEqual([["10"], ["10"], [], []]);
    // Under the key 30, the log has nothing but the change.
    expect(await named("3")).toEqual([]);
    expect([await named("20"), await named("20")]).toEqual([["2"], ["2"]]);
    expect([await named("2"), await named("2"), await named("20")]).toEqual([["20"], ["20"], []]);
    const whole = "select from sealane_audit.events where before is not null or after is not null";
    expect((await shop.owner.query(whole)).rowCount).toBe(0);
  });

  test("erase names the table of the key itself, and another spelling of the value", async () => {
    const shop = await newDatabase(`create table users (name text primary key, mail text unique);
      create table posts (author text references users); insert into users values ('kim', 'k@x'), ('Kim', null);
      insert into posts values ('kim'), ('Kim')`);
    const audit = await shop.open({ tables: { users: {}, posts: { person: "author" } } });
    await audit.baseline();
    const reasons = async () => (await erased(audit, "kim", { dryRun: true })).left.map(({ why }) => why).sort();
    expect(await reasons()).toEqual(["no-person", "other-value"]);
    await shop.open({ tables: { users: { person: "mail" } } });
    expect(await reasons()).toEqual(["other-key", "other-value"]);
  });

  test("a hold follows changed keys and rows without a person, but no row that changes hands", async () => {
    const shop =
      await newDatabase(`create table customers (id int primary key); create table staff (id int primary key);
      create table orders (id int primary key, buyer int references customers on update cascade, name text);
      create table shifts (worker int references staff on update cascade, name text);
      insert into customers values (1), (18); insert into staff values (5), (6)`);
    const tables = { customers: { person: "id" }, orders: { person: "buyer" }, shifts: { person: "worker" } };
    const audit = await shop.open({ tables });
    await audit.baseline();
    await shop.app.query(`insert into orders values (1, 1, 'held first'); delete from orders;
      update customers set id = 2 where id = 1; update customers set id = 17 where id = 2;
      insert into orders values (2, null, 'held guest'); update orders set buyer = 17, name = '';
      update orders set buyer = 18; insert into orders values (3, 18, 'free buyer'); delete from orders;
      insert into shifts values (5, ''), (6, 'free worker')`);
    await audit.flush();
    await audit.hold("buyer", { person: "17", kind: "customers" });
    await audit.hold("worker", { person: "5", kind: "staff" });
    await shop.app.query(`update customers set id = 1017 where id = 17; update staff set id = 50 where id = 5;
      insert into orders values (4, 1017, 'held last'); insert into shifts values (50, 'held shift');
      delete from orders; delete from shifts`);
    expect((await erased(audit, "1017")).code).toBe("held");
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    expect((await contentOf(shop)).match(/(held|free) \w+/g).sort()).toEqual(
      ["held first", "held guest", "held last", "held shift"].flatMap((name) => [name, name]),
    );
  });

  test("erase names a value to which a key may have changed in a table that is not watched", async () => {
    const shop = await newDatabase(`create table users (mail text primary key); create table staff (id int primary key);
      create table notes (id int primary key, author text references users on update cascade, name text);
      create table shifts (id int primary key, worker int references staff);
      insert into users values ('old@example.org'); insert into staff values (1), (2)`);
    const audit = await shop.open({ tables: { notes: { person: "author" }, shifts: { person: "worker" } } });
    await shop.app.query(`insert into notes values (1, 'old@example.org', 'own note');
      update users set mail = 'new@example.org'; delete from notes;
      insert into shifts values (1, 1); update shifts set worker = 2`);
    for (const _ of [1, 2])
      expect(await erased(audit, "new@example.org")).toMatchObject({
        code: "incomplete",
        left: [{ why: "new-key", advice: expect.stringContaining('("old@example.org")') }, { why: "lead" }],
      });
    // The change has a row under the new value, which only the erasure of that value takes.
    expect(await erased(audit, "old@example.org")).toMatchObject({ code: "incomplete", erased: 1 });
    expect(await erased(audit, "new@example.org")).toMatchObject({ isComplete: true, erased: 1 });
    expect(await contentOf(shop)).not.toContain("own note");
    // Without a cascade, a row has only changed hands.
    expect(await erased(audit, "1")).toMatchObject({ isComplete: true, erased: 2 });
  });

  const RETYPED = `alter table orders drop constraint orders_buyer_fkey, drop constraint orders_seller_fkey;
    alter table customers alter id type text using 'C-' || id; alter table orders alter buyer type text using 'C-' || buyer;
    alter table orders add foreign key (buyer) references customers`;
  const MOVED = `alter table customers add code text; update customers set code = 'C-' || id;
    alter table orders add code text; update orders set code = 'C-' || buyer; alter table orders drop buyer, drop seller;
    alter table customers drop id; alter table customers rename code to id; alter table orders rename code to buyer;
    alter table customers add primary key (id); alter table orders add foreign key (buyer) references customers`;

  test.for([
    ["changes the type of the key", RETYPED, "owner"],
    ["changes other columns too", `${RETYPED}; alter table customers alter name type text using name || '!'`, "app"],
    ["moves the key to a new column", MOVED, "owner"],
    ["moves the key before the log has seen the new column", MOVED, "app"],
  ])("a hold and erase follow a person through a migration that %s", async ([what, migration, installer]) => {
    // Customer 2 has no order, so only the table of the customers leads to the new key.
    const shop = await newDatabase(`${SHOP}; insert into orders values (1, null, null, '');
      insert into customers values (1, 'gone one'), (2, 'held one'), (3, 'free one'); update orders set buyer = 3`);
    const tables = { customers: { person: "id" }, orders: { person: "buyer" } };
    const audit = await shop.open({ tables }, installer);
    await audit.baseline();
    await audit.hold("case", { person: "2", kind: "customers" });
    await shop.app.query(migration);
    await shop.open({ tables }, installer);
    await audit.baseline();
    await shop.app.query("insert into orders (id, buyer, name) values (2, 'C-2', 'held order'); delete from orders");
    await shop.app.query("delete from customers");
    expect((await erased(audit, "C-2")).code).toBe("held");
    const isOpen = what.includes("other columns");
    expect((await erased(audit, "C-1")).code).toBe(isOpen ? "held" : "incomplete");
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    const kept = new Set((await contentOf(shop)).match(/(gone|held|free) \w+/g));
    expect(kept).toEqual(new Set(["held one", "held order", ...(isOpen ? ["gone one", "free one"] : [])]));
  });

  test("erase names the old key after a migration, and a hold covers each key if it cannot tell", async () => {
    const shop = await newDatabase(`${SHOP}; insert into customers values (1, 'own');
      insert into customers select id, 'alike' from generate_series(2, 200) as id`);
    const audit = await shop.open({ tables: { customers: { person: "id" }, orders: { person: "buyer" } } });
    await audit.baseline();
    await shop.app.query(RETYPED);
    await audit.baseline();
    await shop.app.query("delete from customers");
    const named = (ending) => ({
      code: "incomplete",
      left: [{ why: "new-key", advice: expect.stringMatching(ending) }, { why: "lead" }],
    });
    for (const _ of [1, 2]) expect(await erased(audit, "C-1")).toMatchObject(named(/ \("1"\)$/));
    // Each of the two erasures waits for the other, until the caller ends one.
    expect(await erased(audit, "1")).toMatchObject(named(/ \("C-1"\)$/));
    expect(await erased(audit, "1", { keep: ["new-key"] })).toMatchObject({ isComplete: true, erased: 1 });
    expect(await erased(audit, "C-1")).toMatchObject({ isComplete: true, erased: 1, left: [] });
    expect(await erased(audit, "C-2", { dryRun: true })).toMatchObject(named(/too$/));
    await audit.hold("case", { person: "3" });
    expect((await erased(audit, "C-200")).code).toBe("held");
  });

  test("a hold and erase know other spellings, and a hold keeps what refers to its person", async () => {
    const id = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";
    const shop = await newDatabase(`create table customers (id numeric primary key, mail text unique, name text);
      create table orders (id int primary key, buyer numeric(10, 2) references customers, name text);
      create table items (id int primary key, part_of int references orders, name text);
      create table letters (mail text references customers (mail), name text);
      create table visits (visitor text, name text)`);
    const tables = { customers: { person: "id" }, orders: {}, items: {}, letters: { person: "mail" } };
    const audit = await shop.open({ tables: { ...tables, visits: { person: "visitor", kind: "visitors" } } });
    await shop.app.query(`insert into customers values (10, 'a@x', ''), (100, 'b@x', 'free one');
      insert into orders values (1, 10, 'held early'), (2, 100, 'free early')`);
    await shop.open({ tables: { orders: { person: "buyer" } } });
    await shop.app.query(`insert into orders values (3, 10, 'held late'); insert into items values (1, 3, 'held item');
      insert into letters values ('a@x', 'held letter'), ('b@x', 'free letter');
      insert into visits values ('${id}', ''), ('${id.replaceAll("-", "")}', '')`);
    for (const [person, other] of [
      ["10", "10.00"],
      [id, id.replaceAll("-", "")],
    ]) {
      const { code, left } = await erased(audit, person, { dryRun: true });
      const others = left.filter(({ why }) => why === "other-value");
      expect([code, others]).toMatchObject(["incomplete", [{ advice: expect.stringContaining(other) }]]);
      expect(others[0].events).toBe(person === "10" ? 2 : 1);
    }
    await audit.hold("case", { person: "10", kind: "customers" });
    await shop.app.query("delete from items; delete from orders; delete from letters; delete from customers");
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    expect(new Set((await contentOf(shop)).match(/(held|free) \w+/g))).toEqual(
      new Set(["held early", "held late", "held item", "held letter"]),
    );
  });

  test.for([
    ["drop table items", {}],
    ["alter table items drop constraint items_part_of_fkey", {}],
    ["alter table items add buyer int references customers", { items: { person: "buyer" } }],
  ])("the events of a table that has referred to a person stay in doubt after: %s", async ([migration, tables]) => {
    const shop =
      await newDatabase(`${SHOP}; create table items (id int primary key, part_of int references orders, name text);
      insert into customers values (1), (2); insert into orders values (1, 1), (2, 2)`);
    const audit = await shop.open({ tables: { customers: { person: "id" }, orders: { person: "buyer" }, items: {} } });
    await audit.baseline();
    await shop.app.query(`insert into items values (1, 1, 'some item'); delete from items; ${migration}`);
    await shop.open({ tables });
    const incomplete = { code: "incomplete", left: [{ table: "public.items", events: 2 }] };
    expect([await erased(audit, "1"), await erased(audit, "1")]).toMatchObject([
      incomplete,
      { ...incomplete, erased: 0 },
    ]);
    await audit.hold("case", { person: "2" });
    await audit.expire({ before: new Date((await exported(audit)).facts.until) });
    expect(await contentOf(shop)).toContain("some item");
  });

  test("erase names the events of the person's rows while those had no person", async () => {
    const shop =
      await newDatabase(`create table customers (id int primary key); insert into customers values (17), (18), (19);
      create table orders (id int primary key, buyer int references customers on delete set null, name text);
      create table notes (buyer int references customers on delete set null, name text)`);
    const tables = { customers: { person: "id" }, orders: { person: "buyer" }, notes: { person: "buyer" } };
    const audit = await shop.open({ tables });
    await audit.baseline();
    await shop.app.query(`insert into orders values (2, null, 'other before'); delete from orders;
      insert into orders values (1, 17, 'own street'), (2, null, 'own guest'), (3, 17, 'own passed'), (4, 19, 'other kept');
      insert into notes values (17, 'own note'), (null, 'other note'); update orders set buyer = 17 where id = 2;
      delete from customers where id <> 18; update orders set id = 10 where id = 1;
      update orders set buyer = 18, name = 'other heir' where id = 3; delete from orders where id in (2, 10);
      delete from notes; insert into orders values (10, null, 'other after')`);
    const left = [
      { table: "public.notes", why: "ownerless", events: 2 },
      { table: "public.orders", why: "ownerless", events: 9 },
    ];
    for (const count of [5, 0]) {
      const result = await erased(audit, "17");
      result.left.sort((a, b) => a.events - b.events);
      expect(result).toMatchObject({ code: "incomplete", erased: count, left });
    }
    await expect(audit.erase("17", { withoutPerson: "yes" })).rejects.toThrow('"withoutPerson" must be');
    expect(await erased(audit, "17", { withoutPerson: "erase" })).toMatchObject({ isComplete: true, erased: 11 });
    expect(await erased(audit, "19", { withoutPerson: "keep" })).toMatchObject({
      isComplete: true,
      left: [{ why: "kept", events: 1 }],
    });
    expect(new Set((await contentOf(shop)).match(/(own|other) \w+/g))).toEqual(
      new Set(["other before", "other kept", "other note", "other heir", "other after"]),
    );
    expect((await checked(audit)).problems).toBe(0);
    expect((await exported(audit)).isWhole).toBe(true);
  });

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
