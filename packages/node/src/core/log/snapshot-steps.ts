/** Encodes the committed state of a log, whether its pages are in memory or in a file. */
import { NoRoomError } from "@sealane/kv/internal";
import { LedgerError } from "@sealane/ledger";
import { readFrame, SNAPSHOT_RANKING, snapshotStepsInParts } from "@sealane/ledger/internal";
import { type SnapshotDigest, snapshotSteps } from "@sealane/ledger/snapshot";
import type { Seqno } from "@sealane/wire";
import type { LogState } from "../state/log-state.js";

/** Yields pieces of the file, or undefined for a pause. They throw `LedgerError` before a piece. */
export type SnapshotSteps = Generator<Uint8Array | undefined, SnapshotDigest, undefined>;

/** @param at - The last committed entry. Take the first step before the next commit. */
export function* snapshotStepsAt(state: LogState, at: Seqno): SnapshotSteps {
  const { suite, store, ledger, secrets } = state;
  const signature = state.entryAt(at);
  if (signature === undefined) throw new RangeError(`the last committed entry, ${at}, is not in memory`);
  // All nodes have this entry, so they all seal their snapshots in the same way.
  const { sealing } = readFrame(signature);
  if (store.paged === undefined || store.paged.canKeep)
    return yield* snapshotSteps(suite, secrets.current, { ...state.snapshotInput(at), sealing });
  const start = { seqno: at, leaf: ledger.leaf(at), viewHistory: ledger.viewHistory(at), sealing };
  const copy = store.paged.copyCommitted(SNAPSHOT_RANKING);
  try {
    return yield* snapshotStepsInParts(suite, secrets.current, start, copy.maps);
  } catch (cause) {
    throw cause instanceof NoRoomError ? new LedgerError("storage-failed", cause.message, { cause }) : cause;
  } finally {
    copy.release();
  }
}
