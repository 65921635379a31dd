/** Walks through what `asn1js` has parsed. Signatures need the bytes as they came. */
import { concatBytes } from "@sealane/wire";
import { type AsnType, BaseStringBlock, Constructed, fromBER } from "asn1js";
import { WitnessError } from "../witness/errors.js";

export const TAG = {
  boolean: 0x01,
  integer: 0x02,
  bits: 0x03,
  octets: 0x04,
  oid: 0x06,
  utf8: 0x0c,
  time: 0x18,
  sequence: 0x30,
  set: 0x31,
  /** These are the tags [0], [1] and [3] of a constructed value. */
  field0: 0xa0,
  field1: 0xa1,
  field3: 0xa3,
} as const;
const CONSTRUCTED_BIT = 0x20;
/** The pieces of a string may have pieces again. OpenSSL has the same bound. */
const STRING_DEPTH_MAX = 5;
const OID_BYTES_MAX = 128;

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

  /** A string has the same tag whether it is whole or in pieces. */
  get tag(): number | undefined {
    return this.#isInPieces ? this.#block.idBlock.tagNumber : this.bytes[0];
  }

  get isConstructed(): boolean {
    return ((this.bytes[0] ?? 0) & CONSTRUCTED_BIT) !== 0;
  }

  get content(): Uint8Array {
    return this.#joined(0);
  }

  /** It is undefined unless the item is a string of characters. */
  get text(): string | undefined {
    if (this.tag === TAG.utf8) return new TextDecoder("utf-8", { ignoreBOM: true }).decode(this.content);
    if (this.isConstructed) throw damaged();
    return this.#block instanceof BaseStringBlock ? this.#block.getValue() : undefined;
  }

  get items(): Item[] {
    if (!(this.#block instanceof Constructed)) throw damaged();
    return this.#block.valueBlock.value.map((block) => new Item(block));
  }

  get oid(): string {
    if (this.tag !== TAG.oid || this.content.length > OID_BYTES_MAX || (this.content.at(-1) ?? 0x80) >= 0x80)
      throw damaged();
    // X.690 §8.19. The library would show a large number in hex, such as the UUID in a policy.
    const numbers: bigint[] = [];
    let number = 0n;
    for (const byte of this.content) {
      number = (number << 7n) | BigInt(byte & 0x7f);
      if (byte >= 0x80) continue;
      numbers.push(number);
      number = 0n;
    }
    const [both = 0n, ...others] = numbers;
    const first = both < 80n ? both / 40n : 2n;
    return [first, both - 40n * first, ...others].join(".");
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

  /** X.690 §8.7.3: a writer that streams may send a string as a list of pieces. */
  get #isInPieces(): boolean {
    return [TAG.octets, TAG.utf8].some((tag) => this.bytes[0] === (tag | CONSTRUCTED_BIT));
  }

  #joined(depth: number): Uint8Array {
    if (!this.#isInPieces)
      return this.bytes.subarray(this.#block.idBlock.blockLength + this.#block.lenBlock.blockLength);
    if (depth > STRING_DEPTH_MAX) throw damaged();
    const { items } = Item.parse(concatBytes(Uint8Array.of(TAG.sequence), this.bytes.subarray(1)));
    return Uint8Array.from(items.flatMap((piece) => [...piece.#joined(depth + 1)]));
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
