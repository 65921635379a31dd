/** Says what `sealane recover` keeps and drops. It only reads the directory. */

import { join } from "node:path";
import { LedgerError } from "@sealane/ledger";
import { lastWritten, planRestore } from "@sealane/ledger/backup";
import { backupDirectory, confinedDisk, ledgerDirectory, nodeDisk } from "@sealane/ledger/files";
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
    const { last, damage } = await planRestore(backupDirectory(dataDir, disk));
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
