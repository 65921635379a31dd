/**
 * Decodes and encodes recorded messages of a CCF channel. The tests are skipped when the recording
 * (channel-v1.json) is not there.
 */

import { existsSync, readFileSync } from "node:fs";
import path from "node:path";
import { SHARED } from "@sealane/test-support/shared";
import { fromHex, hex, WireError } from "@sealane/wire";
import { decodeHandshakeV1, encodeHandshakeV1 } from "@sealane/wire/channel";
import {
  consensusHeaderBytes,
  decodeConsensus,
  encodeConsensus,
  encodeFrameHeader,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  parseFrameHead,
} from "@sealane/wire/messages";
import { expect, test } from "vitest";

interface Message {
  readonly id: string;
  readonly by: string;
  readonly from_id: string;
  readonly msg_type: number;
  readonly frame_header?: string;
  readonly payload: string;
  readonly decoded: { readonly kind: string; readonly trailing?: string; readonly aad?: string };
}
interface Event {
  readonly crafted?: Message;
  readonly emitted?: readonly Message[];
  readonly result?: string;
}
interface Vectors {
  readonly cases: readonly {
    readonly name: string;
    readonly events: readonly Event[];
  }[];
}

const file = path.join(SHARED, "vectors", "channel-v1.json");
const available = existsSync(file);

function events(): readonly Event[] {
  // the "_about" field of the file describes this form
  const vectors = JSON.parse(readFileSync(file, "utf8")) as Vectors;
  return vectors.cases.flatMap((one) => one.events);
}

function messages(): readonly Message[] {
  return events().flatMap(({ crafted, emitted }) => [...(emitted ?? []), ...(crafted === undefined ? [] : [crafted])]);
}

test.skipIf(!available)(
  "outside data: key exchange messages of CCF nodes are decoded and encoded to the same bytes",
  () => {
    const emitted = messages().filter(({ by, msg_type }) => by !== "crafted" && msg_type === FRAME_CHANNEL);
    expect(emitted.length).toBeGreaterThan(100);
    for (const { payload, decoded } of emitted) {
      const message = decodeHandshakeV1(fromHex(payload));
      expect(`key_exchange_${message.kind}`).toBe(decoded.kind);
      expect(hex(encodeHandshakeV1(message))).toBe(payload);
    }
  },
);

test.skipIf(!available)(
  "outside data: consensus headers of CCF nodes are decoded and encoded to the same bytes",
  () => {
    const version = 1;
    let checked = 0;
    for (const { by, msg_type, payload, decoded } of messages()) {
      if (by === "crafted" || msg_type !== FRAME_CONSENSUS || decoded.aad === undefined) continue;
      const bytes = fromHex(payload);
      const header = bytes.subarray(0, consensusHeaderBytes(bytes, { version }));
      expect(hex(header)).toBe(decoded.aad);
      expect(hex(encodeConsensus(decodeConsensus(header, { version }).message, undefined, { version }))).toBe(
        decoded.aad,
      );
      checked++;
    }
    expect(checked).toBeGreaterThan(80);
  },
);

test.skipIf(!available)("outside data: frame headers of CCF nodes are read and written", () => {
  const framed = messages().filter((message) => message.frame_header !== undefined);
  expect(framed.length).toBeGreaterThan(5);
  for (const { frame_header = "", payload, from_id, msg_type } of framed) {
    const bytes = fromHex(frame_header + payload);
    const head = parseFrameHead(bytes, 0, bytes.length, bytes.length);
    if (head === undefined) throw new Error("the head is there");
    expect(head).toEqual({ type: msg_type, sender: from_id, payloadOffset: 84, frameEnd: bytes.length });
    expect(hex(encodeFrameHeader(head.type, head.sender, bytes.length - 84))).toBe(frame_header);
  }
});

test.skipIf(!available)("outside data: CCF refused every message that is refused here", () => {
  let refused = 0;
  for (const { crafted, result } of events()) {
    if (crafted === undefined || crafted.msg_type !== FRAME_CHANNEL) continue;
    try {
      const { kind } = decodeHandshakeV1(fromHex(crafted.payload));
      if (crafted.decoded.trailing !== undefined) expect(kind).toBe("final");
    } catch (error) {
      expect(error).toBeInstanceOf(WireError);
      expect(result, crafted.id).toBe("false");
      refused++;
    }
  }
  expect(refused).toBeGreaterThan(10);
});
