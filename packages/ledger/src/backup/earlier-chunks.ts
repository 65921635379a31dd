/** Extends a backup backwards, when its node has fetched the entries before the backup's first. */
import type { CryptoSuite } from "@sealane/crypto";
import { entriesFrom } from "../chunks/chunk-walk.js";
import { type Leaf, leafBefore } from "../chunks/earlier-chunk.js";
import { checkEarlierChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import type { FixedPart } from "./committed-part.js";
import { type BackupPlace, backupContents, currentTail, LEDGER_FOLDER, type PlaceNames, renamed } from "./place.js";

/**
 * Copies the newest chunk first, so that the backup never has a gap.
 * @param chunks - The node's, oldest first.
 * @returns the files that were written.
 * @throws {LedgerError} that names a chunk which does not lead to the backup's first entry.
 */
export async function copyEarlierChunks(
  suite: CryptoSuite,
  chunks: readonly FixedPart[],
  place: BackupPlace,
  names: PlaceNames,
): Promise<LedgerFile[]> {
  const start = (names.chunks[0] ?? currentTail(names))?.first ?? 1;
  const earlier = chunks.filter(({ last }) => last < start).reverse();
  if (earlier[0]?.last !== start - 1) return [];
  const startLeaf = await leafBeforeBackup(suite, place, start);
  const written: LedgerFile[] = [];
  let leaf = startLeaf;
  for (const chunk of earlier) {
    leaf = await checkEarlierChunk(suite, chunk, leaf);
    const file = renamed(chunk.file, `${LEDGER_FOLDER}${chunk.name}`);
    await place.write(file);
    written.push(file);
  }
  const copies = new Map((await place.files()).map((file) => [file.name, finishedChunk(file)]));
  leaf = startLeaf;
  for (const { name } of written) {
    const copy = copies.get(name);
    if (copy === undefined) throw new LedgerError("gap", `${name} is missing from the backup. Run the backup again`);
    leaf = await checkEarlierChunk(suite, copy, leaf);
  }
  return written;
}

async function leafBeforeBackup(suite: CryptoSuite, place: BackupPlace, start: number): Promise<Leaf> {
  for await (const { bytes } of entriesFrom(backupContents(place).ledger, start)) {
    const leaf = leafBefore(suite, start, [bytes]);
    if (leaf !== undefined) return leaf;
  }
  throw new LedgerError("corrupt", "the backup has no signature");
}
