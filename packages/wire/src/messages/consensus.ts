/**
 * The messages of the replication protocol (docs/spec/consensus.md §13) and their bytes. The bytes
 * are the header of a record: the channel authenticates them, but does not encrypt them.
 *
 *     append-entries            0 | seqno | prevSeqno | view | prevView | commitSeqno | viewOfSeqno | u8 0
 *                                 | round | entriesDigest (32 bytes)
 *     append-entries-response   1 | view | lastSeqno | u8 0 for success, 1 for failure | round
 *     request-vote              3 | view | lastCommittableSeqno | viewOfLastCommittableSeqno | u32 election
 *     request-vote-response     4 | view | u8 granted | u32 election
 *     propose-request-vote      5 | view
 *
 * Fields without a type are u64, and so is the kind in front. Kind 2 is reserved. Version 1 is
 * CCF's format, which has neither `round` nor `entriesDigest`. It has a second layout for votes,
 * without `election`: kinds 3 and 4 are regular votes, and kinds 6 and 7 are pre-votes.
 *
 * Only version 2 has the forms for a node with a gap. Each is its plain form with another kind, and
 * more fields. Releases before 0.6.0 drop them.
 *
 *     append-entries            8 | … | round | u32 fill.nonce | fill.seqno | entriesDigest
 *     append-entries-response   9 | … | round | u32 gapNonce
 *     request-vote-response    10 | … | u32 election | u8 0 for a possible loss, 1 for a known one
 *
 * These functions check the form of a message. The consensus core decides what it means and whether
 * it is out of date.
 */

import { WireError } from "../base/errors.js";
import type { Seqno, View } from "../base/ids.js";
import { ANY, checkOptions, type Known } from "../base/options.js";
import { Reader, Writer } from "../codec.js";
import type { LayoutOptions } from "./frame.js";

export const ELECTION_PRE_VOTE = 0;
export const ELECTION_REGULAR = 1;
export type ElectionType = typeof ELECTION_PRE_VOTE | typeof ELECTION_REGULAR;

export interface AppendEntries {
  readonly type: "append-entries";
  /** The last entry in this message. Equal to `prevSeqno` when the message has no entries. */
  readonly seqno: Seqno;
  /** The entry just before the first one in this message. */
  readonly prevSeqno: Seqno;
  /** The sender's view. */
  readonly view: View;
  readonly prevView: View;
  /** What the sender has committed. */
  readonly commitSeqno: Seqno;
  /** The view of all entries in this message. */
  readonly viewOfSeqno: View;
  /**
   * The last round that the sender has begun in its view, from 1. Absent before the first one, and
   * in version 1 (docs/spec/consensus.md §7.6).
   */
  readonly round?: number;
  /**
   * The answer to a `gapNonce`: the sender's last entry when it heard of that gap. The gap ends
   * when the receiver holds this entry (docs/spec/consensus.md §9.11).
   */
  readonly fill?: { readonly nonce: number; readonly seqno: Seqno };
}

export interface AppendEntriesResponse {
  readonly type: "append-entries-response";
  readonly view: View;
  readonly lastSeqno: Seqno;
  readonly success: boolean;
  /** The round of the message that this acknowledges, if it had one. */
  readonly round?: number;
  /** Set while the sender has a gap. It is a random u32 that changes with each restart. */
  readonly gapNonce?: number;
}

export interface RequestVote {
  readonly type: "request-vote";
  readonly view: View;
  readonly lastCommittableSeqno: Seqno;
  readonly viewOfLastCommittableSeqno: View;
  readonly election: ElectionType;
}

export interface RequestVoteResponse {
  readonly type: "request-vote-response";
  readonly view: View;
  readonly granted: boolean;
  readonly election: ElectionType;
  /**
   * Marks the vote of a node with a gap (docs/spec/consensus.md §9.11).
   * - `possible`: the voter may have lost entries that the candidate lacks.
   * - `known`: the voter knows that it has.
   */
  readonly gap?: "possible" | "known";
}

/** Asks the receiver to start an election at once. */
export interface ProposeRequestVote {
  readonly type: "propose-request-vote";
  readonly view: View;
}

export type ConsensusMessage =
  AppendEntries | AppendEntriesResponse | RequestVote | RequestVoteResponse | ProposeRequestVote;

/** Length of `entriesDigest`, a SHA-256 hash over the entries after the header. */
export const ENTRIES_DIGEST_BYTES = 32;

const KINDS: Readonly<Record<ConsensusMessage["type"], number>> = {
  "append-entries": 0,
  "append-entries-response": 1,
  "request-vote": 3,
  "request-vote-response": 4,
  "propose-request-vote": 5,
};
const PRE_VOTE_KINDS = { "request-vote": 6, "request-vote-response": 7 } as const;
const GAP_KINDS = { "append-entries": 8, "append-entries-response": 9, "request-vote-response": 10 } as const;
/** Length of the header by kind. */
const HEADER_BYTES = {
  1: [57, 25, undefined, 36, 21, 16],
  2: [97, 33, undefined, 36, 21, 16, undefined, undefined, 109, 37, 22],
  kinds: [57, 25, undefined, 32, 17, 16, 32, 17],
} as const;
type Layout = keyof typeof HEADER_BYTES;

export interface ConsensusLayoutOptions extends LayoutOptions {
  /**
   * What tells a pre-vote from a vote. Both ends must use the same layout.
   * - `field` (default): the field `election`, as in CCF 7.0.0-dev5.
   * - `kinds`: the kind of the message, as in CCF 7.0. Only version 1 has this layout.
   */
  readonly votes?: "field" | "kinds";
}

export interface DecodedConsensus {
  readonly message: ConsensusMessage;
  /**
   * 32 bytes that share the memory of the input. Only append-entries of version 2 has them. The
   * receiver compares them with the entries.
   */
  readonly entriesDigest?: Uint8Array;
}

/**
 * Returns the header of a consensus record.
 * @param entriesDigest - 32 bytes, only for append-entries of version 2. A message without entries
 * may leave it out.
 * @throws {TypeError} when the digest is missing, misplaced, or not 32 bytes long, or when a
 * message of version 1 has a round or tells of a gap.
 * @throws {RangeError} when a number does not fit its field. Both errors are bugs in the caller.
 */
export function encodeConsensus(
  message: ConsensusMessage,
  entriesDigest?: Uint8Array,
  options: ConsensusLayoutOptions = {},
): Uint8Array {
  const { version = 2 } = options;
  const layout = layoutOf(options);
  if (entriesDigest !== undefined && (message.type !== "append-entries" || version === 1)) {
    throw new TypeError("only append-entries of version 2 carries an entries digest");
  }
  if ("round" in message && version === 1) throw new TypeError("only version 2 carries a round");
  const gapKind = gapKindOf(message);
  if (gapKind !== undefined && version === 1) throw new TypeError("only version 2 tells of a gap");
  const isPreVote = "election" in message && message.election === ELECTION_PRE_VOTE;
  const kind = gapKind ?? (layout === "kinds" && isPreVote ? PRE_VOTE_KINDS[message.type] : KINDS[message.type]);
  const writer = new Writer(headerBytes(kind, layout)).u64(kind);
  switch (message.type) {
    case "append-entries":
      if (message.seqno < message.prevSeqno) throw new RangeError("append-entries ends before it starts");
      writer.u64(message.seqno).u64(message.prevSeqno).view(message.view).view(message.prevView);
      writer.u64(message.commitSeqno).view(message.viewOfSeqno).u8(0);
      if (version === 1) return writer.done();
      writer.u64(message.round ?? 0);
      if (message.fill !== undefined) writer.u32(message.fill.nonce).u64(message.fill.seqno);
      return writer.bytes(digestOf(message, entriesDigest)).done();
    case "append-entries-response":
      writer
        .view(message.view)
        .u64(message.lastSeqno)
        .u8(message.success ? 0 : 1);
      if (version === 2) writer.u64(message.round ?? 0);
      if (message.gapNonce !== undefined) writer.u32(message.gapNonce);
      return writer.done();
    case "request-vote":
      writer.view(message.view).u64(message.lastCommittableSeqno).view(message.viewOfLastCommittableSeqno);
      if (layout !== "kinds") writer.u32(message.election);
      return writer.done();
    case "request-vote-response":
      writer.view(message.view).u8(message.granted ? 1 : 0);
      if (layout !== "kinds") writer.u32(message.election);
      if (message.gap !== undefined) writer.u8(message.gap === "known" ? 1 : 0);
      return writer.done();
    case "propose-request-vote":
      return writer.view(message.view).done();
  }
}

/**
 * Returns how many bytes of a consensus payload are its header. A trailer and ledger entries may
 * follow.
 * @throws {WireError} `unknown-kind`; `truncated` when the payload is shorter than its header.
 */
export function consensusHeaderBytes(payload: Uint8Array, options: ConsensusLayoutOptions = {}): number {
  const length = headerBytes(new Reader(payload).u64("kind of consensus message"), layoutOf(options));
  if (payload.length < length) {
    throw new WireError("truncated", `a consensus header has ${length} bytes, but only ${payload.length} came`);
  }
  return length;
}

/**
 * Reads a header: exactly the bytes that `consensusHeaderBytes` counts.
 * @throws {WireError} `truncated`, `trailing`, `unknown-kind`; `out-of-range` when a field has a
 * value that no correct node sends.
 */
export function decodeConsensus(header: Uint8Array, options: ConsensusLayoutOptions = {}): DecodedConsensus {
  const layout = layoutOf(options);
  const reader = new Reader(header);
  const message = readMessage(reader, layout);
  const hasDigest = message.type === "append-entries" && layout === 2;
  const decoded = hasDigest ? { message, entriesDigest: reader.bytes(ENTRIES_DIGEST_BYTES, "digest") } : { message };
  reader.done();
  return decoded;
}

const OF_LAYOUT: Known<ConsensusLayoutOptions> = { version: [1, 2], votes: ANY };

function layoutOf(options: ConsensusLayoutOptions): Layout {
  checkOptions("a layout", options, OF_LAYOUT);
  const { version = 2, votes = "field" } = options;
  if (votes === "field") return version;
  if (votes === "kinds" && version === 1) return votes;
  throw new TypeError('votes must be "field", or "kinds" together with version 1');
}

/** @returns undefined for a message that says nothing of a gap. */
function gapKindOf(message: ConsensusMessage): number | undefined {
  if (message.type === "append-entries" && message.fill !== undefined) return GAP_KINDS[message.type];
  if (message.type === "append-entries-response" && message.gapNonce !== undefined) return GAP_KINDS[message.type];
  if (message.type === "request-vote-response" && message.gap !== undefined) return GAP_KINDS[message.type];
  return undefined;
}

function readMessage(reader: Reader, layout: Layout): ConsensusMessage {
  const kind = reader.u64("kind of consensus message");
  if (HEADER_BYTES[layout][kind] === undefined) throw unknownKind(kind);
  switch (kind) {
    case GAP_KINDS["append-entries"]:
    case KINDS["append-entries"]: {
      const seqno = reader.seqno("seqno");
      const prevSeqno = reader.seqno("prevSeqno");
      const view = reader.view("view");
      const prevView = reader.view("prevView");
      const commitSeqno = reader.seqno("commitSeqno");
      const viewOfSeqno = reader.view("viewOfSeqno");
      if (seqno < prevSeqno) throw new WireError("out-of-range", "append-entries ends before it starts");
      if (reader.u8() !== 0) throw new WireError("out-of-range", "the unused byte of append-entries is not 0");
      return {
        type: "append-entries",
        seqno,
        prevSeqno,
        view,
        prevView,
        commitSeqno,
        viewOfSeqno,
        ...readRound(reader, layout),
        ...(kind === GAP_KINDS["append-entries"] && {
          fill: { nonce: reader.u32("nonce"), seqno: reader.seqno("fill") },
        }),
      };
    }
    case GAP_KINDS["append-entries-response"]:
    case KINDS["append-entries-response"]: {
      const view = reader.view("view");
      const lastSeqno = reader.seqno("lastSeqno");
      const success = !reader.flag("success");
      const plain = {
        type: "append-entries-response",
        view,
        lastSeqno,
        success,
        ...readRound(reader, layout),
      } as const;
      return kind === GAP_KINDS[plain.type] ? { ...plain, gapNonce: reader.u32("nonce") } : plain;
    }
    case PRE_VOTE_KINDS["request-vote"]:
    case KINDS["request-vote"]: {
      const view = reader.view("view");
      const lastCommittableSeqno = reader.seqno("lastCommittableSeqno");
      const viewOfLastCommittableSeqno = reader.view("viewOfLastCommittableSeqno");
      const election = readElection(reader, kind, layout);
      return { type: "request-vote", view, lastCommittableSeqno, viewOfLastCommittableSeqno, election };
    }
    case GAP_KINDS["request-vote-response"]:
    case PRE_VOTE_KINDS["request-vote-response"]:
    case KINDS["request-vote-response"]: {
      const view = reader.view("view");
      const granted = reader.flag("granted");
      const plain = {
        type: "request-vote-response",
        view,
        granted,
        election: readElection(reader, kind, layout),
      } as const;
      return kind === GAP_KINDS[plain.type] ? { ...plain, gap: reader.flag("gap") ? "known" : "possible" } : plain;
    }
    case KINDS["propose-request-vote"]:
      return { type: "propose-request-vote", view: reader.view("view") };
    default:
      throw unknownKind(kind);
  }
}

function readRound(reader: Reader, layout: Layout): { readonly round?: number } {
  const round = layout === 2 ? reader.u64("round") : 0;
  return round === 0 ? {} : { round };
}

function readElection(reader: Reader, kind: number, layout: Layout): ElectionType {
  if (layout === "kinds") return kind >= PRE_VOTE_KINDS["request-vote"] ? ELECTION_PRE_VOTE : ELECTION_REGULAR;
  const value = reader.u32("election type");
  if (value !== ELECTION_PRE_VOTE && value !== ELECTION_REGULAR) {
    throw new WireError("out-of-range", "the election type is neither 0 nor 1");
  }
  return value;
}

function headerBytes(kind: number, layout: Layout): number {
  const bytes = HEADER_BYTES[layout][kind];
  if (bytes === undefined) throw unknownKind(kind);
  return bytes;
}

/** A message without entries has 32 zero bytes for a digest (docs/spec/channel.md §5). */
function digestOf({ seqno, prevSeqno }: AppendEntries, digest: Uint8Array | undefined): Uint8Array {
  if (digest === undefined && seqno === prevSeqno) return new Uint8Array(ENTRIES_DIGEST_BYTES);
  if (digest?.length === ENTRIES_DIGEST_BYTES) return digest;
  throw new TypeError(`append-entries with entries needs their digest, ${ENTRIES_DIGEST_BYTES} bytes`);
}

function unknownKind(kind: number): WireError {
  return new WireError("unknown-kind", `unknown kind ${kind} of consensus message`);
}
