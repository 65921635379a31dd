/** Frames, and the messages of replication and forwarding that nodes put into them. */
export {
  type AppendEntries,
  type AppendEntriesResponse,
  type ConsensusLayoutOptions,
  type ConsensusMessage,
  consensusHeaderBytes,
  type DecodedConsensus,
  decodeConsensus,
  ELECTION_PRE_VOTE,
  ELECTION_REGULAR,
  type ElectionType,
  ENTRIES_DIGEST_BYTES,
  encodeConsensus,
  type ProposeRequestVote,
  type RequestVote,
  type RequestVoteResponse,
} from "./messages/consensus.js";
export {
  decodeForwardedHeader,
  encodeForwardedHeader,
  FORWARDED_HEADER_BYTES,
  type ForwardedHeader,
} from "./messages/forwarded.js";
export type { LayoutOptions } from "./messages/frame.js";
export {
  encodeFrameHeader,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
  FRAME_HEADER_BYTES,
  type FrameHead,
  type FrameType,
  parseFrameHead,
} from "./messages/frame.js";
