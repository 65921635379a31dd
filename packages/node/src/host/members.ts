/** The members of a new service. */
import { createPublicKey } from "node:crypto";
import { createSelfSigned, pemDecode, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { ALWAYS, type Member, readMember } from "../core/state/identity.js";
import type { DataDir } from "./directory/data-dir.js";
import { NodeError } from "./shared/errors.js";
import { privatePem } from "./shared/membership.js";

export interface MemberOptions {
  /** PEM. Only the key in it matters. */
  readonly certificate: string;
  /** An RSA public key with 2,048 bits, PEM. */
  readonly encryptionKey?: string;
}

/** @throws NodeError `bad-members` for an invalid certificate or encryption key. */
export function readMembers(members: readonly (string | MemberOptions)[]): Member[] {
  return members.map((member) => {
    const { certificate, encryptionKey } = typeof member === "string" ? { certificate: member } : member;
    const read = check(() => readMember(suite, certificate), "certificate must be PEM, with a key on P-384 or P-256");
    if (encryptionKey === undefined) return read;
    // Try the key now. When the service needs it, it is too late to change it.
    check(() => wrapping.wrap(encryptionKey, new Uint8Array(1)), "encryption key must be a public RSA key in PEM");
    return { ...read, encryptionKey };
  });
}

function check<T>(read: () => T, rule: string): T {
  try {
    return read();
  } catch (cause) {
    throw new NodeError("bad-members", `The keys of a member are invalid: its ${rule}.`, { cause });
  }
}

export interface FirstMember {
  readonly member: Member;
  /** Writes its keys to the directory, for the operator. */
  write(): Promise<void>;
}

/**
 * Makes the first member of a service. It takes the private keys that the directory has already,
 * for example from a start that was interrupted.
 * @throws NodeError `bad-members` if such a key is invalid.
 */
export async function firstMember(dataDir: DataDir): Promise<FirstMember> {
  const signing = (await dataDir.readMemberKey("member0")) ?? privatePem(suite, suite.generateKeyPair("P-384"));
  const decrypting =
    (await dataDir.readMemberKey("member0.encryption")) ??
    pemEncode("PRIVATE KEY", wrapping.generateKeyPair().privateKey);
  try {
    const keyPair = suite.importPrivateKey(pemDecode("PRIVATE KEY", signing));
    const der = createSelfSigned(suite, keyPair, { name: "member0", hosts: [], ...ALWAYS });
    const certificate = pemEncode("CERTIFICATE", der);
    const encryptionKey = createPublicKey(decrypting).export({ type: "spki", format: "pem" }).toString();
    wrapping.wrap(encryptionKey, new Uint8Array(1));
    return {
      member: { ...readMember(suite, certificate), encryptionKey },
      async write() {
        await dataDir.writeMemberKey("member0", certificate, signing);
        await dataDir.writeMemberKey("member0.encryption", encryptionKey, decrypting);
      },
    };
  } catch {
    // The error has no cause, because that may quote a key.
    const what = `${dataDir.path} has a file member0….private.pem without a valid key`;
    throw new NodeError("bad-members", `${what}. Move it elsewhere, or choose another directory.`);
  }
}

/**
 * Checks that the service will have enough shares of the ledger secrets for a recovery.
 * @throws NodeError `bad-members`.
 */
export function checkThreshold(members: readonly Member[], threshold: number): void {
  const holders = members.filter(({ encryptionKey }) => encryptionKey !== undefined).length;
  if (Number.isInteger(threshold) && threshold >= 1 && threshold <= holders) return;
  const message =
    holders === 0
      ? "A recovery threshold needs members with encryption keys. Give at least one member such a key."
      : `The recovery threshold must be a whole number from 1 to ${holders}, the number of members with encryption keys.`;
  throw new NodeError("bad-members", message);
}
