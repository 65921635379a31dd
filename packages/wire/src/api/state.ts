/**
 * What a node says about itself and its service: `GET /node/state` and `GET /node/network`. These
 * documents contain no secrets.
 */
import {
  AddressText,
  CertificatePem,
  documentParser,
  NodeIdText,
  type Parser,
  SeqnoNumber,
  Sha256Text,
  TxIdText,
  ViewNumber,
} from "./document.js";
import { MEMBERS_MAX } from "./governance.js";
import { NetworkNodes, NODES_MAX } from "./join.js";
import { boolean, integer, list, nullable, object, oneOf, optional, type TypeOf, text } from "./shape.js";

/** One channel for each other node, and some for nodes that are gone. */
const CHANNELS_MAX = 2048;
const CODE_CHARS_MAX = 64;

const Count = integer();

const channelFields = {
  peer: NodeIdText,
  state: oneOf("INACTIVE", "INITIATED", "WAITING_FOR_FINAL", "ESTABLISHED"),
  /**
   * The channel has keys. It keeps them while it exchanges new ones, so it can be open in any
   * state.
   */
  open: boolean,
  /** The version of the last key exchange. Version 3 resists quantum computers. */
  version: oneOf(1, 2, 3),
  keyAgeMs: nullable(Count),
  /** Messages sent and received under the current key. */
  sent: Count,
  received: Count,
  /**
   * How many records can be sent before a new key exchange starts. 0 without keys. The current key
   * can still be used after that.
   */
  recordsLeft: Count,
  /** Why the channel last refused a message, as a code. */
  lastError: nullable(text(CODE_CHARS_MAX)),
  /** The number of completed key exchanges. */
  exchanges: Count,
};
const ChannelState = object(channelFields);
export type ChannelState = TypeOf<typeof ChannelState>;

const PeerState = object({
  ...channelFields,
  /**
   * Time since the peer's last message, or null if there was none. Keys outlive a peer, so an open
   * channel does not mean that the peer is running.
   */
  silentMs: nullable(Count),
});
export type PeerState = TypeOf<typeof PeerState>;

const SnapshotsState = object({
  /** The seqno of the newest snapshot, or 0. */
  last: SeqnoNumber,
  /** Why the last attempt to write a snapshot failed, as a code, or null. */
  problem: nullable(text(CODE_CHARS_MAX)),
});

const DiskState = oneOf("ok", "low", "full");
/**
 * Whether a node can write to its disk. With a `low` disk, it does not want to be the primary, and
 * takes no writes from clients. With a `full` one, it stores and confirms nothing until there is
 * room.
 */
export type DiskState = TypeOf<typeof DiskState>;

const NodeState = object({
  nodeId: NodeIdText,
  /**
   * A `spare` follows the log, and waits to take the place of another node. A `retiring` node was
   * removed, but the service still needs it. A `retired` node may be switched off.
   */
  phase: oneOf("pending", "joining", "active", "spare", "retiring", "retired", "stopping"),
  role: oneOf("primary", "backup", "candidate", "none"),
  view: ViewNumber,
  lastSeqno: SeqnoNumber,
  /** Id of the last committed transaction, `0.0` before the first. */
  committed: TxIdText,
  primary: nullable(NodeIdText),
  channels: list(PeerState, CHANNELS_MAX),
  nodes: NetworkNodes,
  snapshots: SnapshotsState,
  /** Earlier versions do not send it. */
  disk: optional(DiskState),
  /**
   * True while this node may lack entries that it had confirmed, because its disk has lost them.
   * Its votes count for less until a primary has sent them again.
   */
  gap: optional(boolean),
  /**
   * Set while no write can commit, because too few nodes confirm entries. It names those that do
   * not. A backup has it from the primary.
   */
  waitsFor: optional(list(NodeIdText, NODES_MAX)),
  uptimeMs: Count,
});
export type NodeState = TypeOf<typeof NodeState>;

const NetworkState = object({
  serviceCertificate: CertificatePem,
  view: ViewNumber,
  primary: nullable(NodeIdText),
  /** The primary's address for clients. */
  primaryApi: nullable(AddressText),
  nodes: NetworkNodes,
  /** The first seqno that the latest ledger secret encrypts. */
  ledgerSecretSeqno: SeqnoNumber,
  /** Member ids. */
  members: list(Sha256Text, MEMBERS_MAX),
});
export type NetworkState = TypeOf<typeof NetworkState>;

export const parseNodeState: Parser<NodeState> = documentParser("node state", NodeState);
export const parseNetworkState: Parser<NetworkState> = documentParser("network state", NetworkState);
