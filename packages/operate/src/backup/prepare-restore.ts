/** Finds out what a restore will keep, before a node starts from the backup. */

import { LedgerError, parseLedgerSecrets } from "@sealane/ledger";
import { type BackupPlace, backupPlace, type FileStore, planRestore } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk, ledgerWithArchives } from "@sealane/ledger/files";
import { lastCheckpoint } from "@sealane/ledger/internal";
import type { RestoreService } from "@sealane/node";
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { OperateError, requireOptions } from "../errors.js";
import { notedByNode } from "../ledger/committed-ledger.js";
import { backupIn } from "../store/backup-in.js";
import { nodeFiles } from "../store/node-files.js";
import { openOwnStore, type StoreLocation } from "../store/open-store.js";

export interface RestoreRequest extends Pick<RestoreService, "serviceCertificate"> {
  /** The text of the file that `sealane ledger recover-secrets` writes, or the secrets in it. */
  readonly ledgerSecrets: RestoreService["ledgerSecrets"] | string;
  /** A backup, or the directory of a node that has lost its keys. */
  readonly from: StoreLocation;
  /** Keep nothing that is later than this transaction. Default: keep everything. */
  readonly upTo?: TxId | string | undefined;
}

/**
 * Returns the option `service` for `startNode`. Its `plan` says what will be lost. Nothing is
 * written until the node starts.
 * @throws {OperateError}, or the `LedgerError` of `planRestore`. Without `upTo`, also `gap` if the
 * backup or the directory of a node has lost committed entries.
 * @example
 * const service = await prepareRestore({ from: "/mnt/backup", serviceCertificate, ledgerSecrets });
 * const node = await startNode({ dataDir: "restored", service });
 */
export async function prepareRestore(request: RestoreRequest): Promise<RestoreService> {
  requireOptions(request, ["from", "serviceCertificate", "ledgerSecrets"], ["upTo"]);
  const { from, upTo, serviceCertificate, ledgerSecrets: given } = request;
  const ledgerSecrets = typeof given === "string" ? parseLedgerSecrets(given) : given;
  if (!ledgerSecrets?.every(({ key }) => ArrayBuffer.isView(key)))
    throw new OperateError("bad-option", "expected the text of a file of ledger secrets", { option: "ledgerSecrets" });
  const store = await openOwnStore(from);
  const isFolder = typeof from === "string" && !from.startsWith("s3:");
  const hasSecrets = ledgerSecrets.length > 0;
  // A node that runs notes a commit after it has written the entries, so this comes before the
  // plan. A restore is also the way out if that note is damaged.
  const noted = isFolder && hasSecrets ? await notedByNode(from).catch(() => 0) : 0;
  const backup = isFolder ? await inFolder(store, from, hasSecrets) : backupPlace(store);
  const checkpointed = lastCheckpoint(await backup.files());
  const plan = await planRestore(backup, typeof upTo === "string" ? parseTxId(upTo) : upTo);
  if (upTo === undefined) {
    checkReaches(store, plan.last, noted, "its node has noted the commit of");
    checkReaches(store, plan.last, checkpointed, "a checkpoint shows that it has had");
  }
  return { type: "restore", serviceCertificate, ledgerSecrets, backup, plan };
}

/** A ledger that has lost its end looks whole. Only a note beside it shows that. */
function checkReaches({ location }: FileStore, last: TxId, noted: number, evidence: string): void {
  if (noted <= last.seqno) return;
  const end = formatTxId(last);
  const what = `the ledger in "${location}" ends with ${end}, but ${evidence} entry ${noted}`;
  throw new LedgerError("gap", `${what}. Use another node or a backup, or accept the loss and restore up to ${end}`);
}

/**
 * Only an attested node restores without secrets. Its host writes the folder, so neither a link nor
 * a note of archives may lead out of it.
 */
async function inFolder(store: FileStore, directory: string, hasSecrets: boolean): Promise<Pick<BackupPlace, "files">> {
  if (!hasSecrets) return backupDirectory(directory, confinedDisk(directory));
  return (await backupIn(store)) === undefined ? nodeFiles(directory, ledgerWithArchives) : backupPlace(store);
}
