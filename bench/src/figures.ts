/**
 * The figures in the documentation. Benchmarks write them to the files in docs/performance, and
 * every table and chart is made from these files.
 */
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { availableParallelism, loadavg } from "node:os";
import { dirname } from "node:path";
import { measureTable, type Section, type Verdict, verdictTable } from "./measure/report.js";
import type { Life } from "./million/index.js";
import { drawLife, lifeTable } from "./million/report.js";
import { comparisonTable, type Row, type TableFigures } from "./table/report.js";

const ROOT = new URL("../../", import.meta.url);
const PAGES = ["docs/performance.md", "bench/RESULTS.md"];

interface Conditions {
  /** When, where and with what the figures were measured, as a sentence. */
  readonly conditions: string;
}

interface Report extends Conditions {
  readonly sections: readonly Section[];
}

/**
 * Call this before the benchmark, which is work for the processors too.
 * @param etcd - The version of etcd, if it takes part.
 */
export function conditionsNow(isQuick = false, etcd?: string): string {
  const date = new Date().toLocaleDateString("en-GB", { day: "numeric", month: "long", year: "numeric" });
  const cpus = availableParallelism();
  const programs = `Node.js ${process.versions.node}${etcd === undefined ? "" : ` and etcd ${etcd}`}`;
  const sentences = [`Measured on ${date} on ${cpus} CPUs (${process.arch}) with ${programs}.`];
  if (isQuick) sentences.push("This was a quick run.");
  // The load average does not tell whose work it was. An earlier benchmark counts too.
  if ((loadavg()[0] ?? 0) > cpus / 2) {
    sentences.push("The CPUs were busy in the minute before, so the figures may be rough.");
  }
  return sentences.join(" ");
}

/** Writes figures as JSON with four significant digits. */
export async function writeFigures(
  file: string,
  figures: Report | ((Life | TableFigures) & Conditions),
): Promise<void> {
  const round = (_key: string, value: unknown) => (typeof value === "number" ? Number(value.toPrecision(4)) : value);
  await mkdir(dirname(file), { recursive: true });
  await writeFile(file, `${JSON.stringify(figures, round, 1)}\n`);
}

/**
 * Reads the file of an earlier run of the table.
 * @returns a function that puts new rows into that file. They keep their own conditions.
 * @throws {Error} if the file has no such run, or one with another major version of Node.js.
 */
export async function openTable(file: string): Promise<(run: TableFigures & Conditions) => Promise<void>> {
  const earlier: TableFigures & Conditions = JSON.parse(await readFile(file, "utf8"));
  if (!Array.isArray(earlier.rows)) throw new Error("it has no rows");
  if (Number.parseInt(earlier.node, 10) !== Number.parseInt(process.versions.node, 10)) {
    throw new Error(`its figures are those of Node.js ${earlier.node}`);
  }
  return ({ rows, conditions }) => {
    const byName = new Map(earlier.rows.map((row) => [row.name, row]));
    for (const row of rows) byName.set(row.name, { ...row, conditions });
    return writeFigures(file, { ...earlier, rows: [...byName.values()] });
  };
}

/** Brings all tables and charts up to date. */
export async function publish(): Promise<void> {
  for (const [path, text] of await documents()) await writeFile(new URL(path, ROOT), text);
}

/** @returns the text of each document and drawing that shows figures, by its path. */
export async function documents(): Promise<ReadonlyMap<string, string>> {
  const read = async <T>(name: string): Promise<T> =>
    JSON.parse(await readFile(new URL(`docs/performance/${name}.json`, ROOT), "utf8")) as T; // written by `writeFigures`
  const etcd = await read<TableFigures & Conditions>("etcd");
  const channel = await read<Report>("channel");
  const audit = await read<Report>("audit");
  const growth = await read<Report>("growth");
  const embedded = await read<Report>("embedded");
  const backup = await read<Report>("backup");
  const large = await read<Report>("large");
  const log = await read<Report>("log");
  const tenants = await read<Report>("tenants");
  const cache = await read<Report>("cache");
  const rebuild = await read<Report>("rebuild");
  const million = await read<Life & Conditions>("million");
  const blocks = new Map([
    ["etcd", [[etcd.conditions, ...laterConditions(etcd)].join(" "), ...comparisonTable(etcd)]],
    ["channel", [channel.conditions, ...verdictTable(ratiosOf(channel))]],
    ["audit", [audit.conditions, ...verdictTable(verdictsOf(audit))]],
    [
      "growth",
      [
        growth.conditions,
        ...measureTable(growth.sections.flatMap(({ measures }) => measures)),
        "",
        ...verdictTable(verdictsOf(growth)),
      ],
    ],
    ["embedded", [embedded.conditions, ...verdictTable(verdictsOf(embedded))]],
    ["backup", [backup.conditions, ...verdictTable(verdictsOf(backup))]],
    ["large", [large.conditions, ...verdictTable(verdictsOf(large))]],
    ["log", [log.conditions, ...verdictTable(verdictsOf(log))]],
    ["tenants", [tenants.conditions, ...verdictTable(verdictsOf(tenants))]],
    ["cache", [cache.conditions, ...verdictTable(verdictsOf(cache))]],
    ["rebuild", [rebuild.conditions, ...measureTable(rebuild.sections.flatMap(({ measures }) => measures))]],
    ["million", [million.conditions, ...lifeTable(million)]],
  ]);
  const texts = new Map<string, string>();
  for (const page of PAGES) texts.set(page, fill(await readFile(new URL(page, ROOT), "utf8"), blocks));
  for (const [name, chart] of drawLife(million)) texts.set(`docs/performance/${name}.svg`, chart);
  return texts;
}

/** Names the rows that come from another run than the rest of their file. */
function laterConditions({ rows }: TableFigures): string[] {
  return [...new Set(rows.flatMap(({ conditions }) => conditions ?? []))].map((conditions) => {
    const own = rows.filter((row) => row.conditions === conditions);
    // Rows that share the beginning of their names need only that, unless another row has it too.
    const nameOf = ({ name }: Row): string => {
      const [head = name] = name.split(",");
      const namesakes = rows.filter((row) => row.name.startsWith(head));
      return namesakes.every((row) => own.some((each) => each.name === row.name)) ? head : name;
    };
    const names = [...new Set(own.map(nameOf))].map((name) => `"${name}"`).join(", ");
    return conditions.replace("Measured", `The lines ${names} were measured`);
  });
}

/** Puts all ratios into one column. */
function ratiosOf(report: Report): Verdict[] {
  return verdictsOf(report).flatMap((each) => (each.peer === undefined ? [] : { ...each, contestant: "sealane" }));
}

function verdictsOf({ sections }: Report): Verdict[] {
  return sections.flatMap(({ verdicts }) => verdicts);
}

/** Replaces what stands between `<!-- figures: NAME -->` and `<!-- end -->`. */
function fill(markdown: string, blocks: ReadonlyMap<string, readonly string[]>): string {
  return markdown.replace(
    /(<!-- figures: (.+) -->\n)[\s\S]*?(<!-- end -->)/g,
    (_, head: string, name: string, end: string) => {
      const [sentence, ...lines] = blocks.get(name) ?? [];
      if (sentence === undefined) throw new RangeError(`there are no figures with the name ${name}`);
      return `${head}\n${wrapped(sentence)}\n\n${lines.join("\n")}\n\n${end}`;
    },
  );
}

function wrapped(sentence: string): string {
  return sentence.replace(/(?=.{101})(.{1,100}) /g, "$1\n");
}
