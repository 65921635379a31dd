/**
 * The forwarding messages of 0.1.0, with one request in each record. Nodes no longer send them, but
 * programs can use them on channels of their own. Format 0 is that of channel version 1.
 *
 *     command header   u64 4 | u8 format | u64 commandId | u64 view
 *     response header  u64 5 | u8 format | u64 commandId | u8 terminate
 *     request          u64 sessionId | u8 hasCertificate | [blob64 certificate]
 *                      | blob32 method | blob32 path | blob32 body
 *     response         u64 sessionId | u32 status | blob32 body
 */
import { fromUtf8, utf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import type { View } from "../base/ids.js";
import { CERTIFICATE_BYTES_MAX } from "../channel/handshake.js";
import { Reader, Writer } from "../codec.js";
import type { LayoutOptions } from "../messages/frame.js";
import { isStatus, METHOD_BYTES_MAX, wrongTarget } from "../session/calls.js";

const COMMAND = 4;
const RESPONSE = 5;
const FORMAT_HTTP = 0;
const FORMAT_SEALANE = 1;

const COMMAND_HEADER_BYTES = 25;
const RESPONSE_HEADER_BYTES = 18;

/** @deprecated Use its value, 8 KiB. */
export const FORWARDED_PATH_BYTES_MAX = 8 * 1024;

/** @deprecated Use the header of `@sealane/wire/messages`, which has other fields. */
export type ForwardedHeader =
  | {
      readonly type: "command";
      readonly commandId: number;
      readonly view: View;
    }
  | { readonly type: "response"; readonly commandId: number; readonly terminateSession: boolean };

/** @deprecated Use the calls and replies of `@sealane/wire/session`. */
export interface ForwardedRequest {
  readonly sessionId: number;
  readonly callerCertificate?: Uint8Array;
  readonly method: string;
  readonly path: string;
  readonly body: Uint8Array;
}

/** @deprecated Use the calls and replies of `@sealane/wire/session`. */
export interface ForwardedResponse {
  readonly sessionId: number;
  readonly status: number;
  readonly body: Uint8Array;
}

/** @deprecated Use the header of `@sealane/wire/messages`, which has other fields. */
export function encodeForwardedHeader(header: ForwardedHeader, { version = 2 }: LayoutOptions = {}): Uint8Array {
  const format = formatOf(version);
  if (header.type === "response") {
    const writer = new Writer(RESPONSE_HEADER_BYTES).u64(RESPONSE).u8(format).u64(header.commandId);
    return writer.u8(header.terminateSession ? 1 : 0).done();
  }
  return new Writer(COMMAND_HEADER_BYTES).u64(COMMAND).u8(format).u64(header.commandId).view(header.view).done();
}

/** @deprecated Use `FORWARDED_HEADER_BYTES` from `@sealane/wire/messages`. */
export function forwardedHeaderBytes(payload: Uint8Array): number {
  const kind = new Reader(payload).u64("kind of forwarded message");
  if (kind !== COMMAND && kind !== RESPONSE)
    throw new WireError("unknown-kind", `unknown forwarded message kind ${kind}`);
  const length = kind === COMMAND ? COMMAND_HEADER_BYTES : RESPONSE_HEADER_BYTES;
  if (payload.length < length) {
    throw new WireError("truncated", `a forwarded header of ${length} bytes was cut to ${payload.length}`);
  }
  return length;
}

/** @deprecated Use the header of `@sealane/wire/messages`, which has other fields. */
export function decodeForwardedHeader(bytes: Uint8Array, { version = 2 }: LayoutOptions = {}): ForwardedHeader {
  const length = forwardedHeaderBytes(bytes);
  if (bytes.length > length)
    throw new WireError("trailing", `${bytes.length - length} bytes follow a forwarded header`);
  const reader = new Reader(bytes);
  const kind = reader.u64();
  const format = reader.u8();
  if (format !== formatOf(version))
    throw new WireError("unknown-kind", `unknown format ${format} of a forwarded message`);
  const commandId = reader.u64("commandId");
  return kind === COMMAND
    ? { type: "command", commandId, view: reader.view() }
    : { type: "response", commandId, terminateSession: reader.flag("terminateSession") };
}

/** @deprecated Use the calls and replies of `@sealane/wire/session`. */
export function encodeForwardedRequest(request: ForwardedRequest): Uint8Array {
  const { sessionId, callerCertificate, method, path, body } = request;
  const wrong = wrongTarget(method, path);
  if (wrong !== undefined) throw new RangeError(wrong);
  const certificateBytes = callerCertificate?.length ?? 1;
  if (certificateBytes === 0 || certificateBytes > CERTIFICATE_BYTES_MAX) {
    throw new RangeError(`a caller's certificate cannot have ${certificateBytes} bytes`);
  }
  const writer = new Writer(64 + certificateBytes + method.length + path.length + body.length).u64(sessionId);
  if (callerCertificate === undefined) writer.u8(0);
  else writer.u8(1).blob64(callerCertificate);
  return writer.blob32(utf8(method)).blob32(utf8(path)).blob32(body).done();
}

/** @deprecated Use the calls and replies of `@sealane/wire/session`. */
export function decodeForwardedRequest(bytes: Uint8Array): ForwardedRequest {
  const reader = new Reader(bytes);
  const sessionId = reader.u64("sessionId");
  const hasCertificate = reader.flag("hasCertificate");
  const callerCertificate = hasCertificate ? reader.blob64(CERTIFICATE_BYTES_MAX, "caller certificate") : undefined;
  if (callerCertificate?.length === 0) throw new WireError("malformed", "the caller certificate is empty");
  const method = fromUtf8(reader.blob32(METHOD_BYTES_MAX, "method"));
  const path = fromUtf8(reader.blob32(FORWARDED_PATH_BYTES_MAX, "path"));
  const body = reader.blob32(undefined, "body");
  reader.done();
  const wrong = wrongTarget(method, path);
  if (wrong !== undefined) throw new WireError("malformed", wrong);
  const request = { sessionId, method, path, body };
  return callerCertificate === undefined ? request : { ...request, callerCertificate };
}

/** @deprecated Use the calls and replies of `@sealane/wire/session`. */
export function encodeForwardedResponse({ sessionId, status, body }: ForwardedResponse): Uint8Array {
  if (!isStatus(status)) throw new RangeError(`${status} is not an HTTP status from 200 to 599`);
  return new Writer(16 + body.length).u64(sessionId).u32(status).blob32(body).done();
}

/** @deprecated Use the calls and replies of `@sealane/wire/session`. */
export function decodeForwardedResponse(bytes: Uint8Array): ForwardedResponse {
  const reader = new Reader(bytes);
  const sessionId = reader.u64("sessionId");
  const status = reader.u32("status");
  const body = reader.blob32(undefined, "body");
  reader.done();
  if (!isStatus(status)) throw new WireError("out-of-range", "the status is not an HTTP status from 200 to 599");
  return { sessionId, status, body };
}

function formatOf(version: 1 | 2): number {
  return version === 1 ? FORMAT_HTTP : FORMAT_SEALANE;
}
