/**
 * The empty file `damaged` in the directory of a node says that one of its files was found damaged.
 * A check can take hours to find that again, so the note stays until an operator removes it.
 */

import { NODE_FILES } from "../names.js";
import { type Disk, unless } from "./disk.js";

export async function isDamageNoted(disk: Disk, directory: string): Promise<boolean> {
  return (await disk.list(directory)).includes(NODE_FILES.damaged);
}

/** Does nothing unless the directory belongs to a node. */
export async function noteDamage(disk: Disk, directory: string): Promise<void> {
  if (!(await disk.list(directory)).includes(NODE_FILES.node)) return;
  const file = await disk.open(`${directory}/${NODE_FILES.damaged}`, "create").catch(unless("EEXIST", undefined));
  await file?.close();
  await disk.syncDirectory(directory);
}
