/** Runs the command of `--sign-with`. Errors do not quote it, because it may hold a PIN. */
import { type StdioOptions, spawn } from "node:child_process";
import { mkdtemp, open, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CliError } from "../cli-error.js";
import { readInput } from "../inputs.js";

/** Somebody may have to press a button or type a PIN before the command signs. */
const SIGNING_MS_MAX = 120_000;
/** A signature has at most 104 bytes. In hex and UTF-16 it has four times as many. */
export const SIGNATURE_BYTES_MAX = 1_024;

/**
 * The command gets the digest on stdin and prints the signature. Both ends are files, because tools
 * that know only files can then use `/dev/stdin` and `/dev/stdout`.
 *
 * A tool that asks for a PIN needs the terminal at both ends. So a command that names the variables
 * with the paths of these files gets our stdin, and our stderr as its stdout.
 */
export async function answerOf(command: string, digest: Uint8Array): Promise<Uint8Array> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-sign-"));
  const input = join(dir, "digest");
  const output = join(dir, "signature");
  try {
    await writeFile(input, digest);
    const stdin = await open(input);
    const stdout = await open(output, "w");
    // Our stdin may carry records, which the command must not take.
    const hasTerminal = command.includes("SEALANE_DIGEST_FILE") && process.stdin.isTTY;
    const stdio: StdioOptions = [
      hasTerminal ? "inherit" : stdin.fd,
      command.includes("SEALANE_SIGNATURE_FILE") ? process.stderr.fd : stdout.fd,
      "inherit",
    ];
    const failure = await ended(command, stdio, { SEALANE_DIGEST_FILE: input, SEALANE_SIGNATURE_FILE: output });
    await Promise.all([stdin.close(), stdout.close()]);
    if (failure !== undefined) {
      const advice = 'If it asks for a PIN, let it read "$SEALANE_DIGEST_FILE" and write "$SEALANE_SIGNATURE_FILE"';
      const isRedirected = command.includes("/dev/std");
      throw new CliError(`the command of --sign-with ${failure}${isRedirected ? `. ${advice}` : ""}`);
    }
    return await readInput(
      output,
      "a signature from the command of --sign-with",
      (bytes) => bytes,
      SIGNATURE_BYTES_MAX,
    );
  } finally {
    await rm(dir, { recursive: true });
  }
}

/** @returns what went wrong; undefined for exit code 0. */
function ended(command: string, stdio: StdioOptions, files: Record<string, string>): Promise<string | undefined> {
  return new Promise((resolve) => {
    const child = spawn(command, { shell: true, stdio, env: { ...process.env, ...files }, timeout: SIGNING_MS_MAX });
    child.on("error", () => resolve("cannot be started"));
    child.on("close", (code, signal) => {
      if (signal !== null) resolve(`was ended by ${signal}, or took longer than ${SIGNING_MS_MAX / 1_000} s`);
      else resolve(code === 0 ? undefined : `failed with exit code ${code}`);
    });
  });
}
