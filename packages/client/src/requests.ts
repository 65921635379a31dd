/**
 * Makes requests from what a caller passes. All that cannot be sent as it was meant is refused with
 * `malformed`.
 */
import { fieldsOf, formatTxId, parseTxId, utf8, WireError } from "@sealane/wire";
import { isRecordKey, KEY_RULE, writeJson } from "@sealane/wire/api";
import type { Headers, Reply } from "@sealane/wire/session";
import type { Request } from "./carriers/carrier.js";
import { malformed } from "./errors.js";
import type { CallRequest } from "./interface.js";

/** A request, and how to read its answer. */
export interface Asked<T> extends Request {
  /** Reads a successful answer. @throws {WireError} */
  readonly read: (reply: Reply) => T;
}

const NO_HEADERS: Headers = {};
const NO_BODY = new Uint8Array();
/** `fetch` would ask for another path: it resolves dot segments, and reads `\` as `/`. */
const LEADS_ELSEWHERE = /^[^?]*(?:\\|\/(?:\.|%2e){1,2}(?:[/?]|$))|#/i;

export function get<T>(path: string, read: (reply: Reply) => T): Asked<T> {
  return { method: "GET", path, headers: NO_HEADERS, body: NO_BODY, read };
}

export function write<T>(
  method: "PUT" | "POST" | "DELETE",
  path: string,
  body: string,
  read: (reply: Reply) => T,
): Asked<T> {
  return { method, path, headers: NO_HEADERS, body: utf8(body), read };
}

/** Puts parameters into `"METHOD /path/:param"`. */
export function requestTo(endpoint: string, { params, query, headers, body }: CallRequest): Request {
  const [method = "", pattern = "", ...rest] = `${endpoint}`.split(" ");
  if (rest.length > 0 || LEADS_ELSEWHERE.test(pattern)) {
    throw malformed('an endpoint has the form "METHOD /path/:name"');
  }
  const parts = pattern.split("/").map((part) => {
    if (!part.startsWith(":")) return part;
    const name = part.slice(1);
    const value = params?.[name];
    if (value === undefined) throw malformed(`"${endpoint}" needs the parameter "${name}"`);
    const segment = escaped(value, name);
    if (/^\.{0,2}$/.test(segment)) throw malformed(`the parameter "${name}" must not be empty, "." or ".."`);
    return segment;
  });
  return {
    method,
    path: withQuery(parts.join("/"), query),
    headers: headersOf(headers),
    body: body === undefined ? NO_BODY : utf8(jsonText(body)),
  };
}

/** A list becomes a repeated parameter. */
export function withQuery(path: string, query: CallRequest["query"]): string {
  const pairs = entriesOf(query, "query").flatMap(([name, given]) =>
    given === undefined ? [] : [given].flat().map((value) => `${escaped(name, name)}=${escaped(value, name)}`),
  );
  return pairs.length === 0 ? path : `${path}${path.includes("?") ? "&" : "?"}${pairs.join("&")}`;
}

/**
 * Reads headers as HTTP does: the case of a name does not count, and neither does white space
 * around a value, such as the line end of a key file.
 */
export function headersOf(given: Headers | undefined): Headers {
  if (given === undefined) return NO_HEADERS;
  const headers = new Map<string, string>();
  for (const [name, value] of entriesOf(given, "headers")) {
    if (value === undefined) continue;
    const lower = name.toLowerCase();
    if (headers.has(lower)) throw malformed(`the header "${lower}" is given twice`);
    headers.set(lower, textOf(value, name).trim());
  }
  return Object.fromEntries(headers);
}

/** The parameter `if`. */
export function conditionOf(condition: string | undefined): readonly string[] {
  if (condition === undefined) return [];
  return [`if=${condition === "absent" ? condition : txIdText(condition)}`];
}

/**
 * What a `call` changes, as far as the client can tell. A path names what `PUT`, `PATCH` and
 * `DELETE` change (RFC 9110 §9.3), but `POST` may do anything.
 */
export function recordsOf({ method, path }: Request, body: unknown): string[] {
  const [target = ""] = path.split("?");
  if (method === "POST") {
    const { records } = fieldsOf(target === "/records" ? body : undefined);
    return Array.isArray(records) ? records.map((item) => `${fieldsOf(item)[0] ?? fieldsOf(item).key}`) : [];
  }
  const [, key] = /^\/records\/([^/]+)$/.exec(target) ?? [];
  try {
    if (key !== undefined) return [decodeURIComponent(key)];
  } catch {
    // The node refuses this path.
  }
  return [target];
}

export function recordPath(key: string): string {
  // Release 0.1.0 could store these two keys. A URL keeps them only if they are escaped twice.
  return `/records/${key === "." || key === ".." ? "%252E".repeat(key.length) : encodeURIComponent(recordKey(key))}`;
}

export function recordKey(key: string): string {
  if (isRecordKey(key)) return key;
  throw malformed(`a key has ${KEY_RULE}`);
}

export function jsonText(value: unknown): string {
  let text: string;
  try {
    text = writeJson(value);
  } catch (cause) {
    throw malformed(cause instanceof WireError ? cause.message : "the value cannot be written as JSON", cause);
  }
  valueGuard.check?.(text);
  return text;
}

/** `conceal` sets this once it has made a row, so that other programs pay nothing for it. */
export const valueGuard: { check?: (json: string) => void } = {};

export function txIdText(txId: string): string {
  try {
    return formatTxId(parseTxId(txId));
  } catch (cause) {
    throw malformed(cause instanceof WireError ? cause.message : "this is not a transaction id", cause);
  }
}

/** A promise, a `Map` or `Headers` would look empty. */
function entriesOf(given: unknown, what: string): [string, unknown][] {
  const all = fieldsOf(given);
  if (typeof given === "string" || given instanceof Promise || Symbol.iterator in all)
    throw malformed(`\`${what}\` must be a plain object`);
  return Object.entries(all);
}

/** Programs without types also pass numbers, or an object that knows its text, such as an id. */
function textOf(value: unknown, name: string): string {
  if (typeof value === "string") return value;
  const text = value?.toString?.();
  if (text === undefined || text.startsWith("[object ")) throw malformed(`"${name}" must be a text`);
  return text;
}

function escaped(value: unknown, name: string): string {
  const text = textOf(value, name);
  if (/\p{Cs}/u.test(text)) throw malformed(`"${name}" is not well-formed Unicode`);
  // `fetch` would escape the quote, and a redirect must name the path that the client asked for.
  return encodeURIComponent(text).replaceAll("'", "%27");
}
