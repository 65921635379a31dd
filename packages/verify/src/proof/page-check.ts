/**
 * What proofs and exports have in common (docs/spec/proofs.md §5): signed pages of transactions,
 * which all lie in the tree of one root.
 *
 * A page has two kinds of statement. What the ledger committed to follows from the root alone, so
 * an operator cannot change it once somebody else has that root. All else is the word of the key
 * that signed the page.
 */

import { equalBytes, fromUtf8, hex, readCodecRecord, type TxId, utf8, WireError } from "@sealane/wire";
import { readKey } from "../receipt/certificates.js";
import { checkReceipt } from "../receipt/confirm-receipt.js";
import { consistencyIn, type Trust, trustedKey, verifyConsistencyReceipt } from "../receipt/consistency-receipt.js";
import { ReceiptError } from "../receipt/errors.js";
import { decideStanding, type KeyHistory, knownKeys } from "../standing.js";
import {
  type ExportPage,
  marksEvents,
  type OpenedChange,
  type OpenedStamp,
  type Page,
  type ReadPage,
  type StatePage,
} from "./document.js";
import { falseProof, malformed } from "./errors.js";
import type { Anchor, Basis, Notes, ProvenChange, Reference } from "./facts.js";
import { Leaves, type OnLeaf } from "./leaves.js";

/** The clocks of healthy nodes differ by much less (docs/spec/proofs.md §9). */
const TIME_AHEAD_MS_MAX = 60_000;

/** For a proof of a former key, `consistency` is the consistency receipt of its `rootTxId`. */
export interface ProofOptions extends Trust, KeyHistory {
  /** Repeats the file's query. It confirms or refutes what the root does not show. */
  readonly reference?: Reference | undefined;
  /** Gets the leaves that the pages open, to look for them in a witnessed log. */
  readonly onLeaf?: OnLeaf | undefined;
}

/** What the word of the key that signed the pages is worth, and their root. */
interface Rooted {
  readonly anchor: Anchor;
  readonly word: Basis;
}

export class PageCheck {
  readonly #options: ProofOptions;
  readonly #leaves: Leaves;
  /** The key that has signed the pages so far. It is empty if they are unsigned. */
  #service: Uint8Array | undefined;

  constructor(options: ProofOptions) {
    this.#options = options;
    this.#leaves = new Leaves(options.crypto, options.onLeaf);
  }

  /**
   * Checks the signature of a page, and puts its transactions into the tree. Only `end` shows that
   * they belong there.
   */
  async add({ page, signed }: ReadPage<Page>): Promise<void> {
    if (page.service !== undefined || page.signature !== undefined) await this.#checkSignature(page, signed);
    const { service = new Uint8Array() } = page;
    if (!equalBytes(this.#service ?? service, service)) throw falseProof("different keys signed its pages");
    this.#service = service;
    if (page.recoveries !== undefined && page.root === undefined) throw malformed("it has recoveries without a root");
    for (const transaction of page.transactions) await this.#leaves.add(transaction, page.map);
    if (!("key" in page)) await this.#addNotes(page);
    if (page.statement === undefined) return;
    if (page.root === undefined) throw malformed("it has a statement without a root");
    await this.#leaves.addStatement(page.statement);
  }

  /** @param page - The last one. */
  async end(page: Page): Promise<Rooted> {
    const { root: given, service, issuedAt, last } = page;
    if (given === undefined) throw noRoot();
    if (service === undefined) return this.#endUnsigned(page, given);
    const { receipt, hashes, txId } = given;
    if (txId !== undefined || consistencyIn(receipt) === undefined) throw noRoot();
    const { crypto } = this.#options;
    const signed = await verifyConsistencyReceipt(receipt, { crypto, serviceCertificate: service });
    const { root, txId: rootTxId, serviceId } = signed;
    await this.#requireRoot(root, rootTxId, hashes, last);

    const keys = await knownKeys(root, this.#options);
    const standing = decideStanding([serviceId], rootTxId, keys)?.standing;
    if (standing === undefined) throw otherService();
    const timeAheadMs = issuedAt - 1_000 * signed.issuedAt;
    const ahead = timeAheadMs > TIME_AHEAD_MS_MAX ? { timeAheadMs } : {};
    const anchor = { standing, serviceId, root, rootTxId, receipt, issuedAt, last, ...ahead };
    if (standing === "current") return { anchor, word: "service" };
    return { anchor, word: keys.formerIds === undefined ? "none" : "former-key" };
  }

  /** docs/spec/proofs.md §5.10. */
  async #addNotes(page: ExportPage | StatePage): Promise<void> {
    const { after, began, hasNoKeys, keyCodecs, root, format } = page;
    if (root === undefined && marksEvents(format) && (after ?? began ?? hasNoKeys ?? keyCodecs) !== undefined)
      throw malformed("it has notes without a root");
    if (after === undefined) return;
    if (after.time < ("until" in page ? page.until : page.at + 1)) throw falseProof("it dates an entry before its end");
    await this.#leaves.addTimed(after);
  }

  /** docs/spec/proofs.md §5.4. */
  async #endUnsigned({ issuedAt, last }: Page, given: NonNullable<Page["root"]>): Promise<Rooted> {
    const { receipt, hashes, txId: rootTxId } = given;
    if (rootTxId === undefined) throw noRoot();
    const { facts, signed } = await checkReceipt(receipt, this.#options);
    const { root, standing, transactionId } = facts;
    // Anyone can make a signature that fits some digest, so the receipt must show its preimage.
    if (transactionId === undefined || transactionId.seqno >= rootTxId.seqno) throw noRoot();
    await this.#requireRoot(root, rootTxId, hashes, last);
    const [serviceId = ""] = signed ? [signed.serviceId] : (await knownKeys(root, this.#options)).currentIds;
    return { anchor: { standing, serviceId, root, rootTxId, receipt, issuedAt, last, isUnsigned: true }, word: "none" };
  }

  async #requireRoot(root: Uint8Array, rootTxId: TxId, hashes: readonly Uint8Array[], last: TxId): Promise<void> {
    await this.#leaves.requireRoot(root, rootTxId.seqno, hashes);
    if (last.seqno < rootTxId.seqno) throw falseProof("its root is newer than the last commit");
  }

  async #checkSignature(page: Page, signed: Uint8Array): Promise<void> {
    const { crypto, consistency, identities, ledger } = this.#options;
    const { service = new Uint8Array(), signature } = page;
    const key = readKey(service);
    if (key === undefined || signature?.length !== 2 * key.fieldBytes) throw malformed("it has no valid signature");
    if (!(await crypto.verify(key, key.hash, signed, signature)))
      throw new ReceiptError("bad-signature", "the proof was changed after the service signed it");
    if (this.#service !== undefined || (consistency ?? identities ?? ledger) !== undefined) return;
    if ((await trustedKey(this.#options, hex(await crypto.sha256(service)))) === undefined) throw otherService();
  }
}

/** What the signer says on the last page. */
export function notesOf({ began, hasNoKeys }: ExportPage | StatePage): Notes {
  return { ...(began !== undefined && { began }), ...(hasNoKeys && { hasNoKeys }) };
}

/** @throws {ReceiptError} `false-proof` if the page hides the value or the caller. */
export function provenChange(
  map: string,
  txId: TxId,
  stamp: OpenedStamp,
  { key, value, event }: OpenedChange,
): ProvenChange {
  const { time, caller } = stamp;
  if (value.salt === undefined || caller.salt === undefined) throw falseProof("it hides a value or a caller");
  try {
    const change = {
      txId,
      time,
      caller: caller.is && fromUtf8(caller.is),
      map,
      key,
      value: value.is,
      ...(event && { event }),
    };
    const record = stamp.codecs && readCodecRecord(utf8(stamp.codecs.record));
    if (record === undefined) return change;
    return {
      ...change,
      codecs: value.is === undefined ? { key: record.removed } : { key: record.key, value: record.value },
    };
  } catch (error) {
    throw error instanceof WireError ? malformed("a caller is not text") : error;
  }
}

function noRoot(): ReceiptError {
  return malformed("it has no signed root");
}

function otherService(): ReceiptError {
  return new ReceiptError("other-service", "another service than the given one signed this proof");
}
