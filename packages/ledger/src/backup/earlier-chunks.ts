/**
 * Extends a backup backwards, when its node has fetched the entries before the backup's first. It
 * fills a hole in the same way, such as that of a damaged file that somebody has removed.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { Leaf } from "../chunks/earlier-chunk.js";
import { checkEarlierChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { signedLeaf } from "../chunks/signed-leaf.js";
import { LedgerError } from "../errors.js";
import { LEDGER_FOLDER } from "../names.js";
import type { FixedPart } from "./committed-part.js";
import { type BackupPlace, backupContents, renamed } from "./place.js";

/**
 * Copies the newest chunk first, so that the backup gets no new gap.
 * @param earlier - Chunks of the node, newest first. The first one ends before an entry that the
 * backup has.
 * @param onWritten - Hears of each file, also if a later one fails.
 * @throws {LedgerError} that names a chunk which does not lead to that entry.
 */
export async function copyEarlierChunks(
  suite: CryptoSuite,
  earlier: readonly FixedPart[],
  place: BackupPlace,
  onWritten: (file: LedgerFile) => void,
): Promise<void> {
  if (earlier[0] === undefined) return;
  const startLeaf = await signedLeaf(suite, backupContents(place).ledger, earlier[0].last);
  const written: string[] = [];
  let leaf = startLeaf;
  try {
    for (const chunk of earlier) {
      leaf = await checkEarlierChunk(suite, chunk, leaf);
      const file = renamed(chunk.file, `${LEDGER_FOLDER}${chunk.name}`);
      await place.write(file);
      written.push(file.name);
      onWritten(file);
    }
  } finally {
    // No later run reads these copies.
    await checkCopies(suite, place, written, startLeaf);
  }
}

async function checkCopies(
  suite: CryptoSuite,
  place: BackupPlace,
  names: readonly string[],
  last: Leaf,
): Promise<void> {
  const copies = new Map((await place.files()).map((file) => [file.name, finishedChunk(file)]));
  let leaf = last;
  for (const name of names) {
    const copy = copies.get(name);
    if (copy === undefined) throw new LedgerError("gap", `${name} is missing from the backup. Run the backup again`);
    leaf = await checkEarlierChunk(suite, { ...copy, name: `the copy ${name}` }, leaf);
  }
}
