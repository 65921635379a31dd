/**
 * Decides what the key that signed a file is worth today (docs/spec/ledger.md §9.6). No other code
 * decides that.
 *
 * A service gets a new key because others may have the old one. So a signature of a former key
 * proves little, even if the current key endorses that key: a thief can sign today, and name a
 * transaction of last year. Only the current key can confirm a file, by signing a ledger that
 * begins with the file's root.
 */
import { equalBytes, hex, type TxId } from "@sealane/wire";
import { readServices } from "./receipt/as-given.js";
import { type Trust, verifyConsistencyReceipt } from "./receipt/consistency-receipt.js";
import { ReceiptError } from "./receipt/errors.js";
import { type FormerIdentity, requireBeforeEnd, verifyIdentities } from "./receipt/identities.js";

/**
 * - `current`: the given service signed the file, or endorsed the node that did.
 * - `confirmed`: the given service signed a ledger that contains the file's root.
 * - `former`: only a former key vouches for it. **A thief of that key could have made it.**
 */
export type Standing = "current" | "confirmed" | "former";

/** What ties a file of a former key to the current one. */
export interface KeyHistory {
  /** The consistency receipt from the file's root to a root that the current key has signed. */
  readonly consistency?: Uint8Array | string | undefined;
  /** The chain of identities, as `GET /node/identities` gives it. */
  readonly identities?: Uint8Array | string | undefined;
  /**
   * What you have found in a ledger that you have verified with the current certificate: the
   * file's root, and the ids of the keys that the service has had. This is taken on your word.
   */
  readonly ledger?: { readonly root: Uint8Array; readonly serviceIds: readonly string[] } | undefined;
}

/** A `KeyHistory` after its signatures are checked. An id is the hex SHA-256 of a key. */
export interface KnownKeys {
  readonly currentIds: readonly string[];
  /** Undefined if nothing says which keys the service had before. */
  readonly formerIds: readonly string[] | undefined;
  readonly chain: readonly FormerIdentity[];
  readonly isRootConfirmed: boolean;
}

/**
 * @param signers - The ids of the service keys on which the file rests.
 * @param txId - The latest transaction that the file names.
 * @returns undefined if nothing ties the file to the service. `former` is the identity that signed,
 * if the file is shown to be from before its end.
 * @throws {ContradictionError} `after-end`.
 */
export function decideStanding(
  signers: readonly string[],
  txId: TxId | undefined,
  { currentIds, formerIds, chain, isRootConfirmed }: KnownKeys,
): { readonly standing: Standing; readonly former?: FormerIdentity } | undefined {
  const isEndorsed = signers.some((id) => currentIds.includes(id));
  if (isEndorsed && signers.length === 1) return { standing: "current" };
  if (isRootConfirmed) {
    // Anyone can put a true root under a statement of their own.
    const isStranger = formerIds !== undefined && signers.some((id) => !formerIds.includes(id));
    return isStranger ? undefined : { standing: "confirmed" };
  }
  // A thief can put certificates of its own below the stolen key. So every key on the way counts.
  const former = chain.find(({ id }) => signers.includes(id));
  if (former === undefined && !isEndorsed) return undefined;
  if (former === undefined || txId === undefined) return { standing: "former" };
  requireBeforeEnd(txId, former);
  return { standing: "former", former };
}

/**
 * Checks what the caller knows about the keys of the service, for a file with this root.
 * @throws {ReceiptError} if the consistency receipt or the chain proves nothing.
 * @throws {ContradictionError} `forked`.
 */
export async function knownKeys(root: Uint8Array, options: Trust & KeyHistory): Promise<KnownKeys> {
  const { crypto, serviceCertificate, consistency, identities, ledger } = options;
  const chain = identities === undefined ? undefined : await verifyIdentities(identities, options);
  if (consistency !== undefined) await verifyConsistencyReceipt(consistency, { ...options, olderRoot: root });
  if (ledger !== undefined && !equalBytes(ledger.root, root))
    throw new ReceiptError("false-proof", "it rests on another root than the one that was found in the ledger");
  const ids = readServices(serviceCertificate).map(async ({ key }) => hex(await crypto.sha256(key.spki)));
  return {
    currentIds: await Promise.all(ids),
    formerIds: chain?.map(({ id }) => id) ?? ledger?.serviceIds,
    chain: chain ?? [],
    isRootConfirmed: consistency !== undefined || ledger !== undefined,
  };
}
