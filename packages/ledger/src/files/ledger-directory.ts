/**
 * Gives readers the files of a ledger or snapshot directory. It neither locks nor writes anything,
 * so a node may be using the directory.
 */
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { type Disk, withFile } from "./disk.js";
import { nodeDisk } from "./node-disk.js";

/**
 * @example
 * const result = await verifyLedger(ledgerDirectory("data/ledger"), { suite });
 */
export function ledgerDirectory(directory: string, disk: Disk = nodeDisk): LedgerSource {
  return filesNamed("ledger_", directory, disk);
}

/** The directory of snapshots beside a ledger. */
export function snapshotDirectory(directory: string, disk: Disk = nodeDisk): LedgerSource {
  return filesNamed("snapshot_", directory, disk);
}

function filesNamed(prefix: string, directory: string, disk: Disk): LedgerSource {
  return {
    async files() {
      const files: LedgerFile[] = [];
      for (const name of await disk.list(directory)) {
        if (name.startsWith(prefix)) files.push(await ledgerFile(disk, `${directory}/${name}`, name));
      }
      return files;
    },
  };
}

/** Describes one file. */
export async function ledgerFile(disk: Disk, path: string, name: string): Promise<LedgerFile> {
  return {
    name,
    size: await withFile(disk, path, (file) => file.size()),
    read: (offset, length, into) => withFile(disk, path, (file) => file.read(offset, length, into)),
    locate: async () => (await disk.locate?.(path))?.[0],
  };
}
