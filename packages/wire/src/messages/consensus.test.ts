import { describe, expect, test } from "vitest";
import { fromHex, hex } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { seqno, VIEW_MAX, view } from "../base/ids.js";
import type { AppendEntries, AppendEntriesResponse, ConsensusMessage } from "./consensus.js";
import { consensusHeaderBytes, decodeConsensus, encodeConsensus } from "./consensus.js";

const APPEND: AppendEntries = {
  type: "append-entries",
  seqno: seqno(0x0102),
  prevSeqno: seqno(0x0101),
  view: view(5),
  prevView: view(3),
  commitSeqno: seqno(0xff),
  viewOfSeqno: view(4),
};
const HEARTBEAT: AppendEntries = { ...APPEND, prevSeqno: APPEND.seqno };
const DIGEST = fromHex("d1".repeat(32));

const u64 = (low: string): string => low.padEnd(16, "0");
const APPEND_V1 = `${u64("")}${u64("0201")}${u64("0101")}${u64("05")}${u64("03")}${u64("ff")}${u64("04")}00`;

const ACK: AppendEntriesResponse = {
  type: "append-entries-response",
  view: view(2),
  lastSeqno: seqno(7),
  success: true,
};
const ACK_V1 = `${u64("01")}${u64("02")}${u64("07")}00`;

const GOLDEN: readonly [ConsensusMessage, string][] = [
  [
    {
      type: "request-vote",
      view: view(VIEW_MAX),
      lastCommittableSeqno: seqno(Number.MAX_SAFE_INTEGER),
      viewOfLastCommittableSeqno: view(1),
      election: 1,
    },
    `${u64("03")}${u64("ffffff7f")}ffffffffffff1f00${u64("01")}01000000`,
  ],
  [{ type: "request-vote-response", view: view(2), granted: true, election: 0 }, `${u64("04")}${u64("02")}0100000000`],
  [{ type: "propose-request-vote", view: view(9) }, `${u64("05")}${u64("09")}`],
];

function codeOf(header: Uint8Array): unknown {
  try {
    return decodeConsensus(header).message;
  } catch (error) {
    return error instanceof Error && "code" in error ? error.code : error;
  }
}

function changed(message: ConsensusMessage, offset: number, value: number): Uint8Array {
  const header = encodeConsensus(message, message === APPEND ? DIGEST : undefined);
  header[offset] = value;
  return header;
}

test.each(GOLDEN)("%o has the same bytes in both versions", (message, golden) => {
  expect(hex(encodeConsensus(message))).toBe(golden);
  expect(hex(encodeConsensus(message, undefined, { version: 1 }))).toBe(golden);
  expect(decodeConsensus(fromHex(golden))).toEqual({ message });
  expect(decodeConsensus(fromHex(golden), { version: 1 })).toEqual({ message });
});

test("append-entries has 57 bytes in version 1, followed by round and entries digest in version 2", () => {
  expect(hex(encodeConsensus(APPEND, undefined, { version: 1 }))).toBe(APPEND_V1);
  expect(hex(encodeConsensus(APPEND, DIGEST))).toBe(APPEND_V1 + u64("") + "d1".repeat(32));
  expect(hex(encodeConsensus({ ...APPEND, round: 0x0102 }, DIGEST))).toBe(APPEND_V1 + u64("0201") + "d1".repeat(32));
  expect(decodeConsensus(fromHex(APPEND_V1), { version: 1 })).toEqual({ message: APPEND });
  expect(decodeConsensus(encodeConsensus(APPEND, DIGEST))).toEqual({ message: APPEND, entriesDigest: DIGEST });
});

test("the answer to append-entries has 25 bytes in version 1, followed by the round in version 2", () => {
  for (const [message, v1] of [
    [ACK, ACK_V1],
    [{ ...ACK, success: false }, ACK_V1.replace(/00$/, "01")],
  ] as const) {
    expect(hex(encodeConsensus(message, undefined, { version: 1 }))).toBe(v1);
    expect(decodeConsensus(fromHex(v1), { version: 1 })).toEqual({ message });
    expect(hex(encodeConsensus(message))).toBe(v1 + u64(""));
    expect(hex(encodeConsensus({ ...message, round: 3 }))).toBe(v1 + u64("03"));
  }
});

test.each([
  { ...HEARTBEAT, round: 3 },
  { ...ACK, round: 3 },
])("only version 2 carries a round: %o", (message) => {
  expect(decodeConsensus(encodeConsensus(message)).message).toEqual(message);
  expect(() => encodeConsensus(message, undefined, { version: 1 })).toThrow(TypeError);
});

test.each<[ConsensusMessage, string]>([
  [
    { ...APPEND, fill: { nonce: 0x0a0b0c0d, seqno: seqno(0x0103) } },
    `08${APPEND_V1.slice(2)}${u64("")}0d0c0b0a${u64("0301")}${hex(DIGEST)}`,
  ],
  [{ ...ACK, round: 3, gapNonce: 0 }, `09${ACK_V1.slice(2)}${u64("03")}00000000`],
  [
    { type: "request-vote-response", view: view(2), granted: true, election: 1, gap: "possible" },
    `${u64("0a")}${u64("02")}010100000000`,
  ],
  [
    { type: "request-vote-response", view: view(2), granted: true, election: 0, gap: "known" },
    `${u64("0a")}${u64("02")}010000000001`,
  ],
])("a message that tells of a gap has a kind of its own, and only in version 2: %o", (message, golden) => {
  expect(hex(encodeConsensus(message, "fill" in message ? DIGEST : undefined))).toBe(golden);
  expect(consensusHeaderBytes(fromHex(`${golden}ff`))).toBe(golden.length / 2);
  expect(codeOf(fromHex(golden))).toEqual(message);
  expect(() => encodeConsensus(message, undefined, { version: 1 })).toThrow(TypeError);
  expect(() => decodeConsensus(fromHex(golden), { version: 1 })).toThrow(WireError);
});

test("the digest of a message without entries is 32 zero bytes", () => {
  expect(decodeConsensus(encodeConsensus(HEARTBEAT)).entriesDigest).toEqual(new Uint8Array(32));
});

test("encoding with a missing, misplaced or short digest throws TypeError", () => {
  expect(() => encodeConsensus(APPEND)).toThrow(TypeError);
  expect(() => encodeConsensus(APPEND, DIGEST.subarray(1))).toThrow(TypeError);
  expect(() => encodeConsensus(APPEND, DIGEST, { version: 1 })).toThrow(TypeError);
  expect(() => encodeConsensus({ type: "propose-request-vote", view: view(1) }, DIGEST)).toThrow(TypeError);
});

test("the kind decides the length of the header", () => {
  for (const [message] of GOLDEN) {
    const header = encodeConsensus(message);
    const payload = new Uint8Array(header.length + 50);
    payload.set(header);
    expect(consensusHeaderBytes(payload)).toBe(header.length);
  }
  const payload = new Uint8Array(200);
  expect(consensusHeaderBytes(payload)).toBe(97);
  expect(consensusHeaderBytes(payload, { version: 1 })).toBe(57);
  expect(() => consensusHeaderBytes(payload.subarray(0, 96))).toThrow(expect.objectContaining({ code: "truncated" }));
  expect(() => consensusHeaderBytes(payload.subarray(0, 7))).toThrow(expect.objectContaining({ code: "truncated" }));
});

test.each([2, 6, 255])("kind %d is refused as soon as its 8 bytes have arrived", (kind) => {
  const header = changed(HEARTBEAT, 0, kind);
  expect(codeOf(header)).toBe("unknown-kind");
  for (const payload of [header, header.subarray(0, 8)]) {
    expect(() => consensusHeaderBytes(payload)).toThrow(expect.objectContaining({ code: "unknown-kind" }));
  }
});

test("views above 2^31 - 1 and seqnos above 2^53 - 1 are refused", () => {
  for (const offset of [24 + 3, 32 + 3, 48 + 3]) expect(codeOf(changed(APPEND, offset, 0x80))).toBe("out-of-range");
  for (const offset of [8 + 6, 16 + 6, 40 + 6, 57 + 6])
    expect(codeOf(changed(APPEND, offset, 0x20))).toBe("out-of-range");
});

test("flags and election types other than 0 and 1 are refused", () => {
  const [vote, voteResponse] = GOLDEN.map(([message]) => message);
  if (vote === undefined || voteResponse === undefined) throw new Error("no such message");
  expect(codeOf(changed(APPEND, 56, 1))).toBe("out-of-range");
  expect(codeOf(changed(ACK, 24, 2))).toBe("out-of-range");
  expect(codeOf(changed(vote, 32, 2))).toBe("out-of-range");
  expect(codeOf(changed(vote, 35, 1))).toBe("out-of-range");
  expect(codeOf(changed(voteResponse, 16, 2))).toBe("out-of-range");
  expect(codeOf(changed(voteResponse, 17, 2))).toBe("out-of-range");
});

test("append-entries that ends before it starts is refused, in both directions", () => {
  expect(codeOf(changed(APPEND, 8, 0))).toBe("out-of-range");
  expect(() => encodeConsensus({ ...APPEND, prevSeqno: seqno(0x0103) }, DIGEST)).toThrow(RangeError);
});

test("encoding a view above 2^31 - 1 throws RangeError", () => {
  expect(() => encodeConsensus({ type: "propose-request-vote", view: view(VIEW_MAX + 1) })).toThrow(RangeError);
});

describe("the votes of CCF 7", () => {
  const layout = { version: 1, votes: "kinds" } as const;
  const ask = { view: view(5), lastCommittableSeqno: seqno(0x0102), viewOfLastCommittableSeqno: view(3) };
  const askBytes = `${u64("05")}${u64("0201")}${u64("03")}`;

  test.each<[ConsensusMessage, string]>([
    [{ type: "request-vote", ...ask, election: 1 }, `${u64("03")}${askBytes}`],
    [{ type: "request-vote", ...ask, election: 0 }, `${u64("06")}${askBytes}`],
    [{ type: "request-vote-response", view: view(5), granted: true, election: 1 }, `${u64("04")}${u64("05")}01`],
    [{ type: "request-vote-response", view: view(5), granted: false, election: 0 }, `${u64("07")}${u64("05")}00`],
  ])("%o has no election field, and each layout refuses the other", (message, golden) => {
    expect(hex(encodeConsensus(message, undefined, layout))).toBe(golden);
    expect(decodeConsensus(fromHex(golden), layout)).toEqual({ message });
    expect(consensusHeaderBytes(fromHex(`${golden}ffff`), layout)).toBe(golden.length / 2);
    for (const version of [1, 2] as const)
      expect(() => decodeConsensus(fromHex(golden), { version })).toThrow(WireError);
    expect(() => decodeConsensus(encodeConsensus(message), layout)).toThrow(WireError);
  });

  test("do not make kinds 6 and 7 known to the other layouts", () => {
    for (const version of [1, 2] as const) {
      const decode = () => decodeConsensus(fromHex(`${u64("06")}${askBytes}00000000`), { version });
      expect(decode).toThrow(expect.objectContaining({ code: "unknown-kind" }));
    }
  });

  test("leave the other messages of version 1 as they are", () => {
    expect(hex(encodeConsensus(APPEND, undefined, layout))).toBe(APPEND_V1);
    expect(decodeConsensus(fromHex(APPEND_V1), layout)).toEqual({ message: APPEND });
    expect(decodeConsensus(fromHex(ACK_V1), layout)).toEqual({ message: ACK });
  });

  test("do not exist in version 2", () => {
    expect(() => encodeConsensus(ACK, undefined, { votes: "kinds" })).toThrow(TypeError);
  });
});
