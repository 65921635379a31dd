/** 0.1.0 handed out and installed the committed state as whole maps. */

interface WholeEntry {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly writtenAt: number;
}

export interface WholeMap<Entries = readonly WholeEntry[]> {
  readonly name: string;
  readonly changedAt: number;
  readonly entries: Entries;
}

export type IterableMap = WholeMap<Iterable<WholeEntry>>;

/** Copies the maps of a kept state, because the store reuses its memory after `release`. */
export function copiedMaps(kept: {
  readonly maps: readonly WholeMap<{ keys(): Iterable<number>; at(place: number): WholeEntry }>[];
  release(): void;
}): readonly WholeMap[] {
  const copy = ({ key, value, writtenAt }: WholeEntry): WholeEntry => ({
    key: key.slice(),
    value: value.slice(),
    writtenAt,
  });
  const maps = kept.maps.map((map) => ({
    ...map,
    entries: Array.from(map.entries.keys(), (place) => copy(map.entries.at(place))),
  }));
  kept.release();
  return maps;
}

interface Target {
  map(map: IterableMap): (entry: WholeEntry) => void;
  end(): void;
}

/**
 * Installs the maps in each store in turn. Give it a spare store first, so that the real one stays
 * empty when something is refused.
 */
export function installMaps(maps: Iterable<IterableMap>, stores: readonly (() => Target)[]): void {
  const read = Array.from(maps, (map) => ({ ...map, entries: [...map.entries] }));
  for (const begin of stores) {
    const target = begin();
    for (const map of read) map.entries.forEach(target.map(map));
    target.end();
  }
}
