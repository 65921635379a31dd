/** Laws that every binary codec of this package keeps. */
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { concatBytes, hex } from "./base/bytes.js";
import { WireError } from "./base/errors.js";
import { type NodeId, nodeIdFromBytes, seqno, VIEW_MAX, view } from "./base/ids.js";
import {
  decodeHandshake,
  decodeRecordTrailer,
  encodeConfirm,
  encodeFinalUnsigned,
  encodeInitUnsigned,
  encodeRecordTrailer,
  encodeResponseUnsigned,
} from "./channel/handshake.js";
import type { ConsensusMessage, ElectionType } from "./messages/consensus.js";
import { consensusHeaderBytes, decodeConsensus, encodeConsensus } from "./messages/consensus.js";
import { decodeForwardedHeader, encodeForwardedHeader } from "./messages/forwarded.js";
import { encodeFrameHeader, type FrameType, parseFrameHead } from "./messages/frame.js";
import { decodeCalls, decodeReplies, encodeCalls, encodeReplies } from "./session/calls.js";
import { decodeClientMessage, decodeNodeMessage, encodeClientMessage, encodeNodeMessage } from "./session/messages.js";

interface Codec {
  readonly name: string;
  /** Encodings of arbitrary messages. */
  readonly encoded: fc.Arbitrary<Uint8Array>;
  readonly decode: (bytes: Uint8Array) => unknown;
  /** Encodes what `decode` returned. */
  readonly encode: (decoded: never) => Uint8Array;
  /**
   * A signature has 96 or 64 bytes. Without its last 32 bytes, a message with the longer one is
   * still well-formed, but its signature does not verify.
   */
  readonly acceptedCut?: number;
}

const bytesOf = (length: number): fc.Arbitrary<Uint8Array> => fc.uint8Array({ minLength: length, maxLength: length });
const someBytes = (minLength: number): fc.Arbitrary<Uint8Array> => fc.uint8Array({ minLength, maxLength: 40 });
const u64 = fc.oneof(fc.nat(300), fc.maxSafeNat());
const someView = fc.oneof(fc.nat(9), fc.nat(VIEW_MAX)).map(view);
const someSeqno = u64.map(seqno);
const election = fc.constantFrom<ElectionType>(0, 1);
const nodeId: fc.Arbitrary<NodeId> = bytesOf(32).map(nodeIdFromBytes);
const signature = fc.oneof(bytesOf(96), bytesOf(64));

const appendEntries = fc
  .record({
    first: u64,
    second: u64,
    view: someView,
    prevView: someView,
    commitSeqno: someSeqno,
    viewOfSeqno: someView,
  })
  .map(({ first, second, ...rest }) => ({
    type: "append-entries" as const,
    seqno: seqno(Math.max(first, second)),
    prevSeqno: seqno(Math.min(first, second)),
    ...rest,
  }));
/** 0 stands for no round. */
const round = fc.oneof(fc.constant(0), u64);
const otherConsensus: fc.Arbitrary<ConsensusMessage> = fc.oneof(
  fc.record({
    type: fc.constant("append-entries-response" as const),
    view: someView,
    lastSeqno: someSeqno,
    success: fc.boolean(),
  }),
  fc.record({
    type: fc.constant("request-vote" as const),
    view: someView,
    lastCommittableSeqno: someSeqno,
    viewOfLastCommittableSeqno: someView,
    election,
  }),
  fc.record({ type: fc.constant("request-vote-response" as const), view: someView, granted: fc.boolean(), election }),
  fc.record({ type: fc.constant("propose-request-vote" as const), view: someView }),
);

const forwardedHeader = fc.record({ type: fc.constantFrom("calls" as const, "replies" as const), view: someView });

const headers = fc.dictionary(fc.stringMatching(/^[a-z][0-9a-z_-]{0,9}$/), fc.stringMatching(/^[ -~]{0,20}$/));
const calls = fc.array(
  fc.record({
    id: u64,
    method: fc.constantFrom("GET", "PUT", "POST", "DELETE"),
    path: fc.string({ unit: "grapheme-ascii" }).map((text) => `/${text.replaceAll(" ", "")}`),
    headers,
    body: someBytes(0),
  }),
  { maxLength: 4 },
);
const replies = fc.array(
  fc.record({
    id: u64,
    more: fc.boolean(),
    status: fc.integer({ min: 200, max: 599 }),
    headers,
    body: someBytes(0),
  }),
  { maxLength: 4 },
);

const exchange = { nonce: bytesOf(32), share: bytesOf(97), certificate: someBytes(1) };
const trailer = fc.record({ keyId: bytesOf(4), counter: u64.filter((value) => value > 0), tag: bytesOf(16) });
const handshake: fc.Arbitrary<Uint8Array> = fc.oneof(
  fc
    .tuple(fc.record({ initiator: nodeId, responder: nodeId, ...exchange }), signature)
    .map(([fields, end]) => concatBytes(encodeInitUnsigned(fields), end)),
  fc
    .tuple(fc.record({ handshakeId: bytesOf(8), ...exchange }), signature)
    .map(([fields, end]) => concatBytes(encodeResponseUnsigned(fields), end)),
  fc.tuple(bytesOf(8), signature).map(([id, end]) => concatBytes(encodeFinalUnsigned(id), end)),
  fc.tuple(bytesOf(8), trailer).map(([id, end]) => concatBytes(encodeConfirm(id), encodeRecordTrailer(end))),
);

function encodeHandshake(message: ReturnType<typeof decodeHandshake>): Uint8Array {
  switch (message.kind) {
    case "init":
      return concatBytes(encodeInitUnsigned(message), message.signature);
    case "response":
      return concatBytes(encodeResponseUnsigned(message), message.signature);
    case "final":
      return concatBytes(encodeFinalUnsigned(message.handshakeId), message.signature);
    case "confirm":
      return concatBytes(encodeConfirm(message.handshakeId), encodeRecordTrailer(message));
  }
}

const CODECS: readonly Codec[] = [
  ...([1, 2] as const).map(
    (version): Codec => ({
      name: `consensus header, version ${version}`,
      encoded: fc.oneof(
        fc
          .tuple(appendEntries, bytesOf(32), round)
          .map(([message, digest, round]) =>
            version === 1
              ? encodeConsensus(message, undefined, { version })
              : encodeConsensus({ ...message, round }, digest),
          ),
        otherConsensus.map((message) => encodeConsensus(message, undefined, { version })),
      ),
      decode: (bytes) => decodeConsensus(bytes, { version }),
      encode: ({ message, entriesDigest }: ReturnType<typeof decodeConsensus>) =>
        encodeConsensus(message, entriesDigest, { version }),
    }),
  ),
  {
    name: "forwarded header",
    encoded: forwardedHeader.map(encodeForwardedHeader),
    decode: decodeForwardedHeader,
    encode: encodeForwardedHeader,
  },
  {
    name: "calls",
    encoded: calls.map((list) => encodeCalls(list)),
    decode: decodeCalls,
    encode: (list: ReturnType<typeof decodeCalls>) => encodeCalls(list),
  },
  {
    name: "replies",
    encoded: replies.map((list) => encodeReplies(list)),
    decode: decodeReplies,
    encode: (list: ReturnType<typeof decodeReplies>) => encodeReplies(list),
  },
  {
    name: "session message of a client",
    encoded: fc
      .oneof(
        fc.record({ type: fc.constant("calls" as const), calls }),
        fc.record({ type: fc.constantFrom("cancel" as const, "taken" as const), ids: fc.array(u64) }),
      )
      .map(encodeClientMessage),
    decode: decodeClientMessage,
    encode: encodeClientMessage,
  },
  {
    name: "session message of a node",
    encoded: replies.map(encodeNodeMessage),
    decode: decodeNodeMessage,
    encode: encodeNodeMessage,
  },
  { name: "key exchange", encoded: handshake, decode: decodeHandshake, encode: encodeHandshake, acceptedCut: 32 },
  {
    name: "record trailer",
    encoded: trailer.map(encodeRecordTrailer),
    decode: decodeRecordTrailer,
    encode: encodeRecordTrailer,
  },
];

/**
 * Returns the decoded message, or undefined if the codec refused it. Other errors fail the test.
 */
function accepted(decode: (bytes: Uint8Array) => unknown, bytes: Uint8Array): unknown {
  try {
    return decode(bytes);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}

describe.each(CODECS)("$name", ({ encoded, decode, encode, acceptedCut }) => {
  // `decoded` always comes from `decode` of the same codec.
  const reencode = (decoded: unknown): string => hex(encode(decoded as never));

  test("encoding a decoded message gives the same bytes", async () => {
    await fc.assert(fc.property(encoded, (bytes) => reencode(decode(bytes)) === hex(bytes)));
  });

  test("any truncation is refused", async () => {
    await fc.assert(
      fc.property(encoded, (bytes) => {
        for (let length = 0; length < bytes.length; length++) {
          const cut = accepted(decode, bytes.subarray(0, length));
          if (cut !== undefined && bytes.length - length !== acceptedCut) return false;
        }
        return true;
      }),
      { numRuns: 30 },
    );
  });

  test("any trailing byte is refused", async () => {
    await fc.assert(
      fc.property(encoded, fc.uint8Array({ minLength: 1, maxLength: 31 }), (bytes, behind) => {
        return accepted(decode, concatBytes(bytes, behind)) === undefined;
      }),
    );
  });

  test("a message with a changed byte is refused, or is another valid message", async () => {
    await fc.assert(
      fc.property(encoded, fc.nat(), fc.integer({ min: 1, max: 255 }), (bytes, at, change) => {
        const changed = bytes.slice();
        const index = at % bytes.length;
        changed[index] = (changed[index] ?? 0) ^ change;
        const decoded = accepted(decode, changed);
        return decoded === undefined || reencode(decoded) === hex(changed);
      }),
      { numRuns: 500 },
    );
  });

  test("arbitrary bytes give a value or a WireError", async () => {
    const kind = fc.constantFrom(0, 1, 2, 3, 4, 5, 16, 17, 18, 19);
    const behindAKind = fc
      .tuple(kind, fc.uint8Array({ maxLength: 120 }))
      .map(([first, rest]) => concatBytes(Uint8Array.of(first, 0, 0, 0, 0, 0, 0, 0), rest));
    await fc.assert(
      fc.property(fc.oneof(fc.uint8Array({ maxLength: 300 }), behindAKind), (bytes) => {
        const decoded = accepted(decode, bytes);
        return decoded === undefined || reencode(decoded).length > 0;
      }),
      { numRuns: 500 },
    );
  });
});

test("arbitrary bytes never give the header of a frame above the limit", async () => {
  const arbitraryHead = fc
    .tuple(fc.constantFrom<FrameType>(0, 1, 2), nodeId, fc.nat(100_000), fc.nat(83), fc.nat(255))
    .map(([type, sender, payloadBytes, at, value]) => {
      const head = encodeFrameHeader(type, sender, payloadBytes);
      head[at] = value;
      return head;
    });
  await fc.assert(
    fc.property(fc.oneof(fc.uint8Array({ maxLength: 120 }), arbitraryHead), fc.nat(70_000), (bytes, maxBytes) => {
      try {
        const head = parseFrameHead(bytes, 0, bytes.length, maxBytes);
        if (head === undefined) expect(bytes.length).toBeLessThan(84);
        else expect(head.frameEnd).toBeLessThanOrEqual(maxBytes);
      } catch (error) {
        expect(error).toBeInstanceOf(WireError);
      }
    }),
    { numRuns: 1000 },
  );
});

test("arbitrary bytes never give a header longer than the payload", async () => {
  await fc.assert(
    fc.property(fc.nat(7), fc.uint8Array({ maxLength: 100 }), (kind, rest) => {
      const payload = concatBytes(Uint8Array.of(kind, 0, 0, 0, 0, 0, 0, 0), rest);
      for (const bytes of [payload, rest]) {
        const found = accepted(consensusHeaderBytes, bytes);
        if (typeof found === "number" && found > bytes.length) return false;
      }
      return true;
    }),
  );
});
