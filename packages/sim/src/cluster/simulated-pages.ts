/**
 * The page file of a simulated node. A power failure keeps any of the sectors that were written
 * since the last sync, and loses the others.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { PageFile, PageKeys, type PageStorage } from "@sealane/kv/internal";
import type { NodeCore } from "@sealane/node/core";
import { concatBytes, type NodeId, utf8 } from "@sealane/wire";
import { SeededRandom } from "../random.js";
import { SECTOR_BYTES } from "./stored-ledger.js";

/** A sync takes this long, so that faults also come in the middle of a checkpoint. */
const SYNC_MS = 5;

export class SimulatedPages implements PageStorage {
  readonly cacheBytes: number;
  readonly key: PageStorage["key"];
  /** Each process has its own. */
  file: PageFile;
  /** The power fails after checkpoints have made this many more writes and syncs. */
  stepsLeft = Number.POSITIVE_INFINITY;
  /** How often the node has started from a checkpoint, and how often it could not use its file. */
  starts = 0;
  rebuilds = 0;
  readonly #random: SeededRandom;
  /** By their number. A missing sector has zeros. */
  readonly #durable = new Map<number, Uint8Array>();
  readonly #unsynced = new Map<number, Uint8Array>();
  #isInCheckpoint = false;
  #wanted: number | undefined;
  #syncedMs = Number.POSITIVE_INFINITY;

  constructor(suite: CryptoSuite, id: NodeId, cacheBytes: number) {
    this.cacheBytes = cacheBytes;
    this.key = new PageKeys(suite, suite.sha256(utf8(id)));
    // It has its own numbers, so that a run makes the same other choices without a page file.
    this.#random = new SeededRandom(Number.parseInt(id.slice(0, 8), 16));
    this.file = new PageFile(this);
  }

  /** When a sync ends, in simulation time. */
  get dueMs(): number {
    return this.#syncedMs;
  }

  /** Whether the core's checkpoint waits for the disk. */
  get isWaiting(): boolean {
    return this.#wanted !== undefined;
  }

  randomBytes(length: number): Uint8Array {
    return this.#random.bytes(length);
  }

  read(position: number, length: number): Uint8Array {
    const bytes = new Uint8Array(length);
    for (let at = 0; at < length; at += SECTOR_BYTES) {
      const sector = (position + at) / SECTOR_BYTES;
      bytes.set((this.#unsynced.get(sector) ?? this.#durable.get(sector))?.subarray(0, length - at) ?? [], at);
    }
    return bytes;
  }

  write(position: number, parts: readonly Uint8Array[]): boolean {
    if (this.#isInCheckpoint && --this.stepsLeft < 0) return true;
    const bytes = concatBytes(...parts);
    for (let at = 0; at < bytes.length; at += SECTOR_BYTES)
      this.#unsynced.set((position + at) / SECTOR_BYTES, bytes.subarray(at, at + SECTOR_BYTES));
    return true;
  }

  discardFrom(position: number): boolean {
    for (const sectors of [this.#durable, this.#unsynced])
      for (const sector of sectors.keys()) if (sector * SECTOR_BYTES >= position) sectors.delete(sector);
    return false;
  }

  /** No fault damages this file, so the error that follows ends the run. */
  handleLoss(): void {}

  /**
   * Lets the checkpoints of a core work after a turn.
   * @param durable - The last entry that the node's disk has.
   * @returns false if the power has failed.
   */
  work({ checkpoints }: NodeCore, durable: number, nowMs: number, localMs: number): boolean {
    if (this.#syncedMs <= nowMs) {
      if (--this.stepsLeft < 0) return false;
      this.#keep(() => true);
      checkpoints?.handleSynced(true);
    }
    this.#isInCheckpoint = true;
    this.#wanted ??= checkpoints?.handleTurn(localMs);
    this.#isInCheckpoint = false;
    if (this.#wanted !== undefined && this.#wanted <= durable)
      this.#syncedMs = Math.min(this.#syncedMs, nowMs + SYNC_MS);
    return this.stepsLeft >= 0;
  }

  crash(): void {
    const share = this.#random.pick([0, 0.5, 0.9, 1]);
    this.#keep(() => this.#random.chance(share));
    this.stepsLeft = Number.POSITIVE_INFINITY;
    this.file = new PageFile(this);
  }

  #keep(isKept: () => boolean): void {
    for (const [sector, bytes] of this.#unsynced) if (isKept()) this.#durable.set(sector, bytes);
    this.#unsynced.clear();
    this.#wanted = undefined;
    this.#syncedMs = Number.POSITIVE_INFINITY;
  }
}
