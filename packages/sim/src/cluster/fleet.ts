/** The machines of a simulated cluster. It creates them, lets them join, and removes them. */
import type { CryptoSuite } from "@sealane/crypto";
import { SIGNING_DEFAULTS } from "@sealane/node/core";
import type { InMemoryNetwork } from "@sealane/transport";
import { type Seqno, View } from "@sealane/wire";
import type { Timeline } from "../faults/timeline.js";
import type { SeededRandom } from "../random.js";
import { attestedOn, chipAt } from "./attested.js";
import type { ClusterOptions } from "./cluster-options.js";
import type { Consortium, OwnConfig } from "./consortium.js";
import { Joining, type JoiningWorld, type Trust } from "./joining.js";
import type { NodeObserver } from "./node-observer.js";
import type { Programs } from "./programs.js";
import { removeNode } from "./removing.js";
import type { RequestWorld } from "./repeated-request.js";
import { Roster } from "./roster.js";
import type { RunTrace } from "./run-trace.js";
import { type NetworkAnswer, type SimulatedConfig, SimulatedNode, type SimulatedWorld } from "./simulated-node.js";
import { openSnapshot, type SnapshotFile } from "./simulated-snapshots.js";

export const ELECTION_TIMEOUT_MS = 1_000;

/** The parts of a cluster that its machines need. */
export interface FleetWorld {
  readonly nowMs: number;
  readonly suite: CryptoSuite;
  readonly random: SeededRandom;
  /** The random numbers of the disks. */
  readonly disks: SeededRandom;
  readonly network: InMemoryNetwork;
  readonly trace: RunTrace;
  readonly timeline: Timeline;
  readonly consortium: Consortium;
  readonly observer: NodeObserver;
  /** A joiner has started. */
  onStarted(): void;
}

export class Fleet {
  /** All nodes that were ever created, in order. */
  readonly nodes: SimulatedNode[] = [];
  /** The current node at each place. */
  readonly places: SimulatedNode[] = [];
  readonly roster = new Roster();
  readonly #options: ClusterOptions;
  readonly #programs: Programs;
  readonly #world: FleetWorld;
  #nextNumber = 0;

  constructor(options: ClusterOptions, programs: Programs, world: FleetWorld) {
    this.#options = options;
    this.#programs = programs;
    this.#world = world;
  }

  /**
   * @param place - The place of the node to replace, or the next free place.
   * @param way - The ballot that lets the node in, or the attested node that it succeeds.
   */
  join(place: number, via?: SimulatedNode, way: Trust | SimulatedNode = "trust-node"): Joining {
    const old = typeof way === "string" ? undefined : way;
    const start: JoiningWorld["start"] = (own, network, snapshot, running) => {
      const config = this.#world.consortium.joinerConfig(own, network);
      if (snapshot !== undefined && openSnapshot(snapshot, config) === undefined) {
        return undefined;
      }
      running?.kill();
      const heir = running === undefined && snapshot === undefined ? old : undefined;
      const node = running ?? this.add(config, place, heir);
      const { nodes, view = View.parse(1) } = network;
      if (heir !== undefined) node.inherit({ nodes, view }, this.#world.nowMs);
      else if (snapshot === undefined) node.start({ type: "join", nodes, view }, this.#world.nowMs);
      else node.startFrom(snapshot, config, { nodes, view }, this.#world.nowMs);
      this.#world.onStarted();
      return node;
    };
    const snapshotSince = (since: Seqno): SnapshotFile | undefined => this.#snapshotSince(since);
    const world = Object.assign(this.#requestWorld(), { start, snapshotSince });
    const joining = new Joining(world, this.ownConfig(old), way, via);
    this.roster.addJoining(joining);
    return joining;
  }

  /**
   * The newest snapshot of a random node, unless it is damaged. All voters must already have its
   * entries, because a node that starts from it cannot send them (docs/guarantees.md).
   */
  #snapshotSince(since: Seqno): SnapshotFile | undefined {
    const { live } = this.roster;
    const known = Math.min(...live.map(({ secured }) => secured));
    const files = live.flatMap((node) => {
      const file = node.isUp && !node.isPaused ? node.snapshots.newest : undefined;
      return file !== undefined && file.seqno >= since && file.seqno <= known ? [{ node, file }] : [];
    });
    if (files.length === 0) return undefined;
    const { node, file } = this.#world.random.pick(files);
    return node.snapshots.isDamaged(file) ? undefined : file;
  }

  remove(node: SimulatedNode, whenRetired: () => void, via?: SimulatedNode): void {
    this.roster.addLeaving(node);
    const retired = (): void => {
      this.roster.remove(node);
      whenRetired();
    };
    removeNode(this.#requestWorld(node), node, retired, via);
  }

  /** @param except - This node gets no requests. */
  #requestWorld(except?: SimulatedNode): RequestWorld {
    const fleet = this;
    return {
      consortium: this.#world.consortium,
      timeline: this.#world.timeline,
      get nowMs() {
        return fleet.#world.nowMs;
      },
      pickNode: (apiAddress) => fleet.#pickMember(apiAddress, except),
    };
  }

  #pickMember(apiAddress: string | undefined, except: SimulatedNode | undefined): SimulatedNode | undefined {
    const up = this.roster.live.filter((node) => node !== except && node.isUp && !node.isPaused);
    const known = up.find(({ config }) => config.apiAddress === apiAddress);
    return known ?? (up.length === 0 ? undefined : this.#world.random.pick(up));
  }

  /** @param old - The node whose machine the new one has. */
  ownConfig(old?: SimulatedNode): OwnConfig {
    const {
      electionTimeoutMs: usualMs = ELECTION_TIMEOUT_MS,
      heartbeatMs = 100,
      commitTimeoutMs = 3_000,
      voting = {},
      snapshotEvery,
      upgradeAfterMs,
      replaceAfterMs,
      before,
    } = this.#options;
    // During an upgrade, joiners run either program.
    const isOld = before !== undefined && (this.places.length === 0 || this.#world.random.chance(0.5));
    const { keyPair, id, encryption } = this.#world.consortium.newIdentity();
    const number = this.#nextNumber++;
    const { electionTimeoutMs = usualMs, ...own } = this.#options.settingsOf?.(number) ?? {};
    const { nodeAddress = `node${number}.sim:7001`, apiAddress = `node${number}.sim:8001` } = old?.config ?? {};
    return {
      suite: this.#world.suite,
      ...this.#programs.current,
      ...(isOld && before),
      id,
      keyPair,
      encryption,
      nodeAddress,
      apiAddress,
      ...(this.#options.attested === true && { attested: attestedOn(id, { chipId: chipAt(apiAddress) }) }),
      timing: { electionTimeoutMs, heartbeatMs, commitTimeoutMs },
      signing: SIGNING_DEFAULTS,
      ...voting,
      ...own,
      ...(snapshotEvery === undefined ? {} : { snapshotEvery }),
      ...(upgradeAfterMs === undefined ? {} : { upgradeAfterMs }),
      ...(replaceAfterMs === undefined ? {} : { replaceAfterMs }),
    };
  }

  #nodeAt(apiAddress: string): SimulatedNode | undefined {
    return this.nodes.find(({ config, isUp, isPaused }) => config.apiAddress === apiAddress && isUp && !isPaused);
  }

  #networkAt(apiAddress: string): NetworkAnswer | undefined {
    const node = this.nodes.findLast(({ config }) => config.apiAddress === apiAddress);
    if (node === undefined || node.isPaused) return undefined;
    const nodes = node.impostor?.() ?? node.state(this.#world.nowMs)?.nodes;
    return nodes && { from: node.id, nodes };
  }

  add(config: SimulatedConfig, place: number, old?: SimulatedNode): SimulatedNode {
    const world: SimulatedWorld = {
      network: this.#world.network,
      trace: this.#world.trace,
      random: this.#world.disks,
      observer: this.#world.observer,
      costs: this.#options.costs,
      cacheBytes: this.#options.cacheBytes,
      hasEvents: this.#options.hasEvents,
      networkAt: (apiAddress) => this.#networkAt(apiAddress),
      ...(this.#options.wholePast !== false && { nodeAt: (apiAddress: string) => this.#nodeAt(apiAddress) }),
      timesOfOthers: (self) =>
        this.roster.live
          .filter(({ id }) => id !== self)
          .map(({ isUp, isPaused, clock }) => (isUp && !isPaused ? clock.timeOfDay(this.#world.nowMs) : undefined)),
    };
    const node = new SimulatedNode(config, world, old);
    node.clock.wrongByMs = this.#world.consortium.skippedMs;
    this.nodes.push(node);
    this.places[place] = node;
    return node;
  }
}
