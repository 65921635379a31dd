/** Waits until real nodes have settled. A node that is only ready may have no primary yet. */
import { setTimeout as sleep } from "node:timers/promises";

const LOOK_MS = 20;
/** This ends before the test does, so that the failure can show the states. */
const WAIT_MS_MAX = 100_000;

/** The part of `GET /node/state` that matters here. */
interface State {
  readonly nodeId: string;
  readonly role: string;
  readonly view: number;
  readonly lastSeqno: number;
  readonly committed: string;
  readonly primary: string | null;
  readonly gap?: boolean | undefined;
}

/** A running node, or a client of one node. */
interface Asked {
  state(): State | Promise<State>;
}

/**
 * Waits until one of the nodes is the primary, has signed in its view and has committed all its
 * entries. Each of the others must follow it, know that commit, and have no gap.
 * @returns the primary.
 * @example
 * await settled(first.node, second.node);
 */
export async function settled<T extends Asked>(...nodes: readonly T[]): Promise<T> {
  const deadlineMs = performance.now() + WAIT_MS_MAX;
  for (;;) {
    // A node that is starting may not answer yet.
    const answers = await Promise.allSettled(nodes.map(async (node) => node.state()));
    const states = answers.flatMap((answer) => (answer.status === "fulfilled" ? answer.value : []));
    const primary = states.length === nodes.length ? nodes[states.findIndex((each) => leads(each, states))] : undefined;
    if (primary !== undefined) return primary;
    if (performance.now() > deadlineMs) throw new Error(`the nodes do not settle: ${answers.map(textOf).join("; ")}`);
    await sleep(LOOK_MS);
  }
}

function leads({ nodeId, role, view, lastSeqno }: State, all: readonly State[]): boolean {
  const follows = ({ primary, committed, gap }: State) =>
    primary === nodeId && committed === `${view}.${lastSeqno}` && !gap;
  return role === "primary" && all.every(follows);
}

function textOf(answer: PromiseSettledResult<State>): string {
  if (answer.status === "rejected") return String(answer.reason);
  const { role, view, lastSeqno, committed, gap } = answer.value;
  return `${role} in view ${view} with ${lastSeqno} entries, committed ${committed}${gap ? ", with a gap" : ""}`;
}
