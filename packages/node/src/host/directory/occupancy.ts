/**
 * Makes sure that only one node runs in a directory. On one machine `DirectoryLock` decides at
 * once. That lock does not reach other machines, which may see the same volume. So the file
 * `occupant` names the node that runs there:
 *
 * - The occupant reads the file once a second and touches it. Before it writes anything else, it
 *   checks that it has read the file lately. If the file names another node, it stops without
 *   writing.
 * - A newcomer starts at once if there is no file, as after an orderly stop. It also starts at once
 *   if this machine has written the file since it booted, because then the lock has shown that the
 *   occupant is dead. Otherwise the newcomer watches whether anyone touches the file. If so, it
 *   gives up. If not, it writes its own name into the file. Then it waits so long that an occupant
 *   that was only suspended must have read that name (Fischer's algorithm).
 *
 * So the second of two machines gives up, and a node whose machine lost the volume stops when the
 * volume is back. One case remains that no file can prevent: an occupant that is suspended for
 * longer than `settleMs` between reading the file and writing.
 */
import { createHash, randomBytes } from "node:crypto";
import { constants, open, readFile, rm, utimes, writeFile } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { unlessMissing } from "@sealane/ledger/files";
import { errorCode } from "@sealane/wire";
import { Deferred } from "../shared/deferred.js";
import { NodeError } from "../shared/errors.js";
import { Problems } from "../shared/problems.js";
import { type DirectoryLock, lockWithSocket } from "./directory-lock.js";
import { lockWithPipe } from "./pipe-lock.js";

const FILE = "occupant";
/** A link is refused, because it may lead to any file that this process can write. */
const READ = constants.O_RDONLY | constants.O_NOFOLLOW;
const REPLACE = constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC | constants.O_NOFOLLOW;

/**
 * `watchMs` is several beats, so a live occupant touches the file in that time. `settleMs` is
 * longer than `freshMs`, so an occupant that was suspended reads the file before it writes.
 */
export const OCCUPANCY_TIMES = {
  /** The occupant reads and touches the file this often. */
  beatMs: 1_000,
  /** The occupant reads the file again before a write if the last time was longer ago than this. */
  freshMs: 2_000,
  /** A newcomer watches the file this long. */
  watchMs: 5_000,
  /** After it has written its name, a newcomer waits this long. */
  settleMs: 3_000,
};
export type OccupancyTimes = typeof OCCUPANCY_TIMES;
/** How often a newcomer looks at the file while it waits. */
const LOOK_MS = 250;

/** What is in the file, and when somebody last touched it. */
interface Seen {
  readonly name: string;
  readonly touchedMs: number;
}

export class Occupancy {
  readonly #lost = new Deferred<NodeError>();
  /** Resolves when another node has taken over the directory. This node must stop. */
  readonly lost = this.#lost.promise;
  readonly #directory: string;
  readonly #name: string;
  readonly #lock: DirectoryLock | undefined;
  readonly #freshMs: number;
  readonly #timer: NodeJS.Timeout;
  #seen = now();
  #looking: Promise<void> | undefined;
  #error: NodeError | undefined;

  private constructor(
    directory: string,
    name: string,
    lock: DirectoryLock | undefined,
    times: OccupancyTimes,
    problems: Problems,
  ) {
    this.#directory = directory;
    this.#name = name;
    this.#lock = lock;
    this.#freshMs = times.freshMs;
    // If the file system fails, the next beat tries again. A write that checks the file fails.
    const what = `show other machines that it runs in ${directory}`;
    this.#timer = setInterval(() => void problems.watch(what, this.#beat()), times.beatMs).unref();
  }

  /** @throws NodeError `data-dir-in-use`, or the error of the file system. */
  static async begin(directory: string, times = OCCUPANCY_TIMES, problems = new Problems()): Promise<Occupancy> {
    const boot = await bootId();
    const machine = createHash("sha256").update(boot).digest("hex").slice(0, 8);
    const found = await (process.platform === "win32" ? lockWithPipe(directory) : lockWithSocket(directory, machine));
    if (found === "held") throw inUse(directory, "A node");
    const lock = found === "unsupported" ? undefined : found;
    try {
      const name = [boot, randomBytes(16).toString("hex"), hostname()].join("\n");
      await moveIn(directory, name, { ...times, ...(lock === undefined ? {} : { boot }) });
      await lock?.removeOthers?.();
      return new Occupancy(directory, name, lock, times, problems);
    } catch (cause) {
      await lock?.release();
      throw cause;
    }
  }

  /**
   * Like `check`, but reads the file only if the last time was too long ago. Use it for frequent
   * writes.
   * @throws NodeError `data-dir-taken`. Then write nothing.
   */
  async checkLately(): Promise<void> {
    if (this.#error !== undefined) throw this.#error;
    const { wall, monotonic } = now();
    // The monotonic clock stops while the machine sleeps, and somebody may set back the wall clock.
    const ageMs = Math.max(Math.abs(wall - this.#seen.wall), monotonic - this.#seen.monotonic);
    if (ageMs >= this.#freshMs) await this.check();
  }

  /**
   * Makes sure that the directory is still ours.
   * @throws NodeError `data-dir-taken`. Then write nothing.
   */
  check(): Promise<void> {
    this.#looking ??= this.#look().finally(() => {
      this.#looking = undefined;
    });
    return this.#looking;
  }

  /** Leaves the directory to the next node. Does nothing if another node has it already. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    await this.#looking?.catch(() => {});
    const path = join(this.#directory, FILE);
    const found = await look(path).catch(() => undefined);
    if (found?.name === this.#name) await rm(path, { force: true });
    await this.#lock?.release();
  }

  async #beat(): Promise<void> {
    await this.check().catch((cause: unknown) => {
      if (cause !== this.#error) throw cause; // `lost` reports that one.
    });
  }

  async #look(): Promise<void> {
    const path = join(this.#directory, FILE);
    const seen = now();
    const found = await look(path);
    if (found?.name !== this.#name) {
      clearInterval(this.#timer);
      this.#error = taken(this.#directory, found?.name);
      this.#lost.resolve(this.#error);
      throw this.#error;
    }
    const date = new Date();
    await utimes(path, date, date);
    this.#seen = seen;
  }
}

/**
 * @param options.boot - The boot id of this machine, if the lock shows that no other node runs on
 *   it.
 */
async function moveIn(
  directory: string,
  name: string,
  { boot, watchMs, settleMs }: OccupancyTimes & { readonly boot?: string },
): Promise<void> {
  const path = join(directory, FILE);
  for (;;) {
    const before = await look(path);
    if (before === undefined) {
      if (await create(path, name)) return;
      continue; // Another machine was faster.
    }
    const isDead = boot !== undefined && before.name.startsWith(`${boot}\n`);
    if (!isDead) {
      const isTouched = (seen?: Seen) => seen?.name !== before.name || seen.touchedMs !== before.touchedMs;
      const after = await watch(path, watchMs, isTouched);
      if (after === undefined) continue; // The occupant has left.
      if (isTouched(after)) throw inUse(directory, nodeOn(after.name));
    }
    await writeFile(path, name, { flag: REPLACE });
    if (isDead) return;
    const settled = await watch(path, settleMs, (seen) => seen?.name !== name);
    if (settled?.name === name) return;
    throw inUse(directory, nodeOn(settled?.name));
  }
}

/**
 * Looks at the file for `forMs`, or until `isOver` holds.
 * @returns what it saw last. Undefined if there is no file.
 */
async function watch(path: string, forMs: number, isOver: (seen?: Seen) => boolean): Promise<Seen | undefined> {
  for (const endMs = performance.now() + forMs; ; ) {
    await delay(Math.min(LOOK_MS, endMs - performance.now()));
    const isLast = performance.now() >= endMs;
    const seen = await look(path);
    if (isLast || isOver(seen)) return seen;
  }
}

/**
 * Opens the file, because only then a network file system asks its server for the newest version.
 */
async function look(path: string): Promise<Seen | undefined> {
  const file = await open(path, READ).catch(unlessMissing);
  try {
    return file && { touchedMs: (await file.stat()).mtimeMs, name: await file.readFile("utf8") };
  } catch (error) {
    return unlessMissing(error); // A network file system can lose a file that is open.
  } finally {
    await file?.close();
  }
}

/** @returns false if the file exists. */
async function create(path: string, name: string): Promise<boolean> {
  try {
    await writeFile(path, name, { flag: "wx" });
    return true;
  } catch (cause) {
    if (errorCode(cause) === "EEXIST") return false;
    throw cause;
  }
}

/** Identifies this machine until it restarts. All its containers get the same id. */
async function bootId(): Promise<string> {
  try {
    return (await readFile("/proc/sys/kernel/random/boot_id", "utf8")).trim();
  } catch {
    // Only Linux has containers that share a kernel. If Linux hides the id, as in a sandbox, this
    // process counts as a machine of its own.
    return process.platform === "linux" ? randomBytes(16).toString("hex") : hostname();
  }
}

function now(): { readonly wall: number; readonly monotonic: number } {
  return { wall: Date.now(), monotonic: performance.now() };
}

function inUse(directory: string, who: string): NodeError {
  const what = `${who} already runs in ${directory}`;
  return new NodeError("data-dir-in-use", `${what}. Stop it first, or choose another directory.`);
}

function taken(directory: string, name: string | undefined): NodeError {
  const what =
    name === undefined
      ? `The file "${FILE}" is missing in ${directory}, so another node may start there`
      : `${nodeOn(name)} has taken over ${directory}`;
  return new NodeError("data-dir-taken", `${what}. This node has stopped. Run only one node in a directory.`);
}

function nodeOn(name = ""): string {
  const host = name.split("\n")[2];
  return host === undefined ? "A node on another machine" : `A node on the machine "${host}"`;
}
