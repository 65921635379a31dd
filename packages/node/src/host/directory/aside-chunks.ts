/**
 * Takes chunks out of a ledger that continues without them (docs/spec/node.md §4.5). Readers skip
 * a name such as `ledger_1-22.committed.aside.ignored`, but repairs take entries from that file.
 */
import { join } from "node:path";
import { unlessMissing } from "@sealane/ledger/files";
import { asideName, type ChunkName, parseChunkNames } from "@sealane/ledger/names/internal";
import type { DataDir } from "./data-dir.js";

/**
 * The oldest chunk goes first. So after a crash the ledger still has no gap, and an earlier release
 * finds every acknowledged entry or refuses to start.
 * @returns those chunks, oldest first.
 */
export async function setChunksAside(
  dataDir: DataDir,
  isLeaving: (chunk: ChunkName) => boolean,
): Promise<readonly ChunkName[]> {
  const { disk, ledgerPath } = dataDir;
  const names = await dataDir.names("ledger");
  const leaving = parseChunkNames(names).filter(isLeaving);
  for (const { name } of leaving) {
    await dataDir.checkLately();
    await disk.rename(join(ledgerPath, name), join(ledgerPath, asideName(name, names))).catch(unlessMissing);
  }
  await disk.syncDirectory(ledgerPath);
  return leaving;
}
