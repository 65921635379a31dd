/**
 * Handles frames from other nodes. The channel opens a frame, the codec reads it, and the log or
 * the client requests take its content. An invalid frame has no effect. Only events and counters
 * show it.
 */
import type { FrameVerdict } from "@sealane/channel";
import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import { entriesDigest, splitEntries } from "@sealane/ledger/append";
import { equalBytes, type NodeId, type Seqno, seqno, type View, WireError } from "@sealane/wire";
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
import { type Call, decodeCalls, decodeReplies, type Reply } from "@sealane/wire/session";
import { unlessThrown } from "../../base/errors.js";
import { headerEvent } from "../../base/events.js";
import type { Outputs } from "../../base/outputs.js";
import { MESSAGES, type PeerStanding } from "../../base/rights.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { LogConfig } from "../state/config.js";
import { nodeInfos } from "../state/tables.js";
import type { Peers } from "./peers.js";

export interface FrameParts {
  readonly peers: Peers;
  readonly log: ReplicatedLog;
  readonly config: Pick<LogConfig, "id" | "suite">;
  readonly requests: { handleCalls(from: NodeId, view: View, calls: readonly Call[], nowMs: number): void };
  readonly forwarder: { handleReplies(from: NodeId, replies: readonly Reply[]): void };
  readonly outputs: Pick<Outputs, "observe" | "observeTraffic">;
}

/** @returns the function behind `NodeCore.handleFrame`, which explains its parameters. */
export function frameHandler({ config, peers, log, outputs, forwarder, requests }: FrameParts) {
  function handleFrame(
    from: NodeId,
    frameType: FrameType,
    payload: Uint8Array,
    nowMs: number,
    stranger?: string,
  ): FrameVerdict {
    if (!peers.has(from) && !(frameType === FRAME_CHANNEL && admits(from, nowMs))) return "unproven";
    if (frameType === FRAME_CHANNEL) return peers.handleExchange(from, payload, nowMs, stranger);
    try {
      return frameType === FRAME_CONSENSUS ? openConsensus(from, payload, nowMs) : openForwarded(from, payload, nowMs);
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      outputs.observe?.({ type: "rejected", peer: from, code: error.code });
      return "unproven";
    }
  }

  /**
   * Whether to open a channel to a node that has no record here. While this node knows no primary,
   * that node may be the primary (docs/spec/node.md §1.1).
   */
  function admits(from: NodeId, nowMs: number): boolean {
    if (from === config.id || log.standing.isRetired || log.replica.primary !== undefined) return false;
    return !log.store.read("latest").map(nodeInfos).has(from) && peers.admit(from, nowMs);
  }

  function openConsensus(from: NodeId, payload: Uint8Array, nowMs: number): FrameVerdict {
    const headerBytes = consensusHeaderBytes(payload);
    const opened = peers.open(from, FRAME_CONSENSUS, headerBytes, payload, nowMs);
    if (opened === undefined) return "unproven";
    const { message, entriesDigest: digest } = decodeConsensus(opened.header);
    // A removed node may still campaign, if it has not heard of its removal. That would only cause
    // a delay.
    if (!isTakenFrom(MESSAGES.consensus[message.type], from)) return "authentic";
    const first = seqno(message.type === "append-entries" ? message.prevSeqno + 1 : 0);
    const decoded = digest === undefined ? [] : decodeEntries(opened.rest, first, digest);
    if (decoded === undefined) {
      // The header is authentic, but the entries after it were changed on the way. The peer will
      // send them again, as if the frame was lost.
      outputs.observe?.({ type: "rejected", peer: from, code: "entries-digest" });
      return "authentic";
    }
    outputs.observeTraffic?.(headerEvent(from, "received", message, payload.length, decoded.length));
    log.handleMessage(from, message, decoded, nowMs);
    return "authentic";
  }

  /** @returns undefined when the header's digest is not that of these entries. */
  function decodeEntries(bytes: Uint8Array, first: Seqno, digest: Uint8Array): DecodedEntry[] | undefined {
    return unlessThrown(LedgerError, () => {
      const entries = splitEntries(bytes);
      const decoded = log.state.secrets.decodeAll(entries, first);
      const digests = entries.map((entry, index) => decoded[index]?.writeSetDigest ?? config.suite.sha256(entry));
      return equalBytes(entriesDigest(config.suite, digests), digest) ? decoded : undefined;
    });
  }

  function openForwarded(from: NodeId, payload: Uint8Array, nowMs: number): FrameVerdict {
    const opened = peers.open(from, FRAME_FORWARDED, FORWARDED_HEADER_BYTES, payload, nowMs);
    if (opened === undefined) return "unproven";
    const { type: what, view } = decodeForwardedHeader(opened.header);
    const bytes = payload.length;
    if (!isTakenFrom(MESSAGES.forwarded[what], from)) return "authentic";
    const observed = (count: number): void =>
      outputs.observeTraffic?.({ type: "forwarded", peer: from, direction: "received", what, count, bytes });
    if (what === "calls") {
      const calls = decodeCalls(opened.plaintext);
      observed(calls.length);
      requests.handleCalls(from, view, calls, nowMs);
    } else {
      const replies = decodeReplies(opened.plaintext);
      observed(replies.length);
      forwarder.handleReplies(from, replies);
    }
    return "authentic";
  }

  /**
   * Whether the table of rights lets a node send this message. The frame is authentic either way.
   */
  function isTakenFrom(senders: readonly PeerStanding[], from: NodeId): boolean {
    const standing = peers.standingOf(from);
    return standing !== undefined && senders.includes(standing);
  }

  return handleFrame;
}
