import { expect, test } from "vitest";
import { Reader } from "../codec.js";
import { decodeForwardedHeader, encodeForwardedHeader } from "../messages/forwarded.js";
import { fromHex, fromUtf8 } from "./bytes.js";
import type { WireErrorCode } from "./errors.js";
import { view } from "./ids.js";

const header = (): Uint8Array => encodeForwardedHeader({ type: "calls", view: view(1) });
const patched = (at: number, value: number): Uint8Array => {
  const bytes = header();
  bytes[at] = value;
  return bytes;
};

/** A new code without a test does not compile. */
const PROVOKE: Readonly<Record<WireErrorCode, () => unknown>> = {
  truncated: () => decodeForwardedHeader(new Uint8Array(7)),
  trailing: () => decodeForwardedHeader(Uint8Array.of(...header(), 0)),
  "unknown-kind": () => decodeForwardedHeader(patched(0, 77)),
  "out-of-range": () => decodeForwardedHeader(patched(12, 0xff)),
  "too-large": () => new Reader(Uint8Array.of(11, 0, 0, 0)).blob32(10, "field"),
  utf8: () => fromUtf8(Uint8Array.of(0xff)),
  malformed: () => fromHex("zz"),
};

test.each(Object.entries(PROVOKE))("the code %s has an input that causes it", (code, provoke) => {
  expect(provoke).toThrow(expect.objectContaining({ name: "WireError", code }));
});
