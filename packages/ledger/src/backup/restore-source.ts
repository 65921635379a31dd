/** Opens what a restore reads: a backup, or the directory of a node that cannot start any more. */
import { getU32 } from "@sealane/wire/codec";
import { openChunkName } from "../chunks/chunk-name.js";
import { type ChunkFile, entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { CHUNK_HEADER_BYTES, POSITION_BYTES } from "../limits.js";
import { firstEntries } from "./committed-part.js";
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
  const signed = await lastSignature(final);
  const kept = signed === undefined ? chunks.slice(0, -1) : chunks;
  const files = kept.map(({ file }) => file);
  const last = kept.at(-1);
  if (last === undefined) return files;
  // The chunk that was left out may be the only reason why the one before it is finished.
  const { file, endsChunk } = await firstEntries(last, signed ?? final.first - 1);
  if (endsChunk && last !== final) return files;
  return [...files.slice(0, -1), renamed(file, openChunkName(last.first))];
}

async function lastSignature({ file, first }: ChunkFile): Promise<number | undefined> {
  let signed: number | undefined;
  for await (const { seqno, offset, bytes } of entriesFrom({ files: async () => [file] }, first)) {
    if (!isSignatureEntry(bytes)) continue;
    signed = seqno;
    // A node that was killed may have written the positions table, but not yet the header for it.
    const end = offset + bytes.length;
    if (file.size - end > (seqno - first + 1) * POSITION_BYTES) continue;
    // The table begins with the offset of the first entry. No entry begins with these bytes.
    if (getU32(await file.read(end, POSITION_BYTES), 0) === CHUNK_HEADER_BYTES) break;
  }
  return signed;
}
