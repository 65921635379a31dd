/** Finds the parts of a ledger directory or backup that the user named (docs/spec/ledger.md §1). */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import { ledgerDirectory, snapshotDirectory } from "@sealane/ledger/files";
import { openBackup } from "../backup/place.js";
import { CliError } from "../cli-error.js";

/** The names of chunks (docs/spec/ledger.md §1.1). */
const CHUNK_NAME = /^ledger_([1-9][0-9]{0,15})(-[0-9]+(\.committed)?)?$/;

/**
 * Opens the ledger in `path`, or in `ledger/` below it.
 * @throws {CliError} when the directory has no ledger.
 */
export async function openDirectory(path: string): Promise<LedgerSource> {
  const backup = await openBackup(path);
  if (backup !== undefined) return backup.ledger;
  if (!(await isDirectory(path))) throw new CliError(`"${path}" is not a directory`);
  for (const directory of [path, join(path, "ledger")]) {
    if (!(await isDirectory(directory))) continue;
    const source = ledgerDirectory(directory);
    const files = await source.files();
    if (files.some(({ name }) => CHUNK_NAME.test(name))) return source;
  }
  throw new CliError(`"${path}" does not hold a ledger: it has no file ledger_…`);
}

/**
 * The directory with the chunks: `path` itself, or `ledger/` below it.
 * @throws {CliError} when there is no ledger.
 */
export async function chunkDirectory(path: string): Promise<string> {
  await openDirectory(path);
  const inside = join(path, "ledger");
  const names = (await ledgerDirectory(path).files()).map(({ name }) => name);
  return names.some((name) => CHUNK_NAME.test(name)) ? path : inside;
}

/** Opens the snapshots that belong to the ledger, if there are any. */
export async function openSnapshots(path: string): Promise<LedgerSource | undefined> {
  const backup = await openBackup(path);
  if (backup !== undefined) return backup.snapshots;
  const directory = await snapshotsOf(path);
  return directory === undefined ? undefined : snapshotDirectory(directory);
}

/** The directory `snapshots/` in `path` or beside the chunks, if there is one. */
export async function snapshotsOf(path: string): Promise<string | undefined> {
  for (const directory of [join(path, "snapshots"), join(await chunkDirectory(path), "..", "snapshots")]) {
    if (await isDirectory(directory)) return directory;
  }
  return undefined;
}

/** The seqno of the first entry. */
export async function firstSeqno(source: LedgerSource): Promise<number> {
  const firsts = (await source.files()).map(({ name }) => Number(CHUNK_NAME.exec(name)?.[1] ?? Number.NaN));
  return Math.min(...firsts.filter((first) => Number.isSafeInteger(first)));
}

export async function isDirectory(path: string): Promise<boolean> {
  try {
    return (await stat(path)).isDirectory();
  } catch {
    return false;
  }
}
