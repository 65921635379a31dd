/** What surrounds the process of a simulated node: its clients, its machine and the network. */
import type { CoreConfig, Input } from "@sealane/node/core";
import type { InMemoryNetwork } from "@sealane/transport";
import type { NodeId } from "@sealane/wire";
import type { NodeClock } from "./node-clock.js";
import type { NodeObserver } from "./node-observer.js";
import type { WorkCosts } from "./processor.js";
import type { RunTrace } from "./run-trace.js";
import type { SimulatedDisk } from "./simulated-disk.js";
import type { SimulatedPages } from "./simulated-pages.js";
import type { SimulatedSnapshots } from "./simulated-snapshots.js";

export interface Answer {
  readonly status: number;
  readonly body: Uint8Array;
  readonly location?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface SimulatedRequest {
  readonly method: string;
  readonly path: string;
  /** Names are in lower case. */
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: Uint8Array;
  /** DER. */
  readonly callerCertificate?: Uint8Array;
}

/** The client's end of a session. */
export interface SessionClient {
  handleMessage(message: Uint8Array): void;
  /** The node has ended the session, or its process has. */
  handleEnd(): void;
}

export type SimulatedConfig = Omit<CoreConfig, "start" | "observe">;

/** What outlives a process. */
export interface HostMachine {
  readonly id: NodeId;
  readonly config: SimulatedConfig;
  readonly clock: NodeClock;
  readonly disk: SimulatedDisk;
  readonly snapshots: SimulatedSnapshots;
  readonly pages: SimulatedPages | undefined;
  /** Called when the process ends without being killed. */
  onDownfall(): void;
}

/** What a node answers when another one asks which nodes the service has. */
export type NetworkAnswer = Omit<Extract<Input, { type: "network" }>, "type">;

/** The parts of the simulation that all nodes share. */
export interface HostWorld {
  readonly hasEvents?: boolean | undefined;
  readonly network: InMemoryNetwork;
  readonly trace: RunTrace;
  readonly observer?: NodeObserver | undefined;
  /** Without them, work takes no time. */
  readonly costs?: WorkCosts | undefined;
  /**
   * Asks the node with this API address for the service's nodes. Undefined if it does not answer.
   */
  networkAt(apiAddress: string): NetworkAnswer | undefined;
  /** The time of day of each other voter; undefined for those that do not answer. */
  timesOfOthers?(self: NodeId): readonly (number | undefined)[];
}
