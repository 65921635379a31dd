/** Entry point `@sealane/node`: runs a whole node in this process. */
export {
  type App,
  type AuthenticationContext,
  type Authenticator,
  any,
  apiKey,
  authenticated,
  type Caller,
  CLOCKS_DIFFER_MS_MAX,
  type Credentials,
  callerOfEntry,
  changes,
  clientCertificate,
  DetailedReply,
  defineApp,
  detailed,
  type Endpoint,
  type EndpointReply,
  type EndpointRequest,
  type Everyone,
  everyone,
  expireAt,
  type HistoryHandler,
  type HistoryRange,
  history,
  type JwtOptions,
  jwt,
  type KeyChanges,
  type KeyHistory,
  keyHistory,
  listUsers,
  type MapChanges,
  type Migration,
  migration,
  type NodeEvent,
  putUser,
  type QueueState,
  type Random,
  type ReadHandler,
  type ReplyDetails,
  RequestError,
  type Rule,
  read,
  recordsApp,
  removeUser,
  role,
  type Scheduled,
  scheduledRuns,
  userWith,
  type Vitals,
  type Voting,
  type WriteEndpoint,
  type WriteResult,
  write,
} from "./core/index.js";
export { backupSource, lastBackup, noteBackup } from "./host/directory/backup-source.js";
export { type DiskSpace, diskMeter } from "./host/directory/disk-space.js";
export { makeDirectory } from "./host/directory/make-directory.js";
export { checkMembers, type MemberOptions } from "./host/members.js";
export type { ListenOptions, WebOptions } from "./host/node-setup.js";
export { isOwnApp } from "./host/own-app.js";
export type { CertificateName, RunningNode } from "./host/running-node.js";
export type { RestoreService } from "./host/service-entry.js";
export { NodeError, type NodeErrorCode } from "./host/shared/errors.js";
export {
  holdsNode,
  type JoinService,
  type NewService,
  type NodeOptions,
  type RecoverService,
  type ResumeNode,
  startNode,
} from "./host/start-node.js";
