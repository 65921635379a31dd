/** A directory as a store of files. It is made by the first write. */
import { rm } from "node:fs/promises";
import { dirname } from "node:path";
import { backupPlace, type FileStore } from "../backup/file-store.js";
import type { BackupPlace } from "../backup/place.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { type Disk, locate, unless, unlessMissing } from "./disk.js";
import { ledgerFile } from "./ledger-directory.js";
import { nodeDisk } from "./node-disk.js";
import { piecesOf, writeAtomically } from "./whole-file.js";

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
      const files: LedgerFile[] = [];
      for (const folder of new Set(prefixes.map((prefix) => prefix.replace(/[^/]*$/, "")))) {
        const names = await disk.list(`${directory}/${folder}`.replace(/\/$/, ""), true).catch(unless("ENOENT", []));
        for (const name of names.flatMap((each) => (each.includes("/") ? [] : `${folder}${each}`))) {
          if (isListed(name, prefixes)) files.push(await ledgerFile(disk, `${directory}/${name}`, name));
        }
      }
      return files;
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

/** Whether `FileStore.list` returns the file with this name. */
export function isListed(name: string, prefixes: readonly string[]): boolean {
  return prefixes.some((prefix) => name.startsWith(prefix) && !name.includes("/", prefix.length));
}
