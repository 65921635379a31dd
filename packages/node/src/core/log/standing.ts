/**
 * This node's place in its service. The node's own log tells it, unless other nodes have said that
 * the service has removed this node.
 */
import type { Replica, Role as ReplicaRole } from "@sealane/consensus";
import type { NodeId } from "@sealane/wire";
import type { Role } from "../../base/events.js";

export class OwnStanding {
  readonly #id: NodeId;
  readonly #replica: Pick<Replica, "role" | "activeNodes" | "retirementPhase">;
  readonly #recordedAsSpare: () => boolean;
  /**
   * Once a node is removed, nobody sends it entries. So its own log may never say that it was
   * removed.
   */
  #wasRemoved = false;

  /** @param recordedAsSpare - Whether the service's records say that this node is a spare. */
  constructor(
    id: NodeId,
    replica: Pick<Replica, "role" | "activeNodes" | "retirementPhase">,
    recordedAsSpare: () => boolean = () => false,
  ) {
    this.#id = id;
    this.#replica = replica;
    this.#recordedAsSpare = recordedAsSpare;
  }

  /**
   * Whether other nodes have said that this node was removed. This never changes back. Such a node
   * sends nothing.
   */
  get wasRemoved(): boolean {
    return this.#wasRemoved;
  }

  get role(): Role {
    return this.#wasRemoved ? "none" : ROLES[this.#replica.role];
  }

  /**
   * Whether this node is in a configuration that is in force. A joining node is in one as soon as
   * it has received the entry that trusts it.
   */
  get isVoter(): boolean {
    return this.#replica.activeNodes.includes(this.#id);
  }

  /** Whether this node follows the log, but counts for no majority until another node fails. */
  get isSpare(): boolean {
    return this.phase === "spare";
  }

  /** Whether this node was removed and the service no longer needs it. This never changes back. */
  get isRetired(): boolean {
    return this.#wasRemoved || this.#replica.retirementPhase === "retired-committed";
  }

  get phase(): "joining" | "active" | "spare" | "retiring" | "retired" {
    if (this.isRetired) return "retired";
    if (this.#replica.retirementPhase !== undefined) return "retiring";
    if (this.isVoter) return "active";
    return this.#recordedAsSpare() ? "spare" : "joining";
  }

  handleRemoved(): void {
    this.#wasRemoved = true;
  }
}

const ROLES = {
  none: "none",
  backup: "backup",
  "pre-vote-candidate": "candidate",
  candidate: "candidate",
  primary: "primary",
} as const satisfies Record<ReplicaRole, Role>;
