/** Entry point `@sealane/sim`: tests an application on a simulated service, with faults. */

export * from "./deprecated/exports.js";
export type { FaultKind, TimedFault } from "./faults/fault.js";
export type { Operation, Outcome } from "./history/history.js";
export type { Model } from "./history/linearizability.js";
export { SeededRandom } from "./random.js";
export type { StateInvariant } from "./simulation/cluster-checks.js";
export { defineSimulation, type FailureSearch, type FoundFailure, findFailure } from "./simulation/find-failure.js";
export { type Shrunk, shrink } from "./simulation/shrink.js";
export { type Report, type SimulationOptions, type Subject, simulate, type Violation } from "./simulation/simulate.js";
export { type ViolationCode, ViolationError } from "./violation.js";
export type { ClientPolicy } from "./workload/client.js";
export { type Call, Refused, type Reply, type Script, type Workload } from "./workload/workload.js";
