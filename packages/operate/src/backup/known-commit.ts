/** Finds signs in a node's directory that its service has committed more than its ledger has. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import { fieldsOf, type TxId } from "@sealane/wire";
import { jsonIn, SNAPSHOT_NAME } from "./unnoted.js";

/**
 * Call this before the ledger is read, so that later commits do not count.
 * @returns a function that gives the last committed entry that a backup up to `last` lacks.
 */
export async function knownCommit(
  dataDir: string,
  snapshots: LedgerSource,
): Promise<(last: TxId | undefined) => number | undefined> {
  // The backup itself says what is wrong with a folder that cannot be read.
  const files = await snapshots.files().catch(() => []);
  const snapshot = Math.max(0, ...files.map(({ name }) => Number(SNAPSHOT_NAME.exec(name)?.[1] ?? 0)));
  const { view, seqno } = fieldsOf(jsonIn(await readFile(join(dataDir, "behind.json"), "utf8").catch(() => "")));
  return (last) => {
    // A later view may be that of a recovery, which has given those entries up.
    const isCurrent = typeof seqno === "number" && typeof view === "number" && (last?.view ?? 0) <= view;
    const known = Math.max(snapshot, isCurrent ? seqno : 0);
    return known > (last?.seqno ?? 0) ? known : undefined;
  };
}
