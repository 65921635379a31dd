/**
 * `pnpm test:deep`. Each file `NAME.deep.test.ts` is the part NAME, and runs in a process of its
 * own. A part that has passed on this commit is not run again, so a run that was stopped continues
 * with the next call.
 */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, join } from "node:path";
import { ROOT, SLOW_FILES, timeLine } from "./times.js";

const USAGE = `Usage: pnpm test:deep [--again] [PART...]

Runs these parts, or all. It leaves out those that have passed on this commit.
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
const commit = git("rev-parse", "HEAD");
/** It has a file for each part that has passed, with its line of the table. */
const records = join(ROOT, ".sealane", "deep", `${commit}-seed-${process.env.SEALANE_SEED ?? 1}`);
/** A result counts for the commit only if the files were those of the commit all the time. */
let isAtCommit = isUnchanged();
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
  if (isAtCommit && args.includes("--again"))
    for (const { name } of chosen) rmSync(join(records, name), { force: true });
  readRecords();

  const seconds = (/** @type {Part} */ { file }) => SLOW_FILES.get(file) ?? 0;
  const open = chosen.filter(({ name }) => !passed.has(name)).sort((a, b) => seconds(b) - seconds(a));
  const work = async () => {
    for (let part = open.shift(); part !== undefined; part = open.shift()) await run(part);
  };
  await Promise.all(Array.from({ length: availableParallelism() }, work));
  readRecords(); // Another call may have run other parts meanwhile.

  say(
    isAtCommit
      ? `\nThe parts on commit ${commit}:`
      : '\nThese results are not kept, because "git status" shows changes:',
  );
  for (const { name } of parts) say(passed.get(name) ?? `${failed.has(name) ? "   FAILED" : "  not run"}  ${name}`);
  say(`${passed.size} of ${parts.length} parts have passed.`);
  return chosen.every(({ name }) => passed.has(name)) ? 0 : 1;
}

function readRecords() {
  for (const { name } of isAtCommit ? parts : []) {
    const record = join(records, name);
    if (existsSync(record) && !failed.has(name)) passed.set(name, readFileSync(record, "utf8"));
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
async function run({ name, file }) {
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
  isAtCommit &&= isUnchanged();
  // A failure may have nothing to do with the changed files, so an earlier pass no longer counts.
  if (code !== 0) rmSync(join(records, name), { force: true });
  if (code !== 0 || !isAtCommit) return;
  mkdirSync(records, { recursive: true });
  writeFileSync(join(records, name), line);
}

function isUnchanged() {
  return git("status", "--porcelain", "--untracked-files=normal") === "" && git("rev-parse", "HEAD") === commit;
}
