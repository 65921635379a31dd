/**
 * Makes the four messages of the key exchange (docs/spec/channel.md §2), and checks those of the
 * peer (docs/spec/channel.md §3). These functions keep no state. `exchange.ts` decides when they
 * run and what happens with their results.
 *
 * Each signature covers a hash of everything that was said before it, and the signer's role. So an
 * attacker cannot use a message in another exchange, between other nodes or in another role: some
 * signed byte would differ.
 */
import { CryptoError, type KeyPair, type MlKem } from "@sealane/crypto";
import { concatBytes, fromHex, hex, WireError } from "@sealane/wire";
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
import type { SessionKeys } from "../records/record-layer.js";
import {
  checkSignature,
  type PeerKeys,
  type Purpose,
  purposeOf,
  SHARE_CURVE,
  verifyPeer,
  withSignature,
} from "./authentication.js";
import { initNonce, offersHybrid } from "./offer.js";
import type { Pending } from "./pending-handshakes.js";
import { curveSecretOf, hybridKeys, KEYING_V2, sessionKeys } from "./session-keys.js";

/** The message kinds of versions 2 and 3, init to confirm, as u64 little-endian. */
const KIND_MIN = 16;
const KIND_MAX = 19;

/**
 * Both versions begin with the same init, because the initiator does not know the peer's version
 * yet.
 */
const INIT: Purpose = "2/init";

/** The initiator's side of an exchange, while it waits for the response. */
export interface Attempt {
  /** 8 bytes as hex. */
  readonly handshakeId: string;
  /** The whole init message. */
  readonly init: Uint8Array;
  /** Made for this attempt alone, and wiped with it. */
  readonly ephemeral: KeyPair;
}

/** Makes a signed init. Each one has a new ephemeral key and a new nonce. */
export function startInit(party: Party, certificate: Uint8Array = party.self.certificate): Attempt {
  const { suite, self, peer } = party;
  const ephemeral = suite.generateKeyPair(SHARE_CURVE);
  const unsigned = encodeInitUnsigned({
    initiator: self.id,
    responder: peer,
    nonce: initNonce(party),
    share: ephemeral.publicKey.point,
    certificate,
  });
  // H1 = SHA-384(init without its signature)
  const init = withSignature(party, INIT, unsigned, suite.sha384(unsigned));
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

/**
 * Checks an init in full. A valid init does not prove that the peer is there now, because it may be
 * a replay.
 */
export function verifyInit(party: Party, init: ChannelInit): PeerKeys {
  const peerKeys = verifyPeer(party, INIT, init, party.suite.sha384(init.signed));
  const kem = offersHybrid(init.nonce) ? party.kem : undefined;
  if (kem === undefined) refuseIfRequired(party);
  return { ...peerKeys, kem };
}

/**
 * Makes the response with new ephemeral keys. It has version 3 whenever both ends know that.
 * @param init - The whole message. Borrowed.
 */
export function answerInit(
  party: Party,
  { nodeKey, share, answerWith, kem }: PeerKeys,
  init: Uint8Array,
): { readonly response: Uint8Array; readonly pending: Pending } {
  const { suite, self } = party;
  const handshakeId = handshakeIdOf(party, init);
  const ephemeral = suite.generateKeyPair(SHARE_CURVE);
  const kemKeyPair = kem?.generateKeyPair();
  const unsigned = encodeResponseUnsigned({
    handshakeId: fromHex(handshakeId),
    nonce: suite.randomBytes(HANDSHAKE_NONCE_BYTES),
    share: ephemeral.publicKey.point,
    kemKey: kemKeyPair?.publicKey,
    certificate: answerWith ?? self.certificate,
  });
  // H2 = SHA-384(init ‖ response without its signature)
  const response = withSignature(party, purposeOf("response", kemKeyPair), unsigned, suite.sha384(init, unsigned));
  const answered = { handshakeId, transcript: concatBytes(init, response), nodeKey };
  const curveSecret = curveSecretOf(party, ephemeral, share);
  if (kemKeyPair !== undefined) return { response, pending: { ...answered, curveSecret, kemKeyPair } };
  const keys = sessionKeys(party, KEYING_V2, curveSecret, answered.transcript, handshakeId);
  return { response, pending: { ...answered, keys } };
}

/**
 * Checks the response to our attempt in full, then makes the final and the new keys. Its signature
 * covers our offer, so a response of version 2 proves that the peer knows no newer one.
 */
export function completeResponse(
  party: Party,
  { init, ephemeral, handshakeId }: Attempt,
  response: ChannelResponse,
  payload: Uint8Array,
): { readonly final: Uint8Array; readonly keys: SessionKeys } {
  const { suite } = party;
  const { kemKey } = response;
  const { share } = verifyPeer(party, purposeOf("response", kemKey), response, suite.sha384(init, response.signed));
  if (kemKey === undefined) refuseIfRequired(party);
  // This comes after the signature, so that strangers cause no such work.
  const encapsulated = kemKey && encapsulate(party, kemKey);
  const unsigned = encodeFinalUnsigned(response.handshakeId, encapsulated?.ciphertext);
  // H3 = SHA-384(init ‖ response ‖ final without its signature)
  const final = withSignature(party, purposeOf("final", kemKey), unsigned, suite.sha384(init, payload, unsigned));
  const curveSecret = curveSecretOf(party, ephemeral, share);
  const keys =
    encapsulated === undefined
      ? sessionKeys(party, KEYING_V2, curveSecret, concatBytes(init, payload), handshakeId)
      : hybridKeys(party, [curveSecret, encapsulated.secret], concatBytes(init, payload, unsigned), handshakeId);
  return { final, keys };
}

/**
 * Checks the final, and returns the new keys. Its signature covers the nonce and the share of our
 * response. So the initiator made the final after it had received that response, and the final is
 * no replay.
 */
export function completeFinal(party: Party, pending: Pending, final: ChannelFinal): SessionKeys {
  const { nodeKey, transcript, handshakeId } = pending;
  const { kemCiphertext, signed, signature } = final;
  const check = (): void =>
    checkSignature(
      party,
      purposeOf("final", kemCiphertext),
      nodeKey,
      party.suite.sha384(transcript, signed),
      signature,
    );
  if ("keys" in pending) {
    if (kemCiphertext !== undefined) throw new HandshakeError("wrong-version");
    check();
    refuseIfRequired(party);
    return pending.keys;
  }
  if (kemCiphertext === undefined) throw new HandshakeError("wrong-version");
  check();
  const kemSecret = pending.kemKeyPair.decapsulate(kemCiphertext);
  pending.kemKeyPair.wipe();
  return hybridKeys(party, [pending.curveSecret, kemSecret], concatBytes(transcript, signed), handshakeId);
}

/** Makes the confirm: a record without plaintext, the first one under the new send key. */
export function makeConfirm(handshakeId: Uint8Array, { isHybrid, send }: SessionKeys): Uint8Array {
  const header = encodeConfirm(handshakeId, isHybrid ? 3 : 2);
  return concatBytes(header, send.seal(FRAME_CHANNEL, header));
}

/** Refuses version 2 unless the owner allows it. Call it only for a genuine message. */
function refuseIfRequired({ trust, kem }: Party): void {
  if (kem !== undefined && trust.requirePostQuantum !== false) throw new HandshakeError("not-post-quantum");
}

function encapsulate({ kem }: Party, kemKey: Uint8Array): ReturnType<MlKem["encapsulate"]> {
  if (kem === undefined) throw new HandshakeError("wrong-version");
  try {
    return kem.encapsulate(kemKey);
  } catch (error) {
    if (error instanceof CryptoError) throw new HandshakeError("bad-share", { cause: error });
    throw error;
  }
}

/**
 * Decodes a message of any version. A decoder also answers `unknown-kind` for an unknown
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
