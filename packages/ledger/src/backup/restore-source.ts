/** Opens what a restore reads: a backup, or the directory of a node that cannot start any more. */
import { openChunkName } from "../chunks/chunk-name.js";
import { type ChunkFile, entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { LedgerError } from "../errors.js";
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
import { beforeLostSector, isOpen } from "./torn-end.js";

/**
 * The ledger of a node counts up to its last signature, as in a recovery. A backup has only
 * committed entries, and a checkpoint that says whose they are.
 */
export async function restoreSource(place: Pick<BackupPlace, "files">): Promise<BackupContents> {
  const { contents, refusal } = await readablePart(place);
  if (refusal !== undefined) throw refusal;
  return contents;
}

export interface ReadablePart {
  readonly contents: BackupContents;
  /** The chunk whose end a power failure has torn. `contents` lacks that end. */
  readonly torn?: string;
  /** Why the end of the ledger cannot be found. `contents` then has the files as they are. */
  readonly refusal?: LedgerError;
}

/** Like `restoreSource`, but damage at the end is a result. */
export async function readablePart(place: Pick<BackupPlace, "files">): Promise<ReadablePart> {
  const listed = await place.files();
  const { checkpoints, tails } = readNames(listed.map(({ name }) => name));
  if (checkpoints.length + tails.length > 0) return { contents: backupContents(place) };
  // A node that runs makes snapshots which these chunks do not prove. So one listing serves both.
  const fixed = { files: async () => listed };
  const withFiles = (files: readonly LedgerFile[]) => ({
    ...backupContents(fixed),
    ledger: { files: async () => files },
  });
  const chunks = orderChunks(await filesIn(fixed, LEDGER_FOLDER).files());
  const final = chunks.at(-1);
  const file = final !== undefined && (await isOpen(final)) ? await beforeLostSector(final) : undefined;
  const whole = final === undefined || file === undefined ? chunks : chunks.with(-1, { ...final, file });
  try {
    return { contents: withFiles(await signedPart(whole)), ...(file && { torn: file.name }) };
  } catch (refusal) {
    if (!(refusal instanceof LedgerError)) throw refusal;
    return { contents: withFiles(chunks.map((chunk) => chunk.file)), refusal };
  }
}

/** A finished chunk ends with a signature. Its name shows that only once it is committed. */
async function signedPart(chunks: readonly ChunkFile[]): Promise<LedgerFile[]> {
  const final = chunks.at(-1);
  if (final === undefined || final.last !== undefined) return chunks.map(({ file }) => file);
  const before = chunks.slice(0, -1).map(({ file }) => file);
  const signed = (await isOpen(final)) ? await lastSignature(final) : Number.POSITIVE_INFINITY;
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
