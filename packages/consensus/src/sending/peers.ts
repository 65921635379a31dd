/**
 * What a primary knows about each other node (docs/spec/consensus.md §3.2). These records decide
 * who gets entries, and never who counts in a quorum. A record lives longer than its node's
 * configuration, because removed nodes still get entries.
 */
import { type NodeId, type Seqno, seqno } from "@sealane/wire";
import type { AppendEntries } from "@sealane/wire/messages";
import { ascending } from "../log/configurations.js";

export interface PeerProgress {
  /** The last entry that was sent, acknowledged or not. */
  sentSeqno: Seqno;
  /** The last entry that the node has acknowledged in this view. */
  matchSeqno: Seqno;
  /**
   * When the peer last answered, or when this node became primary. A stall of this node moves the
   * time forward, so that the stall does not count as the peer's silence.
   */
  lastAckMs: number;
  /** The last round that the node has confirmed in this view. */
  round: Round | undefined;
  /** Set while the node says that it has a gap. Each message to it carries this answer. */
  fill?: NonNullable<AppendEntries["fill"]>;
}

/**
 * In a round, the primary asks all peers whether it still leads (docs/spec/consensus.md §7.6). View
 * and number together name a round, because no node leads a view twice.
 */
export interface Round {
  /** 1 for the first round of a view. */
  readonly number: number;
  readonly startedMs: number;
}

export class Peers {
  readonly #records = new Map<NodeId, PeerProgress>();
  #ids: readonly NodeId[] = [];

  /** In ascending order. Messages are sent in this order, so that runs can be repeated. */
  get ids(): readonly NodeId[] {
    return this.#ids;
  }

  get(node: NodeId): PeerProgress | undefined {
    return this.#records.get(node);
  }

  /** In ascending order of ids. Records may be added and deleted during a loop. */
  *[Symbol.iterator](): Iterator<[NodeId, PeerProgress]> {
    for (const id of this.#ids) {
      const record = this.#records.get(id);
      if (record !== undefined) yield [id, record];
    }
  }

  /** Adds a node of which nothing is known yet (docs/spec/consensus.md §10.3). */
  add(node: NodeId, lastSeqno: Seqno, nowMs: number): PeerProgress {
    const record: PeerProgress = {
      sentSeqno: seqno(lastSeqno + 1),
      matchSeqno: seqno(0),
      lastAckMs: nowMs,
      round: undefined,
    };
    this.#records.set(node, record);
    this.#ids = ascending(this.#records.keys());
    return record;
  }

  delete(node: NodeId): boolean {
    const known = this.#records.delete(node);
    if (known) this.#ids = ascending(this.#records.keys());
    return known;
  }

  /** Extends the timeouts by a time in which this node could not have heard an answer. */
  postponeAckTimers(byMs: number): void {
    for (const record of this.#records.values()) record.lastAckMs += byMs;
  }

  /** Gives every node a full timeout to answer. */
  restartAckTimers(nowMs: number): void {
    for (const record of this.#records.values()) record.lastAckMs = nowMs;
  }
}
