/**
 * Makes the four messages of the key exchange (docs/spec/channel.md §2), and checks those of the
 * peer (docs/spec/channel.md §3). These functions keep no state. `exchange.ts` decides when they
 * run and what happens with their results.
 *
 * Each signature covers a hash of everything that was said before it, and the signer's role. So an
 * attacker cannot use a message in another exchange, between other nodes or in another role: some
 * signed byte would differ.
 */
import {
  CertificateError,
  CryptoError,
  type Curve,
  type KeyPair,
  type PublicKey,
  spkiHash,
  verifyEndorsement,
} from "@sealane/crypto";
import { concatBytes, fromHex, hex, utf8, WireError } from "@sealane/wire";
import {
  type ChannelFinal,
  type ChannelInit,
  type ChannelResponse,
  decodeHandshake,
  encodeConfirm,
  encodeFinalUnsigned,
  encodeInitUnsigned,
  encodeResponseUnsigned,
  HANDSHAKE_ID_BYTES,
  HANDSHAKE_NONCE_BYTES,
  type HandshakeMessage,
} from "@sealane/wire/channel";
import { FRAME_CHANNEL } from "@sealane/wire/messages";
import { HandshakeError } from "../errors.js";
import type { Party } from "../party.js";
import { ReceiveKey } from "../records/receive-key.js";
import { RECORD_FORMAT } from "../records/record-format.js";
import type { SessionKeys } from "../records/record-layer.js";
import { SendKey } from "../records/send-key.js";
import { deriveKeys } from "./key-schedule.js";
import type { PendingHandshake } from "./pending-handshakes.js";

/** Key shares are always on P-384, whatever curve the node keys are on. */
export const SHARE_CURVE = "P-384";
/** The message kinds of this version, init to confirm, as u64 little-endian. */
const KIND_MIN = 16;
const KIND_MAX = 19;
/** How this version turns a shared secret into keys. */
const KEYING = { derive: deriveKeys, format: RECORD_FORMAT };

type Role = "init" | "response" | "final";

/** The initiator's side of an exchange, while it waits for the response. */
export interface Attempt {
  /** 8 bytes as hex. */
  readonly handshakeId: string;
  /** The whole init message. */
  readonly init: Uint8Array;
  /** Made for this attempt alone, and wiped with it. */
  readonly ephemeral: KeyPair;
}

/** The peer's two public keys, after all checks of its message. */
export interface PeerKeys {
  readonly nodeKey: PublicKey;
  readonly share: PublicKey;
  /**
   * This node's certificate from the service identity that the peer showed. The peer knows that
   * one.
   */
  readonly answerWith?: Uint8Array;
}

/** Makes a signed init. Each one has a new ephemeral key and a new nonce. */
export function startInit(party: Party, certificate: Uint8Array = party.self.certificate): Attempt {
  const { suite, self, peer } = party;
  const ephemeral = suite.generateKeyPair(SHARE_CURVE);
  const unsigned = encodeInitUnsigned({
    initiator: self.id,
    responder: peer,
    nonce: suite.randomBytes(HANDSHAKE_NONCE_BYTES),
    share: ephemeral.publicKey.point,
    certificate,
  });
  // H1 = SHA-384(init without its signature)
  const init = withSignature(party, "init", unsigned, suite.sha384(unsigned));
  return { handshakeId: handshakeIdOf(party, init), init, ephemeral };
}

/**
 * Parses a message and makes the checks before any signature is verified (docs/spec/channel.md §3,
 * steps 1 to 3). An attacker can reflect our own messages, or send us those of other pairs of
 * nodes. Both fail here, before they cost us anything.
 */
export function readMessage({ self, peer, trust }: Party, payload: Uint8Array): HandshakeMessage {
  const message = decode(payload, decodeHandshake, isKnownKind);
  if (message.kind === "init") {
    if (message.responder !== self.id) throw new HandshakeError("wrong-receiver");
    if (message.initiator === self.id) throw new HandshakeError("own-id");
    if (message.initiator !== peer) throw new HandshakeError("wrong-sender");
  }
  if (!trust.trusted(peer)) throw new HandshakeError("untrusted");
  return message;
}

/** The first 8 bytes of SHA-384(init), as hex. The init includes its signature. */
export function handshakeIdOf({ suite }: Party, init: Uint8Array): string {
  return hex(suite.sha384(init).subarray(0, HANDSHAKE_ID_BYTES));
}

/** Checks an init in full. A valid init proves nothing about now: it may be a replay. */
export function verifyInit(party: Party, init: ChannelInit): PeerKeys {
  return verifyPeer(party, "init", init, party.suite.sha384(init.signed));
}

/**
 * Makes the response with a new ephemeral key, and the keys that will be used once the final
 * arrives.
 * @param init - The whole message. Borrowed.
 */
export function answerInit(
  party: Party,
  { nodeKey, share, answerWith }: PeerKeys,
  init: Uint8Array,
): { readonly response: Uint8Array; readonly pending: PendingHandshake } {
  const { suite, self } = party;
  const handshakeId = handshakeIdOf(party, init);
  const ephemeral = suite.generateKeyPair(SHARE_CURVE);
  const unsigned = encodeResponseUnsigned({
    handshakeId: fromHex(handshakeId),
    nonce: suite.randomBytes(HANDSHAKE_NONCE_BYTES),
    share: ephemeral.publicKey.point,
    certificate: answerWith ?? self.certificate,
  });
  // H2 = SHA-384(init ‖ response without its signature)
  const response = withSignature(party, "response", unsigned, suite.sha384(init, unsigned));
  const transcript = concatBytes(init, response);
  const keys = sessionKeys(party, KEYING, ephemeral, share, transcript, handshakeId);
  return { response, pending: { handshakeId, transcript, nodeKey, keys } };
}

/** Checks the response to our attempt in full, then makes the final and the new keys. */
export function completeResponse(
  party: Party,
  { init, ephemeral, handshakeId }: Attempt,
  response: ChannelResponse,
  payload: Uint8Array,
): { readonly final: Uint8Array; readonly keys: SessionKeys } {
  const { suite } = party;
  const { share } = verifyPeer(party, "response", response, suite.sha384(init, response.signed));
  const unsigned = encodeFinalUnsigned(response.handshakeId);
  // H3 = SHA-384(init ‖ response ‖ final without its signature)
  const final = withSignature(party, "final", unsigned, suite.sha384(init, payload, unsigned));
  return { final, keys: sessionKeys(party, KEYING, ephemeral, share, concatBytes(init, payload), handshakeId) };
}

/**
 * Checks the final. Its signature covers the nonce and the share of our response. So the initiator
 * made the final after it had received that response, and the final is no replay.
 */
export function verifyFinal(party: Party, { nodeKey, transcript }: PendingHandshake, final: ChannelFinal): void {
  checkSignature(party, "final", nodeKey, party.suite.sha384(transcript, final.signed), final.signature);
}

/** Makes the confirm: a record without plaintext, the first one under the new send key. */
export function makeConfirm({ handshakeId, keys }: PendingHandshake): Uint8Array {
  const header = encodeConfirm(fromHex(handshakeId));
  return concatBytes(header, keys.send.seal(FRAME_CHANNEL, header));
}

/**
 * Decodes a message of either version. A decoder also answers `unknown-kind` for an unknown
 * version. If the kind itself is known, the version is wrong.
 */
export function decode<Message>(
  payload: Uint8Array,
  decoder: (payload: Uint8Array) => Message,
  isKnown: (payload: Uint8Array) => boolean,
): Message {
  try {
    return decoder(payload);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    if (cause.code === "unknown-kind" && isKnown(payload)) throw new HandshakeError("wrong-version", { cause });
    throw new HandshakeError(cause.code === "utf8" ? "malformed" : cause.code, { cause });
  }
}

function isKnownKind(payload: Uint8Array): boolean {
  const low = payload[0] ?? 0;
  return low >= KIND_MIN && low <= KIND_MAX && payload.subarray(1, 8).every((byte) => byte === 0);
}

/** Checks the peer's certificate, share and signature (docs/spec/channel.md §3, steps 6 to 9). */
function verifyPeer(
  party: Party,
  role: Role,
  { certificate, share, signature }: ChannelInit | ChannelResponse,
  transcriptHash: Uint8Array,
): PeerKeys {
  const { nodeKey, answerWith } = endorsedNow(party, certificate);
  // Without this check any endorsed node could act as any other, and so could the thief of one key.
  if (spkiHash(party.suite, nodeKey.spki) !== party.peer) throw new HandshakeError("identity-mismatch");
  const peerShare = importShare(party, share);
  checkSignature(party, role, nodeKey, transcriptHash, signature);
  return { nodeKey, share: peerShare, ...(answerWith === undefined ? {} : { answerWith }) };
}

/**
 * Also accepts a certificate of the service's previous identity (docs/spec/channel.md §3, step 6).
 * Only a certificate that names another issuer is checked again, so no forgery costs two signature
 * checks.
 */
function endorsedNow(party: Party, certificate: Uint8Array): Pick<PeerKeys, "nodeKey" | "answerWith"> {
  const { trust } = party;
  try {
    return { nodeKey: endorsedKey(party, certificate) };
  } catch (error) {
    const { previous } = trust;
    if (previous === undefined || !isFromOtherIssuer(error)) throw error;
    const { serviceCertificate } = previous;
    const nodeKey = endorsedKey({ ...party, trust: { ...trust, serviceCertificate } }, certificate);
    return { nodeKey, answerWith: previous.certificate };
  }
}

function isFromOtherIssuer(error: unknown): boolean {
  if (!(error instanceof HandshakeError)) return false;
  return error.code === "certificate-authority-key-mismatch" || error.code === "certificate-issuer-mismatch";
}

/**
 * Returns the key of a certificate that the service has issued directly, for an end entity, on an
 * allowed curve (docs/spec/channel.md §3, step 6). The caller must check whose key it is.
 * @param certificate - DER. Borrowed.
 * @param curves - The allowed curves, unless the owner of the channel names others. Default:
 * P-384, and that of the service key.
 * @throws {HandshakeError} with a code `certificate-…`.
 */
export function endorsedKey(
  { suite, trust, cache, keyOf }: Party,
  certificate: Uint8Array,
  curves?: readonly Curve[],
): PublicKey {
  const allowed = trust.curves ?? curves;
  try {
    if (keyOf !== undefined) return keyOf(certificate);
    return verifyEndorsement(suite, certificate, trust.serviceCertificate, {
      cache,
      ...(allowed && { curves: allowed }),
      ...(trust.nowMs === undefined ? {} : { nowMs: trust.nowMs() }),
    }).publicKey;
  } catch (error) {
    if (error instanceof CertificateError) throw new HandshakeError(`certificate-${error.code}`, { cause: error });
    throw error;
  }
}

/**
 * Refuses a share that is not on the curve, before any private key is used with it. Otherwise an
 * attacker could send a point of a weaker curve and guess the shared secret.
 */
export function importShare({ suite }: Party, point: Uint8Array): PublicKey {
  try {
    return suite.importPoint(SHARE_CURVE, point);
  } catch (error) {
    if (error instanceof CryptoError) throw new HandshakeError("bad-share", { cause: error });
    throw error;
  }
}

/**
 * Derives the keys of both directions, then wipes the ephemeral key.
 * @param salt - What the version's key schedule takes besides the shared secret.
 */
export function sessionKeys(
  { suite, self, peer }: Party,
  { derive, format }: typeof KEYING,
  { privateKey }: KeyPair,
  share: PublicKey,
  salt: Uint8Array,
  handshakeId: string,
): SessionKeys {
  const sharedSecret = suite.agree(privateKey, share);
  suite.wipe(privateKey);
  const { send, receive } = derive(suite, sharedSecret, salt, { self: self.id, peer });
  return { send: new SendKey(suite, format, send), receive: new ReceiveKey(suite, format, receive, handshakeId) };
}

/**
 * The bytes that a node signs (docs/spec/channel.md §1). They name the protocol, its version and
 * the role, so a signature made for one purpose is worth nothing for another.
 */
function signedBytes(role: Role, transcriptHash: Uint8Array): Uint8Array {
  return concatBytes(utf8(`sealane/channel/2/${role}\0`), transcriptHash);
}

function withSignature(
  { suite, self }: Party,
  role: Role,
  unsigned: Uint8Array,
  transcriptHash: Uint8Array,
): Uint8Array {
  return concatBytes(unsigned, suite.sign(self.keyPair.privateKey, signedBytes(role, transcriptHash)));
}

function checkSignature(
  { suite }: Party,
  role: Role,
  key: PublicKey,
  transcriptHash: Uint8Array,
  signature: Uint8Array,
): void {
  // r and s are each as long as a coordinate of the signer's curve. The point is 0x04 ‖ X ‖ Y.
  if (signature.length !== key.point.length - 1) throw new HandshakeError("signature-length");
  if (!suite.verify(key, signedBytes(role, transcriptHash), signature)) throw new HandshakeError("bad-signature");
}
