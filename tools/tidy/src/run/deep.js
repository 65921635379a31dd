/**
 * `pnpm test:deep`. Each file `NAME.deep.test.ts` is the part NAME. A part that has passed on this
 * commit is not run again, so a run that was stopped continues with the next call.
 */
import { execFileSync } from "node:child_process";
import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { basename, dirname, join } from "node:path";
import { createVitest } from "vitest/node";
import { msOf, skippedIn } from "./report.js";
import { ROOT, timeLine } from "./times.js";

const USAGE = `Usage: pnpm test:deep [--again] [PART...]

Runs these parts, or all. It leaves out those that have passed on this commit.

  --again   runs them all the same
  --list    prints the names of the parts`;

const say = (/** @type {string} */ line) => void process.stdout.write(`${line}\n`);
const partOf = (/** @type {{ moduleId: string }} */ { moduleId }) => basename(moduleId, ".deep.test.ts");
const git = (/** @type {string[]} */ ...args) =>
  execFileSync("git", ["-c", "safe.directory=*", ...args], { cwd: ROOT, encoding: "utf8" }).trim();

const args = process.argv.slice(2);
const names = args.filter((word) => !["--again", "--list", "--help"].includes(word));
const commit = git("rev-parse", "HEAD");
const record = join(ROOT, ".sealane", "deep", `${commit}.txt`);
/** A result counts for the commit only if the files were those of the commit. */
const isAtCommit = () => git("status", "--porcelain") === "" && git("rev-parse", "HEAD") === commit;
const wasAtCommit = isAtCommit();
/** The milliseconds of each part that has passed. */
const passed = wasAtCommit ? readRecord() : new Map();
/** @type {Set<string>} */
const failed = new Set();

process.env.TEST = "true"; // as the command `vitest` does
const vitest = await createVitest("test", {
  root: ROOT,
  mode: "built",
  project: ["deep"],
  watch: false,
  maxWorkers: availableParallelism(),
  reporters: ["default", { onTestModuleEnd: note }],
});
try {
  process.exitCode = (await main()) || process.exitCode;
} finally {
  await vitest.close();
}

/** @returns {Promise<number>} The exit code. */
async function main() {
  const files = await vitest.globTestSpecifications();
  const parts = files.map(partOf).sort();
  const unknown = names.filter((name) => !parts.includes(name));
  if (unknown.length > 0) {
    process.stderr.write(`There is no part ${unknown.join(", ")}. The parts are: ${parts.join(", ")}.\n`);
    return 2;
  }
  if (args.includes("--help") || args.includes("--list")) {
    say(args.includes("--help") ? USAGE : parts.join("\n"));
    return 0;
  }
  const chosen = names.length > 0 ? names : parts;
  if (args.includes("--again")) for (const part of chosen) forget(part);
  const open = files.filter((file) => chosen.includes(partOf(file)) && !passed.has(partOf(file)));
  if (open.length > 0) {
    await vitest.standalone();
    const { unhandledErrors } = await vitest.runTestSpecifications(open, true);
    // Such an error belongs to no file, so it counts against each part of this run.
    if (unhandledErrors.length > 0) for (const part of open.map(partOf)) fail(part);
  }

  say(wasAtCommit && isAtCommit() ? `\nThe parts on commit ${commit}:` : "\nThe files differ from the commit:");
  for (const part of parts) {
    const ms = passed.get(part);
    say(ms === undefined ? `${(failed.has(part) ? "FAILED" : "not run").padStart(9)}  ${part}` : timeLine(ms, part));
  }
  say(`${parts.filter((part) => passed.has(part)).length} of ${parts.length} parts have passed.`);
  return chosen.every((part) => passed.has(part)) ? 0 : 1;
}

/** @param {import("vitest/node").TestModule} module */
function note(module) {
  const part = partOf(module);
  if (module.state() !== "passed" || skippedIn(module).length > 0) return fail(part);
  passed.set(part, msOf(module));
  write(`${part} ${Math.round(msOf(module))}`);
}

/** @param {string} part */
function fail(part) {
  failed.add(part);
  forget(part);
}

/** @param {string} part */
function forget(part) {
  if (passed.delete(part)) write(`${part} open`);
}

/** @param {string} line */
function write(line) {
  if (!wasAtCommit || !isAtCommit()) return;
  mkdirSync(dirname(record), { recursive: true });
  appendFileSync(record, `${line}\n`);
}

/** @returns {Map<string, number>} The last line about a part counts. */
function readRecord() {
  const text = existsSync(record) ? readFileSync(record, "utf8") : "";
  const last = new Map([...text.matchAll(/^(\S+) (\w+)\n/gm)].map(([, part = "", ms]) => [part, Number(ms)]));
  return new Map([...last].filter(([, ms]) => !Number.isNaN(ms)));
}
