/** Computes a ledger's root from opened transactions and hashes (docs/spec/proofs.md §2 and §3). */
import { CODECS_MAP, concatBytes, equalBytes, formatTxId, hex, utf8 } from "@sealane/wire";
import { type LateHash, lateLedgerJoin } from "../merkle/hash-rules.js";
import { DIGEST_BYTES, Frontier } from "../merkle/tree.js";
import type { ReceiptError } from "../receipt/errors.js";
import { leafOf } from "../receipt/fold.js";
import type { ReceiptCrypto } from "../receipt/receipt-crypto.js";
import type { HiddenContent, OpenedStamp, OpenedStatement, OpenedTransaction, TimedTransaction } from "./document.js";
import { falseProof, malformed } from "./errors.js";
import { changeBytes, headBytes, hiddenBytes, mapBytes } from "./preimages.js";
import { statementCaller } from "./statement.js";

const ZEROS = new Uint8Array(DIGEST_BYTES);
const CODECS = utf8(CODECS_MAP);

/** Gets each leaf of the ledger that a page opens. */
export type OnLeaf = (seqno: number, leaf: Uint8Array) => void;
type Entry = Pick<OpenedTransaction, "txId" | "hashes" | "writeSetDigest" | "claimsDigest">;

/** Takes transactions in ascending order. Only `requireRoot` shows that they are in the ledger. */
export class Leaves {
  readonly #crypto: ReceiptCrypto;
  readonly #ledger: Frontier<LateHash>;
  #previous: { readonly seqno: number; readonly leaf: Uint8Array } | undefined;

  readonly #onLeaf: OnLeaf | undefined;

  constructor(crypto: ReceiptCrypto, onLeaf?: OnLeaf) {
    this.#onLeaf = onLeaf;
    this.#crypto = crypto;
    this.#ledger = new Frontier(lateLedgerJoin(crypto));
  }

  async add(transaction: OpenedTransaction, map: string): Promise<void> {
    const { nonce, stamp } = transaction;
    const digits = stamp === undefined ? nonce : await this.#commitmentOf(stamp, utf8(map));
    if (digits === undefined || (stamp && nonce)) throw malformed("a transaction needs a stamp or a nonce");
    if (
      stamp?.codecs !== undefined &&
      !equalBytes(await this.#commitmentOf(codecStamp(stamp, stamp.codecs, map), CODECS), digits)
    )
      throw falseProof("its codecs are not those of its change");
    await this.#push(transaction, digits);
  }

  async addTimed(transaction: TimedTransaction): Promise<void> {
    const { time, mapCount, callerDigest, mapsRoot } = transaction;
    await this.#push(transaction, await this.#hash(headBytes(time, mapCount, callerDigest, mapsRoot)));
  }

  /** Such an entry changes no map that a proof can show. */
  async addStatement(statement: OpenedStatement): Promise<void> {
    const callerDigest = await this.#digestOf({ salt: statement.salt, is: utf8(statementCaller(statement.text)) });
    await this.addTimed({ ...statement, callerDigest, mapCount: 0, mapsRoot: ZEROS });
  }

  /** @param hashes - They complete the tree to `size` leaves. */
  async requireRoot(root: Uint8Array, size: number, hashes: readonly Uint8Array[]): Promise<void> {
    if (!equalBytes(await rootAt(this.#ledger, size, hashes), root))
      throw falseProof("its changes are not those of the signed ledger");
  }

  async #push(transaction: Entry, digits: Uint8Array): Promise<void> {
    const { txId, hashes, writeSetDigest, claimsDigest = ZEROS } = transaction;
    const commitEvidence = `ce:${formatTxId(txId)}:${hex(digits)}`;
    const leaf = await leafOf(this.#crypto, { writeSetDigest, commitEvidence, claimsDigest });
    this.#onLeaf?.(txId.seqno, leaf);
    // A long transaction continues on the next page.
    if (this.#previous?.seqno === txId.seqno && hashes.length === 0) {
      if (!equalBytes(this.#previous.leaf, leaf)) throw falseProof(`it has ${formatTxId(txId)} in two forms`);
      return;
    }
    if (!this.#ledger.skipTo(txId.seqno, hashes)) throw misplaced();
    this.#ledger.push(leaf);
    this.#previous = { seqno: txId.seqno, leaf };
  }

  async #commitmentOf({ time, caller, maps, previous, changes }: OpenedStamp, map: Uint8Array): Promise<Uint8Array> {
    const own = this.#treeFrom(changes);
    for (const { key, value, previous: link, gap } of changes.shown) {
      if (gap !== undefined && !own.skipTo(own.size + gap.count, gap.hashes)) throw misplaced();
      own.push(await this.#hash(changeBytes(link, await this.#digestOf(value), key)));
    }
    const changesRoot = await rootAt(own, changes.count, changes.after);
    const all = this.#treeFrom(maps);
    all.push(await this.#hash(mapBytes(previous, changes.count, changesRoot, map)));
    const callerDigest = await this.#digestOf(caller);
    return this.#hash(headBytes(time, maps.count, callerDigest, await rootAt(all, maps.count, maps.after)));
  }

  #treeFrom({ first, before }: OpenedStamp["maps"]): Frontier<LateHash> {
    const tree = new Frontier(lateLedgerJoin(this.#crypto));
    if (!tree.skipTo(first, before)) throw misplaced();
    return tree;
  }

  #digestOf({ salt, is, digest }: HiddenContent): LateHash {
    if (salt !== undefined && digest === undefined) return this.#hash(hiddenBytes(salt, is));
    if (salt === undefined && is === undefined && digest !== undefined) return digest;
    throw malformed("a value needs a salt or a digest");
  }

  /** Copies the bytes, because another verification may overwrite them before they are hashed. */
  #hash(shared: Uint8Array): LateHash {
    return this.#crypto.sha256(concatBytes(shared));
  }
}

/** The same stamp, opened at the record of the map's codecs. */
function codecStamp(
  { time, caller }: OpenedStamp,
  codecs: NonNullable<OpenedStamp["codecs"]>,
  map: string,
): OpenedStamp {
  const { maps, previous, changes, link, salt, record } = codecs;
  const shown = [{ key: utf8(map), value: { salt, is: utf8(record) }, previous: link }];
  return { time, caller, maps, previous, changes: { ...changes, shown } };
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
