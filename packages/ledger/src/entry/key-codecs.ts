/** Reads from entries which codec has written the keys of a map (docs/spec/proofs.md §5.9). */
import type { KeyCodec } from "@sealane/verify";
import { keyCodecOf } from "@sealane/verify/internal";
import { membersIn } from "@sealane/verify/parts";
import { codecRecordIn, equalBytes, readCodecRecord, utf8, type WriteSet } from "@sealane/wire";
import { writesOf } from "./order.js";

/** The codecs of the last write to each map. Only a change of them rewrites a record here. */
export const PRESENT_CODECS_TABLE = "sealane.codecs";
/** Its one value has the member `current` while a migration is under way. */
export const MIGRATIONS_TABLE = "sealane.migrations";

/** @returns undefined unless the entry writes to the map. */
export function writtenCodec(writeSet: WriteSet, map: string): KeyCodec | undefined {
  const key = writesOf(writeSet, map)?.[0]?.[0];
  return key && keyCodecOf(codecRecordIn(writeSet, map), [key]);
}

/** A full transaction has no room for its record. The present codec is then the true one. */
type Candidates = readonly [written: KeyCodec, present: KeyCodec];

/** Follows one map through all entries. */
export class CodecTrail {
  readonly #map: string;
  #present: KeyCodec;
  #last: Candidates | undefined;
  #beforeMigration: readonly Candidates[] | undefined;

  /** @param isFromStart - Whether it gets the ledger's first entry. */
  constructor(map: string, isFromStart = true) {
    this.#map = map;
    this.#present = isFromStart ? "plain" : null;
  }

  /** The codec of the last write, and that from before a migration which is under way. */
  get codecs(): readonly Candidates[] {
    return [...(this.#beforeMigration ?? []), ...(this.#last ? [this.#last] : [])];
  }

  add(writeSet: WriteSet): void {
    const progress = writesOf(writeSet, MIGRATIONS_TABLE)?.[0]?.[1];
    if (progress !== undefined)
      this.#beforeMigration = membersIn(progress).current ? (this.#beforeMigration ?? this.codecs) : undefined;
    const present = writesOf(writeSet, PRESENT_CODECS_TABLE)?.find(([name]) => equalBytes(name, utf8(this.#map)));
    if (present !== undefined) this.#present = keyCodecOf(readCodecRecord(present[1]));
    const written = writtenCodec(writeSet, this.#map);
    if (written !== undefined) this.#last = [written, written === "plain" ? this.#present : written];
  }
}
