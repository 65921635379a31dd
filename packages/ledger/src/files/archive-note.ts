/**
 * `archives.json` in the directory of a node says where its old chunks were moved. So the node, a
 * backup and every reader of that directory still find them.
 *
 *     { "version": 1, "last": 2040, "folders": ["/mnt/archive"] }
 */
import { join, resolve } from "node:path";
import { fieldsOf, fromUtf8 } from "@sealane/wire";
import { orderChunks } from "../chunks/chunk-walk.js";
import { type FinishedChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { type Disk, unlessMissing } from "./disk.js";
import { ledgerDirectory, ledgerFile } from "./ledger-directory.js";
import { nodeDisk } from "./node-disk.js";
import { writeAtomically } from "./whole-file.js";

const NOTE = "archives.json";
const NOTE_BYTES_MAX = 64 * 1024;

export interface ArchiveNote {
  /** The entries up to this one were moved on purpose, so the node does not fetch them back. */
  readonly last: number;
  /** The one that was used last comes last. */
  readonly folders: readonly string[];
}

/**
 * @param directory - The directory of the ledger. The note lies beside it.
 * @throws {LedgerError} `corrupt`, and the errors of the disk.
 */
export async function readArchiveNote(directory: string, disk: Disk = nodeDisk): Promise<ArchiveNote> {
  const path = join(directory, "..", NOTE);
  const file = await ledgerFile(disk, path, NOTE).catch(unlessMissing);
  if (file === undefined) return { last: 0, folders: [] };
  // The file may be replaced meanwhile, so its size says nothing.
  const { version, last, folders } = fieldsOf(parsed(await file.read(0, NOTE_BYTES_MAX)));
  const isList = Array.isArray(folders) && folders.every((folder) => typeof folder === "string");
  if (version === 1 && typeof last === "number" && isList) return { last, folders };
  throw new LedgerError("corrupt", `${path} is damaged. Mend it, or remove it and start the node with --archive`);
}

/** Does nothing unless the ledger belongs to a node. */
export async function noteArchive(disk: Disk, directory: string, folder: string, last: number): Promise<void> {
  const above = join(directory, "..");
  if (!(await disk.list(above).catch((): string[] => [])).includes("node.json")) return;
  const before = await readArchiveNote(directory, disk);
  const target = resolve(folder);
  const folders = [...before.folders.filter((other) => other !== target), target];
  const note = { version: 1, last: Math.max(last, before.last), folders };
  await writeAtomically(join(above, NOTE), `${JSON.stringify(note, undefined, 2)}\n`, { disk });
}

/**
 * The files of a ledger directory, and the chunks that were archived from it. Those count as far
 * back as none is missing.
 * @example
 * const result = await verifyLedger(ledgerWithArchives("data/ledger"), { suite });
 */
export function ledgerWithArchives(directory: string, disk: Disk = nodeDisk): LedgerSource {
  return {
    async files() {
      const own = await ledgerDirectory(directory, disk).files();
      const { folders } = await readArchiveNote(directory, disk);
      const byLast = await archivedChunks(folders, disk);
      const earlier: LedgerFile[] = [];
      let chunk = byLast.size === 0 ? undefined : byLast.get((orderChunks(own)[0]?.first ?? 0) - 1);
      for (; chunk !== undefined; chunk = byLast.get(chunk.first - 1)) earlier.push(chunk.file);
      return [...earlier.reverse(), ...own];
    },
  };
}

/**
 * Looks for archived entries that `ledgerWithArchives` cannot reach.
 * @param first - The first entry that it has found.
 * @returns undefined if the note names no folder. `isGap` means that earlier chunks are there.
 */
export async function missingFromArchives(
  directory: string,
  first: number,
): Promise<{ readonly from: number; readonly isGap: boolean; readonly folders: readonly string[] } | undefined> {
  const { folders } = await readArchiveNote(directory);
  if (first === 1 || folders.length === 0) return undefined;
  const earlier = [...(await archivedChunks(folders, nodeDisk)).keys()].filter((last) => last < first);
  return { from: earlier.reduce((a, b) => Math.max(a, b), 0) + 1, isGap: earlier.length > 0, folders };
}

/** @returns the chunks by their last entries. */
async function archivedChunks(folders: readonly string[], disk: Disk): Promise<Map<number, FinishedChunk>> {
  const byLast = new Map<number, FinishedChunk>();
  for (const folder of folders) {
    for (const file of (await ledgerDirectory(folder, disk).files().catch(unlessMissing)) ?? []) {
      const chunk = finishedChunk(file);
      if (chunk !== undefined) byLast.set(chunk.last, chunk);
    }
  }
  return byLast;
}

function parsed(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(fromUtf8(bytes));
  } catch {
    return undefined; // The caller says which file is damaged.
  }
}
