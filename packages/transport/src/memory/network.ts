/**
 * A network in memory for simulations and tests. It runs in virtual time: frames arrive only during
 * `advance`. All random values come from one function, so a run can be repeated exactly.
 *
 * Frames between two nodes arrive in order, like on a TCP connection, unless `reorder` says
 * otherwise. When a transport closes, frames that it has already sent still arrive. After a cut or
 * a crash they are lost. In both cases the nodes must prove again who they are.
 */

import { concatBytes, type NodeId } from "@sealane/wire";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { FRAME_HEADER_BYTES, type FrameType } from "@sealane/wire/messages";
import { TransportError } from "../errors.js";
import type { CloseReason, Transport } from "../transport.js";
import { DueQueue } from "./due-queue.js";
import { type EndpointNetwork, type InMemoryTransportOptions, MemoryEndpoint } from "./endpoint.js";
import {
  type Adversary,
  checkFaults,
  type FaultCounts,
  type ForgedFrame,
  type NetworkFaults,
  NO_FAULTS,
} from "./faults.js";
import { DirectedLink, type Session } from "./link.js";

export interface InMemoryNetworkOptions {
  /** Returns a number in [0, 1). The same sequence of numbers gives the same run. */
  readonly random: () => number;
  /**
   * With "assumed", every node knows every other one. With "required", two nodes are connected only
   * if one of them has the other's address, as with TCP. The address can be any text.
   */
  readonly addresses?: "assumed" | "required";
  /**
   * Overwrites each payload when the handler returns. A handler that keeps one then fails in a
   * test. Default true.
   */
  readonly scrubPayloads?: boolean;
}

const OF_NETWORK: Known<InMemoryNetworkOptions> = {
  random: ANY,
  addresses: ["assumed", "required"],
  scrubPayloads: FLAG,
};
const OF_FAULTS: Known<NetworkFaults> = {
  ...{ loss: ANY, duplicate: ANY, reorder: ANY, reset: ANY },
  ...{ delayMs: ANY, reorderMs: ANY, bytesPerMs: ANY },
};
const OF_TRANSPORT: Known<InMemoryTransportOptions> = {
  ...{ self: ANY, onFrame: ANY, onLink: ANY, onPeerDown: ANY },
  ...{ frameBytesMax: ANY, unprovenFrameBytesMax: ANY, bufferBytesMax: ANY },
};

export interface InMemoryNetwork {
  /** @throws {TransportError} `id-in-use` while another transport has this id. */
  transport(options: InMemoryTransportOptions): Transport;
  /**
   * Changes the given faults for all later frames.
   * @throws {RangeError} when a value is impossible.
   */
  setFaults(faults: Partial<NetworkFaults>): void;
  /** Adds an attacker who sees all frames, or removes it. */
  setAdversary(adversary: Adversary | undefined): void;
  readonly counts: Readonly<FaultCounts>;
  /** Suspends a node. Its connections stay, and frames for it wait until `release`. */
  hold(id: NodeId): void;
  release(id: NodeId): void;
  /** Ends a node as a power failure does. Frames from it and to it are lost. */
  crash(id: NodeId): void;
  /** Stops all frames from `a` to `b`, and from `b` to `a` unless the direction is "one-way". */
  cut(a: NodeId, b: NodeId, direction?: "both" | "one-way"): void;
  /** Undoes `cut` for two nodes. Without arguments it undoes every cut and the partition. */
  heal(a?: NodeId, b?: NodeId, direction?: "both" | "one-way"): void;
  /**
   * Stops all frames between the groups, and replaces an earlier partition. Nodes in no group are
   * not affected.
   */
  partition(groups: readonly (readonly NodeId[])[]): void;
  /**
   * Moves the time forward and delivers the frames that are due, in order. It delivers at most
   * `DELIVERIES_PER_ADVANCE_MAX` frames, because nodes that answer each other without delay would
   * never stop. If `nextDueMs <= nowMs` afterwards, call it again.
   * @returns the number of delivered frames.
   * @throws {RangeError} when time would go back. It also throws what a frame handler throws.
   */
  advance(nowMs: number): number;
  readonly nowMs: number;
  /** When the next frame arrives, if one is on its way. */
  readonly nextDueMs: number | undefined;
}

export interface ResettableNetwork extends InMemoryNetwork {
  /**
   * Ends the connection between two nodes with a reset. Frames on their way are lost.
   * @param redial - With "refused", the next attempt of `a` to connect is refused. So after the
   * delay of a frame, `a` hears that `b` is down, whether that is true or not.
   */
  reset(a: NodeId, b: NodeId, redial?: "accepted" | "refused"): void;
}

export const DELIVERIES_PER_ADVANCE_MAX = 100_000;

/**
 * @example
 * const network = inMemoryNetwork({ random });
 * const alice = network.transport({ self: aliceId, onFrame: () => "unproven" });
 * alice.send(bobId, FRAME_CONSENSUS, [utf8("hello")]);
 * network.advance(1);
 */
export function inMemoryNetwork(options: InMemoryNetworkOptions): ResettableNetwork {
  checkOptions("inMemoryNetwork", options, OF_NETWORK);
  return new MemoryNetwork(options);
}

interface InFlight {
  readonly link: DirectedLink;
  readonly session: Session;
  readonly type: FrameType;
  readonly payload: Uint8Array;
  /** How much the frame adds to the link's `bufferedBytes`. 0 for a duplicate. */
  readonly countedBytes: number;
  /** The connection breaks during this frame. */
  readonly breaks: boolean;
  readonly stranger: string | undefined;
}

/** The receiver of `link` tries to connect to its sender, and is refused. */
interface Refusal {
  readonly link: DirectedLink;
  /**
   * The transport that dials. If a new transport has taken its id since, the refusal is dropped.
   */
  readonly dialler: MemoryEndpoint;
}

class MemoryNetwork implements ResettableNetwork, EndpointNetwork {
  readonly #random: () => number;
  readonly #addresses: "assumed" | "required";
  readonly #scrub: boolean;
  readonly #endpoints = new Map<NodeId, MemoryEndpoint>();
  readonly #links = new Map<string, DirectedLink>();
  readonly #inFlight = new DueQueue<InFlight | Refusal>();
  readonly #cuts = new Set<string>();
  #groups = new Map<NodeId, number>();
  /** Suspended nodes, with the frames that wait for them. */
  readonly #held = new Map<NodeId, (InFlight | Refusal)[]>();
  readonly counts: FaultCounts = { carried: 0, lost: 0, duplicated: 0, reordered: 0, reset: 0, cut: 0, throttled: 0 };
  #faults = NO_FAULTS;
  #adversary: Adversary | undefined;
  #nowMs = 0;
  #advancing = false;

  constructor(options: InMemoryNetworkOptions) {
    this.#random = options.random;
    this.#addresses = options.addresses ?? "assumed";
    this.#scrub = options.scrubPayloads ?? true;
  }

  get nowMs(): number {
    return this.#nowMs;
  }

  get nextDueMs(): number | undefined {
    return this.#inFlight.nextDueMs;
  }

  transport(options: InMemoryTransportOptions): Transport {
    checkOptions("transport", options, OF_TRANSPORT);
    if (this.#endpoints.has(options.self)) {
      throw new TransportError("id-in-use", `the network already has an open transport for ${options.self}`);
    }
    const endpoint = new MemoryEndpoint(this, options);
    this.#endpoints.set(options.self, endpoint);
    return endpoint;
  }

  setFaults(faults: Partial<NetworkFaults>): void {
    checkOptions("setFaults", faults, OF_FAULTS);
    const next = { ...this.#faults, ...faults };
    checkFaults(next);
    this.#faults = next;
    if (next.bytesPerMs === Number.POSITIVE_INFINITY) this.#endBacklogs();
  }

  /** Frames that still wait for a slow link leave now, because the link is fast again. */
  #endBacklogs(): void {
    const slow = new Set([...this.#links.values()].filter(({ freeMs }) => freeMs > this.#nowMs));
    if (slow.size === 0) return;
    const dueMs = this.#nowMs + this.#faults.delayMs[1];
    this.#inFlight.hasten(dueMs, ({ link }) => slow.has(link));
    for (const link of slow) [link.freeMs, link.lastDueMs] = [0, Math.min(link.lastDueMs, dueMs)];
  }

  setAdversary(adversary: Adversary | undefined): void {
    this.#adversary = adversary;
  }

  hold(id: NodeId): void {
    if (!this.#held.has(id)) this.#held.set(id, []);
  }

  release(id: NodeId): void {
    const waiting = this.#held.get(id) ?? [];
    this.#held.delete(id);
    for (const frame of waiting) this.#inFlight.push(this.#nowMs, frame);
  }

  crash(id: NodeId): void {
    const endpoint = this.#endpoints.get(id);
    if (endpoint === undefined) return;
    this.#held.delete(id);
    for (const link of this.#links.values()) {
      if (link.from === id || link.to === id) link.session.broken = true;
    }
    void endpoint.close(); // resolved at once
  }

  reset(a: NodeId, b: NodeId, redial: "accepted" | "refused" = "accepted"): void {
    this.counts.reset++;
    this.endPair(a, b, "failed");
    const dialler = this.#endpoints.get(a);
    if (redial === "accepted" || dialler === undefined) return;
    const link = this.link(b, a);
    this.#inFlight.push(this.#drawDue(link, 0), { link, dialler });
  }

  cut(a: NodeId, b: NodeId, direction: "both" | "one-way" = "both"): void {
    this.#cuts.add(pairKey(a, b));
    if (direction === "both") this.#cuts.add(pairKey(b, a));
    this.endPair(a, b, "cut");
  }

  heal(a?: NodeId, b?: NodeId, direction: "both" | "one-way" = "both"): void {
    if (a === undefined || b === undefined) {
      this.#cuts.clear();
      this.#groups = new Map();
      return;
    }
    this.#cuts.delete(pairKey(a, b));
    if (direction === "both") this.#cuts.delete(pairKey(b, a));
  }

  partition(groups: readonly (readonly NodeId[])[]): void {
    this.#groups = new Map(groups.flatMap((group, index) => group.map((id) => [id, index] as const)));
    for (const link of [...this.#links.values()]) {
      if (this.#crossesGroups(link.from, link.to)) this.endPair(link.from, link.to, "cut");
    }
  }

  advance(nowMs: number): number {
    if (!(nowMs >= this.#nowMs)) throw new RangeError(`time does not go back from ${this.#nowMs} to ${nowMs} ms`);
    if (this.#advancing) throw new TypeError("advance was called from inside a frame handler");
    this.#advancing = true;
    let delivered = 0;
    try {
      for (let turns = 0; turns < DELIVERIES_PER_ADVANCE_MAX; turns++) {
        const due = this.#inFlight.popDue(nowMs);
        if (due === undefined) {
          this.#nowMs = nowMs;
          break;
        }
        // Frames that a handler sends now leave at the time of this delivery, not at the end of
        // `advance`.
        this.#nowMs = Math.max(this.#nowMs, due.dueMs);
        if ("dialler" in due.item) this.#refuse(due.item);
        else if (this.#deliver(due.item)) delivered++;
      }
    } finally {
      this.#advancing = false;
    }
    return delivered;
  }

  // The methods below are for MemoryEndpoint.

  link(from: NodeId, to: NodeId): DirectedLink {
    const key = pairKey(from, to);
    const known = this.#links.get(key);
    if (known !== undefined) return known;
    const link = new DirectedLink(from, to);
    this.#links.set(key, link);
    return link;
  }

  hasPath(from: NodeId, to: NodeId): boolean {
    const a = this.#endpoints.get(from);
    const b = this.#endpoints.get(to);
    if (a === undefined || b === undefined || from === to) return false;
    return a.knows(to, this.#addresses === "assumed") || b.knows(from, this.#addresses === "assumed");
  }

  reachableFrom(self: NodeId): NodeId[] {
    return [...this.#endpoints.keys()].filter((id) => this.hasPath(self, id));
  }

  schedule(link: DirectedLink, type: FrameType, parts: readonly Uint8Array[], payloadBytes: number): void {
    link.framesSent++;
    if (this.#isCut(link.from, link.to)) {
      this.counts.cut++;
      return;
    }
    if (this.#happens(this.#faults.loss)) {
      this.counts.lost++;
      return;
    }
    const payload = concatBytes(...parts);
    const forged = this.#adversary?.({ from: link.from, to: link.to, type, payload });
    if (forged !== undefined) {
      for (const frame of forged)
        this.#carry(this.link(frame.from, frame.to), { ...frame, payload: frame.payload.slice() });
      return;
    }
    this.#carry(link, { type, payload, delayMs: 0 }, payloadBytes);
    if (this.#happens(this.#faults.duplicate)) {
      this.counts.duplicated++;
      this.#carry(link, { type, payload: payload.slice(), delayMs: 0 });
    }
  }

  #carry(link: DirectedLink, frame: Omit<ForgedFrame, "from" | "to">, countedBytes = 0): void {
    const { type, payload, delayMs, stranger } = frame;
    this.counts.carried++;
    link.bufferedBytes += countedBytes;
    const breaks = this.#happens(this.#faults.reset);
    const dueMs = this.#drawDue(link, payload.length + FRAME_HEADER_BYTES) + delayMs;
    this.#inFlight.push(dueMs, { link, session: link.session, type, payload, countedBytes, breaks, stranger });
  }

  #happens(probability: number): boolean {
    return probability > 0 && this.#random() < probability;
  }

  /**
   * Ends the connection between two nodes because of `by`. Frames to `by` are lost. Frames from
   * `by` are lost too, unless it has closed the connection itself.
   */
  endPair(by: NodeId, other: NodeId, reason: CloseReason): void {
    const outgoing = this.link(by, other);
    const incoming = this.link(other, by);
    incoming.end(true);
    outgoing.end(reason !== "closing" && reason !== "removed");
    this.#endpoints.get(by)?.notifyClosed(other, reason);
    this.#endpoints.get(other)?.notifyClosed(by, reason === "cut" ? "cut" : "ended");
  }

  remove(self: NodeId): void {
    for (const link of [...this.#links.values()]) {
      if (link.from === self) this.endPair(self, link.to, "closing");
      else if (link.to === self) this.endPair(self, link.from, "closing");
    }
    this.#endpoints.delete(self);
  }

  #refuse(refusal: Refusal): void {
    const { link, dialler } = refusal;
    if (this.#endpoints.get(link.to) !== dialler) return;
    const held = this.#held.get(link.to);
    if (held === undefined) dialler.onPeerDown?.(link.from);
    else held.push(refusal);
  }

  #deliver(frame: InFlight): boolean {
    const { link, session, type, payload, countedBytes, stranger } = frame;
    const held = this.#held.get(link.to);
    if (held !== undefined && !session.broken) {
      held.push(frame);
      return false;
    }
    const current = session === link.session;
    if (current) link.bufferedBytes -= countedBytes;
    const target = this.#endpoints.get(link.to);
    if (session.broken || target === undefined) return false;
    if (this.#isCut(link.from, link.to)) {
      this.counts.cut++;
      return false;
    }
    if (stranger !== undefined) {
      // The verdict is ignored, because it is only about the stranger's connection.
      target.onFrame({ from: link.from, type, payload, stranger });
      return true;
    }
    if (frame.breaks) {
      this.counts.reset++;
      this.endPair(link.from, link.to, "failed");
      return false;
    }
    if (current) target.connectionTo(link.from, "claimed");
    const frameBytes = FRAME_HEADER_BYTES + payload.length;
    if (frameBytes > (session.authentic ? target.frameBytesMax : target.unprovenFrameBytesMax)) {
      target.notifyRefused(link.from, frameBytes);
      this.endPair(link.to, link.from, "frame-refused");
      return false;
    }
    link.framesReceived++;
    const verdict = target.onFrame({ from: link.from, type, payload });
    if (this.#scrub) payload.fill(SCRUB_BYTE);
    if (verdict === "authentic" && !session.authentic) {
      session.authentic = true;
      if (session !== link.session) return true; // the handler has ended the connection
      target.notifyAuthenticated(link.from);
      this.#endpoints.get(link.from)?.notifyConfirmed(link.to);
    }
    return true;
  }

  #drawDue(link: DirectedLink, frameBytes: number): number {
    const { delayMs, reorder, reorderMs, bytesPerMs } = this.#faults;
    const [minMs, maxMs] = delayMs;
    let leavesMs = this.#nowMs;
    if (bytesPerMs !== Number.POSITIVE_INFINITY) {
      leavesMs = Math.max(leavesMs, link.freeMs) + frameBytes / bytesPerMs;
      link.freeMs = leavesMs;
      this.counts.throttled++;
    }
    const dueMs = leavesMs + minMs + (maxMs > minMs ? this.#random() * (maxMs - minMs) : 0);
    if (this.#happens(reorder)) {
      this.counts.reordered++;
      // This frame does not change `lastDueMs`, so later frames may arrive first.
      return dueMs + this.#random() * reorderMs;
    }
    link.lastDueMs = Math.max(link.lastDueMs, dueMs);
    return link.lastDueMs;
  }

  #isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.has(pairKey(from, to)) || this.#crossesGroups(from, to);
  }

  #crossesGroups(a: NodeId, b: NodeId): boolean {
    const groupA = this.#groups.get(a);
    const groupB = this.#groups.get(b);
    return groupA !== undefined && groupB !== undefined && groupA !== groupB;
  }
}

/**
 * No message starts with this value, so code that reads a payload after its handler has returned
 * fails.
 */
const SCRUB_BYTE = 0xdb;

function pairKey(from: NodeId, to: NodeId): string {
  return `${from}>${to}`;
}
