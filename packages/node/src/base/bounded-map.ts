/** A map that drops its oldest entry when it has too many. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #sizeMax: number;

  constructor(sizeMax: number) {
    super();
    this.#sizeMax = sizeMax;
  }

  /** A key that is there already keeps its age. */
  override set(key: Key, value: Value): this {
    super.set(key, value);
    const oldest = this.size > this.#sizeMax ? this.keys().next() : undefined;
    if (oldest?.done === false) this.delete(oldest.value);
    return this;
  }

  /** Like `set`, but the entry becomes the newest. So the least recently used one goes first. */
  renew(key: Key, value: Value): void {
    this.delete(key);
    this.set(key, value);
  }
}
