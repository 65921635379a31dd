/**
 * The ledger of a running node: the entries in memory, the Merkle tree over them, and the rules for
 * appending. This file does no I/O. The node passes the encoded entries to its storage and to the
 * backups, without a copy.
 *
 * A primary calls `append` and `appendSignature`. A backup calls `appendReplicated`, and so does a
 * node that reads its own files after a restart. All of them end in `#take`, so all nodes build the
 * same tree and end their chunks at the same entries.
 */
import { type CryptoSuite, type KeyPair, signatureToDer } from "@sealane/crypto";
import { type NodeId, type Seqno, seqno, type View, type WriteSet } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { type ServiceSigner, signCose } from "../cose/sign-cose.js";
import { type CertificateLookup, type ServiceLookup, SignatureChecker } from "../entry/check-signature.js";
import { type DecodedEntry, refuseCoseOnly } from "../entry/decode-entry.js";
import { type EntryDigests, type EntryInput, planEntry, writeEntry } from "../entry/encode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import type { Sealing } from "../entry/sealing.js";
import { signatureWriteSet, touchesSignatureTables } from "../entry/signature-record.js";
import { assert, LedgerError } from "../errors.js";
import { CHUNK_BYTES_DEFAULT, FLAG_CHUNK_ENDS_AFTER } from "../limits.js";
import { baseTree, type LedgerBase } from "../snapshot/snapshot-base.js";
import { ViewStarts } from "../snapshot/view-starts.js";
import { MerkleTree } from "../tree/merkle-tree.js";
import { ChunkPolicy, type CommittedBytes } from "./chunk-policy.js";
import { Slabs } from "./slabs.js";

/** Memory for committed entries, so that backups that lag a little need no file access. */
const RETAIN_BYTES_DEFAULT = 8 * 1024 * 1024;

export interface LedgerOptions {
  readonly suite: CryptoSuite;
  readonly secrets: LedgerSecrets;
  /**
   * Returns the endorsed certificate (PEM) that a node has after the last entry. Without it,
   * signature entries of other nodes are refused.
   */
  readonly nodeCertificate?: CertificateLookup;
  /**
   * Returns the service certificate (PEM) that is valid after the last entry. Without it, entries
   * with a COSE signature are refused.
   */
  readonly serviceCertificate?: ServiceLookup;
  /**
   * As primary, this node ends a chunk at the first signature after this many bytes. 1 to 2³² − 1,
   * default 5 MiB.
   */
  readonly chunkBytes?: number;
  /** Memory for committed entries, in bytes. Default 8 MiB. `Infinity` keeps all entries. */
  readonly retainBytes?: number;
  /** The snapshot to continue from. Default: the ledger starts empty. */
  readonly base?: LedgerBase;
}

const KNOWN: Known<LedgerOptions> = {
  ...{ suite: ANY, secrets: ANY, nodeCertificate: ANY, serviceCertificate: ANY },
  ...{ chunkBytes: ANY, retainBytes: ANY, base: ANY },
};

/** One entry in the ledger. */
export interface LedgerEntry {
  readonly seqno: Seqno;
  readonly view: View;
  readonly flags: number;
  /** Shares the memory of the ledger. Do not write into it. */
  readonly bytes: Uint8Array;
  /** SHA-256 of the entry, 32 bytes. */
  readonly digest: Uint8Array;
  /** The leaf in the Merkle tree, 32 bytes. */
  readonly leaf: Uint8Array;
  readonly isSignature: boolean;
  /** @deprecated Use `isSignature`. */
  readonly committable?: boolean;
}

/** A signature entry that this node has made. */
export interface SignatureEntry extends LedgerEntry {
  /** The maps it writes. The state of a node contains the tables of signatures too. */
  readonly writeSet: WriteSet;
}

/**
 * Appends entries, and keeps the Merkle tree over them. To continue a ledger on disk, pass each of
 * `openLedger(directory).entries` through `decodeEntry` to `appendReplicated`.
 *
 * The nonce of an entry follows from its text. So none repeats, even if your program's files are
 * put back to an older copy (docs/spec/ledger.md §4.1). After a rollback, new entries need a higher
 * view.
 * @example
 * const ledger = new Ledger({ suite, secrets, nodeCertificate: (id) => certificates.get(id) });
 * ledger.append({ view: view(2), writeSet });
 * const signature = ledger.appendSignature({ view: view(2), nodeId, keyPair, certificatePem });
 */
export class Ledger {
  readonly #suite: CryptoSuite;
  readonly #secrets: LedgerSecrets;
  readonly #nodeCertificate: CertificateLookup;
  readonly #serviceCertificate: ServiceLookup;
  readonly #retainBytes: number;
  readonly #checker: SignatureChecker;
  readonly #slabs: Slabs;
  readonly #chunks: ChunkPolicy;
  // Invariant: tree.size = lastSeqno + 1, and tree.first <= #committedSeqno.
  readonly #tree: MerkleTree;
  #committedSeqno: number;
  readonly #views: ViewStarts;
  /**
   * A new entry needs at least this view. It is higher than all views of entries that were rolled
   * back, because a nonce (view and seqno) must never be used twice.
   */
  #viewMin = 0;

  /**
   * Creates an empty ledger, or one that continues from a snapshot.
   * @throws {RangeError} when `chunkBytes` or `retainBytes` is out of range.
   * @throws {LedgerError} `bad-tree` when `base` is invalid.
   */
  constructor(options: LedgerOptions) {
    checkOptions("Ledger", options, KNOWN);
    const { suite, secrets, nodeCertificate, serviceCertificate, chunkBytes, base } = options;
    const { retainBytes = RETAIN_BYTES_DEFAULT } = options;
    if (!(retainBytes >= 0)) throw new RangeError(`retainBytes must not be negative: ${retainBytes}`);
    this.#suite = suite;
    this.#secrets = secrets;
    this.#nodeCertificate = nodeCertificate ?? (() => undefined);
    this.#serviceCertificate = serviceCertificate ?? (() => undefined);
    this.#retainBytes = retainBytes;
    this.#checker = new SignatureChecker(suite);
    // Only committed entries are in snapshots.
    this.#committedSeqno = base?.seqno ?? 0;
    this.#slabs = new Slabs(this.#committedSeqno);
    this.#chunks = new ChunkPolicy(chunkBytes ?? CHUNK_BYTES_DEFAULT, this.#committedSeqno, base?.bytes);
    this.#tree = base === undefined ? new MerkleTree(suite) : baseTree(suite, base);
    this.#tree.flush(this.#committedSeqno);
    this.#views = ViewStarts.of(base?.viewHistory ?? []);
  }

  /** 0 before the first entry. */
  get lastSeqno(): Seqno {
    return seqno(this.#slabs.lastSeqno);
  }

  /** The view of the last entry; 0 before the first. */
  get lastView(): View {
    return this.#views.last;
  }

  /** The first entry that `range` can return. */
  get firstSeqno(): Seqno {
    return seqno(this.#slabs.firstSeqno);
  }

  /** The last seqno given to `compact`, or that of the snapshot at the start. */
  get committedSeqno(): Seqno {
    return seqno(this.#committedSeqno);
  }

  /**
   * The size of all entries since this object began. It began at different entries on different
   * nodes, so compare only how much it has grown since an entry.
   */
  get totalBytes(): number {
    return this.#chunks.totalBytes;
  }

  /** @internal With this in its `base`, another ledger ends its chunks as this one would. */
  get committedBytes(): CommittedBytes {
    return this.#chunks.committedBytes;
  }

  /** Returns the Merkle root over all entries, 32 bytes. The next signature would sign it. */
  root(): Uint8Array {
    return this.#tree.root();
  }

  /**
   * Returns the Merkle leaf of an entry that is not older than `committedSeqno`, 32 bytes. A
   * snapshot at that seqno contains it.
   * @throws {RangeError} for an older or missing entry.
   */
  leaf(at: Seqno): Uint8Array {
    return this.#tree.leaf(at);
  }

  /**
   * Returns the first seqno of each view, from view 1 on, up to entry `to`. Snapshots contain this
   * list.
   * @throws {LedgerError} `too-large` when there are more than a million views.
   */
  viewHistory(to: Seqno): number[] {
    return this.#views.starts(to);
  }

  /**
   * Encodes, encrypts and appends the next entry.
   * @param input.view - At least the view of the last entry, and higher than the views of entries
   * that were rolled back.
   * @param input.flags - Only `FLAG_CHUNK_ENDS_BEFORE`. The ledger sets the other flag itself.
   * @throws {LedgerError} `bad-map` (also for signature tables), `too-large`, `no-secret`. Nothing
   * changed.
   * @throws {RangeError} when a number is out of range. Nothing changed.
   */
  append({ view, writeSet, flags = 0, claimsDigest, commitment, sealing }: Omit<EntryInput, "seqno">): LedgerEntry {
    if (touchesSignatureTables(writeSet))
      throw new LedgerError("bad-map", "only the ledger itself writes the signature tables");
    if ((flags & FLAG_CHUNK_ENDS_AFTER) !== 0) throw new RangeError("only a signature entry can end a chunk");
    return this.#write({ view, seqno: this.#nextSeqno(), writeSet, flags, claimsDigest, commitment, sealing }, false);
  }

  /**
   * Signs the root over all entries and appends the signature entry.
   * @param input.keyPair - The node's identity key.
   * @param input.certificatePem - The node's certificate, endorsed by the service.
   * @param input.endsChunk - Ends the chunk here, whatever its size. Use it before a snapshot, so
   * that the older chunks can be archived.
   * @param input.service - Adds the COSE form, as CCF does. Without it, `receiptOf` can make that
   * form when somebody asks for it.
   * @throws {RangeError} when the ledger is empty or `issuedAt` is not a whole number.
   * @throws {LedgerError} `no-secret`, `too-large`. Nothing changed.
   */
  appendSignature(input: {
    readonly view: View;
    readonly nodeId: NodeId;
    readonly keyPair: KeyPair;
    readonly certificatePem: string;
    readonly endsChunk?: boolean;
    readonly service?: ServiceSigner;
    /** 1 is CCF's sealing, as in `append`. */
    readonly sealing?: Sealing;
    /** @internal Names `committedSeqno`, by which a scan tells a hole from a torn write. */
    readonly namesCommit?: boolean;
  }): SignatureEntry {
    const preimage = this.#tree.rootPreimage();
    const sig = signatureToDer(this.#suite.sign(input.keyPair.privateKey, preimage, "SHA-256"));
    const next = this.#nextSeqno();
    const root = this.#tree.root();
    const txId = { view: input.view, seqno: next };
    // The entry is hashed with its flags, so they must be known before it is written.
    const flags = input.endsChunk === true || this.#chunks.shouldEndChunk() ? FLAG_CHUNK_ENDS_AFTER : 0;
    const committed = this.committedSeqno;
    const writeSet = signatureWriteSet({
      node: input.nodeId,
      view: input.view,
      seqno: next,
      root,
      sig,
      cert: input.certificatePem,
      tree: this.#tree.serialise(),
      flags,
      committed: input.namesCommit ? { view: this.#views.viewAt(committed), seqno: committed } : undefined,
      ...(input.service === undefined ? {} : { cose: signCose(this.#suite, input.service, txId, root) }),
    });
    const entry = { view: input.view, seqno: next, writeSet, flags, sealing: input.sealing ?? 2 };
    return Object.assign(this.#write(entry, true), { writeSet });
  }

  /**
   * Appends an entry that another node wrote or that was read from our own files. Checks a
   * signature entry against our tree before anything changes.
   * @param decoded - Decoded with the ledger secrets. The ledger copies its bytes.
   * @throws {LedgerError} a `ChainErrorCode`, or `malformed-signature` for an entry that is signed
   * in COSE form alone. Nothing changed.
   * @throws {TypeError} when the entry was decoded without secrets.
   */
  appendReplicated(decoded: DecodedEntry): LedgerEntry {
    const { bytes, writeSetDigest, leaf, signature, flags, isSignature } = decoded;
    if (decoded.privateMaps === undefined) throw new TypeError("decode a replicated entry with the ledger secrets");
    refuseCoseOnly(decoded, "continue its ledger");
    if (decoded.seqno !== this.#nextSeqno()) {
      throw new LedgerError("bad-seqno", `entry ${decoded.seqno} does not follow ${this.lastSeqno}`);
    }
    if (decoded.view < this.lastView)
      throw new LedgerError("bad-view", `view ${decoded.view} is lower than ${this.lastView}`);
    if (signature !== undefined) {
      this.#checker.check(signature, decoded, this.#tree, this.#nodeCertificate, this.#serviceCertificate);
    }
    const kept = this.#slabs.reserve(bytes.length);
    kept.set(bytes);
    return this.#take(kept, decoded.view, flags, { writeSetDigest, leaf }, isSignature);
  }

  /**
   * Returns the entries from `from` to `to`, inclusive, in as few pieces as possible.
   * @returns Memory that never changes. The list is empty if `to` = `from` − 1. `undefined` if some
   * entries are not in memory.
   */
  range(from: Seqno, to: Seqno): Uint8Array[] | undefined {
    return this.#slabs.range(from, to);
  }

  /**
   * Returns the write set digests of these entries, concatenated, for `entriesDigest`. `undefined`
   * if some entries are not in memory.
   */
  digests(from: Seqno, to: Seqno): Uint8Array | undefined {
    return this.#slabs.digests(from, to);
  }

  /** The view of an entry, if the entry is in memory. */
  viewAt(at: Seqno): View | undefined {
    return at < this.firstSeqno || at > this.lastSeqno ? undefined : this.#views.viewAt(at);
  }

  /**
   * Removes the entries after `to`.
   * @throws {RangeError} if `to` is below the committed seqno or above the last one.
   */
  rollback(to: Seqno): void {
    if (!Number.isSafeInteger(to) || to < this.#committedSeqno || to > this.lastSeqno) {
      throw new RangeError(
        `cannot roll back to ${to}: the committed seqno is ${this.#committedSeqno}, the last one ${this.lastSeqno}`,
      );
    }
    if (to === this.lastSeqno) return;
    // Views never decrease, so the last entry has the highest view.
    this.#viewMin = Math.max(this.#viewMin, this.lastView + 1);
    this.#views.rollback(to);
    this.#slabs.rollback(to);
    this.#tree.rollback(to + 1);
    this.#chunks.rollback(to);
  }

  /**
   * Tells the ledger that entries up to `committed` will never be rolled back. It can then free
   * memory.
   * @throws {RangeError} above the last seqno. A lower value than before changes nothing.
   */
  compact(committed: Seqno): void {
    if (!Number.isSafeInteger(committed) || committed > this.lastSeqno) {
      throw new RangeError(`cannot compact to ${committed}: the last seqno is ${this.lastSeqno}`);
    }
    if (committed <= this.#committedSeqno) return;
    this.#committedSeqno = committed;
    this.#tree.flush(committed); // the next tree to serialise starts with this leaf
    this.#chunks.compact(committed);
    this.#slabs.release(committed - 1, this.#retainBytes);
  }

  #nextSeqno(): Seqno {
    return seqno(this.lastSeqno + 1);
  }

  #write(input: EntryInput, isSignature: boolean): LedgerEntry {
    const viewMin = Math.max(this.lastView, this.#viewMin);
    if (input.view < viewMin)
      throw new RangeError(`view ${input.view} is lower than ${viewMin}, so its nonce may have been used before`);
    const plan = planEntry(input);
    const bytes = this.#slabs.reserve(plan.bytes);
    const digests = writeEntry(this.#suite, this.#secrets, plan, bytes);
    return this.#take(bytes, input.view, input.flags ?? 0, digests, isSignature);
  }

  /** Appends the entry that was written into reserved memory. This cannot fail. */
  #take(
    bytes: Uint8Array,
    view: View,
    flags: number,
    { writeSetDigest: digest, leaf }: EntryDigests,
    isSignature: boolean,
  ): LedgerEntry {
    this.#slabs.push(bytes.length, digest);
    this.#tree.append(leaf);
    const seqno = this.lastSeqno;
    this.#views.append(seqno, view);
    this.#chunks.append(seqno, bytes.length, flags);
    assert(this.#tree.size === seqno + 1, "the tree has one leaf per entry, and leaf 0");
    return { seqno, view, flags, bytes, digest, leaf, isSignature, committable: isSignature };
  }
}
