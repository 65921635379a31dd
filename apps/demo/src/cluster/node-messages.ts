/** The messages between the cluster and a node's process, over the IPC channel between them. */
import type { NodeState } from "@sealane/wire/api";
import type { ExchangeRow } from "../server/feed.js";

/** How the process starts its node. Addresses are `host:port`. */
export interface NodeSettings {
  readonly dataDir: string;
  readonly service:
    | { readonly type: "new" | "resume" }
    | { readonly type: "join"; readonly url: string; readonly serviceCertificate: string };
  readonly nodePort: number;
  readonly published: string;
  readonly apiPort: number;
  readonly timeouts: Timeouts;
}

export interface Timeouts {
  readonly electionTimeoutMs: number;
  readonly heartbeatMs: number;
  readonly commitTimeoutMs: number;
}

/** One event as the process saw it. The dashboard turns the ids of nodes into their indices. */
export interface ObservedEvent extends Omit<ExchangeRow, "number" | "node" | "peer"> {
  readonly peer: string | null;
}

export type FromNode =
  /** The cluster answers with the `NodeSettings`. */
  | { readonly type: "ready" }
  | { readonly type: "started"; readonly nodeId: string }
  | {
      readonly type: "batch";
      readonly state: NodeState;
      readonly events: readonly ObservedEvent[];
      readonly dropped: number;
    }
  /** The node failed. The process exits with code 1 directly after this message. */
  | { readonly type: "failed"; readonly message: string };
