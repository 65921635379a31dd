/**
 * Compares one of our messages with the recorded one. All fields must be equal, except signatures,
 * which must verify.
 */
import { parseCertificate, pemDecode, signatureFromDer } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, fromHex, hex } from "@sealane/wire";
import { decodeHandshakeV1 } from "@sealane/wire/channel";
import { FRAME_CHANNEL, type FrameType } from "@sealane/wire/messages";
import type { Message } from "./vectors.js";

export interface Sent {
  readonly frameType: FrameType;
  readonly payload: Uint8Array;
}

/**
 * Compares two messages.
 * @param received - The message that ours answers, if any. A response signs the init's share, and a
 * final signs the response's.
 * @returns What differs, in words, or undefined.
 */
export function compareMessage(
  { frameType, payload }: Sent,
  recorded: Message,
  certificatePem: string,
  received: Uint8Array | undefined,
): string | undefined {
  if (frameType !== recorded.msg_type) return `${recorded.id} has frame type ${frameType}, not ${recorded.msg_type}`;
  if (frameType !== FRAME_CHANNEL)
    return hex(payload) === recorded.payload ? undefined : `${recorded.id} has other bytes`;
  const ours = decodeHandshakeV1(payload);
  const theirs = decodeHandshakeV1(fromHex(recorded.payload));
  if (ours.kind !== theirs.kind) return `${recorded.id} is a ${ours.kind}, not a ${theirs.kind}`;
  for (const field of ["share", "certificate", "salt"] as const) {
    if (fieldOf(ours, field) !== fieldOf(theirs, field)) return `${recorded.id} has another ${field}`;
  }
  const signed = signedBytes(ours, received);
  const { publicKey } = parseCertificate(nativeSuite, pemDecode("CERTIFICATE", certificatePem));
  const holds =
    signed !== undefined &&
    nativeSuite.verify(publicKey, signed, signatureFromDer(ours.signature, publicKey.curve)) &&
    nativeSuite.verify(publicKey, signed, signatureFromDer(theirs.signature, publicKey.curve));
  return holds ? undefined : `${recorded.id} is signed otherwise`;
}

function fieldOf(message: ReturnType<typeof decodeHandshakeV1>, field: "share" | "certificate" | "salt"): string {
  const bytes: unknown = Reflect.get(message, field);
  return bytes instanceof Uint8Array ? hex(bytes) : "";
}

function signedBytes(
  message: ReturnType<typeof decodeHandshakeV1>,
  received: Uint8Array | undefined,
): Uint8Array | undefined {
  if (message.kind === "init") return message.share;
  const answered = received === undefined ? undefined : decodeHandshakeV1(received);
  if (answered === undefined || answered.kind === "final") return undefined;
  return message.kind === "response" ? concatBytes(message.share, answered.share) : answered.share;
}

/** Names a message for people. */
export function nameOf({ frameType, payload }: Sent): string {
  if (frameType !== FRAME_CHANNEL) return "a record";
  return { init: "an init", response: "a response", final: "a final" }[decodeHandshakeV1(payload).kind];
}
