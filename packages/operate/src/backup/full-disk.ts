/** Finds out whether a node can still store anything. It may not have noticed that yet. */
import { randomUUID } from "node:crypto";
import { open, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import { diskMeter } from "@sealane/node";
import { errorCode } from "@sealane/wire";

const NO_ROOM = ["ENOSPC", "EDQUOT"];

/** @param mayWrite - Tries a file too, because only a write shows a quota. */
export async function isDiskFull(dataDir: string, mayWrite: boolean): Promise<boolean> {
  const space = await diskMeter(dataDir)().catch(() => undefined);
  // Some network file systems give no sizes.
  if (space !== undefined && space.sizeBytes > 0 && space.freeBytes === 0) return true;
  if (!mayWrite) return lacksInodes(dataDir);
  try {
    await tryFile(join(dataDir, `room.${randomUUID()}.tmp`));
    return false;
  } catch (error) {
    // A backup needs no right to write there.
    return NO_ROOM.includes(errorCode(error) ?? "") || lacksInodes(dataDir);
  }
}

/** A file system without a fixed number of inodes counts none. */
function lacksInodes(path: string): Promise<boolean> {
  return statfs(path).then(
    ({ files, ffree }) => files > 0 && ffree === 0,
    () => false,
  );
}

async function tryFile(path: string): Promise<void> {
  const file = await open(path, "wx");
  try {
    // An open file needs no name, so a run that is killed now leaves nothing.
    await rm(path);
    await file.writeFile("\n");
  } finally {
    await file.close();
  }
}
