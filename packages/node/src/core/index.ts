/**
 * Entry point `@sealane/node/core`: a node without its sockets, files and clock. It runs wherever
 * its crypto suite runs.
 *
 * `node-core.ts` connects the parts. They lie in folders, and a folder imports only from those
 * before it in this list:
 * 1. `app`: what an application defines, and who may ask for what.
 * 2. `state`: the result of all log entries, in memory: ledger, maps and secrets.
 * 3. `governance`: transactions that change who belongs to the service.
 * 4. `log`: the replicated log.
 * 5. `peers`: the other nodes, and the messages to them.
 * 6. `requests`: clients' requests, from their route to their answer.
 * 7. `sessions`: connections on which a client has many requests under way.
 */
export type { FrameVerdict } from "@sealane/channel";
export type { HistoryRange, KeyChanges, MapChanges } from "@sealane/wire/api";
export { type App, defineApp } from "../app/app.js";
export {
  type AuthenticationContext,
  type Authenticator,
  any,
  authenticated,
  type Caller,
  type Credentials,
  callerOfEntry,
  type Everyone,
  everyone,
  type Rule,
  role,
} from "../app/callers.js";
export {
  type EndpointReply,
  type HistoryHandler,
  type KeyHistory,
  keyHistory,
  type ReadHandler,
  validity,
  type WriteEndpoint,
} from "../app/deprecated.js";
export {
  changes,
  DetailedReply,
  detailed,
  type Endpoint,
  type EndpointRequest,
  history,
  type ReplyDetails,
  read,
  type WriteResult,
  write,
} from "../app/endpoint.js";
export { expireAt } from "../app/expiry.js";
export { type JwtChoices, type JwtOptions, jwt } from "../app/jwt.js";
export { type EntryMigration, type Migration, type MigrationContext, migration } from "../app/migrations.js";
export type { Random } from "../app/random.js";
export { recordsApp } from "../app/records-app.js";
export { type Scheduled, scheduledRuns } from "../app/schedule.js";
export {
  apiKey,
  clientCertificate,
  listUsers,
  putUser,
  removeUser,
  type TestUser,
  userWith,
  userWithKey,
} from "../app/users.js";
export { type FaultCode, FaultError, RequestError } from "../base/errors.js";
export type { Direction, NodeEvent } from "../base/events.js";
export type { ClientRequest } from "../base/request.js";
export type { QueueState, Vitals } from "../base/vitals.js";
export type { Replication } from "./features/membership/node-state.js";
export type { Input } from "./input.js";
export type { Role } from "./log/standing.js";
export { NodeCore } from "./node-core.js";
export type { Output } from "./output.js";
export { ClockComparisons } from "./state/clock-comparisons.js";
export {
  type CoreConfig,
  SIGNING_DEFAULTS,
  type SigningLimits,
  type Start,
  type Timing,
  type Voting,
} from "./state/config.js";
export { type Release, THIS_RELEASE } from "./state/formats.js";
export {
  ALWAYS,
  endorseNode,
  type Member,
  newServiceKeys,
  nodeIdOf,
  readMember,
  type ServiceKeys,
  serviceKeys,
} from "./state/identity.js";
export type { EncryptionKey, KeptSecret } from "./state/known-secrets.js";
export type { LogKeys } from "./state/log-state.js";
export { type HardState, Replay } from "./state/replay.js";
export { Restart, type StoredNode, type StoredSnapshot } from "./state/restart.js";
export { SnapshotState, type StartSnapshot } from "./state/snapshot-state.js";
export { CLOCKS_DIFFER_MS_MAX } from "./state/time-of-day.js";
