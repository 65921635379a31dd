/** Finds signs in a node's directory that its service has committed more than its ledger has. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import { unlessMissing } from "@sealane/ledger/files";
import { fieldsOf, type TxId } from "@sealane/wire";
import { jsonIn, SNAPSHOT_NAME } from "./unnoted.js";

/** What the primary of a view has committed. */
interface Note {
  readonly view: number;
  readonly seqno: number;
  /** If not, the primary may have committed more. */
  readonly isCurrent: boolean;
}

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
  dataDir: string,
  snapshots: LedgerSource,
): Promise<(last: TxId | undefined) => Promise<Lag>> {
  // The backup itself says what is wrong with a folder that cannot be read.
  const files = await snapshots.files().catch(() => []);
  const snapshot = Math.max(0, ...files.map(({ name }) => Number(SNAPSHOT_NAME.exec(name)?.[1] ?? 0)));
  const before = await noteIn(dataDir);
  return async (last) => {
    // A node that has just started writes its note during the run. It may also clear one then.
    const notes = [before, await noteIn(dataDir)];
    // A later view may be that of a recovery, which has given those entries up.
    const current = notes.filter(({ view }) => (last?.view ?? 0) <= view);
    const known = Math.max(snapshot, ...current.map(({ seqno }) => seqno));
    const isUnknown = notes.some(({ isCurrent }) => !isCurrent);
    return { committed: known > (last?.seqno ?? 0) ? known : undefined, isUnknown };
  };
}

async function noteIn(dataDir: string): Promise<Note> {
  // A node removes this file while it cannot write its note. That may begin or end at any moment.
  const isValid = (): boolean => existsSync(join(dataDir, "behind.valid"));
  const wasValid = isValid();
  const hasHadNote = existsSync(join(dataDir, "behind.kept"));
  const text = await readFile(join(dataDir, "behind.json"), "utf8")
    .catch(unlessMissing)
    .catch(() => "");
  // An embedded ledger has no note, and neither has a node of an earlier release.
  if (text === undefined) return { view: 0, seqno: 0, isCurrent: !hasHadNote };
  const { view, seqno } = fieldsOf(jsonIn(text));
  if (typeof view !== "number" || typeof seqno !== "number") return { view: 0, seqno: 0, isCurrent: false };
  return { view, seqno, isCurrent: wasValid && isValid() };
}
