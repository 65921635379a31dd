/**
 * Draws schemas, writes, migrations, holds and queries. The model reads the stored arrays of the
 * events, and knows each column by its place there. So it shares no names with the view. Each write
 * puts a new text into the column `note`, and the tables themselves say which of those are current.
 */
import { readFile } from "node:fs/promises";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { some, step, testLives } from "./lives.js";

const [ID, A, B, REF, NOTE] = [0, 1, 2, 3, 4];
const KEYS = ["primary key (#0)", "primary key (#0, #5)", "check (true)"];
const NAMES = ["things", "Letter Box", "order"];

const [table, id, value] = [fc.nat(1), fc.nat(3), fc.constantFrom("1", "2", "o'3")];
const term = fc.oneof(
  fc.record({ by: fc.constantFrom("column", "column", "parent"), table, column: fc.constantFrom(A, B), value }),
  fc.record({ by: fc.constantFrom("who", "person"), value }),
);
const terms = fc.array(term, { minLength: 1, maxLength: 3 });
const name = fc.constantFrom("case 1", "case 2");
const MIGRATIONS = ["rename column", "rename table", "add column", "rewrite", "rebuild", "vacuum", "truncate"];
const any = fc.oneof(
  { weight: 12, arbitrary: step("write", { table, id, a: value, b: value, ref: id, who: value }) },
  { weight: 5, arbitrary: step("remove", { table, id, who: value }) },
  { weight: 1, arbitrary: step("record", { value }) },
  { weight: 3, arbitrary: step("migrate", { table, how: fc.constantFrom(...MIGRATIONS), column: fc.nat(NOTE) }) },
  { weight: 4, arbitrary: step("erase", { terms }) },
  { weight: 2, arbitrary: step("hold", { name, terms }) },
  { weight: 1, arbitrary: step("release", { name }) },
  { weight: 1, arbitrary: step("expire") },
);
const schema = fc.record({
  key: fc.constantFrom(...KEYS),
  isPartitioned: fc.boolean(),
  hasPerson: fc.boolean(),
  name: fc.constantFrom(...NAMES),
});
const lives = fc.record({
  installer: fc.constantFrom("owner", "app"),
  schemas: fc.tuple(schema, schema),
  steps: some(any, 25, 45),
});

export function testDrawnSelections(server, count: number): void {
  const seen = new Set<string>();
  const title = "drawn queries from life %i on erase exactly what they select";
  testLives(title, lives, count, (drawn) => new Life(server, drawn, seen));
  test("those lives have met each result", () => {
    expect([...seen].sort()).toEqual(["erased", "held", "in-table", "overwritten", "stale"]);
  });
}

const quoted = (text: string) => `"${text}"`;
const lineageOf = (row) => Number(row[NOTE][1]);

class Life {
  holds = new Map();
  notes = 0;

  constructor(server, drawn, seen) {
    Object.assign(this, { server, drawn, seen });
    const columns = ["id", "a", "B", "ref", "note", "part"];
    this.tables = drawn.schemas.map((own, index) => ({ ...own, name: `${own.name}${index}`, columns: [...columns] }));
  }

  /** `@` stands for the table, and `#0` for its first column. */
  sql(index, text: string): string {
    const { name, columns } = this.tables[index];
    return text.replace(/@/g, quoted(name)).replace(/#(\d)/g, (_, at) => quoted(columns[at]));
  }

  async begin() {
    const created = this.tables.map(({ key, isPartitioned }, index) =>
      this.sql(
        index,
        `create table @ (#0 text, #1 text, #2 text, #3 text, #4 text, #5 int default 0, n int default 0, ${key})
        ${isPartitioned ? `partition by list (#0); create table p${index} partition of @ default` : ""};
        insert into @ values ('0', '1', '2', '0', '<${index} first>')`,
      ),
    );
    this.db = await this.server.newDatabase(created.join(";"));
    const tables = this.tables.map(({ name, hasPerson }) => [quoted(name), hasPerson ? { person: "a" } : {}]);
    this.audit = await this.db.open({ tables: Object.fromEntries(tables) }, this.drawn.installer);
    await this.audit.baseline();
  }

  async write({ table, id, a, b, ref, who }) {
    const values = [`${id}`, a, b, `${ref}`, `<${table} note ${this.notes++}>`];
    await this.db.app.query("select set_config('audit.who', $1, false)", [who]);
    const update = this.sql(table, "update @ set (#1, #2, #3, #4) = ($2, $3, $4, $5) where #0 = $1");
    if ((await this.db.app.query(update, values)).rowCount > 0) return;
    const insert = this.sql(table, "insert into @ values ($1, $2, $3, $4, $5)");
    // A table without a key can have one row twice.
    for (const _ of this.tables[table].key === KEYS[2] && a === b ? [1, 2] : [1])
      await this.db.app.query(insert, values);
  }

  async remove({ table, id, who }) {
    await this.db.app.query("select set_config('audit.who', $1, false)", [who]);
    await this.db.app.query(this.sql(table, "delete from @ where #0 = $1"), [`${id}`]);
  }

  async record({ value }) {
    await this.audit.record({ what: "login", person: value, who: value, data: `<9 note ${this.notes++}>` });
  }

  async migrate({ table, how, column }) {
    const [own, fresh] = [this.tables[table], `New ${this.notes++}`];
    const { rowCount } = await this.db.app.query(this.sql(table, "table @"));
    const statement = {
      "rename column": `alter table @ rename #${column} to ${quoted(fresh)}`,
      "rename table": `alter table @ rename to ${quoted(fresh)}`,
      "add column": `alter table @ add ${quoted(fresh)} int default 7`,
      rewrite: "alter table @ alter n type int using n + 1",
      rebuild: `create table shadow (like @ including defaults, ${own.key.replace("primary", `constraint ${quoted(fresh)} primary`)});
        insert into shadow table @; alter table @ rename to former; alter table shadow rename to @; drop table former`,
      vacuum: "vacuum full @",
      truncate: "truncate @",
    }[how];
    await this.db.app.query(this.sql(table, statement));
    if (how === "rename column") own.columns[column] = fresh;
    if (how === "rename table") own.name = fresh;
    await this.audit.baseline();
    // Without an event trigger, the log cannot know that a new table has missed no write.
    if (how === "rebuild") await this.audit.acknowledge(["gap"]);
    if (how === "vacuum" || how === "truncate" || (how === "rewrite" && rowCount === 0)) return;
    for (const hold of this.holds.values()) {
      hold.mayBeStale = true;
      hold.isStale ||= hold.tables.has(table);
    }
  }

  selectionOf(terms) {
    const from = "from sealane_audit.versions where";
    const is = (index) => `"table" = format('public.%I', '${this.tables[index].name}')`;
    const cell = (index, column) => `data->>'${this.tables[index].columns[column]}'`;
    const parts = terms.map(({ by, table, column }, index) => {
      if (table === undefined) return `${by} = $${index + 1}`;
      const own = `${is(table)} and ${cell(table, column)} = $${index + 1}`;
      return by === "column"
        ? own
        : `${is(1 - table)} and ${cell(1 - table, REF)} in (select ${cell(table, ID)} ${from} ${own})`;
    });
    return {
      select: parts.map((part) => `select number ${from} ${part}`).join(" union all "),
      values: terms.map(({ value }) => value),
    };
  }

  /** The events that have content. */
  async events() {
    await this.audit.flush();
    const { rows } = await this.db.owner.query(
      `select (last - cardinality(ids) + n)::int as number, before, after, coalesce(who, login) as who, data, persons, depth
       from sealane_audit.batches, unnest(ids) with ordinality as own (id, n) join sealane_audit.events using (id)
       where notice is null and depth is distinct from 3 order by 1`,
    );
    const parsed = (row) => row?.map((json) => JSON.parse(json));
    return rows.map((event) => ({ ...event, before: parsed(event.before), after: parsed(event.after) }));
  }

  selectedAmong(events, terms): Set<number> {
    const rowsOf = ({ before, after }, table) => [before, after].filter((row) => row && lineageOf(row) === table);
    const fits = (event, { by, table, column, value }) => {
      if (by === "who") return event.who === value;
      if (by === "person" && event.data !== null) return event.persons[0] === value;
      if (by === "person")
        return this.tables.some(({ hasPerson }, own) => hasPerson && fits(event, { table: own, column: A, value }));
      if (by !== "parent") return rowsOf(event, table).some((row) => row[column] === value);
      const parents = events.flatMap((each) => rowsOf(each, table)).filter((row) => row[column] === value);
      return rowsOf(event, 1 - table).some((row) => parents.some((parent) => parent[ID] === row[REF]));
    };
    return new Set(events.filter((event) => terms.some((each) => fits(event, each))).map(({ number }) => number));
  }

  async notesInTables(): Promise<string[]> {
    const all = [0, 1].map((index) => this.sql(index, "select #4 as note from @")).join(" union ");
    return (await this.db.app.query(all)).rows.map(({ note }) => note);
  }

  /** Notes what a run of a hold has seen. */
  remember(hold, events) {
    hold.numbers = this.selectedAmong(events, hold.terms);
    const rows = events.filter(({ number }) => hold.numbers.has(number)).map(({ before, after }) => after ?? before);
    const named = hold.terms.flatMap(({ by, table }) => (by === "parent" ? [0, 1] : (table ?? [])));
    hold.tables = new Set([...named, ...rows.filter(Boolean).map(lineageOf)]);
  }

  hasShrunk({ numbers }, events, terms): boolean {
    const now = this.selectedAmong(events, terms);
    return [...numbers].some((number) => !now.has(number));
  }

  async hold({ name, terms }) {
    const [events, earlier] = [await this.events(), this.holds.get(name)];
    const made = this.audit.hold(name, this.selectionOf(terms));
    if (this.selectedAmong(events, terms).size === 0 || (earlier && this.hasShrunk(earlier, events, terms)))
      return expect(made).rejects.toMatchObject({ code: "bad-query" });
    await made;
    this.holds.set(name, { terms });
    this.remember(this.holds.get(name), events);
  }

  async release({ name }) {
    if (this.holds.delete(name)) await this.audit.release(name);
  }

  /** Runs a destruction. If a hold is stale, that must change nothing, and work after a renewal. */
  async destroy(call) {
    const [events, holds] = [await this.events(), [...this.holds.values()]];
    const isStale = holds.some((hold) => hold.isStale || this.hasShrunk(hold, events, hold.terms));
    const error = await call().then(
      () => undefined,
      (cause) => cause,
    );
    if (error?.code === "stale-hold") {
      expect(isStale || holds.some(({ mayBeStale }) => mayBeStale), error.message).toBe(true);
      expect(await this.events()).toEqual(events);
      this.seen.add("stale");
      for (const [name, hold] of [...this.holds]) {
        if (this.hasShrunk(hold, events, hold.terms)) await this.release({ name });
        await this.hold({ name, terms: hold.terms });
      }
      return this.destroy(call);
    }
    expect(isStale, `${error?.message}`).toBe(false);
    for (const hold of holds) this.remember(hold, events);
    const notes = await this.notesInTables();
    const current = new Set(notes.map((note) => events.findLast(({ after }) => after?.[NOTE] === note)?.number));
    const trimmed = (event) => ({
      ...event,
      before: undefined,
      who: null,
      persons: event.persons?.slice(0, 1) ?? null,
      depth: 4,
    });
    const isHeld = (number) => holds.some(({ numbers }) => numbers.has(number));
    const without = (isDue) =>
      events.flatMap((event) =>
        !isDue(event.number) || isHeld(event.number) ? event : current.has(event.number) ? trimmed(event) : [],
      );
    return { error, events, current, trimmed, isHeld, without };
  }

  async erase({ terms }) {
    const reports = [];
    const call = (dryRun) =>
      this.audit.erase(this.selectionOf(terms), { dryRun, who: "dpo", onReport: (own) => reports.push(own) });
    const trial = await this.destroy(() => call(true));
    expect(await this.events()).toEqual(trial.events);
    const { error, events, current, trimmed, isHeld, without } = await this.destroy(() => call(false));
    const selected = this.selectedAmong(events, terms);
    expect(await this.events()).toEqual(without((number) => selected.has(number)));

    const stays = (number) => selected.has(number) && current.has(number) && !isHeld(number);
    const still = this.selectedAmong(
      events.map((event) => (stays(event.number) ? trimmed(event) : event)),
      terms,
    );
    const resultOf = (number) =>
      isHeld(number) ? "held" : !stays(number) ? "erased" : still.has(number) ? "in-table" : "overwritten";
    const results = [...selected].map((number) => [number, resultOf(number)]);
    const [dry, real] = reports;
    expect(dry.events.map(({ number, result }) => [number, result])).toEqual(results);
    expect({ ...real, events: [] }).toEqual({ ...dry, events: [] });
    expect(real.notSelected).toBe(events.length - selected.size);
    const isLeft = results.some(([, result]) => result === "held" || result === "in-table");
    expect(error?.code, error?.message).toBe(isLeft ? "incomplete" : undefined);
    for (const [, result] of results) this.seen.add(result);
  }

  async expire() {
    const { error, without } = await this.destroy(async () => {
      const before = new Date();
      await this.audit.check({ quick: true });
      await this.audit.expire({ before });
    });
    if (error) throw error;
    expect(await this.events()).toEqual(without(() => true));
  }

  async end() {
    const dump = await readFile(await this.server.dumpOf(this.db.name), "utf8");
    const left = (await this.events()).flatMap(({ before, after, data }) => [
      before?.[NOTE],
      after?.[NOTE],
      JSON.parse(data),
    ]);
    expect(new Set(dump.match(/<\d (first|note \d+)>/g))).toEqual(new Set(left.filter(Boolean)));
    const report = await this.server.checked(this.audit);
    expect([report.findings, report.uncompared]).toEqual([[], undefined]);
    expect((await this.server.exported(this.audit)).facts.events).toMatchObject({ missing: 0, erased: report.erased });
  }
}
