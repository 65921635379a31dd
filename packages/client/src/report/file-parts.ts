/** Joins checked pages into the text of a report (docs/spec/proofs.md §7). */
import { auditFileEnd, auditFilePage, auditFileStart } from "@sealane/receipt/audit";
import { CALLERS_LINE, membersIn } from "@sealane/verify/parts";
import { malformed } from "../errors.js";
import type { ExportPage, ProvenChange } from "../proofs.js";

const NO_CALLERS =
  'a report with a prefix may be for one customer, and "callers" would show all users. Leave that option out';

export interface FileSource<Facts> {
  readonly pem: string;
  /** Release 0.3.0 reads only version 1, which has no state. A file with callers gets 2 anyway. */
  readonly version: 1 | 2;
  readonly title?: string | undefined;
  readonly issuer?: string | undefined;
  readonly timeZone?: string | undefined;
  /** The records of all users. A file with a prefix is for one customer, so it refuses them. */
  readonly callers?: AsyncIterable<ExportPage> | undefined;
  readonly pages: AsyncIterable<ExportPage<Facts>>;
  /** Gives the lines that follow each page, and adds what they show to the facts. */
  readonly details?:
    | { after(changes: readonly ProvenChange[]): AsyncIterable<string>; end(facts: Facts): Promise<Facts> }
    | undefined;
}

/** The start waits for the first page, so that a refusal comes before a web server says 200. */
export async function* fileParts<Facts>(
  { pem, version, title, issuer, timeZone, callers, pages, details }: FileSource<Facts>,
  onPage: (page: Omit<ExportPage<Facts>, "page">) => void,
): AsyncGenerator<string, void> {
  let start: string | undefined;
  for await (const { page, ...read } of pages) {
    if (start === undefined) {
      // The page has the prefix that counts, because an endpoint may choose one itself.
      if (callers !== undefined && membersIn(page).prefix !== "") throw malformed(NO_CALLERS);
      const head = { title, issuer, timeZone, hasDetails: details !== undefined };
      start = auditFileStart(pem, { version: callers === undefined ? version : 2, ...head });
      if (callers !== undefined) start += auditFilePage(CALLERS_LINE);
      for await (const each of callers ?? []) {
        yield start + auditFilePage(each.page);
        start = "";
      }
    }
    let text = start + auditFilePage(page);
    for await (const lines of details?.after(read.changes) ?? []) {
      yield text + lines;
      text = "";
    }
    onPage(details && read.facts !== undefined ? { ...read, facts: await details.end(read.facts) } : read);
    if (text !== "") yield text;
    start = "";
  }
  yield auditFileEnd();
}
