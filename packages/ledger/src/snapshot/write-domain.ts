/** Writes the plaintext of a snapshot's public or private domain. `layout.ts` shows its format. */
import { utf8 } from "@sealane/wire";
import { FieldWriter } from "../entry/field-writer.js";
import { SNAPSHOT_PIECE_BYTES } from "../limits.js";
import { padded } from "./layout.js";
import type { SortedEntries } from "./sorted-entries.js";

/** Name length, seqno of the last change, and length of the state. */
const MAP_HEADER_BYTES = 3 * 8;
/** Key length, value length and seqno of the write. */
const KEY_HEADER_BYTES = 3 * 8;

export interface SortedMap {
  readonly name: string;
  readonly changedAt: number;
  /** The number of keys, and the padded length of all keys and values. */
  readonly length: number;
  readonly bytes: number;
  /** The keys in the order of the snapshot. Undefined is a pause. */
  parts(): Iterable<SortedEntries | undefined>;
}

/** One of the two domains. It measures the plaintext and can produce it repeatedly. */
export class Domain {
  readonly #header: Uint8Array;
  readonly #maps: { readonly map: SortedMap; readonly nameBytes: Uint8Array; readonly stateBytes: number }[] = [];
  /** The length of the whole domain. */
  bytes: number;

  constructor(header: Uint8Array) {
    this.#header = header;
    this.bytes = header.length;
  }

  /** Adds a map. Add them in the order of their names. */
  add(map: SortedMap): void {
    const nameBytes = utf8(map.name);
    const stateBytes = KEY_HEADER_BYTES * map.length + map.bytes;
    this.#maps.push({ map, nameBytes, stateBytes });
    this.bytes += MAP_HEADER_BYTES + nameBytes.length + stateBytes;
  }

  /**
   * @returns Pieces of at most `SNAPSHOT_PIECE_BYTES`, or undefined for a pause. Each piece is
   * borrowed until the next one. New memory for each would make V8 collect its heap more often.
   */
  *pieces(): Generator<Uint8Array | undefined, void, undefined> {
    for (const part of this.#parts()) {
      if (part === undefined) {
        yield undefined;
        continue;
      }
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
  *#parts(): Generator<Uint8Array | undefined, void, undefined> {
    yield this.#header.slice();
    const memory = new Uint8Array(Math.min(this.bytes, SNAPSHOT_PIECE_BYTES));
    const partFor = (bytes: number) => new FieldWriter(bytes > memory.length ? new Uint8Array(bytes) : memory);
    let put = partFor(0);
    for (const { map, nameBytes, stateBytes } of this.#maps) {
      const headerBytes = MAP_HEADER_BYTES + nameBytes.length;
      if (headerBytes > put.room) {
        yield put.written;
        put = partFor(headerBytes);
      }
      put.blob(nameBytes);
      put.u64(map.changedAt);
      put.u64(stateBytes);
      for (const entries of map.parts()) {
        if (entries === undefined) yield undefined;
        for (let place = 0; entries !== undefined && place < entries.length; place++) {
          const { key, value, writtenAt } = entries.at(place);
          const bytes = entryBytes(key, value);
          if (bytes > put.room) {
            yield put.written;
            put = partFor(bytes);
          }
          putEntry(put, key, value, writtenAt);
        }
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
