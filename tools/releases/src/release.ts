/** Where the records of the releases are, and what a break of a release is. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { fileURLToPath } from "node:url";
import type { Checkout } from "./checkout.js";

/** Something that a release offers and today's code does not. */
export interface Break {
  /** For example `@sealane/kv Store.install(at)` or `flag sealane append --in-flight`. */
  readonly place: string;
  readonly what: string;
}

/** The only reasons for which a break is allowed. */
export const KINDS = ["security", "contradiction", "internal"] as const;

/** The places of allowed breaks, by kind. Each one covers exactly that place, in one release. */
export type Exceptions = Partial<Record<(typeof KINDS)[number], readonly string[]>>;

const FOLDER = fileURLToPath(new URL("../testdata", import.meta.url));
export const REPOSITORY = path.resolve(FOLDER, "../../..");

/** Today's code. A test that runs these sources loads the other packages' sources too. */
export const TODAY: Checkout = { root: REPOSITORY, modules: import.meta.url.endsWith(".ts") ? "src" : "dist" };

/** The versions whose record has this file or folder, the oldest first. */
export function versionsWith(file: string): readonly string[] {
  return readdirSync(FOLDER)
    .filter((name) => /^\d+\.\d+\.\d+$/.test(name) && existsSync(recordPath(name, file)))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
}

/** The path of a file in the record of a release. */
export function recordPath(version: string, name: string): string {
  return path.join(FOLDER, version, name);
}

export function readExceptions(version: string): Exceptions {
  const file = recordPath(version, "exceptions.json");
  return existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {};
}
