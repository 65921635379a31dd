/** In 0.1.0 the entries of a map were any iterable, and the steps returned the whole snapshot. */
import { equalBytes } from "@sealane/wire";
import { assert } from "../errors.js";
import type { SnapshotEntry, SnapshotMapState } from "../snapshot/layout.js";

interface IterableMap extends Omit<SnapshotMapState, "entries"> {
  readonly entries: Iterable<SnapshotEntry>;
}

export type IterableMaps<Input> = Omit<Input, "maps"> & { readonly maps: Iterable<IterableMap> };

/** Arrays are copied too, because 0.1.0 let them change after the first step. */
export function indexedMaps(maps: Iterable<SnapshotMapState | IterableMap>): readonly SnapshotMapState[] {
  return Array.from(maps, ({ name, changedAt, entries }) => ({
    name,
    changedAt,
    entries: "at" in entries && !Array.isArray(entries) ? entries : [...entries],
  }));
}

export interface WithBytes {
  /** @deprecated Join the pieces that the steps yield. It is missing if the input has `release`. */
  readonly bytes: Uint8Array;
}

/**
 * Adds `bytes`, which encodes the snapshot again when a program first reads it. So other programs
 * need no memory for it.
 */
export function withBytes<T extends { readonly digest: Uint8Array }>(
  result: T,
  input: { readonly release?: unknown },
  encode: () => WithBytes & { readonly digest: Uint8Array },
): T & WithBytes {
  let again: ReturnType<typeof encode> | undefined;
  const get = (): Uint8Array => {
    again ??= encode();
    // Other bytes under the same nonce must never leave this function.
    assert(equalBytes(again.digest, result.digest), "the state does not change while it is encoded");
    return again.bytes;
  };
  // `release` is newer than `bytes`, and nobody may read the maps after it.
  if (input.release === undefined) Object.defineProperty(result, "bytes", { get });
  return result as T & WithBytes; // the comment of `bytes` names the exception
}
