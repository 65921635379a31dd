/**
 * Follows the keys that recorded states are about, in bounded memory. It holds those whose values
 * are from one run of entries. The run ends where the memory is full.
 */
import type { DecodedEntry } from "../entry/decode-entry.js";
import { keyText } from "../entry/key-text.js";

/** A key takes about this much besides its bytes. */
const KEY_BYTES = 100;

/** The keys and prefixes are as `keyText` has them. */
interface WatchedMap {
  readonly prefixes: Set<string>;
  readonly prefixLengths: Set<number>;
  /** The seqno of each value. Invariant: the keys ascend by seqno, and then by their bytes. */
  readonly keys: Map<string, number>;
}

export class LiveKeys {
  readonly #bytesMax: number;
  readonly #maps = new Map<string, WatchedMap>();
  #first = Number.POSITIVE_INFINITY;
  #end = Number.POSITIVE_INFINITY;
  #bytes = 0;

  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  /** The entry after the run. It is `Infinity` while all keys fit. */
  get end(): number {
    return this.#end;
  }

  /** Call it before the first entry. @param first - The run must not begin after this entry. */
  watch(map: string, prefix: Uint8Array, first: number): void {
    const watched = this.#maps.get(map) ?? { prefixes: new Set(), prefixLengths: new Set(), keys: new Map() };
    watched.prefixes.add(keyText(prefix));
    watched.prefixLengths.add(prefix.length);
    this.#maps.set(map, watched);
    this.#first = Math.min(this.#first, first);
  }

  keysOf(map: string): ReadonlyMap<string, number> {
    return this.#maps.get(map)?.keys ?? new Map();
  }

  add({ seqno, writeSet }: DecodedEntry): void {
    if (seqno < this.#first) return;
    for (const { name, writes, removes } of writeSet) {
      const watched = this.#maps.get(name);
      if (watched === undefined) continue;
      for (const key of removes) this.#remove(watched, keyText(key));
      for (const [key] of writes) {
        const text = keyText(key);
        this.#remove(watched, text);
        if (seqno >= this.#end || !isWatched(watched, text)) continue;
        watched.keys.set(text, seqno);
        this.#bytes += KEY_BYTES + text.length;
      }
    }
    if (this.#bytes > this.#bytesMax) this.#end = Math.min(this.#end, seqno + 1);
  }

  #remove({ keys }: WatchedMap, text: string): void {
    if (keys.delete(text)) this.#bytes -= KEY_BYTES + text.length;
  }
}

function isWatched({ prefixes, prefixLengths }: WatchedMap, text: string): boolean {
  for (const length of prefixLengths) if (prefixes.has(text.slice(0, length))) return true;
  return false;
}
