/** Shows keys and values to people: as text if they are text, else as hex. */
import { type Shown, shownBytes } from "@sealane/verify/parts";
import type { WriteSet } from "@sealane/wire";

export interface ShownMap {
  readonly name: string;
  readonly writes: readonly { readonly key: Shown; readonly value: Shown }[];
  readonly removes: readonly Shown[];
}

/**
 * Converts the changes of a transaction to plain JSON values.
 * @example
 * console.log(JSON.stringify(shownMaps(decodeEntry(suite, secrets, bytes).writeSet)));
 */
export function shownMaps(writeSet: WriteSet): ShownMap[] {
  return writeSet.map(({ name, writes, removes }) => ({
    name,
    writes: writes.map(([key, value]) => ({ key: shownBytes(key), value: shownBytes(value) })),
    removes: removes.map(shownBytes),
  }));
}
