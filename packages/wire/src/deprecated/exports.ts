/** What `@sealane/wire` exported in 0.1.0, and keeps for programs of that release. */
import type { GovernanceAction } from "../api.js";

export {
  /** @deprecated Import it from `@sealane/wire/api`. */
  type Ballot,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type BallotAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  ballotBytes,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type ChannelState,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type EntriesPage,
  /** @deprecated Import it from `@sealane/wire/api`. */
  ERROR_CODES,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type ErrorAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type ErrorCode,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type GovernanceAction,
  /** @deprecated Import it from `@sealane/wire/api`. */
  HISTORY_PAGE_ITEMS_MAX,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type HistoricalEntry,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type JoinedNetwork,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type JoinRequest,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type JoinResponse,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type KeyHistoryPage,
  /** @deprecated Import it from `@sealane/wire/api`. */
  LEDGER_SECRETS_MAX,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type NetworkNode,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type NetworkState,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type NodeAddresses,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type NodeState,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseBallot,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseBallotAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseEntriesPage,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseErrorAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseHistoricalEntry,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseJoinRequest,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseJoinResponse,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseJson,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseKeyHistoryPage,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseNetworkState,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseNodeAddresses,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseNodeState,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseRecordAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseTxStatusResponse,
  /** @deprecated Import it from `@sealane/wire/api`. */
  parseWriteAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type RecordAnswer,
  /** @deprecated Import it from `@sealane/wire/api`. */
  SHOWN_ENTRY_BYTES_MAX,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type TxStatus,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type TxStatusResponse,
  /** @deprecated Import it from `@sealane/wire/api`. */
  type WriteAnswer,
} from "../api.js";
export {
  /** @deprecated A node id has 32 bytes. */
  NODE_ID_BYTES,
  /** @deprecated Use `parseNodeId(hex(bytes))`. */
  nodeIdFromBytes,
} from "../base/ids.js";
export {
  /** @deprecated A key share has 97 bytes. */
  KEY_SHARE_BYTES,
} from "../channel/handshake.js";
export {
  /** @deprecated Import it from `@sealane/wire/channel`. */
  CERTIFICATE_BYTES_MAX,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelConfirm,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelFinal,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelFinalV1,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelInit,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelInitFields,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelInitV1,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelResponse,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelResponseFields,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type ChannelResponseV1,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  decodeHandshake,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  decodeHandshakeV1,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  decodeRecordTrailer,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  encodeConfirm,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  encodeFinalUnsigned,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  encodeHandshakeV1,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  encodeInitUnsigned,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  encodeRecordTrailer,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  encodeResponseUnsigned,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  HANDSHAKE_ID_BYTES,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  HANDSHAKE_NONCE_BYTES,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type HandshakeMessage,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type HandshakeMessageV1,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  RECORD_TRAILER_BYTES,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  type RecordTrailer,
  /** @deprecated Import it from `@sealane/wire/channel`. */
  V1_FIELD_BYTES_MAX,
} from "../channel.js";
export {
  /** @deprecated Import it from `@sealane/wire/codec`. */
  Reader,
  /** @deprecated Import it from `@sealane/wire/codec`. */
  Writer,
} from "../codec.js";
export {
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type AppendEntries,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type AppendEntriesResponse,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type ConsensusMessage,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  consensusHeaderBytes,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type DecodedConsensus,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  decodeConsensus,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  ELECTION_PRE_VOTE,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  ELECTION_REGULAR,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type ElectionType,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  ENTRIES_DIGEST_BYTES,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  encodeConsensus,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  encodeFrameHeader,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  FRAME_CHANNEL,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  FRAME_CONSENSUS,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  FRAME_FORWARDED,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  FRAME_HEADER_BYTES,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type FrameHead,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type FrameType,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type LayoutOptions,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type ProposeRequestVote,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  parseFrameHead,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type RequestVote,
  /** @deprecated Import it from `@sealane/wire/messages`. */
  type RequestVoteResponse,
} from "../messages.js";

/** @deprecated Use `GovernanceAction` from `@sealane/wire/api`. */
export type NodeAction = Extract<GovernanceAction, { readonly type: "trust-node" | "remove-node" }>;
