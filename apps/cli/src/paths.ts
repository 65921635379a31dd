/** Checks the paths that options name, and keeps keys that stand in their place out of messages. */
import { existsSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { looksLikeKey } from "@sealane/crypto/input";
import { isSetting } from "@sealane/wire/internal";
import type { Command, Option } from "commander";
import { usageError } from "./cli-error.js";

const NOT_A_PATH = "holds the content of a key or certificate, not a path. Save it in a file, and give its path";
const A_SETTING = "holds a setting. Only --url and SEALANE_URL take one";
/** No message has so many characters of a key by chance. */
const QUOTE_CHARS_MIN = 12;

export function takesPath({ flags }: Option): boolean {
  return /<(file|dir)>/.test(flags);
}

/** Applies `pathOf` to the options on the command line. */
export function checkPaths(command: Command): void {
  for (const option of command.options.filter(takesPath)) {
    const name = option.attributeName();
    if (command.getOptionValueSource(name) !== "cli") continue;
    const given: string | string[] = command.getOptionValue(name);
    const check = (text: string): string => pathOf(text, `${option.long}`);
    command.setOptionValueWithSource(name, Array.isArray(given) ? given.map(check) : check(given), "cli");
  }
}

/**
 * Replaces `~` with the home directory, as a shell would have done.
 * @param where - The flag, variable or setting.
 * @throws {CliError} if the text is no path. It does not quote the text then.
 */
export function pathOf(text: string, where: string): string {
  const refuse = (why: string) => usageError(`${where} ${why}`);
  if (text.trim() === "") throw refuse("is empty. Give a path");
  if (looksLikeKey(text)) throw refuse(NOT_A_PATH);
  if (isSetting(text)) throw refuse(A_SETTING);
  if (!/^~($|[/\\])/.test(text)) {
    if (/^~[\w.-]+\//.test(text) && !existsSync(text)) throw refuse("names the home of a user. Give the whole path");
    return text;
  }
  // Release 0.2.0 made a directory called "~". Its node must not be replaced with a new one.
  if (existsSync(text)) throw refuse(`is ambiguous, because "./${text}" exists. Write that, or the whole path`);
  return join(homedir(), text.slice(1));
}

/**
 * Any parser or call of the system may quote what it refuses. So this looks at each message last.
 * @returns the message, or another one if it quotes a key from the arguments or the environment.
 */
export function withoutKeys(
  message: string,
  argv: readonly string[],
  env: Readonly<Record<string, string | undefined>>,
): string {
  const given = [
    ...argv.map((word) => ["an argument", word.replace(/^--[a-z-]+=/, "")] as const),
    ...Object.entries(env).filter(([name]) => name.startsWith("SEALANE_")),
  ];
  // Without quotes, a shell cuts a key into words.
  const isCut = argv.some((word) => /(^|=)-----BEGIN$/.test(word));
  const pieces = [...message.matchAll(new RegExp(`(?=([\\w+/-]{${QUOTE_CHARS_MIN}}))`, "g"))].map(([, piece]) => piece);
  const isQuoted = (text: string): boolean => pieces.some((piece = "") => text.includes(piece));
  const [holder] = given.find(([, text = ""]) => isSetting(text) && isQuoted(secretOf(text))) ?? [];
  if (holder !== undefined) return `${holder} ${A_SETTING}.`;
  const [name] = given.find(([, text = ""]) => isQuoted(text) && (isCut || looksLikeKey(text))) ?? [];
  return name === undefined && !isCut ? message : `${name ?? "an argument"} ${NOT_A_PATH}.`;
}

/** A message may name the addresses and the fingerprint, which follow the key. */
function secretOf(setting: string): string {
  return setting.slice(0, Math.max(0, setting.lastIndexOf("@")));
}
