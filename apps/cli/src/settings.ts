/**
 * Finds values for options that the command line leaves out. The environment has them as
 * `SEALANE_DATA_DIR`, and the file that `--config` names as `data-dir`. The command line wins over
 * the environment, and the environment over the file.
 *
 * The options of the commands are the only list of settings, so all three places accept the same
 * names and values.
 */

import { existsSync } from "node:fs";
import { type Command, InvalidArgumentError, type Option } from "commander";
import { optionWords } from "./arguments.js";
import { checkChoosers } from "./boot/choosers.js";
import { usageError } from "./cli-error.js";
import { pathOf, takesPath } from "./paths.js";
import type { Value } from "./settings-file.js";
import { keyPrefix, scopeText } from "./values.js";

export type Environment = Readonly<Record<string, string | undefined>>;

const CONFIG = "--config";
/** What Helm, Ansible, a shell, Kubernetes, ERB or Windows should have replaced. */
const TEMPLATE = /\{\{|\{%|\$[{(]|(^|\/)\$[A-Za-z_]|<%|%[A-Za-z_]{2,}%/;

/**
 * Sets the values that the arguments leave out. Call this before the command reads its arguments.
 * @throws {CliError} for a name or a value that the command does not know.
 */
export async function applySettings(command: Command, argv: readonly string[], env: Environment): Promise<void> {
  const words = optionWords(command, argv);
  const isGiven = ({ long }: Option): boolean => words.some((word) => word === long || word.startsWith(`${long}=`));
  const config = command.options.find(({ long }) => long === CONFIG);
  const named = config && (valueAfter(argv, CONFIG) ?? variable(env, config));
  const found = named === undefined ? new Map<Option, unknown>() : await readConfig(command, named, argv, env);
  const overridden = command.options.filter(isGiven);
  for (const [option, value] of [...found, ...readVariables(command, env, overridden)]) {
    if (!overridden.includes(option)) command.setOptionValueWithSource(option.attributeName(), value, "config");
  }
  // Commander would read these variables again, and without our checks.
  for (const option of command.options) if (env[option.envVar ?? ""] !== undefined) delete option.envVar;
}

/** A file of the host must not be read, or it could name another data directory. */
async function readConfig(
  command: Command,
  named: string,
  argv: readonly string[],
  env: Environment,
): Promise<Map<Option, unknown>> {
  const path = pathOf(named, CONFIG);
  await checkChoosers((name) => {
    const option = command.options.find(({ long }) => long === `--${name}`);
    return name === "config" ? path : option && (valueAfter(argv, `--${name}`) ?? variable(env, option));
  });
  return readSettings(command, path);
}

/**
 * Reads the environment. An empty variable counts as not set.
 * @throws {CliError} that names the variable.
 */
export function readVariables(
  command: Command,
  env: Environment,
  except: readonly Option[] = [],
): Map<Option, unknown> {
  // A variable stays when its command line is gone. So it switches on only settings of a node, and
  // never confirms anything.
  const switches = command.options.some(({ long }) => long === CONFIG) ? settable(command) : [];
  const found = new Map<Option, unknown>();
  for (const option of command.options) {
    const text = variable(env, option);
    if (text === undefined || except.includes(option) || (option.isBoolean() && !switches.includes(option))) continue;
    found.set(option, parsed(option, [{ typed: text, meant: text }], variableOf(option)));
  }
  return found;
}

/**
 * Reads a file of settings: YAML with the long names of options, without their hyphens in front.
 * @throws {CliError} that names the setting.
 */
export async function readSettings(command: Command, path: string): Promise<Map<Option, unknown>> {
  const { readSettingsFile } = await import("./settings-file.js");
  const settings = [...(await readSettingsFile(path))].map(([name, values]): [Option, unknown] => {
    const option = settable(command).find(({ long }) => long === `--${name}`);
    if (option === undefined) {
      const names = settable(command).map(({ long }) => long?.slice(2));
      throw usageError(`${path}: "sealane ${command.name()}" has no setting "${name}". It has ${names.join(", ")}`);
    }
    return [option, parsed(option, values, `${path}: ${name}`)];
  });
  return new Map(settings);
}

/** What a file may set. An option that confirms something must be typed each time. */
export function settable(command: Command): readonly Option[] {
  return command.options.filter((option) => option.long !== CONFIG && !(option.isBoolean() && option.mandatory));
}

/** The name of the environment variable for an option. */
export function variableOf({ long = "" }: Option): string {
  return `SEALANE_${long.slice(2).replaceAll("-", "_").toUpperCase()}`;
}

/** A file of variables from Windows leaves a line end in each value. */
function variable(env: Environment, option: Option): string | undefined {
  const text = env[variableOf(option)]?.replace(/\r?\n?$/, "");
  // An empty variable counts as unset, unless the command would then reach the data of everybody.
  return text === "" && option.parseArg !== scopeText && option.parseArg !== keyPrefix ? undefined : text;
}

function parsed(option: Option, values: readonly Value[], where: string): unknown {
  // The parser of such an option also takes the values so far.
  const isRepeatable = option.parseArg?.length === 2 && option.argChoices === undefined;
  if (values.length === 0 && !isRepeatable) throw usageError(`${where} has no value. Give one, or remove the line`);
  let result: unknown;
  for (const value of values) {
    const text = textOf(option, value, where);
    try {
      result = option.isBoolean() ? yesOrNo(text) : (option.parseArg?.(text, result) ?? text);
    } catch (cause) {
      if (cause instanceof InvalidArgumentError) throw usageError(`${where}: ${cause.message}`, { cause });
      throw cause;
    }
  }
  if (values.length > 1 && !Array.isArray(result)) throw usageError(`${where} takes one value, not a list`);
  return result;
}

function textOf(option: Option, { typed, meant }: Value, where: string): string {
  if (option.flags.includes("<command>")) return typed; // it is for a shell
  const text = takesPath(option) ? pathOf(typed, where) : meant;
  if (TEMPLATE.test(text) && !existsSync(text)) throw usageError(`${where} has a placeholder that was not filled in`);
  if (!takesPath(option))
    return option.argChoices?.find((choice) => choice.toLowerCase() === text.toLowerCase()) ?? text;
  if (/^\s|\s$|\p{Cc}/u.test(text) && !existsSync(text)) {
    throw usageError(`${where} has a line break, or a space at its start or end. Remove it`);
  }
  // Release 0.2.0 read the path 01 as the number 1. Its node must not be replaced with a new one.
  if (typed !== meant && existsSync(meant) && !existsSync(typed)) {
    throw usageError(`${where} is ambiguous, because "${meant}" exists. Write "${meant}" or "${typed}" in quotes`);
  }
  return text;
}

function yesOrNo(text: string): boolean {
  if (/^(true|yes|on|1)$/i.test(text)) return true;
  if (/^(false|no|off|0)$/i.test(text)) return false;
  throw new InvalidArgumentError("Expected true or false");
}

function valueAfter(argv: readonly string[], name: string): string | undefined {
  const joined = argv.find((word) => word.startsWith(`${name}=`));
  if (joined !== undefined) return joined.slice(name.length + 1);
  return argv.includes(name) ? argv[argv.indexOf(name) + 1] : undefined;
}
