/**
 * Sends consensus messages. Each message begins with a header that is sealed for one peer. The
 * entries follow, exactly as they are in the ledger.
 */
import { equalBytes, type NodeId, type Seqno, seqno } from "@sealane/wire";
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
import type { LogEvent } from "../log/log-output.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { Payload, Payloads } from "./payloads.js";
import type { Peers, TransmitOutput } from "./peers.js";

/** One read for a peer returns at most this many bytes. Checking more would hold up a turn. */
const READ_BYTES_MAX = 1024 * 1024;

type LoadEvent = Extract<LogEvent, { type: "load" }>;

export interface SenderParts {
  readonly log: Pick<ReplicatedLog, "handleLoaded" | "replica">;
  readonly payloads: Payloads;
  readonly peers: Pick<Peers, "seal">;
  readonly entryReads: Pick<EntryReads, "read" | "readElsewhere" | "suspect">;
  readonly outputs: Outputs<TransmitOutput>;
}

export type MessageSender = ReturnType<typeof messageSender>;

export function messageSender({ log, payloads, peers, entryReads, outputs }: SenderParts) {
  /** What the host has read for a peer. It stays until the end of that input. */
  const loaded = new Map<NodeId, { readonly from: Seqno; readonly entries: readonly Uint8Array[] }>();

  function send(to: NodeId, message: ConsensusMessage, nowMs: number): void {
    if (message.type !== "append-entries") {
      transmit(to, message, undefined, nowMs);
      return;
    }
    const payload = payloads.of(message) ?? loadedFor(to, message);
    if (payload !== undefined) transmit(to, message, payload, nowMs);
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
   * Asks the host for entries that are no longer in memory. The replica counts them as sent only
   * when they are here, and then cuts them into messages. Each of them must open as the
   * committed entry, or it comes from another source.
   */
  function load({ token, to, from, through, bytesMax }: LoadEvent, askedMs: number): void {
    const handleRead = (read: readonly Uint8Array[], nowMs: number): void => {
      const entries = read.slice(0, through - from + 1);
      loaded.set(to, { from, entries });
      log.handleLoaded(
        token,
        from,
        entries.map(({ length }) => length),
        nowMs,
      );
      outputs.later(() => loaded.delete(to));
    };
    const range = { from, through, bytesMax: Math.min(bytesMax, READ_BYTES_MAX) };
    // After this entry, the files may still have entries that were rolled back.
    const stored = seqno(Math.min(through, log.replica.durableSeqno));
    const readOwn = (nowMs: number): void =>
      from > stored ? handleRead([], nowMs) : entryReads.read({ ...range, through: stored }, handleRead, "all");
    // An entry's tag does not cover its flags. Only the next signature shows that damage.
    const isRefused = log.replica.peers.some(({ node, refusesAfter }) => node === to && refusesAfter !== undefined);
    if (isRefused && from <= stored) entryReads.suspect(from, from);
    if (from <= stored && !isRefused) readOwn(askedMs);
    else
      entryReads.readElsewhere(
        range,
        (read, nowMs) => (read.length > 0 ? handleRead(read, nowMs) : readOwn(nowMs)),
        askedMs,
      );
  }

  function loadedFor(to: NodeId, { prevSeqno, seqno: last }: AppendEntries): Payload | undefined {
    const { from = 0, entries = [] } = loaded.get(to) ?? {};
    const [start, end] = [prevSeqno + 1 - from, last + 1 - from];
    return start >= 0 && end <= entries.length ? payloads.from(entries.slice(start, end)) : undefined;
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

  return { send, sendSealed, load };
}
