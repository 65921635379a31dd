/**
 * The state of the verifier during its walk: who may sign, the Merkle tree, and the current
 * position.
 */

import type { CryptoSuite } from "@sealane/crypto";
import {
  base64,
  equalBytes,
  errorCode,
  fromBase64,
  type MapWrites,
  type Seqno,
  seqno,
  type TxId,
  view,
} from "@sealane/wire";
import { ChunkEntries } from "../chunks/chunk-entries.js";
import { type ChunkFile, entriesFrom } from "../chunks/chunk-walk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import type { SnapshotObserver } from "../deprecated/walk-hooks.js";
import type { SignatureChecker } from "../entry/check-signature.js";
import { checkEntry, decodeEntry, type FollowedEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { readTable } from "../entry/service-tables.js";
import { timeOf } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";
import { FLAG_CHUNK_ENDS_BEFORE } from "../limits.js";
import type { SnapshotMap } from "../snapshot/layout.js";
import { baseTree } from "../snapshot/snapshot-base.js";
import type { VerifiedSnapshot } from "../snapshot/verify-snapshot.js";
import { ViewStarts } from "../snapshot/view-starts.js";
import { MerkleTree } from "../tree/merkle-tree.js";
import { type SnapshotAudit, serviceCertificateIn } from "./snapshot-audit.js";
import { StampAudit } from "./stamp-audit.js";
import { TrustTables } from "./trust-tables.js";
import type {
  Checkpoint,
  LedgerRefused,
  LedgerVerified,
  TableWatcher,
  VerifiedEntry,
  VerifyOptions,
} from "./verification.js";

/**
 * How many leaves to keep in memory. The tree in a signature entry contains earlier leaves.
 * Comparing them with the kept ones is faster than hashing them again.
 */
const KEPT_LEAVES = 8_192;

export class VerifierWalk {
  readonly #suite: CryptoSuite;
  readonly #secrets: LedgerSecrets | undefined;
  readonly #expectedService: string | undefined;
  readonly #stamps: StampAudit | undefined;
  readonly #audit: SnapshotAudit;
  readonly #watcher: TableWatcher | undefined;
  #tree: MerkleTree;
  readonly #checker: SignatureChecker;
  readonly #trust: TrustTables;
  #firstSeqno = 1;
  #lastView = 0;
  #lastSeqno = 0;
  /**
   * The snapshot that replaces missing entries at the start. Entries up to its seqno must lead to
   * its root.
   */
  #base:
    | { readonly seqno: Seqno; readonly file: string; readonly root: Uint8Array; readonly verified: VerifiedSnapshot }
    | undefined;
  #snapshots = 0;
  #checkpoint: Checkpoint | undefined;
  #signatures = 0;
  #lastSigned: { readonly txId: TxId; readonly service: string | undefined } | undefined;
  /** The place to report if the next check fails. */
  readonly #at = { seqno: 1, file: "", offset: 0 };

  constructor(
    { suite, secrets, serviceCertificate, watcher }: VerifyOptions,
    audit: SnapshotAudit,
    checker: SignatureChecker,
  ) {
    this.#audit = audit;
    this.#watcher = watcher;
    this.#suite = suite;
    this.#secrets = secrets;
    this.#stamps = secrets && new StampAudit(suite, secrets);
    this.#tree = new MerkleTree(suite);
    this.#checker = checker;
    this.#trust = new TrustTables(suite, this.#checker);
    this.#expectedService = serviceCertificate === undefined ? undefined : this.#checker.keyOf(serviceCertificate).id;
  }

  /** The place to report if the next check fails. */
  get at(): LedgerRefused["at"] {
    return { ...this.#at, seqno: seqno(this.#at.seqno) };
  }

  /**
   * Starts after entries that were verified before.
   * @throws {LedgerError} `bad-tree`, `bad-table`, `bad-certificate`.
   */
  resume({ seqno: last, view: lastView, tree, trust }: Checkpoint): void {
    this.#trust.resume(trust);
    this.#tree = MerkleTree.deserialise(
      this.#suite,
      readTable(() => fromBase64(tree)),
    );
    if (this.#tree.size !== last + 1)
      throw new LedgerError(
        "bad-tree",
        `the saved progress at entry ${last} has a tree with ${this.#tree.size} leaves`,
      );
    this.#firstSeqno = last + 1;
    this.#lastSeqno = last;
    this.#lastView = lastView;
    this.#lastSigned = { txId: { view: view(lastView), seqno: seqno(last) }, service: this.#trust.serviceCertificate };
  }

  /** Notes that a committed chunk ends here. */
  handleCommittedEnd(): void {
    // Only the snapshot that the walk started from can say whether these entries are right.
    if (this.#base !== undefined && this.#lastSeqno < this.#base.seqno) return;
    this.#checkpoint = {
      seqno: this.#lastSeqno,
      view: this.#lastView,
      tree: base64(this.#tree.serialise(this.#lastSeqno)),
      trust: this.#trust.state,
    };
  }

  /** Starts with the snapshot that replaces the entries before `first`. */
  async start(source: LedgerSource, first: number, onBase?: SnapshotObserver): Promise<void> {
    this.#locateAt(first, "", 0);
    const file = this.#audit.files.find(({ seqno: at }) => at >= first - 1);
    if (file === undefined) {
      throw new LedgerError(
        "gap",
        `the ledger starts with entry ${first}, and no snapshot of entry ${first - 1} or later replaces the missing ones`,
      );
    }
    this.#locateAt(first, file.name, 0);
    const watched: MapWrites[] = [];
    const newest = new Map<string, number>();
    const verified = await this.#audit.checkBase(file, ({ name }) => {
      if (this.#watcher?.tables.includes(name) !== true) return undefined;
      const writes: [Uint8Array, Uint8Array][] = [];
      watched.push({ name, writes, removes: [] });
      return ({ key, value, writtenAt }) => {
        writes.push([Uint8Array.from(key), Uint8Array.from(value)]);
        newest.set(name, Math.max(writtenAt, newest.get(name) ?? 0));
      };
    });
    const { snapshot, base } = verified;
    this.#trust.install(snapshot.publicMaps);
    this.#watcher?.handleSnapshot(watched, newest);
    const tree = baseTree(this.#suite, base);
    this.#base = { seqno: base.seqno, file: file.name, root: tree.root(), verified };
    // The receipt covers the whole snapshot, including the entry at its seqno.
    this.#lastSigned = { txId: { view: base.view, seqno: base.seqno }, service: this.#trust.serviceCertificate };
    this.#firstSeqno = first;
    this.#lastSeqno = first - 1;
    this.#lastView = ViewStarts.of(base.viewHistory).viewAt(seqno(first - 1));
    this.#tree = first - 1 === base.seqno ? tree : await this.#treeBefore(source, first);
    await onBase?.(file, verified);
  }

  /**
   * Reads the tree over the leaves before `first` from the next signature entry. The root of the
   * snapshot will show whether the tree is right.
   */
  async #treeBefore(source: LedgerSource, first: number): Promise<MerkleTree> {
    for await (const { seqno: at, bytes, file, offset } of entriesFrom(source, first)) {
      this.#locateAt(at, file, offset);
      const entry = decodeEntry(this.#suite, undefined, bytes);
      const signature = entry.signature ?? entry.coseOnly;
      if (signature === undefined) continue;
      const tree = MerkleTree.deserialise(this.#suite, signature.tree);
      // A chunk starts after a signature, and the tree must have every leaf since the previous
      // signature (docs/spec/ledger.md §6.4).
      if (tree.first >= first || tree.size < first)
        throw new LedgerError("bad-tree", `the tree in entry ${at} does not have every leaf since entry ${first}`);
      tree.rollback(first);
      return tree;
    }
    throw new LedgerError("gap", `no signature follows entry ${first}`);
  }

  /** Checks the snapshots against the ledger, one at a time. */
  async checkSnapshots(onSnapshot?: SnapshotObserver): Promise<void> {
    const after = this.#lastSeqno + 1;
    if (this.#base !== undefined) {
      this.#locateAt(after, this.#base.file, 0);
      if (this.#lastSeqno < this.#base.seqno)
        throw new LedgerError("gap", `the ledger ends with entry ${this.#lastSeqno}, before its oldest snapshot`);
      const { publicMaps } = this.#base.verified.snapshot;
      this.#requireSameService(publicMaps);
      // It belongs to the service, so what it says about earlier identities is true.
      this.#trust.installFormer(publicMaps);
    }
    for (const file of this.#audit.files) {
      this.#locateAt(after, file.name, 0);
      // An older identity of the service may have signed a snapshot from before the first entry.
      // Only the snapshot itself names that identity.
      const isOlder = file.seqno < this.#firstSeqno - 1;
      const base = file.name === this.#base?.file ? this.#base.verified : undefined;
      const reading = isOlder ? this.#audit.checkBase(file) : this.#audit.check(file, this.#trust.serviceCertificates);
      // A node that runs removes its old snapshots. The walk rests only on its base.
      const verified = await reading.catch((error: unknown) => {
        if (errorCode(error) !== "ENOENT") throw error;
        if (base !== undefined) this.#audit.compare(file, base);
        return base;
      });
      if (verified === undefined) continue;
      // Only this reading is compared with the evidence, but the walk began with an earlier one.
      if (base !== undefined && !equalBytes(verified.snapshot.digest, base.snapshot.digest))
        throw new LedgerError("bad-snapshot", `${file.name} has changed while it was read`);
      this.#snapshots++;
      if (isOlder) this.#requireSameService(verified.snapshot.publicMaps);
      await onSnapshot?.(file, verified);
    }
  }

  /**
   * `checkBase` accepts the service identity that the snapshot itself names, and anyone can make
   * one. So this identity must be the one that the caller trusts, or one that the ledger calls a
   * former identity.
   */
  #requireSameService(maps: readonly SnapshotMap[]): void {
    if (this.#expectedService === undefined) return;
    const certificate = serviceCertificateIn(maps);
    const id = certificate === undefined ? "" : this.#checker.keyOf(certificate).id;
    if (id !== this.#expectedService && !this.#trust.isFormer(id))
      throw new LedgerError("other-service", "the snapshot belongs to another service");
  }

  /**
   * Checks a chunk.
   * @param yields - Whether to yield its entries. That costs more than checking a small entry.
   */
  async *checkChunk(
    chunk: ChunkFile,
    next: ChunkFile | undefined,
    yields: boolean,
  ): AsyncGenerator<VerifiedEntry, void> {
    const { name: file } = chunk;
    this.#locateAt(this.#lastSeqno + 1, file, 0);
    const entries = await ChunkEntries.open(chunk, next, this.#lastSeqno, !yields);
    const decodes = yields || this.#secrets !== undefined;
    while (!entries.isAtEnd) {
      const { offset } = entries;
      this.#locateAt(this.#lastSeqno + 1, file, offset);
      const bytes = entries.peek() ?? (await entries.read());
      const decoded = decodes ? decodeEntry(this.#suite, this.#secrets, bytes) : undefined;
      if (decoded !== undefined) this.#stamps?.check(decoded);
      const entry = decoded ?? checkEntry(this.#suite, bytes);
      entries.handleEntry(entry);
      this.#follow(entry);
      if (this.#isWatched(entry))
        await this.#watcher?.handleEntry(entry.seqno, entry.publicMaps, decoded && timeOf(decoded.writeSet));
      if (yields && decoded !== undefined) yield { entry: decoded, file, offset };
    }
    entries.checkEnd();
  }

  finish(): LedgerVerified {
    const service = this.#lastSigned?.service;
    if (this.#expectedService !== undefined) {
      const key = service === undefined ? undefined : this.#checker.keyOf(service).id;
      if (key !== this.#expectedService)
        throw new LedgerError("other-service", "the last signature belongs to another service");
    }
    return {
      ok: true,
      entries: this.#lastSeqno - this.#firstSeqno + 1,
      firstSeqno: seqno(this.#firstSeqno),
      ...(this.#base === undefined ? {} : { base: { seqno: this.#base.seqno, file: this.#base.file } }),
      snapshots: this.#snapshots,
      signatures: this.#signatures,
      ...(this.#lastSigned === undefined ? {} : { lastSigned: this.#lastSigned.txId }),
      unsigned: this.#lastSeqno - (this.#lastSigned?.txId.seqno ?? 0),
      serviceIdentities: this.#trust.serviceIdentities,
      root: this.#tree.root(),
      ...(service === undefined ? {} : { serviceCertificate: service }),
      serviceCertificates: this.#trust.serviceCertificates,
      ...(this.#checkpoint === undefined ? {} : { checkpoint: this.#checkpoint }),
    };
  }

  #isWatched({ seqno: at, publicMaps }: FollowedEntry): boolean {
    const tables = this.#watcher?.tables;
    if (tables === undefined || publicMaps.length === 0 || at <= (this.#base?.seqno ?? 0)) return false;
    return publicMaps.some(({ name }) => tables.includes(name));
  }

  /** Changes the fields in place, because this runs for every entry. */
  #locateAt(at: number, file: string, offset: number): void {
    this.#at.seqno = at;
    this.#at.file = file;
    this.#at.offset = offset;
  }

  /** Checks that an entry fits those before it, in the order of docs/spec/ledger.md §8.1. */
  #follow(entry: FollowedEntry): void {
    const { view, signature, coseOnly, flags, isSignature, publicMaps, leaf } = entry;
    const signed = signature ?? coseOnly;
    if (entry.seqno !== this.#lastSeqno + 1) {
      throw new LedgerError("bad-seqno", `found entry ${entry.seqno} in the place of entry ${this.#lastSeqno + 1}`);
    }
    if (view < this.#lastView) throw new LedgerError("bad-view", `view ${view} is lower than ${this.#lastView}`);
    if (isSignature && (flags & FLAG_CHUNK_ENDS_BEFORE) !== 0) {
      throw new LedgerError(
        "bad-chunk-end",
        "only the first transaction of a recovered service can end the chunk before it",
      );
    }
    const isInSnapshot = this.#base !== undefined && entry.seqno <= this.#base.seqno;
    if (isInSnapshot) {
      if (signed !== undefined) this.#checker.checkSignedRoot(signed, entry, this.#tree);
    } else if (signed === undefined) this.#trust.apply(publicMaps);
    else {
      const service = this.#trust.serviceCertificate;
      if (coseOnly !== undefined) this.#checker.checkCoseOnly(coseOnly, entry, this.#tree, service);
      if (signature !== undefined)
        this.#checker.check(
          signature,
          entry,
          this.#tree,
          (node) => this.#trust.certificateOf(node),
          () => service,
        );
      this.#lastSigned = { txId: { view, seqno: entry.seqno }, service: this.#trust.serviceCertificate };
    }
    if (isSignature) this.#signatures++;
    this.#tree.append(leaf);
    if (entry.seqno === this.#base?.seqno && !equalBytes(this.#tree.root(), this.#base.root))
      throw new LedgerError("root-mismatch", `the entries up to ${entry.seqno} do not match ${this.#base.file}`);
    this.#audit.observe(entry);
    if (this.#tree.size - this.#tree.first > 2 * KEPT_LEAVES) this.#tree.flush(this.#tree.size - KEPT_LEAVES);
    this.#lastView = view;
    this.#lastSeqno = entry.seqno;
  }
}
