/** Finds out what a restore will keep, before a node starts from the backup. */

import { LedgerError, parseLedgerSecrets } from "@sealane/ledger";
import { type BackupPlace, backupPlace, planRestore } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk } from "@sealane/ledger/files";
import { liveWithArchives } from "@sealane/ledger/files/internal";
import { lastCheckpoint } from "@sealane/ledger/internal";
import type { RestoreService } from "@sealane/node";
import { DataDir, type Environment, systemEnvironment } from "@sealane/node/internal";
import { formatTxId, parseTxId, type TxId } from "@sealane/wire";
import { OperateError, requireOptions } from "../errors.js";
import { backupIn } from "../store/backup-in.js";
import { nodeFiles } from "../store/node-files.js";
import { openOwnStore, type StoreLocation } from "../store/open-store.js";
import { lossIn } from "./node-loss.js";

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
 * backup or the directory of a node has lost committed entries, or may have lost them.
 * @example
 * const service = await prepareRestore({ from: "/mnt/backup", serviceCertificate, ledgerSecrets });
 * const node = await startNode({ dataDir: "restored", service });
 */
export async function prepareRestore(request: RestoreRequest): Promise<RestoreService> {
  requireOptions("prepareRestore", request, ["from", "serviceCertificate", "ledgerSecrets"], ["upTo"]);
  return prepareRestoreIn(systemEnvironment, request);
}

/** Like `prepareRestore`, but takes the disk and the clock from this environment. */
export async function prepareRestoreIn(environment: Environment, request: RestoreRequest): Promise<RestoreService> {
  const { from, upTo, serviceCertificate, ledgerSecrets: given } = request;
  const ledgerSecrets = typeof given === "string" ? parseLedgerSecrets(given) : given;
  if (!ledgerSecrets?.every(({ key }) => ArrayBuffer.isView(key)))
    throw new OperateError("bad-option", "expected the text of a file of ledger secrets", { option: "ledgerSecrets" });
  const store = await openOwnStore(from, environment.disk);
  const isFolder = typeof from === "string" && !from.startsWith("s3:");
  const hasSecrets = ledgerSecrets.length > 0;
  const node =
    isFolder && hasSecrets && (await backupIn(store)) === undefined
      ? new DataDir(from, undefined, undefined, environment)
      : undefined;
  // A node that runs notes a commit after it has written the entries, so this comes before the
  // plan. A restore is also the way out if that note is damaged.
  const noted = (await node?.readHardState().catch(() => undefined))?.commitSeqno ?? 0;
  const loss = node && upTo === undefined ? await lossIn(node) : undefined;
  const place = isFolder && !hasSecrets ? confined(from) : backupPlace(store);
  const backup = node === undefined ? place : filesOf(node);
  const checkpointed = lastCheckpoint(await backup.files());
  const plan = await planRestore(backup, typeof upTo === "string" ? parseTxId(upTo) : upTo);
  if (upTo === undefined) {
    const end = formatTxId(plan.last);
    const lacking = (evidence: string, seqno: number): string | undefined =>
      seqno > plan.last.seqno
        ? `the ledger in "${store.location}" ends with ${end}, but ${evidence} entry ${seqno}`
        : undefined;
    // A ledger that has lost its end looks whole. Only a note beside it shows that.
    const what =
      lacking("its node has noted the commit of", noted) ??
      lacking("a progress file shows that it has had", checkpointed) ??
      loss?.what ??
      plan.damage;
    if (what !== undefined)
      throw new LedgerError(
        "gap",
        `${what}. Use another node or a backup, or accept the loss and restore up to ${end}`,
      );
  }
  return { type: "restore", serviceCertificate, ledgerSecrets, backup, plan };
}

function filesOf({ path, environment: { disk, clock } }: DataDir): Pick<BackupPlace, "files"> {
  return nodeFiles(path, (ledger) => liveWithArchives(disk, ledger, clock), disk);
}

/**
 * Only an attested node restores without secrets. Its host writes the folder, so neither a link nor
 * a note of archives may lead out of it.
 */
function confined(directory: string): Pick<BackupPlace, "files"> {
  return backupDirectory(directory, confinedDisk(directory));
}
