/** How a new node joins: `POST /node/join` with the primary's answer, and `PUT /node/addresses`. */
import {
  AddressText,
  base64Text,
  CertificatePem,
  documentParser,
  NodeIdText,
  type Parser,
  PrivateKeyPem,
  PublicKeyPem,
  SeqnoNumber,
  ViewNumber,
} from "./document.js";
import { json, list, object, oneOf, optional, type TypeOf, variant } from "./shape.js";

/** The most nodes of one service, including retired ones. */
export const NODES_MAX = 1024;
/** The most ledger secrets of one service. Each rotation adds one. */
export const LEDGER_SECRETS_MAX = 4096;
/** A public key in DER (SPKI) has 91 bytes for P-256 and 120 for P-384. */
export const SPKI_BYTES_MIN = 91;
export const SPKI_BYTES_MAX = 120;
const LEDGER_SECRET_BYTES = 32;

export const NetworkNode = object({
  id: NodeIdText,
  status: oneOf("pending", "trusted", "retired"),
  /**
   * Set on a trusted node that counts for no majority. It takes the place of another node that is
   * silent for long (docs/spec/node.md §2.7).
   */
  spare: optional(oneOf(true)),
  /**
   * Set when a retired node may be switched off, because nothing depends on it any longer
   * (docs/spec/consensus.md §11.4).
   */
  retiredCommitted: optional(oneOf(true)),
  /** Where other nodes connect. */
  nodeAddress: AddressText,
  /** Where clients connect. */
  apiAddress: AddressText,
});
export type NetworkNode = TypeOf<typeof NetworkNode>;

export const NetworkNodes = list(NetworkNode, NODES_MAX);

const JoinRequest = object({
  /**
   * The node's public key (DER SPKI) in base64. The node must use the same key in its TLS client
   * certificate.
   */
  publicKey: base64Text(SPKI_BYTES_MIN, SPKI_BYTES_MAX),
  /**
   * An RSA-2048 key. The service encrypts later ledger secrets with it. If one node has no such
   * key, the service cannot rotate its ledger secret.
   */
  encryptionKey: optional(PublicKeyPem),
  nodeAddress: AddressText,
  apiAddress: AddressText,
  /**
   * The seqno of the snapshot that the node starts from. Without it the node needs every entry.
   */
  startupSeqno: optional(SeqnoNumber),
  /** The quote of an attested node. `@sealane/attestation` reads it. */
  quoteInfo: optional(json),
});
export type JoinRequest = TypeOf<typeof JoinRequest>;

const NodeAddresses = object({ nodeAddress: AddressText, apiAddress: AddressText });
/** `PUT /node/addresses`: the new addresses of a node. */
export type NodeAddresses = TypeOf<typeof NodeAddresses>;

const LedgerSecretText = object({
  /** The first seqno that this secret encrypts. */
  from: SeqnoNumber,
  /** 32 bytes in base64. */
  key: base64Text(LEDGER_SECRET_BYTES, LEDGER_SECRET_BYTES),
});

/**
 * What a trusted node needs to take part. It contains secrets: send it only over TLS and never log
 * it.
 */
const JoinedNetwork = object({
  serviceCertificate: CertificatePem,
  servicePrivateKey: PrivateKeyPem,
  /** The new node's certificate, signed by the service. */
  endorsedCertificate: CertificatePem,
  /**
   * The committed secrets, in ascending order of `from`. The node finds later ones in the ledger.
   */
  ledgerSecrets: list(LedgerSecretText, LEDGER_SECRETS_MAX, 1),
  nodes: NetworkNodes,
  /** The seqno of the transaction that made the new node trusted. */
  trustSeqno: SeqnoNumber,
  /**
   * The view of the node that answers. The new node ignores messages whose view is far ahead of
   * it.
   */
  view: optional(ViewNumber),
});
export type JoinedNetwork = TypeOf<typeof JoinedNetwork>;

const JoinResponse = variant("status", {
  pending: { nodeId: NodeIdText },
  trusted: { nodeId: NodeIdText, network: JoinedNetwork },
});
export type JoinResponse = TypeOf<typeof JoinResponse>;

export const parseJoinRequest: Parser<JoinRequest> = documentParser("join request", JoinRequest);
export const parseNodeAddresses: Parser<NodeAddresses> = documentParser("node addresses", NodeAddresses);
/** Its error never quotes the field. */
export const parseJoinResponse: Parser<JoinResponse> = documentParser("join response", JoinResponse);
