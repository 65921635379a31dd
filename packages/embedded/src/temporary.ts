/** The folders of temporary ledgers. Each goes at `close`, or else at the end of the process. */
import { rmSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

const folders = new Set<string>();

export async function makeTemporary(): Promise<string> {
  const folder = resolve(await mkdtemp(join(tmpdir(), "sealane-temporary-")));
  if (folders.size === 0) process.on("exit", removeAll);
  folders.add(folder);
  return folder;
}

export async function removeTemporary(folder: string): Promise<void> {
  await rm(folder, { recursive: true, force: true, maxRetries: 3 });
  folders.delete(folder);
  if (folders.size === 0) process.off("exit", removeAll);
}

function removeAll(): void {
  for (const folder of folders) {
    try {
      rmSync(folder, { recursive: true, force: true });
    } catch {
      // Windows keeps a file that is still open. The system cleans its temporary folder later.
    }
  }
}
