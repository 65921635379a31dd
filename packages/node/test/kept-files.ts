/** Lets a test change a file of a node together with its copy. */
import { createHash } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";

const textOf = (value: unknown): string => `${JSON.stringify(value, undefined, 2)}\n`;

/** The path, and that of its copy if it has one. */
export function withCopy(path: string): string[] {
  const copy = join(dirname(path), basename(path).replace(".", ".copy."));
  return copy !== path && existsSync(copy) ? [path, copy] : [path];
}

export function removeWithCopy(path: string): void {
  for (const each of withCopy(path)) rmSync(each);
}

/** Gives fields other values, with valid checksums. */
export function changeFields(path: string, fields: object): void {
  for (const each of withCopy(path)) {
    const { sha256, ...before } = JSON.parse(readFileSync(each, "utf8"));
    const value = { ...before, ...fields };
    const checksum = sha256 && { sha256: createHash("sha256").update(textOf(value)).digest("hex") };
    writeFileSync(each, textOf({ ...value, ...checksum }));
  }
}
