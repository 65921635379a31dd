/** Samples of frames, and of the messages of replication, forwarding and sessions. */
import { seqno, utf8, view } from "@sealane/wire";
import {
  type ConsensusMessage,
  decodeConsensus,
  decodeForwardedHeader,
  encodeConsensus,
  encodeForwardedHeader,
  encodeFrameHeader,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
  parseFrameHead,
} from "@sealane/wire/messages";
import {
  type Call,
  type ClientMessage,
  decodeCalls,
  decodeClientMessage,
  decodeNodeMessage,
  decodeReplies,
  encodeCalls,
  encodeClientMessage,
  encodeNodeMessage,
  encodeReplies,
  type Reply,
  WRITE_AFTER,
  WRITE_ID,
} from "@sealane/wire/session";
import { decodeLinkFrame, encodeLinkFrame } from "../../../../packages/transport/src/tcp/link-frame.js";
import { alice } from "./identities.js";
import { FORMATS, filled, type Sample } from "./sample.js";

// Every number differs from the others in its message, so that swapped fields show.
const APPEND = {
  type: "append-entries",
  seqno: seqno(19),
  prevSeqno: seqno(17),
  view: view(7),
  prevView: view(5),
  commitSeqno: seqno(13),
  viewOfSeqno: view(6),
} as const;
const ACKNOWLEDGE = { type: "append-entries-response", view: view(7), lastSeqno: seqno(19), success: true } as const;
const ELECTION: readonly ConsensusMessage[] = [
  {
    type: "request-vote",
    view: view(7),
    lastCommittableSeqno: seqno(19),
    viewOfLastCommittableSeqno: view(6),
    election: 1,
  },
  { type: "request-vote-response", view: view(7), granted: true, election: 0 },
  { type: "propose-request-vote", view: view(7) },
];
const OF_GAPS: readonly ConsensusMessage[] = [
  { ...APPEND, round: 3, fill: { nonce: 29, seqno: seqno(23) } },
  { ...ACKNOWLEDGE, round: 3, gapNonce: 29 },
  { type: "request-vote-response", view: view(7), granted: true, election: 0, gap: "known" },
];
const CALLS: readonly Call[] = [
  { id: 3, method: "PUT", path: "/records/a", headers: { [WRITE_ID]: "x", [WRITE_AFTER]: "13" }, body: utf8("1") },
  { id: 4, method: "GET", path: "/node/commit", headers: {}, body: utf8("") },
];
const REPLIES: readonly Reply[] = [{ id: 3, more: true, status: 200, headers: { etag: "a" }, body: utf8("{}") }];
const OF_CLIENT: readonly ClientMessage[] = [
  { type: "calls", calls: CALLS },
  { type: "cancel", ids: [3, 4] },
  { type: "taken", ids: [5] },
];

export function messageSamples(): readonly Sample[] {
  return [...frames(), ...links(), ...consensus(), ...forwarded(), ...sessions()];
}

function frames(): readonly Sample[] {
  const types = { channel: FRAME_CHANNEL, consensus: FRAME_CONSENSUS, forwarded: FRAME_FORWARDED } as const;
  const decode = (bytes: Uint8Array): unknown => parseFrameHead(bytes, 0, bytes.length, 1_000);
  return Object.entries(types).map(([name, type]) => ({
    format: FORMATS.channel,
    name: `frame-of-${name}`,
    value: { type, sender: alice.id, payloadOffset: 84, frameEnd: 93 },
    encoded: encodeFrameHeader(type, alice.id, 9),
    decode,
    kindAt: 4,
  }));
}

function links(): readonly Sample[] {
  return [false, true].map((confirms) => ({
    format: FORMATS.link,
    name: confirms ? "confirms" : "greets",
    value: { confirms },
    encoded: encodeLinkFrame({ confirms }),
    decode: (bytes) => decodeLinkFrame(FRAME_CHANNEL, bytes),
  }));
}

function consensus(): readonly Sample[] {
  const samples = (version: 1 | 2, messages: readonly ConsensusMessage[]): Sample[] => {
    const decode = (bytes: Uint8Array): unknown => decodeConsensus(bytes, { version });
    return messages.map((message) => {
      const entriesDigest = version === 2 && message.type === "append-entries" ? filled(32, 0xd1) : undefined;
      return {
        format: version === 1 ? FORMATS.consensusOfCcf : FORMATS.consensus,
        name: OF_GAPS.includes(message) ? `${message.type}-with-gap` : message.type,
        value: { message, ...(entriesDigest && { entriesDigest }) },
        encoded: encodeConsensus(message, entriesDigest, { version }),
        decode,
        kindAt: 0,
      };
    });
  };
  return [
    ...samples(1, [APPEND, ACKNOWLEDGE, ...ELECTION]),
    ...samples(2, [{ ...APPEND, round: 3 }, { ...ACKNOWLEDGE, round: 3 }, ...ELECTION, ...OF_GAPS]),
  ];
}

function forwarded(): readonly Sample[] {
  const format = FORMATS.forwarded;
  const headers = (["calls", "replies"] as const).map((type): Sample => {
    const value = { type, view: view(7) };
    return {
      format,
      name: type,
      value,
      encoded: encodeForwardedHeader(value),
      decode: decodeForwardedHeader,
      kindAt: 0,
    };
  });
  return [
    ...headers,
    { format, name: "body-of-calls", value: CALLS, encoded: encodeCalls(CALLS), decode: decodeCalls },
    { format, name: "body-of-replies", value: REPLIES, encoded: encodeReplies(REPLIES), decode: decodeReplies },
  ];
}

function sessions(): readonly Sample[] {
  const shared = { format: FORMATS.session, kindAt: 0 };
  return [
    ...OF_CLIENT.map((value) => ({
      ...shared,
      name: value.type,
      value,
      encoded: encodeClientMessage(value),
      decode: decodeClientMessage,
    })),
    { ...shared, name: "replies", value: REPLIES, encoded: encodeNodeMessage(REPLIES), decode: decodeNodeMessage },
  ];
}
