/**
 * Checks again the quotes with which nodes joined an attested service (docs/spec/attestation.md).
 * Other ledgers pass through it unchecked, and never load the verifier.
 */
import {
  AttestationError,
  checkClaims,
  MODE_TABLE,
  POLICY_TABLES,
  parseQuote,
  type Quote,
  QuoteFormat,
  type QuoteVerifier,
  readPolicy,
  warningsOf,
} from "@sealane/attestation/policy";
import { nativeSuite } from "@sealane/crypto/native";
import { LedgerError, type TableWatcher } from "@sealane/ledger";
import { NODES_INFO_TABLE } from "@sealane/ledger/append";
import { fieldsOf, fromUtf8, hex, type MapWrites, utf8, type WriteSet } from "@sealane/wire";

const MODE_KEY = hex(utf8("mode"));

export interface QuoteFindings {
  readonly format: QuoteFormat;
  readonly checked: number;
  /** How many of them were checked without a time, because only the secrets show it. */
  readonly undated: number;
  /** How many nodes had joined in entries that were archived. */
  readonly archived: number;
  /** Why a quote that passed may still prove little, such as a processor that is broken. */
  readonly weaknesses: readonly string[];
}

export class QuoteAudit implements TableWatcher {
  readonly tables = [MODE_TABLE, NODES_INFO_TABLE, ...POLICY_TABLES];
  readonly #verifier: QuoteVerifier | undefined;
  #format: QuoteFormat | undefined;
  /** The rows of the policy, by their table and their key in hex. */
  readonly #rows = new Map(POLICY_TABLES.map((name) => [name, new Map<string, readonly [Uint8Array, Uint8Array]>()]));
  /** The digest of each node's quote. A node that was retired before the snapshot has none. */
  readonly #nodes = new Map<string, string | undefined>();
  readonly #counts = { checked: 0, undated: 0, archived: 0 };
  readonly #weaknesses = new Set<string>();

  /** @param verifier - For tests. By default it trusts only AMD. */
  constructor(verifier?: QuoteVerifier) {
    this.#verifier = verifier;
  }

  /** It is undefined unless the service is attested. */
  get findings(): QuoteFindings | undefined {
    return this.#format && { format: this.#format, ...this.#counts, weaknesses: [...this.#weaknesses] };
  }

  handleSnapshot(rows: WriteSet): void {
    if (!this.#followPolicy(rows, true)) return;
    for (const [key, value] of changesOf(rows, NODES_INFO_TABLE).writes) {
      const id = fromUtf8(key);
      const { quote_info: json } = objectIn(value);
      this.#nodes.set(id, json === undefined ? undefined : digestOf(quoteOf(id, json)));
      this.#counts.archived++;
    }
  }

  async handleEntry(seqno: number, changes: WriteSet, timeMs: number | undefined): Promise<void> {
    if (!this.#followPolicy(changes, seqno === 1)) return;
    const { writes, removes } = changesOf(changes, NODES_INFO_TABLE);
    for (const [key, value] of writes) {
      const id = fromUtf8(key);
      const { quote_info: json, status } = objectIn(value);
      const isKnown = this.#nodes.has(id);
      if (isKnown && json === undefined && status === "Retired") continue;
      if (json === undefined) throw bad(`node ${id} has no quote, but the service is attested`);
      const quote = quoteOf(id, json);
      if (!isKnown) await this.#check(id, quote, timeMs);
      else if (this.#nodes.get(id) !== digestOf(quote)) throw bad(`the quote of node ${id} was replaced`);
      this.#nodes.set(id, digestOf(quote));
    }
    for (const key of removes) this.#nodes.delete(fromUtf8(key));
  }

  /** @returns Whether the service is attested. */
  #followPolicy(changes: WriteSet, isStart: boolean): boolean {
    const mode = changesOf(changes, MODE_TABLE);
    const written = mode.writes.find(([key]) => hex(key) === MODE_KEY)?.[1];
    if (written !== undefined || mode.removes.some((key) => hex(key) === MODE_KEY)) {
      const format = written && QuoteFormat.safeParse(objectIn(written).format).data;
      // Otherwise a ledger could let in nodes without a quote, and still be called attested.
      if (!isStart && format !== this.#format) throw bad("only the first entry decides how a service is attested");
      if (format === undefined) throw bad("the service names an unknown format of quotes");
      this.#format = format;
    }
    if (this.#format === undefined) return false;
    for (const [name, rows] of this.#rows) {
      const { writes, removes } = changesOf(changes, name);
      // The memory of the entry will be overwritten.
      for (const [key, value] of writes) rows.set(hex(key), [Uint8Array.from(key), Uint8Array.from(value)]);
      for (const key of removes) rows.delete(hex(key));
    }
    return true;
  }

  async #check(id: string, quote: Quote, timeMs: number | undefined): Promise<void> {
    const { validFromMs, verifyQuote } = await import("@sealane/attestation");
    const { format = quote.format } = this.findings ?? {};
    naming(id, () => {
      const claims = (this.#verifier ?? verifyQuote)(quote, timeMs ?? validFromMs(quote));
      checkClaims(
        claims,
        readPolicy(format, (table) => this.#rows.get(table)?.values() ?? []),
        id,
      );
      this.#counts.checked++;
      if (claims.format === "Insecure_Virtual") return;
      if (timeMs === undefined) this.#counts.undated++;
      for (const warning of warningsOf(claims)) this.#weaknesses.add(warning);
    });
  }
}

function changesOf(changes: WriteSet, table: string): MapWrites {
  return changes.find(({ name }) => name === table) ?? { name: table, writes: [], removes: [] };
}

function objectIn(value: Uint8Array): Readonly<Record<string, unknown>> {
  try {
    return fieldsOf(JSON.parse(fromUtf8(value)));
  } catch {
    throw bad("a record is not JSON");
  }
}

function quoteOf(id: string, json: unknown): Quote {
  return naming(id, () => parseQuote(json));
}

function digestOf({ format, quote, endorsements, endorsed_tcb }: Quote): string {
  return hex(nativeSuite.sha256(utf8(JSON.stringify([format, quote, endorsements, endorsed_tcb]))));
}

/** Turns a refusal into an error of the ledger that names the node. */
function naming<Result>(id: string, check: () => Result): Result {
  try {
    return check();
  } catch (error) {
    if (!(error instanceof AttestationError)) throw error;
    throw bad(`the quote of node ${id} is refused (${error.code}). ${error.message}`);
  }
}

function bad(message: string): LedgerError {
  return new LedgerError("bad-table", message);
}
