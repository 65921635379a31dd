/**
 * The data in a report. The page in the file and the command both read it with this code.
 * Each item is one line of ASCII:
 *
 *     …                           the viewer: HTML with its style and its script
 *     <div hidden><plaintext>
 *     {"version":1,"serviceCertificate":"…"}
 *     {…}                         a page of the export, one or more times
 *     end
 *
 * No tag can end `<plaintext>` (the HTML Standard, "PLAINTEXT state"), so a browser takes the whole
 * rest of the file as text, exactly as any other reader does. No line of the data may contain `<`,
 * so a browser cannot be made to begin at a later place.
 */
import { decodeAscii, decodeTextStream, InputError } from "@sealane/crypto/input";
import { WireError } from "@sealane/wire";
import { isSavedPage, isWrappedViewer, savedAgain, wrappedReport } from "../mishaps.js";
import { membersIn, PROOF_BYTES_MAX } from "../proof/document.js";
import { ReceiptError } from "../receipt/errors.js";
import { type FileTimestamp, fileTimestamps, hasFork } from "../timestamp/stamps.js";

export const DATA_START = "<div hidden><plaintext>";
const DATA_END = "end";
/** Version 2 may have a checkpoint, callers, a state, a title or an issuer. */
const VERSION = 2;
/** Version 3 has a time stamp of entries of which a restore has lost some. */
const FORK_VERSION = 3;
/** Version 4 has a time zone. It may have all that the earlier ones have. */
const ZONE_VERSION = 4;
/**
 * Exactly the files with the details of their events have version 5. They may have all else too.
 */
const DETAILS_VERSION = 5;
/** The form of a name such as `Europe/Berlin`, or of an offset such as `+05:30`. */
const ZONE = /^[\w+/:-]{1,64}$/;
/** A page has about 24 MiB at most. An escape of `auditFilePage` counts as one character. */
const LINE_CHARS_MAX = PROOF_BYTES_MAX;
/** An escape of `auditFilePage`, an escaped backslash, or an escape that the next piece ends. */
const ESCAPE = /\\(?:u(003c|007f|(?!00[0-7])[\da-f]{4})|\\|((?:u[\da-f]{0,3})?)$)/g;
/** Ours has about 100 kB. */
const VIEWER_CHARS_MAX = 4 * 1024 * 1024;
/** A short line that names a format, and one with a path, may come before the first page. */
const LINES_TO_FIRST_PAGE = 3;
/** How much of a file `isAuditFile` needs. */
export const HEAD_BYTES = 64;

/** What a file has before its first page. Nothing signs it. */
export interface AuditFileHead {
  /** The HTML and the script that a browser runs, without blank lines. */
  readonly viewer: string;
  /** In PEM. Anybody can make a file with a certificate of their own. */
  readonly serviceCertificate: string;
  /** A note with its cosignatures. The line before each page then has the path to it. */
  readonly checkpoint?: string | undefined;
  readonly timestamps?: readonly FileTimestamp[] | undefined;
  /** The maker of the file has chosen these two texts. */
  readonly title?: string | undefined;
  readonly issuer?: string | undefined;
  /** The page shows times in this zone, such as `Europe/Berlin`. */
  readonly timeZone?: string | undefined;
  /** Each page is followed by the details of its events. */
  readonly hasDetails?: boolean | undefined;
}

/** Whether a file begins as a web page does, and so is no other kind of proof. Give 64 bytes. */
export function isAuditFile(firstBytes: Uint8Array): boolean {
  return /^\s*<!doctype html/i.test(decodeAscii(firstBytes.subarray(0, HEAD_BYTES)));
}

/**
 * Yields the lines of the data, and holds only one at a time. It runs no script and proves nothing.
 * @throws {ReceiptError} `malformed` or `too-large`, possibly after the last line.
 */
export async function* readAuditLines(
  chunks: AsyncIterable<Uint8Array>,
  onHead?: (head: AuditFileHead) => void,
): AsyncGenerator<string, void> {
  let isInPages = false;
  const lines = splitLines(decodeTextStream(chunks), () => isInPages);
  let viewer = "";
  try {
    viewer = await readViewer(lines);
    const first = await readFirstLine(lines);
    onHead?.({ viewer, ...first });
    isInPages = true;
    yield* readPages(lines);
  } catch (error) {
    if (error instanceof ReceiptError && isWrappedViewer(viewer)) {
      // A mailer wraps the data too. If that is whole, somebody has changed only the viewer.
      if (error.code === "malformed" || (await hasBrokenLine(lines))) throw wrappedReport(error.code);
    }
    throw error instanceof InputError ? new ReceiptError("malformed", `the file is damaged: ${error.message}`) : error;
  } finally {
    await lines.return();
  }
}

export function firstLine(
  serviceCertificate: string,
  {
    version = 1,
    checkpoint,
    timestamps,
    title,
    issuer,
    timeZone,
    hasDetails,
  }: { readonly version?: 1 | 2 | undefined } & Omit<AuditFileHead, "viewer" | "serviceCertificate"> = {},
): string {
  const stamps = timestamps && fileTimestamps.write(timestamps);
  let needed: number = (title ?? issuer) === undefined ? version : VERSION;
  if (hasFork(timestamps)) needed = FORK_VERSION;
  if (timeZone !== undefined) needed = ZONE_VERSION;
  if (hasDetails) needed = DETAILS_VERSION;
  return auditFilePage(
    JSON.stringify({
      version: needed,
      serviceCertificate,
      title,
      issuer,
      timeZone,
      checkpoint,
      timestamps: stamps,
    }),
  );
}

/** Whether a file can name this zone, and this runtime knows it. */
export function isTimeZone(name: unknown): name is string {
  try {
    return typeof name === "string" && ZONE.test(name) && Boolean(new Intl.DateTimeFormat("en", { timeZone: name }));
  } catch (error) {
    if (error instanceof RangeError) return false;
    throw error;
  }
}

/** @param json - One page of an export. Its spelling may change, but never its value. */
export function auditFilePage(json: string): string {
  const escaped = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
  // JSON has line ends only between its tokens, and the other characters only inside strings.
  return `${json.replace(/[\r\n]/g, "").replace(/[<\x7f-\uffff]/g, escaped)}\n`;
}

export function auditFileEnd(): string {
  return `${DATA_END}\n`;
}

/** Yields the lines that are not blank, without blanks at their ends. LF, CR or both end a line. */
export function linesOf(pieces: AsyncIterable<string> | Iterable<string>): AsyncGenerator<string, void> {
  return splitLines(pieces, () => false);
}

/** @param isPage - The escapes of a page are undone piece by piece, which saves memory. */
async function* splitLines(
  pieces: AsyncIterable<string> | Iterable<string>,
  isPage: () => boolean,
): AsyncGenerator<string, void> {
  let line = "";
  let openEscape = "";
  for await (const piece of pieces) {
    for (const [index, part] of piece.split(/[\r\n]+/).entries()) {
      if (index > 0) {
        const whole = (line + openEscape).trimEnd();
        [line, openEscape] = ["", ""];
        if (whole !== "") yield whole;
      }
      const [text, open] = isPage() ? unescaped(openEscape + part) : [part, ""];
      [line, openEscape] = [line + text, open];
      if (line.length > LINE_CHARS_MAX) throw new ReceiptError("too-large", "a line of the file has more than 64 MiB");
    }
  }
  const last = (line + openEscape).trimEnd();
  if (last !== "") yield last;
}

async function readViewer(lines: AsyncIterator<string>): Promise<string> {
  let viewer = "";
  while (viewer.length <= VIEWER_CHARS_MAX) {
    const line = await lines.next();
    if (line.done === true) break;
    if (line.value === DATA_START) return viewer.slice(0, -1);
    viewer += `${line.value}\n`;
  }
  if (isSavedPage(viewer)) throw savedAgain();
  throw new ReceiptError("malformed", "this page holds no export. It is cut off, or is not a report");
}

async function hasBrokenLine(lines: AsyncIterator<string>): Promise<boolean> {
  for (let count = 0; count < LINES_TO_FIRST_PAGE; count++) {
    // The file is refused already, and a second fault must not hide the first.
    const line = await lines.next().catch(() => undefined);
    if (line === undefined || line.done === true || line.value === DATA_END) break;
    if (!line.value.startsWith("{") || !line.value.endsWith("}")) return true;
  }
  return false;
}

/**
 * Reads the first line after `DATA_START`.
 * @returns The certificate that the file carries. Anybody can have put it there.
 */
export async function readCertificate(lines: AsyncIterator<string>): Promise<string> {
  return (await readFirstLine(lines)).serviceCertificate;
}

/** Like `readCertificate`, for all that the line has. */
export async function readFirstLine(lines: AsyncIterator<string>): Promise<Omit<AuditFileHead, "viewer">> {
  const line = await lines.next();
  if (line.done === true) throw cutOff();
  const { version, serviceCertificate, checkpoint, timestamps, title, issuer, timeZone, ...others } = membersIn(
    line.value,
  );
  if (typeof version === "number" && version > DETAILS_VERSION)
    throw new ReceiptError("malformed", `the file has version ${version}. Use a newer release of Sealane`);
  const hasDetails = version === DETAILS_VERSION;
  const hasZone = version === ZONE_VERSION || (hasDetails && timeZone !== undefined);
  const isKnown =
    (hasDetails ||
      version === VERSION ||
      version === FORK_VERSION ||
      version === ZONE_VERSION ||
      (version === 1 && (checkpoint ?? title ?? issuer) === undefined)) &&
    Object.keys(others).length === 0;
  const hasText =
    typeof serviceCertificate === "string" &&
    isOptionalText(checkpoint) &&
    isOptionalText(title) &&
    isOptionalText(issuer) &&
    isOptionalText(timeZone) &&
    (hasZone ? ZONE.test(timeZone ?? "") : timeZone === undefined);
  try {
    const stamps = timestamps === undefined ? undefined : fileTimestamps.read(timestamps);
    const fitsForks = hasDetails || version === ZONE_VERSION || hasFork(stamps) === (version === FORK_VERSION);
    if (isKnown && hasText && fitsForks && !line.value.includes("<")) {
      const head = {
        serviceCertificate,
        checkpoint,
        title,
        issuer,
        ...(timeZone !== undefined && { timeZone }),
        ...(hasDetails && { hasDetails }),
      };
      if (timestamps === undefined) return head;
      if (checkpoint !== undefined) return { ...head, timestamps: stamps };
    }
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof WireError)) throw error;
  }
  throw new ReceiptError("malformed", "the first line of the file's data is damaged");
}

function isOptionalText(value: unknown): value is string | undefined {
  return value === undefined || typeof value === "string";
}

/** Yields the pages after the first line, and throws unless the file ends as it must. */
async function* readPages(lines: AsyncIterable<string>): AsyncGenerator<string, void> {
  let hasEnded = false;
  for await (const line of lines) {
    if (hasEnded) throw new ReceiptError("malformed", "something was added after the end of the file");
    if (line.trim() === DATA_END) hasEnded = true;
    else if (line.endsWith("}")) yield line;
    else throw cutOff();
  }
  if (!hasEnded) throw cutOff();
}

/** Undoes the escapes of `auditFilePage` in a piece of a page. */
function unescaped(piece: string): [text: string, openEscape: string] {
  if (piece.startsWith("</plaintext></div>")) throw savedAgain();
  if (piece.includes("<")) throw new ReceiptError("malformed", "HTML was added to the file's data");
  let openEscape = "";
  const text = piece.replace(ESCAPE, (all, code: string | undefined, open: string | undefined) => {
    if (code !== undefined) return String.fromCharCode(Number.parseInt(code, 16));
    if (open === undefined) return all;
    openEscape = all;
    return "";
  });
  return [text, openEscape];
}

function cutOff(): ReceiptError {
  return new ReceiptError("malformed", "the file is cut off or damaged. Ask for it again");
}
