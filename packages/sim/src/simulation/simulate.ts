/**
 * Runs one simulation. A cluster starts, clients work while faults happen, the faults end, and the
 * service must recover. All checks run all the time.
 */

import type { Reader } from "@sealane/kv";
import type { App, TestUser } from "@sealane/node/core";
import { type NodeId, parseTxId } from "@sealane/wire";
import { Cluster } from "../cluster/cluster.js";
import type { ClusterOptions } from "../cluster/cluster-options.js";
import { OF_CLUSTER } from "../cluster/cluster-options.js";
import { type NodeObserver, observeAll } from "../cluster/node-observer.js";
import type { Program, SimulatedNode } from "../cluster/simulated-node.js";
import type { FaultKind, TimedFault } from "../faults/fault.js";
import { type PlanOptions, planFaults } from "../faults/plan.js";
import { History, type Operation } from "../history/history.js";
import { checkStatuses } from "../history/transactions.js";
import { InvariantError } from "../invariants/observed.js";
import { SeededRandom } from "../random.js";
import { type ViolationCode, ViolationError } from "../violation.js";
import { Client, type ClientPolicy, type Service, type ServiceNode, type Stage } from "../workload/client.js";
import { Sessions } from "../workload/sessions.js";
import type { Reply, Workload } from "../workload/workload.js";
import { ClusterChecks, type StateInvariant } from "./cluster-checks.js";
import { checkProgress, checkUpgrade, newest, type Phase, type RunningClient } from "./progress.js";
import { StampCheck } from "./stamp-check.js";
import { type StatusProbe, startStatusProbe } from "./status-probe.js";
import { WasteCheck } from "./waste-check.js";

/** The application to test, with its clients and checks. */
export interface Subject<Input, Output> {
  readonly app: App;
  /** The users of the application, by id. Clients send their API keys as the header `x-api-key`. */
  readonly users?: Readonly<Record<string, TestUser>>;
  /** Creates the behaviour of clients for one run. */
  workload(): Workload<Input, Output>;
  /** Checks each committed state of each node. */
  readonly invariant?: StateInvariant;
  /**
   * Checks the final committed state, and all requests of clients with their answers. Throws an
   * error when something is wrong.
   */
  judge?(committed: Reader, operations: readonly Operation<Input, Output>[]): void;
}

export interface SimulationOptions<Input, Output>
  extends Omit<ClusterOptions, "app" | "observer" | "commitTimeoutMs" | "network">,
    Pick<PlanOptions, "kinds" | "intensity" | "clockDriftMax"> {
  readonly subject: Subject<Input, Output>;
  /** The number of nodes at the start. Faults can add and remove nodes. Default 3. */
  readonly nodes?: number;
  /**
   * The number of spares at the start. Each takes the place of a node that is silent for
   * `replaceAfterMs`. Default 0.
   */
  readonly spares?: number;
  /** The virtual time in which faults start. Default 60,000. */
  readonly durationMs?: number;
  /** Default 3. */
  readonly clients?: number;
  readonly policy?: ClientPolicy;
  /**
   * Clients share a session with each node. Its link also breaks now and then, until the faults
   * end. By default, each request travels alone.
   */
  readonly sessions?: boolean;
  /**
   * Nodes begin with this program, and are upgraded to `subject.app` and the release of this
   * package at random times. Some go back for a while.
   */
  readonly before?: Program;
  /** Causes these faults instead of random ones. */
  readonly plan?: readonly TimedFault[];
  /** Clients stop after this many operations. Default: no limit. */
  readonly operationsMax?: number;
}

export interface Violation {
  readonly code: ViolationCode;
  readonly message: string;
  readonly atMs: number;
  readonly cause: unknown;
}

export interface Report {
  readonly seed: number;
  /** Two runs with the same hash did the same. */
  readonly traceHash: string;
  readonly simulatedMs: number;
  readonly plan: readonly TimedFault[];
  /** How long the service took to start. The times in the plan count from then on. */
  readonly startupMs: number;
  readonly operations: Readonly<Record<"ok" | "failed" | "unknown", number>>;
  /** The number of committed entries. */
  readonly committed: number;
  /** The number of times that the invariants were checked. */
  readonly checks: number;
  /** How often each kind of fault had an effect. */
  readonly reached: ReadonlyMap<FaultKind, number>;
  /** The first check that failed. */
  readonly violation?: Violation;
}

export const DURATION_MS_DEFAULT = 60_000;
export const NODES_DEFAULT = 3;
export const CLIENTS_DEFAULT = 3;
const PLAN_STREAM = 0x706c616e;
const PROBE_STREAM = 0x70726f62;
const SESSIONS_STREAM = 0x73657373;

/** What an observer of a whole run can see. */
export interface WatchedRun {
  /** The virtual time of the operations. */
  readonly nowMs: number;
  readonly operations: readonly Operation<unknown, unknown>[];
}

/**
 * Runs one simulation until its end, or until a check fails.
 * @param watch - Creates an observer of all nodes. It must not change anything.
 * @example
 * const report = simulate({ seed: 7, subject: { app, workload } });
 * if (report.violation !== undefined) throw new Error(report.violation.message);
 */
export function simulate<Input, Output>(
  options: SimulationOptions<Input, Output>,
  watch?: (run: WatchedRun) => NodeObserver,
): Report {
  const simulation = new Simulation(options, watch);
  try {
    for (const ms of simulation.phases((stage) => startScripted(options, stage))) simulation.cluster.run(ms);
  } catch (cause) {
    return simulation.report({ cause });
  }
  return simulation.report();
}

/** Starts the clients that follow the scripts of a workload. */
function startScripted<Input, Output>(
  options: SimulationOptions<Input, Output>,
  stage: Stage<Input, Output>,
): readonly RunningClient[] {
  const { seed, policy = {}, clients: length = CLIENTS_DEFAULT, operationsMax = Number.POSITIVE_INFINITY } = options;
  const workload = options.subject.workload();
  const bounded: Workload<Input, Output> = {
    run: (input, operation) => workload.run(input, operation),
    next: (random, client) => {
      const input = workload.next(random, client);
      if (stage.history.operations.length + 1 >= operationsMax) for (const each of clients) each.stop();
      return input;
    },
  };
  const clients = Array.from({ length }, (_, number) => new Client(number, seed, stage, bounded, policy));
  return clients;
}

/** What a run needs, whatever its clients are. */
export interface RunOptions<Input, Output>
  extends Omit<SimulationOptions<Input, Output>, "subject" | "clients" | "policy" | "operationsMax"> {
  readonly subject: Omit<Subject<Input, Output>, "workload">;
}

/** The cluster, the faults and the checks of one run. Its caller brings clients and time. */
export class Simulation<Input, Output> implements WatchedRun {
  readonly cluster: Cluster;
  readonly #options: RunOptions<Input, Output>;
  readonly #checks: ClusterChecks;
  readonly #history = new History<Input, Output>();
  readonly #plan: readonly TimedFault[];
  readonly #beganMs: number;
  #startupMs = 0;
  /** The nodes that clients can use; undefined for all nodes. */
  #reachable: readonly SimulatedNode[] | undefined;
  #probe: StatusProbe | undefined;
  readonly #sessions: Sessions | undefined;
  #reached: ReadonlyMap<FaultKind, number> | undefined;

  constructor(options: RunOptions<Input, Output>, watch?: (run: WatchedRun) => NodeObserver) {
    const { seed, subject, durationMs = DURATION_MS_DEFAULT } = options;
    const nodes = (options.nodes ?? NODES_DEFAULT) + (options.spares ?? 0);
    this.#options = options;
    this.#checks = new ClusterChecks(subject.invariant);
    // The checks come last, because they end the run when something is wrong.
    const stamps = new StampCheck(() => ({ cluster: this.cluster, committedOf: (id) => this.#checks.committedOf(id) }));
    const observer = observeAll([
      ...(watch === undefined ? [] : [watch(this)]),
      this.#checks,
      stamps,
      new WasteCheck(),
    ]);
    this.cluster = new Cluster({
      ...Object.fromEntries(Object.entries(options).filter(([name]) => name in OF_CLUSTER)),
      seed,
      ...(options.before?.app && { before: { ...options.before, app: this.#checks.through(options.before.app) } }),
      app: this.#checks.through(subject.app),
      observer,
    });
    this.#beganMs = this.cluster.nowMs;
    if (options.sessions === true) {
      this.#sessions = new Sessions(this.cluster, new SeededRandom(seed ^ SESSIONS_STREAM));
    }
    const random = new SeededRandom(seed ^ PLAN_STREAM);
    this.#plan =
      options.plan ?? planFaults({ ...options, upgrades: options.before !== undefined, random, nodes, durationMs });
  }

  get nowMs(): number {
    return this.cluster.nowMs;
  }

  get operations(): readonly Operation<Input, Output>[] {
    return this.#history.operations;
  }

  /** @param failure - What the phases or the cluster have thrown, if anything. */
  report(failure?: { readonly cause: unknown }): Report {
    const { seed } = this.#options;
    const violation = failure && { ...described(failure.cause), atMs: this.cluster.nowMs, cause: failure.cause };
    const operations = { ok: 0, failed: 0, unknown: 0 };
    for (const { outcome } of this.#history.operations) operations[outcome.type] += 1;
    return {
      seed,
      traceHash: this.cluster.trace.hash,
      simulatedMs: this.cluster.nowMs - this.#beganMs,
      plan: this.#plan,
      startupMs: this.#startupMs,
      operations,
      committed: this.#checks.invariants.committed.length,
      checks: this.#checks.invariants.checks,
      reached: this.#reached ?? this.cluster.reached,
      ...(violation !== undefined && { violation }),
    };
  }

  /** The whole run. It throws when a check fails. */
  *phases(startClients: (stage: Stage<Input, Output>) => readonly RunningClient[]): Phase {
    const clients = startClients(this.#start());
    this.#startupMs = this.cluster.nowMs - this.#beganMs;
    this.cluster.schedule(this.#plan);
    yield this.#options.durationMs ?? DURATION_MS_DEFAULT;
    this.cluster.upgradeAll();
    this.cluster.healAll();
    if (this.#sessions !== undefined) this.#sessions.isCalm = true;
    this.#reached = new Map(this.cluster.reached); // later faults are not part of the plan
    yield* checkProgress({
      cluster: this.cluster,
      random: new SeededRandom(this.#options.seed ^ PROBE_STREAM),
      clients,
      history: this.#history,
      preVote: this.#options.voting?.preVote ?? true,
      turnClientsTo: (nodes) => {
        this.#reachable = nodes;
      },
    });
    if (this.#options.before !== undefined) yield* checkUpgrade(this.cluster);
    this.#judge();
  }

  #start(): Stage<Input, Output> {
    const { seed, subject, nodes = NODES_DEFAULT, spares = 0 } = this.#options;
    const first = this.cluster.found();
    for (let joined = 1; joined < nodes; joined++) this.cluster.join(first);
    for (let joined = 0; joined < spares; joined++) this.cluster.join(first, "trust-spare");
    for (const [id, user] of Object.entries(subject.users ?? {})) this.cluster.addUser(first, id, user);
    const service = this.#service();
    const random = new SeededRandom(seed ^ PROBE_STREAM);
    this.#probe = startStatusProbe(service, random, (node) => this.#checks.lifeOf(node));
    return { service, history: this.#history, handleReply: (node, reply) => this.#handleReply(node, reply) };
  }

  #handleReply(node: NodeId, { body }: Reply): void {
    const error = typeof body.error === "object" && body.error !== null ? { txId: "", ...body.error } : body;
    const { txId } = error;
    if (typeof txId !== "string" || txId === "") return;
    this.#probe?.add(txId);
    if ((body.txStatus ?? body.status) === "committed") this.#checks.handleAcknowledged(node, parseTxId(txId));
  }

  #service(): Service {
    const cluster = this.cluster;
    const simulation = this;
    const asSeen = (node: SimulatedNode): ServiceNode => this.#sessions?.with(node) ?? node;
    return {
      get nowMs() {
        return cluster.nowMs;
      },
      get nodes() {
        return (simulation.#reachable ?? cluster.places).filter(({ isUp }) => isUp).map(asSeen);
      },
      get primary() {
        const { primary } = cluster;
        if (primary === undefined || simulation.#reachable?.includes(primary) === false) return undefined;
        return asSeen(primary);
      },
      at: (atMs, action) => cluster.at(atMs, action),
    };
  }

  #judge(): void {
    checkStatuses(this.#probe?.answers ?? []);
    // The voters agree by now, but a spare may still be catching up.
    const node = newest(this.cluster);
    const committed = node === undefined ? undefined : this.#checks.committedOf(node.id);
    if (committed === undefined) throw new ViolationError("no-progress", "no node is up at the end");
    this.#options.subject.judge?.(committed, this.#history.operations);
  }
}

function described(error: unknown): { readonly code: ViolationCode; readonly message: string } {
  if (error instanceof ViolationError) return { code: error.code, message: error.message };
  if (error instanceof InvariantError) return { code: "invariant", message: error.message };
  return { code: "crashed", message: error instanceof Error ? `${error.name}: ${error.message}` : String(error) };
}
