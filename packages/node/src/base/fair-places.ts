/**
 * A limited number of places, for example for open connections. When there are too many holders,
 * the sender with the most holders loses its oldest one. So a flood from one sender cannot push out
 * the others.
 */
import { remoteNetwork } from "@sealane/wire";
import type { QueueState } from "./vitals.js";

export class FairPlaces<T> {
  readonly #count: number;
  readonly #isBusy: (holder: T) => boolean;
  /** The sender of each holder. */
  readonly #holders = new Map<T, string>();
  /** The holders of each sender, oldest first. Invariant: no set is empty. */
  readonly #bySender = new Map<string, Set<T>>();

  /** @param isBusy - A busy holder keeps its place as long as its sender has others. */
  constructor(count: number, isBusy: (holder: T) => boolean = () => false) {
    this.#count = count;
    this.#isBusy = isBusy;
  }

  /** @returns the holder that has lost its place, if any. */
  take(holder: T, remoteAddress: string | undefined): T | undefined {
    const sender = remoteNetwork(remoteAddress ?? "");
    this.#holders.set(holder, sender);
    const own = this.#bySender.get(sender);
    if (own === undefined) this.#bySender.set(sender, new Set([holder]));
    else own.add(holder);
    if (this.#holders.size <= this.#count) return undefined;
    const oldest = this.#oldestOfLargest();
    if (oldest !== undefined) this.leave(oldest);
    return oldest;
  }

  leave(holder: T): void {
    const sender = this.#holders.get(holder);
    if (sender === undefined) return;
    this.#holders.delete(holder);
    const own = this.#bySender.get(sender);
    own?.delete(holder);
    if (own?.size === 0) this.#bySender.delete(sender);
  }

  /** How many places are taken. @param name - See `QueueState`. */
  queue(name: string): QueueState {
    return { name, length: this.#holders.size, limit: this.#count };
  }

  #oldestOfLargest(): T | undefined {
    let largest: ReadonlySet<T> = new Set();
    for (const holders of this.#bySender.values()) if (holders.size > largest.size) largest = holders;
    for (const holder of largest) if (!this.#isBusy(holder)) return holder;
    const [oldest] = largest;
    return oldest;
  }
}
