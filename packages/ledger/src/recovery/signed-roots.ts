/** Remembers the root of each signature of a ledger, in about 50 bytes each. */
import { seqno } from "@sealane/wire";
import { HashColumn } from "../tree/hash-column.js";
import type { RootAt } from "../verify/contains.js";

export class SignedRoots {
  readonly #seqnos: number[] = [];
  readonly #roots = new HashColumn(0);

  /** @param root - It is copied. Signatures must come in order. */
  add(at: number, root: Uint8Array): void {
    this.#seqnos.push(at);
    this.#roots.push(root);
  }

  /** @returns the first signature from this seqno on. A receipt of that entry has its root. */
  from(first: number): RootAt | undefined {
    let [low, high] = [0, this.#seqnos.length];
    while (low < high) {
      const middle = Math.floor((low + high) / 2);
      if ((this.#seqnos[middle] ?? 0) < first) low = middle + 1;
      else high = middle;
    }
    const at = this.#seqnos[low];
    return at === undefined ? undefined : { seqno: seqno(at), root: this.#roots.view(low).slice() };
  }
}
