/**
 * Makes sure that only one node runs in a directory. On one machine `MachineLock` decides at
 * once. That lock does not reach other machines, which may see the same volume. So the file
 * `occupant` names the node that runs there:
 *
 * - The occupant reads the file once a second and touches it. Before it writes anything else, it
 *   checks that it has read the file lately. If the file names another node, it stops without
 *   writing.
 * - A newcomer starts at once if there is no file, as after an orderly stop. It also starts at once
 *   if the file names the scope of its own lock, because then the lock has shown that the occupant
 *   is dead. It gives up if the system shows that the occupant lives. Otherwise the newcomer
 *   watches whether anyone touches the file. If so, it gives up. If not, it writes its own name
 *   into the file. Then it waits so long that an occupant that was only suspended must have read
 *   that name (Fischer's algorithm).
 *
 * So the second of two machines gives up, and a node whose machine lost the volume stops when the
 * volume is back. One case remains that no file can prevent: an occupant that is suspended for
 * longer than `settleMs` between reading the file and writing.
 */

import { randomBytes } from "node:crypto";
import { constants } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { setTimeout as delay } from "node:timers/promises";
import { type LocalDisk, nodeDisk, unlessMissing } from "@sealane/ledger/files";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";
import { every, systemClock, timeOfDayMs } from "../shared/clock.js";
import { Deferred } from "../shared/deferred.js";
import { NodeError } from "../shared/errors.js";
import { Problems } from "../shared/problems.js";
import { lockOnMachine, type MachineLock } from "./machine-lock.js";

const FILE = NODE_FILES.occupant;
/** A link is refused, because it may lead to any file that this process can write. */
const READ = constants.O_RDONLY | constants.O_NOFOLLOW;
/** Windows sets the times only of a file that is open for writing. */
const TOUCH = process.platform === "win32" ? constants.O_RDWR : READ;
const REPLACE = constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC | constants.O_NOFOLLOW;
const CREATE = constants.O_WRONLY | constants.O_CREAT | constants.O_EXCL;
/** Enough for a scope, a random number, the name of a machine and a mark, each on a line. */
const NAME_BYTES_MAX = 1_024;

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

/** The file `occupant` of a directory. */
interface OccupantFile {
  readonly disk: LocalDisk;
  readonly directory: string;
  readonly path: string;
}

export class Occupancy {
  readonly #lost = new Deferred<NodeError>();
  /** Resolves when another node has taken over the directory. This node must stop. */
  readonly lost = this.#lost.promise;
  readonly #file: OccupantFile;
  readonly #name: string;
  readonly #lock: MachineLock;
  readonly #freshMs: number;
  readonly #stopBeating: () => void;
  #seen = now();
  #looking: Promise<void> | undefined;
  #error: NodeError | undefined;

  private constructor(file: OccupantFile, name: string, lock: MachineLock, times: OccupancyTimes, problems: Problems) {
    this.#file = file;
    this.#name = name;
    this.#lock = lock;
    this.#freshMs = times.freshMs;
    // If the file system fails, the next beat tries again. A write that checks the file fails.
    const what = `show other machines that it runs in ${file.directory}`;
    this.#stopBeating = every(systemClock, times.beatMs, () => void problems.watch(what, this.#beat()));
  }

  /**
   * @param confined - The disk of a directory that an enemy writes. No other way leads there then.
   * @throws NodeError `data-dir-in-use`, or the error of the file system.
   */
  static async begin(
    directory: string,
    times = OCCUPANCY_TIMES,
    problems = new Problems(),
    confined?: LocalDisk,
  ): Promise<Occupancy> {
    const file = { disk: confined ?? nodeDisk, directory, path: join(directory, FILE) };
    const lock = await lockOnMachine(directory, confined);
    if (lock === "held") throw inUse(directory, "A node");
    try {
      const name = [lock.scope, randomBytes(16).toString("hex"), hostname(), lock.mark].join("\n");
      await moveIn(file, name, lock, times);
      await lock.removeOthers?.();
      return new Occupancy(file, name, lock, times, problems);
    } catch (cause) {
      await lock.release().catch(() => {}); // The first error says why.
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
    this.#stopBeating();
    await this.#looking?.catch(() => {});
    const { disk, path } = this.#file;
    try {
      const found = await look(this.#file).catch(() => undefined);
      if (found?.name === this.#name) await disk.remove(path).catch(unlessMissing);
    } finally {
      await this.#lock.release();
    }
  }

  async #beat(): Promise<void> {
    await this.check().catch((cause: unknown) => {
      if (cause !== this.#error) throw cause; // `lost` reports that one.
    });
  }

  async #look(): Promise<void> {
    const seen = now();
    const found = await look(this.#file, this.#name);
    if (found?.name !== this.#name) {
      this.#stopBeating();
      this.#error = taken(this.#file.directory, found?.name);
      this.#lost.resolve(this.#error);
      throw this.#error;
    }
    this.#seen = seen;
  }
}

async function moveIn(
  file: OccupantFile,
  name: string,
  lock: MachineLock,
  { watchMs, settleMs }: OccupancyTimes,
): Promise<void> {
  const { directory } = file;
  for (;;) {
    const before = await look(file);
    if (before === undefined) {
      if (await create(file, name)) return;
      continue; // Another machine was faster.
    }
    const [scope = "", , , mark = ""] = before.name.split("\n");
    if (lock.isAlive(scope, mark)) throw inUse(directory, "A node");
    const isDead = scope === lock.scope;
    if (!isDead) {
      const isTouched = (seen?: Seen) => seen?.name !== before.name || seen.touchedMs !== before.touchedMs;
      const after = await watch(file, watchMs, isTouched);
      if (after === undefined) continue; // The occupant has left.
      if (isTouched(after)) throw inUse(directory, nodeOn(after.name));
    }
    await write(file, name, REPLACE);
    if (isDead) return;
    const settled = await watch(file, settleMs, (seen) => seen?.name !== name);
    if (settled?.name === name) return;
    throw inUse(directory, nodeOn(settled?.name));
  }
}

/**
 * Looks at the file for `forMs`, or until `isOver` holds.
 * @returns what it saw last. Undefined if there is no file.
 */
async function watch(file: OccupantFile, forMs: number, isOver: (seen?: Seen) => boolean): Promise<Seen | undefined> {
  for (const endMs = performance.now() + forMs; ;) {
    // Since version 22, Node.js warns of a negative delay.
    await delay(Math.max(0, Math.min(LOOK_MS, endMs - performance.now())));
    const isLast = performance.now() >= endMs;
    const seen = await look(file);
    if (isLast || isOver(seen)) return seen;
  }
}

/**
 * Opens the file, because only then a network file system asks its server for the newest version.
 * @param own - The file is touched if it has this name.
 */
async function look({ disk, path }: OccupantFile, own?: string): Promise<Seen | undefined> {
  const handle = await disk.openHandle(path, own === undefined ? READ : TOUCH).catch(unlessMissing);
  if (handle === undefined) return undefined;
  try {
    // Only a newcomer needs the time.
    const touchedMs = own === undefined ? (await handle.stat()).mtimeMs : 0;
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(NAME_BYTES_MAX), 0, NAME_BYTES_MAX, 0);
    const name = buffer.toString("utf8", 0, bytesRead);
    if (name === own) await handle.utimes(timeOfDayMs() / 1_000, timeOfDayMs() / 1_000);
    return { touchedMs, name };
  } catch (error) {
    return unlessMissing(error); // A network file system can lose a file that is open.
  } finally {
    await handle.close();
  }
}

/** @returns false if the file exists. */
async function create(file: OccupantFile, name: string): Promise<boolean> {
  try {
    await write(file, name, CREATE);
    return true;
  } catch (cause) {
    if (errorCode(cause) === "EEXIST") return false;
    throw cause;
  }
}

async function write({ disk, path }: OccupantFile, name: string, flags: number): Promise<void> {
  const handle = await disk.openHandle(path, flags);
  try {
    await handle.writeFile(name);
  } finally {
    await handle.close();
  }
}

function now(): { readonly wall: number; readonly monotonic: number } {
  return { wall: timeOfDayMs(), monotonic: performance.now() };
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
