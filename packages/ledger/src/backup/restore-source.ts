/** Opens what a restore reads: a backup, or the directory of a node that cannot start any more. */
import { openChunkName } from "../chunks/chunk-name.js";
import { type ChunkFile, entriesFrom, orderChunks, tableOffsetIn } from "../chunks/chunk-walk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";
import { entriesBefore, firstEntries } from "./committed-part.js";
import {
  type BackupContents,
  type BackupPlace,
  backupContents,
  filesIn,
  LEDGER_FOLDER,
  readNames,
  renamed,
} from "./place.js";

/**
 * The ledger of a node counts up to its last signature, as in a recovery. A backup has only
 * committed entries, and a checkpoint that says whose they are.
 */
export async function restoreSource(place: Pick<BackupPlace, "files">): Promise<BackupContents> {
  const contents = backupContents(place);
  const { checkpoints, tails } = readNames((await place.files()).map(({ name }) => name));
  if (checkpoints.length + tails.length > 0) return contents;
  const chunks = orderChunks(await filesIn(place, LEDGER_FOLDER).files());
  const files = await signedPart(chunks);
  return { ...contents, ledger: { files: async () => files } };
}

/** A finished chunk ends with a signature. Its name shows that only once it is committed. */
async function signedPart(chunks: readonly ChunkFile[]): Promise<LedgerFile[]> {
  const final = chunks.at(-1);
  if (final === undefined || final.last !== undefined) return chunks.map(({ file }) => file);
  const before = chunks.slice(0, -1).map(({ file }) => file);
  const isFinished = tableOffsetIn(await final.file.read(0, CHUNK_HEADER_BYTES)) !== 0;
  const signed = isFinished ? Number.POSITIVE_INFINITY : await lastSignature(final);
  if (signed !== undefined) return [...before, (await firstEntries(final, signed)).file];
  const previous = chunks.at(-2);
  if (previous === undefined) return [];
  // The chunk that is left out may be the only reason why the one before it is finished.
  const { file, endsChunk } = await entriesBefore(previous, final);
  return endsChunk ? before : [...before.slice(0, -1), renamed(file, openChunkName(previous.first))];
}

async function lastSignature({ file, first }: ChunkFile): Promise<number | undefined> {
  let signed: number | undefined;
  for await (const { seqno, bytes } of entriesFrom({ files: async () => [file] }, first)) {
    if (isSignatureEntry(bytes)) signed = seqno;
  }
  return signed;
}
