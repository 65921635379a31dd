/** Says what `sealane recover` keeps and drops. It only reads the directory. */

import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { LedgerError, type LedgerSource, verifyLedger } from "@sealane/ledger";
import { lastWritten, planRestore, restoreSource } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk, ledgerDirectory, nodeDisk } from "@sealane/ledger/files";
import { holding } from "@sealane/ledger/internal";
import { nodeFiles, notedByNode } from "@sealane/operate/internal";
import { formatTxId } from "@sealane/wire";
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
  // The host of an attested node could put anything in the place of `state.json`.
  const commitSeqno = isAttested ? 0 : await notedByNode(dataDir).catch(() => 0);
  const result = await holding(filesOf(dataDir, isAttested), async (held) => {
    const { ledger, snapshots } = await restoreSource(held);
    return verifyLedger(ledger, { suite: nativeSuite, snapshots });
  });
  const advice = "The recovery may refuse it. Use another node, or restore a backup";
  if (!result.ok) throw new CliError(`the ledger is damaged: ${result.at.file}: ${result.message}. ${advice}`);
  if (commitSeqno > (result.lastSigned?.seqno ?? 0))
    throw new CliError(`the node has noted the commit of entry ${commitSeqno}, but its ledger ends before. ${advice}`);
}

/** A recovery reads no archive. */
function filesOf(dataDir: string, isAttested: boolean): LedgerSource {
  return isAttested ? backupDirectory(dataDir, confinedDisk(dataDir)) : nodeFiles(dataDir, ledgerDirectory);
}
