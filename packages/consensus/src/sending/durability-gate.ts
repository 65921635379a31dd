/**
 * Holds messages back until what they say is durable (docs/spec/consensus.md §3.1). Only the
 * `durable` mode needs it. In `ephemeral` mode every message passes at once.
 *
 * The owner makes changes durable in order, and one `persist` token stands for all changes before
 * it. So each message waits for one token:
 * - Every message tells the view of its sender, so it waits for the last view and vote.
 * - An ACK also says that its sender has certain entries, so it waits for those too.
 * - Append-entries do not wait for the entries, because the primary counts its own copy only once
 *   it is durable.
 */
import type { NodeId, Seqno } from "@sealane/wire";
import { seqno } from "@sealane/wire";
import type { ConsensusMessage } from "@sealane/wire/messages";
import { assert } from "../assert.js";
import type { Durability } from "../interface.js";

/**
 * The most messages that wait for the disk. If there are more, the oldest are lost, as on a bad
 * network.
 */
export const HELD_MESSAGES_MAX = 4096;

export interface Outgoing {
  readonly to: NodeId;
  readonly message: ConsensusMessage;
}

export class DurabilityGate {
  readonly #durable: boolean;
  /** Tokens that are not durable yet, and the last entry that each covers. Both ascend. */
  #pending: { readonly token: number; readonly lastSeqno: Seqno }[] = [];
  #held: (Outgoing & { readonly needs: number })[] = [];
  #lastToken = 0;
  #durableToken = 0;
  /** The token that covers the current view and vote. */
  #hardStateToken = 0;
  #durableSeqno: Seqno;
  /** Whether the log or the hard state has changed since the last token. */
  #logChanged = false;
  #hardStateChanged = false;

  constructor(durability: Durability, durableSeqno: Seqno) {
    this.#durable = durability === "durable";
    this.#durableSeqno = durableSeqno;
  }

  /** The last durable entry. In `ephemeral` mode every entry counts as durable. */
  durableSeqno(lastSeqno: Seqno): Seqno {
    return this.#durable ? this.#durableSeqno : lastSeqno;
  }

  /** Whether the current view and vote are durable. */
  get hardStateDurable(): boolean {
    return !this.#durable || this.#hardStateToken <= this.#durableToken;
  }

  appended(): void {
    this.#logChanged = true;
  }

  /** Entries after `to` are gone, so no token covers them. */
  rolledBack(to: Seqno): void {
    this.#logChanged = true;
    this.#durableSeqno = least(this.#durableSeqno, to);
    this.#pending = this.#pending.map(({ token, lastSeqno }) => ({ token, lastSeqno: least(lastSeqno, to) }));
  }

  hardStateSet(): void {
    this.#hardStateChanged = true;
    this.#hardStateToken = this.#lastToken + 1;
  }

  /** The hard state has changed in a field that no message tells. So no message waits for it. */
  hardStateNoted(): void {
    this.#hardStateChanged = true;
  }

  /** The owner has stored this snapshot. */
  startAt(snapshot: Seqno): void {
    this.#durableSeqno = snapshot;
  }

  /** @param acknowledged - The last entry that must be durable before the message leaves. */
  send(to: NodeId, message: ConsensusMessage, acknowledged: Seqno = seqno(0)): void {
    this.#held.push({ to, message, needs: Math.max(this.#hardStateToken, this.#tokenCovering(acknowledged)) });
  }

  /**
   * Call this at the end of each input. Returns a token if the input changed the log or the hard
   * state. The owner passes the token to `persisted` once the change is durable.
   */
  nextToken(lastSeqno: Seqno): { readonly token: number; readonly hardState: boolean } | undefined {
    if (!this.#logChanged && !this.#hardStateChanged) return undefined;
    const request = { token: ++this.#lastToken, hardState: this.#hardStateChanged };
    if (this.#durable) this.#pending.push({ token: request.token, lastSeqno });
    this.#logChanged = false;
    this.#hardStateChanged = false;
    return request;
  }

  /** @throws {Error} for a token that was never given out. */
  persisted(token: number): void {
    assert(token <= this.#lastToken, "only tokens that were given out are acknowledged");
    this.#durableToken = Math.max(this.#durableToken, token);
    for (;;) {
      const [oldest] = this.#pending;
      if (oldest === undefined || oldest.token > token) return;
      this.#durableSeqno = oldest.lastSeqno;
      this.#pending.shift();
    }
  }

  /** Returns the messages that may leave now, in order. */
  release(): readonly Outgoing[] {
    if (this.#held.length === 0) return [];
    const held = this.#held;
    const released: Outgoing[] = [];
    this.#held = [];
    for (const each of held) (!this.#durable || each.needs <= this.#durableToken ? released : this.#held).push(each);
    if (this.#held.length > HELD_MESSAGES_MAX) this.#held = this.#held.slice(-HELD_MESSAGES_MAX);
    return released;
  }

  #tokenCovering(entry: Seqno): number {
    if (!this.#durable || entry <= this.#durableSeqno) return 0;
    return this.#pending.find(({ lastSeqno }) => lastSeqno >= entry)?.token ?? this.#lastToken + 1;
  }
}

function least(a: Seqno, b: Seqno): Seqno {
  return a < b ? a : b;
}
