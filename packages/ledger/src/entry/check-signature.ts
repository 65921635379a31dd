/**
 * Checks a signature entry in both of its forms (docs/spec/ledger.md §7 and §8). Replication and
 * the offline verifier share this code.
 */
import {
  CertificateError,
  CryptoError,
  type CryptoSuite,
  EndorsementCache,
  type PublicKey,
  parseCertificate,
  pemDecode,
  signatureFromDer,
  spkiHash,
} from "@sealane/crypto";
import { COSE_ALGORITHMS, type CoseSign1, coseSignedBytes } from "@sealane/verify/parts";
import { equalBytes, type NodeId, type TxId } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { MerkleTree } from "../tree/merkle-tree.js";
import type { CoseOnlyRecord, SignatureRecord, SignedRoot } from "./signature-record.js";

/** Finds a node's certificate (PEM) in the ledger's tables. `undefined` if the node is unknown. */
export type CertificateLookup = (node: NodeId) => string | undefined;

/**
 * Finds the certificate (PEM) of the current service identity. `undefined` if there is none yet.
 */
export type ServiceLookup = () => string | undefined;

/**
 * How many parsed certificates are kept. A service has fewer, even after some renewals. Above that,
 * the oldest is dropped.
 */
const KEYS_MAX = 64;

export class SignatureChecker {
  readonly #suite: CryptoSuite;
  readonly #keys = new Map<string, { readonly key: PublicKey; readonly id: string; readonly der: Uint8Array }>();
  /** Remembers which endorsements were verified. */
  readonly endorsements = new EndorsementCache();

  constructor(suite: CryptoSuite) {
    this.#suite = suite;
  }

  /**
   * Checks the signature in the transaction `at`.
   * @param tree - Exactly the leaves before that transaction. Not changed.
   * @param certificateOf - Node certificates as they were before that transaction.
   * @param serviceCertificate - The service identity before that transaction. Only called if the
   * entry has a COSE signature.
   * @throws {LedgerError} `bad-seqno`, `bad-view`, `root-mismatch`, `bad-tree`, `unknown-node`,
   * `bad-certificate`, `bad-node-id`, `bad-signature`. For the COSE signature also `no-service`,
   * `bad-kid`, `bad-cose-signature`.
   */
  check(
    record: SignatureRecord,
    at: TxId,
    tree: MerkleTree,
    certificateOf: CertificateLookup,
    serviceCertificate: ServiceLookup,
  ): void {
    const root = this.checkRoot(record, at, tree);
    const certificate = certificateOf(record.node);
    if (certificate === undefined)
      throw new LedgerError("unknown-node", `the ledger has no certificate of node ${record.node}`);
    const { key, id } = this.keyOf(certificate);
    if (id !== record.node)
      throw new LedgerError("bad-node-id", `the certificate of node ${record.node} has another key`);
    if (record.cert !== undefined && this.keyOf(record.cert).id !== id) {
      throw new LedgerError("bad-certificate", "the certificate in the signature has another key than the node");
    }
    // The root is SHA-256 of these 64 bytes. So ECDSA-SHA256 over them equals ECDSA with the root
    // as digest, which no common interface offers (docs/spec/ledger.md §7.2).
    if (!this.#suite.verify(key, tree.rootPreimage(), this.#rawSignature(record.sig, key), "SHA-256")) {
      throw new LedgerError("bad-signature", `the signature at ${at.seqno} does not verify`);
    }
    if (record.cose !== undefined) this.#checkCose(record.cose, at, root, serviceCertificate());
  }

  /**
   * Like `check`, for an entry that only the service has signed (docs/spec/ledger.md §7.4).
   * @throws {LedgerError} the errors of `checkRoot`, `no-service`, `bad-kid`, `bad-cose-signature`.
   */
  checkCoseOnly(record: CoseOnlyRecord, at: TxId, tree: MerkleTree, service: string | undefined): void {
    this.#checkCose(record.cose, at, this.checkSignedRoot(record, at, tree), service);
  }

  /**
   * Checks that the signature belongs to the transaction `at` and signs this tree. Does not check
   * who made it.
   * @returns The root.
   * @throws {LedgerError} `bad-seqno`, `bad-view`, `root-mismatch`, `bad-tree`.
   */
  checkRoot(record: SignatureRecord, at: TxId, tree: MerkleTree): Uint8Array {
    return this.checkSignedRoot(record, at, tree);
  }

  /** Like `checkRoot`, for a signature of either form. */
  checkSignedRoot(record: SignedRoot, at: TxId, tree: MerkleTree): Uint8Array {
    if (record.seqno !== at.seqno)
      throw new LedgerError("bad-seqno", `the signature names seqno ${record.seqno}, not ${at.seqno}`);
    if (record.view !== at.view)
      throw new LedgerError("bad-view", `the signature names view ${record.view}, not ${at.view}`);
    if (tree.size !== at.seqno || tree.size < 2)
      throw new LedgerError("bad-seqno", "the first transaction of a service cannot be a signature");
    const root = tree.root();
    if (!equalBytes(root, record.root))
      throw new LedgerError("root-mismatch", `the signature at ${at.seqno} signs another Merkle root`);
    this.#checkTree(record.tree, root, tree);
    return root;
  }

  #checkCose(cose: CoseSign1, at: TxId, root: Uint8Array, service: string | undefined): void {
    const { header, signature } = cose;
    if (header.txId.seqno !== at.seqno)
      throw new LedgerError("bad-seqno", `the COSE signature names seqno ${header.txId.seqno}, not ${at.seqno}`);
    if (header.txId.view !== at.view)
      throw new LedgerError("bad-view", `the COSE signature names view ${header.txId.view}, not ${at.view}`);
    if (service === undefined)
      throw new LedgerError("no-service", `the ledger has no service certificate before entry ${at.seqno}`);
    const { key, id } = this.keyOf(service);
    if (header.keyId !== id || header.algorithm !== COSE_ALGORITHMS[key.curve])
      throw new LedgerError("bad-kid", `the COSE signature at ${at.seqno} names another key than that of the service`);
    if (!this.#suite.verify(key, coseSignedBytes(cose, root), signature))
      throw new LedgerError("bad-cose-signature", `the COSE signature at ${at.seqno} does not verify`);
  }

  /**
   * Reads the key and the node id from a certificate.
   * @throws {LedgerError} `bad-certificate`.
   */
  keyOf(pem: string): { readonly key: PublicKey; readonly id: string; readonly der: Uint8Array } {
    const known = this.#keys.get(pem);
    if (known !== undefined) return known;
    try {
      // Some older CCF releases stored the text with its final NUL byte.
      const der = pemDecode("CERTIFICATE", pem.endsWith("\0") ? pem.slice(0, -1) : pem);
      const key = parseCertificate(this.#suite, der).publicKey;
      const parsed = { key, id: spkiHash(this.#suite, key.spki), der };
      const oldest = this.#keys.keys().next();
      if (this.#keys.size >= KEYS_MAX && !oldest.done) this.#keys.delete(oldest.value);
      this.#keys.set(pem, parsed);
      return parsed;
    } catch (cause) {
      if (!(cause instanceof CryptoError || cause instanceof CertificateError)) throw cause;
      throw new LedgerError("bad-certificate", "a certificate cannot be read", { cause });
    }
  }

  /**
   * Checks that the serialised tree has exactly the leaves of `tree` (docs/spec/ledger.md §6.4).
   */
  #checkTree(serialised: Uint8Array, root: Uint8Array, tree: MerkleTree): void {
    const firstLeaf =
      serialised.length < 16
        ? -1
        : Number(new DataView(serialised.buffer, serialised.byteOffset + 8, 8).getBigUint64(0));
    // If we still hold these leaves, comparing them needs no hashing. Otherwise the root is
    // computed from the other tree.
    if (firstLeaf >= tree.first && firstLeaf < tree.size) {
      if (!equalBytes(tree.serialise(firstLeaf), serialised))
        throw new LedgerError("bad-tree", "the serialised tree has other leaves than ours");
      return;
    }
    const other = MerkleTree.deserialise(this.#suite, serialised);
    if (other.size !== tree.size || !equalBytes(other.root(), root)) {
      throw new LedgerError("bad-tree", "the serialised tree has another root than the signed one");
    }
  }

  #rawSignature(der: Uint8Array, { curve }: PublicKey): Uint8Array {
    try {
      return signatureFromDer(der, curve);
    } catch (cause) {
      if (!(cause instanceof CryptoError)) throw cause;
      throw new LedgerError("bad-signature", "the signature is not a DER ECDSA signature", { cause });
    }
  }
}
