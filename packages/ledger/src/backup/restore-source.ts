/** Opens what a restore reads: a backup, or the directory of a node that cannot start any more. */
import { openChunkName } from "../chunks/chunk-name.js";
import { type ChunkFile, entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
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

/** Every chunk but the last one ends with a signature. */
async function signedPart(chunks: readonly ChunkFile[]): Promise<LedgerFile[]> {
  const files = chunks.map(({ file }) => file);
  const last = chunks.at(-1);
  if (last === undefined || last.last !== undefined) return files;
  let signed: number | undefined;
  for await (const { seqno, bytes } of entriesFrom({ files: async () => [last.file] }, last.first)) {
    if (isSignatureEntry(bytes)) signed = seqno;
  }
  const before = files.slice(0, -1);
  if (signed === undefined) return before;
  return [...before, renamed((await firstEntries(last, signed)).file, openChunkName(last.first))];
}
