/**
 * One flipped bit in each kind of frame between two real nodes. The deep tests of the channel
 * change every byte. Here the nodes must also recover, lose nothing, and show no record on the
 * wire.
 */
import { afterAll, beforeAll, expect, test } from "vitest";
import {
  CHANNEL,
  CONSENSUS,
  type Fits,
  FORWARDED,
  HEAD_BYTES,
  isFrame,
  SECRET,
  TamperedPair,
  u64,
} from "./tampered-pair.js";

/**
 * Where entries start: after a header of 89 bytes, a key id of 4, a counter of 8 and a tag of 16.
 */
const ENTRIES_OFFSET = HEAD_BYTES + 89 + 28;

const withEntries: Fits = (frame) => isFrame(frame, CONSENSUS, 0) && frame.length > ENTRIES_OFFSET;
const acknowledgement: Fits = (frame) => isFrame(frame, CONSENSUS, 1);
const forwarded: Fits = (frame) => u64(frame, 4) === FORWARDED;
const handshake =
  (kind: number): Fits =>
  (frame) =>
    isFrame(frame, CHANNEL, kind);

let pair: TamperedPair;
beforeAll(async () => {
  pair = await TamperedPair.open();
});
afterAll(() => pair?.close());

test.each<[string, Fits, number]>([
  ["the size of a frame", withEntries, 0],
  ["the sender of a frame", withEntries, 20],
  ["the seqno of a header", withEntries, HEAD_BYTES + 8],
  ["the digest of the entries", withEntries, HEAD_BYTES + 57],
  ["the key id of a record", withEntries, HEAD_BYTES + 89],
  ["the IV of an entry", withEntries, ENTRIES_OFFSET + 24],
  ["the end of an entry", withEntries, -1],
  ["an acknowledgement", acknowledgement, HEAD_BYTES + 16],
])("the nodes refuse a change of %s and recover", async (_, fits, offset) => {
  await pair.flipAndRecover(fits, offset, () => pair.write(0));
});

test("the nodes refuse a changed request and recover", async () => {
  // An earlier change may have cost the first node its role.
  await pair.flipAndRecover(forwarded, -1, async () => void (await Promise.all([pair.write(0), pair.write(1)])));
});

test.each([
  ["init", 16, -1],
  ["response", 17, -1],
  ["final", 18, -1],
  ["confirm", 19, -1],
])("the nodes refuse a changed %s message and exchange keys again", async (_, kind, offset) => {
  await pair.flipAndRecover(handshake(kind), offset, () => pair.restartBackup());
});

test("an eavesdropper sees the entries of the ledger, but no key and no value of a record", async () => {
  // One of these two writes is forwarded.
  await Promise.all([pair.write(0), pair.write(1)]);
  await pair.settle();
  const entries = await pair.ledgerOf(0);
  expect(pair.frames.some(forwarded)).toBe(true);
  expect(entries.filter((entry) => pair.frames.some((frame) => frame.includes(entry))).length).toBeGreaterThan(2);
  expect([...pair.frames, ...entries].filter((bytes) => bytes.includes(SECRET))).toEqual([]);
});

test("after all changes both ledgers are equal and hold each write exactly once", async () => {
  await pair.judge();
  expect([...pair.refusals.keys()]).toEqual(
    expect.arrayContaining(["bad-tag", "entries-digest", "unknown-key", "bad-signature"]),
  );
});
