/** Finds the ledger and the snapshots in a location (docs/spec/ledger.md §1). */
import { readdir } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import { isDirectory, ledgerDirectory, ledgerWithArchives, snapshotDirectory } from "@sealane/ledger/files";
import { checkpointName, chunkNamed, NODE_FILES, PREFIX } from "@sealane/ledger/names/internal";
import { OperateError } from "../errors.js";
import { backupIn } from "./backup-in.js";
import { openOwnStore } from "./open-store.js";

export interface LedgerFiles {
  readonly ledger: LedgerSource;
  readonly snapshots?: LedgerSource;
  /** Where the files lie, unless they are in a bucket. */
  readonly directories: { readonly ledger?: string; readonly snapshots?: string | undefined };
}

/**
 * Opens a backup, the directory of a node, or a directory of chunks, to read it. The ledger of a
 * node includes the chunks that were archived from it.
 * @throws {OperateError} `no-ledger`, and the errors of `openStore`.
 */
export async function openLedgerFiles(given: string): Promise<LedgerFiles> {
  const location = await wholeOf(given);
  const isBucket = location.startsWith("s3:");
  const backup = isBucket || (await isDirectory(location)) ? await backupIn(await openOwnStore(location)) : undefined;
  if (isBucket && backup !== undefined) return { ...backup, directories: {} };
  if (isBucket) throw new OperateError("no-ledger", `"${location}" has no backup. Check the bucket and the prefix`);
  if (!(await isDirectory(location))) throw new OperateError("no-ledger", `"${location}" is not a directory`);
  const ledger = (await hasChunks(location)) ? location : join(location, NODE_FILES.ledger);
  const snapshots = await firstDirectory(
    join(location, NODE_FILES.snapshots),
    join(ledger, "..", NODE_FILES.snapshots),
  );
  const directories = { ledger, snapshots };
  if (backup !== undefined) return { ...backup, directories };
  if (!(await hasChunks(ledger)))
    throw new OperateError(
      "no-ledger",
      `"${location}" does not hold a ledger: it has no file ledger_…. Give the very directory of a node, a folder or a backup`,
    );
  return {
    ledger: basename(resolve(ledger)) === NODE_FILES.ledger ? ledgerWithArchives(ledger) : ledgerDirectory(ledger),
    ...(snapshots && { snapshots: snapshotDirectory(snapshots) }),
    directories,
  };
}

/** As a mere directory of chunks, the folder `ledger` of a backup would lack its tail. */
export async function wholeOf(location: string): Promise<string> {
  if (location.startsWith("s3:") || basename(resolve(location)) !== NODE_FILES.ledger || !(await isDirectory(location)))
    return location;
  const above = join(location, "..");
  const has = async (path: string, start: string): Promise<boolean> =>
    (await readdir(path).catch(() => [])).some((name) => name.startsWith(start));
  return (await has(location, PREFIX.tail)) || (await has(above, checkpointName(0))) ? above : location;
}

async function hasChunks(path: string): Promise<boolean> {
  return (await isDirectory(path)) && (await ledgerDirectory(path).files()).some(({ name }) => chunkNamed(name));
}

async function firstDirectory(...paths: string[]): Promise<string | undefined> {
  for (const path of paths) if (await isDirectory(path)) return path;
  return undefined;
}
