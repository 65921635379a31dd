/**
 * Entry point `@sealane/node/core`: a node without its sockets, files and clock. It runs wherever
 * its crypto suite runs. `node-core.ts` connects the parts, and `docs/architecture.md` has the map.
 */

export type { FrameVerdict } from "@sealane/channel";
export * from "../app/index.js";
export { type FaultCode, FaultError } from "../base/errors.js";
export type { Direction, NodeEvent, Role } from "../base/events.js";
export type { ClientRequest } from "../base/request.js";
export type { QueueState, Vitals } from "../base/vitals.js";
export type { CoreConfig } from "./config.js";
export type { Input } from "./input.js";
export type { Held } from "./log/holdings.js";
export { NodeCore, type Replication } from "./node-core.js";
export type { Output } from "./output.js";
export { ClockComparisons } from "./state/clock-comparisons.js";
export {
  type Attested,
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
export { CLOCKS_DIFFER_MS_MAX, type MajorityTime } from "./state/ledger-clock.js";
export type { LogKeys } from "./state/log-state.js";
export { type HardState, Replay } from "./state/replay.js";
export { Restart, type StoredNode, type StoredSnapshot } from "./state/restart.js";
export { SnapshotState, type StartSnapshot } from "./state/snapshot-state.js";
