/**
 * Signs the messages of the key exchange, and checks who has sent one: its certificate, its share
 * and its signature (docs/spec/channel.md §1 and §3).
 */
import {
  CertificateError,
  CryptoError,
  type Curve,
  type MlKem,
  type PublicKey,
  spkiHash,
  verifyEndorsement,
} from "@sealane/crypto";
import { concatBytes, utf8 } from "@sealane/wire";
import type { ChannelInit, ChannelResponse } from "@sealane/wire/channel";
import { HandshakeError } from "../errors.js";
import type { Party } from "../party.js";

/** Key shares are always on P-384, whatever curve the node keys are on. */
export const SHARE_CURVE = "P-384";

/** The version and the role that a signature names. */
export type Purpose = "2/init" | `${2 | 3}/${"response" | "final"}`;

/** The peer's two public keys, after all checks of its message. */
export interface PeerKeys {
  readonly nodeKey: PublicKey;
  readonly share: PublicKey;
  /**
   * The certificate with which this node answers. It comes from the service identity that issued
   * the peer's certificate, so the peer can verify it.
   */
  readonly answerWith?: Uint8Array;
  /** This end's ML-KEM, if the peer's init offers version 3. */
  readonly kem?: MlKem | undefined;
}

/** Checks the peer's certificate, share and signature (docs/spec/channel.md §3, steps 6 to 9). */
export function verifyPeer(
  party: Party,
  purpose: Purpose,
  { certificate, share, signature }: ChannelInit | ChannelResponse,
  transcriptHash: Uint8Array,
): PeerKeys {
  const { nodeKey, answerWith } = endorsedNow(party, certificate);
  // Without this check any endorsed node could act as any other, and so could the thief of one key.
  if (spkiHash(party.suite, nodeKey.spki) !== party.peer) throw new HandshakeError("identity-mismatch");
  const peerShare = importShare(party, share);
  checkSignature(party, purpose, nodeKey, transcriptHash, signature);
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
  try {
    if (keyOf !== undefined) return keyOf(certificate);
    const options = { cache, curves: trust.curves ?? curves, nowMs: trust.nowMs?.(), ignoresTime: trust.ignoresTime };
    return verifyEndorsement(suite, certificate, trust.serviceCertificate, options).publicKey;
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
 * The bytes that a node signs (docs/spec/channel.md §1). They name the protocol, its version and
 * the role, so a signature made for one purpose is worth nothing for another.
 */
function signedBytes(purpose: Purpose, transcriptHash: Uint8Array): Uint8Array {
  return concatBytes(utf8(`sealane/channel/${purpose}\0`), transcriptHash);
}

/** @param kem - The ML-KEM key or ciphertext of the message. Only version 3 has one. */
export function purposeOf(role: "response" | "final", kem: object | undefined): Purpose {
  return `${kem === undefined ? 2 : 3}/${role}`;
}

export function withSignature(
  { suite, self }: Party,
  purpose: Purpose,
  unsigned: Uint8Array,
  transcriptHash: Uint8Array,
): Uint8Array {
  return concatBytes(unsigned, suite.sign(self.keyPair.privateKey, signedBytes(purpose, transcriptHash)));
}

export function checkSignature(
  { suite }: Party,
  purpose: Purpose,
  key: PublicKey,
  transcriptHash: Uint8Array,
  signature: Uint8Array,
): void {
  // r and s are each as long as a coordinate of the signer's curve. The point is 0x04 ‖ X ‖ Y.
  if (signature.length !== key.point.length - 1) throw new HandshakeError("signature-length");
  if (!suite.verify(key, signedBytes(purpose, transcriptHash), signature)) throw new HandshakeError("bad-signature");
}
