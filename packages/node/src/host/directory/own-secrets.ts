/** Tells wrong ledger secrets from a damaged entry, before a start cuts anything. */
import type { CryptoSuite } from "@sealane/crypto";
import { decodeEntry, LedgerError, verifyLedger } from "@sealane/ledger";
import { type FoundLedger, ledgerDirectory, snapshotDirectory } from "@sealane/ledger/files";
import { isRefusal } from "@sealane/ledger/internal";
import { unlessThrown } from "../../base/errors.js";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";

/**
 * An entry that does not decrypt counts as damaged. But a signature that covers it proves that it
 * is whole, and that the node has the wrong secrets.
 * @param closed - The first entry that does not decrypt.
 * @throws NodeError `fault` in that case.
 */
export async function checkOwnSecrets(
  dataDir: DataDir,
  suite: CryptoSuite,
  found: FoundLedger,
  closed: Uint8Array,
): Promise<void> {
  const { ledgerPath, snapshotsPath, disk, keyFiles } = dataDir;
  const entry = unlessThrown(LedgerError, () => decodeEntry(suite, undefined, closed));
  if (entry === undefined) return;
  const base = found.firstSeqno > 1 ? { snapshots: snapshotDirectory(snapshotsPath, disk) } : {};
  // A bad sector proves nothing about the secrets.
  const result = await verifyLedger(ledgerDirectory(ledgerPath, disk), { suite, ...base }).catch((error: unknown) =>
    isRefusal(error) ? undefined : Promise.reject(error),
  );
  if (!result?.ok || (result.lastSigned?.seqno ?? 0) <= entry.seqno) return;
  if (keyFiles === undefined)
    throw new NodeError("fault", "The secrets of the service do not open the ledger of this node. It is another one.");
  const what = "The secrets in node.private.json do not open the ledger of this node";
  const [, copy] = keyFiles.kept.names;
  const how = keyFiles.kept.isChecked
    ? `The file and ${copy} are`
    : `The file has no valid ${copy}, and is damaged, is`;
  const why = `${how} older than the ledger, or from another service`;
  throw new NodeError("fault", `${what}. ${why}. Put the right files back, or let a new node join in its place.`);
}
