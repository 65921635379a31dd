/**
 * Describes versions 2 and 3 of the channel protocol as data (docs/spec/channel.md §2 to §4).
 * `real-bytes.test.ts` turns the terms of `PROTOCOL` into bytes, and compares them with what the
 * real code signs, hashes and derives. `variants.ts` has protocols that are broken on purpose.
 */

export type Version = 2 | 3;
/** What an end runs: "old" knows only version 2, "new" knows both, and "strict" requires 3. */
export type Release = "old" | "new" | "strict";
/** The two halves of the secret of version 3. */
export type Half = "curve" | "ML-KEM";

export type MessageKind = "init" | "response" | "final" | "confirm";
/** The role in the label of a signature. A confirm has no signature. */
export type Role = Exclude<MessageKind, "confirm">;

export type Field =
  | "kind"
  | "version"
  | "initiator"
  | "responder"
  | "handshakeId"
  /** The first 8 bytes of an init's nonce. A mark there offers version 3. */
  | "mark"
  | "nonce"
  | "share"
  /** Only messages of version 3 have the two fields of ML-KEM. */
  | "kemKey"
  | "kemCiphertext"
  | "certificate"
  /** The last field of its message. */
  | "signature"
  /** The trailer of a confirm: the tag of all fields before it, under the new keys. */
  | "tag";

export interface Protocol {
  readonly name: string;
  /** The fields of each message, in their order. */
  readonly layout: Readonly<Record<MessageKind, readonly Field[]>>;
  /** Fields that no signature covers, in their own message and in later ones. */
  readonly unsigned: ReadonlySet<Field>;
  /** Fields that the transcript hash of the key schedule leaves out. */
  readonly unhashed: ReadonlySet<Field>;
  /**
   * What a signature covers: all messages so far with or without a label for the role, only its own
   * message, or both ends' ids, nonces and shares without saying whose they are.
   */
  readonly signed: "labelled transcript" | "transcript" | "own message" | "unordered ends";
  /**
   * Whether a message is proven by the sender's signature, or by a secret that the keys of both
   * ends give.
   */
  readonly authenticator: "signature" | "static Diffie–Hellman";
  /** Whether the certificate's key must have the sender's id. */
  readonly certificateBoundToId: boolean;
  /** How long a nonce, a share and an ML-KEM key are used. */
  readonly lifeOfShare: "attempt" | "pair of nodes" | "node";
  /** When a responder starts to use keys of version 2. In version 3 it needs the final for them. */
  readonly responderSwitchesAt: "final" | "init";
  /** Whether the two directions have different keys. */
  readonly keyPerDirection: boolean;
  /** Whether the keys depend on the transcript hash. */
  readonly transcriptInKeys: boolean;
  /** The secrets that the keys of version 3 depend on. */
  readonly halvesInKeys: readonly Half[];
  /** The messages at which a strict end refuses version 2. */
  readonly strictAt: readonly ("init" | "response")[];
  /**
   * Who a primary believes has sent a forwarded command: the node whose key sealed it, or the
   * client that it names.
   */
  readonly originOfCommand: "forwarder" | "named client";
}

export const PROTOCOL: Protocol = {
  name: "the protocol",
  layout: {
    init: ["kind", "version", "initiator", "responder", "mark", "nonce", "share", "certificate", "signature"],
    response: ["kind", "version", "handshakeId", "nonce", "share", "kemKey", "certificate", "signature"],
    final: ["kind", "version", "handshakeId", "kemCiphertext", "signature"],
    confirm: ["kind", "version", "handshakeId", "tag"],
  },
  unsigned: new Set(),
  unhashed: new Set(),
  signed: "labelled transcript",
  authenticator: "signature",
  certificateBoundToId: true,
  lifeOfShare: "attempt",
  responderSwitchesAt: "final",
  keyPerDirection: true,
  transcriptInKeys: true,
  halvesInKeys: ["curve", "ML-KEM"],
  strictAt: ["init", "response"],
  originOfCommand: "forwarder",
};

/** The laws of docs/spec/channel.md §7. `claims.ts` says exactly what each means. */
export type Law =
  | "secrecy"
  | "forward secrecy"
  | "secrecy after a break"
  | "no downgrade"
  | "required version"
  | "agreement of the initiator"
  | "agreement of the responder"
  | "agreement on confirm"
  | "key-compromise impersonation"
  | "unknown key share"
  | "origin of a command";
