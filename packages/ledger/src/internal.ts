/** Entry point `@sealane/ledger/internal`: what only sibling packages need. It may change. */

export { accepted } from "./backup/committed-part.js";
export { type BackupEnd, endAfterRun, extendBackup } from "./backup/extend.js";
export { withJoinedPieces } from "./backup/pieces.js";
export { lastCheckpoint } from "./backup/place.js";
export { refreshBackup } from "./backup/refresh.js";
export { holding } from "./chunks/ledger-source.js";
export { chunkParts, type RebuildParts, rebuildChunk, type SeqnoRange, type WantedChunk } from "./chunks/rebuild.js";
export { aroundBadSectors, type CopyFile, type EntrySource, fileCopies, isRefusal, salvage } from "./chunks/salvage.js";
export { describeHole, type Hole, type LedgerEnd, mayLackEntries } from "./chunks/scan.js";
export { scanFiles } from "./chunks/scan-files.js";
export { stampFor } from "./entry/add-stamp.js";
export { readFrame } from "./entry/entry-frame.js";
export { MIGRATIONS_TABLE, PRESENT_CODECS_TABLE } from "./entry/key-codecs.js";
export { isPublicMap } from "./entry/order.js";
export type { Sealing } from "./entry/sealing.js";
export { eventsIn } from "./prove/event-marks.js";
export { findKeyCodecs, type KnownMap, presentKeyCodec } from "./prove/find-codecs.js";
export {
  type CodecNeed,
  encodeTyped,
  misleadsAsText,
  needOfKey,
  needOfPrefix,
  withLaterCodec,
} from "./prove/named-codecs.js";
export { SNAPSHOT_RANKING, snapshotStepsInParts } from "./snapshot/encode-snapshot.js";
export { rebuildTiles } from "./witness/extend-log.js";
