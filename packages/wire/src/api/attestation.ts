/** The documents of an attested service: its rules, and how members recover it. */
import { fromHex, utf8 } from "../base/bytes.js";
import { Writer } from "../codec.js";
import { base64Text, documentParser, NodeIdText, type Parser, SeqnoNumber, Sha256Text, TxIdText } from "./document.js";
import { MEMBERS_MAX } from "./governance.js";
import { NODES_MAX, SPKI_BYTES_MAX, SPKI_BYTES_MIN } from "./join.js";
import { Members } from "./member-keys.js";
import { boolean, integer, json, list, nullable, object, oneOf, optional, type TypeOf, text } from "./shape.js";

/** Hex, or the fixed measurement of a virtual quote. */
const Value = text(128, (value) => /^[ -~]*$/.test(value));
/** A recovery can add values to those that ballots have allowed. */
const VALUES_MAX = 4_096;
/** A share has 44 bytes, and 256 when it is encrypted with RSA-2048. */
const SHARE_BYTES = 44;
const ENCRYPTED_SHARE_BYTES = 256;

const AttestationState = object({
  format: oneOf("AMD_SEV_SNP_v1", "Insecure_Virtual"),
  measurements: list(Value, VALUES_MAX),
  hostData: list(Value, VALUES_MAX),
  /** The lowest firmware level of each kind of processor. */
  firmware: list(object({ cpuid: Value, tcb: Value }), VALUES_MAX),
  /** Whether a node that has stopped takes its place again without a vote. */
  returns: boolean,
  /** What the quotes of the trusted nodes say. */
  nodes: list(
    object({
      id: NodeIdText,
      measurement: Value,
      hostData: Value,
      cpuid: optional(Value),
      tcb: optional(Value),
      chipId: optional(Value),
    }),
    NODES_MAX,
  ),
});
/** `GET /governance/attestation`. */
export type AttestationState = TypeOf<typeof AttestationState>;

const RemedyState = object({ demanded: list(Value, VALUES_MAX) });
/** `GET /governance/remedies`. */
export type RemedyState = TypeOf<typeof RemedyState>;

const RecoveryState = object({
  /** The quote of the node that waits for shares. `@sealane/attestation` reads it. */
  quoteInfo: json,
  /** The node recovers only a ledger of the service with this id. */
  serviceId: Sha256Text,
  /** Each member's share, encrypted for that member. */
  shares: list(object({ memberId: Sha256Text, encrypted: base64Text(1, ENCRYPTED_SHARE_BYTES) }), MEMBERS_MAX),
});
/** `GET /node/recovery`. */
export type RecoveryState = TypeOf<typeof RecoveryState>;

const RecoveryLedger = object({
  /** The signature with which the recovered ledger ends, and the root that it signs. */
  last: TxIdText,
  root: Sha256Text,
  /** The last signature in the files. A restore loses what lies between the two. */
  lastSigned: TxIdText,
  /** A snapshot replaces the entries before this one. */
  firstSeqno: SeqnoNumber,
  members: Members,
  recoveryThreshold: nullable(integer(1)),
  rules: object({
    format: oneOf("AMD_SEV_SNP_v1", "Insecure_Virtual"),
    measurements: list(Value, VALUES_MAX),
    hostData: list(Value, VALUES_MAX),
    firmware: list(object({ cpuid: Value, tcb: Value }), VALUES_MAX),
    remedies: list(Value, VALUES_MAX),
    returns: boolean,
  }),
});
/** `GET /node/recovery/ledger`. Members and rules are those at `last`. */
export type RecoveryLedger = TypeOf<typeof RecoveryLedger>;

const RecoveryRoot = object({ signature: nullable(object({ seqno: SeqnoNumber, root: Sha256Text })) });
/** `GET /node/recovery/roots/:seqno`: the first signature from that seqno on, if there is one. */
export type RecoveryRoot = TypeOf<typeof RecoveryRoot>;

const GivenShare = object({
  /** The member's key, SPKI in DER. */
  publicKey: base64Text(SPKI_BYTES_MIN, SPKI_BYTES_MAX),
  /** A secret. Send it only to a node whose quote you have checked. */
  share: base64Text(SHARE_BYTES, SHARE_BYTES),
  /** r ‖ s over `givenShareBytes`. */
  signature: base64Text(64, 96),
});
/** `POST /node/recovery/shares`. */
export type GivenShare = TypeOf<typeof GivenShare>;

const ShareAnswer = object({ given: integer(1, MEMBERS_MAX), isEnough: boolean });
export type ShareAnswer = TypeOf<typeof ShareAnswer>;

export const parseAttestationState: Parser<AttestationState> = documentParser("rules", AttestationState);
export const parseRemedyState: Parser<RemedyState> = documentParser("remedies", RemedyState);
export const parseRecoveryState: Parser<RecoveryState> = documentParser("recovery", RecoveryState);
export const parseRecoveryLedger: Parser<RecoveryLedger> = documentParser("ledger of a recovery", RecoveryLedger);
export const parseRecoveryRoot: Parser<RecoveryRoot> = documentParser("root of a recovery", RecoveryRoot);
/** Its error never quotes the field. */
export const parseGivenShare: Parser<GivenShare> = documentParser("share", GivenShare);
export const parseShareAnswer: Parser<ShareAnswer> = documentParser("answer to a share", ShareAnswer);

/** What a member signs: `"sealane/recovery-share/1" ‖ 0x00 ‖ node id (32) ‖ share`. */
export function givenShareBytes(nodeId: string, share: Uint8Array): Uint8Array {
  return new Writer().bytes(utf8("sealane/recovery-share/1")).u8(0).bytes(fromHex(nodeId)).bytes(share).done();
}
