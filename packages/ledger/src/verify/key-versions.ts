/**
 * Remembers which entry has last written each key, in bounded memory. A hash divides the keys into
 * parts. When the memory is full, the table gives up its last part, and a further reading of the
 * ledger begins with that part.
 *
 * A key is known by 80 more bits of its hash, and takes about 25 bytes. The hash has a random
 * secret, so the writer of a ledger cannot make two keys collide, or fill one part.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { utf8 } from "@sealane/wire";
import { getU32 } from "@sealane/wire/codec";
import { type SipKey, sipHash24 } from "../snapshot/sip-hash.js";

const PARTS = 1_024;
/** The version of a removed key. */
export const REMOVED = 0;

/** A slot is `hash: u32 | hash: u32 | hash: u16, version + 1: u48`. An empty slot has zeros. */
const SLOT_WORDS = 4;
const SLOTS_MIN = 8;
/** A part is built again when it is this full, with this many slots for each key. */
const LOAD_MAX = 0.85;
const SLOTS_PER_KEY = 1.75;
const SECRET_BYTES = 32;

interface Part {
  slots: Uint32Array;
  used: number;
}

export interface KeyVersionsOptions {
  readonly firstPart: number;
  /** The first part stays, even if it is larger. */
  readonly bytesMax: number;
  /** A ledger without its beginning must tell a removed key from one that it has not met. */
  readonly keepsRemoved: boolean;
}

export class KeyVersions {
  readonly #suite: CryptoSuite;
  readonly #secret: Uint8Array;
  readonly #options: KeyVersionsOptions;
  readonly #hashKeys = new Map<string, readonly [SipKey, SipKey]>();
  #parts: (Part | undefined)[] = [];
  #endPart = PARTS;
  #bytes = 0;

  constructor(suite: CryptoSuite, options: KeyVersionsOptions, secret: Uint8Array = suite.randomBytes(SECRET_BYTES)) {
    this.#suite = suite;
    this.#secret = secret;
    this.#options = options;
  }

  get bytes(): number {
    return this.#bytes;
  }

  /** Frees this table. @returns An empty one for the parts that it has given up, if any. */
  rest(): KeyVersions | undefined {
    this.#parts = [];
    if (this.#endPart === PARTS) return undefined;
    return new KeyVersions(this.#suite, { ...this.#options, firstPart: this.#endPart }, this.#secret);
  }

  /** @returns The version that the key had, or undefined if the table does not know the key. */
  replace(map: string, key: Uint8Array, version: number): number | undefined | "other-part" {
    const [first, second] = this.#hashKeysOf(map);
    const [choice, rest] = sipHash24(first, key);
    const index = choice % PARTS;
    if (index < this.#options.firstPart || index >= this.#endPart) return "other-part";
    const [low, high] = sipHash24(second, key);
    const tag = rest >>> 16;
    const part = this.#parts[index] ?? this.#rebuild(index);
    const { slots } = part;
    const at = slotFor(slots, low, high, tag);
    const before = versionAt(slots, at);
    slots[at] = low;
    slots[at + 1] = high;
    slots[at + 2] = tag * 2 ** 16 + Math.floor((version + 1) / 2 ** 32);
    slots[at + 3] = (version + 1) % 2 ** 32;
    if (before === undefined) part.used += 1;
    if (part.used * SLOT_WORDS > LOAD_MAX * slots.length) this.#rebuild(index);
    while (this.#bytes > this.#options.bytesMax && this.#endPart > this.#options.firstPart + 1) {
      this.#endPart -= 1;
      this.#bytes -= this.#parts[this.#endPart]?.slots.byteLength ?? 0;
      this.#parts[this.#endPart] = undefined;
    }
    return before;
  }

  #rebuild(index: number): Part {
    const old = this.#parts[index]?.slots ?? new Uint32Array(0);
    const kept: number[] = [];
    for (let at = 0; at < old.length; at += SLOT_WORDS) {
      const version = versionAt(old, at);
      if (version !== undefined && (version !== REMOVED || this.#options.keepsRemoved)) kept.push(at);
    }
    const slots = new Uint32Array(SLOT_WORDS * Math.max(SLOTS_MIN, Math.ceil(SLOTS_PER_KEY * kept.length)));
    for (const from of kept) {
      const to = slotFor(slots, old[from] ?? 0, old[from + 1] ?? 0, (old[from + 2] ?? 0) >>> 16);
      for (let word = 0; word < SLOT_WORDS; word++) slots[to + word] = old[from + word] ?? 0;
    }
    const part = { slots, used: kept.length };
    this.#parts[index] = part;
    this.#bytes += slots.byteLength - old.byteLength;
    return part;
  }

  #hashKeysOf(map: string): readonly [SipKey, SipKey] {
    const known = this.#hashKeys.get(map);
    if (known !== undefined) return known;
    const bytes = this.#suite.hmacSha256(this.#secret, utf8(map));
    const keyAt = (at: number): SipKey => [
      getU32(bytes, at),
      getU32(bytes, at + 4),
      getU32(bytes, at + 8),
      getU32(bytes, at + 12),
    ];
    const keys = [keyAt(0), keyAt(16)] as const;
    this.#hashKeys.set(map, keys);
    return keys;
  }
}

/** @returns The first word of the slot with this hash, or else of the empty slot for it. */
function slotFor(slots: Uint32Array, low: number, high: number, tag: number): number {
  for (let at = SLOT_WORDS * (low % (slots.length / SLOT_WORDS)); ; at = (at + SLOT_WORDS) % slots.length) {
    const isSame = slots[at] === low && slots[at + 1] === high && (slots[at + 2] ?? 0) >>> 16 === tag;
    if (isSame || versionAt(slots, at) === undefined) return at;
  }
}

function versionAt(slots: Uint32Array, at: number): number | undefined {
  const stored = ((slots[at + 2] ?? 0) & 0xffff) * 2 ** 32 + (slots[at + 3] ?? 0);
  return stored === 0 ? undefined : stored - 1;
}
