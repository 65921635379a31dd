/** Opens what a restore reads: a backup, or the directory of a node that cannot start any more. */

import { formatTxId } from "@sealane/wire";
import { type ChunkFile, entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import { vouchedBy } from "../chunks/damage-signs.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { describeHole, type ScannedTail } from "../chunks/scan.js";
import { scanFiles } from "../chunks/scan-files.js";
import { LedgerError } from "../errors.js";
import { LEDGER_FOLDER, openChunkName } from "../names.js";
import { entriesBefore, firstEntries } from "./committed-part.js";
import { type BackupContents, type BackupPlace, backupContents, filesIn, readNames, renamed } from "./place.js";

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
  const files = chunks.map(({ file }) => file);
  try {
    const scanned = await scanFiles(files);
    const { end } = scanned;
    if (end.type === "hole") throw new LedgerError("corrupt", `${describeHole(end)}. ${await wayOut(files, scanned)}`);
    const isTorn = end.type === "unfinished" && end.mayBeDamaged;
    return { contents: withFiles(await signedPart(chunks, scanned)), ...(isTorn && { torn: end.file }) };
  } catch (refusal) {
    if (!(refusal instanceof LedgerError)) throw refusal;
    return { contents: withFiles(files), refusal };
  }
}

/** Names the last signature before a hole, because only that much can be restored. */
async function wayOut(files: readonly LedgerFile[], { chunks }: ScannedTail): Promise<string> {
  const signed = chunks.findLast((chunk) => chunk.signed !== undefined)?.signed ?? (chunks[0]?.first ?? 1) - 1;
  const { value: entry } = await entriesFrom({ files: async () => files }, signed)
    .next()
    .catch(() => ({ value: undefined }));
  const accept =
    entry?.seqno === signed ? `, or accept the loss and restore up to ${formatTxId(vouchedBy(entry.bytes).own)}` : "";
  return `Use another node or a backup${accept}`;
}

/** A finished chunk ends with a signature. Its name shows that only once it is committed. */
async function signedPart(chunks: readonly ChunkFile[], scanned: ScannedTail): Promise<LedgerFile[]> {
  const final = scanned.chunks.at(-1);
  if (final === undefined) return chunks.map(({ file }) => file);
  const before = chunks.slice(0, -1).map(({ file }) => file);
  if (final.signed !== undefined) return [...before, (await firstEntries(final, final.signed)).file];
  const previous = chunks.at(-2);
  if (previous === undefined) return [];
  // The chunk that is left out may be the only reason why the one before it is finished.
  const { file, endsChunk } = await entriesBefore(previous, final);
  return endsChunk ? before : [...before.slice(0, -1), renamed(file, openChunkName(previous.first))];
}
