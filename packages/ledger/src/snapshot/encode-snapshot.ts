/**
 * Writes a snapshot (docs/spec/ledger.md §10.2): the whole state at one seqno, as one encrypted
 * entry of type 1.
 *
 * The state can be larger than the free memory, and the node has other work to do. So
 * `snapshotSteps` produces the entry in pieces that take a few milliseconds each. It only keeps
 * references to the state.
 *
 * The tag comes first in the file, but it depends on everything after it. So the state is encrypted
 * twice: first to compute the tag, then to produce the output. This reveals nothing, because the
 * same bytes are encrypted with the same nonce.
 */

import type { CryptoSuite } from "@sealane/crypto";
import { compareBytes } from "@sealane/verify/parts";
import { concatBytes, equalBytes, type Seqno, utf8 } from "@sealane/wire";
import { streamsOf } from "../deprecated/streams.js";
import { type IterableMaps, indexedMaps, type WithBytes, withBytes } from "../deprecated/whole-snapshot.js";
import { FieldWriter } from "../entry/field-writer.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { checkMapName, isPublicMap } from "../entry/order.js";
import { reservedFor, type Sealing, snapshotKey } from "../entry/sealing.js";
import { assert, LedgerError } from "../errors.js";
import {
  DIGEST_BYTES,
  ENTRY_HEADER_BYTES,
  IV_BYTES,
  PUBLIC_OFFSET,
  SNAPSHOT_BYTES_MAX,
  SNAPSHOT_MAPS_MAX,
  VIEWS_MAX,
} from "../limits.js";
import { keyRank } from "./key-order.js";
import { padded, SNAPSHOT_IV_VIEW, SNAPSHOT_TYPE, type SnapshotEntries, type SnapshotMapState } from "./layout.js";
import { SortedEntries } from "./sorted-entries.js";
import { Domain, type SortedMap } from "./write-domain.js";

const VERSION = 1;
/**
 * Entry type, seqno, a reserved field, the leaf with its length, and the length of the view
 * history.
 */
const PUBLIC_HEADER_BYTES = 1 + 8 + 8 + 8 + DIGEST_BYTES + 8;

export interface SnapshotInput {
  /** The seqno of a committed signature entry. */
  readonly seqno: Seqno;
  /** The Merkle leaf of that entry: `ledger.leaf(seqno)`. */
  readonly leaf: Uint8Array;
  /** The first seqno of each view: `ledger.viewHistory(seqno)`. */
  readonly viewHistory: readonly number[];
  /** All public and private maps at that seqno, in any order. */
  readonly maps: Iterable<SnapshotMapState>;
  /** Is called when nobody will read the maps any more. */
  release?(): void;
  /** That of the signature entry. Default 2. With 1, which is CCF's, the nonce is the seqno. */
  readonly sealing?: Sealing | undefined;
}

type Start = Omit<SnapshotInput, "maps" | "release">;

export interface SnapshotDigest {
  readonly seqno: Seqno;
  /** The SHA-256 of the entry. The evidence transaction claims it. */
  readonly digest: Uint8Array;
}

export interface EncodedSnapshot extends SnapshotDigest {
  /** The entry. This is the snapshot file without its receipt. */
  readonly bytes: Uint8Array;
}

/**
 * Encodes a whole snapshot in memory.
 * @throws {LedgerError} `bad-map` (a map or key is repeated), `too-large`, `no-secret`.
 * @throws {RangeError} when a number or length is out of range.
 * @example
 * const leaf = ledger.leaf(seqno);
 * const viewHistory = ledger.viewHistory(seqno);
 * const { bytes } = encodeSnapshot(suite, secrets, { seqno, leaf, viewHistory, maps });
 */
export function encodeSnapshot(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  input: SnapshotInput | IterableMaps<SnapshotInput>,
): EncodedSnapshot {
  const steps = snapshotSteps(suite, secrets, input);
  const pieces: Uint8Array[] = [];
  for (;;) {
    const step = steps.next();
    if (step.done === true) return { ...step.value, bytes: concatBytes(...pieces) };
    if (step.value !== undefined) pieces.push(step.value);
  }
}

/**
 * Encodes a snapshot in steps. The maps must not change until the last step. A store's
 * `keepCommitted` returns such maps.
 * @returns Yields the entry in new arrays of at most `SNAPSHOT_PIECE_BYTES`, or `undefined` for a
 * pause. Returns the digest at the end.
 * @throws The errors of `encodeSnapshot`, before the first bytes.
 */
export function* snapshotSteps(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  input: SnapshotInput | IterableMaps<SnapshotInput>,
): Generator<Uint8Array | undefined, SnapshotDigest & WithBytes, undefined> {
  try {
    const read = {
      seqno: input.seqno,
      leaf: input.leaf,
      viewHistory: input.viewHistory,
      sealing: input.sealing,
      maps: indexedMaps(input.maps),
    };
    const digest = yield* encodedSteps(suite, secrets, read, sortWhole(read.maps));
    return withBytes(digest, input, () => encodeSnapshot(suite, secrets, read));
  } finally {
    input.release?.();
  }
}

/** A map that may be larger than memory. */
interface MapInParts extends Pick<SortedMap, "name" | "changedAt" | "length" | "bytes"> {
  /** Each part has higher ranks than the one before it. Undefined is a pause. */
  parts(): Iterable<SnapshotEntries | undefined>;
}

/** What the owner of a state needs to divide its maps into parts. */
export const SNAPSHOT_RANKING = {
  rankOf: keyRank,
  bytesOf: (key: Uint8Array, value: Uint8Array): number => padded(key.length) + padded(value.length),
};

/**
 * Like `snapshotSteps`, and with the same bytes. It holds only one part of a map at a time.
 * @param maps - The steps that divide the maps by `SNAPSHOT_RANKING`.
 */
export function snapshotStepsInParts(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  start: Start,
  maps: Steps<readonly MapInParts[]>,
): Generator<Uint8Array | undefined, SnapshotDigest, undefined> {
  return encodedSteps(suite, secrets, start, sortEachPart(maps));
}

type Steps<T> = Generator<undefined, T, undefined>;

function* sortWhole(states: Iterable<SnapshotMapState>): Steps<SortedMap[]> {
  const maps: SortedMap[] = [];
  for (const { name, changedAt, entries } of states) {
    const sorted = yield* SortedEntries.sort(entries, name);
    maps.push({ name, changedAt, length: sorted.length, bytes: sorted.bytes, parts: () => [sorted] });
  }
  return maps;
}

function* sortEachPart(maps: Steps<readonly MapInParts[]>): Steps<SortedMap[]> {
  return (yield* maps).map((map) => ({
    ...map,
    *parts() {
      for (const part of map.parts()) yield part && (yield* SortedEntries.sort(part, map.name));
    },
  }));
}

function* encodedSteps(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  input: Start,
  sorting: Steps<SortedMap[]>,
): Generator<Uint8Array | undefined, SnapshotDigest, undefined> {
  checkInput(input);
  const { seqno, leaf, sealing: version = 2 } = input;
  const key = snapshotKey(suite, secrets.keyFor(seqno).key, version, leaf);
  const maps = inOrder(yield* sorting);
  const publicPart = new Domain(publicHeader(input));
  const privatePart = new Domain(new Uint8Array(0));
  for (const map of maps) (isPublicMap(map.name) ? publicPart : privatePart).add(map);
  const total = PUBLIC_OFFSET + publicPart.bytes + privatePart.bytes;
  if (total > SNAPSHOT_BYTES_MAX)
    throw new LedgerError(
      "too-large",
      `the snapshot has ${total} bytes, but at most ${SNAPSHOT_BYTES_MAX} are allowed`,
    );

  const iv = new FieldWriter(new Uint8Array(IV_BYTES));
  iv.u64(seqno);
  iv.u32(SNAPSHOT_IV_VIEW);
  const streams = streamsOf(suite);
  const sealing = streams.sealingStream(key, iv.target);
  for (const piece of publicPart.pieces()) {
    if (piece !== undefined) sealing.authenticate(piece);
    yield undefined;
  }
  for (const piece of privatePart.pieces()) {
    if (piece !== undefined) sealing.update(piece);
    yield undefined;
  }
  const tag = sealing.finish();

  const hash = streams.sha256Stream();
  const again = streams.sealingStream(key, iv.target);
  const start = entryStart(total, tag, iv.target, publicPart.bytes);
  hash.update(start);
  yield start;
  for (const piece of publicPart.pieces()) {
    if (piece !== undefined) again.authenticate(piece);
    if (piece !== undefined) hash.update(piece);
    yield piece?.slice();
  }
  for (const piece of privatePart.pieces()) {
    const ciphertext = piece && again.update(piece);
    if (ciphertext !== undefined) hash.update(ciphertext);
    yield ciphertext;
  }
  assert(equalBytes(again.finish(), tag), "the state does not change while it is encoded");
  return { seqno, digest: hash.digest() };
}

function checkInput({ seqno, leaf, viewHistory }: Start): void {
  if (!Number.isSafeInteger(seqno) || seqno < 1)
    throw new RangeError(`a snapshot needs a seqno of at least 1, not ${seqno}`);
  if (leaf.length !== DIGEST_BYTES) throw new RangeError(`a leaf has ${DIGEST_BYTES} bytes, not ${leaf.length}`);
  if (viewHistory.length > VIEWS_MAX)
    throw new LedgerError("too-large", `a snapshot holds at most ${VIEWS_MAX} views, not ${viewHistory.length}`);
  let previous = 1;
  for (const start of viewHistory) {
    if (!Number.isSafeInteger(start) || start < previous || start > seqno)
      throw new RangeError(
        `a view starts at ${start}, which does not fit between ${previous} and the snapshot's seqno ${seqno}`,
      );
    previous = start;
  }
  if (viewHistory.length === 0) throw new RangeError("a snapshot needs at least one view");
}

/** Checks the names of the maps, and brings the maps into the order of the snapshot. */
function inOrder(maps: SortedMap[]): SortedMap[] {
  const counts = { public: 0, private: 0 };
  for (const { name } of maps) {
    checkMapName(name, utf8(name));
    if (++counts[isPublicMap(name) ? "public" : "private"] > SNAPSHOT_MAPS_MAX)
      throw new LedgerError(
        "too-large",
        `a snapshot holds at most ${SNAPSHOT_MAPS_MAX} public and as many private maps`,
      );
  }
  maps.sort((a, b) => compareBytes(utf8(a.name), utf8(b.name)));
  const twice = maps.find(({ name }, index) => maps[index + 1]?.name === name);
  if (twice !== undefined) throw new LedgerError("bad-map", `map ${twice.name} is repeated`);
  return maps;
}

/** Writes everything before the public domain. */
function entryStart(total: number, tag: Uint8Array, iv: Uint8Array, publicBytes: number): Uint8Array {
  const put = new FieldWriter(new Uint8Array(PUBLIC_OFFSET));
  put.u8(VERSION);
  put.u8(0); // a snapshot has no flags
  put.u48(total - ENTRY_HEADER_BYTES);
  put.bytes(tag);
  put.bytes(iv);
  put.u64(publicBytes);
  return put.target;
}

function publicHeader({ seqno, leaf, viewHistory, sealing = 2 }: Start): Uint8Array {
  const put = new FieldWriter(new Uint8Array(PUBLIC_HEADER_BYTES + 8 * viewHistory.length));
  put.u8(SNAPSHOT_TYPE);
  put.u64(seqno);
  put.bytes(reservedFor(sealing));
  put.blob(leaf);
  put.u64(8 * viewHistory.length);
  for (const start of viewHistory) put.u64(start);
  return put.target;
}
