/** The parts of a node that every feature may use. */
import type { Outputs } from "../../base/outputs.js";
import type { Router } from "../../base/routing.js";
import type { CoreConfig } from "../config.js";
import type { Actions, JoinerCheck, Route } from "../feature.js";
import type { EntryReads } from "../log/entry-reads.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { Peers } from "../peers/peers.js";
import type { Machine } from "../state/machine.js";
import type { CallerKeys } from "./caller-keys.js";
import type { Execution } from "./execution.js";
import type { Forwarder } from "./forwarder.js";

/** @typeParam Output - What the feature may ask of the host. */
export interface NodeParts<Output = never> {
  readonly config: CoreConfig;
  readonly outputs: Outputs<Output>;
  readonly machine: Machine;
  readonly log: ReplicatedLog;
  readonly entryReads: EntryReads;
  readonly peers: Peers;
  readonly forwarder: Forwarder;
  readonly execution: Execution;
  readonly callers: CallerKeys;
  /** What all features bring together. It exists from the event `start` on. */
  features(): { readonly actions: Actions; readonly admit: JoinerCheck };
  /** All routes of this node. They exist from the event `start` on. */
  router(): Router<Route>;
}
