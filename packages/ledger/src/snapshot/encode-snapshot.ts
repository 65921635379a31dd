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
import { assert, LedgerError } from "../errors.js";
import {
  DIGEST_BYTES,
  ENTRY_HEADER_BYTES,
  IV_BYTES,
  PUBLIC_OFFSET,
  SNAPSHOT_BYTES_MAX,
  SNAPSHOT_MAPS_MAX,
  SNAPSHOT_PIECE_BYTES,
  VIEWS_MAX,
} from "../limits.js";
import { padded, SNAPSHOT_IV_VIEW, SNAPSHOT_TYPE, type SnapshotMapState } from "./layout.js";
import { SortedEntries } from "./sorted-entries.js";

const VERSION = 1;
/**
 * Entry type, seqno, a reserved field, the leaf with its length, and the length of the view
 * history.
 */
const PUBLIC_HEADER_BYTES = 1 + 8 + 8 + 8 + DIGEST_BYTES + 8;
/** Name length, seqno of the last change, and length of the state. */
const MAP_HEADER_BYTES = 3 * 8;
/** Key length, value length and seqno of the write. */
const KEY_HEADER_BYTES = 3 * 8;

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
}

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
      maps: indexedMaps(input.maps),
    };
    return withBytes(yield* encodedSteps(suite, secrets, read), input, () => encodeSnapshot(suite, secrets, read));
  } finally {
    input.release?.();
  }
}

function* encodedSteps(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  input: SnapshotInput,
): Generator<Uint8Array | undefined, SnapshotDigest, undefined> {
  checkInput(input);
  const { seqno } = input;
  const { key } = secrets.keyFor(seqno);
  const maps = yield* readMaps(input.maps);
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
    sealing.authenticate(piece);
    yield undefined;
  }
  for (const piece of privatePart.pieces()) {
    sealing.update(piece);
    yield undefined;
  }
  const tag = sealing.finish();

  const hash = streams.sha256Stream();
  const again = streams.sealingStream(key, iv.target);
  const start = entryStart(total, tag, iv.target, publicPart.bytes);
  hash.update(start);
  yield start;
  for (const piece of publicPart.pieces()) {
    again.authenticate(piece);
    hash.update(piece);
    yield piece.slice();
  }
  for (const piece of privatePart.pieces()) {
    const ciphertext = again.update(piece);
    hash.update(ciphertext);
    yield ciphertext;
  }
  assert(equalBytes(again.finish(), tag), "the state does not change while it is encoded");
  return { seqno, digest: hash.digest() };
}

function checkInput({ seqno, leaf, viewHistory }: SnapshotInput): void {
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

interface ReadMap {
  readonly name: string;
  readonly nameBytes: Uint8Array;
  readonly changedAt: number;
  readonly entries: SortedEntries;
}

/** Reads the maps, and brings them and their keys into the order of the snapshot. */
function* readMaps(states: Iterable<SnapshotMapState>): Generator<undefined, ReadMap[], undefined> {
  const maps: ReadMap[] = [];
  const counts = { public: 0, private: 0 };
  for (const { name, changedAt, entries } of states) {
    const nameBytes = utf8(name);
    checkMapName(name, nameBytes);
    maps.push({ name, nameBytes, changedAt, entries: yield* SortedEntries.sort(entries, name) });
    if (++counts[isPublicMap(name) ? "public" : "private"] > SNAPSHOT_MAPS_MAX)
      throw new LedgerError(
        "too-large",
        `a snapshot holds at most ${SNAPSHOT_MAPS_MAX} public and as many private maps`,
      );
  }
  maps.sort((a, b) => compareBytes(a.nameBytes, b.nameBytes));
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

function publicHeader({ seqno, leaf, viewHistory }: SnapshotInput): Uint8Array {
  const put = new FieldWriter(new Uint8Array(PUBLIC_HEADER_BYTES + 8 * viewHistory.length));
  put.u8(SNAPSHOT_TYPE);
  put.u64(seqno);
  put.u64(0);
  put.blob(leaf);
  put.u64(8 * viewHistory.length);
  for (const start of viewHistory) put.u64(start);
  return put.target;
}

/** One of the two domains. It measures the plaintext and can produce it repeatedly. */
class Domain {
  readonly #header: Uint8Array;
  readonly #maps: { readonly map: ReadMap; readonly stateBytes: number }[] = [];
  /** The length of the whole domain. */
  bytes: number;

  constructor(header: Uint8Array) {
    this.#header = header;
    this.bytes = header.length;
  }

  /** Adds a map. Add them in the order of their names. */
  add(map: ReadMap): void {
    const { entries, nameBytes } = map;
    const stateBytes = KEY_HEADER_BYTES * entries.length + entries.bytes;
    this.#maps.push({ map, stateBytes });
    this.bytes += MAP_HEADER_BYTES + nameBytes.length + stateBytes;
  }

  /**
   * @returns Pieces of at most `SNAPSHOT_PIECE_BYTES`. Each one is borrowed until the next one. New
   * memory for each piece would make V8 collect its whole heap more often.
   */
  *pieces(): Generator<Uint8Array, void, undefined> {
    for (const part of this.#parts()) {
      for (let start = 0; start < part.length; start += SNAPSHOT_PIECE_BYTES)
        yield part.subarray(start, start + SNAPSHOT_PIECE_BYTES);
      // This wipes the plaintext. The next part also needs these zeros, because it skips padding.
      part.fill(0);
    }
  }

  /**
   * Yields parts that consist of whole fields. A value that is larger than a piece makes one large
   * part.
   */
  *#parts(): Generator<Uint8Array, void, undefined> {
    yield this.#header.slice();
    const memory = new Uint8Array(Math.min(this.bytes, SNAPSHOT_PIECE_BYTES));
    const partFor = (bytes: number) => new FieldWriter(bytes > memory.length ? new Uint8Array(bytes) : memory);
    let put = partFor(0);
    for (const { map, stateBytes } of this.#maps) {
      const { entries, nameBytes, changedAt } = map;
      const headerBytes = MAP_HEADER_BYTES + nameBytes.length;
      if (headerBytes > put.room) {
        yield put.written;
        put = partFor(headerBytes);
      }
      put.blob(nameBytes);
      put.u64(changedAt);
      put.u64(stateBytes);
      for (let place = 0; place < entries.length; place++) {
        const { key, value, writtenAt } = entries.at(place);
        const bytes = entryBytes(key, value);
        if (bytes > put.room) {
          yield put.written;
          put = partFor(bytes);
        }
        putEntry(put, key, value, writtenAt);
      }
    }
    yield put.written;
  }
}

function entryBytes(key: Uint8Array, value: Uint8Array): number {
  return KEY_HEADER_BYTES + padded(key.length) + padded(value.length);
}

function putEntry(put: FieldWriter, key: Uint8Array, value: Uint8Array, writtenAt: number): void {
  put.blob(key);
  put.skip(padded(key.length) - key.length);
  put.u64(8 + value.length); // the length covers the seqno but not the padding
  put.u64(writtenAt);
  put.bytes(value);
  put.skip(padded(value.length) - value.length);
}
