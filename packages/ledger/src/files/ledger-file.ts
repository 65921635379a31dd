/** One file on a disk, for readers. */
import type { LedgerFile } from "../chunks/ledger-source.js";
import { type Disk, withFile } from "./disk.js";

/** Describes one file. Each read opens it by its path. */
export async function ledgerFile(disk: Disk, path: string, name: string): Promise<LedgerFile> {
  return fileAt(disk, path, name, await withFile(disk, path, (file) => file.size()));
}

/** Describes a file whose size is known. */
export function fileAt(disk: Disk, path: string, name: string, size: number): LedgerFile {
  return {
    name,
    size,
    read: (offset, length, into) => withFile(disk, path, (file) => file.read(offset, length, into)),
    locate: async () => (await disk.locate?.(path))?.[0],
  };
}
