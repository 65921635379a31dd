/**
 * Shows through `/proc` whether the holder of a directory lives, on Linux. The holder keeps the
 * directory open, and its mark names that file descriptor. So the mark ends when its process or
 * worker thread does, also if the process id is used again. It stays while they are suspended.
 *
 *     3fa2c1d0.4711-981234-21     scope . process id - start time - descriptor
 *
 * The scope is a digest of the kernel, the namespaces and the directory. A mark of another scope
 * says nothing, because its numbers have another meaning there.
 */
import { createHash } from "node:crypto";
import { readFileSync, readlinkSync, statSync } from "node:fs";
import { type FileHandle, open, readdir, unlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { unlessMissing } from "@sealane/ledger/files";
import { errorCode } from "@sealane/wire";
import { type Found, removeOthers } from "./directory-lock.js";

const MARK = /^([0-9a-f]{8})\.([1-9][0-9]{0,9})-([0-9]{1,20})-([0-9]{1,10})$/;
const PREFIX = "lock.";
/** A process whose name has no priority removes it within these pauses, unless it has the lock. */
const DECISION_PAUSES_MS = [5, 20, 100];

export class ProcessMark {
  readonly text: string;
  readonly scope: string;
  readonly #handle: FileHandle;
  /** The device and the inode of the directory. */
  readonly #place: string;

  private constructor(handle: FileHandle, boot: string) {
    const status = statusOf("self");
    // A `/proc` of another namespace would show other processes under these ids.
    if (status.pid !== process.pid) throw new Error("/proc belongs to another namespace");
    this.#handle = handle;
    this.#place = placeOf(`/proc/self/fd/${handle.fd}`);
    const scope = [boot, namespace("pid"), namespace("time"), this.#place].join();
    this.scope = createHash("sha256").update(scope).digest("hex").slice(0, 8);
    this.text = `${this.scope}.${status.pid}-${status.start}-${handle.fd}`;
  }

  /** @returns undefined where `/proc` is missing or hidden. */
  static async open(directory: string, boot: string): Promise<ProcessMark | undefined> {
    const handle = await open(directory, "r");
    try {
      return new ProcessMark(handle, boot);
    } catch {
      await handle.close();
      return undefined;
    }
  }

  close(): Promise<void> {
    return this.#handle.close();
  }

  /** @returns false for the own mark, and for one of another scope. */
  isOtherAlive(mark: string): boolean {
    const [, scope, pid = "", start, descriptor] = MARK.exec(mark) ?? [];
    if (scope !== this.scope || mark === this.text) return false;
    try {
      const status = statusOf(pid);
      if (status.start !== start) return false;
      // The other threads of a killed process may still be in a write.
      if (status.hasEnded) return status.threads > 1;
      return placeOf(`/proc/${pid}/fd/${descriptor}`) === this.#place;
    } catch (error) {
      return /^(ENOENT|ESRCH)$/.test(errorCode(error) ?? "") ? isOfOtherUser(Number(pid)) : true;
    }
  }

  /**
   * Like `lockWithSocket`, with an empty file in the place of each socket. Each process makes its
   * file and then looks for others, so of two processes at least one sees the other.
   */
  async lock(directory: string): Promise<Found> {
    const own = PREFIX + this.text;
    const release = () => unlink(join(directory, own)).catch(unlessMissing);
    await writeFile(join(directory, own), "");
    let hasWon = false;
    try {
      for (const pauseMs of [0, ...DECISION_PAUSES_MS]) {
        if (pauseMs > 0) await delay(pauseMs);
        const names = await readdir(directory);
        const others = names.filter((name) => name.startsWith(PREFIX) && this.isOtherAlive(name.slice(PREFIX.length)));
        // An earlier holder may have removed our file, see `removeOthers`.
        if (!names.includes(own) || others.some((name) => name < own)) break;
        hasWon = others.length === 0;
        if (hasWon) break;
      }
    } finally {
      if (!hasWon) await release();
    }
    return hasWon ? { release, removeOthers: () => removeOthers(directory, own) } : "held";
  }
}

/** proc_pid_stat(5). The second field is a name in parentheses, which may have any characters. */
function statusOf(pid: string) {
  const text = readFileSync(`/proc/${pid}/stat`, "latin1");
  const fields = text.slice(text.lastIndexOf(")") + 2).split(" ");
  const hasEnded = fields[0] === "Z" || fields[0] === "X";
  return { pid: Number.parseInt(text, 10), hasEnded, threads: Number(fields[17]), start: fields[19] };
}

function placeOf(path: string): string {
  const { dev, ino } = statSync(path, { bigint: true });
  return `${dev}:${ino}`;
}

function namespace(type: "pid" | "time"): string {
  try {
    return readlinkSync(`/proc/self/ns/${type}`);
  } catch (error) {
    if (type === "time") return ""; // Linux has it since 5.6.
    throw error;
  }
}

/** With the option `hidepid`, `/proc` does not show the processes of other users. */
function isOfOtherUser(pid: number): boolean {
  try {
    process.kill(pid, 0); // This sends nothing.
    return false;
  } catch (error) {
    return errorCode(error) === "EPERM";
  }
}
