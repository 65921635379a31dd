/** Says what `sealane recover` keeps and drops. It only reads the directory. */

import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { LedgerError, verifyLedger } from "@sealane/ledger";
import { type BackupPlace, lastWritten, planRestore, restoreSource } from "@sealane/ledger/backup";
import {
  backupDirectory,
  confinedDisk,
  ledgerDirectory,
  nodeDisk,
  snapshotDirectory,
  unlessMissing,
} from "@sealane/ledger/files";
import { fieldsOf, formatTxId } from "@sealane/wire";
import { CliError } from "../cli-error.js";

export interface RecoveryPlan {
  readonly kept: string;
  /** The lines about what the directory has now, and will no longer have. */
  readonly dropped: readonly string[];
}

/** @throws {CliError} if the files do not show it. */
export async function planRecovery(dataDir: string, isAttested: boolean): Promise<RecoveryPlan> {
  const disk = isAttested ? confinedDisk(dataDir) : nodeDisk;
  try {
    const { last, damage } = await planRestore(filesOf(dataDir, isAttested));
    const written = await lastWritten(ledgerDirectory(join(dataDir, "ledger"), disk));
    const unsigned = written === last.seqno + 1 ? `entry ${written}` : `the entries ${last.seqno + 1} to ${written}`;
    return {
      kept: `the service will have everything up to ${formatTxId(last)}`,
      dropped: [
        ...(written > last.seqno ? [`lost: ${unsigned}, which no signature covers`] : []),
        ...(damage === undefined ? [] : [`lost: what cannot be read after that (${damage})`]),
      ],
    };
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    const why = cause.code === "not-found" ? "it has no signed entries" : cause.message;
    throw new CliError(`the ledger in "${dataDir}" does not show what a recovery would keep: ${why}`, { cause });
  }
}

/**
 * Checks what the node would check before it recovers, as far as that needs no secret.
 * @throws {CliError} if the ledger is damaged, or has lost committed entries.
 */
export async function checkRecoverable(dataDir: string, isAttested: boolean): Promise<void> {
  // The host of an attested node could put anything in the place of this file.
  const reading = isAttested ? undefined : readFile(join(dataDir, "state.json"), "utf8");
  const { commitSeqno } = fieldsOf(await reading?.then(JSON.parse).catch(() => undefined));
  const { ledger, snapshots } = await restoreSource(filesOf(dataDir, isAttested));
  const result = await verifyLedger(ledger, { suite: nativeSuite, snapshots });
  const advice = "The recovery may refuse it. Use another node, or restore a backup";
  if (!result.ok) throw new CliError(`the ledger is damaged: ${result.at.file}: ${result.message}. ${advice}`);
  if (typeof commitSeqno === "number" && commitSeqno > (result.lastSigned?.seqno ?? 0))
    throw new CliError(`the node has noted the commit of entry ${commitSeqno}, but its ledger ends before. ${advice}`);
}

/** The node may still run, and rename its files. A recovery reads no archive. */
function filesOf(dataDir: string, isAttested: boolean): Pick<BackupPlace, "files"> {
  if (isAttested) return backupDirectory(dataDir, confinedDisk(dataDir));
  const list = async (folder: string, open: typeof ledgerDirectory) => {
    const files = await open(join(dataDir, folder)).files().catch(unlessMissing);
    return (files ?? []).map((file) => ({ ...file, name: `${folder}/${file.name}` }));
  };
  return {
    files: async () => [...(await list("snapshots", snapshotDirectory)), ...(await list("ledger", ledgerDirectory))],
  };
}
