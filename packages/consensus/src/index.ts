export * from "./deprecated/exports.js";
export type {
  Configuration,
  Durability,
  Entry,
  Gap,
  HardState,
  Input,
  LeasePromise,
  Output,
  ReadRefusal,
  ReplicaOptions,
  RestoredState,
  RetirementPhase,
  Role,
  SecondEntry,
  TransferOutcome,
  ViewStart,
} from "./interface.js";
export { LogReplay, type ReplayOptions, replayLog } from "./log/replay-log.js";
export { RECOMMENDED_OPTIONS } from "./options.js";
export { Replica } from "./replica.js";
export { reachOf } from "./timing/view-allowance.js";
