/**
 * A simulated client. It executes one operation after the other, and tries another node when a node
 * does not answer or asks for a retry. It records each operation in the history.
 */
import { fieldsOf, fromUtf8, type NodeId, parseTxId, utf8 } from "@sealane/wire";
import { WRITE_AFTER, WRITE_ID } from "@sealane/wire/session";
import type { Answer } from "../cluster/simulated-node.js";
import type { History, Outcome } from "../history/history.js";
import { SeededRandom } from "../random.js";
import { type Call, Refused, type Reply, type Script, type Workload } from "./workload.js";

/** The parts of the simulated service that clients use. */
export interface Service {
  readonly nowMs: number;
  /** The nodes that accept connections, in a fixed order. */
  readonly nodes: readonly ServiceNode[];
  readonly primary: ServiceNode | undefined;
  /** Calls back at a later time. */
  at(atMs: number, action: () => void): void;
}

export interface ServiceNode {
  readonly id: NodeId;
  request(
    request: Omit<Call, "body"> & { readonly body?: Uint8Array },
    nowMs: number,
    answered: (answer: Answer) => void,
  ): void;
}

export interface ClientPolicy {
  /** The random pause between two operations, in virtual time. Default 20 to 400. */
  readonly thinkMs?: readonly [min: number, max: number];
  /** How long to wait for an answer. Default 4,000. */
  readonly requestTimeoutMs?: number;
  /** The client gives up an operation after this time. Default 15,000. */
  readonly operationTimeoutMs?: number;
  /**
   * What to do when the client cannot know whether a write took effect. `give-up`, the default,
   * records the outcome as unknown. `repeat` sends the write again. That is safe only if the
   * application recognises a repeated write. With `repeat-by-id` the service does that, because
   * each write has a header `write-id`.
   */
  readonly inDoubt?: "give-up" | "repeat" | "repeat-by-id";
}

const DEFAULTS = {
  thinkMs: [20, 400],
  requestTimeoutMs: 4_000,
  operationTimeoutMs: 15_000,
  inDoubt: "give-up",
} as const satisfies Required<ClientPolicy>;
/** The longest pause before a retry. */
const PAUSE_MS = 100;
const OK = 200;

/** What clients get when the service has started. */
export interface Stage<Input, Output> {
  readonly service: Service;
  readonly history: History<Input, Output>;
  /** Checks an answer of a node. */
  readonly handleReply: (node: NodeId, reply: Reply) => void;
}

export class Client<Input, Output> {
  readonly #number: number;
  readonly #stage: Stage<Input, Output>;
  readonly #workload: Workload<Input, Output>;
  readonly #policy: Required<ClientPolicy>;
  readonly #random: SeededRandom;
  #target: ServiceNode | undefined;
  /** The highest seqno of a committed transaction that an answer has named. */
  #committedSeqno = 0;
  #isStopping = false;
  #isIdle = true;

  constructor(
    number: number,
    seed: number,
    stage: Stage<Input, Output>,
    workload: Workload<Input, Output>,
    policy: ClientPolicy,
  ) {
    this.#number = number;
    this.#stage = stage;
    this.#workload = workload;
    this.#policy = { ...DEFAULTS, ...policy };
    // Clients have their own random numbers, so that they do the same when faults are removed.
    this.#random = new SeededRandom(Math.imul(seed, 0x9e3779b1) ^ (number + 1));
    this.#think();
  }

  /** Whether no operation is running. */
  get isIdle(): boolean {
    return this.#isIdle;
  }

  /** Stops after the current operation. */
  stop(): void {
    this.#isStopping = true;
  }

  #think(): void {
    this.#isIdle = true;
    const [minMs, maxMs] = this.#policy.thinkMs;
    this.#later(minMs + this.#random.upTo(maxMs - minMs), () => {
      if (!this.#isStopping) this.#begin();
    });
  }

  #begin(): void {
    this.#isIdle = false;
    const input = this.#workload.next(this.#random, this.#number);
    const id = this.#stage.history.invoke(this.#number, input, this.#stage.service.nowMs);
    const deadlineMs = this.#stage.service.nowMs + this.#policy.operationTimeoutMs;
    const operation: Running<Output> = {
      id,
      script: this.#workload.run(input, id),
      deadlineMs,
      after: this.#committedSeqno,
      writes: 0,
      hasWritten: false,
      isInDoubt: false,
    };
    this.#advance(operation, () => operation.script.next());
  }

  /** Continues the script until its next call or its end. */
  #advance(operation: Running<Output>, resume: () => IteratorResult<Call, Output>): void {
    let result: IteratorResult<Call, Output>;
    try {
      result = resume();
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      // If a call was repeated, the first attempt may have had an effect although this one failed.
      this.#end(operation, operation.isInDoubt ? { type: "unknown" } : { type: "failed" });
      return;
    }
    if (result.done === true) this.#end(operation, { type: "ok", output: result.value });
    else this.#ask(operation, this.#named(operation, result.value));
  }

  /** Gives a write an id, so that the service executes it only once. */
  #named(operation: Running<Output>, call: Call): Call {
    if (this.#policy.inDoubt !== "repeat-by-id" || call.method === "GET") return call;
    operation.writes += 1;
    return { ...call, headers: { [WRITE_ID]: `${operation.id}.${operation.writes}`, ...call.headers } };
  }

  #end(operation: Running<Output>, outcome: Outcome<Output>): void {
    this.#stage.history.complete(operation.id, outcome, this.#stage.service.nowMs);
    this.#think();
  }

  #ask(operation: Running<Output>, call: Call): void {
    const { nowMs } = this.#stage.service;
    if (nowMs >= operation.deadlineMs) {
      // This call was never sent, but earlier calls of the operation may have had an effect.
      this.#end(operation, operation.hasWritten ? { type: "unknown" } : { type: "failed" });
      return;
    }
    const target = this.#choose();
    if (target === undefined) {
      this.#askElsewhere(operation, call);
      return;
    }
    const byId = this.#policy.inDoubt === "repeat-by-id";
    const { body, headers, ...head } = call;
    const request = {
      ...head,
      headers: { ...headers, ...(operation.isInDoubt && byId && { [WRITE_AFTER]: `${operation.after}` }) },
      ...(body !== undefined && { body: utf8(JSON.stringify(body)) }),
    };
    // The answer or the timeout ends the call, whichever comes first. An answer can come during the
    // node's turn, so `#later` delays it until that turn has ended.
    let isOver = false;
    const endIn = (inMs: number, action: () => void) =>
      this.#later(inMs, () => {
        if (isOver) return;
        isOver = true;
        action();
      });
    target.request(request, nowMs, (answer) => endIn(0, () => this.#handleAnswer(operation, call, target, answer)));
    endIn(this.#policy.requestTimeoutMs, () => this.#handleDoubt(operation, call));
  }

  #handleAnswer(operation: Running<Output>, call: Call, target: ServiceNode, answer: Answer): void {
    const reply = replyOf(answer);
    this.#stage.handleReply(target.id, reply);
    const error = fieldsOf(reply.body.error);
    // The error code says whether the outcome is unknown, or whether a retry is safe.
    if (error.code === "undecided") this.#handleDoubt(operation, call, error.txId !== undefined);
    else if (error.retryable === true) this.#askElsewhere(operation, call);
    else {
      operation.hasWritten ||= call.method !== "GET" && reply.status === OK;
      if ((reply.body.txStatus ?? reply.body.status) === "committed")
        this.#committedSeqno = Math.max(this.#committedSeqno, parseTxId(String(reply.body.txId)).seqno);
      this.#target = target;
      this.#advance(operation, () => operation.script.next(reply));
    }
  }

  /**
   * The client cannot know whether the call had an effect.
   * @param wasExecuted - Whether only the commit is uncertain.
   */
  #handleDoubt(operation: Running<Output>, call: Call, wasExecuted = false): void {
    const { inDoubt } = this.#policy;
    if (call.method === "GET") this.#askElsewhere(operation, call);
    else if (inDoubt === "repeat" || (inDoubt === "repeat-by-id" && !wasExecuted)) {
      operation.hasWritten = true;
      operation.isInDoubt = true;
      this.#askElsewhere(operation, call);
    } else {
      this.#target = undefined;
      this.#end(operation, { type: "unknown" });
    }
  }

  #askElsewhere(operation: Running<Output>, call: Call): void {
    this.#target = undefined;
    this.#later(1 + this.#random.upTo(PAUSE_MS), () => this.#ask(operation, call));
  }

  /** Prefers the node that answered last, then the primary, then any node. */
  #choose(): ServiceNode | undefined {
    const { nodes, primary } = this.#stage.service;
    const known = this.#target;
    if (known !== undefined && nodes.includes(known) && !this.#random.chance(0.1)) return known;
    if (primary !== undefined && this.#random.chance(0.5)) return primary;
    return nodes.length === 0 ? undefined : this.#random.pick(nodes);
  }

  #later(inMs: number, action: () => void): void {
    this.#stage.service.at(this.#stage.service.nowMs + inMs, action);
  }
}

interface Running<Output> {
  readonly id: number;
  readonly script: Script<Output>;
  readonly deadlineMs: number;
  /** A seqno that was committed before the operation began. */
  readonly after: number;
  /** How many calls were writes. */
  writes: number;
  /** A call may have changed something. */
  hasWritten: boolean;
  /** A call was sent again although it may have had an effect. */
  isInDoubt: boolean;
}

export function replyOf({ status, body }: Answer): Reply {
  const value: unknown = body.length === 0 ? {} : JSON.parse(fromUtf8(body));
  const isObject = typeof value === "object" && value !== null && !Array.isArray(value);
  return { status, body: isObject ? { ...value } : {} };
}
