/** The auditor's file as a whole: the viewer, and the data that `lines.ts` describes. */
import { readFileSync } from "node:fs";
import { decodeAscii, decodeTextStream, InputError } from "@sealane/crypto/input";
import { ReceiptError } from "@sealane/ledger/receipt";
import { DATA_START, firstLine, linesOf, readCertificate, readPages } from "@sealane/verify/parts";

/** The build creates it. This relative path works from `src` and from `dist`. */
const VIEWER = new URL("../../dist/audit.html", import.meta.url);
/** Ours has about 100 kB. */
const VIEWER_CHARS_MAX = 4 * 1024 * 1024;

/** What a file says before its first page. */
export interface AuditFileStart {
  /** In PEM. It proves nothing, because anybody can make a file with a certificate of their own. */
  readonly serviceCertificate: string;
  /**
   * Whether the HTML and the script are exactly those that this release writes. If not, another
   * release wrote the file or somebody changed it, and a browser may show anything.
   */
  readonly hasOwnViewer: boolean;
}

/**
 * The text before the first page.
 * @param serviceCertificate - In PEM. The page checks with it until the reader chooses another.
 * @example
 * const html = auditFileStart(pem) + pages.map(auditFilePage).join("") + auditFileEnd();
 */
export function auditFileStart(serviceCertificate: string): string {
  return `${ownViewer()}\n${DATA_START}\n${firstLine(serviceCertificate)}`;
}

/** Whether a file begins as a web page does, and so is no other kind of proof. Give 64 bytes. */
export function isAuditFile(firstBytes: Uint8Array): boolean {
  return /^\s*<!doctype html/i.test(decodeAscii(firstBytes.subarray(0, 64)));
}

/**
 * Yields the pages of the export, and holds only one at a time. It runs no script, and proves
 * nothing: give each page to an `AuditFileCheck`.
 * @param onStart - It is called before the first page.
 * @throws {ReceiptError} `malformed` or `too-large`, possibly after the last page.
 */
export async function* readAuditFile(
  chunks: AsyncIterable<Uint8Array>,
  onStart?: (start: AuditFileStart) => void,
): AsyncGenerator<string, void> {
  const lines = linesOf(decodeTextStream(chunks));
  try {
    const viewer = await readViewer(lines);
    const serviceCertificate = await readCertificate(lines);
    onStart?.({ serviceCertificate, hasOwnViewer: viewer === ownViewer() });
    yield* readPages(lines);
  } catch (error) {
    throw error instanceof InputError ? new ReceiptError("malformed", `the file is damaged: ${error.message}`) : error;
  } finally {
    await lines.return();
  }
}

async function readViewer(lines: AsyncIterator<string>): Promise<string> {
  let viewer = "";
  while (viewer.length <= VIEWER_CHARS_MAX) {
    const line = await lines.next();
    if (line.done === true) break;
    if (line.value === DATA_START) return viewer.slice(0, -1);
    viewer += `${line.value}\n`;
  }
  throw new ReceiptError("malformed", "this page holds no export. It is cut off, or is not an auditor's file");
}

/** It has no blank line. */
function ownViewer(): string {
  try {
    return readFileSync(VIEWER, "utf8");
  } catch (cause) {
    throw new Error("the page for auditors is not built. Run pnpm build first", { cause });
  }
}
