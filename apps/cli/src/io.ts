/**
 * Streams, terminals, environment and signals of the process. Commands get them as an argument, so
 * that tests can run a command without a process.
 */
import { once } from "node:events";
import type { QuoteVerifier, TsmFiles } from "@sealane/attestation";
import { safeLines } from "@sealane/wire";
import { type Output, outputTo } from "./output.js";

export type StopSignal = "SIGINT" | "SIGTERM";

export interface Io extends Output {
  /** Can be read only once. */
  readonly stdin: AsyncIterable<Uint8Array>;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly stdinIsTerminal: boolean;
  readonly stdoutIsTerminal: boolean;
  readonly stderrIsTerminal: boolean;
  /** Writes one line to stderr. */
  warnLine(text: string): void;
  /**
   * At each SIGINT or SIGTERM, calls `listener` instead of ending the process. The returned
   * function undoes this.
   */
  onStopSignal(listener: (signal: StopSignal) => void): () => void;
  /** Ends the process at once. */
  exit(code: number): never;
  /** Stops printing uncaught errors. A node under SEV-SNP tells of them itself, without data. */
  leaveUncaughtErrors?(): void;
  /** Prepares V8 for a node. Only a command that has its process to itself does that. */
  tuneForNode?(): Promise<void>;
  /**
   * Tests put a made-up processor and its root here. `processIo` never sets it, so no flag and no
   * variable can change the roots that the command trusts.
   */
  readonly attestation?: { readonly verifyQuote: QuoteVerifier; readonly files: TsmFiles };
}

/** Whatever a command prints, no character of it can steer the terminal. */
export function processIo(): Io {
  const { stdin, stdout, stderr } = process;
  // A log that cannot be written must not end a node, and there is no other place to report it.
  stderr.on("error", () => {});
  const warnLine = (text: string): void => void stderr.write(`${safeLines(text)}\n`);
  return {
    stdin,
    env: process.env,
    stdinIsTerminal: stdin.isTTY === true,
    stdoutIsTerminal: stdout.isTTY === true,
    stderrIsTerminal: stderr.isTTY === true,
    ...outputTo(stdout, warnLine),
    warnLine,
    onStopSignal(listener) {
      process.on("SIGINT", listener);
      process.on("SIGTERM", listener);
      return () => {
        process.off("SIGINT", listener);
        process.off("SIGTERM", listener);
      };
    },
    exit: (code) => process.exit(code),
  };
}

/** While the work runs, SIGINT and SIGTERM only tell it to stop. */
export async function untilStopped<T>(io: Io, work: (stopped: Promise<unknown>, signal: AbortSignal) => Promise<T>) {
  const stopping = new AbortController();
  const restoreSignals = io.onStopSignal(() => stopping.abort());
  return work(once(stopping.signal, "abort"), stopping.signal).finally(restoreSignals);
}

/** If a signal ends a process, shells report 128 plus the number of the signal. */
export function signalExitCode(signal: StopSignal): number {
  return signal === "SIGINT" ? 130 : 143;
}
