/** Founds a service for several machines on this one, and leaves a directory for each node. */

import { setTimeout as delay } from "node:timers/promises";
import type { Address } from "@sealane/wire";
import type { GovernanceAction } from "@sealane/wire/api";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { defineApp } from "../app/app.js";
import { logApp } from "../app/log/log-app.js";
import { LOG_APP } from "../app/ownership.js";
import type { RunningNode } from "./running-node.js";
import { StandIns } from "./shared/stand-ins.js";
import { checkService } from "./start/check-options.js";
import type { NewService, NodeOptions } from "./start/options.js";
import { startNode } from "./start-node.js";
import { vote } from "./vote.js";

const LOOK_EVERY_MS = 20;
const KNOWN: Known<Founding> = {
  nodes: ANY,
  service: ANY,
  appName: ANY,
  public: FLAG,
  voters: ANY,
  actions: ANY,
  signal: ANY,
};

export interface PlannedNode {
  /** A new directory. */
  readonly dataDir: string;
  /** Where the node will listen for other nodes. The host is spelled as in a URL. */
  readonly node: Address;
  /** Where the node will listen for clients. */
  readonly api: Address;
}

export interface Founding {
  /** The first one founds the service, and the others join. */
  readonly nodes: readonly [PlannedNode, ...PlannedNode[]];
  readonly service: NewService;
  /** The application that the nodes will run later. The ledger records this name. */
  readonly appName?: string | undefined;
  /** As for `startNode`. */
  readonly public?: boolean;
  /**
   * The private keys (PKCS#8 in PEM) of more than half of the members, which trust the nodes.
   * Without any, each node but the first asks to join when it is started.
   */
  readonly voters: readonly string[];
  /** What else the voters decide. */
  readonly actions?: readonly GovernanceAction[];
  /** Ends the work. Give it a time limit. */
  readonly signal: AbortSignal;
}

/**
 * Runs the nodes on loopback until all have the same ledger. It opens none of their addresses.
 * Nothing runs when it returns or throws. After an error, remove the directories.
 * @throws NodeError if a node cannot start, and the reason of `signal`.
 */
export async function foundNodes(
  founding: Founding,
): Promise<{ readonly serviceCertificate: string; readonly nodeIds: readonly string[] }> {
  checkOptions("foundNodes", founding, KNOWN);
  checkService(founding.service);
  const { nodes: plans, service, voters, actions = [], appName } = founding;
  for (const plan of plans) checkOptions("a planned node", plan, { dataDir: ANY, node: ANY, api: ANY });
  const app =
    appName === undefined ? {} : { app: appName === LOG_APP ? logApp : defineApp({ name: appName, endpoints: {} }) };
  const failure = new AbortController();
  const signal = AbortSignal.any([founding.signal, failure.signal]);
  const standIns = new StandIns();
  const nodes: RunningNode[] = [];
  const start = async (plan: PlannedNode, service: NodeOptions["service"]): Promise<RunningNode> => {
    const node = await startNode({ ...plan, ...app, public: founding.public === true, service, standIns, signal });
    node.closed.catch((error: unknown) => failure.abort(error));
    nodes.push(node);
    return node;
  };
  try {
    const first = await start(plans[0], service);
    const { apiUrl: url, serviceCertificate = "" } = first; // A node that has founded a service knows it.
    const decide = async (action: GovernanceAction): Promise<void> => {
      for (const key of voters) await vote(first, key, action, { signal, standIns });
    };
    for (const plan of plans.slice(1)) {
      const node = await start(plan, { type: "join", url, serviceCertificate });
      if (voters.length === 0) continue;
      await decide({ type: "trust-node", nodeId: node.nodeId, host: plan.api.host });
      await node.ready;
    }
    for (const action of actions) await decide(action);
    // Any majority of the nodes can then start without the others.
    while (!haveSameLedger(voters.length === 0 ? [first] : nodes)) await delay(LOOK_EVERY_MS, undefined, { signal });
    await Promise.all(nodes.map((node) => node.stop()));
    signal.throwIfAborted();
    return { serviceCertificate, nodeIds: nodes.map(({ nodeId }) => nodeId) };
  } catch (error) {
    await Promise.allSettled(nodes.map((node) => node.stop()));
    throw signal.aborted ? signal.reason : error;
  }
}

function haveSameLedger(nodes: readonly RunningNode[]): boolean {
  const states = nodes.map((node) => node.state());
  const last = Math.max(...states.map(({ lastSeqno }) => lastSeqno));
  return states.every(({ phase, committed }) => phase === "active" && committed.endsWith(`.${last}`));
}
