/**
 * An embedded ledger beside SQLite. Both run from an installed package, as a user's program does.
 */
import { join } from "node:path";
import { withDirectory } from "../measure/directory.js";
import { type Measure, type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { runNode } from "./run-node.js";

const SQLITE = "SQLite";
const GATHERING = "sealane, gathering";
const COMMAND = "node_modules/.bin/sealane";
const EMPTY = "an empty Node.js";
/** Each program gets a path, and defines `put`. */
const OPENING = {
  sealane: opening(false),
  [GATHERING]: opening(true),
  [SQLITE]: `import Database from "better-sqlite3";
    const database = new Database(process.argv[1]);
    database.exec("pragma journal_mode = wal; pragma synchronous = full");
    database.exec("create table if not exists records (key text primary key, value text)");
    const statement = database.prepare("insert or replace into records values (?, ?)");
    const [put, close] = [(key, value) => statement.run(key, JSON.stringify(value)), () => database.close()];`,
  [EMPTY]: "const [put, close] = [() => {}, () => {}];",
};
const ONCE = `await put("key", Math.random()); await close(); console.log(process.resourceUsage().maxRSS / 1024);`;

/** @param project - A folder in which `sealane` and `better-sqlite3` are installed. */
export async function* benchEmbedded(isQuick: boolean, project: string): AsyncGenerator<Section> {
  yield await withDirectory(async (directory) => {
    const run = (name: keyof typeof OPENING, program: string, path: string) =>
      runHere(["--input-type=module", "-e", `${OPENING[name]}\n${program}`, join(directory, `${name}-${path}`)]);
    async function runHere(args: readonly string[]) {
      const { ms, stdout } = await runNode(project, args);
      return { ms, printed: Number(stdout) };
    }
    const rounds = isQuick ? 3 : 7;
    let runs = 0;
    const writes = (inFlight: number) =>
      Rounds.cold(["sealane", GATHERING, SQLITE], rounds, async (name) => {
        return (await run(name, load(name === SQLITE ? 1 : inFlight), `${runs++}`)).printed;
      });
    const [lone, many] = [await writes(1), await writes(256)];
    const starts = await Rounds.run(["sealane", SQLITE, EMPTY], 3 * rounds, (name) => run(name, ONCE, "small"));
    const commands = await Rounds.run(["sealane", EMPTY], 3 * rounds, async (name) => {
      return (await runHere(name === EMPTY ? ["-e", ""] : [COMMAND, "--version"])).ms;
    });
    const temporaries = await Rounds.run(["first", "later"], rounds, async (name) => {
      return (await runHere(["--input-type=module", "-e", temporary(name === "first" ? 1 : 5)])).printed;
    });
    const measures: Measure[] = [
      ...lone.names.flatMap((contestant) => [
        { what: "a lone write", unit: "µs", contestant, value: lone.spread(contestant) },
        { what: "writes with 256 in flight", unit: "1/s", contestant, value: many.spread(contestant, perSecond) },
      ]),
      ...starts.names.map((contestant) => ({
        what: "a short program",
        unit: "ms",
        contestant,
        value: starts.spread(contestant, ({ ms }) => ms),
      })),
    ];
    const verdicts = [
      verdict("time of a lone write", SQLITE, lone.ratio("sealane", SQLITE)),
      verdict("writes a second with 256 in flight", `${SQLITE} one by one`, many.ratio("sealane", SQLITE, perSecond)),
      verdict("the same with `gather`", `${SQLITE} one by one`, many.ratio(GATHERING, SQLITE, perSecond)),
      verdict(
        "time to open, write and end",
        EMPTY,
        starts.ratio("sealane", EMPTY, ({ ms }) => ms),
      ),
      {
        what: "MB of memory for that",
        contestant: "sealane",
        result: starts.spread("sealane", ({ printed }) => printed),
      },
      ...temporaries.names.map((name) => ({
        what: `ms for ${name === "first" ? "the first" : "a later"} temporary ledger of a process`,
        contestant: "sealane",
        result: temporaries.spread(name),
      })),
      verdict("time of `sealane --version`", EMPTY, commands.ratio("sealane", EMPTY)),
    ];
    return { title: "An embedded ledger", measures, verdicts, remarks: [] };
  });
}

function opening(gather: boolean): string {
  return `import { open } from "sealane";
    const ledger = await open(process.argv[1], { as: "ada", gather: ${gather} });
    const [put, close] = [(key, value) => ledger.put(key, value), () => ledger.close()];`;
}

/** Prints the ms that the last of this many temporary ledgers has taken to open. */
function temporary(count: number): string {
  return `import { openTemporary } from "sealane";
    let ms;
    for (let left = ${count}; left > 0; left--) {
      const began = performance.now();
      const ledger = await openTemporary();
      ms = performance.now() - began;
      await ledger.close();
    }
    console.log(ms);`;
}

function perSecond(microseconds: number): number {
  return 1e6 / microseconds;
}

/** Writes for two seconds to warm up, and prints the µs for each write of the next two. */
function load(inFlight: number): string {
  return `let count = 0;
    async function measure() {
      const [before, began] = [count, performance.now()];
      await Promise.all(Array.from({ length: ${inFlight} }, async () => {
        while (performance.now() < began + 2000) await put("key-" + (count % 10000), String(count++).padEnd(100));
      }));
      return 1000 * (performance.now() - began) / (count - before);
    }
    await measure();
    console.log(await measure());
    await close();`;
}
