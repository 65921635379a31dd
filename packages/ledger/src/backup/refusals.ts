/** The checks that a node and a place must pass before a backup writes anything. */
import type { LedgerFile } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { chunkNamed, isNumbered, LEDGER_FOLDER, SNAPSHOTS_FOLDER } from "../names.js";
import type { FixedPart } from "./committed-part.js";
import type { Stretch } from "./place.js";
import { hasEntriesOf, sharedFile } from "./same-entries.js";

/** A ledger that has lost its end looks whole. Only the commit that its node has noted shows it. */
export function checkReaches(last: number, noted: number, lastFile: string | undefined): void {
  if (last >= noted) return;
  const what = `the node has noted the commit of entry ${noted}, but its files only reach entry ${last}`;
  const end = lastFile === undefined ? "" : ` The last of them is ${lastFile}.`;
  throw new LedgerError("gap", `${what}.${end} The ledger has lost entries, so back up another node`);
}

/**
 * Refuses the directory of a node, of its ledger or of an archive, by what is in it. So it does not
 * matter through which link the place was named.
 */
export function checkIsBackup(files: readonly LedgerFile[], hasCheckpoint: boolean): void {
  const other = files.find(({ name }) => {
    const short = name.slice(name.lastIndexOf("/") + 1);
    if (hasCheckpoint) return name.startsWith(LEDGER_FOLDER) && chunkNamed(short)?.committed === false;
    return isNumbered(short, "chunk", "snapshot");
  });
  if (other === undefined) return;
  throw new LedgerError("corrupt", `the place has ${other.name}, which no backup wrote. Choose an empty place`);
}

/**
 * No checkpoint covers a tail, and a longer file replaces it. So the bytes must show that the node
 * has the same entries, and not others that it wrote after a restore.
 */
export async function checkSameHistory(
  tail: Stretch,
  files: readonly LedgerFile[],
  parts: readonly FixedPart[],
): Promise<void> {
  const there = files.find(({ name }) => name === tail.name);
  const own = parts.find(({ first, last }) => first <= tail.first && tail.first <= last);
  if (there === undefined || own === undefined) return;
  // All nodes begin their chunks with the same entries.
  const [whole, part] = own.last >= tail.last ? [own.file, there] : [there, own.file];
  if (own.first === tail.first && (await hasEntriesOf(whole, part))) return;
  throw new LedgerError(
    "other-service",
    `${tail.name} in the backup has other entries than this node. Keep that backup, and choose a new place`,
  );
}

/** A run does not read the chunks that it has copied before. But their sizes cost nothing. */
export function differingChunks(files: readonly LedgerFile[], chunks: readonly FixedPart[]): LedgerError[] {
  const sizes = new Map(files.map(({ name, size }) => [name, size]));
  const other = chunks.find(({ file }) => (sizes.get(`${LEDGER_FOLDER}${file.name}`) ?? file.size) !== file.size);
  if (other === undefined) return [];
  const what = `${LEDGER_FOLDER}${other.file.name} has another size there than on the node`;
  const advice =
    "`sealane ledger verify` says which one is damaged. Remove it from the backup, or back up another node";
  return [new LedgerError("corrupt", `${what}. ${advice}`)];
}

/** A run may remove snapshots from the place, so none of them may be the node's own. */
export async function checkSharesNothing(
  files: readonly LedgerFile[],
  snapshots: readonly LedgerFile[],
): Promise<void> {
  const kept = files.filter(({ name }) => name.startsWith(SNAPSHOTS_FOLDER));
  const shared = await sharedFile(kept, snapshots);
  if (shared === undefined) return;
  throw new LedgerError("corrupt", `${shared.name} is the node's own file, through a link. Choose an empty place`);
}
