/** Finds signs in a node's directory that its service has committed more than its ledger has. */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import { fieldsOf, type TxId } from "@sealane/wire";
import { jsonIn, SNAPSHOT_NAME } from "./unnoted.js";

/**
 * Call this before the ledger is read, so that later snapshots do not count.
 * @returns a function that gives the last committed entry that a backup up to `last` lacks.
 */
export async function knownCommit(
  dataDir: string,
  snapshots: LedgerSource,
): Promise<(last: TxId | undefined) => Promise<number | undefined>> {
  // The backup itself says what is wrong with a folder that cannot be read.
  const files = await snapshots.files().catch(() => []);
  const snapshot = Math.max(0, ...files.map(({ name }) => Number(SNAPSHOT_NAME.exec(name)?.[1] ?? 0)));
  const before = await noteIn(dataDir);
  return async (last) => {
    // A node that has just started writes its note during the run. It may also remove one then.
    const notes = [before, await noteIn(dataDir)];
    // A later view may be that of a recovery, which has given those entries up.
    const current = notes.filter(({ view }) => (last?.view ?? 0) <= view);
    const known = Math.max(snapshot, ...current.map(({ seqno }) => seqno));
    return known > (last?.seqno ?? 0) ? known : undefined;
  };
}

async function noteIn(dataDir: string): Promise<{ readonly view: number; readonly seqno: number }> {
  const { view, seqno } = fieldsOf(jsonIn(await readFile(join(dataDir, "behind.json"), "utf8").catch(() => "")));
  return typeof view === "number" && typeof seqno === "number" ? { view, seqno } : { view: 0, seqno: 0 };
}
