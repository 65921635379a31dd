/** Records what the nodes of a simulation do. It changes nothing in the run. */
import type { NodeCore, NodeEvent, Output } from "@sealane/node/core";
import { concatBytes, type NodeId } from "@sealane/wire";
import type { NodeObserver, ObservedHost } from "../cluster/node-observer.js";
import { Hash } from "../hash.js";
import type { Operation } from "../history/history.js";
import type { Report, WatchedRun } from "../simulation/simulate.js";
import { short } from "../violation.js";
import type { Recording, SentStep, ShownOperation, ShownState, Step } from "./recording.js";

/** Enough for several minutes with three nodes. The oldest steps are dropped first. */
const STEPS_MAX = 60_000;

export class Recorder implements NodeObserver {
  readonly #run: WatchedRun;
  /** The time of the first step. */
  #beganMs: number | undefined;
  #steps: Step[] = [];
  readonly #numbers = new Map<NodeId, number>();
  readonly #cores = new Map<number, NodeCore>();
  /** The last state that was recorded for each node, as text. */
  readonly #states = new Map<number, string>();
  /** The id of each message, by the hash of its bytes. */
  #messages = new Map<number, number>();
  #nextId = 0;
  /** What the node says about the message that it sends next. */
  #said: Partial<SentStep> | undefined;

  constructor(run: WatchedRun) {
    this.#run = run;
  }

  handleStart(node: ObservedHost, core: NodeCore): void {
    const number = this.#numberOf(node.id);
    this.#cores.set(number, core);
    this.#add({ type: "up", node: number });
  }

  handleEnd(node: ObservedHost): void {
    const number = this.#numberOf(node.id);
    this.#states.delete(number);
    this.#add({ type: "down", node: number });
  }

  handleOutput({ id }: ObservedHost, output: Output): void {
    if (output.type === "event") this.#hear(output.event);
    if (output.type !== "transmit") return;
    const message = this.#nextId++;
    this.#messages.set(identityOf(concatBytes(...output.parts)), message);
    const to = this.#numberOf(output.to);
    this.#add({ type: "sent", node: this.#numberOf(id), to, id: message, what: "key-exchange", ...this.#said });
    this.#said = undefined;
  }

  handleArrival({ id }: ObservedHost, from: NodeId, payload: Uint8Array): void {
    const message = this.#messages.get(identityOf(payload));
    const step = { type: "arrived", node: this.#numberOf(id), from: this.#numberOf(from) } as const;
    this.#add(message === undefined ? step : { ...step, id: message });
  }

  handleTurn({ id }: ObservedHost): void {
    const node = this.#numberOf(id);
    const core = this.#cores.get(node);
    if (core === undefined) return;
    const { role, replication } = core;
    const { view, commitSeqno: committed, lastSeqno: last } = replication;
    const state: ShownState = { role, view, committed, last };
    const text = JSON.stringify(state);
    if (text === this.#states.get(node)) return;
    this.#states.set(node, text);
    this.#add({ type: "state", node, ...state });
  }

  finish({ seed, traceHash, plan, startupMs, violation }: Report): Recording {
    const began = this.#beganMs ?? 0;
    const firstMs = this.#steps[0]?.atMs ?? 0;
    const endMs = this.#run.nowMs - began;
    const faults = plan.map(({ atMs }, fault): Step => ({ type: "fault", fault, atMs: startupMs + atMs }));
    const calls = this.#run.operations.flatMap(({ invokedMs, returnedMs }, operation): Step[] => [
      { type: "called", operation, atMs: invokedMs - began },
      { type: "returned", operation, atMs: returnedMs - began },
    ]);
    const steps = [...faults, ...calls, ...this.#steps].filter(({ atMs }) => atMs >= firstMs && atMs <= endMs);
    return {
      seed,
      traceHash,
      steps: steps.sort((a, b) => a.atMs - b.atMs),
      operations: this.#run.operations.map(shown),
      faults: plan,
      ...(violation && { violation: { code: violation.code, message: this.#named(violation.message) } }),
    };
  }

  #named(message: string): string {
    return [...this.#numbers].reduce((text, [id, node]) => text.replaceAll(short(id), `Node ${node}`), message);
  }

  #hear(event: NodeEvent): void {
    if (!("direction" in event) || event.direction !== "sent" || event.type === "exchange") return;
    if (event.type === "forwarded") {
      this.#said = { what: `forwarded-${event.what}`, entries: event.count };
      return;
    }
    const { kind: what, view, seqno, commitSeqno, entries } = event;
    this.#said = {
      what,
      view,
      ...(seqno !== undefined && { seqno }),
      ...(commitSeqno !== undefined && { commitSeqno }),
      entries,
    };
  }

  #add(step: WithoutTime<Step>): void {
    const { nowMs } = this.#run;
    this.#beganMs ??= nowMs;
    this.#steps.push({ ...step, atMs: nowMs - this.#beganMs });
    if (this.#steps.length < 2 * STEPS_MAX) return;
    this.#steps = this.#steps.slice(-STEPS_MAX);
    this.#messages = new Map([...this.#messages].slice(-STEPS_MAX));
  }

  #numberOf(id: NodeId): number {
    const known = this.#numbers.get(id) ?? this.#numbers.size;
    this.#numbers.set(id, known);
    return known;
  }
}

type WithoutTime<T> = T extends unknown ? Omit<T, "atMs"> : never;

function identityOf(bytes: Uint8Array): number {
  return new Hash().addBytes(bytes).number;
}

function shown({ client, input, outcome }: Operation<unknown, unknown>): ShownOperation {
  return {
    client,
    input: JSON.stringify(input),
    outcome: outcome.type === "ok" ? { output: JSON.stringify(outcome.output) ?? "" } : outcome.type,
  };
}
