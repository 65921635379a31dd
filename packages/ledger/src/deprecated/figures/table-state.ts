/** Replays write sets and computes a digest of the keys that are left. */
import type { CryptoSuite } from "@sealane/crypto";
import { concatBytes, hex, utf8, type WriteSet } from "@sealane/wire";
import { Writer } from "@sealane/wire/codec";

export class TableState {
  /** Every table that was ever written to, even if it is empty now. Keys are hex text. */
  readonly #tables = new Map<string, Map<string, { readonly key: Uint8Array; readonly value: Uint8Array }>>();

  apply(writeSet: WriteSet): void {
    for (const { name, writes, removes } of writeSet) {
      const table = this.#tables.get(name) ?? new Map();
      this.#tables.set(name, table);
      for (const [key, value] of writes) table.set(hex(key), { key, value });
      for (const key of removes) table.delete(hex(key));
    }
  }

  /** In ascending order of their bytes. */
  get names(): string[] {
    return [...this.#tables.keys()].sort((a, b) => (hex(utf8(a)) < hex(utf8(b)) ? -1 : 1));
  }

  /** The number of live keys in each table. */
  get sizes(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.names.map((name) => [name, this.#tables.get(name)?.size ?? 0]));
  }

  get entries(): number {
    return [...this.#tables.values()].reduce((sum, table) => sum + table.size, 0);
  }

  /**
   * SHA-256 over all live keys, ascending by table and key. Each key adds the table's name, the key
   * and the value, each after its length as u64 little-endian.
   */
  digest(suite: CryptoSuite): Uint8Array {
    const parts: Uint8Array[] = [];
    for (const name of this.names) {
      const live = [...(this.#tables.get(name) ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));
      for (const [, { key, value }] of live) {
        for (const part of [utf8(name), key, value]) parts.push(new Writer().u64(part.length).done(), part);
      }
    }
    return suite.sha256(concatBytes(...parts));
  }
}
