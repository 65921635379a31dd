/**
 * Small files in which the programs of a folder tell each other what is done. A note only saves
 * work. So none is synced, and one that is missing or damaged counts as absent.
 */
import { createHash } from "node:crypto";
import { mkdir, readFile, rename, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { handOver } from "@sealane/ledger/files/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";

const VERSION = 1;

export function notePath(folder: string, ...names: readonly string[]): string {
  return join(folder, NODE_FILES.backingUp, ...names);
}

export async function readNote<T>(path: string): Promise<T | undefined> {
  const [digest, json = ""] = (await readFile(path, "utf8").catch(() => "")).split("\n");
  // The digest shows that `writeNote` has written this, so the note has its type.
  return digest === digestOf(json) ? (JSON.parse(json) as T) : undefined;
}

/** @param mode - For a note with a secret. */
export async function writeNote(path: string, note: object, mode?: number): Promise<void> {
  const json = JSON.stringify(note);
  await makeNoteFolder(dirname(path));
  await writeFile(`${path}.new`, `${digestOf(json)}\n${json}\n`, { mode });
  if (mode !== undefined) await handOver(`${path}.new`);
  await rename(`${path}.new`, path).catch((error: unknown) => {
    if (errorCode(error) !== "ENOENT") throw error; // Another process has written the same note.
  });
}

/** It never makes the ledger's own folder, which somebody may have removed. */
export async function makeNoteFolder(path: string): Promise<void> {
  for (const each of path.endsWith(NODE_FILES.backingUp) ? [path] : [dirname(path), path]) {
    await mkdir(each).then(
      () => handOver(each),
      (error: unknown) => (errorCode(error) === "EEXIST" ? undefined : Promise.reject(error)),
    );
  }
}

function digestOf(json: string): string {
  return `${VERSION} ${createHash("sha256").update(json).digest("hex")}`;
}
