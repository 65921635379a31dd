/** The latest and the committed version of each map, and how changes reach their trees. */
import type { MapWrites, TxId } from "@sealane/wire";
import type { Indexes } from "./indexes.js";
import { EMPTY, type Pages } from "./pages/pages.js";
import { Tree } from "./pages/tree.js";
import type { MapVersion } from "./reader.js";

/** What a snapshot adds to a key and its value: two lengths, a seqno, and padding. */
export const KEY_OVERHEAD_BYTES = 32;
export const NO_KEYS: MapVersion = { root: EMPTY, size: 0, bytes: 0, changedAt: 0 };

export class Maps {
  readonly pages: Pages;
  readonly tree: Tree;
  readonly indexes: Indexes;
  /** Maps without keys are not in these. */
  readonly latest = new Map<string, MapVersion>();
  readonly committed = new Map<string, MapVersion>();

  constructor(pages: Pages, indexes: Indexes) {
    this.pages = pages;
    this.tree = new Tree(pages);
    this.indexes = indexes;
  }

  /** The latest value of a key. Borrowed until the next search or change. */
  latestValue(map: string, key: Uint8Array): Uint8Array | undefined {
    const place = this.tree.find(this.latest.get(map)?.root ?? EMPTY, key);
    return place === undefined ? undefined : this.tree.valueAt(place);
  }

  /** The changes of a map's indexes, before the map itself changes. */
  indexChanges(changes: MapWrites): readonly MapWrites[] {
    if (!this.indexes.has(changes.name)) return [];
    return this.indexes.follow(changes, (key) => this.latestValue(changes.name, key));
  }

  /** Applies changes to the latest version of one map. @returns undefined if no key is left. */
  change({ name, writes, removes }: MapWrites, txId: TxId): MapVersion | undefined {
    const { tree } = this;
    let { root, size, bytes } = this.latest.get(name) ?? NO_KEYS;
    for (const key of removes) {
      const place = tree.find(root, key);
      if (place === undefined) continue;
      bytes -= KEY_OVERHEAD_BYTES + key.length + tree.valueBytesAt(place);
      size -= 1;
      root = tree.remove(root, key);
    }
    for (const { 0: key, 1: value } of writes) {
      const { root: next, replacedBytes } = tree.put(root, key, value, txId);
      bytes +=
        replacedBytes === undefined ? KEY_OVERHEAD_BYTES + key.length + value.length : value.length - replacedBytes;
      if (replacedBytes === undefined) size += 1;
      root = next;
    }
    const after = size === 0 ? undefined : { root, size, bytes, changedAt: txId.seqno };
    setVersion(this.latest, name, after);
    return after;
  }

  /** For a store that is being filled, in which nothing can be undone. */
  commitAll(): void {
    this.committed.clear();
    for (const [name, map] of this.latest) this.committed.set(name, map);
  }
}

export function setVersion(maps: Map<string, MapVersion>, name: string, version: MapVersion | undefined): void {
  if (version === undefined) maps.delete(name);
  else maps.set(name, version);
}
