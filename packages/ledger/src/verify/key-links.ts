/**
 * Follows which entry has written each key, and checks the links of keys and buckets against that
 * (docs/spec/proofs.md §1). It keeps each live key, without its value.
 */
import { equalBytes } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { keyText } from "../entry/key-text.js";
import { writesOf } from "../entry/order.js";
import { bucketOf, isProvable, putLink, REMOVED_TABLE, type Stamped } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";

const BUCKETS = 65_536;
/** A ledger without its beginning must tell a removed key from one that it has not met. */
const REMOVED = 0;

export class KeyLinks {
  readonly #first: number;
  /** By map and key. Invariant: the keys of a map ascend by seqno, and then by their bytes. */
  readonly #written = new Map<string, Map<string, number>>();
  readonly #buckets = new Float64Array(BUCKETS);

  /** @param first - The first entry. Links to earlier ones cannot be checked. */
  constructor(first: number) {
    this.#first = first;
  }

  /** The live keys as `keyText` has them, with their seqnos. Only a whole ledger gives all. */
  keysOf(map: string): ReadonlyMap<string, number> {
    return this.#written.get(map) ?? new Map();
  }

  /** @throws {LedgerError} `bad-evidence`. */
  add(entry: DecodedEntry, stamped: Stamped | undefined): void {
    if (stamped !== undefined) {
      this.#checkKeys(stamped);
      this.#followBuckets(entry);
    }
    for (const { name, writes, removes } of entry.writeSet) {
      if (!isProvable(name)) continue;
      const keys = this.#written.get(name) ?? new Map<string, number>();
      for (const key of removes)
        if (this.#first === 1) keys.delete(keyText(key));
        else keys.set(keyText(key), REMOVED);
      for (const [key] of writes) {
        const text = keyText(key);
        keys.delete(text);
        keys.set(text, entry.seqno);
      }
      if (keys.size === 0) this.#written.delete(name);
      else this.#written.set(name, keys);
    }
  }

  #checkKeys({ maps }: Stamped): void {
    for (const { name, changes } of maps) {
      const keys = this.#written.get(name);
      for (const { key, previous } of changes) {
        const written = keys?.get(keyText(key));
        if (written === undefined && previous < this.#first && this.#first > 1) continue;
        const expected = written || (this.#buckets[indexOf(bucketOf(name, key))] ?? 0);
        if (previous !== expected)
          throw falseLink(`the link of a key of map ${name} names entry ${previous}, and must name entry ${expected}`);
      }
    }
  }

  #followBuckets({ seqno, writeSet }: DecodedEntry): void {
    const due = new Set<number>();
    for (const { name, removes } of writeSet)
      if (isProvable(name)) for (const key of removes) due.add(indexOf(bucketOf(name, key)));
    for (const [bucket, link] of writesOf(writeSet, REMOVED_TABLE) ?? []) {
      if (bucket[0] !== 0) continue; // the name of an emptied map
      const index = indexOf(bucket);
      if (bucket.length !== 3 || !due.delete(index)) throw falseLink("the entry writes a bucket without a removal");
      const previous = this.#buckets[index] ?? 0;
      const isKnown = previous > 0 || this.#first === 1;
      if (isKnown && !equalBytes(link, new Uint8Array(putLink([], seqno, previous))))
        throw falseLink(`the link of a bucket must name entry ${previous}`);
      this.#buckets[index] = seqno;
    }
    if (due.size > 0) throw falseLink("the entry removes a key, and does not write its bucket");
  }
}

function indexOf([, high = 0, low = 0]: Uint8Array): number {
  return 256 * high + low;
}

function falseLink(message: string): LedgerError {
  return new LedgerError("bad-evidence", message);
}
