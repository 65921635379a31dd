/** Turns keys into the fingerprints that a service shows: the SHA-256 of each key's SPKI. */
import { parseCertificate, pemDecode } from "@sealane/crypto";
import { readEncryptionKey, readMemberKey, readServiceCertificate } from "@sealane/crypto/files";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { errorMessage, hex } from "@sealane/wire";
import type { MemberKeys } from "@sealane/wire/api";
import { OperateError, requireOptions } from "../errors.js";

const FINGERPRINT = /^[0-9a-f]{64}$/i;

export interface ExpectedMember {
  /** The member's certificate or public key in PEM, or its id. */
  readonly key: string;
  /** The public encryption key in PEM, or its fingerprint. Without it, the member has no share. */
  readonly encryptionKey?: string | undefined;
}

/** @throws {OperateError} `bad-option` for an invalid key, or a member who is named twice. */
export function fingerprintsOf(members: readonly ExpectedMember[]): MemberKeys["members"] {
  const seen = new Set<string>();
  return members.map((member, index) => {
    requireOptions("a member", member, ["key"], ["encryptionKey"]);
    const { key, encryptionKey } = member;
    const id = fingerprint(`the key of member ${index + 1}`, key, readMemberKey);
    if (seen.has(id)) throw new OperateError("bad-option", `the member ${id} is named twice. Name each one once`);
    seen.add(id);
    if (encryptionKey === undefined) return { id, encryptionKey: null };
    const what = `the encryption key of member ${index + 1}`;
    return { id, encryptionKey: fingerprint(what, encryptionKey, readEncryptionKey) };
  });
}

/** @throws {OperateError} `bad-option`. */
export function serviceIdOf(certificate: string): string {
  return fingerprint("the service certificate", certificate, readServiceCertificate);
}

function fingerprint(what: string, given: string, read: (input: string) => string): string {
  if (FINGERPRINT.test(given)) return given.toLowerCase();
  try {
    const pem = read(given);
    const spki = pem.includes("BEGIN PUBLIC KEY")
      ? pemDecode("PUBLIC KEY", pem)
      : parseCertificate(suite, pemDecode("CERTIFICATE", pem)).publicKey.spki;
    return hex(suite.sha256(spki));
  } catch (cause) {
    throw new OperateError("bad-option", `${what} is invalid: ${errorMessage(cause)}`, { cause });
  }
}
