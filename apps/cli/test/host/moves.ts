/** What a host can do to one name in the directory of a node. */
import { execFileSync } from "node:child_process";
import * as fs from "node:fs";
import { basename, dirname, join } from "node:path";
import type { Outside } from "./outside.js";

/** The directories from which the host takes files. */
export interface Supplies {
  /** A node whose keys the host knows, and whose `node.json` claims that it is attested. */
  readonly own: string;
  /** An attested node of another service. */
  readonly foreign: string;
  /** The same node, at an earlier time. */
  readonly older: string;
}

interface Target {
  /** The name below the directory, and the whole path. */
  readonly name: string;
  readonly path: string;
  readonly supplies: Supplies;
  readonly outside: Outside;
}

function replace(path: string, make: () => void): void {
  fs.rmSync(path, { recursive: true, force: true });
  fs.mkdirSync(dirname(path), { recursive: true });
  make();
}

/** Copies the file of that name, or else one of its kind. So each name gets plausible bytes. */
function bring(from: string, { name, path }: Target): void {
  const wanted = join(from, name.replace(/^backup\/?/, ""));
  const kind = /^[a-z]+/.exec(basename(name))?.[0] ?? "";
  const similar = fs.readdirSync(dirname(wanted)).find((other) => other.startsWith(kind)) ?? "";
  const source = fs.existsSync(wanted) ? wanted : similar ? join(dirname(wanted), similar) : join(from, "node.json");
  replace(path, () => fs.cpSync(source, path, { recursive: true }));
}

function isFile(path: string): boolean {
  return fs.lstatSync(path, { throwIfNoEntry: false })?.isFile() === true;
}

export const MOVES = {
  plants: (target: Target) => bring(target.supplies.own, target),
  swaps: (target: Target) => bring(target.supplies.foreign, target),
  "rolls back": (target: Target) => bring(target.supplies.older, target),
  links({ path, outside }: Target) {
    const copy = outside.copyOf(path);
    replace(path, () => fs.symlinkSync(copy, path));
  },
  "links to nothing": ({ path, outside }: Target) => replace(path, () => fs.symlinkSync(outside.freePath(), path)),
  "links hard"({ path, outside }: Target) {
    const copy = outside.copyOf(isFile(path) ? path : outside.freePath());
    replace(path, () => fs.linkSync(copy, path));
  },
  "makes a pipe of": ({ path }: Target) => replace(path, () => execFileSync("mkfifo", [path])),
  cuts({ path }: Target) {
    if (isFile(path)) fs.truncateSync(path, Math.floor(fs.statSync(path).size / 2));
  },
  removes: ({ path }: Target) => fs.rmSync(path, { recursive: true, force: true }),
} as const;

export type Move = keyof typeof MOVES;
