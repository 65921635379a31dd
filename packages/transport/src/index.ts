export * from "./deprecated/exports.js";
export { TransportError, type TransportErrorCode } from "./errors.js";
export type { InMemoryTransportOptions } from "./memory/endpoint.js";
export {
  type Adversary,
  type FaultCounts,
  type ForgedFrame,
  type NetworkFaults,
  NO_FAULTS,
  type WireFrame,
} from "./memory/faults.js";
export {
  DELIVERIES_PER_ADVANCE_MAX,
  type InMemoryNetwork,
  type InMemoryNetworkOptions,
  inMemoryNetwork,
  type ResettableNetwork,
} from "./memory/network.js";
export type {
  AcceptState,
  CloseReason,
  DialState,
  DropCounts,
  Frame,
  FrameHandler,
  FrameRefusal,
  FrameVerdict,
  LinkEvent,
  LinkObserver,
  LinkState,
  PeerDownHandler,
  Transport,
} from "./transport.js";
