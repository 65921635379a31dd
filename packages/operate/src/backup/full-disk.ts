/** Finds out whether a node can still store anything. It may not have noticed that yet. */

import { join } from "node:path";
import type { DataDir } from "@sealane/node/internal";
import { hex } from "@sealane/wire";
import { isNoRoom } from "@sealane/wire/internal";

/** @param mayWrite - Tries a file too, because only a write shows a quota. */
export async function isDiskFull(dataDir: DataDir, mayWrite: boolean): Promise<boolean> {
  const space = await dataDir.environment
    .meter(dataDir.path)()
    .catch(() => undefined);
  // Some network file systems give no sizes.
  if (space !== undefined && space.sizeBytes > 0 && space.freeBytes === 0) return true;
  if (!mayWrite) return lacksInodes(dataDir);
  try {
    await tryFile(dataDir);
    return false;
  } catch (error) {
    // A backup needs no right to write there.
    return isNoRoom(error) || lacksInodes(dataDir);
  }
}

/** A file system without a fixed number of inodes counts none. */
function lacksInodes({ path, environment }: DataDir): boolean {
  try {
    const { files = 0, ffree } = environment.blockingDisk.statfsSync(path);
    return files > 0 && ffree === 0;
  } catch {
    return false;
  }
}

async function tryFile({ path: directory, environment: { disk, suite } }: DataDir): Promise<void> {
  const path = join(directory, `room.${hex(suite.randomBytes(16))}.tmp`);
  const file = await disk.open(path, "create");
  try {
    // An open file needs no name, so a run that is killed now leaves nothing.
    await disk.remove(path);
    await file.write([new Uint8Array(1)], 0);
  } finally {
    await file.close();
  }
}
