/** A replicated service on this machine, and what Linux says about its processes. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";

export const NODES = 3;
export const HOST = "127.0.0.1";
export const MARK_KEY = "mark";
/** A server that runs answers a question about itself much sooner. */
export const ASK_MS_MAX = 5_000;

/** A server keeps its index for good, also when it starts again. */
export interface Servers {
  readonly pids: readonly number[];
  /** How clients reach all servers. */
  readonly target: Target;
  /** @returns the index of the server that leads. */
  primary(): Promise<number>;
  /** Kills a server if it still exists, starts it again, and waits until it has everything. */
  revive(index: number): Promise<void>;
  /** Stops a server in order. */
  leave(index: number): Promise<void>;
  /** Starts the process of a server that has left. It need not have caught up afterwards. */
  comeBack(index: number): Promise<void>;
  /** @returns the port on which a server listens for the others. */
  peerPort(index: number): number;
  /** Writes a value to a key that no load uses. */
  mark(value: string): Promise<void>;
  /** Asks a server for its own value of that key. It is false while the server does not answer. */
  hasMark(index: number, value: string): Promise<boolean>;
  /** Waits until a server has also fetched the old entries that it wants. */
  untilWhole(index: number): Promise<void>;
  stop(): Promise<void>;
}

/** Passes between processes as JSON. The keys of a benchmark are worth nothing. */
export interface Target {
  /** Each is `https://host:port`. */
  readonly urls: readonly string[];
  /** In PEM. */
  readonly ca: string;
  /** What the client shows in TLS, if the servers demand it. */
  readonly client?: { readonly cert: string; readonly key: string };
}

/** How often `poll` asks by default. */
const PAUSE_MS = 50;
const POLL_MS_MAX = 300_000;
/** A server is idle if it uses less than this share of a processor for so long. */
const IDLE_SHARE_MAX = 0.05;
/** A node begins a checkpoint after one idle second, which must not slow the next contestant. */
const IDLE_MS = 1_300;
/** The clock ticks of `/proc`. Every Linux that Node.js runs on has 100 in a second. */
const MS_PER_TICK = 10;
const BYTES_PER_KB = 1024;
/** The unit of `stat.blocks`, whatever the file system uses. */
const BYTES_PER_BLOCK = 512;

/** Asks until there is an answer. @throws {Error} after five minutes. */
export async function poll<T>(what: string, ask: () => Promise<T | undefined>, pauseMs = PAUSE_MS): Promise<T> {
  for (const endMs = performance.now() + POLL_MS_MAX; performance.now() < endMs;) {
    const answer = await ask();
    if (answer !== undefined) return answer;
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
  }
  throw new Error(`gave up waiting for ${what}`);
}

/** @returns the user and system time of all threads, in ms. */
export function cpuMs(pids: readonly number[]): number {
  return sum(pids, (pid) => {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    // proc(5): utime and stime are fields 14 and 15. The name in field 2 may hold anything, so
    // fields are counted from the last parenthesis.
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return (Number(fields[11]) + Number(fields[12])) * MS_PER_TICK;
  });
}

/**
 * @returns how many system calls have read or written: files, sockets and signals among threads.
 */
export function readsAndWrites(pids: readonly number[]): number {
  return sum(pids, (pid) => sum([/^syscr: (\d+)$/m, /^syscw: (\d+)$/m], (line) => numberIn(`/proc/${pid}/io`, line)));
}

/** @returns how often a thread has waited, for example for another thread or for the disk. */
export function threadWaits(pids: readonly number[]): number {
  const threads = pids.flatMap((pid) => readdirSync(`/proc/${pid}/task`).map((id) => `/proc/${pid}/task/${id}`));
  return sum(threads, (thread) => numberIn(`${thread}/status`, /^voluntary_ctxt_switches:\s*(\d+)$/m));
}

/** @returns a function that adds up the most resident memory of each process since this call. */
export function watchResidentBytes(pids: readonly number[]): () => number {
  // proc(5): this sets the highest value of a process back to its current one.
  for (const pid of pids) writeFileSync(`/proc/${pid}/clear_refs`, "5");
  return () => peakResidentBytes(pids);
}

/** Adds up the most resident memory that each process has had. */
export function peakResidentBytes(pids: readonly number[]): number {
  return sum(pids, (pid) => numberIn(`/proc/${pid}/status`, /^VmHWM:\s*(\d+) kB$/m) * BYTES_PER_KB);
}

/** Waits until the processes hardly work, for example because their snapshots are complete. */
export async function untilIdle(pids: readonly number[]): Promise<void> {
  await poll("idle servers", async () => {
    const beforeMs = cpuMs(pids);
    await new Promise((resolve) => setTimeout(resolve, IDLE_MS));
    return cpuMs(pids) - beforeMs < IDLE_SHARE_MAX * IDLE_MS * pids.length ? true : undefined;
  });
}

/** @returns how many files and connections the processes have open. */
export function openDescriptors(pids: readonly number[]): number {
  return sum(pids, (pid) => readdirSync(`/proc/${pid}/fd`).length);
}

/** @returns the space that a directory takes on the disk. */
export async function directoryBytes(directory: string): Promise<number> {
  const names = await readdir(directory, { recursive: true });
  // Servers remove old files at any time.
  const files = await Promise.all(names.map((name) => stat(join(directory, name)).catch(() => undefined)));
  return sum(files, (file) => (file?.blocks ?? 0) * BYTES_PER_BLOCK);
}

function sum<T>(items: readonly T[], of: (item: T) => number): number {
  return items.reduce((total, item) => total + of(item), 0);
}

function numberIn(file: string, pattern: RegExp): number {
  return Number(pattern.exec(readFileSync(file, "utf8"))?.[1]);
}
