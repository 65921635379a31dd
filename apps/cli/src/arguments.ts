/** Keeps keys and values that begin with a dash apart from options. */
import { Command, type ParseOptionsResult } from "commander";

const NEGATIVE_NUMBER = /^-\d+(\.\d+)?E[+-]?\d+$/;

/** Commander takes `-2.5e-4` for a number, but `-2.5E-4` for an option. JSON allows both. */
export class SealaneCommand extends Command {
  override createCommand(name?: string): Command {
    return new SealaneCommand(name);
  }

  override parseOptions(words: string[]): ParseOptionsResult {
    const parsed = super.parseOptions(words);
    const [first = "", ...others] = parsed.unknown;
    if (this.commands.length > 0 || !NEGATIVE_NUMBER.test(first)) return parsed;
    const { operands, unknown } = this.parseOptions(others);
    return { operands: [...parsed.operands, first, ...operands], unknown };
  }
}

/** The commands that the first words name, beginning with the program. */
export function commandPath(program: Command, argv: readonly string[]): readonly Command[] {
  const next = program.commands.find((command) => command.name() === argv[0]);
  return next === undefined ? [program] : [program, ...commandPath(next, argv.slice(1))];
}

/** The words that may be options. It leaves out the values of options, and all words after `--`. */
export function optionWords(command: Command, argv: readonly string[]): readonly string[] {
  const words: string[] = [];
  for (let at = 0; at < argv.length && argv[at] !== "--"; at++) {
    const word = argv[at] ?? "";
    words.push(word);
    if (command.options.some(({ long, required }) => required && long === word)) at += 1;
  }
  return words;
}

/**
 * Whether the words after a command ask for the version of the program. `-V` does so only where it
 * cannot be a key or another argument.
 */
export function asksForVersion(program: Command, argv: readonly string[]): boolean {
  const command = commandPath(program, argv).at(-1) ?? program;
  const words = optionWords(command, argv);
  return words.includes("--version") || (words.includes("-V") && command.registeredArguments.length === 0);
}
