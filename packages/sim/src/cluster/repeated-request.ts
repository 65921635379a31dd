/** Repeats a request until it succeeds, at one node after another, while nodes and links fail. */
import type { Timeline } from "../faults/timeline.js";
import type { Consortium } from "./consortium.js";
import type { Answer, SimulatedNode, SimulatedRequest } from "./simulated-node.js";

export interface RequestWorld {
  readonly consortium: Consortium;
  readonly timeline: Timeline;
  readonly nowMs: number;
  /** The node with this API address, or else a random one. */
  pickNode(apiAddress?: string): SimulatedNode | undefined;
}

/** A request without an answer is repeated after this time. */
const ANSWER_MS = 4_000;
/** A refused request is repeated after this time. */
export const RETRY_MS = 250;

export class RepeatedRequest {
  readonly #world: RequestWorld;
  /** The node that was asked last. It is asked again as long as it answers. */
  #via: SimulatedNode | undefined;
  /** Counts requests and delays. Callbacks of all but the latest one are ignored. */
  #step = 0;

  /** @param via - The node to ask first. */
  constructor(world: RequestWorld, via?: SimulatedNode) {
    this.#world = world;
    this.#via = via;
  }

  /** Calls `handle` with the answer, or `retry` when there is none in time. */
  send(request: SimulatedRequest, handle: (answer: Answer) => void, retry: () => void): void {
    const { timeline, nowMs } = this.#world;
    const step = ++this.#step;
    this.#via = this.#via?.isUp ? this.#via : this.#world.pickNode();
    timeline.at(nowMs + ANSWER_MS, () => {
      if (step !== this.#step) return;
      this.#via = undefined;
      retry();
    });
    this.#via?.request(request, nowMs, (answer) => {
      if (step === this.#step) handle(answer);
    });
  }

  /** Sends later requests to the node with this API address, or else to a random one. */
  turnTo(apiAddress: string | undefined): void {
    this.#via = this.#world.pickNode(apiAddress);
  }

  /** Calls `next` after a delay. */
  later(delayMs: number, next: () => void): void {
    const step = ++this.#step;
    this.#world.timeline.at(this.#world.nowMs + delayMs, () => {
      if (step === this.#step) next();
    });
  }
}
