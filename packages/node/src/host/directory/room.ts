/**
 * Watches how much room the disk of a node has. A write that finds none waits and is tried again,
 * so a node continues by itself when somebody has made room. Nothing is confirmed meanwhile.
 *
 * Only a write is safe to try again, because its bytes are still in memory and go to the disk once
 * more. After a failed fdatasync nobody knows which earlier writes the disk lacks, so that error is
 * never handled here.
 */
import type { Disk, DiskFile } from "@sealane/ledger/files";
import { errorCode } from "@sealane/wire";
import type { DiskState } from "@sealane/wire/api";
import { NO_ROOM_CODES } from "@sealane/wire/internal";
import { type Clock, every, pause } from "../shared/clock.js";
import type { DiskSpace } from "../shared/disk-space.js";
import { type Environment, systemEnvironment } from "../shared/environment.js";
import { Problems } from "../shared/problems.js";

/**
 * The part of a disk that a node keeps free of clients' writes. At full speed it is used up in some
 * seconds, and handing the role of the primary to another node takes less than one.
 */
const RESERVE_BYTES_MAX = 256 * 2 ** 20;
const RESERVE_FRACTION = 0.05;
/**
 * The disk is no longer low when this many times the reserve is free. So the state never flickers.
 */
const ENOUGH = 1.25;
/** Old entries are fetched only while this many times the reserve stays free. */
const SPARE = 4;
/** How often to look how much is free, and how often to try again without room. */
const LOOK_MS = 1_000;

/** The codes of a process, or of a machine, that can open no more files for now. */
const NO_DESCRIPTOR: ReadonlySet<string> = new Set(["EMFILE", "ENFILE"]);
/** These shortages pass. The first two are a disk, or a quota, that is used up. */
const NO_ROOM: ReadonlySet<string> = new Set([...NO_ROOM_CODES, ...NO_DESCRIPTOR]);

/** @param lacksDescriptors - Whether the last write that had to wait could not open its file. */
export type RoomHandler = (state: DiskState, freeBytes: number, lacksDescriptors: boolean) => void;

export class Room {
  /** With false, a write without room fails at once, also while the disk is watched. */
  mayWait = true;
  readonly #clock: Clock;
  readonly #measure: () => Promise<DiskSpace | undefined>;
  #watching: { readonly handler: RoomHandler; readonly stop: () => void; readonly end: AbortController } | undefined;
  #freeBytes = 0;
  #isLow = false;
  /** How many writes wait for room. */
  #waiting = 0;
  #lacksDescriptors = false;
  #told: DiskState = "ok";

  /** @param path - The directory of the node. */
  constructor(path: string, problems = new Problems(), { meter, clock }: Environment = systemEnvironment) {
    const measure = meter(path);
    this.#clock = clock;
    this.#measure = () => problems.watch(`see how much room ${path} has`, measure());
  }

  /**
   * From now on, writes wait for room. Before that they fail, because nobody could answer questions
   * about a node that waits while it starts.
   * @param handler - Called whenever the state changes. At first it is `ok`.
   */
  watch(handler: RoomHandler): void {
    this.end();
    const stop = every(this.#clock, LOOK_MS, () => void this.#look());
    this.#watching = { handler, stop, end: new AbortController() };
    void this.#look();
  }

  /** From now on, writes without room fail, and so do those that wait. */
  end(): void {
    this.#watching?.stop();
    this.#watching?.end.abort();
    this.#watching = undefined;
    this.#told = "ok";
  }

  get state(): DiskState {
    return this.#told;
  }

  /**
   * @param write - Called again until there is room. It must be safe to repeat.
   * @param passing - The codes of the errors that mean to wait.
   */
  async use<T>(write: () => Promise<T>, passing = NO_ROOM): Promise<T> {
    let waits = false;
    try {
      for (;;) {
        try {
          return await write();
        } catch (cause) {
          const signal = this.#watching?.end.signal;
          if (signal === undefined || !this.mayWait || !passing.has(errorCode(cause) ?? "")) throw cause;
          if (!waits) this.#waiting++;
          waits = true;
          this.#lacksDescriptors = NO_DESCRIPTOR.has(errorCode(cause) ?? "");
          this.#tell();
          // After an abort, the write fails once more. A program that has given up may end
          // meanwhile.
          await pause(this.#clock, LOOK_MS, signal, false).catch(() => {});
        }
      }
    } finally {
      if (waits) this.#waiting--;
      this.#tell();
    }
  }

  async #look(): Promise<void> {
    const found = await this.#measure();
    if (found === undefined) return;
    const reserve = reserveOf(found);
    this.#freeBytes = found.freeBytes;
    this.#isLow = this.#freeBytes < (this.#isLow ? ENOUGH * reserve : reserve);
    this.#tell();
  }

  #tell(): void {
    const state = this.#waiting > 0 ? "full" : this.#isLow ? "low" : "ok";
    if (state === this.#told || this.#watching === undefined) return;
    this.#told = state;
    this.#watching.handler(state, this.#freeBytes, state === "full" && this.#lacksDescriptors);
  }
}

/** Whether the disk can take this many bytes that nobody needs now, and is still far from low. */
export async function hasRoomToSpare({ meter }: Environment, path: string, bytes: number): Promise<boolean> {
  const found = await meter(path)();
  return found === undefined || found.freeBytes - bytes >= SPARE * reserveOf(found);
}

export function reserveOf({ sizeBytes }: DiskSpace): number {
  return Math.min(RESERVE_BYTES_MAX, RESERVE_FRACTION * sizeBytes);
}

/** The same disk, on which whatever may need room waits for it. */
export function diskWith({ room, disk }: { readonly room: Room; readonly disk: Disk }): Disk {
  return {
    ...disk,
    open: async (path, mode, syncsWrites) => fileWith(room, await room.use(() => disk.open(path, mode, syncsWrites))),
    rename: (from, to) => room.use(() => disk.rename(from, to)),
    remove: (path) => room.use(() => disk.remove(path)),
    list: (path) => room.use(() => disk.list(path)),
    syncDirectory: (path) => room.use(() => disk.syncDirectory(path), NO_DESCRIPTOR),
  };
}

function fileWith(room: Room, file: DiskFile): DiskFile {
  return {
    ...file,
    write: (parts, position) => room.use(() => file.write(parts, position)),
    truncate: (size) => room.use(() => file.truncate(size)),
  };
}
