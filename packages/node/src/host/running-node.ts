/** What `startNode` returns. */
import type { NodeId } from "@sealane/wire";
import type { NodeState, UpgradeState } from "@sealane/wire/api";
import type { Vitals } from "../base/vitals.js";

/**
 * `service` is the one that clients know, `node` the one that this node shows them, and `web` the
 * one that it shows web pages.
 */
export type CertificateName = "service" | "node" | "web";

export interface RunningNode {
  readonly nodeId: NodeId;
  /** `host:port` at which other nodes find this node. */
  readonly nodeAddress: string;
  /** `host:port` at which clients find this node. */
  readonly apiAddress: string;
  /** `https://` and `apiAddress`. */
  readonly apiUrl: string;
  /** `host:port` where web pages connect, if there is such a port. */
  readonly webAddress: string | undefined;
  /**
   * The certificate of the service, PEM. Clients and new nodes trust only this certificate.
   * Undefined until the node knows its service.
   */
  readonly serviceCertificate: string | undefined;
  /**
   * The host name of `apiAddress`, if members have not endorsed this node for it. Then clients
   * refuse the node until members vote to trust it again. Replication continues.
   */
  readonly unendorsedHost: string | undefined;
  /** @internal Set if strangers get in. With `closing`, they may do so only at other nodes. */
  readonly access?: "public" | "closing" | undefined;
  /** Why the quote of an attested node may prove little, in sentences for its operator. */
  readonly quoteWarnings?: readonly string[];
  /** Resolves when the node takes part in its service. Rejects if it stops before that. */
  readonly ready: Promise<void>;
  /**
   * Resolves when the service has removed this node and no longer needs it. From then on the node
   * only answers questions about itself, and it cannot be started again. Rejects if it stops before
   * that.
   */
  readonly retired: Promise<void>;
  /** Resolves when the node has stopped. Rejects with the `NodeError` that stopped it. */
  readonly closed: Promise<void>;
  /** The role, view, progress and peers of the node at this moment. */
  state(): NodeState;
  /**
   * Which releases the nodes run, and what an upgrade waits for. Only the primary knows the
   * releases of the others. Undefined until the node takes part.
   */
  readonly upgrade: UpgradeState | undefined;
  /** Numbers for the operator of this node. Undefined until the node takes part. */
  readonly vitals: Vitals | undefined;
  /** When each certificate that this node has now ends, in ms since 1970. */
  readonly certificateEnds: ReadonlyMap<CertificateName, number>;
  /**
   * Makes another node the primary if this one leads. Call it before `stop`, so that clients need
   * not wait for an election. Resolves after one election timeout at the latest, also if no node
   * has taken over.
   */
  handOver(): Promise<void>;
  /** Stops the node. It saves its state to disk and closes its connections. */
  stop(): Promise<void>;
}
