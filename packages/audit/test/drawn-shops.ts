/**
 * The property test of `erase` for events that belong to a person only through another table: the
 * items of a user's orders, the letters to a user's mail address, and a user's homes. Users and
 * orders have the same ids. Each row has a text such as `<user 2>`, which says whose it really is.
 * A home can be shared, so its text is `<home 101>`, and the test remembers who has lived there.
 */

import fc from "fast-check";
import { expect } from "vitest";
import { KEEPABLE } from "../src/inference/left.js";
import { some, step, testLives } from "./lives.js";
import { expectExactReleases } from "./released.js";
import { ALL_EVENTS, expectExactIndex } from "./terms.js";

const USERS = [1, 2, 3];
/** The packer of all items. Nobody erases this user. */
const PACKER = 9;
/** The advice of one call can lead to a key whose own call has more advice. */
const ADVICE_DEPTH_MAX = 2;

const user = fc.constantFrom(...USERS);
const order = fc.constantFrom(1, 2, 3);
/** What happens to a home in which nobody lives any more. */
const fate = fc.constantFrom("deleted", "deleted", "overwritten", "unchanged");
const trade = fc.oneof(
  { weight: 4, arbitrary: step("buy", { user, order }) },
  { weight: 2, arbitrary: step("send", { user }) },
  { weight: 2, arbitrary: step("cancel", { order }) },
  step("changeMail", { user, mail: fc.nat(4) }),
  step("rekey", { user }),
  { weight: 2, arbitrary: step("moveHome", { user, to: fc.option(user, { freq: 2 }), old: fate }) },
);
const decision = fc.oneof(step("watchAll"), step("setItems"), step("hold", { user }));
const migration = step("migrate", { change: fc.constantFrom("drop constraint if exists home", "drop if exists home") });
const erase = step("erase", { user, hasKind: fc.constantFrom(true, true, false), decides: fc.boolean(), old: fate });

const shops = fc.record({
  users: fc.constantFrom({ person: "id" }, { person: "id" }, { person: "id", omit: ["mail"] }, undefined),
  orders: fc.constantFrom({ person: "buyer" }, { person: "buyer" }, undefined),
  items: fc.constantFrom({}, { person: "part_of" }, { person: "part_of", kind: "things" }),
  news: fc.constantFrom({ person: "mail" }, { person: "mail", kind: "readers" }, undefined),
  homes: fc.constantFrom({}, { person: "id" }, { person: "id" }),
  hasPacker: fc.boolean(),
  steps: fc
    .tuple(
      some(trade, 3, 8),
      some(decision, 0, 2),
      some(trade, 0, 4),
      some(migration, 0, 1),
      some(erase, 1, 1),
      some(trade, 0, 2),
      some(erase, 1, 2),
    )
    .map((parts) => parts.flat()),
});

export function testDrawnShops(server, count: number): void {
  testLives("drawn shops from %i on", shops, count, (drawn) => new Shop(server, drawn));
}

class Shop {
  /** The key that each user has now, or had last. */
  keys = new Map(USERS.map((id) => [id, id]));
  held = new Set();
  /** The users for whom a caller has chosen to keep events. */
  decided = new Set();
  /** The users whom a column of persons has ever named. */
  known = new Set();
  /** For each home, the users who have lived there. */
  residents = new Map(USERS.map((id) => [100 + id, new Set([id])]));
  changedHomes = new Set();
  /** The users for whom a report has named a home. */
  told = new Set();
  /** The homes that a report has named by their key, while the table still had them unchanged. */
  liveHomes = new Set();

  constructor(server, drawn) {
    Object.assign(this, { server, drawn });
  }

  async begin() {
    const { users, orders, items, news, homes, hasPacker } = this.drawn;
    const cascade = "on update cascade on delete cascade";
    this.database = await this.server.newDatabase(`create table homes (id int primary key, mark text);
      create table users (id int primary key, mail text unique, mark text, home int constraint home references homes);
      create table orders (id int primary key, buyer int references users ${cascade}, mark text);
      create table items (id serial primary key, part_of int references orders ${cascade}, mark text
        ${hasPacker ? `, packer int default ${PACKER} references users` : ""});
      create table news (mail text references users (mail) ${cascade}, mark text);
      insert into users select n, 'mail ' || n, '<user ' || n || '>' from unnest(array[${[...USERS, PACKER]}]) as n;
      insert into homes select id + 100, '<home ' || id + 100 || '>' from users where id <> ${PACKER};
      update users set home = id + 100 where id <> ${PACKER}`);
    // Only the events of a user's row lead to a home.
    if (users !== undefined) await this.watch({ homes });
    // Without either table, nothing says that users are persons.
    await this.watch({ users, orders: orders ?? (users ? undefined : { person: "buyer" }), items, news });
  }

  async watch(wishes) {
    const tables = Object.fromEntries(Object.entries(wishes).filter(([, setting]) => setting !== undefined));
    this.watched = new Set([...(this.watched ?? []), ...Object.keys(tables)]);
    this.audit = await this.database.open({ tables });
    await this.audit.baseline();
  }

  watchAll() {
    return this.watch({ users: { person: "id", reveal: ["mail"] }, orders: { person: "buyer" } });
  }

  setItems() {
    return this.watch({ items: { person: "part_of" } });
  }

  /** An order that exists passes to this user. */
  buy({ user, order }) {
    return this.sql(`with own as (insert into orders select ${order}, id, mark from users where id % 10 = ${user}
      on conflict (id) do update set buyer = excluded.buyer, mark = excluded.mark returning id, mark)
      insert into items (part_of, mark) table own`);
  }

  send({ user }) {
    return this.sql(`insert into news select mail, mark from users where id % 10 = ${user}`);
  }

  cancel({ order }) {
    return this.sql(`delete from orders where id = ${order}`);
  }

  /** The address may have been another user's. */
  changeMail({ user, mail }) {
    return this.sql(`update users set mail = 'mail ${mail}' where id % 10 = ${user}
      and not exists (select from users where mail = 'mail ${mail}')`);
  }

  /** A change that no event shows is beyond any log. */
  async rekey({ user }) {
    const isShown = this.watched.has("users") || "id in (select buyer from orders)";
    const { rows } = await this.sql(
      `update users set id = id + 10 where id % 10 = ${user} and ${isShown} returning id`,
    );
    for (const { id } of rows) this.keys.set(user, id);
  }

  /** The user moves to a new home, or to that of another user. */
  async moveHome({ user, to, old }) {
    if (this.isMigrated) return;
    const fresh = 101 + this.residents.size;
    this.residents.set(fresh, new Set());
    const { rows } = await this.sql(`with built as (insert into homes values (${fresh}, '<home ${fresh}>'))
      update users set home = coalesce((select home from users where id % 10 = ${to}), ${fresh}) where id % 10 = ${user} returning home`);
    for (const { home } of rows) this.residents.get(home).add(user);
    await this.leave(user, old);
  }

  async leave(user, old) {
    if (old === "unchanged") return;
    const action = old === "deleted" ? "delete from homes" : "update homes set mark = mark || '.'";
    const isEmpty = this.isMigrated || "id not in (select home from users where home is not null)";
    const { rows } = await this.sql(`${action} where id in (${this.homesOf(user)}) and ${isEmpty} returning id`);
    for (const { id } of rows) this.changedHomes.add(id);
  }

  migrate({ change }) {
    this.isMigrated = true;
    return this.sql(`alter table users ${change}`);
  }

  homesOf(user) {
    return [...this.residents].flatMap(([home, users]) => (users.has(user) ? home : []));
  }

  /** The texts that only this user's data has, or that of the user's homes. */
  marksOf(user) {
    return [`<user ${user}>`, ...this.homesOf(user).map((home) => `<home ${home}>`)];
  }

  async hold({ user }) {
    const error = await this.audit
      .hold(`case ${user}`, { person: `${this.keys.get(user)}`, kind: "users" })
      .catch((e) => e);
    if (error === undefined) this.held.add(user);
    else expect(error.message).toMatch(/No hold was made|exists/);
  }

  async erase({ user, hasKind, decides, old }) {
    await this.sql(`delete from users where id % 10 = ${user}`);
    await this.leave(user, old);
    for (const { table, text } of await this.events())
      if (/users|orders/.test(table) && text.includes(`<user ${user}>`)) this.known.add(user);
    // If the log has never known the user, a value without a kind can only mean an order.
    const options = hasKind || !this.known.has(user) ? { kind: "users" } : {};
    const key = `${this.keys.get(user)}`;
    const first = await this.call(user, key, options);
    if (first.report === undefined)
      return expect([...(options.kind ? [] : ["ambiguous"]), ...(this.held.size > 0 ? ["held"] : [])]).toContain(
        first.code,
      );
    await this.expectHonest(user, first);
    const again = await this.call(user, key, options);
    expect(again.report?.erased ?? 0).toBe(0);
    if (first.code !== undefined) expect(again.code).toBeDefined();
    if (first.code === undefined || !decides) return;

    await this.follow(user, first.report, new Set([`${key} of users`]), ADVICE_DEPTH_MAX);
    await this.expectHonest(user, await this.call(user, key, { kind: "users" }));
    this.decided.add(user);
    const { report } = await this.call(user, key, { kind: "users", keep: KEEPABLE });
    const open = report?.left.filter(({ mayBeOwn }) => mayBeOwn).map(({ why }) => why) ?? [];
    // Only a table without a setting is still in doubt.
    expect(open).toEqual(open.includes("indirect") ? expect.arrayContaining(["indirect"]) : []);
  }

  /** Erases each value that a report calls this person's, and whose past the log can show. */
  async follow(user, { left }, done, depth) {
    const hidden = left.flatMap(({ why, table }) => (why === "hidden-key" ? table : []));
    for (const { why, table, advice } of left) {
      if (!["other-key", "other-value", "new-key", "referred"].includes(why) || hidden.includes(table)) continue;
      if (why === "referred") await this.watch({ homes: { person: "id" } });
      const [value, kind = why === "referred" ? "homes" : "users"] = JSON.parse(/\((".*")\)$/.exec(advice)[1]).split(
        " of ",
      );
      // A row may only have changed hands, and the advice leaves that question to the caller.
      if (why === "new-key" && value % 10 !== user) continue;
      if (done.has(`${value} of ${kind}`)) continue;
      done.add(`${value} of ${kind}`);
      const { report } = await this.call(user, value, { kind });
      if (report === undefined || kind !== "users" || depth === 0) continue;
      await this.follow(user, report, done, depth - 1);
      await this.call(user, value, { kind });
    }
  }

  async expectHonest(user, { code, report }) {
    if (code !== undefined || this.decided.has(user)) return;
    const events = await this.events();
    expect(events.filter(({ text }) => text.includes(`<user ${user}>`))).toEqual([]);
    for (const home of this.homesOf(user).filter((id) => events.some(({ text }) => text.includes(`<home ${id}>`)))) {
      // That report has taken the link, so a later one can name only the table.
      const isUnlinked = this.liveHomes.has(home) && report.left.some(({ why }) => why === "unlinked");
      const mayStay = this.residents.get(home).size > 1 || !this.changedHomes.has(home) || isUnlinked;
      expect({ home, mayStay, isNamed: this.told.has(user) }).toEqual({ home, mayStay: true, isNamed: true });
    }
  }

  /** No call may take an event that is not this user's, unless its owner has been erased too. */
  async call(user, value, options) {
    const result = {};
    const removed = await this.removedBy(() =>
      this.audit
        .erase(value, { ...options, onReport: (report) => Object.assign(result, { report }) })
        .catch(({ code, message }) => Object.assign(result, { code: code ?? message })),
    );
    expect([undefined, "incomplete", "ambiguous", "held"]).toContain(result.code);
    if (result.report?.left.some(({ table, why }) => table === "public.homes" && why !== "unlinked"))
      this.told.add(user);
    for (const { why, advice } of result.report?.left ?? [])
      if (why === "live-row") this.liveHomes.add(Number(/\("(\d+)/.exec(advice)?.[1]));
    const owners = [user, ...this.decided].flatMap((id) => this.marksOf(id));
    expect(removed.filter(({ text }) => !owners.some((mark) => text.includes(mark)))).toEqual([]);
    expect(removed.length).toBe(result.report?.erased ?? 0);
    return result;
  }

  async end() {
    await expectExactReleases(this.database, this.audit);
    const before = new Date((await this.server.exported(this.audit)).facts.until);
    await this.removedBy(() => this.audit.expire({ before }));
    expect((await this.server.checked(this.audit)).findings).toEqual([]);
  }

  async removedBy(work) {
    const before = await this.events();
    await work();
    await expectExactIndex(this.database);
    const now = new Map((await this.events()).map(({ id, whole }) => [id, whole]));
    const removed = before.filter(({ id, whole }) => now.get(id) !== whole);
    const held = [...this.held].flatMap((id) => this.marksOf(id));
    expect(removed.filter(({ text }) => held.some((mark) => text.includes(mark)))).toEqual([]);
    return removed;
  }

  async events() {
    const sql = `select id, table_name as table, concat(before, after) as text, md5(e::text) as whole
      from ${ALL_EVENTS} as e where notice is null order by id`;
    return (await this.database.owner.query(`set local search_path = sealane_audit; ${sql}`))[1].rows;
  }

  sql(text: string) {
    return this.database.app.query(text);
  }
}
