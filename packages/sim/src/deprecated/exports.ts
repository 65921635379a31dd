/** What `@sealane/sim` exported in 0.1.0, and keeps for programs of that release. */

export {
  /** @deprecated Run the program `sealane-sim`. */
  type SimulationHost,
  /** @deprecated Run the program `sealane-sim`. */
  simulationCommand,
} from "../campaign/command.js";
export {
  /** @deprecated Use `simulate` and `shrink`. */
  type RunSettings,
  /** @deprecated Use `simulate` and `shrink`. */
  runSettings,
  /** @deprecated Use `simulate` and `shrink`. */
  type SuiteName,
  /** @deprecated Use `simulate` and `shrink`. */
  type Summary,
  /** @deprecated Use `simulate` and `shrink`. */
  shrinkSettings,
} from "../campaign/settings.js";
export {
  /** @deprecated Import it from `@sealane/sim/checks`. */
  checkLinearizable,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  checkRoleChange,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  checkStatuses,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  checkTxOrder,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  History,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  InvariantError,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  Invariants,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  type Observed,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  ObservedLog,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  type ObservedReplica,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  type StatusAnswer,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  type StoredEntry,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  sameEntry,
  /** @deprecated Import it from `@sealane/sim/checks`. */
  type Verdict,
} from "../checks.js";
export {
  /** @deprecated Use `simulate`, which runs this check. */
  checkAgreement,
} from "../cluster/check-agreement.js";
export {
  /** @deprecated Use `Cluster` from `@sealane/sim/cluster`. */
  NodeClock,
} from "../cluster/node-clock.js";
export {
  /** @deprecated Use `Cluster` from `@sealane/sim/cluster`. */
  RunTrace,
} from "../cluster/run-trace.js";
export {
  /** @deprecated Use `Cluster` from `@sealane/sim/cluster`. */
  type CrashPoint,
  /** @deprecated Use `Cluster` from `@sealane/sim/cluster`. */
  SimulatedDisk,
} from "../cluster/simulated-disk.js";
export {
  /** @deprecated Take the nodes of a `Cluster`. */
  SimulatedNode,
  /** @deprecated Use `Cluster` from `@sealane/sim/cluster`. */
  type SimulatedWorld,
} from "../cluster/simulated-node.js";
export type {
  /** @deprecated Use `Cluster` from `@sealane/sim/cluster`. */
  PowerLoss,
} from "../cluster/stored-ledger.js";
export {
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type Answer,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  Cluster,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type ClusterOptions,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  FAULT_KINDS,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type Fault,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type NodeObserver,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type ObservedHost,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type PlanOptions,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  planFaults,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type RestartOutcome,
  /** @deprecated Use `SimulatedConfig` from `@sealane/sim/cluster`. */
  type SimulatedConfig as SimulatedNodeConfig,
  /** @deprecated Import it from `@sealane/sim/cluster`. */
  type SimulatedRequest,
} from "../cluster.js";
export {
  /** @deprecated Run the program `sealane-sim`. */
  type CommandHost,
  /** @deprecated Run the program `sealane-sim`. */
  EXIT_FAILED,
  /** @deprecated Run the program `sealane-sim`. */
  EXIT_OK,
  /** @deprecated Run the program `sealane-sim`. */
  EXIT_USAGE,
} from "../command-line.js";
export type {
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  ClockFault,
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  DiskFault,
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  MembershipFault,
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  NetworkFault,
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  PowerCut,
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  ProcessFault,
  /** @deprecated Use `Fault` from `@sealane/sim/cluster`. */
  WireFault,
} from "../faults/fault.js";
export {
  /** @deprecated Use `Invariants` from `@sealane/sim/checks`. */
  checkPair,
  /** @deprecated Use `Invariants` from `@sealane/sim/checks`. */
  checkTogether,
} from "../invariants/cluster-invariants.js";
export {
  /** @deprecated Use `Invariants` from `@sealane/sim/checks`. */
  checkNode,
} from "../invariants/node-invariants.js";
export {
  /** @deprecated Use `Invariants` from `@sealane/sim/checks`. */
  checkStep,
  /** @deprecated Use `Invariants` from `@sealane/sim/checks`. */
  type Remembered,
  /** @deprecated Use `Invariants` from `@sealane/sim/checks`. */
  remember,
} from "../invariants/step-properties.js";
export {
  /** @deprecated Import it from `@sealane/sim/registers`. */
  type ReadLevel,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  type Register,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  type RegisterInput,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  type RegisterOutput,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  type RegistersOptions,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  registerModel,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  registersApp,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  registersSubject,
  /** @deprecated Import it from `@sealane/sim/registers`. */
  registersWorkload,
} from "../registers.js";
export {
  /** @deprecated Run the program `sealane-scenario`. */
  scenarioCommand,
} from "../scenario/command.js";
export {
  /** @deprecated Run the program `sealane-scenario`. */
  type Command,
  /** @deprecated Run the program `sealane-scenario`. */
  parseScenario,
  /** @deprecated Run the program `sealane-scenario`. */
  ScenarioError,
} from "../scenario/parse.js";
export {
  /** @deprecated Run the program `sealane-scenario`. */
  runScenario,
  /** @deprecated Run the program `sealane-scenario`. */
  type ScenarioOptions,
} from "../scenario/run.js";
export type {
  /** @deprecated Run the program `sealane-scenario`. */
  ScenarioObserver,
} from "../scenario/scenario.js";
export {
  /** @deprecated Run `sealane-scenario --trace`. */
  Trace,
  /** @deprecated Run `sealane-scenario --trace`. */
  type TraceLine,
} from "../scenario/trace.js";
export {
  /** @deprecated Run `sealane-scenario --expect`. */
  expectedTranscript,
  /** @deprecated Run `sealane-scenario --expect`. */
  Transcript,
  /** @deprecated Run `sealane-scenario --expect`. */
  withTranscript,
} from "../scenario/transcript.js";
export {
  /** @deprecated Run the program `sealane-scenario`. */
  type Before,
  /** @deprecated Run the program `sealane-scenario`. */
  type Queued,
  /** @deprecated Run the program `sealane-scenario`. */
  ScenarioNode,
  /** @deprecated Run the program `sealane-scenario`. */
  World,
  /** @deprecated Run the program `sealane-scenario`. */
  type WorldObserver,
} from "../scenario/world.js";
export {
  /** @deprecated Use `simulate`, which runs these checks. */
  ClusterChecks,
} from "../simulation/cluster-checks.js";
export type {
  /** @deprecated Use `FailureSearch`. */
  FailureSearch as KitOptions,
  /** @deprecated Use `FoundFailure`. */
  FoundFailure as KitFailure,
} from "../simulation/find-failure.js";
export {
  /** @deprecated Use `shrink`. */
  reduceList,
} from "../simulation/reduce-list.js";
