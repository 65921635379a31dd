/** Signs a Merkle root as the service, in COSE form (docs/spec/ledger.md §7.3). */
import { type CryptoSuite, type KeyPair, spkiHash } from "@sealane/crypto";
import { COSE_ALGORITHMS, type CoseHeader, type CoseSign1, coseSignedBytes } from "@sealane/verify/parts";
import type { TxId } from "@sealane/wire";
import { encodeCoseHeader } from "./encode-cose.js";

export interface ServiceSigner {
  /** The identity key of the service. */
  readonly keyPair: KeyPair;
  /** Texts that say who signs what, for example `service.example.com` and `ledger.signature`. */
  readonly issuer: string;
  readonly subject: string;
  /** Unix time in whole seconds. */
  readonly issuedAt: number;
}

/**
 * @param txId - The signature transaction that has this root.
 * @param root - 32 bytes.
 * @throws {RangeError} when `issuedAt` is not a whole number.
 */
export function signCose(suite: CryptoSuite, signer: ServiceSigner, txId: TxId, root: Uint8Array): CoseSign1 {
  const { keyPair, issuer, subject, issuedAt } = signer;
  if (!Number.isSafeInteger(issuedAt) || issuedAt < 0)
    throw new RangeError(`issuedAt must be a whole number of seconds, not ${issuedAt}`);
  const { curve, spki } = keyPair.publicKey;
  const keyId = spkiHash(suite, spki);
  const header: CoseHeader = { algorithm: COSE_ALGORITHMS[curve], keyId, issuedAt, issuer, subject, txId };
  const protectedBytes = encodeCoseHeader(header);
  const signature = suite.sign(keyPair.privateKey, coseSignedBytes({ protectedBytes }, root));
  return { header, protectedBytes, signature };
}
