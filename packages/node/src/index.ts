/** Entry point `@sealane/node`: runs a whole node in this process. */
export * from "./app/index.js";
export { CLOCKS_DIFFER_MS_MAX, type NodeEvent, type QueueState, type Vitals, type Voting } from "./core/index.js";
export { backedUpSeqno, backupSource, lastBackup, noteBackup } from "./host/directory/backup-source.js";
export { makeDirectory } from "./host/directory/make-directory.js";
export { type Founding, foundNodes, type PlannedNode } from "./host/found-nodes.js";
export { isOwnApp } from "./host/own-app.js";
export { isHostPath, readBesideHost } from "./host/protected/host-files.js";
export type { CertificateName, RunningNode } from "./host/running-node.js";
export { type DiskSpace, diskMeter } from "./host/shared/disk-space.js";
export { NodeError, type NodeErrorCode } from "./host/shared/errors.js";
export type { AttestationOptions, SnpAttestation, VirtualAttestation } from "./host/start/attest.js";
export { checkMembers, type MemberOptions } from "./host/start/members.js";
export type {
  JoinService,
  ListenOptions,
  NewService,
  NodeOptions,
  RecoverService,
  RestoreService,
  ResumeNode,
  WebOptions,
} from "./host/start/options.js";
export { holdsNode, startNode } from "./host/start-node.js";
