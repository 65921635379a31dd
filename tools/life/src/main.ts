/** The commands `pnpm test:life` and `pnpm test:life:real`. */
import { parseArgs } from "node:util";
import { errorMessage } from "@sealane/wire";
import { type LifeOptions, live } from "./life.js";
import { OPERATIONS, UPGRADE } from "./operations.js";
import { ProcessWorld } from "./processes/process-world.js";
import { PROMISES } from "./promises/promises.js";
import { RELEASES } from "./releases.js";
import { failureText } from "./report.js";
import { SimulatedWorld } from "./simulator/simulated-world.js";
import { TODAY } from "./world.js";

const STEPS = Object.keys(OPERATIONS).filter((name) => name !== UPGRADE);
const USAGE = `Usage: pnpm test:life [options]         in the simulator
       pnpm test:life:real [options]    on real processes

Takes a service through years of operation, and checks every promise after each step.

  --seeds N or A..B   default: 1..300 in the simulator, and 1..3 on real processes
  --release NAME      the release that founds the service (default: by the seed)
                      ${[TODAY, ...RELEASES].join(", ")}
  --embedded          on real processes: one program has the ledger on its first day
  --steps A,B         the operations (default: all, in the order of the seed)
                      ${STEPS.join(", ")}
  --promises A,B      check only these (default: all)
                      ${Object.keys(PROMISES).join(", ")}`;

const say = (line: string): void => void process.stdout.write(`${line}\n`);

let settings: ReturnType<typeof readSettings>;
try {
  settings = readSettings();
} catch (error) {
  process.stderr.write(`${errorMessage(error)}\n\n${USAGE}\n`);
  process.exit(2);
}
if (settings === undefined) say(USAGE);
else process.exitCode = (await run(settings)) ? 0 : 1;

/** @returns whether every life has kept every promise. */
async function run({ first, last, isReal, ...chosen }: NonNullable<typeof settings>): Promise<boolean> {
  let failed = 0;
  for (let seed = first; seed <= last; seed++) {
    const startMs = performance.now();
    const seconds = (): string => `${((performance.now() - startMs) / 1_000).toFixed(1)} s`;
    const onStep = isReal ? (step: string) => say(`  ${seconds()}: ${step}`) : undefined;
    const options: LifeOptions = { seed, ...chosen, onStep };
    const life = await live(isReal ? await ProcessWorld.open() : new SimulatedWorld(seed), options);
    if (life.failure !== undefined) failed++;
    say(
      failureText(life, options, isReal) ??
        `seed ${seed}: ${life.steps.length} steps from ${life.release}, ${seconds()}`,
    );
  }
  say(`${last - first + 1 - failed} of ${last - first + 1} lives kept every promise that was checked`);
  return failed === 0;
}

/** @returns undefined for `--help`. */
function readSettings() {
  const text = { type: "string" } as const;
  const flag = { type: "boolean" } as const;
  const { values } = parseArgs({
    options: { seeds: text, release: text, steps: text, promises: text, real: flag, embedded: flag, help: flag },
  });
  if (values.help === true) return undefined;
  const { real: isReal = false, seeds = isReal ? "1..3" : "1..300" } = values;
  const [, first, last = first] = /^(\d{1,9})(?:\.\.(\d{1,9}))?$/.exec(seeds) ?? [];
  if (!(Number(first) <= Number(last))) throw new RangeError("--seeds takes a number, or a range such as 1..20.");
  return {
    ...{ first: Number(first), last: Number(last), isReal, isEmbedded: values.embedded },
    release: values.release === undefined ? undefined : known("--release", values.release, [TODAY, ...RELEASES]),
    steps: listIn(values.steps)?.map((name) => known("--steps", name, STEPS)),
    promises: listIn(values.promises)?.map((name) => known("--promises", name, Object.keys(PROMISES))),
  };
}

function listIn(text: string | undefined): string[] | undefined {
  return text === "" ? [] : text?.split(",").map((name) => name.trim());
}

function known(flag: string, name: string, names: readonly string[]): string {
  if (!names.includes(name)) throw new RangeError(`${flag} does not know "${name}".`);
  return name;
}
