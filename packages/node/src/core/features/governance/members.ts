/**
 * Changes the members of the consortium, and who can recover the ledger secrets.
 *
 * Each change also brings a new ledger secret, with shares for the members that are left. A share
 * that somebody kept opens only what was written before (docs/spec/node.md §2.5).
 */
import { CryptoError, type CryptoSuite, pemDecode, pemEncode, spkiHash } from "@sealane/crypto";
import type { Reader, Transaction } from "@sealane/kv";
import { fromBase64 } from "@sealane/wire";
import { type Consortium, consortiumAfter, countShares, type GovernanceAction, MEMBERS_MAX } from "@sealane/wire/api";
import { conflict, RequestError } from "../../../base/errors.js";
import { SINGLE } from "../../../base/tables.js";
import { memberCertificates } from "../../state/tables.js";
import { forgetBallotsOf } from "./ballots.js";
import { prepareNewSecret, type SecretsState } from "./rotate-ledger-secret.js";
import { formerMembers, memberEncryptionKeys, memberNames, serviceConfig } from "./tables.js";

export type MemberAction = Extract<
  GovernanceAction,
  { readonly type: "add-member" | "remove-member" | "set-recovery-threshold" }
>;
type Addition = Extract<MemberAction, { readonly type: "add-member" }>;

/** @throws CryptoError when the key is not on P-384 or P-256. */
export function memberIdOf(suite: CryptoSuite, publicKey: string): string {
  return spkiHash(suite, suite.importPublicKey(fromBase64(publicKey)).spki);
}

export function consortiumIn(reader: Reader): Consortium {
  const holders = reader.map(memberEncryptionKeys);
  return {
    members: new Map([...reader.map(memberCertificates).entries()].map(([id]) => [id, holders.has(id)])),
    recoveryThreshold: reader.map(serviceConfig).get(SINGLE)?.recovery_threshold,
  };
}

/** Whether the action has already taken effect. */
export function isMemberActionDone(tx: Transaction, action: MemberAction, suite: CryptoSuite): boolean {
  const isFormer = (id: string | undefined): boolean => id === undefined || tx.map(formerMembers).has(id);
  switch (action.type) {
    case "add-member": {
      const id = memberIdOf(suite, action.publicKey);
      const key = tx.map(memberEncryptionKeys).get(id);
      const isSameKey =
        key === undefined || action.encryptionKey === undefined
          ? key === action.encryptionKey
          : suite.equal(pemDecode("PUBLIC KEY", key), fromBase64(action.encryptionKey));
      return tx.map(memberCertificates).has(id) && isSameKey && isFormer(action.replaces);
    }
    case "remove-member":
      return isFormer(action.memberId);
    case "set-recovery-threshold":
      return tx.map(serviceConfig).get(SINGLE)?.recovery_threshold === action.threshold;
  }
}

/**
 * Checks that a change is possible now.
 * @returns a function that carries it out.
 * @throws RequestError `not-found`, `conflict`, `overloaded`.
 */
export function prepareMemberAction(
  tx: Transaction,
  action: MemberAction,
  suite: CryptoSuite,
  secrets: SecretsState,
): () => void {
  const now = consortiumIn(tx);
  const after = consortiumAfter(now, action, (publicKey) => memberIdOf(suite, publicKey));
  const leaving = leaverOf(action);
  if (leaving !== undefined && !now.members.has(leaving)) {
    throw new RequestError("not-found", `No member of this service has the id ${leaving}.`);
  }
  if (action.type === "add-member") assertMayAdd(tx, action, suite, secrets);
  assertCanGoOn(now, after);
  const hasShares = after.recoveryThreshold !== undefined;
  const rotateSecret = hasShares ? prepareNewSecret(tx, suite, secrets) : undefined;
  return () => {
    if (leaving !== undefined) removeMember(tx, leaving);
    if (action.type === "add-member") addMember(tx, action, suite);
    if (after.recoveryThreshold === undefined) return;
    tx.map(serviceConfig).put(SINGLE, { recovery_threshold: after.recoveryThreshold });
    rotateSecret?.();
  };
}

/** @throws RequestError `not-found`, `conflict`. */
export function prepareName(tx: Transaction, memberId: string, name: string): () => void {
  if (!tx.map(memberCertificates).has(memberId))
    throw new RequestError("not-found", `No member of this service has the id ${memberId}.`);
  if ([...tx.map(memberNames).entries()].some(([, taken]) => taken === name))
    throw conflict("Another member has this name. Choose another one.");
  return () => tx.map(memberNames).put(memberId, name);
}

function leaverOf(action: MemberAction): string | undefined {
  if (action.type === "remove-member") return action.memberId;
  return action.type === "add-member" ? action.replaces : undefined;
}

function assertMayAdd(tx: Transaction, addition: Addition, suite: CryptoSuite, secrets: SecretsState): void {
  const { publicKey, encryptionKey, replaces } = addition;
  const id = memberIdOf(suite, publicKey);
  if (id === replaces) throw conflict("A member cannot replace itself. Make a new key for the new member.");
  if (tx.map(formerMembers).has(id)) {
    throw conflict("This key belonged to a member who was removed, so it can never be used again. Make a new key.");
  }
  if (encryptionKey === undefined || secrets.wrapping === undefined) return;
  try {
    secrets.wrapping.wrap(pemEncode("PUBLIC KEY", fromBase64(encryptionKey)), new Uint8Array(1));
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw conflict("The encryption key of the new member is not an RSA key with 2,048 bits. Make another one.");
  }
}

/** Nobody must be left without a way to decide, or to recover the ledger. */
function assertCanGoOn(now: Consortium, after: Consortium): void {
  if (after.members.size === 0) {
    throw conflict("This is the only member, and without members nobody can decide. Add or replace a member instead.");
  }
  if (after.members.size > MEMBERS_MAX) throw conflict(`A service has at most ${MEMBERS_MAX} members.`);
  const shares = countShares(after.members);
  if (shares === 0 && now.recoveryThreshold !== undefined) {
    throw conflict(
      "No other member has an encryption key, so nobody could recover the ledger secrets. Add a member with such a key first.",
    );
  }
  if ((after.recoveryThreshold ?? 0) > shares) {
    throw conflict(
      `It takes ${after.recoveryThreshold} shares to recover the ledger secrets, but only ${shares} members would have one. ` +
        "Choose a lower recovery threshold first.",
    );
  }
}

function removeMember(tx: Transaction, id: string): void {
  const certificates = tx.map(memberCertificates);
  tx.map(formerMembers).put(id, certificates.get(id) ?? "");
  certificates.delete(id);
  tx.map(memberEncryptionKeys).delete(id);
  tx.map(memberNames).delete(id);
  forgetBallotsOf(tx, id);
}

function addMember(tx: Transaction, { publicKey, encryptionKey }: Addition, suite: CryptoSuite): void {
  const id = memberIdOf(suite, publicKey);
  if (!tx.map(memberCertificates).has(id)) {
    tx.map(memberCertificates).put(id, pemEncode("PUBLIC KEY", fromBase64(publicKey)));
  }
  const keys = tx.map(memberEncryptionKeys);
  if (encryptionKey === undefined) keys.delete(id);
  else keys.put(id, pemEncode("PUBLIC KEY", fromBase64(encryptionKey)));
}
