/** Entry point `@sealane/monitor`: shows operators how a node is doing. */
export { type AuditMonitorOptions, startAuditMonitor } from "./audit.js";
export type { Logger } from "./log-lines.js";
export { type Monitor, type MonitorOptions, startMonitor } from "./monitor.js";
export {
  type PublisherMonitor,
  type PublisherMonitorOptions,
  startPublisherMonitor,
  type WitnessOutcome,
} from "./publisher.js";
