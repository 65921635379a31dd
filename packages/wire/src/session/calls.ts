/**
 * Clients' requests and the answers to them, many in one list. A session carries them between a
 * client and a node. Forwarded records carry them between a backup and the primary.
 *
 *     calls     u32 count | for each call: u64 id | u32 length ‖ method | u32 length ‖ path |
 *               u32 count of headers | for each header: u32 length ‖ name, u32 length ‖ value |
 *               u32 length ‖ body
 *     replies   u32 count | for each reply: u64 id | u8 more | u32 status |
 *               headers, as in a call | u32 length ‖ body
 */
import { fromUtf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { Reader, Writer } from "../codec.js";

/** Maximum length of a path, including its query. */
export const CALL_PATH_BYTES_MAX = 8 * 1024;
/** Maximum length of all headers of one call or reply, with their length fields. */
export const CALL_HEADERS_BYTES_MAX = 16 * 1024;
/** The id and the length fields of a call. */
const CALL_HEAD_BYTES = 24;
/** The length fields of one header. */
const HEADER_HEAD_BYTES = 8;
export const METHOD_BYTES_MAX = 16;
const METHOD = /^[A-Z]{1,16}$/;
const PATH = /^\/[!-~]*$/;
const HEADER_NAME = /^[a-z][0-9a-z_-]*$/;
const HEADER_VALUE = /^[ -~]*$/;
const COUNT_BYTES = 4;
/**
 * The shortest call and the shortest reply. They bound how many items a list of a given length can
 * hold.
 */
const CALL_BYTES_MIN = CALL_HEAD_BYTES + "A/".length;
const REPLY_BYTES_MIN = 21;

/**
 * The header that names a write. The client sends the write again with the same id if it gets no
 * answer. The service executes it only once. The id must be random, because a write with the id of
 * another one is not executed.
 */
export const WRITE_ID = "write-id";
/**
 * Means the same as `write-id`, for a write whose client needs the first answer. Nodes of 0.2.0
 * ignore this header, whereas `write-id` would make them hold that answer back.
 */
export const CALL_ID = "call-id";
/**
 * Comes with a write that may have been executed already: a seqno that was committed before the
 * client first sent the write, or 0 if it knows none.
 */
export const WRITE_AFTER = "write-after";
/**
 * Carries the same seqno as `write-after`, on an attempt whose write cannot have been executed yet.
 * The node needs it because the network may delay this attempt until a later attempt has run and
 * its id is forgotten.
 */
export const WRITE_SINCE = "write-since";
/**
 * An id that begins with this comes from a client that also takes a lower seqno from `not-held`.
 * Clients of 0.3.0 take only a higher one. A new header would not pass CORS at nodes of 0.3.0.
 */
export const WRITE_ID_V2 = "2:";
/** In this header a node names its last commit, when it opens a session or tells a status. */
export const LAST_COMMIT = "sealane-last-commit";

/** Names are lower-case letters, digits, `_` and `-`. Values are printable ASCII. */
export type Headers = Readonly<Record<string, string>>;

/** A client's request. */
export interface Call {
  /** The sender chooses it. The reply repeats it. */
  readonly id: number;
  /** 1 to 16 upper-case letters. */
  readonly method: string;
  /** Path and query: `/`, then printable ASCII without spaces. */
  readonly path: string;
  readonly headers: Headers;
  /** JSON, not parsed here. May be empty. */
  readonly body: Uint8Array;
}

export interface Reply {
  readonly id: number;
  /** Whether further replies to the same call follow, as for a watch. */
  readonly more: boolean;
  /** HTTP status, 200 to 599. */
  readonly status: number;
  readonly headers: Headers;
  readonly body: Uint8Array;
}

/**
 * Checks a call before it joins others in a list, because one bad call would spoil the whole list.
 * @returns what is wrong, as a sentence.
 */
export function checkCall({ method, path, headers }: Omit<Call, "id" | "body">): string | undefined {
  return wrongTarget(method, path) ?? wrongHeaders(headers);
}

/** The length of a call in a list. */
export function callBytes({ method, path, headers, body }: Omit<Call, "id">): number {
  return CALL_HEAD_BYTES + method.length + path.length + headersBytes(headers) + body.length;
}

/** @throws {RangeError} when a call does not have the form that `Call` describes. */
export function encodeCalls(calls: readonly Call[], writer = new Writer(capacityOf(calls))): Uint8Array {
  writer.u32(calls.length);
  for (const call of calls) {
    const wrong = checkCall(call);
    if (wrong !== undefined) throw new RangeError(wrong);
    const { id, method, path, headers, body } = call;
    writer.u64(id).ascii32(method).ascii32(path);
    writeHeaders(writer, headers);
    writer.blob32(body);
  }
  return writer.done();
}

/**
 * Splits calls or replies into lists, in their order. A list has more than `bytesMax` bytes only if
 * it is a single item.
 */
export function listsOf<T extends Call | Reply>(items: readonly T[], bytesMax: number): T[][] {
  const lists: T[][] = [];
  let bytes = Number.POSITIVE_INFINITY;
  for (const item of items) {
    const itemBytes = bytesOf(item);
    bytes += itemBytes;
    if (bytes > bytesMax) {
      lists.push([]);
      bytes = COUNT_BYTES + itemBytes;
    }
    lists.at(-1)?.push(item);
  }
  return lists;
}

/**
 * Reads everything that is left. Each `body` shares the memory of the input.
 * @throws {WireError} `truncated`, `trailing`, `too-large`, `out-of-range`, `utf8`; `malformed` for
 * an invalid method, path or header.
 */
export function decodeCalls(input: Uint8Array | Reader, countMax?: number): Call[] {
  const read = (reader: Reader): Call => {
    const id = reader.u64("id");
    const method = fromUtf8(reader.blob32(METHOD_BYTES_MAX, "method"));
    const path = fromUtf8(reader.blob32(CALL_PATH_BYTES_MAX, "path"));
    const wrong = wrongTarget(method, path);
    if (wrong !== undefined) throw new WireError("malformed", wrong);
    return { id, method, path, headers: readHeaders(reader), body: reader.blob32(undefined, "body") };
  };
  return readList(input, CALL_BYTES_MIN, read, countMax);
}

/** @throws {RangeError} when a reply does not have the form that `Reply` describes. */
export function encodeReplies(replies: readonly Reply[], writer = new Writer(capacityOf(replies))): Uint8Array {
  writer.u32(replies.length);
  for (const { id, more, status, headers, body } of replies) {
    const wrong = isStatus(status) ? wrongHeaders(headers) : `${status} is not an HTTP status from 200 to 599`;
    if (wrong !== undefined) throw new RangeError(wrong);
    writer
      .u64(id)
      .u8(more ? 1 : 0)
      .u32(status);
    writeHeaders(writer, headers);
    writer.blob32(body);
  }
  return writer.done();
}

/**
 * Reads everything that is left. Each `body` shares the memory of the input.
 * @throws {WireError} like `decodeCalls`.
 */
export function decodeReplies(input: Uint8Array | Reader): Reply[] {
  return readList(input, REPLY_BYTES_MIN, (reader) => {
    const id = reader.u64("id");
    const more = reader.flag("more");
    const status = reader.u32("status");
    if (!isStatus(status)) throw new WireError("out-of-range", `${status} is not an HTTP status from 200 to 599`);
    return { id, more, status, headers: readHeaders(reader), body: reader.blob32(undefined, "body") };
  });
}

/**
 * Reads `u32 count`, that many items, and the end of the input.
 * @param bytesMin - The length of the shortest item.
 * @param countMax - The most items that the list may have.
 * @throws {WireError} `too-large`, `truncated`, `trailing`, and all errors of `read`.
 */
export function readList<T>(
  input: Uint8Array | Reader,
  bytesMin: number,
  read: (reader: Reader) => T,
  countMax = Number.POSITIVE_INFINITY,
): T[] {
  const reader = input instanceof Reader ? input : new Reader(input);
  const count = reader.u32("count");
  if (count > countMax) throw new WireError("too-large", `a list of ${count} items, where ${countMax} are allowed`);
  // Checked before the list is made, because a sender can claim any count.
  if (count * bytesMin > reader.remaining) {
    throw new WireError("truncated", `${count} items need more than the ${reader.remaining} bytes that are left`);
  }
  const items: T[] = [];
  for (let index = 0; index < count; index += 1) items.push(read(reader));
  reader.done();
  return items;
}

function writeHeaders(writer: Writer, headers: Headers): void {
  const names = Object.keys(headers);
  writer.u32(names.length);
  for (const name of names) writer.ascii32(name).ascii32(headers[name] ?? "");
}

function readHeaders(reader: Reader): Headers {
  const count = reader.u32("count of headers");
  if (count === 0) return NO_HEADERS;
  const start = reader.offset;
  // A name begins with a letter, so it cannot be `__proto__`.
  const headers: Record<string, string> = {};
  for (let index = 0; index < count; index += 1) {
    const name = fromUtf8(reader.blob32(CALL_HEADERS_BYTES_MAX, "header name"));
    const value = fromUtf8(reader.blob32(CALL_HEADERS_BYTES_MAX, "header value"));
    if (reader.offset - start > CALL_HEADERS_BYTES_MAX) throw new WireError("too-large", HEADERS_TOO_LARGE);
    if (!isHeader(name, value) || Object.hasOwn(headers, name)) throw new WireError("malformed", INVALID_HEADER);
    headers[name] = value;
  }
  return headers;
}

const NO_HEADERS: Headers = {};
const INVALID_HEADER = "each header has a name in lower case, which appears once, and a value in printable ASCII";
const HEADERS_TOO_LARGE = `all headers together have at most ${CALL_HEADERS_BYTES_MAX} bytes`;

function wrongHeaders(headers: Headers): string | undefined {
  for (const name in headers) {
    if (isHeader(name, headers[name] ?? "")) continue;
    // The value may be a secret. So may a wrong name, if the sender has mixed up the two.
    return HEADER_NAME.test(name)
      ? `the header "${name.slice(0, 64)}" must have a value in printable ASCII`
      : INVALID_HEADER;
  }
  return headersBytes(headers) > CALL_HEADERS_BYTES_MAX ? HEADERS_TOO_LARGE : undefined;
}

function isHeader(name: string, value: string): boolean {
  return HEADER_NAME.test(name) && HEADER_VALUE.test(value);
}

export function wrongTarget(method: string, path: string): string | undefined {
  if (!METHOD.test(method)) return "a method has 1 to 16 upper-case letters";
  if (path.length <= CALL_PATH_BYTES_MAX && PATH.test(path)) return undefined;
  return `a path has at most ${CALL_PATH_BYTES_MAX} characters: "/", then printable ASCII without spaces`;
}

export function isStatus(status: number): boolean {
  return Number.isInteger(status) && status >= 200 && status <= 599;
}

/** How many bytes a list takes, if its texts are ASCII. */
export function capacityOf(items: readonly (Call | Reply)[]): number {
  let bytes = COUNT_BYTES;
  for (const item of items) bytes += bytesOf(item);
  return bytes;
}

function bytesOf(item: Call | Reply): number {
  return "path" in item ? callBytes(item) : REPLY_BYTES_MIN + headersBytes(item.headers) + item.body.length;
}

function headersBytes(headers: Headers): number {
  let bytes = 0;
  for (const name in headers) bytes += HEADER_HEAD_BYTES + name.length + (headers[name] ?? "").length;
  return bytes;
}
