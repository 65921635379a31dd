/**
 * Everything that can go wrong in a simulated cluster. Faults are plain data, so that a list of
 * them can be saved, shortened and repeated.
 *
 * A fault names a node by its place. Place 0 is the first node, place 1 the first that joined, and
 * so on. A node that replaces another takes its place. `forMs` says how long a fault lasts, or how
 * long a node stays down. All times are virtual.
 */
import type { PowerLoss } from "../cluster/stored-ledger.js";

interface Lasting {
  readonly forMs: number;
}
interface OfNode {
  readonly node: number;
}
interface PerFrame extends Lasting {
  /** The probability that the fault hits a frame. */
  readonly probability: number;
}

export type Fault =
  NetworkFault | WireFault | TheftFault | ProcessFault | DiskFault | PowerCut | ClockFault | MembershipFault;

export type NetworkFault =
  | ({ readonly kind: "loss" | "duplication" | "connection-reset" } & PerFrame)
  /** Frames are delayed by up to `byMs`, so that later ones overtake them. */
  | ({ readonly kind: "reordering"; readonly byMs: number } & PerFrame)
  | ({ readonly kind: "delay"; readonly minMs: number; readonly maxMs: number } & Lasting)
  /** Limits each direction of a link. */
  | ({ readonly kind: "bandwidth"; readonly bytesPerMs: number } & Lasting)
  /** No frames pass between `side` and the others. */
  | ({ readonly kind: "partition"; readonly side: readonly number[] } & Lasting)
  /** No frames pass from `side` to the others. The other direction works. */
  | ({ readonly kind: "one-way-partition"; readonly side: readonly number[] } & Lasting)
  /** Node i gets no frames from the places in `deaf[i]`. */
  | ({ readonly kind: "asymmetric-partition"; readonly deaf: readonly (readonly number[])[] } & Lasting)
  /** No frames pass between `side` and the others, but `bridge` reaches all nodes. */
  | ({ readonly kind: "bridge-partition"; readonly bridge: number; readonly side: readonly number[] } & Lasting)
  /** The link between two nodes fails and recovers again and again. */
  | ({ readonly kind: "flapping"; readonly a: number; readonly b: number; readonly periodMs: number } & Lasting)
  | BrokenLink;

/**
 * The link between two nodes is broken:
 * - `silent`: no frames pass.
 * - `resetting`: its connection is reset every `everyMs`. New connections work.
 * - `refusing`: no frames pass, and every `everyMs` the connection is reset and a new one is
 *   refused. To the node that is refused, the other one seems to have crashed.
 */
export interface BrokenLink extends Lasting {
  readonly kind: "broken-link";
  readonly a: number;
  readonly b: number;
  readonly how: "silent" | "resetting" | "refusing";
  /** Only the frames of `a` are stopped, and only `a` is refused. */
  readonly isOneWay: boolean;
  readonly everyMs: number;
}

/** An attacker on the network, who has no keys. */
export type WireFault = {
  readonly kind:
    | "wire-flip"
    | "wire-truncate"
    | "wire-replay"
    | "wire-reorder"
    | "wire-inject"
    | "wire-reflect"
    | "wire-splice"
    | "wire-delay"
    /**
     * The attacker sends many changed key exchanges and random frames in the names of all nodes.
     */
    | "wire-flood";
} & PerFrame;

/**
 * The node is down, and an attacker with its key takes its place on the network (`KeyThief`). Every
 * `everyMs`, the attacker sends a message to each other node: a request in the name of another node
 * or a client, or a consensus message from a later view.
 */
export type TheftFault = {
  readonly kind: "stolen-key-requests" | "stolen-key-views";
  readonly everyMs: number;
} & OfNode &
  Lasting;

export type ProcessFault =
  /** The node loses power, and all data that it has not synced. */
  | ({ readonly kind: "kill" } & OfNode & Lasting)
  /** Only the process is killed. Its machine closes the connections and refuses new ones. */
  | ({ readonly kind: "crash" } & OfNode & Lasting)
  /** The node hands its role over, answers the clients that wait, and ends in order. */
  | ({ readonly kind: "stop" } & OfNode & Lasting)
  /** The process stops for a while, as in a long garbage collection. */
  | ({ readonly kind: "pause" } & OfNode & Lasting)
  /** The node is killed, and restarts at once with its disk. */
  | ({ readonly kind: "restart" } & OfNode)
  /**
   * The node is killed, and restarts with the new release or application. If it has that already,
   * it goes back to the earlier one, unless the service has switched to new formats.
   */
  | ({ readonly kind: "upgrade" } & OfNode)
  /** The node is killed and loses its disk. A new node replaces it at once. */
  | ({ readonly kind: "restart-empty" } & OfNode)
  /** The node is killed. After its restart it does nothing for `startMs`. */
  | ({ readonly kind: "slow-start"; readonly startMs: number } & OfNode & Lasting);

/**
 * All `nodes` lose power together, and restart together. The fault waits up to `withinMs` until one
 * of them syncs entries, or until the first of them syncs a vote for another node. With `afterMs`
 * 0, power fails just before the data is durable. Otherwise it fails `afterMs` later, when the node
 * has already acted on it.
 */
export interface PowerCut extends Lasting {
  readonly kind: "power-cut";
  readonly nodes: readonly number[];
  readonly what: "entries" | "vote";
  readonly afterMs: number;
  /** How long each sync takes until the power fails. */
  readonly syncMs: number;
  readonly withinMs: number;
  /** What is left of unsynced writes. */
  readonly leaves: PowerLoss;
}

export type DiskFault =
  /**
   * Power fails while the disk writes. The disk keeps nothing of the unsynced writes, or a part
   * from their start, or random sectors. The fault waits up to `withinMs` for a write.
   */
  | ({ readonly kind: "lost-suffix" | "torn-write" | "reordered-writes"; readonly withinMs: number } & OfNode & Lasting)
  /** One bit of the ledger flips while the node is down. `at` says where, from 0 to 1. */
  | ({ readonly kind: "bit-rot"; readonly at: number } & OfNode & Lasting)
  /** The ledger loses its last bytes while the node is down, although they were synced. */
  | ({ readonly kind: "truncation"; readonly bytes: number } & OfNode & Lasting)
  /** The newest snapshot is damaged or deleted while the node is down. */
  | ({ readonly kind: "snapshot-damage" | "snapshot-lost" } & OfNode & Lasting)
  /** The node archives the entries that its oldest snapshot covers, if all voters have them. */
  | ({ readonly kind: "archive" } & OfNode)
  /** The node is killed, and cannot read its ledger for `forMs`. */
  | ({ readonly kind: "read-error" } & OfNode & Lasting)
  /** Writes fail. The node stops at its next write, and restarts after `forMs`. */
  | ({ readonly kind: "sync-error" | "disk-full" } & OfNode & Lasting)
  /** Each sync takes from `minMs` to `maxMs`. */
  | ({ readonly kind: "slow-disk"; readonly minMs: number; readonly maxMs: number } & OfNode & Lasting)
  /** The node is killed and loses its disk. After `forMs` a new node replaces it. */
  | ({ readonly kind: "wiped" } & OfNode & Lasting);

export type ClockFault =
  /**
   * The clock jumps. A jump back also restarts the node, because the clock of a running process
   * never goes back.
   */
  | ({ readonly kind: "clock-jump"; readonly byMs: number } & OfNode)
  /** The clock runs too fast or too slow. A `rate` of 1 is the true speed. */
  | ({ readonly kind: "clock-drift"; readonly rate: number } & OfNode & Lasting)
  | ({ readonly kind: "clock-stall" } & OfNode & Lasting)
  /** The time of day is wrong by hours or years. Timers are not affected. */
  | ({ readonly kind: "wrong-time"; readonly byMs: number } & OfNode & Lasting)
  /** The node restarts with a time of day that is wrong by hours or years. */
  | ({ readonly kind: "wrong-time-at-start"; readonly byMs: number } & OfNode & Lasting);

export type MembershipFault =
  /** A new node joins. */
  | { readonly kind: "add-node" }
  /** A node leaves the service. */
  | ({ readonly kind: "remove-node" } & OfNode)
  /** A new node replaces a working one. */
  | ({ readonly kind: "replace" } & OfNode);

export type FaultKind = Fault["kind"];

/** A fault with its time, counted from the start of the plan. */
export interface TimedFault {
  readonly atMs: number;
  readonly fault: Fault;
}
