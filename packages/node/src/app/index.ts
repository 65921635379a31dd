/**
 * Entry point `@sealane/node/app`: all that the author of an application needs. It does no I/O, so
 * it also runs in a browser. The other entry points of this package have these names too.
 */

export type { HistoryRange, KeyChangeAt, KeyChanges, MapChanges } from "@sealane/wire/api";
export { RequestError } from "../base/errors.js";
export { callerOfEntry } from "../base/tables.js";
export type { EndpointRequest } from "./accept.js";
export { type App, defineApp } from "./app.js";
export {
  type AuthenticationContext,
  type Authenticator,
  any,
  authenticated,
  type Caller,
  type Credentials,
  type Everyone,
  everyone,
  type Rule,
  role,
} from "./callers.js";
export {
  type EndpointReply,
  type HistoryHandler,
  type KeyHistory,
  keyHistory,
  type ReadHandler,
  validity,
  type WriteEndpoint,
} from "./deprecated.js";
export { changes, type Endpoint, history, read, write } from "./endpoint.js";
export { expireAt } from "./expiry.js";
export { type JwtChoices, type JwtOptions, jwt } from "./jwt.js";
export { type EntryMigration, type Migration, type MigrationContext, migration } from "./migrations.js";
export type { Random } from "./random.js";
export { recordsApp } from "./records-app.js";
export { DetailedReply, detailed, type ReplyDetails } from "./reply.js";
export type { ReadAnswer, SendableResult, WriteAnswer, WriteResult } from "./result-types.js";
export { type Scheduled, scheduledRuns } from "./schedule.js";
export {
  apiKey,
  clientCertificate,
  listUsers,
  putUser,
  removeUser,
  type TestUser,
  userWith,
  userWithKey,
} from "./users.js";
