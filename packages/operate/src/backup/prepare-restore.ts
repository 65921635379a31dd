/** Finds out what a restore will keep, before a node starts from the backup. */

import { join } from "node:path";
import { LedgerError, parseLedgerSecrets } from "@sealane/ledger";
import { type BackupPlace, backupPlace, planRestore } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk, ledgerWithArchives, readArchiveNote } from "@sealane/ledger/files";
import type { RestoreService } from "@sealane/node";
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { OperateError, requireOptions } from "../errors.js";
import { notedByNode } from "../ledger/committed-ledger.js";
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
 * directory of a node has lost committed entries.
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
  const place = backupPlace(await openOwnStore(from));
  const isFolder = typeof from === "string" && !from.startsWith("s3:");
  const hasSecrets = ledgerSecrets.length > 0;
  const backup = isFolder ? inFolder(place, from, hasSecrets) : place;
  const plan = await planRestore(backup, typeof upTo === "string" ? parseTxId(upTo) : upTo);
  if (isFolder && hasSecrets && upTo === undefined) await checkReachesCommit(from, plan.last);
  return { type: "restore", serviceCertificate, ledgerSecrets, backup, plan };
}

/** A ledger that has lost its end looks whole. Only the commit that its node has noted shows it. */
async function checkReachesCommit(directory: string, last: TxId): Promise<void> {
  // A restore is also the way out if this file is damaged.
  const noted = await notedByNode(directory).catch(() => 0);
  if (noted <= last.seqno) return;
  const end = formatTxId(last);
  const what = `the ledger in "${directory}" ends with ${end}, but its node has noted the commit of entry ${noted}`;
  throw new LedgerError("gap", `${what}. Use another node or a backup, or accept the loss and restore up to ${end}`);
}

/**
 * Only an attested node restores without secrets. Its host writes the folder, so neither a link nor
 * a note of archives may lead out of it.
 */
function inFolder(place: BackupPlace, directory: string, hasSecrets: boolean): Pick<BackupPlace, "files"> {
  return hasSecrets ? withArchives(place, directory) : backupDirectory(directory, confinedDisk(directory));
}

/** The directory of a node includes the chunks that were archived from it. */
function withArchives(place: BackupPlace, directory: string): Pick<BackupPlace, "files"> {
  const ledger = join(directory, "ledger");
  return {
    async files() {
      const files = await place.files();
      if ((await readArchiveNote(ledger)).folders.length === 0) return files;
      const whole = (await ledgerWithArchives(ledger).files()).map((file) => ({
        ...file,
        name: `ledger/${file.name}`,
      }));
      return [...whole, ...files.filter(({ name }) => !name.startsWith("ledger/ledger_"))];
    },
  };
}
