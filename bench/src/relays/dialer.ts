/** Asks Linux which process has opened a connection on loopback. */
import { readdirSync, readFileSync, readlinkSync } from "node:fs";

/** proc(5): the columns of `/proc/net/tcp`. */
const [LOCAL, REMOTE, INODE] = [1, 2, 9];

/** @returns the index in `pids` of the process that has connected the port `from` to `to`. */
export function dialerOf(from: number, to: number, pids: readonly number[]): number | undefined {
  const portOf = (address = ""): number => Number.parseInt(address.split(":")[1] ?? "", 16);
  const row = readFileSync("/proc/net/tcp", "utf8")
    .split("\n")
    .map((line) => line.trim().split(/\s+/))
    .find((columns) => portOf(columns[LOCAL]) === from && portOf(columns[REMOTE]) === to);
  const index = pids.findIndex((pid) => filesOf(pid).includes(`socket:[${row?.[INODE]}]`));
  return index < 0 ? undefined : index;
}

function filesOf(pid: number): readonly string[] {
  const names = unlessGone(() => readdirSync(`/proc/${pid}/fd`)) ?? [];
  return names.flatMap((name) => unlessGone(() => readlinkSync(`/proc/${pid}/fd/${name}`)) ?? []);
}

/** A process ends, and closes its files, at any time. */
function unlessGone<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}
