/**
 * Handles frames from other nodes. The channel opens a frame, the codec reads it, and the log or
 * the client requests take its content. An invalid frame has no effect. Only events and counters
 * show it.
 */
import type { FrameVerdict } from "@sealane/channel";
import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import { entriesDigest, splitEntries } from "@sealane/ledger/append";
import { equalBytes, type NodeId, type Seqno, seqno, WireError } from "@sealane/wire";
import {
  consensusHeaderBytes,
  decodeConsensus,
  decodeForwardedHeader,
  FORWARDED_HEADER_BYTES,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
  type FrameType,
} from "@sealane/wire/messages";
import { decodeCalls, decodeReplies } from "@sealane/wire/session";
import { forwardedEvent, headerEvent, type NodeEvent } from "../../base/events.js";
import { MESSAGES, type PeerStanding } from "../../base/rights.js";
import type { JoinedNodes } from "../features/membership/joined-nodes.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { ClientRequests } from "../requests/dispatch.js";
import type { CoreConfig } from "../state/config.js";
import type { Peers } from "./peers.js";

export interface FrameParts {
  readonly peers: Pick<Peers, "handleExchange" | "open" | "standingOf">;
  readonly log: Pick<ReplicatedLog, "state" | "handleMessage">;
  readonly joined: Pick<JoinedNodes, "handleAcknowledgement">;
  readonly requests: Pick<ClientRequests, "handleCalls" | "handleReplies">;
  /** Undefined when nobody observes the node. */
  readonly observe: ((event: NodeEvent) => void) | undefined;
}

export class Frames {
  readonly #suite: CoreConfig["suite"];
  readonly #parts: FrameParts;

  constructor(suite: CoreConfig["suite"], parts: FrameParts) {
    this.#suite = suite;
    this.#parts = parts;
  }

  /**
   * @param from - The node that the frame claims to come from. Only a tag or a signature proves it.
   * @param stranger - The remote address, if nothing shows yet that the connection belongs to
   * `from`.
   */
  handleFrame(
    from: NodeId,
    frameType: FrameType,
    payload: Uint8Array,
    nowMs: number,
    stranger: string | undefined,
  ): FrameVerdict {
    const { peers, observe } = this.#parts;
    if (frameType === FRAME_CHANNEL) return peers.handleExchange(from, payload, nowMs, stranger);
    try {
      return frameType === FRAME_CONSENSUS
        ? this.#openConsensus(from, payload, nowMs)
        : this.#openForwarded(from, payload, nowMs);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      observe?.({ type: "rejected", peer: from, code: error.code, atMs: nowMs });
      return "unproven";
    }
  }

  #openConsensus(from: NodeId, payload: Uint8Array, nowMs: number): FrameVerdict {
    const { peers, log, joined, observe } = this.#parts;
    const headerBytes = consensusHeaderBytes(payload);
    const opened = peers.open(from, FRAME_CONSENSUS, headerBytes, payload, nowMs);
    if (opened === undefined) return "unproven";
    const { message, entriesDigest: digest } = decodeConsensus(opened.header);
    // A removed node may still campaign, if it has not heard of its removal. That would only cause
    // a delay.
    if (!this.#isTakenFrom(MESSAGES.consensus[message.type], from)) return "authentic";
    const first = seqno(message.type === "append-entries" ? message.prevSeqno + 1 : 0);
    const decoded = digest === undefined ? [] : this.#decodeEntries(opened.rest, first, digest);
    if (decoded === undefined) {
      // The header is authentic, but the entries after it were changed on the way. The peer will
      // send them again, as if the frame was lost.
      observe?.({ type: "rejected", peer: from, code: "entries-digest", atMs: nowMs });
      return "authentic";
    }
    observe?.(headerEvent(from, "received", message, payload.length, decoded.length, nowMs));
    log.handleMessage(from, message, decoded, nowMs);
    if (message.type === "append-entries-response" && message.success) joined.handleAcknowledgement(from, nowMs);
    return "authentic";
  }

  /** @returns undefined when the header's digest is not that of these entries. */
  #decodeEntries(bytes: Uint8Array, first: Seqno, digest: Uint8Array): DecodedEntry[] | undefined {
    try {
      const entries = splitEntries(bytes);
      const decoded = this.#parts.log.state.secrets.decodeAll(entries, first);
      const digests = entries.map((entry, index) => decoded[index]?.writeSetDigest ?? this.#suite.sha256(entry));
      return equalBytes(entriesDigest(this.#suite, digests), digest) ? decoded : undefined;
    } catch (error) {
      if (error instanceof LedgerError) return undefined;
      throw error;
    }
  }

  #openForwarded(from: NodeId, payload: Uint8Array, nowMs: number): FrameVerdict {
    const { peers, requests, observe } = this.#parts;
    const opened = peers.open(from, FRAME_FORWARDED, FORWARDED_HEADER_BYTES, payload, nowMs);
    if (opened === undefined) return "unproven";
    const { type, view } = decodeForwardedHeader(opened.header);
    if (!this.#isTakenFrom(MESSAGES.forwarded[type], from)) return "authentic";
    const observed = (count: number): void =>
      observe?.(forwardedEvent(from, "received", type, count, payload.length, nowMs));
    if (type === "calls") {
      const calls = decodeCalls(opened.plaintext);
      observed(calls.length);
      requests.handleCalls(from, view, calls, nowMs);
    } else {
      const replies = decodeReplies(opened.plaintext);
      observed(replies.length);
      requests.handleReplies(from, replies);
    }
    return "authentic";
  }

  /**
   * Whether the table of rights lets a node send this message. The frame is authentic either way.
   */
  #isTakenFrom(senders: readonly PeerStanding[], from: NodeId): boolean {
    const standing = this.#parts.peers.standingOf(from);
    return standing !== undefined && senders.includes(standing);
  }
}
