/** Writes certificates in the form of AMD's. They are valid from 1970 to 2100. */
import { AsnConvert, OctetString } from "@peculiar/asn1-schema";
import {
  AlgorithmIdentifier,
  AttributeTypeAndValue,
  AttributeValue,
  Certificate,
  Extension,
  Extensions,
  Name,
  RelativeDistinguishedName,
  SubjectPublicKeyInfo,
  TBSCertificate,
  Validity,
  Version,
} from "@peculiar/asn1-x509";
import { fromHex } from "@sealane/wire";
import type { Signer } from "./keys.js";

const RSA_PSS = "1.2.840.113549.1.1.10";
/** RFC 4055 §3.1: SHA-384, MGF1 with SHA-384, and 48 bytes of salt. */
const PSS_PARAMETERS = [
  "3034",
  "a00f300d06096086480165030402020500",
  "a11c301a06092a864886f70d010108300d06096086480165030402020500",
  "a203020130",
].join("");

export interface Party {
  readonly name: string;
  readonly key: Signer;
}

/**
 * @param extensions - Each value is in hex, under its object identifier.
 * @returns DER.
 */
export function certify(issuer: Party, subject: Party, extensions: Readonly<Record<string, string>>): Uint8Array {
  const algorithm = new AlgorithmIdentifier({ algorithm: RSA_PSS, parameters: bufferOf(fromHex(PSS_PARAMETERS)) });
  const tbsCertificate = new TBSCertificate({
    version: Version.v3,
    serialNumber: new ArrayBuffer(1),
    signature: algorithm,
    issuer: nameOf(issuer),
    validity: new Validity({ notBefore: new Date(0), notAfter: new Date("2100-01-01T00:00:00Z") }),
    subject: nameOf(subject),
    subjectPublicKeyInfo: AsnConvert.parse(
      subject.key.publicKey.export({ type: "spki", format: "der" }),
      SubjectPublicKeyInfo,
    ),
    extensions: new Extensions(
      Object.entries(extensions).map(
        ([extnID, value]) => new Extension({ extnID, extnValue: new OctetString(bufferOf(fromHex(value))) }),
      ),
    ),
  });
  const signatureValue = bufferOf(issuer.key.sign(new Uint8Array(AsnConvert.serialize(tbsCertificate))));
  return new Uint8Array(
    AsnConvert.serialize(new Certificate({ tbsCertificate, signatureAlgorithm: algorithm, signatureValue })),
  );
}

function nameOf({ name }: Party): Name {
  const value = new AttributeValue({ utf8String: name });
  return new Name([new RelativeDistinguishedName([new AttributeTypeAndValue({ type: "2.5.4.3", value })])]);
}

function bufferOf(bytes: Uint8Array): ArrayBuffer {
  return Uint8Array.from(bytes).buffer;
}
