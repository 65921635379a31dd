/** The errors of this package. Each code says what is wrong, so callers never match on text. */
import { CodedError } from "@sealane/wire";

/**
 * The bytes are not one valid entry (docs/spec/ledger.md §2 to §5):
 * - `truncated`: the bytes end inside a field.
 * - `trailing`: bytes follow the last field.
 * - `too-large`: a length or count exceeds a bound in `limits.ts`. No memory was allocated for it.
 * - `bad-version`: the version byte is not 1.
 * - `bad-flags`: a flag is unknown, the signature names other flags, or an ordinary entry has the
 *   flag "chunk ends after me".
 * - `bad-type`: the entry type is unknown, or the entry is a snapshot.
 * - `bad-iv`: the seqno in the IV is 0 or differs from the one in the public domain, or the IV
 *   belongs to a snapshot.
 * - `bad-map`: maps or keys are out of order or repeated, a map is in the wrong domain, or nothing
 *   changes.
 * - `bad-tag`: AES-256-GCM does not verify.
 * - `bad-evidence`: the ledger secret gives another commit evidence digest. `verifyStatements` also
 *   reports a false link or a false statement with this code.
 * - `no-secret`: no ledger secret applies at this seqno.
 * - `malformed-signature`: the tables, keys or JSON of a signature entry are invalid.
 */
export type EntryErrorCode =
  | "truncated"
  | "trailing"
  | "too-large"
  | "bad-version"
  | "bad-flags"
  | "bad-type"
  | "bad-iv"
  | "bad-map"
  | "bad-tag"
  | "bad-evidence"
  | "no-secret"
  | "malformed-signature";

/**
 * The entry is valid by itself but does not fit the entries before it (docs/spec/ledger.md §6 to
 * §8):
 * - `bad-seqno`: the entry does not have the next seqno, or its signature names another seqno.
 * - `bad-view`: the view is lower than that of the entry before, or the signature names another
 *   view.
 * - `root-mismatch`: the signature signs another Merkle root.
 * - `bad-tree`: the serialised tree is malformed or has another root.
 * - `unknown-node`: the ledger has no endorsed certificate of the signing node.
 * - `bad-node-id`: the node id is not the hash of the key in the node's certificate.
 * - `bad-certificate`: a certificate cannot be read, or the `cert` in the signature has another
 *   key.
 * - `bad-signature`: the ECDSA signature does not verify.
 * - `bad-kid`: the COSE signature does not name the key and algorithm of the current service
 *   identity.
 * - `bad-cose-signature`: the COSE signature does not verify.
 */
export type ChainErrorCode =
  | "bad-seqno"
  | "bad-view"
  | "root-mismatch"
  | "bad-tree"
  | "unknown-node"
  | "bad-node-id"
  | "bad-certificate"
  | "bad-signature"
  | "bad-kid"
  | "bad-cose-signature";

/**
 * The files of a ledger directory do not fit together (docs/spec/ledger.md §1). The verifier
 * reports these:
 * - `bad-file-name`: a `ledger_` name is invalid or does not match the entries in the file.
 * - `gap`: entries are missing between two files, or entries before the first file are missing and
 *   no snapshot replaces them.
 * - `bad-positions`: a positions table, or its offset, does not match the entries.
 * - `bad-chunk-end`: a chunk ends without a signature, continues after "chunk ends after me", or
 *   has "chunk ends before me" inside.
 * - `unfinished`: a crash left a torn entry in the last file, or had not finished that file. Start
 *   the node to repair it.
 */
export type DirectoryErrorCode = "bad-file-name" | "gap" | "bad-positions" | "bad-chunk-end" | "unfinished";

/**
 * The tables in the ledger do not allow this signer (docs/spec/ledger.md §8):
 * - `bad-table`: a record of a node, certificate or service cannot be read, or there are too many.
 * - `no-service`: a node certificate or COSE signature comes before any service identity.
 * - `not-endorsed`: the current service identity did not endorse the node's certificate.
 * - `pending-node`: the signing node was never trusted.
 * - `bad-service-status`: the service changed to a status that cannot follow.
 * - `other-service`: the last signature belongs to another service than the expected one.
 */
export type TrustErrorCode =
  "bad-table" | "no-service" | "not-endorsed" | "pending-node" | "bad-service-status" | "other-service";

/**
 * The storage refused a call or failed:
 * - `storage-failed`: the operating system reported an error, which is in `cause`. Nobody knows
 *   what is durable now, so every later call fails with this code. Stop the node.
 * - `corrupt`: no crash of this program can leave such files. Nothing was changed. Look at the file
 *   that the message names.
 * - `queue-full`: too many bytes wait to be written. Nothing was queued. Try again after `flush()`.
 * - `committed`: the call would remove committed entries. Nothing was changed.
 * - `not-found`: the ledger does not hold these entries.
 * - `chunk-full`: the entry would start beyond the first 4 GiB of a chunk.
 * - `closed`: the storage has been closed.
 */
export type StorageErrorCode =
  "storage-failed" | "corrupt" | "queue-full" | "committed" | "not-found" | "chunk-full" | "closed";

/**
 * No receipt can be built (docs/spec/ledger.md §9):
 * - `not-found`: the ledger has no such transaction, or another view wrote that seqno.
 * - `not-committed`: the transaction is not known to be committed. Ask the service, then pass
 *   `committed`.
 * - `not-signed`: no signature follows the transaction yet. Wait for the next one.
 * - `claims-mismatch`: the transaction has other claims, or none.
 */
export type ReceiptSourceErrorCode = "not-found" | "not-committed" | "not-signed" | "claims-mismatch";

/**
 * A snapshot cannot be used (docs/spec/ledger.md §10):
 * - `bad-snapshot`: the receipt does not verify or belongs to another snapshot, the name or
 *   contents do not match the ledger, or no ledger can continue from the state. Use another
 *   snapshot, or fetch it again.
 * - `no-snapshot`: nothing can be archived without a committed snapshot. Wait for the next one.
 */
export type SnapshotErrorCode = "bad-snapshot" | "no-snapshot";

/**
 * The ledger secrets cannot be recovered (docs/spec/ledger.md §11.2):
 * - `no-shares`: the signed part of the ledger holds no shares. The service was started without
 *   encryption keys of members.
 * - `bad-share`: a share is invalid, repeated or from another ledger, or there are too few.
 * - `bad-recovery`: a recovery record is malformed or does not lead to the secret before it.
 */
export type RecoveryErrorCode = "no-shares" | "bad-share" | "bad-recovery";

/** Every code that the offline verifier can report. */
export type VerifyErrorCode = EntryErrorCode | ChainErrorCode | DirectoryErrorCode | TrustErrorCode | SnapshotErrorCode;

export type LedgerErrorCode = VerifyErrorCode | StorageErrorCode | ReceiptSourceErrorCode | RecoveryErrorCode;

/**
 * The ledger refused something, and its state did not change. After an entry or chain code, drop
 * what the peer sent; if the bytes came from our own disk, the ledger is damaged. For the other
 * codes see their types. Messages name fields, files and numbers, never contents or keys.
 */
export class LedgerError extends CodedError<LedgerErrorCode> {
  override readonly name = "LedgerError";
}

/**
 * Checks a condition that only a bug in this package can break. Assertions stay on in production.
 */
export function assert(condition: boolean, why: string): asserts condition {
  if (!condition) throw new Error(`assertion failed: ${why}`);
}
