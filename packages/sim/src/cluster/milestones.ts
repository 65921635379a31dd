/**
 * Follows the outputs `ready`, `left` and `retired`. A real host waits for them, so each must come
 * when it is true, and `ready` and `retired` must come exactly once.
 */
import type { NodeCore, Output } from "@sealane/node/core";
import { short, ViolationError } from "../violation.js";
import type { NodeObserver, ObservedHost } from "./node-observer.js";

type Milestone = Extract<Output["type"], "ready" | "left" | "retired">;

/** One process of a node. */
interface Life {
  readonly core: NodeCore;
  readonly told: Set<Milestone>;
  /** What was true at the end of the last turn, although the core has not said so. */
  untold: Milestone | undefined;
}

export class Milestones implements NodeObserver {
  readonly #lives = new Map<ObservedHost, Life>();

  /** Whether the node has said, after the input `leave`, that another node is the primary. */
  hasLeft(node: ObservedHost): boolean {
    return this.#lives.get(node)?.told.has("left") === true;
  }

  handleStart(node: ObservedHost, core: NodeCore): void {
    this.#lives.set(node, { core, told: new Set(), untold: undefined });
  }

  handleOutput(node: ObservedHost, { type }: Output): void {
    if (type !== "ready" && type !== "left" && type !== "retired") return;
    const life = this.#lives.get(node);
    if (life === undefined) return;
    if (!holds(life.core, type)) throw violation(node, `says "${type}" too early`);
    if (type !== "left" && life.told.has(type)) throw violation(node, `says "${type}" twice`);
    life.told.add(type);
  }

  handleTurn(node: ObservedHost): void {
    const life = this.#lives.get(node);
    if (life === undefined) return;
    // A core that stops tells nothing in its last turn. So only a further turn shows a fault.
    if (life.untold !== undefined) throw violation(node, `has not said "${life.untold}"`);
    life.untold = (["ready", "retired"] as const).find((each) => !life.told.has(each) && holds(life.core, each));
  }

  handleEnd(node: ObservedHost): void {
    this.#lives.delete(node);
  }
}

function holds(core: NodeCore, milestone: Milestone): boolean {
  if (milestone === "left") return core.role !== "primary" && core.replication.primary !== undefined;
  return milestone === "ready" ? core.isReady : core.isRetired;
}

function violation({ id }: ObservedHost, text: string): ViolationError {
  return new ViolationError("invariant", `node ${short(id)} ${text}`);
}
