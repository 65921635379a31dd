/**
 * Makes the parts that proofs and exports have in common (docs/spec/proofs.md §4). It does no I/O,
 * and yields whenever it needs an entry.
 */

import type { CryptoSuite } from "@sealane/crypto";
import { formatWithCodecs, RECORDS_MAP } from "@sealane/verify/internal";
import {
  EXPORT_FORMAT,
  type ExportPage,
  type HiddenContent,
  type KeyProof,
  ledgerJoin,
  type OpenedStamp,
  type OpenedStatement,
  type OpenedTransaction,
  type Page,
  PROOF_FORMAT,
  rootOf,
  type StatePage,
  subtreesOf,
  type TimedTransaction,
  unsignedText,
  writePage,
} from "@sealane/verify/parts";
import { base64, CODECS_MAP, equalBytes, fromHex, fromUtf8, type TxId, utf8 } from "@sealane/wire";
import type { ServiceSigner } from "../cose/sign-cose.js";
import type { Hidden } from "../entry/committer.js";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { commitEvidence, type LedgerSecrets } from "../entry/ledger-secrets.js";
import type { SignatureRecord } from "../entry/signature-record.js";
import { readStamp, type Stamped } from "../entry/stamp.js";
import { statementIn } from "../entry/statement-entry.js";
import { assert, LedgerError } from "../errors.js";
import { DIGEST_BYTES } from "../limits.js";
import { MerkleTree } from "../tree/merkle-tree.js";
import { receiptOf } from "./build-receipt.js";
import { marksIn, type WasEvent } from "./event-marks.js";
import { makeConsistencyReceipt } from "./vouch.js";

/** The longest page of version 1. The clients that ask for one take answers of up to 8 MiB. */
const VERSION_1_CHARS_MAX = 6 * 1_048_576;

export interface Prover {
  readonly suite: CryptoSuite;
  readonly secrets: LedgerSecrets;
  readonly service: ServiceSigner;
  /** The last committed transaction. It is a signature. */
  readonly committed: TxId;
  /** In ms since 1970. */
  readonly now: number;
}

/** Makes pages from a ledger alone. They are unsigned, and rest on the receipt of a node. */
export interface KeylessProver extends Omit<Prover, "service"> {
  readonly service?: undefined;
  /** The first and the last transaction whose receipts the last key of the service endorses. */
  readonly endorsed: { readonly first: number; readonly last: number };
}

/** The entry at a seqno, or the first signature from there on. */
export interface WantedEntry {
  readonly type: "entry" | "signature";
  readonly at: number;
  /** The following entries will be wanted too. */
  readonly ahead?: true;
  /** The entries up to this later one, or down to this earlier one, will be wanted too. */
  readonly towards?: number;
  /** The signatures from these entries on may be wanted next. */
  readonly others?: readonly number[];
}

/** Answer with the decrypted entry, which must be committed, or undefined if it cannot be read. */
export type Making<T> = Generator<WantedEntry, T, DecodedEntry | undefined>;

/** Which changes of one map to show. Without `content`, values and the caller stay hidden. */
export interface Selection {
  readonly map: string;
  /** Their indices, ascending. Only a state may skip some. */
  readonly shown: readonly number[];
  readonly content: boolean;
  /** With it, the changes of events get their marks. */
  readonly wasEvent?: WasEvent | undefined;
}

type Opening = Making<OpenedTransaction>;
type Common = "transactions" | "issuedAt" | "last" | "service";

export class PageMaker {
  readonly #prover: Prover | KeylessProver;
  readonly #transactions: OpenedTransaction[] = [];
  #tree: MerkleTree | undefined;
  #covered: number;
  /** The root of a statement is newer than the commit that the prover names. */
  #last: TxId;

  /** @param covered - Earlier pages cover the leaves before this index. */
  constructor(prover: Prover | KeylessProver, covered: number) {
    this.#prover = prover;
    this.#covered = covered;
    this.#last = prover.committed;
  }

  get covered(): number {
    return this.#covered;
  }

  get shownChanges(): number {
    return this.#transactions.reduce((sum, { stamp }) => sum + (stamp?.changes.shown.length ?? 0), 0);
  }

  /** Takes note of an entry that was read anyway, which saves reading a signature. */
  handleEntry({ seqno, leaf }: DecodedEntry): void {
    if (this.#tree?.size === seqno) this.#tree.append(leaf);
  }

  /** Adds a transaction that is not earlier than the last one. @param stamped - Its stamp. */
  *add(entry: DecodedEntry, stamped: Stamped | undefined, selection: Selection): Making<void> {
    this.#transactions.push(yield* this.opened(entry, stamped, selection));
  }

  /** Like `add`, but returns the transaction instead of listing it. */
  *opened(entry: DecodedEntry, stamped: Stamped | undefined, selection: Selection): Opening {
    const { suite, secrets } = this.#prover;
    return {
      ...(yield* this.#place(entry)),
      ...(stamped === undefined
        ? { nonce: fromHex(commitEvidence(suite, secrets, entry).slice(-2 * DIGEST_BYTES)) }
        : { stamp: this.#open(entry, stamped, selection) }),
    };
  }

  /** Like `opened`, but shows only the time. */
  *timed(entry: DecodedEntry, stamped: Stamped): Making<TimedTransaction> {
    const { suite, secrets } = this.#prover;
    const { caller, maps } = secrets.keysFor(suite, entry.seqno).committer.open(entry, stamped);
    const leaves = maps.map(({ leaf }) => leaf);
    const mapsRoot = leaves.length === 0 ? new Uint8Array(DIGEST_BYTES) : rootOf(ledgerJoin(suite), leaves);
    const head = { time: stamped.time, callerDigest: caller.digest, mapCount: leaves.length, mapsRoot };
    return { ...(yield* this.#place(entry)), ...head };
  }

  /** Opens the entry that records a statement. It must come after all transactions. */
  *statement(entry: DecodedEntry): Making<OpenedStatement> {
    const { suite, secrets } = this.#prover;
    const [stamped, text] = [readStamp(entry), statementIn(entry.writeSet)];
    assert(stamped !== undefined && text !== undefined, "the entry records a statement");
    const { salt } = secrets.keysFor(suite, entry.seqno).committer.open(entry, stamped).caller;
    return { ...(yield* this.#place(entry)), time: stamped.time, salt, text };
  }

  /**
   * The earliest root that covers all transactions. Witnesses have it sooner than a later one.
   * @param others - A second list of transactions, which the root must cover too.
   * @returns Also the hashes that complete the second list.
   */
  *root(others?: PageMaker): Making<{ root: Page["root"]; otherHashes: Uint8Array[] }> {
    const prover = this.#prover;
    const covered = Math.max(this.#covered, others?.covered ?? 0);
    const { signature, ...signed } = yield* prover.service === undefined
      ? nodeReceipt(prover, covered)
      : serviceReceipt(prover, covered);
    if (signature.seqno > this.#last.seqno) this.#last = { view: signature.view, seqno: signature.seqno };
    const tree = MerkleTree.deserialise(prover.suite, signature.tree);
    const hashes = yield* this.#hashesUpTo(signature.seqno, tree);
    const otherHashes = others?.covered ? yield* others.#hashesUpTo(signature.seqno, tree) : [];
    return { root: { hashes, ...signed }, otherHashes };
  }

  /** @throws {LedgerError} `too-large`, only for version 1. */
  write(own: Omit<KeyProof, Common> | Omit<ExportPage, Common> | Omit<StatePage, Common>): string {
    const { suite, service, now } = this.#prover;
    const format = own.keyCodecs === undefined ? own.format : formatWithCodecs(own);
    const page = { ...own, format, transactions: this.#transactions, issuedAt: Math.floor(now), last: this.#last };
    if (service === undefined) return unsignedText(page);
    const { publicKey, privateKey } = service.keyPair;
    const text = writePage({ ...page, service: publicKey.spki }, (bytes) => suite.sign(privateKey, bytes));
    if ([PROOF_FORMAT, EXPORT_FORMAT].includes(own.format) && text.length > VERSION_1_CHARS_MAX)
      throw new LedgerError("too-large", "a value is too large for a proof");
    return text;
  }

  *#place(entry: DecodedEntry): Making<Omit<OpenedTransaction, "nonce" | "stamp">> {
    const { view, seqno, writeSetDigest, claimsDigest } = entry;
    if (entry.entryType !== 4) throw new LedgerError("not-found", `entry ${seqno} has no commit evidence`);
    const hashes = yield* this.#hashesUpTo(seqno);
    this.#covered = seqno + 1;
    const claims = claimsDigest?.some((byte) => byte !== 0) ? claimsDigest : undefined;
    return { txId: { view, seqno }, hashes, writeSetDigest, claimsDigest: claims };
  }

  #open(entry: DecodedEntry, stamped: Stamped, { map, shown: indices, content, wasEvent }: Selection): OpenedStamp {
    const { suite, secrets } = this.#prover;
    const commitment = secrets.keysFor(suite, entry.seqno).committer.open(entry, stamped);
    const index = stamped.maps.findIndex(({ name }) => name === map);
    const own = stamped.maps[index];
    const committed = commitment.maps[index];
    assert(own !== undefined && committed !== undefined, "the entry changes the map");
    const reveal = ({ salt, digest }: Hidden, is: Uint8Array | undefined): HiddenContent =>
      content ? { salt, is } : { digest };
    const cover = (nodes: readonly { readonly leaf: Uint8Array }[], from: number, to: number): Uint8Array[] =>
      subtreesOf(from, to).map(({ start, end }) =>
        rootOf(
          ledgerJoin(suite),
          nodes.slice(start, end).map(({ leaf }) => leaf),
        ),
      );
    const around = (nodes: readonly { readonly leaf: Uint8Array }[], first: number, end: number) => {
      const count = nodes.length;
      return { count, first, before: cover(nodes, 0, first), after: cover(nodes, end, count) };
    };
    const first = indices[0] ?? 0;
    const markOf = wasEvent && map === RECORDS_MAP ? marksIn(entry, wasEvent) : undefined;
    let end = first;
    const shown = indices.map((at) => {
      const [change, hidden] = [own.changes[at], committed.changes[at]?.value];
      assert(change !== undefined && hidden !== undefined, "each change has a commitment");
      const gap = at > end ? { count: at - end, hashes: cover(committed.changes, end, at) } : undefined;
      end = at + 1;
      const { key, value, previous } = change;
      return { key, value: reveal(hidden, value), previous, gap, event: markOf?.(key) };
    });
    const codecs = (): OpenedStamp["codecs"] => {
      const place = stamped.maps.findIndex(({ name }) => name === CODECS_MAP);
      const [records, hashed] = [stamped.maps[place], commitment.maps[place]];
      const at = records?.changes.findIndex(({ key }) => equalBytes(key, utf8(map))) ?? -1;
      const [record, salt] = [records?.changes[at], hashed?.changes[at]?.value.salt];
      if (records === undefined || hashed === undefined || record?.value === undefined || salt === undefined)
        return undefined;
      const places = { maps: around(commitment.maps, place, place + 1), changes: around(hashed.changes, at, at + 1) };
      return { ...places, previous: records.previous, link: record.previous, salt, record: fromUtf8(record.value) };
    };
    return {
      codecs: content ? codecs() : undefined,
      time: stamped.time,
      caller: reveal(commitment.caller, stamped.caller),
      maps: around(commitment.maps, index, index + 1),
      previous: own.previous,
      changes: { ...around(committed.changes, first, end), shown },
    };
  }

  /**
   * The tree in a signature has each subtree that ends after the previous signature, and those to
   * the left of them. So this reads at most one signature for each level of the tree.
   */
  *#hashesUpTo(to: number, known?: MerkleTree): Making<Uint8Array[]> {
    const near = this.#tree;
    if (known !== undefined) this.#tree = known;
    else if (to > (near?.size ?? 0)) this.#tree = yield* this.#treeFrom(to);
    const hashes: Uint8Array[] = [];
    let between = near;
    const subtrees = subtreesOf(this.#covered, to);
    for (const { start, end } of subtrees) {
      let hash = this.#tree?.subtree(start, end - start) ?? between?.subtree(start, end - start);
      if (hash === undefined) {
        const later = subtrees.filter(
          (each) => each.end > end && !this.#tree?.subtree(each.start, each.end - each.start),
        );
        between = yield* this.#treeFrom(
          end,
          later.map((each) => each.end),
        );
        hash = between.subtree(start, end - start);
      }
      if (hash === undefined) throw new LedgerError("bad-tree", `no signature has the leaves from ${start} on`);
      hashes.push(hash);
    }
    return hashes;
  }

  *#treeFrom(at: number, others?: readonly number[]): Making<MerkleTree> {
    return MerkleTree.deserialise(this.#prover.suite, (yield* signatureFrom(at, others)).tree);
  }
}

interface SignedRoot {
  readonly signature: SignatureRecord;
  readonly receipt: string;
  readonly txId?: TxId;
}

function* serviceReceipt({ suite, service, committed }: Prover, covered: number): Making<SignedRoot> {
  const signature = yield* signatureFrom(covered === 0 ? committed.seqno : covered);
  const steps = makeConsistencyReceipt(suite, service, signature.seqno, signature.seqno);
  let step = steps.next();
  while (step.done !== true) step = steps.next(signature);
  return { signature, receipt: base64(step.value) };
}

function* nodeReceipt({ suite, secrets, endorsed }: KeylessProver, covered: number): Making<SignedRoot> {
  const at = covered === 0 ? endorsed.last : Math.max(covered - 1, endorsed.first);
  const entry = (yield { type: "entry", at }) ?? notHeld(at);
  const signing = (yield { type: "signature", at }) ?? notHeld(at);
  const { json, signatureTxId } = receiptOf(entry, signing, { suite, secrets });
  return { signature: signing.signature ?? notHeld(at), receipt: JSON.stringify(json), txId: signatureTxId };
}

function* signatureFrom(at: number, others?: readonly number[]): Making<SignatureRecord> {
  return (yield { type: "signature", at, ...(others && { others }) })?.signature ?? notHeld(at);
}

export function indicesFrom(first: number, end: number): number[] {
  const indices: number[] = [];
  for (let index = first; index < end; index++) indices.push(index);
  return indices;
}

export function notHeld(at: number): never {
  throw new LedgerError("not-found", `entry ${at} cannot be read`);
}
