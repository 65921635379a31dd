/**
 * The messages of a session between a client and a node. Each one is a binary message of a
 * WebSocket with the subprotocol `SESSION_PROTOCOL`.
 *
 *     client → node   u8 1 | calls
 *                     u8 2 | u32 count | u64 id of each call that the client no longer waits for
 *                     u8 3 | u32 count | u64 id, once for each reply of a watch that was processed
 *     node → client   u8 1 | replies
 *
 * A list from a client has at most `SESSION_CALLS_MAX` items.
 */

import { WireError } from "../base/errors.js";
import { Reader, Writer } from "../codec.js";
import {
  type Call,
  capacityOf,
  decodeCalls,
  decodeReplies,
  encodeCalls,
  encodeReplies,
  type Reply,
  readList,
} from "./calls.js";

/** Where a node accepts sessions: `wss://host:port/node/session`. */
export const SESSION_PATH = "/node/session";
/** The name of this protocol in the handshake of the WebSocket. */
export const SESSION_PROTOCOL = "sealane-session-1";
/**
 * Why a node ends a session: the code in its close frame (RFC 6455 §7.4.1). The frame also has a
 * sentence for people. A call without a reply may have had an effect.
 */
export const SESSION_END = {
  /** The node stops, or has left its service. Open a session with another node. */
  stopping: 1001,
  /** A message from the client was invalid. The client has a bug. */
  invalid: 1007,
  /** The client exceeded a limit, such as `SESSION_CALLS_MAX`, or its certificate has ended. */
  limit: 1008,
  /** A message from the client was longer than `SESSION_MESSAGE_BYTES_MAX`. */
  tooLong: 1009,
  /** The node has too many sessions. Open one with another node, or try again later. */
  overloaded: 1013,
} as const;
/** The most calls of one session that wait for their last reply. A node ends a session above it. */
export const SESSION_CALLS_MAX = 1_024;
/** The longest message. A client splits its calls over several messages. */
export const SESSION_MESSAGE_BYTES_MAX = 2 * 1024 * 1024;
/** How many replies of a watch may be on the way before the client has processed the first. */
export const WATCH_REPLIES_MAX = 4;

const LIST = 1;
const CANCEL = 2;
const TAKEN = 3;
const ID_BYTES = 8;

export type ClientMessage =
  | { readonly type: "calls"; readonly calls: readonly Call[] }
  /**
   * The client no longer waits for these calls. Each still gets its last reply, at once if the node
   * can stop working on it. A write may still happen.
   */
  | { readonly type: "cancel"; readonly ids: readonly number[] }
  /** The client has processed one more reply of each of these watches. */
  | { readonly type: "taken"; readonly ids: readonly number[] };

/** @throws {RangeError} for more than `SESSION_CALLS_MAX` items, and like `encodeCalls`. */
export function encodeClientMessage(message: ClientMessage): Uint8Array {
  const count = message.type === "calls" ? message.calls.length : message.ids.length;
  if (count > SESSION_CALLS_MAX) throw new RangeError(`a message has at most ${SESSION_CALLS_MAX} items`);
  if (message.type === "calls") return encodeCalls(message.calls, new Writer(1 + capacityOf(message.calls)).u8(LIST));
  const writer = new Writer(5 + ID_BYTES * message.ids.length).u8(message.type === "cancel" ? CANCEL : TAKEN);
  writer.u32(message.ids.length);
  for (const id of message.ids) writer.u64(id);
  return writer.done();
}

/** @throws {WireError} `unknown-kind`, and like `decodeCalls`. */
export function decodeClientMessage(bytes: Uint8Array): ClientMessage {
  const reader = new Reader(bytes);
  const kind = reader.u8("kind");
  if (kind === LIST) return { type: "calls", calls: decodeCalls(reader, SESSION_CALLS_MAX) };
  if (kind !== CANCEL && kind !== TAKEN) throw unknownKind(kind);
  const ids = readList(reader, ID_BYTES, (each) => each.u64("id"), SESSION_CALLS_MAX);
  return { type: kind === CANCEL ? "cancel" : "taken", ids };
}

/** @throws {RangeError} like `encodeReplies`. */
export function encodeNodeMessage(replies: readonly Reply[]): Uint8Array {
  return encodeReplies(replies, new Writer(1 + capacityOf(replies)).u8(LIST));
}

/** @throws {WireError} `unknown-kind`, and like `decodeReplies`. */
export function decodeNodeMessage(bytes: Uint8Array): Reply[] {
  const reader = new Reader(bytes);
  const kind = reader.u8("kind");
  if (kind !== LIST) throw unknownKind(kind);
  return decodeReplies(reader);
}

function unknownKind(kind: number): WireError {
  return new WireError("unknown-kind", `unknown kind ${kind} of session message`);
}
