/**
 * `archives.json` in the directory of a node says where its old chunks were moved. So the node, a
 * backup and every reader of that directory still find them.
 *
 *     { "version": 1, "last": 2040, "folders": ["/mnt/archive"] }
 */
import { join, resolve } from "node:path";
import { fieldsOf, fromUtf8 } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { NODE_FILES } from "../names.js";
import { type Disk, unlessMissing } from "./disk.js";
import { ledgerFile } from "./ledger-file.js";
import { nodeDisk } from "./node-disk.js";
import { handOver } from "./owner.js";
import { writeAtomically } from "./whole-file.js";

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
  const path = join(directory, "..", NODE_FILES.archives);
  const file = await ledgerFile(disk, path, NODE_FILES.archives).catch(unlessMissing);
  if (file === undefined) return { last: 0, folders: [] };
  // The file may be replaced meanwhile, so its size says nothing.
  const { version, last, folders } = fieldsOf(parsed(await file.read(0, NOTE_BYTES_MAX)));
  const isList = Array.isArray(folders) && folders.every((folder) => typeof folder === "string");
  if (version === 1 && typeof last === "number" && isList) return { last, folders };
  throw new LedgerError("corrupt", `${path} is damaged. Fix it, or remove it and start the node with --archive`);
}

/** Does nothing unless the ledger belongs to a node. */
export async function noteArchive(disk: Disk, directory: string, folder: string, last: number): Promise<void> {
  const above = join(directory, "..");
  if (!(await disk.list(above).catch((): string[] => [])).includes(NODE_FILES.node)) return;
  const before = await readArchiveNote(directory, disk);
  const target = resolve(folder);
  const folders = [...before.folders.filter((other) => other !== target), target];
  const note = { version: 1, last: Math.max(last, before.last), folders };
  await writeAtomically(join(above, NODE_FILES.archives), `${JSON.stringify(note, undefined, 2)}\n`, { disk });
  if (disk === nodeDisk) await handOver(join(above, NODE_FILES.archives));
}

function parsed(bytes: Uint8Array): unknown {
  try {
    return JSON.parse(fromUtf8(bytes));
  } catch {
    return undefined; // The caller says which file is damaged.
  }
}
