/** Says whether the directory of a node may lack confirmed writes (docs/spec/ledger.md §1.8). */
import { LedgerError } from "@sealane/ledger";
import { unlessMissing } from "@sealane/ledger/files";
import { liveChunks } from "@sealane/ledger/files/internal";
import { describeHole, scanFiles } from "@sealane/ledger/internal";
import type { DataDir } from "@sealane/node/internal";
import { errorCode } from "@sealane/wire";
import { newestSnapshot } from "./known-commit.js";

export interface NodeLoss {
  /** `gap` means that the node has found the loss itself, and has cut its ledger there. */
  readonly type: "gap" | "hole" | "unfinished";
  /** The first part of a message. */
  readonly what: string;
}

/** A rollback in a running node can disturb one look, so this takes a second one. */
export async function lossIn(dataDir: DataDir): Promise<NodeLoss | undefined> {
  return (await look(dataDir)) && look(dataDir);
}

async function look(dataDir: DataDir): Promise<NodeLoss | undefined> {
  const { disk, clock } = dataDir.environment;
  // A node notes an entry as durable after it has written it. So the record is read first.
  const state = await dataDir.findHardState().then(
    (found) => found ?? dataDir.readHardState(),
    () => undefined,
  );
  if (state === undefined)
    return {
      type: "hole",
      what: "the node's state.json is missing or damaged, and only that file shows a loss of entries",
    };
  if (state.gap !== undefined)
    return { type: "gap", what: "the node's disk has lost entries, and no other node has sent them again yet" };
  const snapshot = newestSnapshot((await dataDir.names("snapshots")).map((name) => ({ name })));
  const files = (await liveChunks(disk, dataDir.ledgerPath, clock).catch(unlessMissing)) ?? [];
  try {
    const { end } = await scanFiles(files, Math.max(state.commitSeqno, state.durable?.seqno ?? 0), snapshot);
    if (end.type === "hole") return { type: "hole", what: describeHole(end) };
    if (end.type === "whole" || !end.mayBeDamaged) return undefined;
    return {
      type: "unfinished",
      what: `${end.file} has an unreadable part, and confirmed writes may be in it or after it`,
    };
  } catch (error) {
    if (error instanceof LedgerError) return { type: "hole", what: error.message };
    if (errorCode(error) !== "ENOENT") throw error;
    return { type: "unfinished", what: "a chunk of the node was removed while it was read" };
  }
}
