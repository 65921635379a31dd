/**
 * Writes the request for a time stamp, and checks all of the answer that needs no trusted
 * certificate (RFC 3161 §2.4, RFC 5652 §5).
 */
import { constants, createHash, verify, X509Certificate } from "node:crypto";
import { concatBytes, equalBytes, fromUtf8 } from "@sealane/wire";
import * as asn1 from "asn1js";
import { badTimestamp, damaged, Item, TAG } from "./asn1.js";
import { Certificate, isValidAt, RSA_PSS } from "./certificate.js";
import { refusalIn } from "./refusal.js";

const SHA_256 = "2.16.840.1.101.3.4.2.1";
const HASHES: Readonly<Record<string, string>> = {
  [SHA_256]: "sha256",
  "2.16.840.1.101.3.4.2.2": "sha384",
  "2.16.840.1.101.3.4.2.3": "sha512",
};
const SIGNED_DATA = "1.2.840.113549.1.7.2";
const TST_INFO = "1.2.840.113549.1.9.16.1.4";
const CONTENT_TYPE = "1.2.840.113549.1.9.3";
const MESSAGE_DIGEST = "1.2.840.113549.1.9.4";
const SIGNING_CERTIFICATE = "1.2.840.113549.1.9.16.2.12";
const SIGNING_CERTIFICATE_2 = "1.2.840.113549.1.9.16.2.47";
const CERTIFICATES_MAX = 16;
/** These are the tags [0] and [1] of a primitive value. */
const [MILLIS, MICROS] = [0x80, 0x81];

export interface Token {
  /** The authority's `genTime`, in ms since 1970. */
  readonly madeAtMs: number;
  /** That time plus its accuracy. The text existed by then. */
  readonly timeMs: number;
  readonly nonce: Uint8Array | undefined;
  readonly signer: X509Certificate;
  /** All certificates that it has brought along. Nothing signs this list. */
  readonly certificates: readonly X509Certificate[];
}

/**
 * @param nonce - Its first byte must be 0x01 to 0x7f, so that it is a positive integer in DER.
 * @param policy - The OID of the policy to ask for. Default: the authority chooses.
 */
export function timestampRequest(text: Uint8Array, nonce: Uint8Array, policy?: string): Uint8Array {
  const sequence = (...value: asn1.AsnType[]) => new asn1.Sequence({ value });
  const algorithm = sequence(new asn1.ObjectIdentifier({ value: SHA_256 }), new asn1.Null());
  const imprint = sequence(algorithm, new asn1.OctetString({ valueHex: digestOf("sha256", text) }));
  const wantsCertificate = new asn1.Boolean({ value: true });
  const request = sequence(
    new asn1.Integer({ value: 1 }),
    imprint,
    ...(policy === undefined ? [] : [new asn1.ObjectIdentifier({ value: policy })]),
    new asn1.Integer({ valueHex: nonce }),
    wantsCertificate,
  );
  return new Uint8Array(request.toBER());
}

/**
 * Checks that the answer is a time stamp of this text, and that a certificate for time stamps has
 * signed it. **Anybody can make such a certificate.**
 * @param policy - The OID of a policy that the time stamp must have.
 * @throws {WitnessError} `bad-timestamp`.
 */
export function readTimestamp(answer: Uint8Array, text: Uint8Array, policy?: string): Token {
  const response = Item.parse(answer);
  const refusal = refusalIn(response.at(0));
  if (refusal !== undefined) throw badTimestamp(refusal);
  const signed = response.at(1, 1, 0);
  const signers = signed.at(-1);
  if (response.at(1, 0).oid !== SIGNED_DATA || signed.at(2, 0).oid !== TST_INFO || signers.items.length !== 1)
    throw damaged();
  const content = signed.at(2, 1, 0).content;
  // The list may also hold other things, such as attribute certificates.
  const listed = signed.find(TAG.field0)?.items.filter(({ tag }) => tag === TAG.sequence) ?? [];
  const certificates = listed.slice(0, CERTIFICATES_MAX).map(certificateOf);
  const signer = signerOf(signers.at(0), content, certificates);

  const info = Item.parse(content);
  const hash = HASHES[info.at(2, 0, 0).oid];
  if (info.at(0).number !== 1 || hash === undefined || !equalBytes(info.at(2, 1).content, digestOf(hash, text)))
    throw badTimestamp("it is the time stamp of another text");
  if (policy !== undefined && info.at(1).oid !== policy)
    throw badTimestamp(`it has the policy ${info.at(1).oid}, not ${policy}`);
  const optional = info.items.slice(5);
  const madeAtMs = timeOf(info.at(4));
  if (!isValidAt(signer, madeAtMs)) throw badTimestamp("the certificate of its signer was not valid at its time");
  const accuracy = optional.find(({ tag }) => tag === TAG.sequence);
  const part = (tag: number): number => accuracy?.find(tag)?.number ?? 0;
  const timeMs = madeAtMs + 1_000 * part(TAG.integer) + part(MILLIS) + Math.ceil(part(MICROS) / 1_000);
  return { madeAtMs, timeMs, nonce: optional.find(({ tag }) => tag === TAG.integer)?.content, signer, certificates };
}

function signerOf(signerInfo: Item, content: Uint8Array, certificates: readonly X509Certificate[]): X509Certificate {
  const attributes = signerInfo.at(3);
  const attribute = (oid: string): Item | undefined =>
    attributes.items.find((each) => each.at(0).oid === oid)?.at(1, 0);
  const hash = HASHES[signerInfo.at(2, 0).oid];
  if (hash === undefined) throw badTimestamp("it uses a hash other than SHA-256, SHA-384 and SHA-512");
  const digest = attribute(MESSAGE_DIGEST)?.content ?? new Uint8Array();
  if (attributes.tag !== TAG.field0 || attribute(CONTENT_TYPE)?.oid !== TST_INFO) throw damaged();
  if (!equalBytes(digest, digestOf(hash, content))) throw wrongSignature();

  // RFC 5816 §2.2.1: the first form names the certificate by SHA-1, and the second by any hash.
  const second = attribute(SIGNING_CERTIFICATE_2);
  const id = (second ?? attribute(SIGNING_CERTIFICATE))?.at(0, 0);
  const named = id?.at(0).tag === TAG.sequence ? HASHES[id.at(0, 0).oid] : "sha256";
  const idHash = second === undefined ? "sha1" : named;
  const wanted = id?.find(TAG.octets)?.content;
  const signer = certificates.find(({ raw }) => idHash && wanted && equalBytes(digestOf(idHash, raw), wanted));
  if (signer === undefined) throw badTimestamp("it lacks the certificate of its signer");
  const certificate = new Certificate(signer);
  if (!certificate.isForTimestamps) throw badTimestamp("the certificate of its signer is not for time stamps alone");

  // RFC 5652 §5.4: the signature covers the attributes with the tag of a set.
  const bytes = concatBytes(Uint8Array.of(TAG.set), attributes.bytes.subarray(1));
  const padding = signerInfo.at(4, 0).oid === RSA_PSS ? constants.RSA_PKCS1_PSS_PADDING : undefined;
  const signature = signerInfo.at(5).content;
  try {
    const { publicKey: key } = signer;
    if (verify(hash, bytes, { key, ...(padding && { padding }) }, signature) && certificate.hasStrongKey) return signer;
  } catch {
    // OpenSSL throws for a key that cannot sign with this hash.
  }
  throw wrongSignature();
}

function certificateOf({ bytes }: Item): X509Certificate {
  try {
    return new X509Certificate(bytes);
  } catch {
    throw damaged();
  }
}

function timeOf({ tag, content }: Item): number {
  const text = tag === TAG.time && content.every((byte) => byte < 0x80) ? fromUtf8(content) : "";
  const form = /^(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d(?:\.\d+)?)Z$/;
  const timeMs = form.test(text) ? Date.parse(text.replace(form, "$1-$2-$3T$4:$5:$6Z")) : Number.NaN;
  if (Number.isNaN(timeMs)) throw damaged();
  return timeMs;
}

function digestOf(hash: string, bytes: Uint8Array): Uint8Array {
  return new Uint8Array(createHash(hash).update(bytes).digest());
}

function wrongSignature(): Error {
  return badTimestamp("its signature is wrong, or its key is too weak");
}
