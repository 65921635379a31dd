/** Writes the lines with the details of a report's events (docs/spec/proofs.md §5.12). */
import { auditFilePage } from "@sealane/receipt/audit";
import { ReceiptError } from "@sealane/verify";
import { type Detailed, DetailsCheck, detailedIn, fitsDigest } from "@sealane/verify/internal";
import type { AuditFacts, ExportFacts, ProvenChange } from "@sealane/verify/parts";
import { fieldsOf } from "@sealane/wire";
import { DETAILS_CHARS_MAX } from "@sealane/wire/internal";
import type { CallOptions } from "../call-options.js";
import { malformed } from "../errors.js";
import { getProof, refusal } from "../evidence.js";
import type { Client } from "../interface.js";
import type { Trust } from "../past.js";
import { throwIfAborted } from "../waits.js";
import type { ListedNotice, LogNotices } from "./log-notices.js";
import type { ReportOptions } from "./options.js";

/** Each database takes so many parameters in one query. SQLite once took only 999. */
const BATCH_DIGESTS = 500;
const DIGESTS_NAMED_MAX = 10;
const KEEP_TEXT = "Keep `text` in a column of text, because one of JSON changes its bytes";

type RowsOf = NonNullable<ReportOptions["details"]>;
type Event = Detailed & { readonly key: string };

export class DetailLines {
  readonly #client: Client;
  readonly #call: CallOptions & Trust;
  readonly #rowsOf: RowsOf;
  readonly #notices: LogNotices;
  /** The maker checks its own lines as an auditor will. */
  readonly #check: DetailsCheck<ProvenChange>;
  readonly #proven = new Set<ListedNotice>();
  /** How many rows exist although a notice names them. */
  #returned = 0;
  readonly #returnedDigests: string[] = [];

  constructor(client: Client, trust: Trust, call: CallOptions, rowsOf: RowsOf, notices: LogNotices) {
    this.#client = client;
    this.#call = { ...call, ...trust };
    this.#rowsOf = rowsOf;
    this.#notices = notices;
    this.#check = new DetailsCheck(trust);
  }

  /**
   * Yields the text that follows a page with these changes. It holds one batch of rows at a time.
   */
  async *after(changes: readonly ProvenChange[]): AsyncGenerator<string, void> {
    this.#check.addPage(changes);
    const events = changes.flatMap((change) => {
      const event = detailedIn(change);
      return event === undefined ? [] : [{ ...event, key: new TextDecoder().decode(change.key) }];
    });
    for (let at = 0; at < events.length; at += BATCH_DIGESTS) {
      const batch = events.slice(at, at + BATCH_DIGESTS);
      const rows = await this.#rowsFor(batch);
      // A program appends its notice before it deletes. So this order finds the notice of each gap.
      await this.#notices.catchUp();
      let text = "";
      for (const event of batch) text += await this.#linesOf(event, rows.get(event.digest));
      yield text;
    }
  }

  async end(facts: ExportFacts): Promise<AuditFacts> {
    if (this.#returned > 0) {
      const what = `a report leaves out the details of ${this.#returned} of its events, because a notice has erased them`;
      const which = `The first digests are ${this.#returnedDigests.join(", ")}`;
      process.emitWarning(
        `${what}. Your database still has their rows, or has them again. Delete them. ${which}`,
        "Sealane",
      );
    }
    return { ...facts, ...(await this.#check.end(facts).catch(refuse)) };
  }

  async #rowsFor(events: readonly Event[]): Promise<Map<unknown, unknown>> {
    throwIfAborted(this.#call.signal);
    const rows: unknown = await this.#rowsOf([...new Set(events.map(({ digest }) => digest))]);
    if (!Array.isArray(rows) || rows.some((row) => typeof fieldsOf(row).digest !== "string"))
      throw malformed('"details" must return a list of rows, each with the texts `digest`, `salt` and `text`');
    // A program may delete a text by setting it to null.
    return new Map(rows.filter((row) => fieldsOf(row).text !== null).map((row) => [fieldsOf(row).digest, row]));
  }

  async #linesOf(event: Event, row: unknown): Promise<string> {
    const { book } = this.#notices;
    if (row !== undefined && !book.names(event)) return this.#checked(JSON.stringify(shownOf(event, row)));
    if (row !== undefined && ++this.#returned <= DIGESTS_NAMED_MAX) this.#returnedDigests.push(event.digest);
    const notice = book.excuseFor(event)?.notice;
    if (notice === undefined || this.#proven.has(notice)) return this.#checked("{}");
    const { proof } = await getProof(this.#client, notice.key, { ...this.#call, at: notice.txId });
    await this.#check.addNotice(proof).catch(refuse);
    this.#proven.add(notice);
    return auditFilePage(proof) + this.#checked("{}");
  }

  #checked(line: string): string {
    try {
      this.#check.addLine(line);
    } catch (error) {
      refuse(error);
    }
    return auditFilePage(line);
  }
}

/** No message has the text, which is personal. */
function shownOf({ digest, key }: Event, row: unknown): { readonly salt: string; readonly text: string } {
  const { salt, text } = fieldsOf(row);
  const what = `the row for the details of ${JSON.stringify(key)}`;
  if (typeof salt !== "string" || typeof text !== "string")
    throw malformed(`${what} needs \`salt\` and \`text\` as strings, as \`conceal\` made them. ${KEEP_TEXT}`);
  if (text.length > DETAILS_CHARS_MAX) throw malformed(`${what} has more than ${DETAILS_CHARS_MAX} characters`);
  if (fitsDigest(digest, salt, text)) return { salt, text };
  throw malformed(`${what} does not fit its digest. ${KEEP_TEXT}. Without that row, the report calls them missing`);
}

function refuse(error: unknown): never {
  throw error instanceof ReceiptError ? refusal("a report's notice of erasure", error) : error;
}
