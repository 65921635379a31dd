/** A store with a page file in memory, beside a model of its maps. */
import { createCipheriv, createDecipheriv, createHash, createHmac, randomBytes } from "node:crypto";
import { fromUtf8, seqno, utf8, view } from "@sealane/wire";
import { expect } from "vitest";
import { map, Store, utf8Text } from "../src/index.js";
import { PageFile, PageKeys, readCheckpoint } from "../src/internal.js";

const SECRET = randomBytes(32);
const SECTOR = 512;

export const notes = map("notes", {
  key: utf8Text,
  value: utf8Text,
  indexes: { start: { key: utf8Text, of: (text) => text.slice(0, 3) } },
});

export class PowerCut extends Error {}

const sha256 = (...parts) => createHash("sha256").update(Buffer.concat(parts)).digest();
const hmacSha256 = (key, message) => createHmac("sha256", key).update(message).digest();

function aeadOf(key, sealed) {
  return {
    seal(nonce, aad, plaintext) {
      const text = sha256(aad, plaintext).toString("hex");
      sealed.push({ key: key.toString("hex"), nonce: Buffer.from(nonce).toString("hex"), text });
      const cipher = createCipheriv("aes-256-gcm", key, nonce).setAAD(aad);
      return { ciphertext: Buffer.concat([cipher.update(plaintext), cipher.final()]), tag: cipher.getAuthTag() };
    },
    open(nonce, aad, ciphertext, tag) {
      const cipher = createDecipheriv("aes-256-gcm", key, nonce).setAAD(aad).setAuthTag(tag);
      try {
        return new Uint8Array(Buffer.concat([cipher.update(ciphertext), cipher.final()]));
      } catch {
        return undefined;
      }
    },
  };
}

export class Disk {
  bytes = Buffer.alloc(0);
  durable = Buffer.alloc(0);
  /** The power fails after this many more writes and syncs. */
  stepsLeft = Number.POSITIVE_INFINITY;
  isFull = false;
  losses = [];
  /** The key and nonce of each page that was sealed, and a digest of its text. */
  sealed = [];
  randomBytes = (length) => new Uint8Array(randomBytes(length));
  key = new PageKeys({ sha256, hmacSha256, aead: (key) => aeadOf(Buffer.from(key), this.sealed) }, SECRET);

  constructor(cacheBytes = 4 * 4_096) {
    this.cacheBytes = cacheBytes;
  }

  read(position, length) {
    return this.bytes.subarray(position, position + length);
  }

  write(position, parts) {
    if (this.isFull) return false;
    if (--this.stepsLeft < 0) throw new PowerCut();
    const data = Buffer.concat(parts);
    if (position + data.length > this.bytes.length)
      this.bytes = Buffer.concat([this.bytes], 2 * position + data.length);
    data.copy(this.bytes, position);
    return true;
  }

  sync() {
    if (--this.stepsLeft < 0) throw new PowerCut();
    this.durable = Buffer.from(this.bytes);
  }

  discardFrom(position) {
    this.bytes = this.bytes.subarray(0, position);
    return false;
  }

  handleLoss(why) {
    this.losses.push(why);
  }

  /** @param isKept - Decides for each sector whether the disk has its last write. */
  cutPower(isKept) {
    const bytes = Buffer.concat([this.durable], Math.max(this.bytes.length, this.durable.length));
    for (let at = 0; at < this.bytes.length; at += SECTOR) if (isKept(at)) this.bytes.copy(bytes, at, at, at + SECTOR);
    [this.bytes, this.durable, this.stepsLeft] = [bytes, Buffer.from(bytes), Number.POSITIVE_INFINITY];
  }
}

export class World {
  /** The notes after each entry. */
  states = [new Map()];
  #state;

  constructor(seed = 1, disk = new Disk(), maps = [notes]) {
    this.#state = seed;
    this.disk = disk;
    this.store = new Store(maps, new PageFile(disk));
  }

  /** A seeded number below `count`. */
  below(count) {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return Math.floor((this.#state / 2 ** 32) * count);
  }

  /** Applies an entry with so many changes. Some values are long. */
  write(changes = 20, keys = 400, isCommitted = true) {
    const [tx, state] = [this.store.begin(), new Map(this.states.at(-1))];
    for (let left = changes; left > 0; left--) {
      const key = `key ${this.below(keys)}`;
      const value = `${this.below(1_000)} secret`.padEnd([10, 300, 300, 1_900, 4_068, 9_000][this.below(6)], ".");
      if (this.below(4) === 0) state.delete(key) && tx.remove(notes.name, utf8(key));
      else state.set(key, value) && tx.put(notes.name, utf8(key), utf8(value));
    }
    this.store.apply(tx.writeSet(), { view: view(1), seqno: seqno(this.states.push(state) - 1) });
    if (isCommitted) this.store.compact(this.store.lastSeqno);
  }

  /** @param between - Runs between any two steps. */
  checkpoint(between = () => {}) {
    const at = this.store.committedSeqno;
    const steps = this.store.paged.checkpoint(at, utf8(`at ${at}`));
    for (let step = steps.next(); ; step = steps.next(true)) {
      if (step.done) return step.value;
      between();
      if (step.value === "sync") this.disk.sync();
    }
  }

  /** Continues from the checkpoint in the file. @returns its long work for indexes. */
  restart(maps = [notes]) {
    const file = new PageFile(this.disk);
    const checkpoint = readCheckpoint(file);
    if (checkpoint !== undefined) expect(fromUtf8(checkpoint.owner)).toBe(`at ${checkpoint.seqno}`);
    this.store = new Store(maps, file, checkpoint);
    const { paged } = this.store;
    const derived = new Set([...paged.adoptIndexes()].map(({ type, map }) => `${type} ${map}`));
    Array.from(paged.shrink());
    this.states.length = this.store.lastSeqno + 1;
    return [...derived];
  }

  check(handle = notes) {
    for (const name of ["latest", "committed"]) {
      const state = this.states[name === "latest" ? this.store.lastSeqno : this.store.committedSeqno];
      const reader = this.store.read(name).map(handle);
      const found = [...reader.entries()];
      const byStart = [...reader.entriesBy("start")].map(([[start, key]]) => `${start}\0${key}`);
      expect(found.length === state.size && found.every(([key, value]) => state.get(key) === value)).toBe(true);
      expect(byStart.join()).toBe(
        [...state]
          .map(([key, text]) => `${handle.indexes.start.of(text)}\0${key}`)
          .sort()
          .join(),
      );
    }
  }
}
