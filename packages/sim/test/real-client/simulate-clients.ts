/**
 * Runs `@sealane/client` against a simulated service. It has the cluster, the faults and the checks
 * of `simulate`. The seed also chooses the settings of nodes and clients.
 */
import { ClientError, connect } from "@sealane/client";
import type { Cluster, NodeSettings } from "../../src/cluster.js";
import type { FaultKind } from "../../src/faults/fault.js";
import type { Outcome } from "../../src/history/history.js";
import { SeededRandom } from "../../src/random.js";
import type { RunningClient } from "../../src/simulation/progress.js";
import { type Report, Simulation, type SimulationOptions } from "../../src/simulation/simulate.js";
import type { Stage } from "../../src/workload/client.js";
import { application, OPERATION, OWNERS, USERS } from "./application.js";
import { ClientNetwork, URLS } from "./client-network.js";
import { publishKeys, tokenFor, tokens } from "./issuer.js";
import { judge } from "./judge.js";
import { type Input, Operations, type Output, READER } from "./operations.js";
import { VirtualTime } from "./virtual-time.js";

const SETTINGS_STREAM = 0x7265616c;
const DURATION_MS = 20_000;
/** The owners have API keys, and the others have tokens. */
const CALLERS = [...OWNERS, ...OWNERS, "eve", READER, READER];
/** The probability that a user takes a new client for a call, as each run of a command does. */
const NEW_CLIENT = [0, 0.3, 1];
const THINK_MS_MAX = 400;
/** Some notes fill this, and so do about twenty small answers. */
const ANSWERS_BYTES_MAX = 12_000;

const NETWORK: readonly FaultKind[] = [
  "partition",
  "one-way-partition",
  "bridge-partition",
  "flapping",
  "loss",
  "delay",
];
const PROCESSES: readonly FaultKind[] = ["kill", "stop", "pause", "restart", "slow-disk", "power-cut"];
const TIME_OF_DAY: readonly FaultKind[] = ["wrong-time", "wrong-time-at-start"];
/** A run has one of these lists. Leases survive all of them, because no timer jumps or stops. */
const KINDS: readonly (readonly FaultKind[])[] = [
  ["partition", "one-way-partition", "pause"],
  ["partition", "stop", "crash", "broken-link", ...TIME_OF_DAY],
  [...NETWORK, ...PROCESSES, ...TIME_OF_DAY, "replace"],
];

/** A lone node that often starts from a new snapshot forgets ids while writes are in doubt. */
const FORGETFUL = { nodes: 1, kinds: ["restart", "kill"], intensity: 30, snapshotEvery: 10 } as const;

export interface ClientsReport extends Report {
  /** How many calls ended with each error code, or with `ok`. */
  readonly ends: Readonly<Record<string, number>>;
}

/**
 * A short run in which the primary is cut off, and notices that long after the others have elected
 * another one. Its state is then stale, or has writes that never commit.
 */
export function simulateCutOffPrimary(seed: number): Promise<ClientsReport> {
  return simulateClients(seed, 5_000, {
    nodes: 3,
    plan: [{ atMs: 1_500, fault: { kind: "partition", side: [0], forMs: 3_500 } }],
    settingsOf: (number) => ({ tokens, electionTimeoutMs: number === 0 ? 3_000 : 400 }),
  });
}

/** A run in which each node in turn is cut off, so that many writes are rolled back. */
export function simulateRollBacks(seed: number): Promise<ClientsReport> {
  return simulateClients(seed, DURATION_MS, {
    nodes: 3,
    plan: Array.from({ length: 9 }, (_, turn) => ({
      atMs: 1_000 + 2_000 * turn,
      fault: { kind: "partition", side: [turn % 3], forMs: 1_800 },
    })),
    settingsOf: () => ({ tokens, electionTimeoutMs: 800 }),
  });
}

/** @param fixed - Options that the seed does not choose. */
export async function simulateClients(
  seed: number,
  durationMs: number = DURATION_MS,
  fixed: Partial<SimulationOptions<Input, Output>> = {},
): Promise<ClientsReport> {
  const random = new SeededRandom(seed ^ SETTINGS_STREAM);
  const ends = new Map<number, Output>();
  const simulation = new Simulation<Input, Output>({
    seed,
    durationMs,
    nodes: random.pick([3, 3, 3, 5]),
    kinds: random.pick(KINDS),
    intensity: random.pick([6, 12]),
    ...(random.chance(0.3) && { snapshotEvery: 60 }),
    ...(seed % 8 === 0 && FORGETFUL),
    settingsOf: nodeSettings(new SeededRandom(random.u32())),
    ...fixed,
    subject: { app: application, users: USERS, judge: (committed, operations) => judge(committed, operations, ends) },
  });
  const { cluster } = simulation;
  const time = new VirtualTime(cluster);
  const startUsers = (stage: Stage<Input, Output>): readonly RunningClient[] => {
    publishKeys(cluster);
    const faults = {
      probability: random.pick([0.05, 0.2, 0.3]),
      fromMs: cluster.nowMs,
      untilMs: cluster.nowMs + durationMs,
    };
    const network = new ClientNetwork({ ...stage, ...faults, cluster, time, random: new SeededRandom(random.u32()) });
    const shared = { ...stage, cluster, time, network, operations: new Operations(random), ends };
    return CALLERS.map((name, number) => new User(number, name, new SeededRandom(random.u32()), shared));
  };
  let failure: { readonly cause: unknown } | undefined;
  try {
    for (const ms of simulation.phases(startUsers)) await time.run(ms);
  } catch (cause) {
    failure = { cause };
  }
  const counts: Record<string, number> = {};
  for (const end of ends.values()) {
    const code = "code" in end ? end.code : "ok";
    counts[code] = (counts[code] ?? 0) + 1;
  }
  return { ...simulation.report(failure), ends: counts };
}

/**
 * In half of the runs, most nodes have leases. Each node has its own election timeout. The first
 * one often has a long one, because such a node seldom becomes the primary later.
 */
function nodeSettings(random: SeededRandom): (number: number) => NodeSettings {
  const memory = random.chance(0.6) && { answersBytesMax: ANSWERS_BYTES_MAX };
  const hasLeases = random.chance(0.5);
  return (number) => ({
    tokens,
    ...memory,
    electionTimeoutMs: random.chance(number === 0 ? 0.6 : 0.15) ? 3_000 : 400,
    ...(hasLeases && random.chance(0.8) && { readLease: { clockDriftMax: random.pick([0.01, 0.1]) } }),
  });
}

/** What the users of one run share. */
interface Shared extends Stage<Input, Output> {
  readonly cluster: Cluster;
  readonly time: VirtualTime;
  readonly network: ClientNetwork;
  readonly operations: Operations;
  readonly ends: Map<number, Output>;
}

/** A program that makes one call after the other. */
class User implements RunningClient {
  isIdle = true;
  #isStopping = false;

  constructor(number: number, name: string, random: SeededRandom, shared: Shared) {
    // The cluster throws the error, so that it ends the run.
    this.#work(number, name, random, shared).catch((error: unknown) =>
      shared.time.after(0, () => {
        throw error;
      }),
    );
  }

  stop(): void {
    this.#isStopping = true;
  }

  async #work(number: number, name: string, random: SeededRandom, shared: Shared): Promise<void> {
    const { cluster, time, network, operations, history, ends } = shared;
    const urls = [...URLS];
    random.shuffle(urls);
    let id = 0;
    let committedSeqno = 0;
    const newClient = () =>
      connect({
        urls,
        follow: false,
        fetch: network.fetch,
        clock: time,
        random: () => random.float(),
        timeoutMs: random.pick([1_500, 5_000, 15_000]),
        attemptTimeoutMs: random.pick([200, 1_000, 4_000]),
        headers() {
          committedSeqno = Math.max(committedSeqno, ...cluster.places.map(({ committed }) => committed));
          const key = USERS[name]?.apiKey;
          const proof = key ? { "x-api-key": key } : { authorization: `Bearer ${tokenFor(name, cluster.nowMs)}` };
          return { ...proof, [OPERATION]: `${id}` };
        },
      });
    const renewal = random.pick(NEW_CLIENT);
    let client = newClient();
    await time.sleep(0);
    while (!this.#isStopping) {
      const input = operations.next(random, name);
      if (random.chance(renewal)) client = newClient();
      this.isIdle = false;
      id = history.invoke(number, input, cluster.nowMs);
      const end = await operations.perform(client, input).then(
        (answer): Output => ({ answer }),
        (error: unknown): Output => {
          if (!(error instanceof ClientError)) throw error;
          const cause = error.cause instanceof ClientError ? error.cause.code : undefined;
          return { code: error.code, cause, committedSeqno };
        },
      );
      ends.set(id, end);
      history.complete(id, outcomeOf(end), cluster.nowMs);
      this.isIdle = true;
      await time.sleep(random.upTo(THINK_MS_MAX));
    }
  }
}

function outcomeOf(end: Output): Outcome<Output> {
  if ("answer" in end) return { type: "ok", output: end };
  return { type: end.code === "undecided" ? "unknown" : "failed" };
}
