/**
 * Watches all nodes of a cluster. After each turn of a node it checks the invariants of
 * docs/spec/consensus.md §15, and the application's own invariant on each new committed state. It
 * builds its own copy of each node's log from what the node stores.
 */
import type { Reader } from "@sealane/kv";
import {
  type App,
  defineApp,
  everyone,
  type NodeCore,
  type NodeEvent,
  type Output,
  type Role,
  read,
} from "@sealane/node/core";
import { errorMessage, formatTxId, type NodeId, type Seqno, seqno, type TxId } from "@sealane/wire";
import type { NodeObserver, ObservedHost } from "../cluster/node-observer.js";
import { Invariants } from "../invariants/invariants.js";
import { copyOf, type Observed, type ObservedReplica } from "../invariants/observed.js";
import { ObservedLog } from "../invariants/observed-log.js";
import { checkRoleChange } from "../invariants/step-properties.js";
import { short, ViolationError } from "../violation.js";
import { EntryReader } from "./entry-reader.js";

/** Checks the committed state of a node. Throws an error when the state is wrong. */
export type StateInvariant = (committed: Reader) => void;

/** A node from its start until it goes down. */
interface Watched extends Observed {
  readonly core: NodeCore;
  readonly log: ObservedLog;
  replica: ObservedReplica;
  role: Role;
  /** The node's committed maps. They change with the node. */
  readonly committed: Reader;
}

export class ClusterChecks implements NodeObserver {
  readonly invariants = new Invariants("service", { hasWindows: true });
  readonly #entries = new EntryReader();
  readonly #window = new StateWindow();
  readonly #invariant: StateInvariant | undefined;
  /** The nodes that are up. */
  readonly #watched = new Map<NodeId, Watched>();
  /** The nodes that are down, with the logs on their disks. */
  readonly #resting = new Map<NodeId, Observed>();
  readonly #lives = new Map<NodeId, number>();

  constructor(invariant?: StateInvariant) {
    this.#invariant = invariant;
  }

  /** Adds a route to the application through which these checks read its committed maps. */
  through(app: App): App {
    return this.#window.added(app);
  }

  /** The number of times that a node has started. */
  lifeOf(node: NodeId): number {
    return this.#lives.get(node) ?? 0;
  }

  /** The committed maps of a node; undefined while it is down. */
  committedOf(node: NodeId): Reader | undefined {
    return this.#watched.get(node)?.committed;
  }

  /**
   * Must be called when a node answers that a transaction is committed.
   * @throws {ViolationError} `acknowledged-lost` when no node has committed it.
   */
  handleAcknowledged(node: NodeId, txId: TxId): void {
    if (this.invariants.committed[txId.seqno - 1]?.view === txId.view) return;
    const which = formatTxId(txId);
    throw new ViolationError(
      "acknowledged-lost",
      `${short(node)} answered that ${which} is committed, but no node has committed it`,
    );
  }

  handleStart(node: ObservedHost, core: NodeCore, nowMs: number): void {
    const log = this.#logOf(node);
    const { replication } = core;
    const watched: Watched = {
      id: node.id,
      core,
      log,
      replica: copyOf(replication),
      role: "none",
      committed: this.#window.open(core, nowMs),
    };
    this.#watched.set(node.id, watched);
    this.#resting.delete(node.id);
    this.#lives.set(node.id, this.lifeOf(node.id) + 1);
    this.invariants.forget(node.id);
  }

  handleOutput(node: ObservedHost, output: Output): void {
    const watched = this.#watched.get(node.id);
    if (watched === undefined) return;
    if (output.type === "append") this.#append(watched.log, output.entries);
    if (output.type === "truncate") watched.log.truncate(output.to);
    if (output.type === "event") this.#handleEvent(watched, output.event);
  }

  #handleEvent(watched: Watched, event: NodeEvent): void {
    switch (event.type) {
      case "snapshot-failed":
        // All nodes must write the same snapshot at the same seqno.
        if (event.problem !== "differs") break;
        throw new ViolationError("wrong-state", `${short(watched.id)}: ${event.message}`);
      case "application-failed":
        // Otherwise a workload that takes every error for a refusal would pass without one success.
        throw new ViolationError("application", `${event.what} failed. ${event.why}`);
      case "role":
        if (watched.core.isRetired && watched.core.replication.retirementPhase !== "retired-committed") {
          this.#checkRemoved(watched.id);
        } else checkRoleChange(watched.id, watched.role, event.role, watched.core.replication.retirementPhase);
        watched.role = event.role;
    }
  }

  /** Other nodes have told this one that it was removed. This must be true. */
  #checkRemoved(id: NodeId): void {
    if (this.invariants.committed.some(({ retired }) => retired?.includes(id))) return;
    throw new ViolationError("wrong-state", `${short(id)} believes that it was removed, but it was not`);
  }

  handleTurn(node: ObservedHost): void {
    const watched = this.#watched.get(node.id);
    if (watched === undefined) return;
    const { replication, pendingAppends } = watched.core;
    // A primary may have sent entries that it has not stored yet.
    this.#append(watched.log, pendingAppends);
    const live = { id: node.id, replica: replication, log: watched.log };
    if (!this.invariants.hasChanged(live)) return;
    const before = watched.replica.commitSeqno;
    watched.replica = copyOf(replication);
    this.invariants.check([...this.#watched.values()], [...this.#resting.values()]);
    if (replication.commitSeqno > before) this.#checkState(watched);
  }

  /**
   * The log on a node's disk. A snapshot replaces the first entries, so the log gets the committed
   * entries there. If the snapshot was wrong, the later entries would not fit them.
   */
  #logOf({ id, disk }: ObservedHost): ObservedLog {
    const log = new ObservedLog();
    const before = this.invariants.committed.slice(0, disk.ledger.firstSeqno - 1);
    if (before.length < disk.ledger.firstSeqno - 1) {
      const what = `${short(id)} starts at ${disk.ledger.firstSeqno}, but the entries before it are not committed`;
      throw new ViolationError("agreement", what);
    }
    log.append(...before, ...disk.ledger.entries.map((bytes) => this.#entries.read(bytes)));
    return log;
  }

  /** @param entries - The log may have some of them already. */
  #append(log: ObservedLog, entries: readonly { readonly seqno: Seqno; readonly bytes: Uint8Array }[]): void {
    const fresh = entries.filter((entry) => entry.seqno > log.length);
    if (fresh.length > 0) log.append(...fresh.map(({ bytes }) => this.#entries.read(bytes)));
  }

  handleEnd(node: ObservedHost): void {
    const watched = this.#watched.get(node.id);
    if (watched === undefined || !this.#watched.delete(node.id)) return;
    const log = this.#logOf(node);
    const replica: ObservedReplica = { ...watched.replica, ...node.disk.hardState, ...AT_REST };
    this.#resting.set(node.id, { id: node.id, log, replica });
  }

  #checkState({ id, committed, replica }: Watched): void {
    try {
      this.#invariant?.(committed);
    } catch (cause) {
      const why = errorMessage(cause);
      throw new ViolationError("application", `the state of ${short(id)} at ${replica.commitSeqno}: ${why}`, {
        cause,
      });
    }
  }
}

/** A node that is down has no role, and reports nothing as committed. */
const AT_REST = { role: "none", commitSeqno: seqno(0), retirementPhase: undefined } as const;

const WINDOW_PATH = "/simulation/committed";
/** Clients never use this request id. */
const WINDOW_REQUEST = -1;

/**
 * Reads the committed maps of a core without special access: it adds a route to the application,
 * and keeps the reader that the route's handler gets.
 */
class StateWindow {
  #reader: Reader | undefined;

  added(app: App): App {
    const look = read({
      allow: everyone,
      handler: (state) => {
        this.#reader = state; // it stays valid, and shows later changes too
        return {};
      },
    });
    const { routes } = defineApp({ name: "window", endpoints: { [`GET ${WINDOW_PATH}`]: look } });
    // The node must answer even if the application does not fit the data.
    const open = routes.map((route) => ({ ...route, right: { ...route.right, sender: "anybody" as const } }));
    return { ...app, routes: [...app.routes, ...open] };
  }

  open(core: NodeCore, nowMs: number): Reader {
    // A serializable read uses the committed state of this node, whatever its role is.
    const path = `${WINDOW_PATH}?consistency=serializable`;
    const request = { id: WINDOW_REQUEST, method: "GET", path, body: new Uint8Array(0) };
    core.handle({ type: "request", request }, nowMs);
    const reader = this.#reader;
    this.#reader = undefined;
    if (reader === undefined) throw new Error("the application lacks the route for these checks");
    return reader;
  }
}
