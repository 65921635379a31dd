/** One file of a virtual disk: what programs read, what is durable, and where it was damaged. */
import type { SeededRandom } from "@sealane/sim";
import { equalBytes } from "@sealane/wire";

export const SECTOR_BYTES = 512;

/** A place where the file should have other bytes. */
interface Damage {
  readonly at: number;
  readonly original: Uint8Array;
}

export class StoredFile {
  readonly ino: number;
  mtimeMs = 0;
  /** Nothing changes these two arrays in place, so they may be one. */
  cached: Uint8Array = new Uint8Array(0);
  durable: Uint8Array = this.cached;
  /** Every read of this byte fails, until a write replaces it. */
  badAt: number | undefined;
  #damages: Damage[] = [];

  constructor(ino: number) {
    this.ino = ino;
  }

  get isDamaged(): boolean {
    return this.intactBytes < this.durable.length;
  }

  /** How many durable bytes from the start are as they were written. */
  get intactBytes(): number {
    const firsts = this.#damages.flatMap(({ at, original }) => {
      const index = original.findIndex((byte, offset) => byte !== (this.durable[at + offset] ?? byte));
      return index < 0 ? [] : [at + index];
    });
    return Math.min(this.durable.length, this.badAt ?? Number.POSITIVE_INFINITY, ...firsts);
  }

  write(bytes: Uint8Array, at: number): void {
    this.cached = withBytes(this.cached, bytes, at);
    if (this.badAt !== undefined && this.badAt >= at && this.badAt < at + bytes.length) this.badAt = undefined;
  }

  truncate(size: number): void {
    this.cached = withBytes(this.cached.subarray(0, size), new Uint8Array(0), size);
    if ((this.badAt ?? 0) >= size) this.badAt = undefined;
  }

  sync(): void {
    this.durable = this.cached;
    const size = this.durable.length;
    this.#damages = this.#damages
      .map(({ at, original }) => ({ at, original: original.subarray(0, Math.max(0, size - at)) }))
      .filter(({ original }) => original.length > 0);
  }

  /** Changes bytes behind the back of the file system. The size stays. */
  damage(bytes: Uint8Array, at: number): void {
    const within = (content: Uint8Array): Uint8Array => bytes.subarray(0, Math.max(0, content.length - at));
    this.#damages.push({ at, original: this.cached.slice(at, at + bytes.length) });
    const change = (content: Uint8Array) => (at < content.length ? withBytes(content, within(content), at) : content);
    const isSynced = this.cached === this.durable;
    this.cached = change(this.cached);
    this.durable = isSynced ? this.cached : change(this.durable);
  }

  /**
   * Power fails. The file gets any size between its durable one and the other, and each sector has
   * its old or its new bytes.
   * @returns whether a sector within the file was lost.
   */
  crash(random: SeededRandom): boolean {
    const { cached, durable } = this;
    if (cached === durable) return false;
    const [least, most] = [Math.min(cached.length, durable.length), Math.max(cached.length, durable.length)];
    const size = random.pick([least, most, most, least + random.upTo(most - least)]);
    const keeps = random.pick([1, 0.8, 0.5]);
    const bytes = new Uint8Array(size);
    for (let start = 0; start < size; start += SECTOR_BYTES) {
      const source = random.chance(keeps) && cached.length >= size ? cached : durable;
      bytes.set(source.subarray(start, Math.min(start + SECTOR_BYTES, size)), start);
    }
    // A torn entry may keep its frame, and must not count as intact.
    const at = bytes.findIndex((byte, index) => index >= durable.length && byte !== cached[index]);
    if (at >= 0) this.#damages.push({ at, original: cached.slice(at, at + 1) });
    this.cached = bytes;
    this.sync();
    return !equalBytes(bytes, cached.subarray(0, size));
  }
}

function withBytes(content: Uint8Array, bytes: Uint8Array, at: number): Uint8Array {
  const changed = new Uint8Array(Math.max(content.length, at + bytes.length));
  changed.set(content);
  changed.set(bytes, at);
  return changed;
}
