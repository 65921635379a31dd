/**
 * Names what an ordinary program has done to a file on its way to the reader. It only chooses the
 * words of a refusal. A forger can imitate each mishap, so no text here calls a file harmless.
 */
import { decodeAscii } from "@sealane/crypto/input";
import { membersIn } from "./proof/document.js";
import { ReceiptError } from "./receipt/errors.js";

/** The headers of a mail fit into this. */
const START_BYTES = 64 * 1024;
/** Each release's viewer is longer, and has most of its script in a few lines. */
const VIEWER_CHARS_MIN = 50_000;
/** RFC 5322 §2.1.1 allows 998 characters, and some mailers allow more. */
const MAIL_LINE_CHARS_MAX = 4_096;
/** A mailer may mark its line break with `=` or `!`. */
const MAIL_BREAK = /[=!]?[\r\n]+ ?/g;
/** `--json` prints `ok`, and `verify` returns `result`. No evidence has such a member. */
const VERDICT = /[{,]\s*"(ok"\s*:\s*(true|false)|result"\s*:\s*"(proven|limited|refused|unchecked)")/;
const ORIGINAL = "Ask for the original file";
const SAVED = `this page was saved again from a browser, so do not rely on anything that it shows. ${ORIGINAL}`;
const WRAPPED = "its long lines were wrapped, as a mailer does";

/** @param file - It has the form of no kind of evidence. */
export function mishapOfUnknown(file: Uint8Array | string): ReceiptError | undefined {
  const start = decodeAscii(file.slice(0, START_BYTES));
  if (start.startsWith("PK\x03\x04") || start.startsWith("\x1f\ufffd\b"))
    return malformed("this is a zip or gzip archive. Unpack it, and check the original file in it");
  if (start.startsWith("%PDF-")) return malformed(`this is a PDF, and a print proves nothing. ${ORIGINAL}`);
  if (/^From: .?Saved by /.test(start) || isSavedPage(start)) return savedAgain();
  if (/^(From |[\w-]+:)/.test(start) && /^MIME-Version:/im.test(start))
    return malformed("this is a whole email. Save its attachment, and check that original file");
  if (/^"(\{[\s\\nrt]*\\"|<!doctype html)/.test(start))
    return malformed(`its text is in quotes, as JSON.stringify writes it. ${ORIGINAL}`);
  return undefined;
}

/** @param ascii - The file after `decodeAscii`. It begins with a brace. */
export function mishapOfJson(file: Uint8Array | string, ascii: string): ReceiptError | undefined {
  if (/"proof"\s*:\s*"\{\\"format\\":\\"sealane/.test(ascii))
    return malformed(`this is the whole result of proof(). ${ORIGINAL}, which is the text of its member "proof"`);
  if (VERDICT.test(ascii))
    return malformed(`this is a verdict in JSON, which anybody can write. ${ORIGINAL} that it is about`);
  if (/^\{\s*"error"\s*:\s*\{/.test(ascii))
    return malformed("this is an error that a node has answered with. Read it, and ask for the file again");
  const isJson = (text: Uint8Array | string): boolean => Object.keys(membersIn(text)).length > 0;
  const isWrapped = ascii.includes("\n") && !isJson(file) && isJson(ascii.replace(MAIL_BREAK, ""));
  return isWrapped && !isJson(ascii) ? malformed(`${WRAPPED}. ${ORIGINAL} in a zip archive`) : undefined;
}

/** A browser drops the line end that our pages have before their head. */
export function isSavedPage(html: string): boolean {
  return /^(<![^>]*>\s*){0,4}<html[^>]*><head>/.test(html) && /sealane/i.test(html);
}

export function savedAgain(): ReceiptError {
  return malformed(SAVED);
}

export function isWrappedViewer(viewer: string): boolean {
  return viewer.length > VIEWER_CHARS_MIN && viewer.split("\n").every(({ length }) => length <= MAIL_LINE_CHARS_MAX);
}

export function wrappedReport(code: ReceiptError["code"]): ReceiptError {
  const warning = "That has changed its page and script, and can hide any other change, so do not open it in a browser";
  return new ReceiptError(code, `${WRAPPED}. ${warning}. ${ORIGINAL} in a zip archive`);
}

function malformed(why: string): ReceiptError {
  return new ReceiptError("malformed", why);
}
