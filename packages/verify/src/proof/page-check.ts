/**
 * What proofs and exports have in common (docs/spec/proofs.md §5): signed pages of transactions,
 * which all lie in the tree of one root.
 *
 * A page has two kinds of statement. What the ledger committed to follows from the root alone, so
 * an operator cannot change it once somebody else has that root. All else is the word of the key
 * that signed the page.
 */
import { concatBytes, equalBytes, formatTxId, fromUtf8, hex, type TxId, utf8, WireError } from "@sealane/wire";
import { type LateHash, lateLedgerJoin } from "../merkle/hash-rules.js";
import { DIGEST_BYTES, Frontier } from "../merkle/tree.js";
import { readKey } from "../receipt/certificates.js";
import { consistencyIn, type Trust, trustedKey, verifyConsistencyReceipt } from "../receipt/consistency-receipt.js";
import { ReceiptError } from "../receipt/errors.js";
import { leafOf } from "../receipt/fold.js";
import { decideStanding, type KeyHistory, knownKeys, type Standing } from "../standing.js";
import {
  type HiddenContent,
  type OpenedChange,
  type OpenedStamp,
  type OpenedTransaction,
  type Page,
  signedBytes,
} from "./document.js";
import { falseProof, malformed } from "./errors.js";
import { changeBytes, headBytes, hiddenBytes, mapBytes } from "./preimages.js";

const NO_CLAIMS = new Uint8Array(DIGEST_BYTES);

/** For a proof of a former key, `consistency` is the consistency receipt of its `rootTxId`. */
export interface ProofOptions extends Trust, KeyHistory {}

/**
 * Who vouches that no change is missing:
 * - `ledger`: links in the ledger. They were fixed when the changes were written.
 * - `service`: the current key of the service, when it made the proof.
 * - `former-key`: a key that the service has given up. Somebody else may have it.
 * - `none`: a key that you do not know.
 */
export type Basis = "ledger" | "service" | "former-key" | "none";

export interface ProvenChange {
  readonly txId: TxId;
  /** When the primary wrote it, in ms since 1970. */
  readonly time: number;
  /** Undefined if the application knew no caller, or the service made the change itself. */
  readonly caller: string | undefined;
  readonly map: string;
  readonly key: Uint8Array;
  /** Undefined if the change removed the key. */
  readonly value: Uint8Array | undefined;
}

/** The root on which a proof rests, and who signed it. */
export interface Anchor {
  /** With `former`, **a thief of that key could have made the proof.** */
  readonly standing: Standing;
  /** The hex SHA-256 of the key that signed the proof. */
  readonly serviceId: string;
  readonly root: Uint8Array;
  /** The signature transaction that has this root. */
  readonly rootTxId: TxId;
  /** A consistency receipt for that root, in base64. */
  readonly receipt: string;
  /** When the proof was made, in ms since 1970. */
  readonly issuedAt: number;
  /** The newest committed transaction at that moment. */
  readonly last: TxId;
}

export class PageCheck {
  readonly #options: ProofOptions;
  readonly #ledger: Frontier<LateHash>;
  #service: Uint8Array | undefined;
  #previous: { readonly txId: TxId; readonly leaf: Uint8Array } | undefined;

  constructor(options: ProofOptions) {
    this.#options = options;
    this.#ledger = new Frontier(lateLedgerJoin(options.crypto));
  }

  /**
   * Checks the signature of a page, and puts its transactions into the tree. Only `end` shows that
   * they belong there.
   */
  async add(page: Page): Promise<void> {
    const { crypto, consistency, identities, ledger } = this.#options;
    const { service, signature } = page;
    const key = readKey(service);
    if (key === undefined || signature?.length !== 2 * key.fieldBytes) throw malformed("it has no valid signature");
    if (!(await crypto.verify(key, key.hash, signedBytes(page), signature)))
      throw new ReceiptError("bad-signature", "the proof was changed after the service signed it");
    if (this.#service === undefined) {
      const isTrusted = (await trustedKey(this.#options, hex(await crypto.sha256(service)))) !== undefined;
      if (!isTrusted && (consistency ?? identities ?? ledger) === undefined) throw otherService();
    } else if (!equalBytes(this.#service, service)) throw falseProof("different keys signed its pages");
    this.#service = service;

    for (const transaction of page.transactions) {
      const { txId, hashes } = transaction;
      const leaf = await this.#leafOf(transaction, utf8(page.map));
      // A long transaction continues on the next page.
      if (this.#previous?.txId.seqno === txId.seqno && hashes.length === 0) {
        if (!equalBytes(this.#previous.leaf, leaf)) throw falseProof(`it has ${formatTxId(txId)} in two forms`);
        continue;
      }
      if (!this.#ledger.skipTo(txId.seqno, hashes)) throw misplaced();
      this.#ledger.push(leaf);
      this.#previous = { txId, leaf };
    }
  }

  /**
   * @param page - The last one.
   * @returns The root, and what the word of the key that signed the pages is worth.
   */
  async end({ root: given, service, issuedAt, last }: Page): Promise<{ anchor: Anchor; word: Basis }> {
    const { crypto } = this.#options;
    if (given === undefined || consistencyIn(given.receipt) === undefined) throw malformed("it has no signed root");
    const { receipt, hashes } = given;
    const signed = await verifyConsistencyReceipt(receipt, { crypto, serviceCertificate: service });
    const { root, txId: rootTxId, serviceId } = signed;
    if (!equalBytes(await rootAt(this.#ledger, rootTxId.seqno, hashes), root))
      throw falseProof("its changes are not those of the signed ledger");
    if (last.seqno < rootTxId.seqno) throw falseProof("its root is newer than the last commit");

    const keys = await knownKeys(root, this.#options);
    const standing = decideStanding([serviceId], rootTxId, keys)?.standing;
    if (standing === undefined) throw otherService();
    const anchor = { standing, serviceId, root, rootTxId, receipt, issuedAt, last };
    if (standing === "current") return { anchor, word: "service" };
    return { anchor, word: keys.formerIds === undefined ? "none" : "former-key" };
  }

  async #leafOf(transaction: OpenedTransaction, map: Uint8Array): Promise<Uint8Array> {
    const { txId, writeSetDigest, claimsDigest = NO_CLAIMS, nonce, stamp } = transaction;
    const digits = stamp === undefined ? nonce : await this.#commitmentOf(stamp, map);
    if (digits === undefined || (stamp && nonce)) throw malformed("a transaction needs a stamp or a nonce");
    const commitEvidence = `ce:${formatTxId(txId)}:${hex(digits)}`;
    return leafOf(this.#options.crypto, { writeSetDigest, commitEvidence, claimsDigest });
  }

  async #commitmentOf({ time, caller, maps, previous, changes }: OpenedStamp, map: Uint8Array): Promise<Uint8Array> {
    const leaves: Uint8Array[] = [];
    for (const { key, value, previous: link } of changes.shown)
      leaves.push(await this.#hash(changeBytes(link, await this.#digestOf(value), key)));
    const mapLeaf = await this.#hash(mapBytes(previous, changes.count, await this.#rootOf(changes, leaves), map));
    const callerDigest = await this.#digestOf(caller);
    const mapsRoot = await this.#rootOf(maps, [mapLeaf]);
    return this.#hash(headBytes(time, maps.count, callerDigest, mapsRoot));
  }

  #rootOf({ count, first, before, after }: OpenedStamp["maps"], leaves: Uint8Array[]): LateHash {
    const tree = new Frontier(lateLedgerJoin(this.#options.crypto));
    if (!tree.skipTo(first, before)) throw misplaced();
    for (const leaf of leaves) tree.push(leaf);
    return rootAt(tree, count, after);
  }

  #digestOf({ salt, is, digest }: HiddenContent): LateHash {
    if (salt !== undefined && digest === undefined) return this.#hash(hiddenBytes(salt, is));
    if (salt === undefined && is === undefined && digest !== undefined) return digest;
    throw malformed("a value needs a salt or a digest");
  }

  /** Copies the bytes, because another verification may overwrite them before they are hashed. */
  #hash(shared: Uint8Array): LateHash {
    return this.#options.crypto.sha256(concatBytes(shared));
  }
}

/** @throws {ReceiptError} `false-proof` if the page hides the value or the caller. */
export function provenChange(map: string, txId: TxId, stamp: OpenedStamp, { key, value }: OpenedChange): ProvenChange {
  const { time, caller } = stamp;
  if (value.salt === undefined || caller.salt === undefined) throw falseProof("it hides a value or a caller");
  try {
    return { txId, time, caller: caller.is && fromUtf8(caller.is), map, key, value: value.is };
  } catch (error) {
    throw error instanceof WireError ? malformed("a caller is not text") : error;
  }
}

/** Completes a tree to `size` leaves with these hashes. */
function rootAt(tree: Frontier<LateHash>, size: number, hashes: readonly Uint8Array[]): LateHash {
  if (!tree.skipTo(size, hashes)) throw misplaced();
  const root = tree.root();
  if (root === undefined) throw falseProof("it has an empty tree");
  return root;
}

function misplaced(): ReceiptError {
  return falseProof("its hashes do not fit their places");
}

function otherService(): ReceiptError {
  return new ReceiptError("other-service", "another service than the given one signed this proof");
}
