/** Verifies the values of a map at a moment, page by page (docs/spec/proofs.md §5.7). */

import { equalBytes } from "@sealane/wire";
import { ShownCodecs } from "../keys/reading.js";
import { DIGEST_BYTES } from "../merkle/tree.js";
import { compareBytes } from "./bytes.js";
import { confirmState } from "./confirm.js";
import { type OpenedTransaction, readPage, STATE_PAGES, type StatePage } from "./document.js";
import { falseProof, malformed } from "./errors.js";
import type { ProvenChange, StateFacts } from "./facts.js";
import { NumberCheck } from "./numbering.js";
import { notesOf, PageCheck, type ProofOptions, provenChange } from "./page-check.js";
import { checkRecoveries, FIRST_VIEW } from "./recoveries.js";
import { parseStatement, recordedFacts, stateDigestBytes } from "./statement.js";

/**
 * It is used as `ExportCheck` is, and it needs as little memory. The ledger proves each value.
 * The recorded digest shows that these are the values of that moment, and all of them.
 */
export class StateCheck {
  readonly #options: ProofOptions;
  readonly #pages: PageCheck;
  readonly #codecs = new ShownCodecs();
  readonly #numbers = new NumberCheck();
  #page: StatePage | undefined;
  #last: ProvenChange | undefined;
  #keys = 0;
  #digest: Uint8Array = new Uint8Array(DIGEST_BYTES);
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

  /** The time of the last value so far, to show progress. */
  get time(): number | undefined {
    return this.#last?.time;
  }

  /** @returns The values on the page. **They are not proven until `end` succeeds.** */
  async add(json: Uint8Array | string): Promise<readonly ProvenChange[]> {
    this.#requireSound();
    this.#isAdding = true;
    const read = readPage(STATE_PAGES, json);
    const { page } = read;
    const { map, prefix, at } = this.#page ?? page;
    if (page.cursor !== this.cursor) throw falseProof("a page is missing, repeated or out of order");
    if (page.map !== map || page.at !== at || !equalBytes(page.prefix, prefix))
      throw falseProof("a page belongs to another state");
    await this.#pages.add(read);
    const values = page.transactions.flatMap((transaction) => valuesIn(page, transaction));
    for (const value of values) {
      const { txId, key } = value;
      if (this.#last?.txId.seqno === txId.seqno && compareBytes(this.#last.key, key) >= 0)
        throw falseProof("it lists a key twice");
      this.#digest = await this.#options.crypto.sha256(stateDigestBytes(this.#digest, txId.seqno, key));
      this.#last = value;
      if (prefix.length > 0) this.#codecs.add(value);
    }
    this.#numbers.add(page, values);
    this.#keys += values.length;
    this.#page = { ...page, transactions: [] };
    this.#isAdding = false;
    return values;
  }

  async end(): Promise<StateFacts> {
    this.#requireSound();
    const page = this.#page;
    if (page === undefined || page.next !== undefined) throw falseProof("its last pages are missing");
    if (page.statement === undefined) throw malformed("a state needs a statement");
    const rooted = await this.#pages.end(page);
    const recoveries = await checkRecoveries(this.#options, page, rooted);
    const { map, prefix, at, keyCodecs } = page;
    const recorded = parseStatement(page.statement.text);
    const found = { map, prefix, keys: this.#keys, older: recorded.type === "state" ? recorded.older : 0 };
    const claim = { ...found, keyCodecs, type: "state", until: at + 1, digest: this.#digest } as const;
    const vouched = recordedFacts(page.statement, claim, recoveries);
    const notes = { ...notesOf(page), ...this.#numbers.facts(page) };
    const facts = { ...rooted.anchor, ...found, at, ...vouched, ...notes, ...this.#codecs.facts(keyCodecs) };
    if (keyCodecs !== undefined) return facts;
    const open = page.statement.txId.view !== FIRST_VIEW && { mayOmitRecoveries: true as const };
    return confirmState({ ...facts, ...open }, this.#options.reference);
  }

  #requireSound(): void {
    if (this.#isAdding) throw falseProof("an earlier page has failed, or is still being checked");
  }
}

function valuesIn({ map, prefix, at }: StatePage, { txId, stamp }: OpenedTransaction): ProvenChange[] {
  if (stamp === undefined || stamp.time > at) throw falseProof("it lists a transaction of another time");
  const { shown } = stamp.changes;
  if (shown[0] === undefined || shown[0].gap !== undefined)
    throw malformed("a transaction does not begin with a value");
  return shown.map((change) => {
    const value = provenChange(map, txId, stamp, change);
    if (value.value === undefined) throw falseProof("it lists a removed key");
    if (!equalBytes(change.key.subarray(0, prefix.length), prefix)) throw falseProof("it lists another key");
    return value;
  });
}
