/** Keeps a follower's cursor in a file that survives a crash of the machine. */
import { access, constants, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { unlessMissing, writeAtomically } from "@sealane/ledger/files";

/** Keeps one text of a few kilobytes. An error of these methods ends the follower. */
export interface CursorStore {
  /** @returns undefined or null if nothing was saved yet. */
  load(): Promise<string | null | undefined>;
  /** Must replace the whole text or nothing. */
  save(cursor: string): Promise<unknown>;
}

export function cursorFile(path: string): CursorStore {
  return {
    async load() {
      // A file that cannot be written must fail before the first delivery, and not after it.
      await access(dirname(path), constants.W_OK);
      return readFile(path, "utf8").catch(unlessMissing);
    },
    save: (cursor) => writeAtomically(path, cursor),
  };
}
