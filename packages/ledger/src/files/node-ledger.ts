/** Opens a ledger directory on the local disk. */
import type { Disk } from "./disk.js";
import { nodeDisk } from "./node-disk.js";
import { type OpenedLedger, type OpenLedgerOptions, openLedgerOn } from "./open-ledger.js";

/**
 * Calls `openLedgerOn` with the local disk.
 *
 * After a failed write or sync, the storage refuses all later calls. Only one process may write to
 * a directory, and its disk must honour `fdatasync`.
 * @param options.disk - Another disk, for tests.
 * @throws {LedgerError} the errors of `openLedgerOn`.
 * @example
 * const { storage, entries } = await openLedger("data/ledger");
 * for await (const bytes of entries) ledger.appendReplicated(decodeEntry(suite, secrets, bytes));
 */
export function openLedger(
  directory: string,
  { disk = nodeDisk, ...options }: OpenLedgerOptions & { readonly disk?: Disk } = {},
): Promise<OpenedLedger> {
  return openLedgerOn(disk, directory, options);
}
