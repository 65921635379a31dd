/** Who talks to whom, and whom this node trusts. Every handshake message depends on it. */
import type { CryptoSuite, Curve, EndorsementCache, KeyPair, MlKem, PublicKey } from "@sealane/crypto";
import type { NodeId } from "@sealane/wire";

/** This node. */
export interface ChannelSelf {
  /** SHA-256 of the SPKI of `keyPair`. */
  readonly id: NodeId;
  /** The node key. It signs every attempt, and must live as long as the channel. */
  readonly keyPair: KeyPair;
  /**
   * The node's certificate, endorsed by the service; DER. The channel reads it again for every
   * attempt, so it may be a getter.
   */
  readonly certificate: Uint8Array;
}

/** Which peers this node trusts. */
export interface ChannelTrust {
  /**
   * The service certificate, DER. It must have issued the peer's certificate directly. The channel
   * reads it again for every message, so it may be a getter.
   */
  readonly serviceCertificate: Uint8Array;
  /**
   * The service's identity before its last change of keys. A peer that was off in the meantime
   * knows no other. The channel reads it again for every message, so it may be a getter.
   */
  readonly previous?: PreviousService | undefined;
  /** Says whether a node is known now. The channel calls this for every handshake message. */
  readonly trusted: (id: NodeId) => boolean;
  /** The time at which certificates must be valid, in ms since 1970. Default: `Date.now`. */
  readonly nowMs?: () => number;
  /** Accepts certificates that have expired or are not valid yet. Then `trusted` alone decides. */
  readonly ignoresTime?: boolean;
  /** Which curves the peer's node key may be on, if not the default ones. */
  readonly curves?: readonly Curve[];
  /**
   * Whether a peer without ML-KEM is refused. Default true. The channel reads it again for every
   * handshake message, so it may be a getter. It does not end keys in use.
   */
  readonly requirePostQuantum?: boolean | undefined;
}

export interface PreviousService {
  /** The service certificate before the change, DER. */
  readonly serviceCertificate: Uint8Array;
  /** This node's certificate from that service certificate, DER. */
  readonly certificate: Uint8Array;
}

/** One end of one channel. */
export interface Party {
  readonly suite: CryptoSuite;
  readonly self: ChannelSelf;
  readonly peer: NodeId;
  readonly trust: ChannelTrust;
  readonly cache: EndorsementCache;
  /** Without it, this end offers and answers only version 2. */
  readonly kem?: MlKem | undefined;
  /**
   * Replaces the check against the service certificate, for an owner with other authorities.
   * @returns The key in the peer's certificate.
   * @throws {CertificateError}
   */
  readonly keyOf?: (certificate: Uint8Array) => PublicKey;
}
