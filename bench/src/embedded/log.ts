/**
 * Asks the same two questions of a young audit log and of an old one. SQLite has the same events,
 * and an index for each question.
 */
import { join } from "node:path";
import { withDirectory } from "../measure/directory.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { runNode } from "./run-node.js";

const SMALL_EVENTS = 10_000;
/** Ten million events take eleven years then. */
const DAY_EVENTS = 2_500;
/** One caller appends so many at a time. */
const TOGETHER = 100;
/** The rare caller has so many events, which are spread over the whole log. */
const RARE_EVENTS = 50;
const REPEATS = 21;

const COMMON = `const [, path, total] = process.argv;
  const timeOf = (n) => Date.UTC(2020, 0, 1) + Math.round(n * ${86_400_000 / DAY_EVENTS});
  const callerOf = (n) => n % (total / ${RARE_EVENTS}) === 0 ? "rare" : "user-" + (Math.floor(n / ${TOGETHER}) % 200) + "@example.org";
  const eventOf = (n) => ({ action: "invoice.approved", invoice: crypto.randomUUID(), total: (n % 99991) * 1.25,
    currency: "EUR", customer: { id: n % 5003, country: "DE" }, ip: "192.0.2." + (n % 250) });
  let now = timeOf(process.argv[3] === "write" ? 0 : total);`;
/** Each program defines `append`, `newest`, `day` and `close`. The questions return a count. */
const OPENING = {
  sealane: `import { open } from "sealane";
    const ledger = await open(path, { gather: true, clock: () => now, timeoutMs: 600000 });
    const append = (numbers) => Promise.all(numbers.map((n) => ledger.append(eventOf(n), { as: callerOf(n) })));
    async function newest(count = 0) {
      for await (const _ of ledger.events({ caller: "rare", newestFirst: true, limit: 50 })) count++;
      return count;
    }
    async function day(from, to, count = 0) {
      const onPage = ({ changes }) => (count += changes.length);
      for await (const _ of await ledger.report({ from: new Date(from), to: new Date(to), onPage }));
      return count;
    }
    const close = () => ledger.close();`,
  SQLite: `import Database from "better-sqlite3";
    const database = new Database(path);
    database.exec(\`pragma journal_mode = wal; pragma synchronous = full; pragma cache_size = -32768;
      create table if not exists events (key integer primary key, time integer, caller text, value text);
      create index if not exists by_caller on events (caller); create index if not exists by_time on events (time)\`);
    const insert = database.prepare("insert into events values (null, ?, ?, ?)");
    const append = database.transaction((numbers) => {
      for (const n of numbers) insert.run(now, callerOf(n), JSON.stringify(eventOf(n)));
    });
    const count = (rest, ...given) =>
      database.prepare("select * from events where " + rest).all(...given).map((row) => JSON.parse(row.value)).length;
    const newest = () => count("caller = 'rare' order by key desc limit 50");
    const day = (from, to) => count("time >= ? and time < ?", from, to);
    const close = () => database.close();`,
};
const PROGRAMS = {
  write: `for (let next = 0; next < total; next += ${TOGETHER}) {
      now = timeOf(next);
      await append(Array.from({ length: ${TOGETHER} }, (_, index) => next + index));
    }`,
  ask: `async function timed(expected, ask) {
      const began = performance.now();
      if ((await ask()) !== expected) throw new Error("an answer is wrong");
      return performance.now() - began;
    }
    const times = [];
    while (times.length < ${REPEATS}) times.push(await timed(${RARE_EVENTS}, newest));
    const first = ${DAY_EVENTS} * Math.floor(Math.random() * total / ${DAY_EVENTS});
    const dayMs = await timed(${DAY_EVENTS}, () => day(timeOf(first), timeOf(first + ${DAY_EVENTS})));
    console.log(JSON.stringify({ firstMs: times[0], againMs: times.sort((a, b) => a - b)[times.length >> 1], dayMs }));`,
};

const QUESTIONS = [
  ["firstMs", "the newest 50 of a rare caller"],
  ["againMs", "that question again"],
  ["dayMs", "a day's report"],
] as const;

type Times = Readonly<Record<(typeof QUESTIONS)[number][0], number>>;

/** @param project - A folder in which `sealane` and `better-sqlite3` are installed. */
export async function* benchLog(isQuick: boolean, project: string): AsyncGenerator<Section> {
  const sizes = { small: SMALL_EVENTS, large: isQuick ? 200_000 : 10_000_000 };
  for (const [contestant, opening] of Object.entries(OPENING)) {
    yield await withDirectory(async (directory) => {
      const run = (size: keyof typeof sizes, task: keyof typeof PROGRAMS) => {
        const text = [COMMON, opening, PROGRAMS[task], "await close();"].join("\n");
        return runNode(project, ["--input-type=module", "-e", text, join(directory, size), `${sizes[size]}`, task]);
      };
      await run("small", "write");
      await run("large", "write");
      const rounds = await Rounds.run(
        ["small", "large"],
        isQuick ? 3 : 11,
        async (size): Promise<Times> => JSON.parse((await run(size, "ask")).stdout),
      );
      const small = `${SMALL_EVENTS.toLocaleString("en")} events`;
      const verdicts = QUESTIONS.flatMap(([field, what]) => [
        {
          ...verdict(
            `time of ${what}`,
            small,
            rounds.ratio("large", "small", (times) => times[field]),
          ),
          contestant,
        },
        { what: `ms for ${what}`, contestant, result: spreadOf(rounds.values("large", (times) => times[field])) },
      ]);
      const title = `${contestant} with ${sizes.large.toLocaleString("en")} events`;
      return { title, measures: [], verdicts, remarks: [] };
    });
  }
}
