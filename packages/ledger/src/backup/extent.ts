/** Says how far a backup reaches, without reading its entries. */
import { newestCheckpoint } from "./checkpoint-file.js";
import { type BackupPlace, currentTail, readNames } from "./place.js";

export interface BackupExtent {
  /** The seqno of the last entry. */
  readonly last: number;
  /** The name of the file with that entry. */
  readonly file: string;
  /** The certificates (PEM) of the service that the backup says it belongs to. */
  readonly services: readonly string[];
}

/**
 * Reads the names of the files and the newest checkpoint. Only `verifyLedger` shows that the backup
 * is sound.
 * @returns undefined if the place has no entries.
 * @throws {LedgerError} `corrupt`.
 * @example
 * const extent = await backupExtent(backupDirectory("/mnt/backup"));
 */
export async function backupExtent(place: Pick<BackupPlace, "files">): Promise<BackupExtent | undefined> {
  const files = await place.files();
  const checkpoint = await newestCheckpoint(files);
  const names = readNames(files.map(({ name }) => name));
  const newest = currentTail(names) ?? names.chunks.at(-1);
  if (checkpoint === undefined || newest === undefined) return undefined;
  return { last: newest.last, file: newest.name, services: checkpoint.trust.services };
}
