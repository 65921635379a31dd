/** Entry point `@sealane/ledger/snapshot`: takes, reads and verifies snapshots of the state. */

export { parseSnapshotName, type SnapshotName } from "./names.js";
export {
  type DecodedSnapshot,
  decodeSnapshot,
  readSnapshot,
  type SnapshotBytes,
  type TakeState,
} from "./snapshot/decode-snapshot.js";
export {
  type EncodedSnapshot,
  encodeSnapshot,
  type SnapshotDigest,
  type SnapshotInput,
  snapshotSteps,
} from "./snapshot/encode-snapshot.js";
export type { SnapshotEntries, SnapshotEntry, SnapshotMap, SnapshotMapState } from "./snapshot/layout.js";
export type { MapHead, SnapshotStart } from "./snapshot/read-domain.js";
export { type LedgerBase, snapshotBase } from "./snapshot/snapshot-base.js";
export { SNAPSHOT_EVIDENCE_TABLE, snapshotEvidence } from "./snapshot/snapshot-evidence.js";
export {
  SNAPSHOT_FILE_BYTES_MAX,
  takeNothing,
  type VerifiedSnapshot,
  type VerifySnapshotOptions,
  verifySnapshot,
  verifySnapshotFile,
} from "./snapshot/verify-snapshot.js";
