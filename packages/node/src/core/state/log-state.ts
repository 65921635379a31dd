/**
 * The state that the log's entries produce: the ledger with its Merkle tree, the maps, and the
 * ledger secrets. All three are always at the same seqno.
 */
import type { Entry } from "@sealane/consensus";
import type { CryptoSuite } from "@sealane/crypto";
import { type IndexedMap, Store } from "@sealane/kv";
import type { PageFile } from "@sealane/kv/internal";
import { type BuiltReceipt, type DecodedEntry, LedgerError, type LedgerSecret, receiptOf } from "@sealane/ledger";
import { Ledger, type LedgerEntry, type ServiceSigner, splitEntries } from "@sealane/ledger/append";
import type { Sealing } from "@sealane/ledger/internal";
import type { SnapshotInput } from "@sealane/ledger/snapshot";
import { formatTxId, type NodeId, type Seqno, seqno, type TxId, type View, type WriteSet } from "@sealane/wire";
import { SINGLE, serviceFormats } from "../../base/tables.js";
import { encodeCarried } from "./carried.js";
import { Checkpoints } from "./checkpoints.js";
import { assertKnown, type Release, THIS_RELEASE } from "./formats.js";
import { Housekeeping } from "./housekeeping.js";
import { type EncryptionKey, KnownSecrets } from "./known-secrets.js";
import { SnapshotSpacing } from "./snapshot-spacing.js";
import type { StartSnapshot } from "./snapshot-state.js";
import { type Stamped, withStamp } from "./stamps.js";
import {
  changesNodes,
  configurationIn,
  endorsedCertificates,
  endorsementsSince,
  formatsWrittenIn,
  networkNodes,
  type RecordedNode,
  releasedIn,
  serviceInfo,
  snapshotEvidences,
} from "./tables.js";
import { WriteIds } from "./write-ids.js";

/** The keys that decrypt a node's log. */
export interface LogKeys {
  readonly suite: CryptoSuite;
  /** Without it, the state has no indexes. */
  readonly app?: { readonly indexedMaps: readonly IndexedMap[] };
  readonly id: NodeId;
  /** The secrets that the node was given. It learns later ones from the log. */
  readonly ledgerSecrets: readonly LedgerSecret[];
  /**
   * Opens later ledger secrets. If a node has none, the service cannot change its ledger secret.
   */
  readonly encryption?: EncryptionKey;
  /** What this node tells the others that it runs. Default: this release, without a name. */
  readonly release?: Release;
  /** @internal Where the state keeps its pages. Default: all of them stay in memory. */
  readonly pages?: PageFile | undefined;
}

export class LogState {
  readonly store: Store;
  readonly ledger: Ledger;
  readonly secrets: KnownSecrets;
  readonly writeIds: WriteIds;
  /** @internal Undefined without a page file. */
  readonly checkpoints: Checkpoints | undefined;
  /** @internal */
  readonly housekeeping = new Housekeeping();
  /** @internal */
  readonly suite: CryptoSuite;
  readonly #release: Release;
  readonly #spacing: SnapshotSpacing;
  #nodes: readonly RecordedNode[] | undefined;
  /** No later entry has changed the records of nodes. */
  #nodesChangedAt = 0;
  /** Almost every signature needs the certificate that the one before it needed. */
  #signer: { readonly id: NodeId; readonly pem: string | undefined } | undefined;

  /**
   * @param snapshot - Where the log continues. This object owns the snapshot's store from now on.
   * Default: the log begins with the first entry.
   * @throws FaultError `release-too-old`.
   */
  constructor(
    { suite, app, id, ledgerSecrets, encryption, release = THIS_RELEASE, pages }: LogKeys,
    snapshot?: StartSnapshot,
  ) {
    this.suite = suite;
    this.#release = release;
    const carried = snapshot?.carried;
    this.store = snapshot?.store ?? new Store(app?.indexedMaps, pages);
    assertKnown(release, this.store.read("latest").map(serviceFormats).get(SINGLE));
    this.#spacing = new SnapshotSpacing(this.store.latestBytes, carried?.spacing);
    this.secrets = new KnownSecrets(suite, ledgerSecrets, { id, key: encryption });
    this.writeIds = new WriteIds(suite, this.secrets.latest.key, this.store.lastSeqno, carried?.writeIds);
    this.ledger = new Ledger({
      suite,
      secrets: this.secrets.current,
      nodeCertificate: (id) => this.certificateOf(id),
      serviceCertificate: () => this.store.read("latest").map(serviceInfo).get(SINGLE)?.cert,
      ...(snapshot === undefined ? {} : { base: snapshot.base }),
    });
    const { paged } = this.store;
    this.checkpoints = paged && new Checkpoints(this.store, paged, this.housekeeping, (at) => this.#carriedAt(at));
  }

  /** Whether the ledger has grown enough since the last snapshot to be worth another one. */
  get isWorthSnapshot(): boolean {
    return this.#spacing.isWorthSnapshot(this.ledger.totalBytes);
  }

  /** How many bytes the ledger has grown since the evidence of the last snapshot. */
  get bytesSinceSnapshot(): number {
    return this.#spacing.growth(this.ledger.totalBytes);
  }

  /**
   * The nodes on record. Anyone may ask for them, and it takes milliseconds to read hundreds of
   * records. So they are read once after each change.
   */
  get nodes(): readonly RecordedNode[] {
    this.#nodes ??= networkNodes(this.store.read("latest"), this.store.read("committed"));
    return this.#nodes;
  }

  /** The endorsed certificate of a node after the latest entry, PEM. */
  certificateOf(id: NodeId): string | undefined {
    if (this.#signer?.id !== id)
      this.#signer = { id, pem: this.store.read("latest").map(endorsedCertificates).get(id) };
    return this.#signer.pem;
  }

  /** @returns the bytes of one entry; undefined when it is not in memory. */
  entryAt(seqno: Seqno): Uint8Array | undefined {
    return this.ledger.range(seqno, seqno)?.[0];
  }

  /**
   * Makes the receipt of a committed transaction. The caller need not trust either entry.
   * @param entry - All bytes of the transaction's entry.
   * @param signature - The first signature entry at or after it.
   * @param service - Signs the COSE form, if the receipt needs that.
   * @throws LedgerError when one of them is the wrong entry.
   */
  receiptOf(txId: TxId, entry: Uint8Array, signature: Uint8Array, service?: ServiceSigner): BuiltReceipt {
    const decoded = this.secrets.decode(entry);
    if (decoded.seqno !== txId.seqno || decoded.view !== txId.view) {
      throw new LedgerError("not-found", `this is transaction ${formatTxId(decoded)}, not ${formatTxId(txId)}`);
    }
    const signed = this.secrets.decode(signature);
    return receiptOf(decoded, signed, {
      suite: this.suite,
      secrets: this.secrets.current,
      serviceEndorsements: endorsementsSince(this.store.read("committed"), signed.seqno),
      ...(service && { service }),
    });
  }

  /**
   * @param now - In ms since 1970.
   * @returns the write set of the next entry with its stamp, if the service uses stamps.
   */
  stamped(view: View, writeSet: WriteSet, now: number, sealing: Sealing = 1): Stamped {
    const entry = { view, seqno: seqno(this.ledger.lastSeqno + 1), writeSet };
    return withStamp(this.suite, this.secrets.current, this.store.read("latest"), entry, now, sealing);
  }

  /**
   * Appends an entry that another node wrote, or that this node wrote before a restart.
   * @returns the entry, and whether it brought a ledger secret.
   * @throws LedgerError when the entry does not continue the log.
   */
  append(entry: DecodedEntry): { readonly entry: LedgerEntry; readonly secretsChanged: boolean } {
    const appended = this.ledger.appendReplicated(entry);
    return { entry: appended, secretsChanged: this.apply(appended, entry.writeSet) };
  }

  /**
   * Applies an entry to the maps and the secrets. The ledger already holds it.
   * @returns whether it brought a ledger secret.
   * @throws LedgerError `no-secret`.
   * @throws FaultError `release-too-old`.
   */
  apply({ view, seqno, isSignature, bytes }: LedgerEntry, writeSet: WriteSet): boolean {
    assertKnown(this.#release, formatsWrittenIn(writeSet));
    const provesSnapshot = writeSet.some(({ name }) => name === snapshotEvidences.name);
    if (provesSnapshot) this.#spacing.handleEvidence(seqno, this.ledger.totalBytes, this.store.latestBytes);
    // Only a signature can be the last committed entry, so the entries up to one form a group.
    this.store.apply(writeSet, { view, seqno }, isSignature);
    if (changesNodes(writeSet)) this.#handleNodes(seqno);
    this.writeIds.handleAppend(writeSet, seqno);
    this.checkpoints?.handleAppend(writeSet, bytes.length, isSignature, provesSnapshot);
    return this.secrets.handleAppend(writeSet, seqno);
  }

  /** @returns whether a ledger secret was rolled back too. */
  rollback(to: Seqno): boolean {
    this.ledger.rollback(to);
    this.#rollBackStore(to);
    if (this.#nodesChangedAt > to) this.#handleNodes(to);
    this.#spacing.handleRollback(to);
    this.writeIds.handleRollback(to);
    return this.secrets.handleRollback(to);
  }

  /**
   * The store keeps this state until somebody calls `release`. With a page file, ask `canKeep`.
   * @param seqno - The last committed entry.
   * @returns the content of a snapshot at that entry.
   */
  snapshotInput(seqno: Seqno): SnapshotInput {
    const { ledger, store } = this;
    return { seqno, leaf: ledger.leaf(seqno), viewHistory: ledger.viewHistory(seqno), ...store.keepCommitted() };
  }

  /**
   * Forgets what a rollback of the entries up to `upTo` would need. They are committed.
   * @param upTo - The seqno of a signature.
   */
  compact(upTo: Seqno): void {
    // The list also says which changes are committed.
    if (this.#nodesChangedAt > this.store.committedSeqno) this.#nodes = undefined;
    this.store.compact(upTo);
    this.ledger.compact(upTo);
    this.#spacing.handleCommit(upTo);
  }

  /**
   * The store can only return to a signature. If entries after that one stay, it gets them again.
   * They are not committed, so the ledger has them in memory.
   */
  #rollBackStore(to: Seqno): void {
    const { store } = this;
    store.rollback(store.groupEnd(to));
    const pieces = this.ledger.range(seqno(store.lastSeqno + 1), to);
    if (pieces === undefined) throw new RangeError(`the uncommitted entries up to ${to} are not in memory`);
    for (const piece of pieces) {
      for (const bytes of splitEntries(piece)) {
        const entry = this.secrets.decode(bytes);
        store.apply(entry.writeSet, entry, false);
      }
    }
  }

  #carriedAt(at: Seqno): Uint8Array {
    const { ledger, writeIds } = this;
    const start = { leaf: ledger.leaf(at), viewHistory: ledger.viewHistory(at), bytes: ledger.committedBytes };
    return encodeCarried({ ...start, spacing: this.#spacing.committed, writeIds: writeIds.save(at) });
  }

  #handleNodes(changedAt: Seqno): void {
    this.#nodes = undefined;
    this.#signer = undefined;
    this.#nodesChangedAt = changedAt;
  }
}

/** What the replica keeps of an entry. */
export interface LogEntry extends Entry {
  /** The decrypted entry, if another node wrote it. */
  readonly decoded: DecodedEntry | undefined;
}

/** Every entry gets the same fields, because V8 handles objects of one shape much faster. */
export function logEntry(entry: LedgerEntry | DecodedEntry, writeSet: WriteSet, decoded?: DecodedEntry): LogEntry {
  const { retired, spares } = releasedIn(writeSet);
  return {
    seqno: entry.seqno,
    view: entry.view,
    isSignature: entry.isSignature,
    bytes: entry.bytes.length,
    configuration: configurationIn(writeSet),
    retired,
    spares,
    decoded,
  };
}
