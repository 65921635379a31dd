/**
 * Checks the lines that follow each page of a file with details (docs/spec/proofs.md §5.12). Each
 * event with details has one line, in the order of the page:
 *
 *     {…}                  the proof of a notice, if this event is the first that needs it
 *     {"salt","text"}      its details, or {} without them
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { equalBytes, fieldsOf, formatTxId } from "@sealane/wire";
import { eventKeyIn } from "@sealane/wire/internal";
import { falseFile, strictly } from "../audit-file/layers.js";
import type {
  Anchor,
  DetailCounts,
  EventDetails,
  ExportFacts,
  NoticePart,
  ProvenChange,
  ProvenNotice,
  SidePart,
} from "../proof/facts.js";
import type { ProofOptions } from "../proof/page-check.js";
import { blamePage, outOfReach, sideOptions, sidePart } from "../proof/side-part.js";
import { verifyProof } from "../proof/verify-proof.js";
import { ReceiptError } from "../receipt/errors.js";
import { quoted } from "../visible-text.js";
import { type Detailed, detailedIn, erasureBy, fitsDigest } from "./digests.js";
import { NoticeBook } from "./notice-book.js";

const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

interface Kept {
  readonly log: string;
  readonly seqno: number;
  readonly shown: ProvenNotice;
  readonly anchor: Anchor;
  /** The SHA-256 of its value. */
  readonly digest: Uint8Array;
  /** How many events of the file it accounts for. */
  events: number;
  /** Whether it is a change of the file too. */
  isListed: boolean;
}

/** It keeps one page, and the digests of the notices. Add nothing after an error. */
export class DetailsCheck<Row extends ProvenChange> {
  readonly #options: ProofOptions;
  readonly #book = new NoticeBook<Kept>();
  readonly #notices: Kept[] = [];
  readonly #byKey = new Map<string, Kept>();
  /** For each log with a notice, the highest number that the file has appended since then. */
  readonly #highest = new Map<string, number>();
  readonly #counts = { shown: 0, erased: 0, expired: 0, missing: 0, notIncluded: 0 };
  /** The rows of the page that have not been returned, the last one first. */
  #waiting: { readonly row: Row; readonly event: Detailed | undefined }[] = [];

  constructor(options: ProofOptions) {
    this.#options = options;
  }

  /** Whether the next line must be about an event of the last page. */
  get awaitsLine(): boolean {
    return this.#waiting.length > 0;
  }

  /** @returns the rows before the first one with details. */
  addPage(rows: readonly Row[]): Row[] {
    this.#waiting = rows.map((row) => ({ row, event: detailedIn(row) })).reverse();
    return this.#plainRows();
  }

  /** @returns the row with its details, and those up to the next one that has some. */
  addLine(line: string): (Row & { readonly details?: EventDetails })[] {
    const { row, event } = this.#waiting.pop() ?? {};
    if (row === undefined || event === undefined) throw falseFile("it has details without an event");
    const details = this.#detailsOf(event, line, decoder.decode(row.key));
    if (this.#notices.at(-1)?.events === 0) throw unneeded();
    this.#counts[details.state] += 1;
    this.#follow(row);
    return [{ ...row, details }, ...this.#plainRows()];
  }

  async addNotice(proof: string): Promise<void> {
    if (this.#notices.at(-1)?.events === 0) throw unneeded();
    const { change, ...facts } = await verifyProof(proof, sideOptions(this.#options, proof)).catch(blamePage);
    const erasure = change && erasureBy(change);
    const log = change && eventKeyIn(change.key)?.log;
    if (change?.value === undefined || erasure === undefined || log === undefined)
      throw falseFile("a proof in it shows no notice of erasure");
    const { txId, time, caller } = change;
    const notice = {
      ...{ log, seqno: txId.seqno, events: 0, isListed: false, anchor: { ...facts, receipt: "" } },
      shown: { key: decoder.decode(change.key), txId, time, caller, ...("before" in erasure && erasure) },
      digest: sha256(change.value),
    };
    if (!this.#book.add(notice, erasure))
      throw new ReceiptError("too-large", "its notices name too many digests. Ask for shorter periods");
    this.#notices.push(notice);
    this.#byKey.set(notice.shown.key, notice);
    this.#highest.set(log, this.#highest.get(log) ?? 0);
  }

  /** @param file - The facts of the file's own pages. */
  async end(file: ExportFacts): Promise<{ readonly details: DetailCounts; readonly notices: readonly NoticePart[] }> {
    if (this.awaitsLine) throw falseFile("the details of an event are left out");
    const notices: NoticePart[] = [];
    for (const kept of this.#notices) {
      if (!kept.isListed && this.#hasRoomFor(kept, file))
        throw falseFile(
          `its changes lack the notice of erasure ${quoted(kept.shown.key)}, so that is of another history`,
        );
      const part = sidePart(kept.anchor, file, true);
      notices.push({ ...kept.shown, events: kept.events, ...part, ...(await this.#confirm(kept, file)) });
    }
    return { details: { ...this.#counts }, notices };
  }

  #detailsOf(event: Detailed, line: string, key: string): EventDetails {
    const members = fieldsOf(strictly(() => JSON.parse(line)));
    const { salt, text, ...others } = members;
    if (Object.keys(members).length === 0) {
      const excuse = this.#book.excuseFor(event);
      if (excuse === undefined) return { state: "missing" };
      excuse.notice.events += 1;
      return { state: excuse.state, notice: excuse.notice.shown };
    }
    const name = quoted(key);
    if (typeof salt !== "string" || typeof text !== "string" || Object.keys(others).length > 0)
      throw falseFile(`the details of ${name} are left out or damaged`);
    if (!fitsDigest(event.digest, salt, text))
      throw falseFile(`the details of ${name} are false, because they do not fit the digest in the ledger`);
    if (this.#book.names(event)) throw falseFile(`it shows the details of ${name}, which a notice has erased`);
    return { state: "shown", text };
  }

  /** The proof of a notice stands before an event that needs it, and so before its own change. */
  #follow(row: Row): void {
    if (this.#notices.length === 0) return;
    const { log = "", number = 0 } = eventKeyIn(row.key) ?? {};
    const highest = this.#highest.get(log);
    if (highest !== undefined && row.event === "appended") this.#highest.set(log, Math.max(highest, number));
    const kept = this.#byKey.get(decoder.decode(row.key));
    if (kept !== undefined && isSame(row, kept)) kept.isListed = true;
  }

  /** Whether the file would have this notice among its changes, if both had one history. */
  #hasRoomFor({ log, shown: { key, time } }: Kept, { prefix, until, isOver }: ExportFacts): boolean {
    const isPassed = (eventKeyIn(key)?.number ?? 0) <= (this.#highest.get(log) ?? 0);
    return key.startsWith(decoder.decode(prefix)) && (isPassed || (isOver && time < until));
  }

  #plainRows(): Row[] {
    const rows: Row[] = [];
    for (let next = this.#waiting.at(-1); next !== undefined && next.event === undefined; next = this.#waiting.at(-1)) {
      rows.push(next.row);
      this.#follow(next.row);
      this.#waiting.pop();
    }
    return rows;
  }

  /**
   * Nothing has confirmed the root of a notice, so a thief of a former key could invent one. This
   * asks for changes under the file's prefix, because the reader has the right and the endpoint for
   * those.
   */
  async #confirm(
    kept: Kept,
    { map, prefix: own, standing }: ExportFacts,
  ): Promise<Pick<SidePart, "confirmedBy" | "unconfirmed">> {
    const [{ reference }, { log, shown }] = [this.#options, kept];
    if (reference === undefined || standing === "former") return {};
    const prefix = log.startsWith(decoder.decode(own)) ? own : new TextEncoder().encode(log);
    let found: ProvenChange | undefined;
    const answer = await reference.period({ map, prefix, since: shown.time, until: shown.time + 1 }, (changes) => {
      found ??= changes.find(({ key, txId }) => txId.seqno === shown.txId.seqno && decoder.decode(key) === shown.key);
    });
    if ("reason" in answer) return { unconfirmed: answer.reason };
    const unconfirmed = outOfReach(reference, answer, shown);
    if (unconfirmed !== undefined) return { unconfirmed };
    if (found === undefined || !isSame(found, kept))
      throw falseFile(`the ${reference.type} has no record of a notice of erasure in it`);
    return { confirmedBy: reference.type };
  }
}

function isSame({ value, caller, txId }: ProvenChange, { shown, digest }: Kept): boolean {
  const isAlike = caller === shown.caller && formatTxId(txId) === formatTxId(shown.txId);
  return isAlike && value !== undefined && equalBytes(sha256(value), digest);
}

function unneeded(): ReceiptError {
  return falseFile("a notice of erasure in it is not about the event that follows");
}
