/** Keeps a follower's cursor in a file that survives a crash of the machine. */
import { access, constants, readFile } from "node:fs/promises";
import { dirname } from "node:path";
import { nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { DeliveryError } from "./target.js";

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

/** Its methods throw `DeliveryError` `bad-cursor` once another follower has saved to the file. */
export function cursorFile(path: string): StoppableStore {
  /** The text that this follower has last found, and the one that it has tried to save since. */
  let own: readonly (string | undefined)[] | undefined;

  // The other follower may post to another webhook. With its cursor, this one would skip messages.
  async function readOwn(): Promise<string | undefined> {
    const text = await readFile(path, "utf8").catch(unlessMissing);
    if (text === undefined || own === undefined || own.includes(text)) return text;
    const what = "another follower has changed the cursor file, so it no longer says what this webhook has got";
    const advice = 'Give each follower its own file, and "after" the last transaction that its webhook has';
    throw new DeliveryError("bad-cursor", `${what}. ${advice}`, { retryable: false });
  }

  return {
    async load() {
      // A file that cannot be written must fail before the first delivery, and not after it.
      await access(dirname(path), constants.W_OK);
      const text = await readOwn();
      own ??= [text];
      return text;
    },
    async save(cursor, signal) {
      own = [await readOwn(), cursor];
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
