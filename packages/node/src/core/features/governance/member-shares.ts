/**
 * Lets members open the ledger without any node (docs/spec/ledger.md §11.2). With each new ledger
 * secret the service records two things: shares of that secret, encrypted for the members, and the
 * previous secret, encrypted with the new one. It records nothing if no member has an encryption
 * key.
 */
import type { CryptoSuite, KeyWrapping } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import type { LedgerSecret } from "@sealane/ledger";
import { makeRecovery, type NewSecret } from "@sealane/ledger/recovery";
import { RequestError } from "../../../base/errors.js";
import { SINGLE } from "../../../base/tables.js";
import type { ShareHolding } from "../../state/identity.js";
import { historicalSecrets, memberEncryptionKeys, recoveryShares, serviceConfig } from "./tables.js";

/**
 * Adds to the first transaction the members' encryption keys, the threshold, and the shares of the
 * first ledger secret.
 * @throws RangeError when the threshold cannot be met.
 * @throws CryptoError when a member's key is invalid.
 */
export function writeFirstShares(
  tx: Transaction,
  suite: CryptoSuite,
  wrapping: KeyWrapping,
  first: LedgerSecret,
  { members, threshold }: ShareHolding,
): void {
  const keys = members.flatMap(({ id, encryptionKey }) => (encryptionKey === undefined ? [] : [[id, encryptionKey]]));
  for (const [id = "", key = ""] of keys) tx.map(memberEncryptionKeys).put(id, key);
  if (keys.length === 0) {
    if (threshold !== undefined)
      throw new RangeError("a recovery threshold needs members with encryption keys, and there are none");
    return;
  }
  tx.map(serviceConfig).put(SINGLE, { recovery_threshold: threshold ?? Math.floor(keys.length / 2) + 1 });
  writeShares(tx, suite, wrapping, first, undefined);
}

/**
 * Adds the shares of a new ledger secret to the transaction that brings it.
 * @param secret - `from` is absent when the secret applies from the next entry.
 * @param previous - Undefined for the first secret.
 * @throws CryptoError when a member's key is invalid.
 */
export function writeShares(
  tx: Transaction,
  suite: CryptoSuite,
  wrapping: KeyWrapping,
  secret: Pick<NewSecret, "key" | "from">,
  previous: LedgerSecret | undefined,
): void {
  const holders = new Map(tx.map(memberEncryptionKeys).entries());
  if (holders.size === 0) return;
  const threshold = tx.map(serviceConfig).get(SINGLE)?.recovery_threshold;
  if (threshold === undefined) throw new RequestError("internal", "The service has no recovery threshold.");
  const stored = tx.map(historicalSecrets).versionOf(SINGLE)?.seqno;
  const before =
    previous === undefined ? {} : { previous: { ...previous, ...(stored === undefined ? {} : { stored }) } };
  const made = makeRecovery(suite, wrapping, { ...secret, ...before }, { keys: holders, threshold });
  tx.map(recoveryShares).put(SINGLE, made.shares);
  tx.map(historicalSecrets).put(SINGLE, made.historical);
}
