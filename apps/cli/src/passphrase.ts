/**
 * Finds the passphrase of an encrypted key: in the environment for scripts, or on the terminal. It
 * is never an argument, because other users of the machine can see arguments.
 */
import { openSync } from "node:fs";
import { createInterface } from "node:readline";
import { Writable } from "node:stream";
import { ReadStream } from "node:tty";
import { readInputFile, shownPath } from "@sealane/crypto/files";
import { decodeText, InputError } from "@sealane/crypto/input";
import { safeText } from "@sealane/wire";
import { CliError } from "./cli-error.js";

const TRIES_MAX = 3;
const TYPING_MS_MAX = 120_000;
const EXIT_INTERRUPTED = 130;

/** What was typed for each key. One command may use a key twice. */
const typed = new Map<string, string>();
/** A file of passphrases may be a pipe, which can be read only once. */
const stored = new Map<string, readonly string[]>();

/**
 * Calls `open` without a passphrase, and again with one if the key at `path` is encrypted.
 * @throws {InputError} `encrypted` if nobody can be asked, and the errors of `open`.
 */
export async function withPassphrase<T>(path: string, open: (passphrase?: string) => T): Promise<T> {
  let failure: InputError;
  try {
    return open(typed.get(path));
  } catch (error) {
    if (!needsPassphrase(error)) throw error;
    const advice = "Run the command on a terminal, or set SEALANE_PASSPHRASE or SEALANE_PASSPHRASE_FILE";
    failure = new InputError(error.code, `${error.message}. ${advice}`);
  }
  for await (const passphrase of passphrasesFor(path)) {
    try {
      return open(passphrase);
    } catch (error) {
      typed.delete(path);
      if (!needsPassphrase(error)) throw error;
      failure = error;
    }
  }
  throw failure;
}

function needsPassphrase(error: unknown): error is InputError {
  return error instanceof InputError && (error.code === "encrypted" || error.code === "wrong-passphrase");
}

async function* passphrasesFor(path: string): AsyncGenerator<string> {
  const { SEALANE_PASSPHRASE: given, SEALANE_PASSPHRASE_FILE: file } = process.env;
  if (given) yield given;
  if (file) yield* await linesOf(file);
  if (given || file || !(process.stdin.isTTY || process.stderr.isTTY)) return;
  for (let tries = 0; tries < TRIES_MAX; tries++) {
    const passphrase = await ask(`${tries > 0 ? "That was wrong. " : ""}Passphrase of ${safeText(shownPath(path))}: `);
    typed.set(path, passphrase);
    yield passphrase;
  }
}

/** The file has a line for each passphrase, since a command may need several keys. */
async function linesOf(file: string): Promise<readonly string[]> {
  try {
    const lines = stored.get(file) ?? decodeText(await readInputFile(file, 4_096)).split(/\r?\n/);
    stored.set(file, lines);
    return lines;
  } catch (cause) {
    if (!(cause instanceof InputError)) throw cause;
    // The variable may hold the passphrase itself, so the message does not quote it.
    throw new CliError(`the file that SEALANE_PASSPHRASE_FILE names cannot be read: ${cause.message}`);
  }
}

/** Reads one line from the terminal without showing it. Stdin may be busy with records. */
async function ask(prompt: string): Promise<string> {
  const device = process.platform === "win32" ? "\\\\.\\CONIN$" : "/dev/tty";
  const input = process.stdin.isTTY ? process.stdin : new ReadStream(openSync(device, "r+"));
  const nowhere = new Writable({ write: (_chunk, _encoding, done) => done() });
  const terminal = createInterface({ input, output: nowhere, terminal: true, historySize: 0 });
  const timer = setTimeout(() => terminal.close(), TYPING_MS_MAX);
  const screen = process.stderr.isTTY || !process.stdout.isTTY ? process.stderr : process.stdout;
  screen.write(prompt);
  try {
    return await new Promise((resolve, reject) => {
      terminal.on("line", resolve);
      terminal.on("SIGINT", () => reject(new CliError("no passphrase was typed", { exitCode: EXIT_INTERRUPTED })));
      terminal.on("close", () => reject(new CliError("no passphrase was typed")));
    });
  } finally {
    clearTimeout(timer);
    terminal.close();
    if (input !== process.stdin) input.destroy();
    screen.write("\n");
  }
}
