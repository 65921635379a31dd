/** A directory as a store of files. It is made by the first write. */
import { rm } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { errorCode } from "@sealane/wire";
import { backupPlace, type FileStore } from "../backup/file-store.js";
import type { BackupPlace } from "../backup/place.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { isCommittedName } from "../names.js";
import { type Disk, locate, unless, unlessMissing } from "./disk.js";
import { ledgerFile } from "./ledger-file.js";
import { nodeDisk } from "./node-disk.js";
import { piecesOf } from "./replace-file.js";
import { writeAtomically } from "./whole-file.js";

const LISTINGS_MAX = 10;

/** @param disk - `removeFolder` always uses the local disk. */
export function directoryStore(directory: string, disk: Disk = nodeDisk): FileStore {
  return {
    ...filesOn(disk, directory),
    location: directory,
    async read(name, bytesMax) {
      const file = await ledgerFile(disk, `${directory}/${name}`, name).catch(unlessMissing);
      return file?.read(0, bytesMax).catch(unlessMissing);
    },
    removeFolder: (name) => rm(`${directory}/${name}`, { recursive: true, force: true }),
    locate: () => locate(disk, directory),
  };
}

/**
 * A directory as a place for backups.
 * @example
 * await backUp(source, backupDirectory("/mnt/backup"), { suite, serviceCertificate });
 */
export function backupDirectory(directory: string, disk: Disk = nodeDisk): BackupPlace {
  return backupPlace(filesOn(disk, directory));
}

function filesOn(disk: Disk, directory: string): Pick<FileStore, "list" | "write" | "remove"> {
  return {
    async list(prefixes) {
      // A writer removes a file after it has written the one that replaces it. This listing may
      // lack both.
      for (let listings = 1; ; listings++) {
        try {
          return await listOnce(disk, directory, prefixes);
        } catch (error) {
          if (errorCode(error) !== "ENOENT" || listings === LISTINGS_MAX) throw error;
        }
      }
    },
    async write(name, content) {
      const path = `${directory}/${name}`;
      await disk.makeDirectory(dirname(path));
      const isShared = !(content instanceof Uint8Array);
      await writeAtomically(path, isShared ? piecesOf(content) : content, { disk, isShared });
    },
    remove: (name) => disk.remove(`${directory}/${name}`).catch(unlessMissing),
  };
}

async function listOnce(disk: Disk, directory: string, prefixes: readonly string[]): Promise<LedgerFile[]> {
  const files: LedgerFile[] = [];
  for (const folder of new Set(prefixes.map((prefix) => prefix.replace(/[^/]*$/, "")))) {
    const found = await disk.list(`${directory}/${folder}`.replace(/\/$/, ""), true).catch(unless("ENOENT", []));
    const names = found.flatMap((each) => (each.includes("/") ? [] : `${folder}${each}`));
    // Opening thousands of files takes long, so those that may go soon are opened first.
    for (const name of names.sort(
      (a, b) => Number(isCommittedName(basename(a))) - Number(isCommittedName(basename(b))),
    ))
      if (isListed(name, prefixes)) files.push(await ledgerFile(disk, `${directory}/${name}`, name));
  }
  return files;
}

/** Whether `FileStore.list` returns the file with this name. */
export function isListed(name: string, prefixes: readonly string[]): boolean {
  return prefixes.some((prefix) => name.startsWith(prefix) && !name.includes("/", prefix.length));
}
