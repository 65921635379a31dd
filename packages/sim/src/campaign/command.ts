/**
 * The simulation command: its options, what it prints, and its exit code. The host decides in which
 * thread a run takes place.
 */

import { shellWord } from "@sealane/wire";
import {
  attempt,
  type CommandHost,
  EXIT_FAILED,
  EXIT_OK,
  exitCodeOf,
  type Parsed,
  parseOptions,
  UsageError,
} from "../command-line.js";
import { FAULT_KINDS, OPTIONAL_KINDS } from "../faults/plan.js";
import { fragmentOf } from "../recording/link.js";
import { campaignSettings, parseSettings, policyOf, type RunSettings, SUITES, type Summary } from "./settings.js";

export interface SimulationHost extends CommandHost {
  /** The number of runs that may take place at the same time. */
  readonly workers: number;
  run(settings: RunSettings): Promise<Summary>;
  /** Runs `shrinkSettings`. */
  shrink(settings: RunSettings): Promise<Summary | undefined>;
  /** The address of the simulator's page; undefined before it is built. */
  readonly page?: string | undefined;
  /** Quotes a word for the user's shell. Default: for a POSIX shell. */
  readonly word?: ((text: string) => string) | undefined;
  /** Milliseconds of a clock that never goes back. */
  nowMs(): number;
}

const KINDS = [...FAULT_KINDS, ...OPTIONAL_KINDS];

const USAGE = `Runs whole clusters in virtual time, with faults, and checks them. One seed decides everything in a run.

Usage: sim [options]

  --seed N          run one seed, a whole number below 2^32 (default 1)
  --seeds A..B      run all seeds from A to B
  --plan FILE       repeat a saved run: FILE is JSON with settings and faults
  --campaign        let each seed choose its settings: short runs with many faults, long runs with few
  --nodes N         start with N nodes, 1 to 7 (default 3)
  --clients N       use N clients, 0 to 100 (default 3)
  --seconds N       cause faults for N virtual seconds (default 60)
  --intensity X     cause X faults in ten virtual seconds (default 8)
  --kinds A,B       cause only these kinds of fault; "--kinds list" prints all kinds
  --attested        run an attested service, whose nodes come back with new keys
  --suite NAME      use the crypto suite ${SUITES.join(", ")} (default ${SUITES[0]})
  --no-shrink       do not look for a smaller run that fails in the same way
  --out FILE        save the smallest failing run in FILE (default sim-SEED.json)
  --help            print this text

Exit codes: 0 all runs passed, 1 a run failed, 2 an option is wrong or a file cannot be read or written.`;

const OPTIONS = {
  seed: { type: "string" },
  seeds: { type: "string" },
  plan: { type: "string" },
  campaign: { type: "boolean" },
  nodes: { type: "string" },
  clients: { type: "string" },
  seconds: { type: "string" },
  intensity: { type: "string" },
  kinds: { type: "string" },
  attested: { type: "boolean" },
  suite: { type: "string" },
  "no-shrink": { type: "boolean" },
  out: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;
type Values = Parsed<typeof OPTIONS>["values"];

const SEEDS_MAX = 1_000_000;

/** @returns the exit code. Wrong options and unreadable files never make it throw. */
export async function simulationCommand(argv: readonly string[], host: SimulationHost): Promise<number> {
  try {
    const { values, positionals } = parseOptions(argv, OPTIONS);
    if (positionals.length > 0) throw new UsageError(`"${positionals[0]}" is not an option. Try --help.`);
    if (values.help === true) host.print(USAGE);
    else if (values.kinds === "list") host.print(KINDS.join("\n"));
    else return await runAll(runsOf(values, host), values, host);
    return EXIT_OK;
  } catch (error) {
    return exitCodeOf(error, host);
  }
}

function runsOf(values: Values, host: CommandHost): readonly RunSettings[] {
  const sources = (["seed", "seeds", "plan"] as const).filter((name) => values[name] !== undefined);
  if (sources.length > 1) throw new UsageError(`Use only one of --${sources.join(" and --")}.`);
  const settings = settingsOf(values);
  if (values.plan !== undefined) return [{ ...readPlan(values.plan, host), ...settings }];
  const settingsFor = values.campaign === true ? campaignSettings : (seed: number) => ({ seed });
  return seedsOf(values).map((seed) => ({ ...settingsFor(seed), ...settings }));
}

function settingsOf(values: Values): Omit<RunSettings, "seed"> {
  const numbers: Record<string, number> = {};
  for (const [option, name, min, max, unit] of [
    ["nodes", "nodes", 1, 7, 1],
    ["clients", "clients", 0, 100, 1],
    ["seconds", "durationMs", 1, 1_000_000, 1_000],
    ["intensity", "intensity", 0, 1_000, 1],
  ] as const) {
    const text = values[option];
    if (text === undefined) continue;
    const what = option === "intensity" ? "number" : "whole number";
    const value = what === "number" || /^\d+$/.test(text) ? Number(text) : Number.NaN;
    if (!(value >= min && value <= max)) {
      throw new UsageError(`--${option} needs a ${what} from ${min} to ${max}, not "${text}".`);
    }
    numbers[name] = value * unit;
  }
  const kinds = values.kinds?.split(",").map((name) => {
    const kind = KINDS.find((each) => each === name);
    if (kind !== undefined) return kind;
    throw new UsageError(`"${name}" is not a kind of fault. "--kinds list" prints all kinds.`);
  });
  const suite = SUITES.find((each) => each === values.suite);
  if (values.suite !== suite) throw new UsageError(`--suite needs one of ${SUITES.join(", ")}, not "${values.suite}".`);
  const { attested } = values;
  return { ...numbers, ...(kinds && { kinds }), ...(suite && { suite }), ...(attested && { attested }) };
}

function seedsOf({ seed = "1", seeds }: Values): readonly number[] {
  const [first = "", last = first] = seeds === undefined ? [seed] : seeds.split("..", 2);
  const [from, to] = [first, last].map((text) => (/^\d{1,10}$/.test(text) ? Number(text) : Number.NaN));
  if (from === undefined || to === undefined || !(from <= to && to < 2 ** 32)) {
    throw new UsageError(
      seeds === undefined
        ? `--seed needs a whole number below 2^32, not "${seed}".`
        : `--seeds needs two whole numbers below 2^32, the lower one first, such as 1..100, not "${seeds}".`,
    );
  }
  if (to - from >= SEEDS_MAX) throw new UsageError(`--seeds takes at most ${SEEDS_MAX} seeds.`);
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}

function readPlan(file: string, host: CommandHost): RunSettings {
  const text = attempt(`Cannot read ${file}`, () => host.readText(file));
  const settings = parseSettings(attempt(`${file} is not JSON`, () => JSON.parse(text)));
  if (settings === undefined) {
    throw new UsageError(`${file} is not a saved run: it needs a seed, and a plan of faults with their times.`);
  }
  return settings;
}

async function runAll(runs: readonly RunSettings[], values: Values, host: SimulationHost): Promise<number> {
  const startedMs = host.nowMs();
  const summaries: Summary[] = [];
  const waiting = [...runs];
  const work = async (): Promise<void> => {
    for (let settings = waiting.shift(); settings !== undefined; settings = waiting.shift()) {
      const summary = await host.run(settings);
      summaries.push(summary);
      if (summary.violation !== undefined) host.printError(violationText(summary));
    }
  };
  await Promise.all(Array.from({ length: Math.min(host.workers, runs.length) }, work));
  host.print(tableOf(summaries, (host.nowMs() - startedMs) / 1_000));
  const [failed] = summaries.filter(({ violation }) => violation !== undefined).sort((a, b) => a.seed - b.seed);
  if (failed === undefined) return EXIT_OK;
  if (values["no-shrink"] !== true) await shrinkAndSave(failed, values.out ?? `sim-${failed.seed}.json`, host);
  return EXIT_FAILED;
}

async function shrinkAndSave(failed: Summary, file: string, host: SimulationHost): Promise<void> {
  host.printError(`Looking for a smaller run that fails like seed ${failed.seed} …`);
  const smaller = await host.shrink(failed.settings);
  if (smaller === undefined) {
    host.printError("The run did not fail again. Something in it does not come from the seed.");
    return;
  }
  const text = JSON.stringify(smaller.settings, null, 2);
  host.printError(text);
  attempt(`Cannot write ${file}`, () => host.writeText(file, `${text}\n`));
  host.printError(`${smaller.violation?.code}: ${smaller.violation?.message}`);
  host.printError(`Repeat it with: npx -y pnpm@12 sim --plan ${(host.word ?? shellWord)(file)}`);
  const { suite = "simulated", thinkMs, ...run } = smaller.settings;
  // The page has only the fast suite, and other suites give other runs.
  if (host.page === undefined || suite !== "simulated") return;
  const shown = { run: { ...run, policy: policyOf(smaller.settings) } };
  host.printError(`Watch it step by step: ${host.page}#${fragmentOf(shown)}`);
}

function violationText({ settings, violation }: Summary): string {
  return `seed ${settings.seed}: ${violation?.code}: ${violation?.message}\nRepeat it with: ${repeatCommand(settings)}`;
}

/** The command that repeats a run. */
function repeatCommand(settings: RunSettings): string {
  const { seed, nodes, clients, durationMs, intensity, kinds, suite, plan, attested } = settings;
  const command = "npx -y pnpm@12 sim";
  if (plan !== undefined) return `${command} --plan FILE, with the same file`;
  if (JSON.stringify(campaignSettings(seed)) === JSON.stringify(settings))
    return `${command} --campaign --seed ${seed}`;
  const options = {
    seed,
    nodes,
    clients,
    seconds: durationMs === undefined ? undefined : durationMs / 1_000,
    intensity,
    kinds: kinds?.join(","),
    suite,
  };
  const given = Object.entries(options).filter(([, value]) => value !== undefined);
  return [command, ...given.map(([name, value]) => `--${name} ${value}`), ...(attested ? ["--attested"] : [])].join(
    " ",
  );
}

function tableOf(summaries: readonly Summary[], seconds: number): string {
  const reached = new Map<string, number>();
  const total = { simulatedMs: 0, committed: 0, checks: 0, ok: 0, failed: 0, unknown: 0 };
  for (const summary of summaries) {
    for (const [kind, times] of Object.entries(summary.reached)) reached.set(kind, (reached.get(kind) ?? 0) + times);
    for (const name of ["simulatedMs", "committed", "checks"] as const) total[name] += summary[name];
    for (const name of ["ok", "failed", "unknown"] as const) total[name] += summary.operations[name];
  }
  const { simulatedMs, committed, checks, ok, failed, unknown } = total;
  const violations = summaries.filter(({ violation }) => violation !== undefined).length;
  return [
    `| ${"fault".padEnd(20)} |   reached |`,
    `| ${"-".repeat(20)} | ${"-".repeat(8)}: |`,
    ...[...FAULT_KINDS, ...OPTIONAL_KINDS.filter((kind) => reached.has(kind))].map(
      (kind) => `| ${kind.padEnd(20)} | ${String(reached.get(kind) ?? 0).padStart(9)} |`,
    ),
    "",
    `${summaries.length} runs: ${(simulatedMs / 3_600_000).toFixed(2)} hours of cluster time in ${seconds.toFixed(0)} s (${(simulatedMs / 1_000 / seconds).toFixed(0)} simulated s/s)`,
    `${ok} operations succeeded, ${failed} were refused, ${unknown} have an unknown outcome`,
    `${committed} entries were committed, and the invariants were checked ${checks} times`,
    ...(summaries.length === 1 ? [`trace ${summaries[0]?.traceHash}`] : []),
    violations === 0 ? "All runs passed." : `${violations} runs failed.`,
  ].join("\n");
}
