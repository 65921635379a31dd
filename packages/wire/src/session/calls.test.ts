import { describe, expect, test } from "vitest";
import { fromHex, hex, utf8 } from "../base/bytes.js";
import {
  CALL_HEADERS_BYTES_MAX,
  CALL_PATH_BYTES_MAX,
  type Call,
  checkCall,
  decodeCalls,
  decodeReplies,
  encodeCalls,
  encodeReplies,
  listsOf,
  type Reply,
} from "./calls.js";

const CALL: Call = { id: 9, method: "GET", path: "/a", headers: {}, body: Uint8Array.of(0xbb) };
const REPLY: Reply = { id: 9, more: true, status: 503, headers: {}, body: Uint8Array.of(1, 2) };
const refused = (code: string): unknown => expect.objectContaining({ code });

test("a call has the expected bytes", () => {
  const call = { ...CALL, headers: { a: "b" } };
  expect(hex(encodeCalls([call]))).toBe(
    `${"01000000"}${"0900000000000000"}${"03000000474554"}${"020000002f61"}` +
      `${"01000000"}${"0100000061"}${"0100000062"}${"01000000bb"}`,
  );
  expect(decodeCalls(encodeCalls([call, CALL]))).toEqual([call, CALL]);
});

test("a reply has the expected bytes", () => {
  expect(hex(encodeReplies([REPLY]))).toBe(
    `${"01000000"}${"0900000000000000"}${"01"}${"f7010000"}${"00000000"}${"020000000102"}`,
  );
});

test("a count that the input is too short for is refused before anything is read", () => {
  expect(() => decodeCalls(fromHex(`ffffffff${"00".repeat(60)}`))).toThrow(refused("truncated"));
  expect(() => decodeReplies(fromHex(`ffffffff${"00".repeat(60)}`))).toThrow(refused("truncated"));
});

test.each([
  ["get", "/a"],
  ["", "/a"],
  ["G".repeat(17), "/a"],
  ["GET", "a"],
  ["GET", ""],
  ["GET", "/a b"],
  ["GET", "/a\r\nx: y"],
  ["GET", "/é"],
  ["GET", `/${"a".repeat(CALL_PATH_BYTES_MAX)}`],
])("method %j with path %j is never written and never read", (method, path) => {
  const call = { ...CALL, method, path };
  expect(checkCall(call)).toBeDefined();
  expect(() => encodeCalls([call])).toThrow(RangeError);
  const blob = (bytes: Uint8Array): string => hex(new Uint8Array(new Uint32Array([bytes.length]).buffer)) + hex(bytes);
  const bytes = fromHex(`010000000900000000000000${blob(utf8(method))}${blob(utf8(path))}0000000000000000`);
  expect(() => decodeCalls(bytes)).toThrow(expect.objectContaining({ code: expect.stringMatching(/malformed|large/) }));
});

test("the longest path and the longest headers are accepted, and no longer ones", () => {
  const call = { ...CALL, path: `/${"a".repeat(CALL_PATH_BYTES_MAX - 1)}` };
  const longest = { ...call, headers: { a: "b".repeat(CALL_HEADERS_BYTES_MAX - 9) } };
  expect(decodeCalls(encodeCalls([longest]))).toEqual([longest]);
  const longer = { ...call, headers: { a: "b".repeat(CALL_HEADERS_BYTES_MAX - 8) } };
  expect(() => encodeCalls([longer])).toThrow(RangeError);
});

test.each([{ A: "b" }, { a: "é" }, { a: "b\r\nc: d" }, { "": "b" }])("the headers %j are never written", (headers) => {
  expect(() => encodeCalls([{ ...CALL, headers }])).toThrow(RangeError);
  expect(() => encodeReplies([{ ...REPLY, headers }])).toThrow(RangeError);
});

test("an invalid status is refused", () => {
  for (const status of [0, 199, 600, 200.5]) {
    expect(() => encodeReplies([{ ...REPLY, status }])).toThrow(RangeError);
  }
  const bytes = encodeReplies([REPLY]);
  new DataView(bytes.buffer).setUint32(13, 600, true);
  expect(() => decodeReplies(bytes)).toThrow(refused("out-of-range"));
});

describe("listsOf", () => {
  test("makes lists of at most the given length, in order", () => {
    const calls = Array.from({ length: 10 }, (_, id) => ({ ...CALL, id, headers: { a: "b" } }));
    const bytes = encodeCalls(calls.slice(0, 3)).length;
    const lists = listsOf(calls, bytes);
    expect(lists.map((list) => list.length)).toEqual([3, 3, 3, 1]);
    expect(lists.flat()).toEqual(calls);
    expect(listsOf(calls, bytes - 1)[0]).toHaveLength(2);
  });

  test("gives a long item a list of its own, and makes no empty list", () => {
    const long = { ...REPLY, body: new Uint8Array(100) };
    expect(listsOf([long, REPLY, long], 50)).toEqual([[long], [REPLY], [long]]);
    expect(listsOf([], 50)).toEqual([]);
  });
});
