/** Finds the end of the ledger of a node that restarts (docs/spec/node.md §4.1). */
import { join } from "node:path";
import type { CryptoSuite } from "@sealane/crypto";
import {
  type FoundLedger,
  inspectLedger,
  ledgerDirectory,
  piecesOf,
  snapshotDirectory,
  writeAtomically,
} from "@sealane/ledger/files";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { seqno } from "@sealane/wire";
import type { Replay } from "../../core/state/replay.js";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";
import { diskWith } from "./room.js";
import { cannotUse } from "./small-files.js";

/** It completes the sentence "This node cannot …". */
export const READ_END = "read its last entries";

/**
 * An entry that does not decrypt counts as torn, and the repair removes it with all later ones. But
 * a signature that covers it proves that it is whole, and that the node has the wrong secrets.
 */
export async function findLedger(
  dataDir: DataDir,
  suite: CryptoSuite,
  decoder: Replay,
  snapshots: readonly SnapshotName[],
  neededFrom: number | undefined,
): Promise<FoundLedger> {
  const { ledgerPath, snapshotsPath, disk, attestation } = dataDir;
  let allDecrypt = true;
  const found = await inspectLedger(diskWith(dataDir), ledgerPath, {
    tailBytesMax: 0, // the core has the latest entries in memory
    durable: decoder.hardState.commitSeqno,
    neededFrom,
    isIntact: (entry) => {
      allDecrypt &&= decoder.isIntact(entry);
      return allDecrypt;
    },
    // This matters only for an empty ledger. The snapshot is verified later.
    snapshot: seqno(snapshots.at(-1)?.seqno ?? 0),
  });
  if (!found.mayBeDamaged) return found;
  const withCopy = { ...found, open: () => keepOpenChunk(dataDir, found.lastSeqno).then(found.open) };
  if (allDecrypt) return withCopy;
  const base = found.firstSeqno > 1 ? { snapshots: snapshotDirectory(snapshotsPath, disk) } : {};
  const { verifyLedger } = await import("./verifiers.js");
  const result = await verifyLedger(ledgerDirectory(ledgerPath, disk), { suite, ...base });
  if (!result.ok || (result.lastSigned?.seqno ?? 0) <= found.lastSeqno) return withCopy;
  if (attestation !== undefined)
    throw new NodeError("fault", "The secrets of the service do not open the ledger of this node. It is another one.");
  const what = "The secrets in node.private.json do not open the ledger of this node";
  const why = "The file is older than the ledger, or belongs to another service";
  throw new NodeError("fault", `${what}. ${why}. Put the right files back, or let a new node join in its place.`);
}

/**
 * A bad sector looks torn too, and so do whole entries from another ledger. A node that refused
 * them would not come back after a power failure. So it keeps their bytes, and says so.
 */
async function keepOpenChunk(dataDir: DataDir, lastSeqno: number): Promise<void> {
  const disk = diskWith(dataDir);
  const { nowMs, timeOfDayMs } = dataDir.environment.clock;
  const files = await ledgerDirectory(dataDir.ledgerPath, disk).files();
  const file = files.findLast(({ name }) => /^ledger_\d+$/.test(name));
  if (file === undefined) return;
  const path = join(dataDir.ledgerPath, file.name);
  const copy = `${path}.${timeOfDayMs()}.ignored`;
  await writeAtomically(copy, piecesOf(file), { disk, draft: `${path}.draft.ignored` }).catch((cause: unknown) => {
    throw cannotUse(copy, "written", cause);
  });
  const done = `it continues after entry ${lastSeqno}, and keeps the rest in ${copy}`;
  const why = `${done}. After a power failure that is normal. Otherwise check the disk, because it may have lost confirmed writes`;
  dataDir.observer?.({ type: "problem", what: READ_END, why, atMs: nowMs() });
}
