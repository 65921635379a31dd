/** Entry point `@sealane/sim/cluster`: a simulated cluster that a test drives step by step. */
export { backupSourceOf, memoryPlace } from "./cluster/backups.js";
export { Cluster, type Rotation } from "./cluster/cluster.js";
export type { ClusterOptions, NodeSettings } from "./cluster/cluster-options.js";
export { trueTimeOfDay } from "./cluster/node-clock.js";
export type { NodeObserver, ObservedHost } from "./cluster/node-observer.js";
export type {
  Answer,
  RestartOutcome,
  SimulatedConfig,
  SimulatedNode,
  SimulatedRequest,
} from "./cluster/simulated-node.js";
export type { Fault, FaultKind, TimedFault } from "./faults/fault.js";
export { FAULT_KINDS, type PlanOptions, planFaults } from "./faults/plan.js";
