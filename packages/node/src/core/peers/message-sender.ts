/**
 * Sends consensus messages. Each message begins with a header that is sealed for one peer. The
 * entries follow, exactly as they are in the ledger.
 */
import { equalBytes, type NodeId, seqno } from "@sealane/wire";
import {
  type AppendEntries,
  type ConsensusMessage,
  decodeConsensus,
  encodeConsensus,
  FRAME_CONSENSUS,
} from "@sealane/wire/messages";
import { headerEvent } from "../../base/events.js";
import type { Outputs } from "../../base/outputs.js";
import type { EntryReads } from "../log/entry-reads.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { Payload, Payloads } from "./payloads.js";
import type { Peers, TransmitOutput } from "./peers.js";

/** One read for a peer returns at most this many bytes, so that they fit into one message. */
const READ_BYTES_MAX = 4 * 1024 * 1024;

export interface SenderParts {
  readonly replica: Pick<ReplicatedLog["replica"], "role" | "view">;
  readonly payloads: Payloads;
  readonly peers: Pick<Peers, "seal">;
  readonly entryReads: Pick<EntryReads, "read">;
  readonly outputs: Outputs<TransmitOutput>;
}

export type MessageSender = ReturnType<typeof messageSender>;

export function messageSender({ replica, payloads, peers, entryReads, outputs }: SenderParts) {
  /** The peers for which the host reads entries now. */
  const reading = new Set<NodeId>();

  function send(to: NodeId, message: ConsensusMessage, nowMs: number): void {
    if (message.type !== "append-entries") {
      transmit(to, message, undefined, nowMs);
      return;
    }
    const payload = payloads.of(message);
    if (payload !== undefined) transmit(to, message, payload, nowMs);
    else if (payloads.isBeforeMemory(message)) readFor(to, message);
    // Otherwise the entries were rolled back. The peer learns that from the next message
    // (docs/spec/consensus.md §7.5).
  }

  /**
   * Sends a header that had to wait for the channel's keys. Its entries are attached only now, and
   * only if they are still the same.
   */
  function sendSealed(to: NodeId, header: Uint8Array, trailer: Uint8Array): void {
    const { message, entriesDigest: digest } = decodeConsensus(header);
    const payload = message.type === "append-entries" ? payloads.of(message) : undefined;
    if (digest !== undefined && (payload === undefined || !equalBytes(payload.digest, digest))) return;
    const parts = [header, trailer, ...(payload?.entries ?? [])];
    outputs.push({ type: "transmit", to, frameType: FRAME_CONSENSUS, parts });
  }

  /**
   * Asks the host to read entries that are no longer in memory. There is one read at a time for
   * each peer. Further messages are dropped, as if the network had lost them.
   */
  function readFor(to: NodeId, message: AppendEntries): void {
    if (reading.has(to)) return;
    reading.add(to);
    const range = { from: seqno(message.prevSeqno + 1), through: message.seqno, bytesMax: READ_BYTES_MAX };
    const sendRead = (entries: readonly Uint8Array[], nowMs: number): void => {
      reading.delete(to);
      if (replica.role !== "primary" || replica.view !== message.view) return;
      // A node that started from a snapshot does not know the sizes of earlier entries, so it may
      // ask for more than fits into one message.
      const last = seqno(message.prevSeqno + entries.length);
      if (entries.length === 0 || last > message.seqno) return;
      transmit(to, { ...message, seqno: last }, payloads.from(entries), nowMs);
    };
    entryReads.read(range, sendRead, "elsewhere");
  }

  function transmit(to: NodeId, message: ConsensusMessage, payload: Payload | undefined, nowMs: number): void {
    const header = encodeConsensus(message, payload?.digest);
    const trailer = peers.seal(to, header, nowMs);
    if (trailer === undefined) return; // the channel has no keys yet and keeps the header
    const parts = [header, trailer, ...(payload?.entries ?? [])];
    const count = message.type === "append-entries" ? message.seqno - message.prevSeqno : 0;
    outputs.observeTraffic?.(
      headerEvent(
        to,
        "sent",
        message,
        parts.reduce((sum, part) => sum + part.length, 0),
        count,
      ),
    );
    outputs.push({ type: "transmit", to, frameType: FRAME_CONSENSUS, parts });
  }

  return { send, sendSealed };
}
