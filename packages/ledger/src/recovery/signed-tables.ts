/** Follows public tables, and keeps only the changes that a signature covers. */
import { hex, type MapWrites, type WriteSet } from "@sealane/wire";

type Row = readonly [key: Uint8Array, value: Uint8Array];

export class SignedTables {
  /** The signed rows, by their table and their key in hex. */
  readonly #rows: ReadonlyMap<string, Map<string, Row>>;
  /** The changes since the last signature. Anybody could have appended them. */
  #unsigned: MapWrites[] = [];

  constructor(names: readonly string[]) {
    this.#rows = new Map(names.map((name) => [name, new Map()]));
  }

  /** The signed rows. Later changes do not affect the result. */
  get rows(): WriteSet {
    const tables = [...this.#rows].map(([name, rows]) => ({ name, writes: [...rows.values()], removes: [] }));
    return tables.filter(({ writes }) => writes.length > 0);
  }

  /** @param changes - They are copied, because the memory of an entry will be overwritten. */
  handleChanges(changes: WriteSet): void {
    for (const { name, writes, removes } of changes) {
      if (!this.#rows.has(name)) continue;
      this.#unsigned.push({
        name,
        writes: writes.map(([key, value]) => [Uint8Array.from(key), Uint8Array.from(value)]),
        removes: removes.map((key) => Uint8Array.from(key)),
      });
    }
  }

  handleSignature(): void {
    for (const { name, writes, removes } of this.#unsigned) {
      const rows = this.#rows.get(name);
      for (const row of writes) rows?.set(hex(row[0]), row);
      for (const key of removes) rows?.delete(hex(key));
    }
    this.#unsigned = [];
  }
}
