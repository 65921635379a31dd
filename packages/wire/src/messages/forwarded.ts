/**
 * The header of a forwarded record. In one turn a backup sends the primary all client requests in
 * one record, and the primary sends it all answers in another (docs/spec/ledger.md §13). The
 * channel authenticates the header and encrypts the body, which is a list from `session/calls.ts`.
 *
 *     u64 kind: 4 calls, 5 replies | u8 format 1 | u64 view
 *
 * Format 0 is that of version 1 (docs/spec/channel-v1.md §10). This codec refuses it.
 */

import { WireError } from "../base/errors.js";
import type { View } from "../base/ids.js";
import { Reader, Writer } from "../codec.js";

const CALLS = 4;
const REPLIES = 5;
const FORMAT = 1;

/** Length of the header of a forwarded record. */
export const FORWARDED_HEADER_BYTES = 17;

export interface ForwardedHeader {
  readonly type: "calls" | "replies";
  /** The sender's view. */
  readonly view: View;
}

/** @throws {RangeError} when the view is out of range. */
export function encodeForwardedHeader({ type, view }: ForwardedHeader): Uint8Array {
  const writer = new Writer(FORWARDED_HEADER_BYTES).u64(type === "calls" ? CALLS : REPLIES);
  return writer.u8(FORMAT).view(view).done();
}

/** @throws {WireError} `truncated`, `trailing`, `out-of-range`, `unknown-kind`. */
export function decodeForwardedHeader(bytes: Uint8Array): ForwardedHeader {
  const reader = new Reader(bytes);
  const kind = reader.u64("kind of forwarded message");
  const format = reader.u8("format");
  if ((kind !== CALLS && kind !== REPLIES) || format !== FORMAT) {
    throw new WireError("unknown-kind", `unknown kind ${kind} or format ${format} of forwarded message`);
  }
  const view = reader.view("view");
  reader.done();
  return { type: kind === CALLS ? "calls" : "replies", view };
}
