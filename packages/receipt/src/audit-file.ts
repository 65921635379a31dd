/** The report with its viewer. `@sealane/verify` describes and checks the data in it. */

import { createHash } from "node:crypto";
import { VIEWER } from "@sealane/receipt/viewer/internal";
import { DATA_START, firstLine, readAuditLines } from "@sealane/verify/parts";
import { ANY, checkOptions, FLAG } from "@sealane/wire/internal";

/** The SHA-256 of the viewer of each earlier release. */
const EARLIER_VIEWERS = [
  "97b054d71fae9a129233128bbcc995679f4febd1cd08f881c538e86dc7a9f985", // 0.3.0
  "b18b862ba2dce23fbd45b0b9f7b4bcf191ebcbe93495483bfaf7fb03949f18c0", // 0.4.0
  "6fbf2231f4a70bf402c2d2047e69e17105daea2a02b24c068602d87966b10e6c", // 0.5.0
  "10a16411fae8d36267d65eeecb1edc8d1b68ae02e4f15e104b209c0de669ac96", // 0.6.0
];

/** What a file says before its first page. */
export interface AuditFileStart {
  /** In PEM. It proves nothing, because anybody can make a file with a certificate of their own. */
  readonly serviceCertificate: string;
  /**
   * Whether the HTML and the script are exactly those of this release or an earlier one. If not, a
   * later release wrote the file or somebody changed it, and a browser may show anything.
   */
  readonly hasOwnViewer: boolean;
}

export interface AuditFileOptions {
  /** A file with callers or a state needs 2. Release 0.3.0 reads only 1, which is the default. */
  readonly version?: 1 | 2;
  /** Nothing signs the title and the issuer of the report. With either, the file has version 2. */
  readonly title?: string | undefined;
  readonly issuer?: string | undefined;
  /** The page shows times in this zone, such as `Europe/Berlin`. The file then has version 4. */
  readonly timeZone?: string | undefined;
  /** The details of events will follow each page. The file then has version 5. */
  readonly hasDetails?: boolean | undefined;
}

/**
 * The text before the first page.
 * @param serviceCertificate - In PEM. The page checks with it until the reader chooses another.
 * @example
 * const html = auditFileStart(pem) + pages.map(auditFilePage).join("") + auditFileEnd();
 */
export function auditFileStart(serviceCertificate: string, options: AuditFileOptions = {}): string {
  checkOptions("auditFileStart", options, {
    version: [1, 2],
    title: ANY,
    issuer: ANY,
    timeZone: ANY,
    hasDetails: FLAG,
  });
  return `${VIEWER}\n${DATA_START}\n${firstLine(serviceCertificate, options)}`;
}

/** Whether this release, or an earlier one, writes exactly this viewer. */
export function isOwnViewer(viewer: string): boolean {
  return viewer === VIEWER || EARLIER_VIEWERS.includes(createHash("sha256").update(viewer).digest("hex"));
}

/**
 * Yields the pages of the export, and holds only one at a time. It runs no script, and proves
 * nothing: give each page to an `AuditFileCheck`.
 * @param onStart - It is called before the first page.
 * @throws {ReceiptError} `malformed` or `too-large`, possibly after the last page.
 */
export function readAuditFile(
  chunks: AsyncIterable<Uint8Array>,
  onStart?: (start: AuditFileStart) => void,
): AsyncGenerator<string, void> {
  return readAuditLines(chunks, ({ viewer, serviceCertificate }) =>
    onStart?.({ serviceCertificate, hasOwnViewer: isOwnViewer(viewer) }),
  );
}
