/**
 * The data in an auditor's file. The page in the file and `readAuditFile` both read it with this
 * code. Each item is one line of ASCII:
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
import { ReceiptError } from "../receipt/errors.js";

export const DATA_START = "<div hidden><plaintext>";
const DATA_END = "end";
const VERSION = 1;
/** A page has at most 32 MiB, and an escape has six characters. */
const LINE_CHARS_MAX = 200 * 1024 * 1024;

export function firstLine(serviceCertificate: string): string {
  return auditFilePage(JSON.stringify({ version: VERSION, serviceCertificate }));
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

/** Yields the lines that are not blank. A line may end with LF, CR or both. */
export async function* linesOf(pieces: AsyncIterable<string> | Iterable<string>): AsyncGenerator<string, void> {
  let line = "";
  for await (const piece of pieces) {
    for (const [index, part] of piece.split(/[\r\n]+/).entries()) {
      if (index > 0) {
        if (line.trim() !== "") yield line;
        line = "";
      }
      line += part;
      if (line.length > LINE_CHARS_MAX) throw new ReceiptError("too-large", "a line of the file has more than 200 MiB");
    }
  }
  if (line.trim() !== "") yield line;
}

/**
 * Reads the first line after `DATA_START`.
 * @returns The certificate that the file carries. Anybody can have put it there.
 */
export async function readCertificate(lines: AsyncIterator<string>): Promise<string> {
  const line = await lines.next();
  if (line.done === true) throw cutOff();
  const { version, serviceCertificate } = fieldsOf(line.value);
  if (typeof version === "number" && version > VERSION)
    throw new ReceiptError("malformed", `the file has version ${version}. Use a newer release of Sealane`);
  if (version !== VERSION || typeof serviceCertificate !== "string" || line.value.includes("<"))
    throw new ReceiptError("malformed", "the first line of the file's data is damaged");
  return serviceCertificate;
}

/** Yields the pages after the first line, and throws unless the file ends as it must. */
export async function* readPages(lines: AsyncIterable<string>): AsyncGenerator<string, void> {
  let hasEnded = false;
  for await (const line of lines) {
    if (hasEnded) throw new ReceiptError("malformed", "something was added after the end of the file");
    if (line.trim() === DATA_END) hasEnded = true;
    else if (line.includes("<")) throw new ReceiptError("malformed", "HTML was added to the file's data");
    else if (line.trimEnd().endsWith("}")) yield unescaped(line);
    else throw cutOff();
  }
  if (!hasEnded) throw cutOff();
}

/** Undoes the escapes of `auditFilePage`, which can make a page too long for the verifier. */
function unescaped(line: string): string {
  return line.replace(/\\(?:u(003c|007f|(?!00[0-7])[\da-f]{4})|\\)/g, (all, code: string | undefined) =>
    code === undefined ? all : String.fromCharCode(Number.parseInt(code, 16)),
  );
}

function fieldsOf(line: string): { readonly version?: unknown; readonly serviceCertificate?: unknown } {
  try {
    return JSON.parse(line) ?? {};
  } catch {
    return {};
  }
}

function cutOff(): ReceiptError {
  return new ReceiptError("malformed", "the file is cut off or damaged. Ask for it again");
}
