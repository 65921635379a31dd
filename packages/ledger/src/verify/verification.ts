/** The options and results of the ledger verifier. */
import type { CryptoSuite } from "@sealane/crypto";
import type { Seqno, TxId, WriteSet } from "@sealane/wire";
import type { LedgerSource } from "../chunks/ledger-source.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import type { NodeRecord } from "../entry/service-tables.js";
import type { VerifyErrorCode } from "../errors.js";

export interface VerifyOptions {
  readonly suite: CryptoSuite;
  /** With the secrets, the verifier also checks every GCM tag and commit evidence digest. */
  readonly secrets?: LedgerSecrets;
  /**
   * The certificate (PEM) of the service that the last signature must belong to. Only its key
   * counts, so a certificate from before or after a renewal works too.
   */
  readonly serviceCertificate?: string;
  /**
   * The snapshot files beside the ledger. The verifier checks each committed one. It needs one if
   * the ledger does not start with entry 1.
   */
  readonly snapshots?: LedgerSource;
  /**
   * Where an earlier verification of the same ledger ended. The verifier continues there, and does
   * not read the files before.
   */
  readonly after?: Checkpoint;
  /** Adds rules for some public tables. It learns nothing about the entries before `after`. */
  readonly watcher?: TableWatcher;
}

/** Follows public tables during a verification. It refuses the ledger with a `LedgerError`. */
export interface TableWatcher {
  /** The names of the tables. */
  readonly tables: readonly string[];
  /**
   * Takes their rows in the snapshot that replaces the first entries.
   * @param writtenAt - For each table, the seqno that wrote its newest row.
   */
  handleSnapshot(rows: WriteSet, writtenAt?: ReadonlyMap<string, number>): void;
  /**
   * Takes each later entry that changes one of them.
   * @param changes - All its public changes. They are borrowed until the promise settles.
   * @param timeMs - Its stamp, which only the ledger secrets show.
   */
  handleEntry(seqno: Seqno, changes: WriteSet, timeMs: number | undefined): Promise<void>;
}

/**
 * What the verifier knows after a committed chunk. It can be stored as JSON. Whoever can change it
 * can make the verifier refuse a good ledger. With `serviceCertificate`, they cannot make it accept
 * entries that the service did not sign.
 */
export interface Checkpoint {
  /** The last entry of the chunk, which is a signature. */
  readonly seqno: number;
  readonly view: number;
  /** The Merkle tree over all entries so far (docs/spec/ledger.md §6.4), in base64. */
  readonly tree: string;
  readonly trust: TrustState;
}

/** Who may sign the next entries. */
export interface TrustState {
  /** Each node's record, by its id. */
  readonly nodes: Readonly<Record<string, NodeRecord>>;
  /** Each node's endorsed certificate (PEM), by its id. */
  readonly certificates: Readonly<Record<string, string>>;
  readonly service?: { readonly cert: string; readonly status: string };
  /** The certificates (PEM) of all service identities so far, in order. */
  readonly services: readonly string[];
  /** The ids of identities that the service had before. */
  readonly former: readonly string[];
}

export interface LedgerVerified {
  readonly ok: true;
  /** The number of entries. */
  readonly entries: number;
  /**
   * The first entry. It is 1 unless older entries were archived or the ledger began with a
   * snapshot.
   */
  readonly firstSeqno: Seqno;
  /** The snapshot that replaces missing entries at the start. */
  readonly base?: { readonly seqno: Seqno; readonly file: string };
  /** The number of committed snapshots. */
  readonly snapshots: number;
  readonly signatures: number;
  /**
   * The last signature. It covers every entry before it. `undefined` if the ledger has neither
   * signatures nor snapshots.
   */
  readonly lastSigned?: TxId;
  /**
   * The number of entries after the last signature. They are valid and in order, but nobody has
   * signed them.
   */
  readonly unsigned: number;
  /** The number of different service keys. Each disaster recovery adds one. */
  readonly serviceIdentities: number;
  /** The service certificate (PEM) at the last signature. */
  readonly serviceCertificate?: string;
  /** The certificates (PEM) of all service identities, in order, including renewed ones. */
  readonly serviceCertificates: readonly string[];
  /** The Merkle root over all entries, including the unsigned ones. 32 bytes. */
  readonly root: Uint8Array;
  /**
   * The end of the last committed chunk. Pass it as `after` to verify only what was added since.
   * `undefined` without such a chunk.
   */
  readonly checkpoint?: Checkpoint;
}

export interface LedgerRefused {
  readonly ok: false;
  /** The first bad entry. */
  readonly at: {
    readonly seqno: Seqno;
    /** Empty if the directory itself is wrong. For a bad snapshot, its name. */
    readonly file: string;
    /** Where the bad entry, header or table starts in the file. */
    readonly offset: number;
  };
  readonly code: VerifyErrorCode;
  /** One sentence for the operator. */
  readonly message: string;
}

export type VerifyResult = LedgerVerified | LedgerRefused;

/**
 * An entry that fits all entries before it. Only a later signature proves that it belongs to the
 * ledger.
 */
export interface VerifiedEntry {
  readonly entry: DecodedEntry;
  readonly file: string;
  /** Where the entry starts in the file. */
  readonly offset: number;
}
