/**
 * `pnpm test:deep`. Each file `NAME.deep.test.ts` is the part NAME, and runs in a process of its
 * own. A part that has passed is not run again until one of its inputs changes (part-inputs.js).
 * So a run that was stopped continues with the next call.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { hasherOf } from "./part-inputs.js";
import { ROOT, SLOW_FILES, timeLine } from "./times.js";

const USAGE = `Usage: pnpm test:deep [--again] [PART...]

Runs these parts, or all. It leaves out those that have passed with the files that they use.
In place of a name, a piece of a path chooses all parts whose files have it.

  --again   also runs the parts that have passed
  --list    prints the names of the parts`;
const VITEST = ["node_modules/vitest/vitest.mjs", "run", "--mode", "built", "--project", "deep"];
/** Vitest cannot end a test that is in an endless loop. */
const PART_MS_MAX = 280 * 60_000;

const say = (/** @type {string} */ line) => void process.stdout.write(`${line}\n`);
const git = (/** @type {string[]} */ ...args) =>
  execFileSync("git", ["-c", "safe.directory=*", ...args], { cwd: ROOT, encoding: "utf8" }).trim();

/** @typedef {{ name: string, file: string }} Part */
const parts = git("ls-files", "-co", "--exclude-standard", "*.deep.test.ts")
  .split("\n")
  .filter((file) => existsSync(join(ROOT, file)))
  .map((file) => ({ name: basename(file, ".deep.test.ts"), file }))
  .sort((a, b) => a.name.localeCompare(b.name));
/** It has a file for each part and hash that has passed, with its line of the table. */
const records = join(ROOT, ".sealane", "deep", `seed-${process.env.SEALANE_SEED ?? 1}`);
/** The hash of each part, by its file, as the build has found the files. @type {Map<string, string>} */
const hashes = new Map();
const recordOf = (/** @type {Part} */ { name, file }) => join(records, `${name}.${hashes.get(file)}`);
/** @type {Map<string, string>} */
const passed = new Map();
/** @type {Set<string>} */
const failed = new Set();

const args = process.argv.slice(2);
if (args.includes("--help") || args.includes("-h")) say(USAGE);
else if (args.includes("--list")) say(parts.map(({ name }) => name).join("\n"));
else process.exitCode = await main(args.filter((word) => word !== "--again"));

/** @param {readonly string[]} words @returns {Promise<number>} The exit code. */
async function main(words) {
  const unknown = words.filter((word) => partsFor(word).length === 0);
  if (unknown.length > 0) {
    process.stderr.write(`There is no part ${unknown.join(", ")}. "pnpm test:deep --list" names them.\n`);
    return 2;
  }
  const chosen = words.length > 0 ? [...new Set(words.flatMap(partsFor))] : parts;
  const hashOf = readFiles();
  for (const { file } of parts) hashes.set(file, hashOf(file));
  if (args.includes("--again")) for (const part of chosen) rmSync(recordOf(part), { force: true });
  readRecords();

  const seconds = (/** @type {Part} */ { file }) => SLOW_FILES.get(file) ?? 0;
  const open = chosen.filter(({ name }) => !passed.has(name)).sort((a, b) => seconds(b) - seconds(a));
  const work = async () => {
    for (let part = open.shift(); part !== undefined; part = open.shift()) await run(part);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  readRecords(); // Another call may have run other parts meanwhile.

  say("\nThe parts, with these files:");
  for (const { name } of parts) say(passed.get(name) ?? `${failed.has(name) ? "   FAILED" : "  not run"}  ${name}`);
  say(`${passed.size} of ${parts.length} parts have passed.`);
  return chosen.every(({ name }) => passed.has(name)) ? 0 : 1;
}

function readRecords() {
  for (const part of parts) {
    const record = recordOf(part);
    if (existsSync(record) && !failed.has(part.name)) passed.set(part.name, readFileSync(record, "utf8"));
  }
}

/** @param {string} word */
function partsFor(word) {
  const named = parts.filter(({ name }) => name === word);
  return named.length > 0 || word.startsWith("-") ? named : parts.filter(({ file }) => file.includes(word));
}

/**
 * The exit code has the whole verdict, also that on skipped tests and on printed keys.
 * @param {Part} part
 */
async function run(part) {
  const { name, file } = part;
  const startMs = performance.now();
  const child = spawn(process.execPath, [...VITEST, file], {
    cwd: ROOT,
    stdio: ["ignore", "inherit", "inherit"],
    timeout: PART_MS_MAX,
  });
  const [code] = await once(child, "exit");
  const ms = Math.round(performance.now() - startMs);
  const line = timeLine(ms, `${name}, with Node.js ${process.versions.node}`);
  if (code === 0) passed.set(name, line);
  else failed.add(name);
  say(timeLine(ms, `${name} ${code === 0 ? "has passed" : "has FAILED"}`));
  // Another call may have seen a pass, which no longer counts.
  if (code !== 0) return rmSync(recordOf(part), { force: true });
  if (readFiles()(file) !== hashes.get(file))
    return say(`The pass of ${name} is not kept, because its files have changed during the run.`);
  mkdirSync(records, { recursive: true });
  writeFileSync(recordOf(part), line);
}

/** Reads all files that git does not ignore, whether or not they are committed. */
function readFiles() {
  const paths = git("ls-files", "-zco", "--exclude-standard")
    .split("\0")
    .filter((path) => statSync(join(ROOT, path), { throwIfNoEntry: false })?.isFile());
  return hasherOf(new Map(paths.map((path) => [path, readFileSync(join(ROOT, path))])), git("rev-parse", "HEAD"));
}
