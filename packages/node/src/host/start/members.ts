/** The members of a new service. */

import { createPublicKey } from "node:crypto";
import { createSelfSigned, pemEncode } from "@sealane/crypto";
import { readEncryptionKey, readMemberKey, readPrivateKey } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { MEMBERS_MAX } from "@sealane/wire/api";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { ALWAYS, type Member, readMember } from "../../core/state/identity.js";
import type { KeyFiles } from "../directory/key-files.js";
import type { EncryptionPair } from "../shared/encryption-keys.js";
import { systemEnvironment } from "../shared/environment.js";
import { NodeError } from "../shared/errors.js";
import { privatePem } from "../shared/keyring.js";

export type NewPair = () => Promise<EncryptionPair>;

export interface MemberOptions {
  /** A certificate or a public key, PEM. Only the key in it matters. */
  readonly certificate: string;
  /** An RSA public key with 2,048 bits, PEM. */
  readonly encryptionKey?: string;
}

/**
 * Checks the members of a new service as `startNode` does, and starts nothing.
 * @param members - Without any, the service gets one member with an encryption key.
 * @throws NodeError `bad-members`.
 */
export function checkMembers(members: readonly (string | MemberOptions)[], recoveryThreshold?: number): void {
  checkThreshold(readMembers(members), recoveryThreshold);
}

/** @throws NodeError `bad-members`. */
export function checkThreshold(read: readonly Member[], recoveryThreshold: number | undefined): void {
  const holders = read.length === 0 ? 1 : read.filter(({ encryptionKey }) => encryptionKey !== undefined).length;
  if (recoveryThreshold === undefined) return;
  // The service needs enough shares of the ledger secrets for a recovery.
  if (Number.isInteger(recoveryThreshold) && recoveryThreshold >= 1 && recoveryThreshold <= holders) return;
  const message =
    holders === 0
      ? "A recovery threshold needs members with encryption keys. Give at least one member such a key."
      : `The recovery threshold must be a whole number from 1 to ${holders}, the number of members with encryption keys.`;
  throw new NodeError("bad-members", message);
}

/**
 * An attested node writes no key for a first member. And only shares outlast its last node.
 * @throws NodeError `bad-members`.
 */
export function checkShareHolders(members: readonly (string | MemberOptions)[]): void {
  if (members.some((member) => typeof member !== "string" && member.encryptionKey !== undefined)) return;
  const why = "Only their shares can recover it when its nodes have stopped";
  throw new NodeError("bad-members", `An attested service needs members with encryption keys. ${why}.`);
}

/** @throws NodeError `bad-members` for an invalid key, a repeated one, or too many members. */
export function readMembers(
  members: readonly (string | MemberOptions)[],
  { suite, wrapping } = systemEnvironment,
): Member[] {
  for (const member of members)
    if (typeof member !== "string") checkOptions("a member", member, { certificate: ANY, encryptionKey: ANY });
  if (members.length > MEMBERS_MAX) {
    throw new NodeError("bad-members", `A service has at most ${MEMBERS_MAX} members, not ${members.length}.`);
  }
  const numbers = new Map<string, number>();
  return members.map((member, index) => {
    const { certificate, encryptionKey } = typeof member === "string" ? { certificate: member } : member;
    const name = `member ${index + 1}`;
    const read = check(`certificate of ${name}`, () => readMember(suite, readMemberKey(certificate)));
    if (numbers.has(read.id)) {
      throw new NodeError("bad-members", `The key of ${name} is that of member ${numbers.get(read.id)}. Give it once.`);
    }
    numbers.set(read.id, index + 1);
    if (encryptionKey === undefined) return read;
    const key = check(`encryption key of ${name}`, () => readEncryptionKey(encryptionKey));
    // Try the key now. When the service needs it, it is too late to change it.
    check(`encryption key of ${name}`, () => wrapping.wrap(key, new Uint8Array(1)));
    return { ...read, encryptionKey: key };
  });
}

function check<T>(what: string, read: () => T): T {
  try {
    return read();
  } catch (cause) {
    const reason = cause instanceof InputError ? `: ${cause.message}` : "";
    throw new NodeError("bad-members", `The ${what} is invalid${reason}.`, { cause });
  }
}

/**
 * Makes the first member of a service. It takes the private keys that the directory has already,
 * for example from a start that was interrupted.
 * @throws NodeError `bad-members` if such a key is invalid.
 */
export async function firstMember(keyFiles: KeyFiles, path: string, newPair: NewPair) {
  // The key is on P-384 in every service, because scripts sign with the hash of that curve.
  const signing = (await keyFiles.readMemberKey("member0")) ?? privatePem(suite, suite.generateKeyPair("P-384"));
  const decrypting =
    (await keyFiles.readMemberKey("member0.encryption")) ?? pemEncode("PRIVATE KEY", (await newPair()).privateKey);
  try {
    const keyPair = suite.importPrivateKey(readPrivateKey(signing, "signing"));
    const der = createSelfSigned(suite, keyPair, { name: "member0", hosts: [], ...ALWAYS });
    const certificate = pemEncode("CERTIFICATE", der);
    const encryptionKey = createPublicKey(decrypting).export({ type: "spki", format: "pem" }).toString();
    wrapping.wrap(encryptionKey, new Uint8Array(1));
    return {
      member: { ...readMember(suite, certificate), encryptionKey },
      /** Writes its keys to the directory, for the operator. */
      async write() {
        await keyFiles.writeMemberKey("member0", certificate, signing);
        await keyFiles.writeMemberKey("member0.encryption", encryptionKey, decrypting);
      },
    };
  } catch {
    // The error has no cause, because that may quote a key.
    const what = `${path} has a file member0….private.pem without a valid key`;
    throw new NodeError("bad-members", `${what}. Move it elsewhere, or choose another directory.`);
  }
}
