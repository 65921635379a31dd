/** What the two commands share: exit codes and options. It also runs in a browser. */
import { errorMessage } from "@sealane/wire";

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

/** The arguments are wrong, or a file cannot be read or written. The message is for the user. */
export class UsageError extends Error {
  override readonly name = "UsageError";
}

interface Option {
  readonly type: "string" | "boolean";
  readonly short?: string;
}
type Options = Readonly<Record<string, Option>>;

export interface Parsed<T extends Options> {
  readonly values: { readonly [Name in keyof T]?: T[Name]["type"] extends "string" ? string : true };
  readonly positionals: readonly string[];
}

/**
 * Reads `--name`, `--name value` and `--name=value`. Everything after `--` is positional.
 * @throws {UsageError} for an unknown option, and for a missing or unexpected value.
 */
export function parseOptions<T extends Options>(argv: readonly string[], options: T): Parsed<T> {
  const values: Record<string, string | true> = {};
  const positionals: string[] = [];
  const words = [...argv];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === "--") positionals.push(...words.splice(0));
    else if (!/^-./.test(word)) positionals.push(word);
    else {
      const [flag, inline] = word.split(/=(.*)/s);
      const found = Object.entries(options).find(
        ([name, { short }]) => flag === `--${name}` || (short && flag === `-${short}`),
      );
      if (found === undefined) throw new UsageError(`Unknown option '${flag}'. Try --help.`);
      values[found[0]] = optionValue(...found, inline, words);
    }
  }
  return { values: values as Parsed<T>["values"], positionals }; // each value has its option's type
}

/** @param words - The remaining arguments. A value that stands alone is removed from them. */
function optionValue(
  name: string,
  { type, short }: Option,
  inline: string | undefined,
  words: string[],
): string | true {
  const flags = short === undefined ? `--${name}` : `-${short}, --${name}`;
  if (type === "boolean") {
    if (inline === undefined) return true;
    throw new UsageError(`Option '${flags}' does not take an argument. Try --help.`);
  }
  const value = inline ?? (/^-./.test(words[0] ?? "") ? undefined : words.shift());
  if (value === undefined) throw new UsageError(`Option '${flags} <value>' argument missing. Try --help.`);
  return value;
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
    throw new UsageError(`${what}: ${errorMessage(error)}`);
  }
}
