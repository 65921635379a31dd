/** A directory as a place for backups. */
import { type BackupPlace, LEDGER_FOLDER, SNAPSHOTS_FOLDER } from "../backup/place.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { type Disk, unless } from "./disk.js";
import { ledgerFile } from "./ledger-directory.js";
import { nodeDisk } from "./node-disk.js";
import { piecesOf, writeAtomically } from "./whole-file.js";

/**
 * The beginnings of the names that count, by folder. Chunks and snapshots at the top show that the
 * directory serves as something else.
 */
const WANTED = {
  "": ["checkpoint_", "ledger_", "snapshot_"],
  [LEDGER_FOLDER]: ["ledger_", "tail_"],
  [SNAPSHOTS_FOLDER]: ["snapshot_"],
};

/** The form of all names in a backup. Another one could lead out of the directory. */
const NAME = /^(ledger\/|snapshots\/)?[a-z]+_[0-9a-z._-]+$/;

/**
 * @param directory - Made by the first write. The directory of a node has the same folders.
 * @example
 * await backUp(source, backupDirectory("/mnt/backup"), { suite, serviceCertificate });
 */
export function backupDirectory(directory: string, disk: Disk = nodeDisk): BackupPlace {
  return {
    async files() {
      const files: LedgerFile[] = [];
      for (const [folder, beginnings] of Object.entries(WANTED)) {
        const names = await disk.list(`${directory}/${folder}`.replace(/\/$/, "")).catch(unless("ENOENT", []));
        for (const name of names) {
          if (!beginnings.some((beginning) => name.startsWith(beginning))) continue;
          files.push(await ledgerFile(disk, `${directory}/${folder}${name}`, `${folder}${name}`));
        }
      }
      return files;
    },
    async write({ name, size, read }) {
      if (!NAME.test(name)) throw new LedgerError("bad-file-name", `a backup has no file with the name ${name}`);
      const slash = name.lastIndexOf("/");
      const folder = slash < 0 ? directory : `${directory}/${name.slice(0, slash)}`;
      await disk.makeDirectory(folder);
      await writeAtomically(`${directory}/${name}`, piecesOf({ name, size, read }), { disk, isShared: true });
    },
    async remove(name) {
      await disk.remove(`${directory}/${name}`).catch(unless("ENOENT", undefined));
    },
  };
}
