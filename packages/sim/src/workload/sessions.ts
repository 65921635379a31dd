/**
 * The sessions that all simulated clients share, one with each node. Requests of the same moment
 * travel in one message, and links break in the middle of it. Then nobody knows which of its
 * requests had an effect.
 */
import { type Call, decodeNodeMessage, encodeClientMessage } from "@sealane/wire/session";
import type { SimulatedNode } from "../cluster/simulated-node.js";
import type { SeededRandom } from "../random.js";
import type { Service, ServiceNode } from "./client.js";

/** Requests of this time leave together. */
const TOGETHER_MS = 10;
/** The share of messages during which the link breaks. */
const BROKEN = 0.05;
/** After the node has got such a message, the link breaks within this time. */
const BREAKS_WITHIN_MS = 20;
const NO_BODY = new Uint8Array(0);

type Answered = Parameters<ServiceNode["request"]>[2];

export class Sessions {
  readonly clock: Pick<Service, "nowMs" | "at">;
  readonly random: SeededRandom;
  /** While this is set, no link breaks. */
  isCalm = false;
  readonly #sessions = new Map<SimulatedNode, Session>();

  constructor(clock: Pick<Service, "nowMs" | "at">, random: SeededRandom) {
    this.clock = clock;
    this.random = random;
  }

  /** Returns a node as clients see it who use its session. */
  with(node: SimulatedNode): ServiceNode {
    const session = this.#sessions.get(node) ?? new Session(node, this);
    this.#sessions.set(node, session);
    return session;
  }
}

class Session implements ServiceNode {
  readonly #node: SimulatedNode;
  readonly #all: Sessions;
  /** Calls that have not left yet. */
  #waiting: (Call & { readonly answered: Answered })[] = [];
  /** The calls that the node has got, or should have. */
  readonly #sent = new Map<number, Answered>();
  #nextId = 0;
  /** The node's number for the open session. */
  #number: number | undefined;

  constructor(node: SimulatedNode, all: Sessions) {
    this.#node = node;
    this.#all = all;
  }

  get id() {
    return this.#node.id;
  }

  request(request: Parameters<ServiceNode["request"]>[0], nowMs: number, answered: Answered) {
    this.#waiting.push({ headers: {}, body: NO_BODY, ...request, id: this.#nextId++, answered });
    if (this.#waiting.length === 1) this.#all.clock.at(nowMs + this.#all.random.upTo(TOGETHER_MS), () => this.#send());
  }

  #send(): void {
    const { clock, random, isCalm } = this.#all;
    const { nowMs } = clock;
    const message = encodeClientMessage({ type: "calls", calls: this.#waiting });
    for (const { id, answered } of this.#waiting) this.#sent.set(id, answered);
    this.#waiting = [];
    this.#number ??= this.#node.openSession(
      { handleMessage: (bytes) => this.#handleMessage(bytes), handleEnd: () => this.#forget() },
      nowMs,
    );
    const number = this.#number;
    const breaks = !isCalm && random.chance(BROKEN);
    if (number === undefined || (breaks && random.chance(0.5))) {
      this.#break(number); // before the message has arrived
      return;
    }
    this.#node.handleSessionMessage(number, message, nowMs);
    if (breaks) clock.at(nowMs + random.upTo(BREAKS_WITHIN_MS), () => this.#break(number));
  }

  #handleMessage(bytes: Uint8Array): void {
    for (const reply of decodeNodeMessage(bytes)) {
      const answered = this.#sent.get(reply.id);
      if (answered === undefined) throw new Error(`${this.id} has answered call ${reply.id} twice`);
      this.#sent.delete(reply.id);
      answered(reply);
    }
  }

  /** @param number - The session that breaks, if it is still open. */
  #break(number: number | undefined): void {
    if (number !== this.#number) return;
    this.#forget();
    if (number !== undefined) this.#node.closeSession(number, this.#all.clock.nowMs);
  }

  /** Calls without a reply never get one. Their clients notice by the time. */
  #forget(): void {
    this.#number = undefined;
    this.#sent.clear();
  }
}
