/** The scenario command: its options, what it prints, and its exit code. */
import { errorMessage } from "@sealane/wire";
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
import { ScenarioError } from "./parse.js";
import { runScenario } from "./run.js";
import { Trace } from "./trace.js";
import { expectedTranscript, Transcript, withTranscript } from "./transcript.js";

const USAGE = `Runs raft scenario files against the consensus core.

Usage: scenario [options] FILE...

  --expect            also compare the transcript with the expected one, which FILE keeps after a line of ====
  --rewrite           write the transcript into each FILE as the expected one
  --trace OUT.ndjson  write the trace of one FILE, in the format that CCF's trace specification reads
  --seed N            use this seed for election timers and shuffles, a whole number (default 1)
  --help              print this text

The command skips Markdown files, so that you can pass a whole folder.
Exit codes: 0 all passed, 1 a scenario failed or its transcript differs, 2 an option is wrong or a file cannot be read or written.`;

const OPTIONS = {
  expect: { type: "boolean" },
  rewrite: { type: "boolean" },
  trace: { type: "string" },
  seed: { type: "string" },
  help: { type: "boolean", short: "h" },
} as const;
type Values = Parsed<typeof OPTIONS>["values"];

/** @returns the exit code. Wrong options and wrong files never make it throw. */
export function scenarioCommand(argv: readonly string[], host: CommandHost): number {
  try {
    const { values, positionals } = parseOptions(argv, OPTIONS);
    if (values.help === true) {
      host.print(USAGE);
      return EXIT_OK;
    }
    const files = positionals.filter((file) => !file.endsWith(".md"));
    checkUsage(files, values);
    return Math.max(...files.map((file) => runFile(file, values, host)));
  } catch (error) {
    return exitCodeOf(error, host);
  }
}

function checkUsage(files: readonly string[], { expect, rewrite, trace, seed = "1" }: Values): void {
  if (files.length === 0) throw new UsageError("Name at least one scenario file. Try --help.");
  if (expect === true && rewrite === true) throw new UsageError("Use only one of --expect and --rewrite.");
  if (trace !== undefined && files.length > 1) {
    throw new UsageError(`--trace takes one scenario file, not ${files.length}.`);
  }
  if (!/^\d{1,9}$/.test(seed)) throw new UsageError(`--seed needs a whole number below 10^9, not "${seed}".`);
}

function runFile(file: string, { expect, rewrite, trace: traceFile, seed = "1" }: Values, host: CommandHost): number {
  const text = attempt(`Cannot read ${file}`, () => host.readText(file));
  const transcript = new Transcript();
  const trace = new Trace();
  let problem: string | undefined;
  try {
    for (const line of runScenario(text, { seed: Number(seed), observers: [transcript, trace] })) host.print(line);
    if (expect === true) problem = differenceOf(file, text, transcript.text);
  } catch (error) {
    problem = failureText(file, error);
  }
  // A failed scenario has a trace too, up to the failure.
  if (traceFile !== undefined) problem ??= writeTrace(file, trace, traceFile, host);
  if (problem !== undefined) {
    host.printError(problem);
    return EXIT_FAILED;
  }
  const rewritten = rewrite === true ? withTranscript(text, transcript.text) : text;
  if (rewritten !== text) attempt(`Cannot write ${file}`, () => host.writeText(file, rewritten));
  host.print(`ok ${file}`);
  return EXIT_OK;
}

function failureText(file: string, error: unknown): string {
  if (!(error instanceof ScenarioError) || error.line === 0) return `${file}: ${errorMessage(error)}`;
  return `${file}:${error.line}: ${error.message.replace(/^line \d+: /, "")}`;
}

/** @returns why there is no trace; undefined when it was written. */
function writeTrace(file: string, trace: Trace, traceFile: string, host: CommandHost): string | undefined {
  let text: string;
  try {
    ({ text } = trace);
  } catch (error) {
    return `${file}: ${errorMessage(error)}`;
  }
  attempt(`Cannot write ${traceFile}`, () => host.writeText(traceFile, text));
  return undefined;
}

/** @returns the first line that differs; undefined when the transcript is the expected one. */
function differenceOf(file: string, text: string, transcript: string): string | undefined {
  const expected = expectedTranscript(text);
  if (expected === undefined) return `${file}: there is no expected transcript; --rewrite adds one`;
  if (expected === transcript) return undefined;
  const were = expected.split("\n");
  const are = transcript.split("\n");
  const index = [...were, undefined].findIndex((line, at) => line !== are[at]);
  const line = text.split("\n").length - were.length + index + 1;
  const [was, is] = [were[index], are[index]].map((each) => (each ? `"${each.trim()}"` : "the end"));
  return `${file}:${line}: the transcript differs: expected ${was}, got ${is}`;
}
