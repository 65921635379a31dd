/**
 * The nodes that ask to join, in the primary's memory.
 *
 * Anyone can ask, with any number of keys. So a node gets a record in the ledger only after a
 * member has signed for it. A joiner repeats its request every 250 ms, and the primary forgets one
 * that stops.
 *
 * When there are too many joiners, the sender with the most of them loses its oldest one. So a
 * flood from other addresses cannot push a joiner out. A flood from the joiner's own address can,
 * until the joiner asks again. So a member's ballot for a node reserves a place for it.
 */

import { type NodeId, remoteNetwork } from "@sealane/wire";
import type { JoinRequest, NetworkNode, NodeAddresses } from "@sealane/wire/api";
import { BoundedMap } from "../../../base/bounded-map.js";
import { hasAddresses } from "./node-records.js";

/**
 * A joiner that is silent for this long, in ms, is forgotten. After a failure a joiner pauses for
 * at most 5 s.
 */
export const WAITING_MS = 30_000;
/** At most this many are remembered, because `GET /node/network` shows them all. */
export const WAITING_MAX = 256;
/** At most this many of them come from one sender. A service has at most half as many nodes. */
export const WAITING_OF_SENDER_MAX = 128;
/** A member's ballot reserves a place for this long, in ms. */
export const RESERVED_MS = 60_000;
/** At most this many places are reserved. A new one replaces the oldest. */
export const RESERVED_MAX = 32;

interface Joiner {
  readonly request: JoinRequest;
  readonly sender: string;
  readonly askedMs: number;
}

export class WaitingJoiners {
  /** The joiner that has been silent longest comes first. */
  readonly #waiting = new Map<NodeId, Joiner>();
  /** The time of the last ballot for each node. The oldest comes first. */
  readonly #reserved = new BoundedMap<NodeId, number>(RESERVED_MAX);
  /** The timers' clock, which never jumps. */
  #nowMs = 0;

  /**
   * Records that a node asks to join, with its latest addresses.
   * @returns whether the node is new here.
   */
  add(id: NodeId, request: JoinRequest, remoteAddress: string | undefined, nowMs: number): boolean {
    this.handleTick(nowMs);
    const sender = remoteNetwork(remoteAddress ?? "");
    const isNew = !this.#waiting.delete(id);
    if (isNew) this.#makeRoom(sender);
    this.#waiting.set(id, { request, sender, askedMs: nowMs });
    return isNew;
  }

  /** @returns the node's last request; undefined when the node does not ask now. */
  find(id: NodeId): JoinRequest | undefined {
    return this.#waiting.get(id)?.request;
  }

  /** The nodes that have asked for these addresses since a time. The latest comes last. */
  askingFor(addresses: NodeAddresses, sinceMs: number): NodeId[] {
    return [...this.#waiting].flatMap(([id, { request, askedMs }]) =>
      askedMs >= sinceMs && hasAddresses(request, addresses) ? id : [],
    );
  }

  isReserved(id: NodeId): boolean {
    return this.#reserved.has(id);
  }

  /** Reserves a place for a node, because a member has signed for it. The node need not ask now. */
  reserve(id: NodeId): void {
    this.#reserved.renew(id, this.#nowMs);
  }

  /**
   * Adds the joiners to the nodes on record. If a pending node is in both, its latest addresses
   * count.
   */
  shownWith(recorded: readonly NetworkNode[]): NetworkNode[] {
    const shown = new Map(recorded.map((node) => [node.id, node]));
    for (const [id, { request }] of this.#waiting) {
      if ((shown.get(id)?.status ?? "pending") !== "pending") continue;
      const { nodeAddress, apiAddress } = request;
      shown.set(id, { id, status: "pending", nodeAddress, apiAddress });
    }
    return [...shown.values()];
  }

  handleTick(nowMs: number): void {
    this.#nowMs = nowMs;
    for (const [id, { askedMs }] of this.#waiting) {
      if (nowMs - askedMs < WAITING_MS) break;
      this.#waiting.delete(id);
    }
    for (const [id, sinceMs] of this.#reserved) {
      if (nowMs - sinceMs < RESERVED_MS) break;
      this.#reserved.delete(id);
    }
  }

  #makeRoom(sender: string): void {
    const own: NodeId[] = [];
    const bySender = new Map([[sender, own]]);
    for (const [id, waiting] of this.#waiting) {
      if (this.#reserved.has(id)) continue;
      const ids = bySender.get(waiting.sender);
      if (ids === undefined) bySender.set(waiting.sender, [id]);
      else ids.push(id);
    }
    const largest = [...bySender.values()].reduce((most, ids) => (ids.length > most.length ? ids : most));
    const [oldest] = own.length >= WAITING_OF_SENDER_MAX ? own : this.#waiting.size >= WAITING_MAX ? largest : [];
    if (oldest !== undefined) this.#waiting.delete(oldest);
  }
}
