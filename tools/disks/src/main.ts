/** The command `pnpm test:disks`. */
import { parseArgs } from "node:util";
import { errorMessage } from "@sealane/wire";
import { run } from "./run.js";

const USAGE = `Usage: pnpm test:disks [options]

Runs the real disk code of several nodes on faulty disks, in virtual time.

  --seeds N or A..B   default: 1..200
  --story             prints what has happened in each run
  --bail              ends after the first run that breaks a rule`;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

let settings: ReturnType<typeof readSettings>;
try {
  settings = readSettings();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n\n${USAGE}\n`);
  process.exit(2);
}
if (settings === undefined) say(USAGE);
else process.exitCode = (await runAll(settings)) ? 0 : 1;

/** @returns whether every run has kept every rule. */
async function runAll({ first, last, tellsStory, bails }: NonNullable<typeof settings>): Promise<boolean> {
  const sums = new Map<string, number>();
  let [runs, failed] = [0, 0];
  for (let seed = first; seed <= last && !(bails && failed > 0); seed++, runs++) {
    const { story, failure, counts } = await run(seed);
    if (tellsStory) say(story.join("\n"));
    for (const [what, count] of Object.entries(counts)) sums.set(what, (sums.get(what) ?? 0) + count);
    if (failure === undefined) continue;
    failed++;
    say(`seed ${seed} breaks the rule "${failure.rule}": ${failure.message}`);
    if (!tellsStory) say(`  pnpm test:disks --seeds ${seed} --story`);
  }
  for (const [what, count] of sums) say(`${String(count).padStart(8)}  ${what}`);
  say(`${runs - failed} of ${runs} runs kept every rule`);
  return failed === 0;
}

/** @returns undefined for `--help`. */
function readSettings() {
  const flag = { type: "boolean" } as const;
  const { values } = parseArgs({ options: { seeds: { type: "string" }, story: flag, bail: flag, help: flag } });
  if (values.help === true) return undefined;
  const [, first, last = first] = /^(\d{1,9})(?:\.\.(\d{1,9}))?$/.exec(values.seeds ?? "1..200") ?? [];
  if (!(Number(first) <= Number(last))) throw new RangeError("--seeds takes a number, or a range such as 1..20.");
  return { first: Number(first), last: Number(last), tellsStory: values.story === true, bails: values.bail === true };
}
