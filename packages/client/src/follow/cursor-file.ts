/** Keeps a follower's cursor in a file that survives a crash of the machine. */
import { access, constants, open, readFile, rename } from "node:fs/promises";
import { dirname } from "node:path";

/** Keeps one text of a few kilobytes. An error of these methods ends the follower. */
export interface CursorStore {
  /** @returns undefined or null if nothing was saved yet. */
  load(): Promise<string | null | undefined>;
  /** Must replace the whole text or nothing. */
  save(cursor: string): Promise<unknown>;
}

export function cursorFile(path: string): CursorStore {
  const draft = `${path}.new`;
  return {
    async load() {
      // A file that cannot be written must fail before the first delivery, and not after it.
      await access(dirname(path), constants.W_OK);
      return readFile(path, "utf8").catch((error: unknown) => {
        if (Object(error).code === "ENOENT") return undefined;
        throw error;
      });
    },
    async save(cursor) {
      await synced(draft, "w", cursor);
      await rename(draft, path);
      if (process.platform !== "win32") await synced(dirname(path), "r");
    },
  };
}

async function synced(path: string, flags: string, text?: string): Promise<void> {
  const file = await open(path, flags);
  try {
    if (text !== undefined) await file.writeFile(text);
    await file.sync();
  } finally {
    await file.close();
  }
}
