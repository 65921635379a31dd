/** The messages that one end sends, and the lengths of the headers that it gets. */
import { seqno, utf8, view, WireError } from "@sealane/wire";
import { Writer } from "@sealane/wire/codec";
import {
  consensusHeaderBytes,
  encodeConsensus,
  encodeForwardedHeader,
  FORWARDED_HEADER_BYTES,
  FRAME_CONSENSUS,
  type FrameType,
} from "@sealane/wire/messages";
import { encodeCalls } from "@sealane/wire/session";

export type ProtocolVersion = 1 | 2;

const VIEW = view(2);
/** The length of a forwarded header in version 1, by kind (docs/spec/channel-v1.md §10). */
const FORWARDED_HEADER_BYTES_V1 = [9, 9, 17, 17, 25, 18] as const;
const COMMAND_V1 = 4;

/** A heartbeat: an append-entries message without entries. */
export function consensusHeader(version: ProtocolVersion, number: number): Uint8Array {
  const message = {
    type: "append-entries",
    seqno: seqno(number),
    prevSeqno: seqno(number),
    view: VIEW,
    prevView: VIEW,
    commitSeqno: seqno(number),
    viewOfSeqno: VIEW,
  } as const;
  return encodeConsensus(message, undefined, { version });
}

export function forwardedRequest(
  version: ProtocolVersion,
  number: number,
): { header: Uint8Array; plaintext: Uint8Array } {
  const path = `/records/${number}`;
  if (version === 2) {
    const call = { id: number, method: "GET", path, headers: {}, body: new Uint8Array(0) };
    return { header: encodeForwardedHeader({ type: "calls", view: VIEW }), plaintext: encodeCalls([call]) };
  }
  const header = new Writer().u64(COMMAND_V1).u8(0).u64(number).view(VIEW).done();
  const request = utf8(`GET ${path} HTTP/1.1\r\nhost: node\r\n\r\n`);
  return { header, plaintext: new Writer().u64(1).u8(0).bytes(request).done() };
}

/** The length of the header at the start of a payload, or undefined if the header is invalid. */
export function headerBytesOf(version: ProtocolVersion, frameType: FrameType, payload: Uint8Array): number | undefined {
  try {
    if (frameType === FRAME_CONSENSUS) return consensusHeaderBytes(payload, { version });
    if (version === 2) return FORWARDED_HEADER_BYTES;
    return payload.subarray(1, 8).every((byte) => byte === 0) ? FORWARDED_HEADER_BYTES_V1[payload[0] ?? 6] : undefined;
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}
