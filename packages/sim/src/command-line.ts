/** What the two commands share: files, output, exit codes and options. */
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { type ParseArgsConfig, parseArgs } from "node:util";

/** The files and the terminal that a command works with. Tests pass their own. */
export interface CommandHost {
  /** Reads a text file. Throws an error that says why the file cannot be read. */
  readText(path: string): string;
  writeText(path: string, text: string): void;
  print(line: string): void;
  printError(line: string): void;
}

export const EXIT_OK = 0;
export const EXIT_FAILED = 1;
export const EXIT_USAGE = 2;

/** pnpm starts scripts in the root folder; users mean paths from the folder they are in. */
const folder = process.env.INIT_CWD ?? process.cwd();

export const terminal: CommandHost = {
  readText: (file) => readFileSync(resolve(folder, file), "utf8"),
  writeText: (file, text) => writeFileSync(resolve(folder, file), text),
  print: (line) => void process.stdout.write(`${line}\n`),
  printError: (line) => void process.stderr.write(`${line}\n`),
};

/** The arguments are wrong, or a file cannot be read or written. The message is for the user. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

type Options = NonNullable<ParseArgsConfig["options"]>;
export type Parsed<T extends Options> = ReturnType<typeof parseArgs<{ options: T; allowPositionals: true }>>;

/** @throws {UsageError} for an unknown option, and for a missing or unexpected value. */
export function parseOptions<T extends Options>(argv: readonly string[], options: T): Parsed<T> {
  try {
    return parseArgs({ args: [...argv], options, allowPositionals: true });
  } catch (error) {
    const [sentence = ""] = reasonOf(error).split(/\.\s/);
    throw new UsageError(`${sentence.replace(/\.$/, "")}. Try --help.`);
  }
}

/** Prints a usage error and returns its exit code. Throws every other error again. */
export function exitCodeOf(error: unknown, host: CommandHost): number {
  if (!(error instanceof UsageError)) throw error;
  host.printError(error.message);
  return EXIT_USAGE;
}

/** @throws {UsageError} when the action fails: `what`, then the reason. */
export function attempt<T>(what: string, action: () => T): T {
  try {
    return action();
  } catch (error) {
    throw new UsageError(`${what}: ${reasonOf(error)}`);
  }
}

export function reasonOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
