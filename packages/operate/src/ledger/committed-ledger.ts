/** Opens a ledger without its service, and finds out how far it is committed. */
import { join } from "node:path";
import type { LedgerSource } from "@sealane/ledger";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { storedState } from "@sealane/node/files/internal";
import { OperateError } from "../errors.js";
import { stoppable } from "../stoppable.js";
import { backupIn } from "../store/backup-in.js";
import { openLedgerFiles, wholeOf } from "../store/ledger-files.js";
import { openOwnStore } from "../store/open-store.js";

/** @returns `committed` is a seqno. Committed chunks count too, even if they end later. */
export async function openCommitted(
  location: string,
  signal: AbortSignal | undefined,
): Promise<{ readonly source: LedgerSource; readonly committed: number }> {
  const source = stoppable((await openLedgerFiles(location)).ledger, signal);
  const isBackup = (await backupIn(await openOwnStore(await wholeOf(location)))) !== undefined;
  return { source, committed: isBackup ? Number.MAX_SAFE_INTEGER : await notedByNode(location) };
}

/** The commit seqno in the `state.json` of a node, or 0 if the directory has no such file. */
export async function notedByNode(directory: string): Promise<number> {
  try {
    return (await storedState(directory))?.commitSeqno ?? 0;
  } catch (cause) {
    const path = join(directory, NODE_FILES.state);
    const advice = `Name the folder "${join(directory, NODE_FILES.ledger)}" instead`;
    throw new OperateError("bad-state", `"${path}" cannot be read. ${advice}`, { cause });
  }
}
