/**
 * Builds receipts from a ledger (docs/spec/ledger.md §9). A receipt needs only two entries: the
 * transaction's own and the first signature entry after it. The serialised tree in the signature
 * entry has every leaf since the previous signature.
 *
 * A receipt reveals the commit evidence, which tells everybody that the transaction is committed.
 * Nobody can take a receipt back. So a receipt is only built for a transaction that is known to be
 * committed: in a committed chunk file, or up to the seqno that the caller names.
 */
import { type CryptoSuite, signatureFromDer } from "@sealane/crypto";
import type { JsonReceipt, ProofStep } from "@sealane/verify/parts";
import { base64, equalBytes, formatTxId, fromUtf8, hex, type Seqno, type TxId, utf8 } from "@sealane/wire";
import { entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { encodeCoseSign1 } from "../cose/encode-cose.js";
import { type ServiceSigner, signCose } from "../cose/sign-cose.js";
import { SignatureChecker } from "../entry/check-signature.js";
import { type DecodedEntry, decodeEntry, refuseCoseOnly } from "../entry/decode-entry.js";
import { commitEvidence, type LedgerSecrets } from "../entry/ledger-secrets.js";
import { ENDORSED_CERTIFICATES_TABLE, NODES_INFO_TABLE, parseNodeRecord } from "../entry/service-tables.js";
import type { SignatureRecord } from "../entry/signature-record.js";
import { LedgerError } from "../errors.js";
import { MerkleTree } from "../tree/merkle-tree.js";

export interface ReceiptOptions {
  readonly suite: CryptoSuite;
  /** Needed to make the commit evidence. Signature entries and entries of type 0 have none. */
  readonly secrets?: LedgerSecrets;
  /**
   * The claims of the application in this transaction. The call fails unless their SHA-256 is the
   * claims digest.
   */
  readonly claims?: Uint8Array;
  /**
   * Certificates (PEM) that link an older service identity to the current one, if an older one
   * endorsed the signing node.
   */
  readonly serviceEndorsements?: readonly string[];
  /** Signs the COSE form if the signature entry has none. */
  readonly service?: ServiceSigner;
}

export interface SourceReceiptOptions extends ReceiptOptions {
  /**
   * The last seqno that the service is known to have committed. Default: the end of the last
   * committed chunk file.
   */
  readonly committed?: Seqno;
}

/** A receipt in all its forms. */
export interface BuiltReceipt {
  readonly transactionId: TxId;
  /** The signature transaction that covers this one. A signature transaction covers itself. */
  readonly signatureTxId: TxId;
  /** 32 bytes, like `root`. */
  readonly leaf: Uint8Array;
  readonly root: Uint8Array;
  /** `JSON.stringify` gives the same text as CCF. */
  readonly json: JsonReceipt;
  /**
   * The COSE form. It exists if the transaction has type 4, and if the signature entry has a COSE
   * signature or the options name a `service`.
   */
  readonly cose?: Uint8Array;
}

/**
 * Builds the receipt of one transaction. Reads the ledger from that entry to the next signature.
 * @throws {LedgerError} `not-found` (also if another view wrote that seqno), `not-committed`,
 * `not-signed`, `no-secret`, `claims-mismatch`.
 * @throws {LedgerError} `root-mismatch`, `bad-tree`, `bad-signature`, `bad-certificate`,
 * `unknown-node` or an entry code if the ledger is damaged there.
 * @example
 * const source = ledgerDirectory("data/ledger");
 * const { json } = await buildReceipt(source, parseTxId("2.17"), { suite, secrets });
 */
export async function buildReceipt(
  source: LedgerSource,
  txId: TxId,
  options: SourceReceiptOptions,
): Promise<BuiltReceipt> {
  const { suite, secrets } = options;
  const committed = options.committed ?? (await lastCommitted(source));
  let entry: DecodedEntry | undefined;
  for await (const { seqno, bytes } of entriesFrom(source, txId.seqno)) {
    if (entry === undefined && seqno > txId.seqno) {
      const what = `this ledger has no entry ${txId.seqno}, but later ones, so it cannot show ${formatTxId(txId)}`;
      throw new LedgerError("not-found", `${what}. Use a node, an archive or a backup that has that entry`);
    }
    // Only this one entry is decrypted, not those between it and the signature.
    const decoded = decodeEntry(suite, seqno === txId.seqno ? secrets : undefined, bytes.slice());
    if (decoded.seqno !== seqno)
      throw new LedgerError("bad-seqno", `found entry ${decoded.seqno} in the place of entry ${seqno}`);
    if (seqno === txId.seqno && decoded.view === txId.view) entry = decoded;
    if (entry === undefined) break;
    if (entry.seqno > committed) {
      throw new LedgerError("not-committed", `transaction ${formatTxId(txId)} is not known to be committed`);
    }
    if (decoded.isSignature) {
      const pem = decoded.signature?.cert ?? (await findCertificate(source, decoded, suite));
      return receiptOf(entry, decoded, { ...options, ...(pem === undefined ? {} : { nodeCertificate: pem }) });
    }
  }
  if (entry === undefined)
    throw new LedgerError("not-found", `there is no transaction ${formatTxId(txId)} in this ledger`);
  throw new LedgerError("not-signed", `no signature comes after transaction ${formatTxId(txId)} yet`);
}

/**
 * Builds the receipt of `entry`. The caller must know that the entry is committed.
 * @param entry - Decoded with the secrets, unless it needs none.
 * @param signatureEntry - The first signature entry after it. If `entry` is a signature, the same.
 * @param options.nodeCertificate - The certificate (PEM) of the signing node, if the signature
 * entry does not contain it.
 * @throws {LedgerError} `not-signed` if `signatureEntry` does not cover the entry. Otherwise the
 * errors of `buildReceipt`.
 */
export function receiptOf(
  entry: DecodedEntry,
  signatureEntry: DecodedEntry,
  options: ReceiptOptions & { readonly nodeCertificate?: string },
): BuiltReceipt {
  const { suite, nodeCertificate, serviceEndorsements = [], service } = options;
  const { signature } = signatureEntry;
  refuseCoseOnly(signatureEntry, "build a receipt from it");
  if (signature === undefined || entry.seqno > signatureEntry.seqno) {
    throw new LedgerError(
      "not-signed",
      `entry ${signatureEntry.seqno} is not a signature that covers entry ${entry.seqno}`,
    );
  }
  checkClaims(entry, options);
  const certificate = nodeCertificate ?? signature.cert;
  if (certificate === undefined)
    throw new LedgerError("unknown-node", `the ledger has no certificate of node ${signature.node}`);
  const tree = MerkleTree.deserialise(suite, signature.tree);
  checkSignature(suite, signature, certificate, tree);

  const isSelf = entry.seqno === signatureEntry.seqno;
  const path = isSelf ? [] : pathOf(tree, entry);
  const components = entry.isSignature ? undefined : componentsOf(entry, options);
  const { root, node, sig } = signature;
  const signatureTxId = { view: signatureEntry.view, seqno: signatureEntry.seqno };
  const claimsDigest = components?.claimsDigest;
  const cose =
    claimsDigest === undefined
      ? undefined
      : (signature.cose ?? (service && signCose(suite, service, signatureTxId, root)));
  return {
    transactionId: { view: entry.view, seqno: entry.seqno },
    signatureTxId,
    // The receipt of a signature transaction proves the root that it signed (docs/spec/ledger.md
    // §9.1).
    leaf: isSelf ? root : entry.leaf,
    root,
    json: {
      signature: base64(sig),
      proof: path.map((step) => ("left" in step ? { left: hex(step.left) } : { right: hex(step.right) })),
      node_id: node,
      cert: certificate,
      ...(components === undefined
        ? { leaf: hex(isSelf ? root : entry.leaf) }
        : { leaf_components: jsonComponents(components) }),
      ...(serviceEndorsements.length === 0 ? {} : { service_endorsements: serviceEndorsements }),
    },
    ...(components === undefined || claimsDigest === undefined || cose === undefined
      ? {}
      : { cose: encodeCoseSign1({ ...cose, proof: { ...components, claimsDigest, path } }) }),
  };
}

interface Components {
  readonly writeSetDigest: Uint8Array;
  readonly commitEvidence: string;
  readonly claimsDigest: Uint8Array | undefined;
}

/** Returns `undefined` if the leaf is the write set digest itself. */
function componentsOf(entry: DecodedEntry, { suite, secrets }: ReceiptOptions): Components | undefined {
  const { commitEvidenceDigest, writeSetDigest, claimsDigest } = entry;
  if (commitEvidenceDigest === undefined) return undefined;
  if (secrets === undefined) {
    throw new LedgerError("no-secret", "the ledger secrets are needed to make the commit evidence of this transaction");
  }
  return { writeSetDigest, commitEvidence: commitEvidence(suite, secrets, entry), claimsDigest };
}

function jsonComponents({
  writeSetDigest,
  commitEvidence,
  claimsDigest,
}: Components): NonNullable<JsonReceipt["leaf_components"]> {
  return {
    write_set_digest: hex(writeSetDigest),
    commit_evidence: commitEvidence,
    ...(claimsDigest === undefined ? {} : { claims_digest: hex(claimsDigest) }),
  };
}

function checkClaims({ claimsDigest, isSignature }: DecodedEntry, { suite, claims }: ReceiptOptions): void {
  if (claims === undefined) return;
  if (isSignature || claimsDigest === undefined || !equalBytes(suite.sha256(claims), claimsDigest)) {
    throw new LedgerError("claims-mismatch", "the transaction has other claims, or none");
  }
}

/** Checks the signature, so that nobody receives a receipt that does not verify. */
function checkSignature(suite: CryptoSuite, { root, sig, node }: SignatureRecord, pem: string, tree: MerkleTree): void {
  if (!equalBytes(tree.root(), root))
    throw new LedgerError("root-mismatch", "the serialised tree has another root than the signed one");
  const { key, id } = new SignatureChecker(suite).keyOf(pem);
  if (id !== node) throw new LedgerError("bad-node-id", `the certificate of node ${node} has another key`);
  let raw: Uint8Array | undefined;
  try {
    raw = signatureFromDer(sig, key.curve);
  } catch {
    raw = undefined; // it only throws for invalid bytes
  }
  if (raw === undefined || !suite.verify(key, tree.rootPreimage(), raw, "SHA-256")) {
    throw new LedgerError("bad-signature", `the signature of node ${node} does not verify`);
  }
}

function pathOf(tree: MerkleTree, { seqno, leaf }: DecodedEntry): ProofStep[] {
  // A valid tree has every leaf since the previous signature.
  if (seqno < tree.first || seqno >= tree.size) {
    throw new LedgerError("bad-tree", `the serialised tree does not have leaf ${seqno}`);
  }
  if (!equalBytes(tree.leaf(seqno), leaf))
    throw new LedgerError("root-mismatch", `the signed tree has another leaf ${seqno}`);
  return tree.path(seqno);
}

/** A chunk file is renamed to `.committed` once all its entries are committed. */
async function lastCommitted(source: LedgerSource): Promise<number> {
  const last = orderChunks(await source.files()).findLast(({ committed }) => committed);
  return last?.last ?? 0;
}

/**
 * Finds the certificate that the signing node had when it signed. Older signature entries do not
 * contain it.
 */
async function findCertificate(
  source: LedgerSource,
  { seqno: end, signature }: DecodedEntry,
  suite: CryptoSuite,
): Promise<string | undefined> {
  const node = utf8(signature?.node ?? "");
  let endorsed: string | undefined;
  let recorded: string | undefined;
  for await (const { seqno, bytes } of entriesFrom(source, 1)) {
    if (seqno >= end) break;
    for (const { name, writes } of decodeEntry(suite, undefined, bytes).publicMaps) {
      const [, value] = writes.find(([key]) => equalBytes(key, node)) ?? [];
      if (value === undefined) continue;
      if (name === ENDORSED_CERTIFICATES_TABLE) endorsed = fromUtf8(value);
      // CCF 1.x stored certificates here
      if (name === NODES_INFO_TABLE) recorded = parseNodeRecord(value).cert;
    }
  }
  return endorsed ?? recorded;
}
