/** Finds the snapshots among the files of a directory. */
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { parseSnapshotName, type SnapshotName } from "../names.js";

export interface SnapshotFile extends SnapshotName {
  readonly file: LedgerFile;
}

/** Lists the snapshots that have their receipt, oldest first. */
export async function committedSnapshots(source: LedgerSource | undefined): Promise<SnapshotFile[]> {
  const found = ((await source?.files()) ?? []).flatMap((file) => {
    const name = parseSnapshotName(file.name);
    return name?.committed === true ? [{ ...name, file }] : [];
  });
  return found.sort((a, b) => a.seqno - b.seqno);
}
