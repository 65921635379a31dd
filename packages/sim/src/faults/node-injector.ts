/**
 * Causes faults in processes, disks and clocks, and changes the voters of the service.
 *
 * No service could survive two kinds of faults, so this class does not cause them. It does not
 * destroy more nodes than a quorum can lose, and it does not restart a node that has lost synced
 * data. In a real service, the operator must not restart such a node (docs/guarantees.md).
 */
import type { SimulatedNode } from "../cluster/simulated-node.js";
import { ArmedFaults, NO_LATENCY_MS } from "./armed-faults.js";
import type { ClockFault, DiskFault, Fault, MembershipFault, PowerCut, ProcessFault, TheftFault } from "./fault.js";
import type { FaultCounter } from "./fault-counter.js";
import type { FaultTimers, FaultyWorld } from "./faulty-world.js";
import { KeyThief } from "./key-thief.js";
import { Restarts } from "./restarts.js";

/** Faults keep the number of voters in this range. */
const NODES_MIN = 2;
const NODES_MAX = 7;
/**
 * Before a fault destroys a node, it waits until a change of voters has ended. This is how long it
 * waits at most, and how often it checks.
 */
const LOSS_WAIT_MS = 3_000;
const LOSS_POLL_MS = 5;
/** How often a node that stops checks whether another one has taken its role. */
const HAND_OVER_POLL_MS = 5;

/** These faults never end a process, or check by themselves that the service can spare it. */
const SAFE_FOR_KEYS: ReadonlySet<Fault["kind"]> = new Set<Fault["kind"]>([
  "pause",
  "clock-drift",
  "clock-stall",
  "wrong-time",
  "slow-disk",
  "archive",
  "restart-empty",
  "wiped",
]);

export type NodeFault = Extract<Fault, { readonly node: number }>;

export class NodeInjector {
  readonly #world: FaultyWorld;
  readonly #timers: FaultTimers;
  readonly #counter: FaultCounter;
  readonly #restarts: Restarts;
  readonly #armed: ArmedFaults;
  readonly #thieves = new Set<KeyThief>();
  /** The nodes that hand their role over before they stop. */
  readonly #leaving = new Set<SimulatedNode>();

  constructor(world: FaultyWorld, timers: FaultTimers, counter: FaultCounter) {
    this.#world = world;
    this.#timers = timers;
    this.#counter = counter;
    this.#restarts = new Restarts(world);
    this.#armed = new ArmedFaults(world, timers, counter, (node, forMs) => {
      this.#leaving.delete(node);
      this.#restarts.restartAfter(node, forMs);
    });
  }

  disturb(fault: NodeFault): void {
    const node = this.#world.places[fault.node];
    if (node === undefined || !node.isUp) return;
    if (this.#world.isAttested && !SAFE_FOR_KEYS.has(fault.kind)) {
      // No file has a key that a thief could steal.
      if (fault.kind.startsWith("stolen-key") || !this.#canSpare(node)) return;
    }
    switch (fault.kind) {
      case "kill":
      case "crash":
      case "stop":
      case "pause":
      case "restart":
      case "upgrade":
      case "restart-empty":
      case "slow-start":
        this.#disturbProcess(node, fault);
        break;
      case "stolen-key-requests":
      case "stolen-key-views":
        this.#steal(node, fault);
        break;
      case "clock-jump":
      case "clock-drift":
      case "clock-stall":
      case "wrong-time":
      case "wrong-time-at-start":
        this.#disturbClock(node, fault);
        break;
      case "remove-node":
      case "replace":
        this.#changeVoters(node, fault);
        break;
      default:
        this.#disturbDisk(node, fault);
        break;
    }
  }

  /** An attested node that is about to stop is as good as lost. */
  #canSpare(node: SimulatedNode): boolean {
    const { isAttested, roster } = this.#world;
    return roster.canSpare(node) && !(isAttested && this.#armed.size + this.#leaving.size > 0);
  }

  addNode(fault: Extract<MembershipFault, { kind: "add-node" }>): void {
    const { places, roster } = this.#world;
    if (roster.size >= NODES_MAX || !roster.canGrow) return;
    const free = places.findIndex((node) => !roster.has(node));
    this.#world.join(free < 0 ? places.length : free);
    this.#counter.count(fault);
  }

  /** Waits for the moment that the fault describes. The fault counts only if that moment comes. */
  cutPower(fault: PowerCut): void {
    if (this.#world.isAttested) return; // only the members' shares survive that
    this.#armed.cutPower(fault);
  }

  healAll(): void {
    for (const thief of this.#thieves) this.#endTheft(thief);
    this.#armed.healAll();
    for (const node of this.#leaving) this.#stopAfterHandOver(node, 0, 0);
    for (const node of this.#world.places) {
      node.clock.setRate(1, this.#world.nowMs);
      node.clock.wrongByMs = 0;
      node.disk.latencyMs = NO_LATENCY_MS;
      node.disk.failsToRead = false;
      if (node.isPaused) node.resume();
    }
    this.#restarts.healAll();
  }

  #steal(node: SimulatedNode, fault: TheftFault): void {
    this.#endNode(node);
    const thief = new KeyThief(this.#world, node, fault.kind);
    this.#thieves.add(thief);
    const act = (): void => {
      if (!this.#thieves.has(thief)) return;
      thief.act(() => this.#counter.countOnce(fault));
      this.#timers.after(fault.everyMs, act);
    };
    act();
    // The theft must end before the node restarts.
    this.#timers.after(fault.forMs, () => this.#endTheft(thief));
    this.#restarts.restartAfter(node, fault.forMs);
  }

  #endTheft(thief: KeyThief): void {
    if (this.#thieves.delete(thief)) thief.end();
  }

  #disturbProcess(node: SimulatedNode, fault: ProcessFault): void {
    switch (fault.kind) {
      case "kill":
        this.#takeDown(node, fault.forMs);
        break;
      case "crash":
        this.#takeDown(node, fault.forMs);
        for (const other of this.#world.places)
          if (other !== node) this.#world.network.reset(other.id, node.id, "refused");
        break;
      case "stop":
        if (node.isPaused) return;
        node.leave(this.#world.nowMs);
        this.#leaving.add(node);
        this.#stopAfterHandOver(node, fault.forMs, node.config.timing.electionTimeoutMs);
        break;
      case "restart":
        this.#takeDown(node, 0);
        break;
      case "upgrade":
        this.#takeDown(node, 0);
        if (!this.#world.change(node)) return;
        break;
      case "slow-start":
        this.#takeDown(node, fault.forMs);
        this.#timers.after(fault.forMs, () => this.#pause(node, fault.startMs));
        break;
      case "pause":
        if (node.isPaused) return;
        this.#pause(node, fault.forMs);
        break;
      case "restart-empty":
        this.#loseWhenSpared(node, fault, 0);
        return;
      default:
        fault satisfies never;
    }
    this.#counter.count(fault);
  }

  #disturbDisk(node: SimulatedNode, fault: DiskFault): void {
    const { disk } = node;
    switch (fault.kind) {
      case "lost-suffix":
      case "torn-write":
      case "reordered-writes":
        this.#armed.arm(node, fault, fault.withinMs);
        disk.armed = { at: "write", how: fault.kind };
        return; // counted when the disk writes
      case "sync-error":
      case "disk-full":
        this.#armed.arm(node, fault, fault.forMs);
        disk.failsToWrite = true;
        return;
      case "bit-rot":
        this.#damage(node, fault, () => disk.ledger.flipBit(fault.at));
        return;
      case "truncation":
        this.#damage(node, fault, () => disk.ledger.cutEnd(fault.bytes));
        return;
      case "snapshot-damage":
        this.#damage(node, fault, () => node.snapshots.damageNewest());
        return;
      case "snapshot-lost":
        this.#damage(node, fault, () => node.snapshots.loseNewest());
        return;
      case "archive":
        if (!this.#archive(node)) return;
        break;
      case "read-error":
        disk.failsToRead = true;
        this.#takeDown(node, 0);
        this.#timers.after(fault.forMs, () => {
          disk.failsToRead = false;
        });
        break;
      case "slow-disk":
        disk.latencyMs = [fault.minMs, fault.maxMs];
        this.#timers.after(fault.forMs, () => {
          disk.latencyMs = NO_LATENCY_MS;
        });
        break;
      case "wiped":
        this.#loseWhenSpared(node, fault, fault.forMs);
        return;
      default:
        fault satisfies never;
    }
    this.#counter.count(fault);
  }

  #disturbClock(node: SimulatedNode, fault: ClockFault): void {
    const { clock } = node;
    switch (fault.kind) {
      case "clock-jump":
        if (fault.byMs < 0) this.#takeDown(node, 0);
        clock.jump(fault.byMs);
        break;
      case "clock-drift":
      case "clock-stall":
        clock.setRate(fault.kind === "clock-drift" ? fault.rate : 0, this.#world.nowMs);
        this.#timers.after(fault.forMs, () => clock.setRate(1, this.#world.nowMs));
        break;
      case "wrong-time":
      case "wrong-time-at-start":
        if (fault.kind === "wrong-time-at-start") this.#takeDown(node, 0);
        clock.wrongByMs = fault.byMs;
        this.#timers.after(fault.forMs, () => {
          clock.wrongByMs = 0;
        });
        break;
      default:
        fault satisfies never;
    }
    this.#counter.count(fault);
  }

  #changeVoters(node: SimulatedNode, fault: Exclude<MembershipFault, { kind: "add-node" }>): void {
    const { roster, places } = this.#world;
    if (fault.kind === "remove-node") {
      if (roster.size <= NODES_MIN || !this.#canSpare(node)) return;
      this.#remove(node);
      this.#counter.count(fault);
    } else if (roster.canGrow && this.#canSpare(node)) {
      this.#world.join(places.indexOf(node)).whenActive(() => this.#remove(node));
      this.#counter.count(fault);
    }
  }

  /** Removes a node, and switches it off once it has retired. */
  #remove(node: SimulatedNode): void {
    this.#world.remove(node, () => {
      this.#restarts.forget(node);
      this.#endNode(node);
    });
  }

  /**
   * Archives the entries that the oldest snapshot covers, unless a voter still needs them.
   * @returns false when there was nothing to archive.
   */
  #archive(node: SimulatedNode): boolean {
    const { snapshots, disk } = node;
    const { oldest } = snapshots;
    if (oldest === undefined || snapshots.isDamaged(oldest)) return false;
    const held = this.#world.roster.live.map(({ secured }) => secured);
    if (Math.min(disk.hardState.commitSeqno, ...held) < oldest.seqno) return false;
    const { firstSeqno } = disk.ledger;
    node.archive(this.#world.nowMs);
    return disk.ledger.firstSeqno > firstSeqno;
  }

  #damage(node: SimulatedNode, fault: Extract<DiskFault, { forMs: number }>, damage: () => boolean): void {
    const { roster } = this.#world;
    if (!this.#canSpare(node)) return;
    roster.markDamaged(node);
    this.#takeDown(node, fault.forMs);
    if (damage()) this.#counter.count(fault);
  }

  #pause(node: SimulatedNode, forMs: number): void {
    if (!node.isUp) return;
    node.pause();
    this.#timers.after(forMs, () => node.resume());
  }

  /** Like a real host, the node waits for at most `waitMs`. */
  #stopAfterHandOver(node: SimulatedNode, downMs: number, waitMs: number): void {
    if (!this.#leaving.has(node)) return; // another fault has ended it
    if (!this.#world.hasLeft(node) && waitMs > 0) {
      this.#timers.after(HAND_OVER_POLL_MS, () => this.#stopAfterHandOver(node, downMs, waitMs - HAND_OVER_POLL_MS));
      return;
    }
    node.stop(this.#world.nowMs);
    this.#takeDown(node, downMs);
  }

  #takeDown(node: SimulatedNode, forMs: number): void {
    this.#endNode(node);
    this.#restarts.restartAfter(node, forMs);
  }

  /**
   * Destroys a node with its data; a new node replaces it later. If voters are changing, it waits
   * until the change is complete. Right after a change, the loss of a node is hardest to survive.
   */
  #loseWhenSpared(node: SimulatedNode, fault: NodeFault, downMs: number, waitMs = LOSS_WAIT_MS): void {
    const { roster } = this.#world;
    if (this.#canSpare(node)) {
      this.#endNode(node);
      roster.lose(node);
      this.#counter.count(fault);
      this.#restarts.restartAfter(node, downMs);
    } else if (!roster.isSettled && waitMs > 0) {
      this.#timers.after(LOSS_POLL_MS, () => {
        if (node.isUp) this.#loseWhenSpared(node, fault, downMs, waitMs - LOSS_POLL_MS);
      });
    }
  }

  #endNode(node: SimulatedNode): void {
    this.#leaving.delete(node);
    this.#armed.disarm(node);
    node.kill();
  }
}
