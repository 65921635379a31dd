/** Walks through what `asn1js` has parsed. Signatures need the bytes as they came. */
import { type AsnType, Constructed, fromBER, ObjectIdentifier } from "asn1js";
import { WitnessError } from "../witness/errors.js";

export const TAG = { boolean: 0x01, integer: 0x02, octets: 0x04, time: 0x18, sequence: 0x30, set: 0x31 } as const;

export class Item {
  readonly #block: AsnType;

  private constructor(block: AsnType) {
    this.#block = block;
  }

  static parse(bytes: Uint8Array): Item {
    let parsed: ReturnType<typeof fromBER>;
    try {
      parsed = fromBER(bytes);
    } catch {
      throw damaged(); // It throws for some values, such as a time that does not exist.
    }
    if (parsed.offset !== bytes.length) throw damaged();
    return new Item(parsed.result);
  }

  /** With its tag and its length. */
  get bytes(): Uint8Array {
    return this.#block.valueBeforeDecodeView;
  }

  get tag(): number | undefined {
    return this.bytes[0];
  }

  get content(): Uint8Array {
    return this.bytes.subarray(this.#block.idBlock.blockLength + this.#block.lenBlock.blockLength);
  }

  get items(): Item[] {
    if (!(this.#block instanceof Constructed)) throw damaged();
    return this.#block.valueBlock.value.map((block) => new Item(block));
  }

  get oid(): string {
    if (!(this.#block instanceof ObjectIdentifier)) throw damaged();
    return this.#block.getValue();
  }

  /** An integer that is not negative. */
  get number(): number {
    if (this.content.length > 4 || (this.content[0] ?? 0x80) >= 0x80) throw damaged();
    return this.content.reduce((value, byte) => value * 256 + byte, 0);
  }

  /** Descends by these positions. */
  at(...path: readonly number[]): Item {
    return path.reduce<Item>((item, index) => item.items.at(index) ?? fail(), this);
  }

  find(tag: number): Item | undefined {
    return this.items.find((item) => item.tag === tag);
  }
}

export function badTimestamp(why: string): WitnessError {
  return new WitnessError("bad-timestamp", why);
}

export function damaged(): WitnessError {
  return badTimestamp("it is no time stamp of RFC 3161, or is damaged");
}

function fail(): never {
  throw damaged();
}
