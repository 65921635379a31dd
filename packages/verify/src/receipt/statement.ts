/** Reads what a receipt says, before anybody knows whether it is true. */
import type { TxId } from "@sealane/wire";
import { lateLedgerJoin } from "../merkle/hash-rules.js";
import { foldPath } from "../merkle/tree.js";
import { unwrapReceipt } from "./as-given.js";
import { consistencyIn } from "./consistency-receipt.js";
import { leafOf, rootsOf } from "./fold.js";
import { readReceipt } from "./read-receipt.js";
import type { VerifyReceiptOptions } from "./verify-receipt.js";

/** Anyone can make up a statement. It is true if its `root` is a root of the ledger. */
export interface ReceiptStatement {
  readonly root: Uint8Array;
  /** A consistency receipt has no leaf. */
  readonly leaf?: Uint8Array;
  /** These three are as in `ReceiptFacts`. */
  readonly transactionId?: TxId;
  readonly writeSetDigest?: Uint8Array;
  readonly claimsDigest?: Uint8Array;
  /** The signature transaction, and the id of the key that signed. Only COSE names them. */
  readonly signed?: { readonly txId: TxId; readonly keyId: string };
}

/**
 * Reads a receipt in JSON or COSE, or a consistency receipt. **It verifies nothing.**
 * @param options.claims - Only used for a receipt that has no claims digest.
 * @throws {ReceiptError} if the receipt cannot be read.
 */
export async function statementOf(
  receipt: Uint8Array | string,
  { crypto, claims }: Pick<VerifyReceiptOptions, "crypto" | "claims">,
): Promise<ReceiptStatement> {
  const consistency = consistencyIn(receipt);
  if (consistency !== undefined) return { root: (await rootsOf(crypto, consistency)).root, signed: consistency.header };
  const { leaf: given, path, signature } = readReceipt(unwrapReceipt(receipt));
  const join = lateLedgerJoin(crypto);
  if (given.type === "digest") return { leaf: given.digest, root: await foldPath(join, given.digest, path) };
  const claimsDigest = given.claimsDigest ?? (claims && (await crypto.sha256(claims)));
  const leaf = await leafOf(crypto, { ...given, claimsDigest });
  return {
    root: await foldPath(join, leaf, path),
    leaf,
    transactionId: given.txId,
    writeSetDigest: given.writeSetDigest,
    ...(claimsDigest && { claimsDigest }),
    ...(signature.by === "service" && { signed: signature.cose.header }),
  };
}
