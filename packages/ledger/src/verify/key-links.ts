/**
 * Follows which entry has written each key, and checks the links of keys and buckets against that
 * (docs/spec/proofs.md §1). It checks only the keys that its `KeyVersions` has room for.
 */
import { equalBytes } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { writesOf } from "../entry/order.js";
import { bucketOf, isProvable, putLink, REMOVED_TABLE, type Stamped } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";
import { type KeyVersions, REMOVED } from "./key-versions.js";

const BUCKETS = 65_536;

export class KeyLinks {
  readonly #first: number;
  readonly #versions: KeyVersions;
  readonly #buckets = new Float64Array(BUCKETS);

  /** @param first - The first entry. Links to earlier ones cannot be checked. */
  constructor(first: number, versions: KeyVersions) {
    this.#first = first;
    this.#versions = versions;
  }

  /** @throws {LedgerError} `bad-evidence`. */
  add(entry: DecodedEntry, stamped: Stamped | undefined): void {
    if (stamped !== undefined) {
      this.#followKeys(entry.seqno, stamped);
      this.#followBuckets(entry);
      return;
    }
    for (const { name, writes, removes } of entry.writeSet) {
      if (!isProvable(name)) continue;
      for (const key of removes) this.#versions.replace(name, key, REMOVED);
      for (const [key] of writes) this.#versions.replace(name, key, entry.seqno);
    }
  }

  #followKeys(seqno: number, { maps }: Stamped): void {
    for (const { name, changes } of maps) {
      for (const { key, value, previous } of changes) {
        const written = this.#versions.replace(name, key, value === undefined ? REMOVED : seqno);
        if (written === "other-part") continue;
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
