import { expect, test } from "vitest";
import { hex } from "../base/bytes.js";
import { view } from "../base/ids.js";
import {
  decodeForwardedHeader,
  decodeForwardedRequest,
  decodeForwardedResponse,
  encodeForwardedHeader,
  encodeForwardedRequest,
  encodeForwardedResponse,
  forwardedHeaderBytes,
} from "./forwarded.js";

test.each([
  [{ type: "command", commandId: 7, view: view(2) }, "04000000000000000107000000000000000200000000000000"],
  [{ type: "response", commandId: 7, terminateSession: true }, "050000000000000001070000000000000001"],
] as const)("the header %o has the bytes of 0.1.0", (header, expected) => {
  const bytes = encodeForwardedHeader(header);
  expect(hex(bytes)).toBe(expected);
  expect(forwardedHeaderBytes(Uint8Array.of(...bytes, 1))).toBe(bytes.length);
  expect(decodeForwardedHeader(bytes)).toEqual(header);
  expect(() => decodeForwardedHeader(bytes, { version: 1 })).toThrow(expect.objectContaining({ code: "unknown-kind" }));
});

test("a request and a response are decoded as they were encoded", () => {
  const body = Uint8Array.of(1);
  const request = { sessionId: 1, callerCertificate: Uint8Array.of(2), method: "PUT", path: "/a", body };
  expect(decodeForwardedRequest(encodeForwardedRequest(request))).toEqual(request);
  const response = { sessionId: 1, status: 200, body };
  expect(decodeForwardedResponse(encodeForwardedResponse(response))).toEqual(response);
});
