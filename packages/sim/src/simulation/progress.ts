/**
 * Checks that the service recovers after the faults (docs/spec/consensus.md §15.3). Any majority of
 * the voters must elect a primary within three election timeouts, and answer all requests. When
 * all nodes are connected again, they must agree on all entries.
 */
import { verifyEndorsement } from "@sealane/crypto";
import type { Cluster } from "../cluster/cluster.js";
import { trueTimeOfDay } from "../cluster/node-clock.js";
import type { SimulatedNode } from "../cluster/simulated-node.js";
import type { History } from "../history/history.js";
import type { SeededRandom } from "../random.js";
import { short, ViolationError } from "../violation.js";

/**
 * A part of a run. It yields how many virtual ms must pass before it continues. So the caller can
 * let them pass at once, or let asynchronous clients work in between.
 */
export type Phase = Generator<number, void, undefined>;

export interface RunningClient {
  /** Whether no operation is running. */
  readonly isIdle: boolean;
  /** Stops after the current operation. */
  stop(): void;
}

export interface ProgressOptions<Input, Output> {
  readonly cluster: Cluster;
  readonly random: SeededRandom;
  readonly clients: readonly RunningClient[];
  readonly history: History<Input, Output>;
  /** Whether nodes use pre-votes. */
  readonly preVote: boolean;
  /** Makes clients use only these nodes, or all nodes without an argument. */
  turnClientsTo(nodes?: readonly SimulatedNode[]): void;
}

/** The time for nodes to restart, and to join or leave. All times are virtual. */
const RETURN_MS = 60_000;
const ELECTION_TIMEOUTS = 3;
/** Without pre-votes, a node that cannot win may start several elections first. */
const ELECTION_TIMEOUTS_NO_PRE_VOTE = 10;
/** How long clients use the majority, and how long one operation may take there. */
const WORK_MS = 3_000;
const ANSWER_MS = 5_000;
/** The time for operations that started during the faults. */
const IDLE_MS = 60_000;
const CONVERGENCE_MS = 30_000;
const UPGRADE_MS = 60_000;
/**
 * After an attack with far later views, nodes must wait before they may enter those views
 * (docs/spec/consensus.md §9.5).
 */
const VIEWS_MS = 600_000;

/** @throws {ViolationError} `no-progress` */
export function* checkProgress<Input, Output>(options: ProgressOptions<Input, Output>): Phase {
  const { cluster, random, clients, history } = options;
  const viewsMs = cluster.reached.has("stolen-key-views") ? VIEWS_MS : 0;
  const isBack = (): boolean => cluster.changing === 0 && isSettled(cluster) && !mayReplace(cluster);
  yield* within(cluster, RETURN_MS + viewsMs, "all nodes are back", isBack);
  const core = majority(cluster, random);
  options.turnClientsTo(core);
  const apart = cluster.places.flatMap((node, place) => (core.includes(node) ? [] : [place]));
  const electionMs = (options.preVote ? ELECTION_TIMEOUTS : ELECTION_TIMEOUTS_NO_PRE_VOTE) * cluster.electionTimeoutMs;
  const apartMs = viewsMs + electionMs + WORK_MS + ANSWER_MS;
  if (apart.length > 0) cluster.inject({ kind: "partition", side: apart, forMs: apartMs });
  if (viewsMs > 0) yield* within(cluster, viewsMs, `one of ${names(core)} is elected`, () => leads(core));
  // Wait for the whole time. An old primary may need a while to notice that it has no majority.
  yield electionMs;
  yield* within(cluster, 0, `one of ${names(core)} leads them`, () => leads(core));

  const electedMs = cluster.nowMs;
  yield WORK_MS;
  for (const client of clients) client.stop();
  yield ANSWER_MS;
  for (const { id, invokedMs, returnedMs, outcome, input } of history.operations) {
    if (invokedMs < electedMs || (returnedMs - invokedMs <= ANSWER_MS && outcome.type !== "unknown")) continue;
    const what = `operation ${id}, ${JSON.stringify(input)}, from ${invokedMs} to ${returnedMs} ms`;
    const when = `${invokedMs - electedMs} ms after the election`;
    throw new ViolationError("no-progress", `${what}, started ${when} and took too long: ${outcome.type}`);
  }

  options.turnClientsTo();
  cluster.healAll();
  yield* within(cluster, IDLE_MS, "all operations have ended", () => clients.every(({ isIdle }) => isIdle));
  yield* within(cluster, CONVERGENCE_MS + viewsMs, "all nodes agree", () => agree(cluster));
  const up = cluster.places.filter(({ isUp }) => isUp);
  yield* within(cluster, 0, "clients accept every node", () => up.every((node) => isAccepted(node, cluster.nowMs)));
}

/**
 * @throws {ViolationError} `no-progress` when the upgrade does not end although all nodes run it.
 */
export function* checkUpgrade(cluster: Cluster): Phase {
  cluster.upgradeAll(); // some have joined with the earlier program since the last time
  yield* within(cluster, UPGRADE_MS, "the service is upgraded", () => cluster.isUpgraded);
  // A node that has just started again does not yet know how much of its log is committed.
  yield* within(cluster, CONVERGENCE_MS, "all nodes agree again", () => cluster.isUpgraded && agree(cluster));
}

/** Whether a client with a correct clock accepts the node's certificate. */
export function isAccepted({ certificate, config }: SimulatedNode, nowMs: number): boolean {
  const { suite, service } = config;
  try {
    verifyEndorsement(suite, certificate, service.certificate, { nowMs: trueTimeOfDay(nowMs) });
    return true;
  } catch {
    return false;
  }
}

function* within(cluster: Cluster, ms: number, what: string, holds: () => boolean): Phase {
  const endMs = cluster.nowMs + ms;
  while (!holds()) {
    if (cluster.nowMs >= endMs) {
      const states = cluster.places.map((node) => stateText(node)).join("; ");
      throw new ViolationError("no-progress", `this does not hold at ${cluster.nowMs} ms: ${what}. ${states}`);
    }
    yield 1;
  }
}

/**
 * Whether all voters know that the last configuration is committed. Until then they also need a
 * majority of the one before, which may have no node to spare (docs/guarantees.md).
 */
function isSettled(cluster: Cluster): boolean {
  const [current, next] = newest(cluster)?.replication?.configurations ?? [];
  if (current === undefined || next !== undefined) return false;
  const voters = cluster.places.filter(({ id }) => current.nodes.includes(id));
  return voters.every(({ replication }) => {
    const [known, pending] = replication?.configurations ?? [];
    return known?.seqno === current.seqno && pending === undefined;
  });
}

/**
 * Whether the primary may be about to put a spare in the place of a voter that it has not heard
 * yet. That voter would then no longer help the majority that was chosen for the check.
 */
function mayReplace({ primary, nowMs, electionTimeoutMs }: Cluster): boolean {
  const state = primary?.state(nowMs);
  if (state?.nodes.some(({ spare }) => spare) !== true) return false;
  const { peers = [], configurations = [] } = primary?.replication ?? {};
  const ownMs = primary?.clock.read(nowMs) ?? nowMs;
  const voters = peers.filter(({ node }) => configurations[0]?.nodes.includes(node));
  return voters.some(({ lastAckMs }) => ownMs - lastAckMs >= electionTimeoutMs);
}

/** Random nodes that are up and are a majority of every active configuration. */
function majority(cluster: Cluster, random: SeededRandom): readonly SimulatedNode[] {
  const configurations = newest(cluster)?.replication?.configurations ?? [];
  const candidates = cluster.places.filter(
    ({ isUp, id }) => isUp && configurations.some(({ nodes }) => nodes.includes(id)),
  );
  random.shuffle(candidates);
  const core: SimulatedNode[] = [];
  for (const node of candidates) {
    const isMajority = configurations.every(
      ({ nodes }) => core.filter(({ id }) => nodes.includes(id)).length > nodes.length / 2,
    );
    if (!isMajority) core.push(node);
  }
  return core;
}

/** The node with the highest commit seqno. */
export function newest(cluster: Cluster): SimulatedNode | undefined {
  const up = cluster.places.filter(({ replication }) => (replication?.commitSeqno ?? 0) > 0);
  return up.sort((a, b) => (b.replication?.commitSeqno ?? 0) - (a.replication?.commitSeqno ?? 0))[0];
}

/** Whether one of these nodes is the primary, and all of them are in its view. */
function leads(core: readonly SimulatedNode[]): boolean {
  const primary = core.find(({ replication }) => replication?.role === "primary");
  return primary !== undefined && core.every(({ replication }) => replication?.view === primary.replication?.view);
}

/** Whether all voters have committed the same log to its end. */
function agree(cluster: Cluster): boolean {
  const configurations = newest(cluster)?.replication?.configurations ?? [];
  const up = cluster.places.filter(({ id }) => configurations.some(({ nodes }) => nodes.includes(id)));
  const voters = up.flatMap(({ replication }) => replication ?? []);
  const [first] = voters;
  return voters.every(
    ({ view, lastSeqno, commitSeqno }) =>
      view === first?.view && lastSeqno === first.lastSeqno && commitSeqno === lastSeqno,
  );
}

function names(nodes: readonly SimulatedNode[]): string {
  return nodes.map(({ id }) => short(id)).join(", ");
}

function stateText({ id, replication }: SimulatedNode): string {
  if (replication === undefined) return `${short(id)} is down`;
  const { role, view, commitSeqno, lastSeqno, configurations } = replication;
  const voters = configurations.map(({ seqno, nodes }) => `${nodes.map(short).join("+")}@${seqno}`);
  const log = `${commitSeqno} of ${lastSeqno} committed, and counts ${voters.join(" and ")}`;
  return `${short(id)} is ${role} in view ${view} with ${log}`;
}
