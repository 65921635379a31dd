/**
 * Translates between HTTP as other programs speak it (RFC 9110, 9111 and 9112) and the one form of
 * requests and answers that the core knows.
 */
import type { IncomingHttpHeaders, IncomingMessage, OutgoingHttpHeaders } from "node:http";
import { decodeText, InputError } from "@sealane/crypto/input";
import { utf8 } from "@sealane/wire";
import type { App } from "../../app/app.js";
import { malformed, RequestError } from "../../base/errors.js";
import { allowsBody, withStatus } from "../../base/http.js";
import { type Answer, BODY_BYTES_MAX, BODY_TOO_LARGE } from "../../base/request.js";

const TARGET_CHARS_MAX = 4_096;
/** A path, in the printable characters of ASCII except the space. */
const PLAIN_TARGET = /^\/[!-~]*$/;
const INVALID_TARGET = malformed(
  'The path must begin with "/" and be in ASCII. Write other characters as escapes, such as %C3%AB.',
);
/** The first bytes of the byte order marks of UTF-8 and UTF-16. No JSON text begins with one. */
const MARK_BYTES = [0xef, 0xfe, 0xff];

/**
 * Returns path and query. Proxies send the whole URL (RFC 9112 §3.2.2).
 * @throws RequestError `malformed`.
 */
export function targetOf({ url = "" }: IncomingMessage): string {
  const target = url.startsWith("/") ? url : url.replace(/^https?:\/\/[^/?]*\/?/i, "/");
  if (target.length > TARGET_CHARS_MAX) {
    throw withStatus(
      malformed(`Path and query have more than ${TARGET_CHARS_MAX} characters. Make them shorter.`),
      414,
    );
  }
  if (PLAIN_TARGET.test(target)) return target;
  throw INVALID_TARGET;
}

/** @throws RequestError `malformed` for headers that the node would have to guess about. */
export function checkHeaders({ headers, rawHeaders }: IncomingMessage): void {
  const coding = headers["content-encoding"];
  if (coding !== undefined && coding.toLowerCase() !== "identity") {
    const error = malformed("This service takes no compressed bodies. Send the JSON as it is.");
    throw withStatus(error, 415, { "accept-encoding": "identity" });
  }
  // Node.js keeps only the first of them.
  if (headers.authorization === undefined) return;
  if (rawHeaders.filter((name, index) => index % 2 === 0 && name.toLowerCase() === "authorization").length > 1) {
    throw malformed('The header "authorization" is given more than once. Give it once.');
  }
}

/**
 * Picks the headers that the application reads. A `tracestate` never fails a request: it may have
 * tabs, and a receiver may discard an invalid one (W3C Trace Context, section 3.3).
 */
export function headersNamed(names: readonly string[], headers: IncomingHttpHeaders): Record<string, string> {
  const read: Record<string, string> = {};
  for (const name of names) {
    const value = headers[name];
    if (value === undefined) continue;
    if (name !== "tracestate") read[name] = String(value);
    else if (/^[\t -~]*$/.test(String(value))) read[name] = String(value).replaceAll("\t", " ");
  }
  return read;
}

/**
 * Windows saves files with a byte order mark, and curl sends a file as it is.
 * @returns the body in UTF-8 without a mark. @throws RequestError `malformed`, `too-large`.
 */
export function plainBody(body: Uint8Array): Uint8Array {
  if (!MARK_BYTES.includes(body[0] ?? 0)) return body;
  try {
    const plain = utf8(decodeText(body));
    if (plain.length > BODY_BYTES_MAX) throw BODY_TOO_LARGE;
    return plain;
  } catch (error) {
    throw error instanceof InputError ? malformed(`The body is invalid: ${error.message}.`) : error;
  }
}

/**
 * No cache may keep an answer. It would serve old data, and it does not know that `x-api-key`
 * belongs to one caller (RFC 9111 §3.5 knows only `authorization`).
 */
export const NO_STORE = { "cache-control": "no-store" } as const;

/** @param challenge - See `challengeOf`. */
export function headersOf(
  { status, body, contentType, location, headers }: Answer,
  challenge = OWN_CHALLENGE,
): OutgoingHttpHeaders {
  const all: OutgoingHttpHeaders = { ...NO_STORE, ...headers };
  if (allowsBody(status)) {
    all["content-type"] = contentType ?? "application/json";
    all["content-length"] = body.length;
  } else if (status === 205) all["content-length"] = 0;
  if (location !== undefined) all.location = location;
  if (status === 401) all["www-authenticate"] = challenge;
  if (status === 503) all["retry-after"] = "1";
  return all;
}

/** RFC 9110 §15.5.2: a 401 says how to log in. Only tokens have a registered scheme. */
export function challengeOf({ issuers }: Pick<App, "issuers">): string {
  return issuers.length > 0 ? 'Bearer realm="sealane"' : OWN_CHALLENGE;
}

const OWN_CHALLENGE = 'Sealane realm="sealane"';

/** The refusal of a request that the parser of Node.js cannot read. Undefined if nobody listens. */
export function unreadable(code: string | undefined): RequestError | undefined {
  if (code === "HPE_HEADER_OVERFLOW") {
    return withStatus(
      new RequestError("too-large", "The path and the headers have more than 16 KiB. Send fewer."),
      431,
    );
  }
  if (code === "ERR_HTTP_REQUEST_TIMEOUT") {
    return withStatus(new RequestError("timeout", "The request did not arrive in time. Send it again."), 408);
  }
  if (code === "HPE_INVALID_URL") return INVALID_TARGET;
  return code?.startsWith("HPE_")
    ? malformed("This is not a valid request of HTTP/1.1. Check its path and headers.")
    : undefined;
}
