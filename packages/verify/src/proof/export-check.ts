/** Verifies the changes of a map in a period, page by page (docs/spec/proofs.md §5.2). */

import { equalBytes, formatTxId, type TxId } from "@sealane/wire";
import { detailedIn } from "../details/digests.js";
import { ShownCodecs } from "../keys/reading.js";
import { compareBytes } from "./bytes.js";
import { confirmExport } from "./confirm.js";
import { EXPORT_PAGES, type ExportPage, type OpenedStamp, type OpenedTransaction, readPage } from "./document.js";
import { falseProof } from "./errors.js";
import type { ExportFacts, ProvenChange } from "./facts.js";
import { NumberCheck } from "./numbering.js";
import { notesOf, PageCheck, type ProofOptions, provenChange } from "./page-check.js";
import { checkRecoveries } from "./recoveries.js";
import { recordedFacts } from "./statement.js";

/** The last transaction so far. */
interface Listed {
  readonly txId: TxId;
  readonly time: number;
  /** The index after its last shown change, the key of that one, and the number of all. */
  readonly end: number;
  readonly key: Uint8Array | undefined;
  readonly count: number;
}

/**
 * It keeps one page, and a few numbers for each log. Its methods throw as `verifyProof` does. After
 * an error, it refuses everything.
 * @example
 * const check = new ExportCheck({ crypto, serviceCertificate });
 * for (const page of pages) rows.push(...(await check.add(page)));
 * const { changes, basis } = await check.end(); // only now are the rows proven
 */
export class ExportCheck {
  readonly #options: ProofOptions;
  readonly #pages: PageCheck;
  readonly #codecs = new ShownCodecs();
  readonly #numbers = new NumberCheck();
  #page: ExportPage | undefined;
  #listed: Listed | undefined;
  #changes = 0;
  #detailed = 0;
  #start: "shown" | "zero" | undefined;
  /** The view of the last transaction before the period. */
  #viewBefore: number | undefined;
  /** Stays set if a page fails. */
  #isAdding = false;

  constructor(options: ProofOptions) {
    this.#options = options;
    this.#pages = new PageCheck(options);
  }

  /** Asks for the next page. It is undefined before the first page, and null after the last. */
  get cursor(): string | null | undefined {
    return this.#page && (this.#page.next ?? null);
  }

  /** The time of the last transaction so far, to show progress. */
  get time(): number | undefined {
    return this.#listed?.time;
  }

  /** @returns The changes on the page. **They are not proven until `end` succeeds.** */
  async add(json: Uint8Array | string): Promise<readonly ProvenChange[]> {
    this.#requireSound();
    this.#isAdding = true;
    const read = readPage(EXPORT_PAGES, json);
    const { page } = read;
    if (page.cursor !== this.cursor) throw falseProof("a page is missing, repeated or out of order");
    if (!isSameExport(this.#page ?? page, page)) throw falseProof("a page belongs to another export");
    await this.#pages.add(read);
    const changes = page.transactions.flatMap((transaction) => this.#follow(page, transaction));
    if (page.prefix.length > 0) for (const change of changes) this.#codecs.add(change);
    this.#numbers.add(page, changes);
    this.#changes += changes.length;
    for (const change of changes) if (detailedIn(change) !== undefined) this.#detailed += 1;
    this.#page = { ...page, transactions: [] };
    this.#isAdding = false;
    return changes;
  }

  async end(): Promise<ExportFacts> {
    this.#requireSound();
    const page = this.#page;
    if (page === undefined || page.next !== undefined) throw falseProof("its last pages are missing");
    this.#requireWhole(page);
    const rooted = await this.#pages.end(page);
    const { map, prefix, since, until, issuedAt, keyCodecs } = page;
    const hasEnd = this.#listed !== undefined && this.#listed.time >= until;
    const start = prefix.length === 0 && hasEnd ? this.#start : undefined;
    const basis = start === "shown" ? "ledger" : rooted.word;
    const isOver = hasEnd || until <= issuedAt;
    const views = { first: this.#viewBefore, last: hasEnd ? this.#listed?.txId.view : undefined };
    const recoveries = await checkRecoveries(this.#options, page, rooted, views);
    const period = { map, prefix, since, until, changes: this.#changes, hasOlder: page.hasOlder === true };
    const isSelfContained = basis === "ledger" && recoveries.recoveriesBasis === "ledger";
    const vouched =
      page.statement === undefined
        ? {
            ...recoveries,
            basis,
            isOver,
            isSelfContained,
            ...(start === "zero" && { isLinkedFromZero: true as const }),
          }
        : { ...recordedFacts(page.statement, { ...period, keyCodecs, type: "period" }, recoveries), isOver: true };
    const details = { shown: 0, erased: 0, expired: 0, missing: 0, notIncluded: this.#detailed };
    const notes = { ...notesOf(page), ...this.#numbers.facts(page), ...(this.#detailed > 0 && { details }) };
    const facts = { ...rooted.anchor, ...period, ...vouched, ...notes, ...this.#codecs.facts(keyCodecs) };
    return confirmExport(facts, this.#options.reference);
  }

  #follow(page: ExportPage, { txId, stamp }: OpenedTransaction): ProvenChange[] {
    if (stamp === undefined) throw falseProof("it has a transaction without a stamp");
    const { map, prefix, since, until } = page;
    const { time, changes } = stamp;
    const { first, shown, count } = changes;
    const before = this.#listed;
    const continues = before?.txId.seqno === txId.seqno;
    if (!continues) this.#begin(page, stamp);
    if (time < since) this.#viewBefore = txId.view;
    const isInside = since <= time && time < until;
    if (isInside ? shown.length === 0 : shown.length > 0) throw falseProof("it lists changes of another period");
    const expected = continues ? before.end : 0;
    if ((continues || prefix.length === 0) && first !== expected) throw missing(txId);
    let key = continues ? before.key : undefined;
    for (const change of shown) {
      if (!equalBytes(change.key.subarray(0, prefix.length), prefix)) throw falseProof("it lists another key");
      if (key !== undefined && compareBytes(key, change.key) >= 0) throw falseProof("it lists a key twice");
      key = change.key;
    }
    this.#listed = { txId, time, end: isInside ? first + shown.length : count, key, count };
    return shown.map((change) => provenChange(map, txId, stamp, change));
  }

  /** Checks that a transaction follows the last one. */
  #begin(page: ExportPage, { time, previous }: OpenedStamp): void {
    const before = this.#listed;
    if (before === undefined) {
      if (time < page.since) this.#start = "shown";
      else if (previous === 0) this.#start = "zero"; // that says nothing about entries without a stamp
      return;
    }
    this.#requireWhole(page);
    if (time < before.time) throw falseProof("its time runs backwards");
    if (page.prefix.length === 0 && previous !== before.txId.seqno)
      throw falseProof(`a transaction after ${formatTxId(before.txId)} is missing`);
  }

  #requireWhole({ prefix }: ExportPage): void {
    const listed = this.#listed;
    if (prefix.length === 0 && listed !== undefined && listed.end !== listed.count) throw missing(listed.txId);
  }

  #requireSound(): void {
    if (this.#isAdding) throw falseProof("an earlier page has failed, or is still being checked");
  }
}

function isSameExport(a: ExportPage, b: ExportPage): boolean {
  const isSamePeriod = a.since === b.since && a.until === b.until && a.hasOlder === b.hasOlder;
  return isSamePeriod && a.map === b.map && equalBytes(a.prefix, b.prefix);
}

function missing(txId: TxId): Error {
  return falseProof(`a change of transaction ${formatTxId(txId)} is missing`);
}
