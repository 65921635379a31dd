/** Keeps a follower's cursor in a file that survives a crash of the machine. */
import { access, constants, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";

/** Keeps one text of a few kilobytes. An error of these methods ends the follower. */
export interface CursorStore {
  /** @returns undefined or null if nothing was saved yet. */
  load(): Promise<string | null | undefined>;
  /** Must replace the whole text or nothing. No other call comes until it has ended. */
  save(cursor: string): Promise<unknown>;
}

/** Like `CursorStore`, but `save` hears when the follower has given it up. */
export interface StoppableStore extends Pick<CursorStore, "load"> {
  save(cursor: string, signal: AbortSignal): Promise<unknown>;
}

export function cursorFile(path: string): StoppableStore {
  return {
    async load() {
      // A file that cannot be written must fail before the first delivery, and not after it.
      await access(dirname(path), constants.W_OK);
      return readFile(path, "utf8").catch(unlessMissing);
    },
    save(cursor, signal) {
      // After the signal, the file and its draft may belong to the next follower.
      async function rename(draft: string): Promise<void> {
        signal.throwIfAborted();
        await nodeDisk.rename(draft, path);
      }
      async function remove(draft: string): Promise<void> {
        if (!signal.aborted) await nodeDisk.remove(draft);
      }
      return writeAtomically(path, cursor, { disk: { ...nodeDisk, rename, remove } });
    },
  };
}
