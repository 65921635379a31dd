/** Loads the state with which a node starts, from its checkpoint or from a snapshot. */
import type { CryptoSuite } from "@sealane/crypto";
import { type Checkpoint, type IndexWork, LostPageError, type PageFile, readCheckpoint } from "@sealane/kv/internal";
import { LedgerError, type LedgerFile } from "@sealane/ledger";
import type { SnapshotDirectory } from "@sealane/ledger/files";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { hex } from "@sealane/wire";
import type { App } from "../../app/app.js";
import type { Restart } from "../../core/state/restart.js";
import { SnapshotState, type StartSnapshot } from "../../core/state/snapshot-state.js";
import { nextTurn } from "../shared/clock.js";
import { type ReadingKeys, snapshotKeysOf } from "../shared/keyring.js";
import type { DataDir } from "./data-dir.js";
import { type Progress, progressOf } from "./progress.js";
import type { KnownSnapshot } from "./snapshot-store.js";

/** A node says what it works on when that has taken this long. */
const TOLD_MS = 1_000;
/** Each read of a snapshot opens its file, and the node is idle meanwhile. */
const READ_BYTES = 1024 * 1024;
const REASONS = {
  compare: "they use a schema or other code, and have no `version` that would spare each start this check",
  derive: "they are not stored yet, or they or the map have changed",
  stale: "they have changed but their `version` has not, so searches may have missed entries",
};

export interface Loader {
  readonly suite: CryptoSuite;
  readonly app: App;
  readonly keyring: ReadingKeys;
  /** The stored indexes of this map are known to be wrong. */
  readonly staleMap?: string | undefined;
  /** Ends a long start. */
  readonly signal?: AbortSignal | undefined;
  /** If given, only a snapshot with one of these digests (hex) is used. */
  readonly snapshotDigests?: ReadonlySet<string>;
}

/** @returns undefined if the file has no checkpoint, and a reason if it cannot be used. */
export function checkpointIn(file: PageFile): Checkpoint | string | undefined {
  try {
    return readCheckpoint(file);
  } catch (error) {
    if (error instanceof LostPageError) return error.message;
    throw error;
  }
}

/** @returns why the node cannot start at this checkpoint. */
export async function startAt(
  checkpoint: Checkpoint,
  restart: Restart<SnapshotName>,
  entry: Uint8Array | undefined,
  { signal, staleMap }: Loader,
  dataDir: DataDir,
): Promise<string | undefined> {
  const { clock } = dataDir.environment;
  const { nowMs } = clock;
  const indexes = checkpoint.indexes.filter(({ map }) => map !== staleMap);
  const steps = restart.handleCheckpoint({ ...checkpoint, indexes }, entry);
  const told = new Map<string, Progress>();
  function tell({ map, type, done, isShrinking }: IndexWork): void {
    const progress = told.get(`${type} ${map}`) ?? told.get(`stale ${map}`);
    progress?.(done ?? 0);
    if (progress !== undefined) return;
    const work = isShrinking ? { why: "it is mostly empty" } : { why: REASONS[type], map };
    told.set(`${type} ${map}`, progressOf(dataDir, work));
    dataDir.observer?.({ type: "rebuilding", ...work, atMs: nowMs() });
  }
  if (staleMap !== undefined) tell({ map: staleMap, type: "stale" });
  const beganMs = nowMs();
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    if (step.value.type === "stale" || nowMs() - beganMs >= TOLD_MS) tell(step.value);
    await nextTurn(clock);
    signal?.throwIfAborted();
  }
}

interface Loading {
  /** The state gets only the maps with such names. */
  readonly wanted?: RegExp;
  readonly progress?: Progress;
  pause?(): Promise<void>;
}

/** @returns the state in a snapshot, or why it does not verify. */
export async function contentOf(
  directory: Pick<SnapshotDirectory, "file">,
  { name, digests }: KnownSnapshot,
  { suite, app, keyring, snapshotDigests, signal }: Loader,
  pages: PageFile | undefined,
  { wanted = /^/, progress, pause }: Loading,
): Promise<StartSnapshot | LedgerError> {
  const state = new SnapshotState(app.indexedMaps, pages);
  const { verifySnapshotFile } = await import("./verifiers.js");
  try {
    const file = await directory.file(name.name);
    const read = inLongReads(file, (position) => {
      signal?.throwIfAborted();
      progress?.(position / file.size / 2);
    });
    const { base, snapshot } = await verifySnapshotFile(name, digests.recording({ size: file.size, read }), {
      suite,
      ...snapshotKeysOf(keyring),
      take: (map, start) => (wanted.test(map.name) ? state.take(map, start) : undefined),
    });
    if (snapshotDigests?.has(hex(snapshot.digest)) === false)
      return new LedgerError("bad-snapshot", "the ledger that the members were shown does not record it");
    for (const done of state.steps()) {
      progress?.((1 + done) / 2);
      await pause?.();
      signal?.throwIfAborted();
    }
    return state.end(base);
  } catch (error) {
    if (error instanceof LedgerError) return error;
    throw error;
  }
}

function inLongReads(file: LedgerFile, beforeRead: (position: number) => void): LedgerFile["read"] {
  let start = 0;
  let bytes: Uint8Array = new Uint8Array(0);
  return async (position, length) => {
    if (position < start || position + length > start + bytes.length) {
      beforeRead(position);
      bytes = await file.read(position, Math.min(Math.max(length, READ_BYTES), file.size - position));
      start = position;
    }
    return bytes.subarray(position - start, position - start + length);
  };
}
