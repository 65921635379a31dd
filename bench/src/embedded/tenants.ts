/** Asks for a rare tag and for a small tenant's month, among few and among many other events. */
import { join } from "node:path";
import { withDirectory } from "../measure/directory.js";
import { type Section, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { runNode } from "./run-node.js";

const FEW_EVENTS = 10_000;
/** So many events share an entry. */
const TOGETHER = 100;
/** The small tenant has so many events, spread over the month. Half of them have the tag. */
const OWN_EVENTS = 100;

const COMMON = `import { open } from "sealane";
  const [, path, total, task] = process.argv;
  const [from, to] = [new Date("2020-01-01"), new Date("2020-02-01")];
  let now = task === "write" ? from : new Date("2020-02-02");
  const ledger = await open(path, { as: "web", gather: true, clock: () => now, timeoutMs: 600000 });`;
const PROGRAMS = {
  write: `const append = (tenant, n, invoice) => ledger.log(tenant).append(
      { action: "invoice.approved", invoice, total: (n % 99991) * 1.25, currency: "EUR", ip: "192.0.2." + (n % 250) },
      { tags: ["invoice:" + invoice] },
    );
    for (let next = 0, own = 0; next < total; next += ${TOGETHER}) {
      now = +from + Math.floor((next / total) * (to - from));
      const calls = Array.from({ length: ${TOGETHER} }, (_, at) => append("tenant-" + ((next + 7 * at) % 503), next + at, 100 + ((next + at) >> 2)));
      if (next % (total / ${OWN_EVENTS}) === 0) calls.push(append("small", next, 17 + (own++ % 2)));
      await Promise.all(calls);
    }
    now = to;
    await append("tenant-1", 0, 0);`,
  ask: `async function timed(expected, ask) {
      const began = performance.now();
      if ((await ask()) !== expected) throw new Error("an answer is wrong");
      return performance.now() - began;
    }
    const tagMs = await timed(${OWN_EVENTS / 2}, async (count = 0) => {
      for await (const _ of ledger.events({ tag: "invoice:17" })) count++;
      return count;
    });
    const month = async (count = 0) => {
      for await (const _ of await ledger.log("small").report({ from, to, onPage: ({ changes }) => (count += changes.length) }));
      return count;
    };
    const monthMs = await timed(${OWN_EVENTS}, month);
    console.log(JSON.stringify({ tagMs, monthMs, againMs: await timed(${OWN_EVENTS}, month) }));`,
};

const QUESTIONS = [
  ["tagMs", "the 50 events of a rare tag"],
  ["monthMs", "the report of a small tenant's month"],
  ["againMs", "that report again"],
] as const;

type Times = Readonly<Record<(typeof QUESTIONS)[number][0], number>>;

/** @param project - A folder in which `sealane` is installed. */
export async function* benchTenants(isQuick: boolean, project: string): AsyncGenerator<Section> {
  const sizes = { few: FEW_EVENTS, many: isQuick ? 100_000 : 1_000_000 };
  yield await withDirectory(async (directory) => {
    const run = (size: keyof typeof sizes, task: keyof typeof PROGRAMS) => {
      const text = [COMMON, PROGRAMS[task], "await ledger.close();"].join("\n");
      return runNode(project, ["--input-type=module", "-e", text, join(directory, size), `${sizes[size]}`, task]);
    };
    await run("few", "write");
    await run("many", "write");
    const rounds = await Rounds.run(
      ["few", "many"],
      isQuick ? 3 : 11,
      async (size): Promise<Times> => JSON.parse((await run(size, "ask")).stdout),
    );
    const verdicts = QUESTIONS.flatMap(([field, what]) => [
      verdict(
        `time of ${what}`,
        `${FEW_EVENTS.toLocaleString("en")} events`,
        rounds.ratio("many", "few", (times) => times[field]),
      ),
      {
        what: `ms for ${what}`,
        contestant: "sealane",
        result: spreadOf(rounds.values("many", (times) => times[field])),
      },
    ]);
    return {
      title: `Among ${sizes.many.toLocaleString("en")} events of other tenants`,
      measures: [],
      verdicts,
      remarks: [],
    };
  });
}
