import { expect, test } from "vitest";
import { hex } from "../base/bytes.js";
import { VIEW_MAX, view } from "../base/ids.js";
import {
  decodeForwardedHeader,
  encodeForwardedHeader,
  FORWARDED_HEADER_BYTES,
  type ForwardedHeader,
} from "./forwarded.js";

const CALLS: ForwardedHeader = { type: "calls", view: view(3) };
const REPLIES: ForwardedHeader = { type: "replies", view: view(VIEW_MAX) };

test("a header has the expected bytes", () => {
  expect(hex(encodeForwardedHeader(CALLS))).toBe("0400000000000000" + "01" + "0300000000000000");
  expect(hex(encodeForwardedHeader(REPLIES))).toBe("0500000000000000" + "01" + "ffffff7f00000000");
  for (const header of [CALLS, REPLIES]) {
    const bytes = encodeForwardedHeader(header);
    expect([decodeForwardedHeader(bytes), bytes.length]).toEqual([header, FORWARDED_HEADER_BYTES]);
  }
});

test.each([
  ["the format of version 1", 8, 0, "unknown-kind"],
  ["the old kind for executed commands", 0, 6, "unknown-kind"],
  ["an old kind", 0, 3, "unknown-kind"],
  ["a view above 2^31 - 1", 12, 0x80, "out-of-range"],
])("%s is refused", (_what, offset, value, code) => {
  const bytes = encodeForwardedHeader(CALLS);
  bytes[offset] = value;
  expect(() => decodeForwardedHeader(bytes)).toThrow(expect.objectContaining({ code }));
});
