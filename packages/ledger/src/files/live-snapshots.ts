/**
 * Reads the snapshots of a directory, while a node makes new ones and removes the old ones
 * (docs/spec/ledger.md §1.7). A removed snapshot is nowhere else, so only an open file outlasts it.
 */
import { errorCode } from "@sealane/wire";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { isCommittedName, PREFIX, parseSnapshotName } from "../names.js";
import type { Disk, DiskFile } from "./disk.js";
import { fileAt } from "./ledger-file.js";

/** A node has two or three snapshots. Only a directory that no node prunes has more. */
const HELD_FILES_MAX = 16;
/** A listing is repeated only if the node has replaced all of its snapshots meanwhile. */
const LISTINGS_MAX = 100;

export function liveSnapshots(disk: Disk, directory: string): LedgerSource {
  async function withFiles<T>(heldMax: number, use: (files: readonly LedgerFile[]) => Promise<T>): Promise<T> {
    const held: DiskFile[] = [];

    /** @returns undefined if the node has removed or renamed the file. */
    async function describe(name: string): Promise<LedgerFile | undefined> {
      const path = `${directory}/${name}`;
      const opened = await disk.open(path, "read").catch(async (error: unknown) => {
        // A name that stays, but cannot be opened, is a link that leads nowhere.
        if (errorCode(error) !== "ENOENT" || (isCommittedName(name) && (await disk.list(directory)).includes(name)))
          throw error;
      });
      if (opened === undefined) return undefined;
      if (held.length >= heldMax || !isCommittedName(name)) {
        try {
          return fileAt(disk, path, name, await opened.size());
        } finally {
          await opened.close();
        }
      }
      held.push(opened);
      const file = fileAt(disk, path, name, await opened.size());
      // After `use`, the file is read by its name, as any listed file is.
      return { ...file, read: (...range) => (held.includes(opened) ? opened : file).read(...range) };
    }

    try {
      for (let listings = 1; ; listings++) {
        const names = (await disk.list(directory)).filter((name) => name.startsWith(PREFIX.snapshot));
        const files: LedgerFile[] = [];
        // The node removes the oldest one first.
        for (const name of names.sort((a, b) => seqnoOf(a) - seqnoOf(b))) {
          const file = await describe(name);
          if (file !== undefined) files.push(file);
        }
        const areAllGone = names.some(isCommittedName) && !files.some(({ name }) => isCommittedName(name));
        if (!areAllGone || listings === LISTINGS_MAX) return await use(files);
      }
    } finally {
      // Nothing was written, so a file that fails to close loses nothing.
      await Promise.allSettled(held.splice(0).map((file) => file.close()));
    }
  }

  return {
    files: () => withFiles(0, async (files) => files),
    hold: (use) => withFiles(HELD_FILES_MAX, use),
  };
}

function seqnoOf(name: string): number {
  return parseSnapshotName(name)?.seqno ?? 0;
}
