/**
 * The empty file `damaged` in the directory of a node says that one of its files was found damaged.
 * A check can take hours to find that again, so the note stays until an operator removes it.
 */
import { type Disk, unless } from "./disk.js";

const NOTE = "damaged";

export async function isDamageNoted(disk: Disk, directory: string): Promise<boolean> {
  return (await disk.list(directory)).includes(NOTE);
}

/** Does nothing unless the directory belongs to a node. */
export async function noteDamage(disk: Disk, directory: string): Promise<void> {
  if (!(await disk.list(directory)).includes("node.json")) return;
  const file = await disk.open(`${directory}/${NOTE}`, "create").catch(unless("EEXIST", undefined));
  await file?.close();
  await disk.syncDirectory(directory);
}
