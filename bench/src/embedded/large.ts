/**
 * An embedded ledger that is far larger than its cache, beside SQLite. The keys are scattered, so
 * nearly each write reads and writes another page. Each value has 400 bytes.
 */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { fieldsOf } from "@sealane/wire";
import { withDirectory } from "../measure/directory.js";
import { type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { runNode } from "./run-node.js";

const SQLITE = "SQLite";
const NAMES = ["sealane", SQLITE] as const;
const SMALL_EVENTS = 10_000;
/** A key has 14 bytes. */
const EVENT_BYTES = 414;
/** So many writes wait at a time in Sealane, and share a transaction in SQLite. */
const TOGETHER = 512;
/** A program that is killed has written at least this many events, and at most twice as many. */
const KILLED_EVENTS = 5_000;

const EVENTS = `const key = (n) => "event-" + (Math.imul(n, 0x9e3779b1) >>> 0).toString(16).padStart(8, "0");
  const value = (n) => String(n).padEnd(398, "x");`;
/** Each program gets a path, and defines `write`, `once` and `close`. */
const OPENING = {
  sealane: `import { open } from "sealane";
    const ledger = await open(process.argv[1], { as: "ada", gather: true });
    const write = (next, end) => Promise.all(Array.from({ length: ${TOGETHER} }, async () => {
      while (next < end) await ledger.put(key(next), value(next++));
    }));
    async function once(old) {
      if ((await ledger.get(key(old)))?.value !== value(old)) throw new Error("a value is wrong");
      await ledger.put("key", Math.random());
      await ledger.proof(key(old));
    }
    const close = () => ledger.close();`,
  [SQLITE]: `import Database from "better-sqlite3";
    const database = new Database(process.argv[1]);
    database.exec("pragma journal_mode = wal; pragma synchronous = full; pragma cache_size = -32768");
    database.exec("create table if not exists records (key text primary key, value text)");
    const put = database.prepare("insert or replace into records values (?, ?)");
    const group = database.transaction((next, end) => {
      for (; next < end; next++) put.run(key(next), JSON.stringify(value(next)));
    });
    function write(next, end) {
      for (; next < end; next += ${TOGETHER}) group(next, Math.min(end, next + ${TOGETHER}));
    }
    function once(old) {
      database.prepare("select value from records where key = ?").get(key(old));
      put.run("key", String(Math.random()));
    }
    const close = () => database.close();`,
};

type Name = (typeof NAMES)[number];

interface Usage {
  readonly megabytes: number;
  /** What the system has counted as written to the disk. It is 0 on some systems. */
  readonly writtenBytes: number;
  /** For each tenth of the events. */
  readonly tenthsMs: readonly number[];
}

/** @param project - A folder in which `sealane` and `better-sqlite3` are installed. */
export async function* benchLarge(isQuick: boolean, project: string): AsyncGenerator<Section> {
  const events = isQuick ? 200_000 : 10_000_000;
  for (const name of NAMES) yield await measure(name, events, isQuick ? 3 : 11, project);
}

function measure(name: Name, events: number, rounds: number, project: string): Promise<Section> {
  return withDirectory(async (directory) => {
    async function run(size: "small" | "large", program: string): Promise<Usage & { ms: number }> {
      const text = `${EVENTS}\n${OPENING[name]}\nconst tenthsMs = [];\n${program}
        await close();
        const { maxRSS, fsWrite } = process.resourceUsage();
        console.log(JSON.stringify({ megabytes: maxRSS / 1024, writtenBytes: 512 * fsWrite, tenthsMs }));`;
      const path = join(directory, `${name}-${size}`);
      const { ms, stdout } = await runNode(project, ["--input-type=module", "-e", text, path]);
      const usage: Usage = JSON.parse(stdout);
      return { ms, ...usage };
    }
    const own = (what: string, values: readonly number[]) => ({ what, contestant: name, result: spreadOf(values) });
    await run("small", `await write(0, ${SMALL_EVENTS});`);
    const { megabytes, writtenBytes, tenthsMs } = await run("large", inTenths(events));
    const diskBytes = await bytesOf(directory, `${name}-large`);
    let kills = 0;
    const starts = await Rounds.run(["small", "large", "killed"], rounds, async (state) => {
      if (state === "killed") await run("large", killedAfter(events + 2 * KILLED_EVENTS * kills++)).catch(unlessKilled);
      return run(state === "small" ? state : "large", `await once(${Math.floor(Math.random() * SMALL_EVENTS)});`);
    });
    const micros = tenthsMs.map((ms) => (10_000 * ms) / events);
    const timeOf = ({ ms }: { readonly ms: number }): number => ms;
    const small = `the same with ${SMALL_EVENTS.toLocaleString("en")} events`;
    const verdicts: Verdict[] = [
      { ...verdict("time of a short program", small, starts.ratio("large", "small", timeOf)), contestant: name },
      { ...verdict("time after `SIGKILL`", small, starts.ratio("killed", "small", timeOf)), contestant: name },
      own("ms for a short program", starts.values("large", timeOf)),
      own(
        "MB of memory for it",
        starts.values("large", (usage) => usage.megabytes),
      ),
      own(
        "MB of memory after `SIGKILL`",
        starts.values("killed", (usage) => usage.megabytes),
      ),
      own("MB of memory to write all events", [megabytes]),
      own("µs for each event", [micros.reduce((sum, each) => sum + each) / micros.length]),
      own("speed of the last tenth, against the second", [(micros[1] ?? 0) / (micros[9] ?? 0)]),
      own("bytes on disk for each byte of data", [diskBytes / (events * EVENT_BYTES)]),
      own("bytes written for each byte of data", [writtenBytes / (events * EVENT_BYTES)]),
    ];
    const remarks = [`µs for each event, by tenths: ${micros.map(Math.round).join(", ")}.`];
    return { title: `${name} with ${events.toLocaleString("en")} events`, measures: [], verdicts, remarks };
  });
}

function inTenths(events: number): string {
  return `for (let next = 0; next < ${events}; next += ${events / 10}) {
    const began = performance.now();
    await write(next, next + ${events / 10});
    tenthsMs.push(performance.now() - began);
  }`;
}

/** @param first - A new event. A write that repeats a value would leave nothing to replay. */
function killedAfter(first: number): string {
  return `await write(${first}, ${first + Math.floor(KILLED_EVENTS * (1 + Math.random()))});
    process.kill(process.pid, "SIGKILL");`;
}

function unlessKilled(error: unknown): void {
  if (fieldsOf(error).signal !== "SIGKILL") throw error;
}

/** The room that the files take whose paths in the directory begin with this. */
async function bytesOf(directory: string, prefix: string): Promise<number> {
  let bytes = 0;
  for (const name of await readdir(directory, { recursive: true }))
    if (name.startsWith(prefix)) bytes += 512 * (await stat(join(directory, name))).blocks;
  return bytes;
}
