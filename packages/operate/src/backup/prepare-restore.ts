/** Finds out what a restore will keep, before a node starts from the backup. */
import { backupPlace, planRestore } from "@sealane/ledger/backup";
import type { RestoreService } from "@sealane/node";
import type { TxId } from "@sealane/wire";
import { openOwnStore, type StoreLocation } from "../store/open-store.js";

export interface RestoreRequest extends Pick<RestoreService, "serviceCertificate" | "ledgerSecrets"> {
  /** A backup, or the directory of a node that has lost its keys. */
  readonly from: StoreLocation;
  /** Keep nothing that is later than this transaction. Default: keep everything. */
  readonly upTo?: TxId | undefined;
}

/**
 * Returns the option `service` for `startNode`. Its `plan` says what will be lost. Nothing is
 * written until the node starts.
 * @throws {OperateError}, or the `LedgerError` of `planRestore`.
 * @example
 * const service = await prepareRestore({ from: "/mnt/backup", serviceCertificate, ledgerSecrets });
 * const node = await startNode({ dataDir: "restored", service });
 */
export async function prepareRestore({ from, upTo, ...keys }: RestoreRequest): Promise<RestoreService> {
  const backup = backupPlace(await openOwnStore(from));
  return { ...keys, type: "restore", backup, plan: await planRestore(backup, upTo) };
}
