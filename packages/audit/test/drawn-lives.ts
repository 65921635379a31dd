/**
 * The property test of `erase`, `expire`, holds and restores. Its oracle reads the marks of
 * `drawn-schemas.ts` in the events before and after each call.
 */

import { expect } from "vitest";
import { isProven, lives, markOf, PEOPLES, schemaOf } from "./drawn-schemas.js";
import { testLives } from "./lives.js";
import { ALL_EVENTS, expectExactIndex } from "./terms.js";

export function testDrawnLives(server, count: number): void {
  testLives(
    "drawn lives from %i on lose nothing of others, and nothing on hold",
    lives,
    count,
    (drawn) => new Life(server, drawn),
  );
}

class Life {
  /** For each table: its person now, the columns that have been that, and those with a kind. */
  settings = {};
  /** The holds that somebody has made and not released, whatever a restore has done. */
  holds = new Map();
  /** The keys of all events that have lost content. */
  gone = new Map();
  expired = new Set();
  moveBy = 2;

  constructor(server, drawn) {
    Object.assign(this, { server, drawn });
  }

  async begin() {
    const { tables, watchesPeoples } = this.drawn;
    this.database = await this.server.newDatabase(schemaOf(tables));
    const peoples = PEOPLES.map((name) => [
      name,
      { person: "id", ...(this.hasNicknames && { kind: this.kindOf(name) }) },
    ]);
    // At first, a table without a person has no setting at all.
    const others = tables.map(({ name, setting }) => [
      name,
      { ...this.wishes(name, setting), person: setting.person ?? undefined },
    ]);
    this.audit = await this.open({ tables: Object.fromEntries([...(watchesPeoples ? peoples : []), ...others]) });
    await this.audit.baseline();
  }

  async write({ table, row, a, b, isDeleted }) {
    const own = this.tableOf(table);
    const mark = markOf("a", own.a.people, a) + markOf("b", own.b.people, b);
    const [keyA, keyB] = [await this.keyOf(own.a.people, a), await this.keyOf(own.b.people, b)];
    await this.database.app.query(`insert into ${table} values (${row}, 0, ${keyA}, ${keyB}, '${mark}')
      on conflict (id) do update set a = ${keyA}, b = ${keyB}, mark = '${mark}'; delete from ${table} where id = ${row} and ${isDeleted}`);
  }

  /** The rows lose a person, and keep the data of that person. Then they change once more. */
  async orphan({ table, column, id }) {
    const { people } = this.tableOf(table)[column];
    const [mark, was] = [markOf(column, people, id), markOf(`${column} was`, people, id)];
    await this.database.app.query(`update ${table} set ${column} = null, mark = replace(mark, '${mark}', '${was}')
      where strpos(mark, '${mark}') > 0; update ${table} set mark = mark || '.' where strpos(mark, '${was}') > 0`);
  }

  /** The rows get other keys, which no later write uses. */
  async move({ table }) {
    this.moveBy *= 2;
    await this.database.app.query(`update ${table} set id = id + ${this.moveBy} where id >= 2`);
  }

  /** Only the events of a people's own table prove that a person has a new key. */
  async rekey({ people, id }) {
    if (!this.drawn.watchesPeoples) return;
    const columns = this.drawn.tables.flatMap(({ name, a, b }) =>
      Object.entries({ a, b }).flatMap(([column, own]) => (own.people === people ? { name, column } : [])),
    );
    const updates = [{ name: people, column: "id" }, ...columns].map(
      ({ name, column }) => `update ${name} set ${column} = ${id + 10} where ${column} = ${id}`,
    );
    await this.database.app.query(updates.join(";"));
  }

  async record({ people, id }) {
    return this.audit.record({
      what: "login",
      person: await this.keyOf(people, id),
      kind: this.kindOf(people),
      data: markOf("id", people, id),
    });
  }

  async set({ table, setting }) {
    await this.open({ tables: { [table]: this.wishes(table, setting) } });
    await this.audit.flush();
  }

  async hold({ name, people, id, table }) {
    if (this.holds.has(name)) return;
    const scope = table === undefined ? { person: await this.keyOf(people, id), kind: this.kindOf(people) } : { table };
    const error = await this.audit.hold(name, scope).catch((error) => error);
    if (error !== undefined) return expect(error).toMatchObject({ code: "ambiguous" });
    this.holds.set(name, { name, people, id, table, settings: structuredClone(this.settings) });
  }

  async release({ name }) {
    if (this.holds.delete(name)) await this.audit.release(name);
  }

  async erase({ people, id, naming, withoutPerson, key, isRepeated }) {
    key ??= await this.keyOf(people, id);
    const kind = { full: this.kindOf(people), short: people.split(".")[1], none: undefined }[naming];
    const call = async (more) => {
      const result = {};
      const onReport = (report) => Object.assign(result, { report });
      await this.audit
        .erase(key, { ...(kind && { kind }), ...(withoutPerson && { withoutPerson }), ...more, onReport })
        .then(
          (count) => Object.assign(result, { count }),
          (error) =>
            Object.assign(result, { code: error.code, message: error.message.replace(/would erase|has erased/, "") }),
        );
      return result;
    };
    const trial = await this.changes(() => call({ dryRun: true }));
    const { result, removed } = await this.changes(() => call({}));
    expect([trial.result, trial.removed]).toEqual([result, []]);

    if (result.code !== undefined && result.code !== "incomplete") {
      const mayBeAmbiguous = naming !== "full" || !this.drawn.watchesPeoples || this.hasGuess;
      expect(
        [...(mayBeAmbiguous ? ["ambiguous"] : []), ...(this.holds.size > 0 ? ["held"] : [])],
        result.message,
      ).toContain(result.code);
      return expect(removed).toEqual([]);
    }
    // If the log may never have known the person, a shorter name can mean any one people that fits.
    const isClear = naming === "full" || this.drawn.watchesPeoples;
    const meant = PEOPLES.filter((each) => (isClear ? each === people : each.endsWith(kind ?? "")));
    const hasOtherKey = result.report.left.some(({ why }) => why === "other-value");
    const faults = meant.map((victim) => {
      const isOwn = (event, text = event.text) => this.isOf(event, text, victim, id, this.settings);
      const mayGo = (event, text = event.text) =>
        isOwn(event, text) || this.mayGoOwnerless(event, text, victim, id, withoutPerson);
      return {
        ofOthers: removed.filter((event) => !mayGo(event)),
        rowsOfOthers: removed.filter(
          (event) => event.row !== null && !mayGo(event, event.row) && event.rowNow === null,
        ),
      };
    });
    expect(faults).toContainEqual({ ofOthers: [], rowsOfOthers: [] });
    expect(result.count ?? result.report.erased).toBe(removed.length);
    const tables = [...new Set(removed.map(({ table }) => table))];
    const counts = tables.map((table) => ({ table, events: removed.filter((each) => each.table === table).length }));
    expect(new Set(result.report.tables)).toEqual(new Set(counts));
    if (result.code === undefined || isRepeated) return;
    // A program tries again, and then its user follows the advice.
    for (const next of [key, ...(hasOtherKey && naming === "full" ? [`${key === `${id}` ? id + 10 : id}`] : [])])
      await this.erase({ people, id, naming, withoutPerson, key: next, isRepeated: true });
  }

  async expire() {
    const before = new Date((await this.server.exported(this.audit)).facts.until);
    const trial = await this.changes(() => this.audit.expire({ before, dryRun: true }));
    const { result, removed } = await this.changes(() => this.audit.expire({ before }));
    expect([trial.result, trial.removed, removed.length]).toEqual([result, [], result.expired]);
    for (const { key } of removed) this.expired.add(key);
  }

  async dump() {
    const path = await this.server.dumpOf(this.database.name);
    this.dumped = { path, settings: structuredClone(this.settings), holds: new Map(this.holds) };
  }

  async restore() {
    await this.audit.flush();
    const { path, settings, holds } = this.dumped;
    const names = [...new Set([...holds.keys(), ...this.holds.keys()])].filter(
      (name) => holds.get(name) !== this.holds.get(name),
    );
    const tables = Object.keys(settings).filter((name) => settings[name].person !== this.settings[name].person);
    this.settings = structuredClone(settings);
    this.database = await this.server.restored(path);
    this.audit = await this.open({ restored: {} });
    for (const { key, table, text, row } of await this.events()) {
      if (text === (this.gone.get(key) ?? text)) continue;
      // Only an expired version may be back, and only if the restored table has that row.
      const sql = `select from ${table} where starts_with($1, '{' || id || ',') and strpos($1, mark || '\\"') > 0`;
      const isCurrent = (await this.database.owner.query(sql, [row])).rowCount > 0;
      expect({ text, isCurrent, hasExpired: this.expired.has(key) }).toEqual({
        text: row,
        isCurrent: true,
        hasExpired: true,
      });
    }
    const undone = this.audit.restored.undone ?? [];
    if (names.length + tables.length > 0) {
      const { removed } = await this.changes(async () => {
        for (const destroy of [
          () => this.audit.expire({ before: new Date(Date.now() - 1) }),
          () => this.audit.erase("1"),
        ])
          await expect(destroy()).rejects.toMatchObject({ code: "undone" });
      });
      expect(removed).toEqual([]);
    }
    for (const name of [...names, ...tables]) expect(JSON.stringify(undone)).toContain(name);
    for (const name of ["case 1", "case 2"].filter((each) => JSON.stringify(undone).includes(each))) {
      const hold = this.holds.get(name);
      this.holds.delete(name);
      if (hold !== undefined) await this.hold(hold);
      if (!this.holds.has(name)) await this.audit.release(name);
    }
    await this.audit.acknowledge(["gap", "undone"]);
  }

  async end() {
    expect((await this.server.checked(this.audit)).findings).toEqual([]);
    expect((await this.server.exported(this.audit)).facts.events.missing).toBe(0);
  }

  /** Runs `work`, and returns the events that it has changed. None of them may be on hold. */
  async changes(work) {
    const before = await this.events();
    const result = await work();
    await expectExactIndex(this.database);
    const after = await this.events();
    const now = new Map(after.map((event) => [event.key, event]));
    const removed = before
      .filter(({ key, whole }) => now.get(key)?.whole !== whole)
      .map((event) => ({ ...event, rowNow: now.get(event.key).row }));
    for (const { key } of removed) {
      this.gone.set(key, now.get(key).text);
      this.expired.delete(key);
    }
    for (const { table, people, id, settings } of this.holds.values()) {
      const isOfPerson = (event) =>
        [settings, this.settings].some(
          (each) => each[event.table]?.person !== null && this.isOf(event, event.text, people, id, each),
        );
      expect(removed.filter((event) => (table === undefined ? isOfPerson(event) : event.table === table))).toEqual([]);
    }
    return { result, removed };
  }

  async events() {
    const sql = `select concat(id, ' ', at) as key, table_name as table, concat(before, after, data) as text, after::text as row,
      md5(e::text) as whole from ${ALL_EVENTS} as e where notice is null order by id`;
    return (await this.database.owner.query(`set local search_path = sealane_audit; ${sql}`))[1].rows;
  }

  /** A row is its `person`'s. While a table has none, it is anybody's who has once been that. */
  isOf({ table }, text, people, id, settings) {
    const { person = "id", ever = [] } = settings[table] ?? {};
    return (person === null ? ever : [person]).some((column) => text.includes(markOf(column, people, id)));
  }

  /**
   * An event of a row without a person goes if the user says so. It also goes as the event of
   * somebody whom an earlier setting has recorded.
   */
  mayGoOwnerless({ table }, text, people, id, withoutPerson) {
    const { person = "id", ever = [] } = this.settings[table] ?? {};
    if (!(person === null ? ever : [person]).some((column) => text.includes(`<${column} was `))) return false;
    return withoutPerson === "erase" || ever.some((column) => text.includes(markOf(column, people, id)));
  }

  async keyOf(people, id) {
    return `${(await this.database.app.query(`select id from ${people} where id % 10 = ${id}`)).rows[0].id}`;
  }

  wishes(table, { person, isStated }) {
    const { ever = [], stated = [] } = this.settings[table] ?? {};
    const own = person === null ? [] : [person];
    this.settings[table] = { person, ever: [...ever, ...own], stated: [...stated, ...(isStated ? own : [])] };
    return { person, ...(isStated && person !== null && { kind: this.kindOf(this.tableOf(table)[person].people) }) };
  }

  get hasGuess() {
    return Object.entries(this.settings).some(([table, { ever, stated }]) =>
      ever.some((column) => !stated.includes(column) && !isProven(this.tableOf(table)[column])),
    );
  }

  get hasNicknames() {
    return this.drawn.hasNicknames && this.drawn.watchesPeoples;
  }

  kindOf(people) {
    return this.hasNicknames ? `${people.split(".")[0]} people` : people;
  }

  tableOf(name) {
    return this.drawn.tables.find((table) => table.name === name);
  }

  open(options) {
    return this.database.open(options);
  }
}
