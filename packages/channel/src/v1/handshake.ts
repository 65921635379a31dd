/**
 * Makes and checks the handshake messages of version 1 (docs/spec/channel-v1.md §3). They are byte
 * for byte those of existing CCF nodes.
 *
 * A signature covers only key shares. So this node also checks that the certificate is the peer's
 * own, that shares and salts have the usual form, and that no bytes follow. It cannot notice a
 * changed salt. `ExchangeV1` handles that.
 */
import {
  CryptoError,
  type Curve,
  type PublicKey,
  pemDecode,
  pemEncode,
  signatureFromDer,
  signatureToDer,
  spkiHash,
} from "@sealane/crypto";
import { concatBytes, equalBytes, fromUtf8, hex, utf8, WireError } from "@sealane/wire";
import {
  type ChannelFinalV1,
  type ChannelInitV1,
  type ChannelResponseV1,
  decodeHandshakeV1,
  encodeHandshakeV1,
  HANDSHAKE_ID_BYTES,
  type HandshakeMessageV1,
} from "@sealane/wire/channel";
import { HandshakeError } from "../errors.js";
import { endorsedKey, importShare, type PeerKeys, SHARE_CURVE } from "../exchange/authentication.js";
import { type Attempt, decode } from "../exchange/handshake.js";
import type { PendingHandshake } from "../exchange/pending-handshakes.js";
import { curveSecretOf, type Keying, sessionKeys } from "../exchange/session-keys.js";
import type { Party } from "../party.js";
import type { SessionKeys } from "../records/record-layer.js";
import { deriveKeysV1 } from "./key-schedule.js";
import { RECORD_FORMAT_V1 } from "./record-format.js";

const NODE_CURVES: readonly Curve[] = ["P-384", "P-256"];
/** The first byte of a share: the length of the point that follows. */
const SHARE_PREFIX = 0x61;
const SHARE_BYTES = 1 + SHARE_PREFIX;
const SALT_BYTES = 32;
const CERTIFICATE = "CERTIFICATE";
/** A final is kind (8) ‖ length of the signature (8) ‖ signature. */
const FINAL_OVERHEAD_BYTES = 16;
const KEYING: Keying = { version: 1, derive: deriveKeysV1, format: RECORD_FORMAT_V1 };

/** Makes a signed init. Each one has a new ephemeral key and a new salt. */
export function startInitV1(party: Party): Attempt {
  const { suite } = party;
  const ephemeral = suite.generateKeyPair(SHARE_CURVE);
  const share = encodeShare(ephemeral.publicKey);
  const init = encodeHandshakeV1({
    kind: "init",
    share,
    signature: sign(party, share),
    certificate: ownCertificate(party),
    salt: suite.randomBytes(SALT_BYTES),
  });
  return { handshakeId: handshakeIdV1(party, share), init, ephemeral };
}

/**
 * Parses a message and makes the checks that cost no signature. Messages contain no ids, so the
 * owner of the channel must pass only messages that claim to come from the peer.
 */
export function readMessageV1({ peer, trust }: Party, payload: Uint8Array): HandshakeMessageV1 {
  const message = decode(payload, decodeHandshakeV1, hasVersion);
  if (!trust.trusted(peer)) throw new HandshakeError("untrusted");
  if (message.kind === "init" && message.salt.length !== SALT_BYTES) throw new HandshakeError("malformed");
  // Existing nodes accept bytes after a final, but never send any.
  if (message.kind === "final" && payload.length !== FINAL_OVERHEAD_BYTES + message.signature.length) {
    throw new HandshakeError("trailing");
  }
  return message;
}

/**
 * Names an exchange by the initiator's share. An init signs only its share, so two inits with the
 * same share count as one, even if other fields differ.
 */
export function handshakeIdV1({ suite }: Party, share: Uint8Array): string {
  return hex(suite.sha384(share).subarray(0, HANDSHAKE_ID_BYTES));
}

/** Checks an init in full. Its signature covers the initiator's share. */
export function verifyInitV1(party: Party, init: ChannelInitV1): PeerKeys {
  return verifyPeer(party, init, init.share);
}

/** Makes the response and the session keys. The keys are used after the final arrives. */
export function answerInitV1(
  party: Party,
  { nodeKey, share: peerShare }: PeerKeys,
  init: ChannelInitV1,
): { readonly response: Uint8Array; readonly pending: PendingHandshake } {
  // Existing nodes keep one ephemeral key until an exchange is complete, so they may derive the
  // same session keys twice. Here each answer has its own key.
  const ephemeral = party.suite.generateKeyPair(SHARE_CURVE);
  const share = encodeShare(ephemeral.publicKey);
  const response = encodeHandshakeV1({
    kind: "response",
    share,
    signature: sign(party, concatBytes(share, init.share)),
    certificate: ownCertificate(party),
  });
  const handshakeId = handshakeIdV1(party, init.share);
  const keys = sessionKeys(party, KEYING, curveSecretOf(party, ephemeral, peerShare), init.salt, handshakeId);
  // The final signs the responder's share alone. This share belongs to one answer, so the signature
  // tells which answer is meant.
  return { response, pending: { handshakeId, transcript: share, nodeKey, keys } };
}

/** Checks the response to our attempt in full, then makes the final and the new keys. */
export function completeResponseV1(
  party: Party,
  { init, ephemeral, handshakeId }: Attempt,
  response: ChannelResponseV1,
): { readonly final: Uint8Array; readonly keys: SessionKeys } {
  const ownShare = encodeShare(ephemeral.publicKey);
  const { share } = verifyPeer(party, response, concatBytes(response.share, ownShare));
  const final = encodeHandshakeV1({ kind: "final", signature: sign(party, response.share) });
  const salt = init.subarray(init.length - SALT_BYTES); // the last field of our init
  return { final, keys: sessionKeys(party, KEYING, curveSecretOf(party, ephemeral, share), salt, handshakeId) };
}

/** Says whether a final belongs to this handshake. */
export function verifyFinalV1(party: Party, { nodeKey, transcript }: PendingHandshake, final: ChannelFinalV1): boolean {
  return isSigned(party, nodeKey, transcript, final.signature);
}

/** Only init and response, kinds 0 and 1, have a version number. */
function hasVersion(payload: Uint8Array): boolean {
  return (payload[0] ?? 0) <= 1 && payload.subarray(1, 8).every((byte) => byte === 0);
}

function verifyPeer(party: Party, message: ChannelInitV1 | ChannelResponseV1, signed: Uint8Array): PeerKeys {
  const nodeKey = peerKeyOf(party, message.certificate);
  const share = decodeShare(party, message.share);
  if (!isSigned(party, nodeKey, signed, message.signature)) throw new HandshakeError("bad-signature");
  return { nodeKey, share };
}

function encodeShare({ point }: PublicKey): Uint8Array {
  return concatBytes(Uint8Array.of(SHARE_PREFIX), point);
}

/**
 * Existing nodes ignore the first byte and accept compressed points. The two ends can then sign
 * different bytes for the same share. Nodes send only one form, so this node accepts only that.
 */
function decodeShare(party: Party, share: Uint8Array): PublicKey {
  if (share.length !== SHARE_BYTES || share[0] !== SHARE_PREFIX) throw new HandshakeError("bad-share");
  return importShare(party, share.subarray(1));
}

function ownCertificate({ self }: Party): Uint8Array {
  return utf8(pemEncode(CERTIFICATE, self.certificate));
}

/** Checks that a certificate is the peer's own (docs/spec/channel-v1.md §3.4). */
function peerKeyOf(party: Party, certificate: Uint8Array): PublicKey {
  const { suite, self, peer } = party;
  const publicKey = endorsedKey(party, readPem(certificate), NODE_CURVES);
  checkAnchor(party);
  const id = spkiHash(suite, publicKey.spki);
  // Existing nodes do not check the id. Without this check, any endorsed node could act as any
  // other, and an attacker could send our own messages back to us.
  if (id === self.id) throw new HandshakeError("own-id");
  if (id !== peer) throw new HandshakeError("identity-mismatch");
  return publicKey;
}

/**
 * Reads the first PEM block of a certificate field (docs/spec/channel-v1.md §3.3). The text begins
 * with the BEGIN line, lines end with LF, and one NUL at the very end is ignored.
 */
function readPem(bytes: Uint8Array): Uint8Array {
  const begin = `-----BEGIN ${CERTIFICATE}-----\n`;
  const end = `\n-----END ${CERTIFICATE}-----`;
  try {
    const text = fromUtf8(bytes.at(-1) === 0 ? bytes.subarray(0, -1) : bytes);
    const length = text.indexOf(end) + end.length;
    const block = text.slice(0, length);
    const isWhole = text.startsWith(begin) && length >= end.length && (text[length] ?? "\n") === "\n";
    if (!isWhole || block.includes("\r") || text.includes("\0")) throw new HandshakeError("certificate-malformed");
    return pemDecode(CERTIFICATE, block);
  } catch (error) {
    if (error instanceof WireError || error instanceof CryptoError) {
      throw new HandshakeError("certificate-malformed", { cause: error });
    }
    throw error;
  }
}

/**
 * The service certificate must be self-signed. Version 2 needs no such check, because it pins the
 * certificate.
 */
function checkAnchor({ suite, trust, cache }: Party): void {
  const { publicKey, subjectDer, issuerDer, tbs, signature, signatureHash } = cache.anchor(
    suite,
    trust.serviceCertificate,
  );
  const raw = equalBytes(subjectDer, issuerDer) ? rawSignature(signature, publicKey.curve) : undefined;
  if (raw === undefined || !suite.verify(publicKey, tbs, raw, signatureHash)) {
    throw new HandshakeError("anchor-not-self-signed");
  }
}

/** Signatures are DER, with the hash that belongs to the signer's curve. */
function sign({ suite, self }: Party, message: Uint8Array): Uint8Array {
  return signatureToDer(suite.sign(self.keyPair.privateKey, message));
}

function isSigned({ suite }: Party, key: PublicKey, message: Uint8Array, signature: Uint8Array): boolean {
  const raw = rawSignature(signature, key.curve);
  return raw !== undefined && suite.verify(key, message, raw);
}

function rawSignature(der: Uint8Array, curve: Curve): Uint8Array | undefined {
  try {
    return signatureFromDer(der, curve);
  } catch (error) {
    if (error instanceof CryptoError) return undefined;
    throw error;
  }
}
