/** Runs commands in this process and records their output. */
import { mkdir, mkdtemp } from "node:fs/promises";
import { fileURLToPath } from "node:url";
import { run } from "../src/cli.js";
import type { Io, StopSignal } from "../src/io.js";

export class FakeIo implements Io {
  readonly stdin: AsyncIterable<Uint8Array>;
  env: Readonly<Record<string, string>> = {};
  readonly stdinIsTerminal = false;
  readonly stdoutIsTerminal = false;
  readonly stderrIsTerminal = false;
  readonly out: string[] = [];
  readonly err: string[] = [];
  /** False means that nobody reads stdout any more. */
  stdoutOpen = true;
  /** Resolves when the command prints its first line. */
  readonly spoken: Promise<void>;
  #speak: () => void = () => {};
  readonly #listeners = new Set<(signal: StopSignal) => void>();

  constructor(stdin: AsyncIterable<Uint8Array> = chunksOf()) {
    this.stdin = stdin;
    this.spoken = new Promise((resolve) => {
      this.#speak = resolve;
    });
  }

  async printLine(text: string): Promise<boolean> {
    if (this.stdoutOpen) this.out.push(...text.split("\n"));
    this.#speak();
    return this.stdoutOpen;
  }

  async flush(): Promise<boolean> {
    return true;
  }

  warnLine(text: string): void {
    this.err.push(text);
    this.#speak();
  }

  onStopSignal(listener: (signal: StopSignal) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  signal(signal: StopSignal): void {
    for (const listener of this.#listeners) listener(signal);
  }

  exit(code: number): never {
    throw new Error(`exit ${code}`);
  }
}

/**
 * Makes a directory for modules that import packages by name. These modules must be in this
 * package. The directory is in a hidden one, because other tests read the repository meanwhile.
 */
export async function moduleDirectory(): Promise<string> {
  const parent = fileURLToPath(new URL("../.sealane/", import.meta.url));
  await mkdir(parent, { recursive: true });
  return mkdtemp(`${parent}test-`);
}

export async function* chunksOf(...chunks: (string | Uint8Array)[]): AsyncGenerator<Uint8Array, void, undefined> {
  for (const chunk of chunks) yield typeof chunk === "string" ? new TextEncoder().encode(chunk) : chunk;
}

export interface Ended {
  readonly code: number;
  /** The lines on stdout. */
  readonly out: readonly string[];
  readonly err: string;
}

/** Runs one command. @param input - The content of stdin. */
export async function command(args: readonly string[], input = "", env = {}): Promise<Ended> {
  const io = new FakeIo(chunksOf(input));
  io.env = env;
  const code = await run(args, io);
  return { code, out: io.out, err: io.err.map((line) => `${line}\n`).join("") };
}

/** One line after the command's name, without a stack trace. */
export const ONE_LINE = /^sealane: (?!.*\bat .*\.js:\d)[^\n]+[.!?)…]\n$/;
