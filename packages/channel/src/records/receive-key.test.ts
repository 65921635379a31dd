import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes } from "@sealane/wire";
import { expect, it } from "vitest";
import { RECORDS_MAX } from "../limits.js";
import { ReceiveKey } from "./receive-key.js";
import { RecordCipher } from "./record-cipher.js";
import { RECORD_FORMAT, WINDOW_RECORDS } from "./record-format.js";

const secrets = () => ({ key: new Uint8Array(32).fill(1), iv: new Uint8Array(12).fill(2), keyId: new Uint8Array(4) });
const header = Uint8Array.of(7);

/** A record of any counter, as no `SendKey` would seal it at once. */
function record(counter: number): Uint8Array {
  const { tag } = new RecordCipher(nativeSuite, RECORD_FORMAT, secrets()).seal(counter, 1, header, new Uint8Array(0));
  const trailer = new Uint8Array(RECORD_FORMAT.trailerBytes);
  RECORD_FORMAT.writeTrailer(trailer, secrets().keyId, counter, tag);
  return concatBytes(header, trailer);
}

it("opens each counter once, in any order, up to the limit", () => {
  const key = new ReceiveKey(nativeSuite, RECORD_FORMAT, secrets(), "exchange");
  const open = (counter: number) => {
    const opened = key.open(1, header, record(counter));
    return typeof opened === "string" ? opened : key.lastCounter;
  };
  const last = RECORDS_MAX;
  expect([5, 5, 4, 4, 6, last + 1, last, last, last - WINDOW_RECORDS + 1, last - WINDOW_RECORDS].map(open)).toEqual([
    5,
    "replayed-counter",
    5,
    "replayed-counter",
    6,
    "counter-too-high",
    last,
    "replayed-counter",
    last,
    "replayed-counter",
  ]);
  expect([key.received, key.failedOpens, key.lastCounter]).toEqual([5, 0, last]);
});

it("only counts a record that does not verify", () => {
  const key = new ReceiveKey(nativeSuite, RECORD_FORMAT, secrets(), "exchange");
  const forged = record(9);
  forged[forged.length - 1] = (forged.at(-1) ?? 0) ^ 1;
  expect(key.open(1, header, forged)).toBe("bad-tag");
  expect([key.received, key.failedOpens, key.lastCounter]).toEqual([0, 1, 0]);
  expect([9, 1].map((counter) => key.open(1, header, record(counter)))).toEqual([new Uint8Array(0), new Uint8Array(0)]);
});
