/** Opens a ledger directory on the local disk. */
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import type { Disk } from "./disk.js";
import { nodeDisk } from "./node-disk.js";
import { type OpenedLedger, type OpenLedgerOptions, openLedgerOn } from "./open-ledger.js";

const KNOWN: Known<OpenLedgerOptions & { disk: Disk }> = {
  ...{ durable: ANY, isIntact: ANY, snapshot: ANY, neededFrom: ANY, queueBytesMax: ANY, tailBytesMax: ANY },
  ...{ disk: ANY },
};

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
export async function openLedger(
  directory: string,
  options: OpenLedgerOptions & { readonly disk?: Disk } = {},
): Promise<OpenedLedger> {
  checkOptions("openLedger", options, KNOWN);
  const { disk = nodeDisk, ...others } = options;
  return openLedgerOn(disk, directory, others);
}
