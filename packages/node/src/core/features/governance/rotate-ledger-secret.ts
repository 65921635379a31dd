/**
 * Changes the ledger secret with a transaction (docs/spec/ledger.md §11.1). The transaction
 * contains the new secret, encrypted for each trusted node. The new secret applies from the next
 * entry, so the transaction itself is encrypted with the old one.
 */
import { CryptoError, type CryptoSuite, type KeyWrapping } from "@sealane/crypto";
import type { Transaction } from "@sealane/kv";
import type { LedgerSecret } from "@sealane/ledger";
import { base64 } from "@sealane/wire";
import { LEDGER_SECRETS_MAX } from "@sealane/wire/api";
import { conflict, overloaded } from "../../../base/errors.js";
import { SINGLE } from "../../../base/tables.js";
import { LEDGER_SECRET_BYTES } from "../../state/known-secrets.js";
import { encryptedLedgerSecrets, isTakingPart, networkNodes, nodeInfos } from "../../state/tables.js";
import { writeShares } from "./member-shares.js";

export interface SecretsState {
  /** Undefined when this node cannot wrap secrets. */
  readonly wrapping: KeyWrapping | undefined;
  /** The latest secret. */
  readonly current: LedgerSecret;
  readonly count: number;
  /** Whether the transaction that brought the latest secret is committed. */
  readonly isSettled: boolean;
}

/**
 * @param current - The first seqno of the secret that the ballot wants to replace.
 * @returns a function that writes the new secret.
 * @throws RequestError `conflict` when the secret cannot be changed; `overloaded` when it can be
 * changed later.
 */
export function prepareNewSecret(
  tx: Transaction,
  suite: CryptoSuite,
  secrets: SecretsState,
  current = secrets.current.from,
): () => void {
  const { wrapping } = secrets;
  const { from } = secrets.current;
  if (current > from)
    throw conflict(
      `No ledger secret begins at ${current}. The latest one begins at ${from}. Sign a ballot for that one.`,
    );
  if (!secrets.isSettled) throw overloaded("The ledger secret is being changed.");
  if (secrets.count >= LEDGER_SECRETS_MAX) {
    throw conflict(
      `This service has used up its ${LEDGER_SECRETS_MAX} ledger secrets, so it keeps the latest. Start a new service to get more.`,
    );
  }
  const nodes = networkNodes(tx, tx).filter(isTakingPart);
  if (nodes.some(({ status }) => status === "retired")) {
    // The removed node must read the ledger until its removal is complete, but must not learn the
    // new secret.
    throw overloaded("A node is being removed.");
  }
  const keylessNode = nodes.find(({ id }) => tx.map(nodeInfos).get(id)?.encryption_pub_key === undefined);
  if (wrapping === undefined || keylessNode !== undefined) {
    const who = keylessNode === undefined ? "the primary" : `node ${keylessNode.id}`;
    throw conflict(
      `The ledger secret cannot be changed, because ${who} has no encryption key. Replace that node first.`,
    );
  }
  return () => rotateLedgerSecret(tx, suite, wrapping, secrets.current);
}

function rotateLedgerSecret(tx: Transaction, suite: CryptoSuite, wrapping: KeyWrapping, current: LedgerSecret): void {
  const secret = suite.randomBytes(LEDGER_SECRET_BYTES);
  try {
    const shares = networkNodes(tx, tx)
      .filter(({ status }) => status === "trusted")
      .map(({ id }) => {
        const wrapped = wrapping.wrap(tx.map(nodeInfos).get(id)?.encryption_pub_key ?? "", secret);
        return [id, [{ version: null, encrypted_secret: base64(wrapped) }]] as const;
      });
    writeShares(tx, suite, wrapping, { key: secret }, current);
    tx.map(encryptedLedgerSecrets).put(SINGLE, Object.fromEntries(shares.map(([id, share]) => [id, [...share]])));
  } catch (cause) {
    if (!(cause instanceof CryptoError)) throw cause;
    throw conflict("The ledger secret cannot be changed, because a node or member has an invalid encryption key.");
  } finally {
    suite.wipe(secret);
  }
}
