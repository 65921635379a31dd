/** The rules that only a peer with a trusted key can break (docs/spec/connection.md §3 and §4). */
import { concatBytes, WireError } from "@sealane/wire";
import { expect, test } from "vitest";
import { ConnectionError } from "./errors.js";
import { costOf, decodeFrame, encodeFrame, type Frame, MESSAGE_BYTES_MAX, type Piece, WINDOW_BYTES } from "./frames.js";
import { Inbox } from "./inbox.js";
import { Outbox } from "./outbox.js";

const EMPTY = new Uint8Array(0);
const PIECE: Piece = { kind: "piece", dataBytes: 0, bulkBytes: 0, proof: EMPTY, data: EMPTY };
const HELLO: Frame = { kind: "hello", received: 1, taken: 2, tickMs: 3, isResumed: true, id: new Uint8Array(16) };

test.each<[Frame, string]>([
  [HELLO, `00 0100000000000000 0200000000000000 01 03000000 01 ${"00".repeat(16)}`],
  [
    { kind: "welcome", received: 1, taken: 2, tickMs: 3, status: "busy" },
    "01 0100000000000000 0200000000000000 01 03000000 02",
  ],
  [{ ...PIECE, dataBytes: 1, data: Uint8Array.of(7) }, "02 01000000 00000000 07"],
  [{ kind: "ack", received: 1, taken: 2 }, "03 0100000000000000 0200000000000000"],
  [{ kind: "ask" }, "04"],
  [{ kind: "close" }, "05"],
  [{ kind: "abort" }, "06"],
])("frame %# has the bytes of the specification", (frame, text) => {
  const bytes = new Uint8Array(Buffer.from(text.replaceAll(" ", ""), "hex"));
  expect(encodeFrame(frame)).toEqual(bytes);
  expect(decodeFrame(bytes, false)).toEqual(frame);
});

test("a frame that is short, long, unknown or too large is refused", () => {
  const hello = encodeFrame(HELLO);
  const wrong = [
    ...Array.from(hello, (_, length) => hello.subarray(0, length)),
    concatBytes(hello, Uint8Array.of(0)),
    Uint8Array.of(7),
    encodeFrame({ ...PIECE, dataBytes: MESSAGE_BYTES_MAX, bulkBytes: 1 }),
  ];
  for (const bytes of wrong) expect(() => decodeFrame(bytes, false)).toThrow(WireError);
  expect(() => decodeFrame(hello, true)).toThrow(WireError);
});

test("an inbox refuses short pieces, messages beyond the window, and those after a close", () => {
  const inbox = new Inbox(() => undefined);
  expect(() => inbox.handlePiece({ ...PIECE, bulkBytes: 20_000 }, EMPTY)).toThrow(ConnectionError);
  for (let cost = 0; cost < WINDOW_BYTES; cost += costOf(0)) inbox.handlePiece(PIECE, EMPTY);
  expect(() => inbox.handlePiece(PIECE, EMPTY)).toThrow(ConnectionError);
  const closed = new Inbox(() => undefined);
  closed.handleClose();
  expect(() => closed.handlePiece(PIECE, EMPTY)).toThrow(ConnectionError);
});

test("an outbox refuses progress that goes back, or beyond what it has sent", async () => {
  const outbox = new Outbox(() => undefined);
  await outbox.add(EMPTY, EMPTY);
  const taken = costOf(0);
  outbox.handleProgress({ received: 1, taken });
  for (const step of [-1, 1]) {
    expect(() => outbox.handleProgress({ received: 1 + step, taken })).toThrow(ConnectionError);
    expect(() => outbox.handleProgress({ received: 1, taken: taken + step })).toThrow(ConnectionError);
  }
});
