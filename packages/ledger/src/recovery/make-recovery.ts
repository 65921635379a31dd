/**
 * Makes the recovery records of a new ledger secret (docs/spec/ledger.md §11.2). The transaction
 * that introduces the secret writes them.
 */
import type { CryptoSuite, KeyWrapping } from "@sealane/crypto";
import type { Seqno } from "@sealane/wire";
import { IV_BYTES } from "../limits.js";
import { encodeHistoricalSecret, encodeRecoveryShares } from "./recovery-records.js";
import { wrappingKey, wrapSecret } from "./secret-wrapping.js";
import { newSecret, splitSecret } from "./shamir.js";

export interface NewSecret {
  /** The new secret, 32 bytes. */
  readonly key: Uint8Array;
  /**
   * The seqno where the new secret starts. Omit it for a rotation: then the secret starts with the
   * next entry.
   */
  readonly from?: Seqno;
  /** The secret before this one. The first secret of a service has none. */
  readonly previous?: {
    readonly key: Uint8Array;
    readonly from: Seqno;
    /** The seqno of its own record. It has none if no member had an encryption key then. */
    readonly stored?: Seqno;
  };
}

export interface ShareHolders {
  /** An encryption key (PEM, RSA with 2,048 bits) for each member id. At least one. */
  readonly keys: ReadonlyMap<string, string>;
  /** How many shares are needed to recover the secrets. */
  readonly threshold: number;
}

/**
 * @returns The values for `RECOVERY_SHARES_TABLE` and `HISTORICAL_SECRET_TABLE`.
 * @throws {CryptoError} when the key of a member is invalid.
 * @throws {RangeError} when the threshold is higher than the number of members.
 */
export function makeRecovery(
  suite: CryptoSuite,
  wrapping: KeyWrapping,
  { key, from, previous }: NewSecret,
  { keys, threshold }: ShareHolders,
): { readonly shares: Uint8Array; readonly historical: Uint8Array } {
  const secret = newSecret(suite);
  const wrapper = wrappingKey(suite, secret);
  const shares = splitSecret(suite, secret, threshold, keys.size);
  try {
    const encrypted = [...keys].map(([member, publicKey], index) => {
      const share = shares[index] ?? new Uint8Array(0);
      return [member, wrapping.wrap(publicKey, share)] as const;
    });
    return {
      shares: encodeRecoveryShares({
        // The IV may be zero, because this key encrypts nothing else.
        wrapped: wrapSecret(suite, wrapper, new Uint8Array(IV_BYTES), key),
        encryptedShares: new Map(encrypted),
        ...(previous?.stored === undefined ? {} : { previousStored: previous.stored }),
      }),
      historical: encodeHistoricalSecret({
        ...(from === undefined ? {} : { next: from }),
        ...(previous && {
          previous: {
            encrypted: wrapSecret(suite, key, suite.randomBytes(IV_BYTES), previous.key),
            from: previous.from,
            ...(previous.stored === undefined ? {} : { stored: previous.stored }),
          },
        }),
      }),
    };
  } finally {
    for (const bytes of [secret, wrapper, ...shares]) suite.wipe(bytes);
  }
}
