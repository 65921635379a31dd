/** Finds signs in a node's directory that its service has committed more than its ledger has. */
import type { LedgerSource } from "@sealane/ledger";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import { DataDir } from "@sealane/node/internal";
import type { TxId } from "@sealane/wire";

export interface Lag {
  /** The last committed entry that the backup lacks, as far as the node has noted one. */
  readonly committed: number | undefined;
  /** The node has failed to write its note, or the note cannot be read. */
  readonly isUnknown: boolean;
}

/**
 * Call this before the ledger is read, so that later snapshots do not count.
 * @returns a function that says what a backup up to `last` lacks.
 */
export async function knownCommit(
  dataDir: DataDir | string,
  snapshots: LedgerSource,
): Promise<(last: TxId | undefined) => Promise<Lag>> {
  // The backup itself says what is wrong with a folder that cannot be read.
  const snapshot = newestSnapshot(await snapshots.files().catch(() => []));
  const { behind } = typeof dataDir === "string" ? new DataDir(dataDir) : dataDir;
  const before = await behind.read();
  return async (last) => {
    // A node that has just started writes its note during the run. It may also clear one then.
    const notes = [before, await behind.read()];
    // A later view may be that of a recovery, which has given those entries up.
    const current = notes.filter(({ view }) => (last?.view ?? 0) <= view);
    const known = Math.max(snapshot, ...current.map(({ seqno }) => seqno));
    const isUnknown = notes.some(({ isCurrent }) => !isCurrent);
    return { committed: known > (last?.seqno ?? 0) ? known : undefined, isUnknown };
  };
}

/** The seqno of the newest snapshot that has its receipt, and lies before `below`. Or else 0. */
export function newestSnapshot(files: readonly { readonly name: string }[], below = Number.POSITIVE_INFINITY): number {
  const names = files.map(({ name }) => parseSnapshotName(name));
  return names.reduce((most, name) => (name?.committed && name.seqno < below ? Math.max(most, name.seqno) : most), 0);
}
