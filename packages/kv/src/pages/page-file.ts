/**
 * Encrypts the pages that leave the memory, and checks those that come back (docs/spec/node.md
 * §4.4). A page begins at the start of its first slot:
 *
 *     page:  nonce (12 bytes) | tag (16 bytes) | ciphertext
 *     head:  "sealane pages 2\n" | a page with the version 0
 *
 * The tag also covers the page's slot and its version, which the file does not contain. Only the
 * page that points to it has the version. So a page from another place, an earlier time or a copied
 * folder does not open.
 *
 * Versions count up from a random value, so nothing has to be remembered across a crash.
 */
import { equalBytes, errorMessage, utf8 } from "@sealane/wire";
import { setU32 } from "@sealane/wire/codec";

export const NONCE_BYTES = 12;
const TAG_BYTES = 16;
export const SEAL_BYTES = NONCE_BYTES + TAG_BYTES;
/** File systems read and write blocks of this size. */
export const SLOT_BYTES = 4_096;
const ZEROS = new Uint8Array(SLOT_BYTES);
const VERSIONS = 2 ** 48;
const MAGIC = utf8("sealane pages 2\n");
/** Release 0.5.0 derived its one key from the node key alone. Such a file is built again. */
const OLD_MAGIC = utf8("sealane pages 1\n");

/** What the host gives a store, so that it can hold more than its memory. No call may wait long. */
export interface PageStorage {
  /** How many bytes of pages stay in memory. */
  readonly cacheBytes: number;
  /** AES-256-GCM with keys that encrypt nothing else. `PageKeys` has this form. */
  readonly key: {
    seal(nonce: Uint8Array, aad: Uint8Array, plaintext: Uint8Array): { ciphertext: Uint8Array; tag: Uint8Array };
    open(nonce: Uint8Array, aad: Uint8Array, ciphertext: Uint8Array, tag: Uint8Array): Uint8Array | undefined;
    /** Default: a random nonce. */
    nonceOf?(aad: Uint8Array, plaintext: Uint8Array): Uint8Array;
  };
  randomBytes(length: number): Uint8Array;
  /** @returns fewer bytes only at the end of the file. They are borrowed until the next call. */
  read(position: number, length: number): Uint8Array;
  /** @param parts - Borrowed for the call. @returns false if the disk refuses them. */
  write(position: number, parts: readonly Uint8Array[]): boolean;
  /**
   * Nobody needs the bytes from this position on. After 0, no read may find a head.
   * @returns true if it has freed only some of them, and wants another call.
   */
  discardFrom(position: number): boolean;
  /**
   * A page is lost, and `LostPageError` is about to be thrown. A handler may catch that, and answer
   * as if a key did not exist. So the host must use nothing that the store's owner produces later.
   */
  handleLoss(why: string): void;
}

/** Finds a page or a long value. */
export interface PageRef {
  readonly slot: number;
  /** No two contents of a slot have the same version. It is below 2^48. */
  readonly version: number;
}

export function slotsFor(bytes: number): number {
  return Math.ceil((bytes + SEAL_BYTES) / SLOT_BYTES);
}

export class PageFile {
  readonly storage: PageStorage;
  /** How many pages this object has read and written. */
  reads = 0;
  writes = 0;
  /** u32 slot | u64 version */
  readonly #aad = new Uint8Array(12);
  #version: number;

  constructor(storage: PageStorage) {
    this.storage = storage;
    this.#version = storage.randomBytes(6).reduce((sum, byte) => 256 * sum + byte, 0);
  }

  nextVersion(): number {
    this.#version = this.#version + 1 < VERSIONS ? this.#version + 1 : 1;
    return this.#version;
  }

  /** @returns false if the disk refuses the page. */
  write({ slot, version }: PageRef, bytes: Uint8Array): boolean {
    const parts = this.#seal(slot, version, bytes);
    // To change a part of a block, the system would first read that block from the disk.
    const rest = slotsFor(bytes.length) * SLOT_BYTES - SEAL_BYTES - bytes.length;
    if (rest > 0) parts.push(ZEROS.subarray(0, rest));
    return this.storage.write(slot * SLOT_BYTES, parts);
  }

  /** @returns new bytes. @throws {LostPageError} */
  read({ slot, version }: PageRef, length: number): Uint8Array {
    let why = "is damaged, or is not the one that was written";
    try {
      const bytes = this.#open(slot, version, this.storage.read(slot * SLOT_BYTES, SEAL_BYTES + length), length);
      if (bytes !== undefined) return bytes;
    } catch (error) {
      why = `cannot be read: ${errorMessage(error)}`;
    }
    this.storage.handleLoss(`its page ${slot} ${why}`);
    throw new LostPageError(`its page ${slot} ${why}`);
  }

  /** @param slot - 0 or 1. @returns false if the disk refuses the head. */
  writeHead(slot: number, bytes: Uint8Array): boolean {
    return this.storage.write(slot * SLOT_BYTES, [MAGIC, ...this.#seal(slot, 0, bytes)]);
  }

  /** @returns "blank" if nobody has written this head. @throws the errors of the storage. */
  readHead(slot: number, length: number): Uint8Array | "blank" | "old" | "invalid" {
    const stored = this.storage.read(slot * SLOT_BYTES, MAGIC.length + SEAL_BYTES + length);
    if (stored.every((byte) => byte === 0)) return "blank";
    if (equalBytes(stored.subarray(0, MAGIC.length), OLD_MAGIC)) return "old";
    if (!equalBytes(stored.subarray(0, MAGIC.length), MAGIC)) return "invalid";
    return this.#open(slot, 0, stored.subarray(MAGIC.length), length) ?? "invalid";
  }

  #seal(slot: number, version: number, bytes: Uint8Array): Uint8Array[] {
    const { key } = this.storage;
    const aad = this.#aadOf(slot, version);
    const nonce = key.nonceOf?.(aad, bytes) ?? this.storage.randomBytes(NONCE_BYTES);
    const { tag, ciphertext } = key.seal(nonce, aad, bytes);
    this.writes += 1;
    return [nonce, tag, ciphertext];
  }

  #open(slot: number, version: number, stored: Uint8Array, length: number): Uint8Array | undefined {
    this.reads += 1;
    if (stored.length !== SEAL_BYTES + length) return undefined;
    const nonce = stored.subarray(0, NONCE_BYTES);
    const tag = stored.subarray(NONCE_BYTES, SEAL_BYTES);
    return this.storage.key.open(nonce, this.#aadOf(slot, version), stored.subarray(SEAL_BYTES), tag);
  }

  #aadOf(slot: number, version: number): Uint8Array {
    setU32(this.#aad, 0, slot);
    setU32(this.#aad, 4, version >>> 0);
    setU32(this.#aad, 8, Math.floor(version / 2 ** 32));
    return this.#aad;
  }
}

/** @returns the upper 24 bits of the version in the additional data of a page. */
export function upperVersionIn(aad: Uint8Array): number {
  return (aad[7] ?? 0) | ((aad[8] ?? 0) << 8) | ((aad[9] ?? 0) << 16);
}

/** The page file lacks a page. Drop the store, and build another one from the ledger. */
export class LostPageError extends Error {
  override readonly name = "LostPageError";
}
