/**
 * The interface through which readers get the files of a ledger directory. The files can be on a
 * disk, chosen in a browser, or in memory.
 */
import { LedgerError } from "../errors.js";

/** One file of a ledger directory. A browser's `File` can be wrapped in two lines. */
export interface LedgerFile {
  readonly name: string;
  /** In bytes. */
  readonly size: number;
  /**
   * @param into - Memory of at least `length` bytes that the implementation may use for the result.
   * @returns Exactly `length` bytes from `offset` on, fewer only at the end of the file. The caller
   * may keep them.
   */
  read(offset: number, length: number, into?: Uint8Array): Promise<Uint8Array>;
  /** Names where the file is stored. Two files with the same answer are one file. */
  locate?(): Promise<string | undefined>;
}

/** All files of one ledger directory. Readers skip files that do not belong to the ledger. */
export interface LedgerSource {
  files(): Promise<readonly LedgerFile[]>;
  /**
   * Lists the files, and keeps them readable until `use` ends, even if somebody removes them. A
   * source whose files stay needs no such method.
   */
  hold?<T>(use: (files: readonly LedgerFile[]) => Promise<T>): Promise<T>;
}

/** Runs `use` with one listing of a source, which it holds if it can. */
export async function holding<T>(
  source: LedgerSource | undefined,
  use: (held: LedgerSource) => Promise<T>,
): Promise<T> {
  const run = (files: readonly LedgerFile[]): Promise<T> => use({ files: async () => files });
  return source?.hold === undefined ? run((await source?.files()) ?? []) : source.hold(run);
}

/** Serves a ledger directory from memory. @param files - Contents by file name. Borrowed. */
export function memorySource(files: ReadonlyMap<string, Uint8Array>): LedgerSource {
  return {
    files: async () =>
      [...files].map(([name, bytes]) => ({
        name,
        size: bytes.length,
        read: async (offset, length) => bytes.subarray(offset, offset + length),
      })),
  };
}

/**
 * How much is read from a file at a time. Opening and closing the file then costs little in
 * comparison.
 */
const WINDOW_BYTES = 1024 * 1024;

/**
 * Reads a file from front to back in large pieces. Memory is bounded by the window, or by the
 * longest range that a caller requests.
 */
export class WindowReader {
  readonly #file: LedgerFile;
  /**
   * Every read uses this memory again if the caller keeps nothing. Allocating each window would
   * take a tenth of the verifier's time.
   */
  #memory: Uint8Array | undefined;
  #window: Uint8Array = new Uint8Array(0);
  #start = 0;

  /**
   * @param options.reuse - The next `take` may overwrite earlier results. Default: results never
   * change.
   */
  constructor(file: LedgerFile, { reuse = false } = {}) {
    this.#file = file;
    if (reuse) this.#memory = new Uint8Array(Math.min(WINDOW_BYTES, file.size));
  }

  /**
   * Returns `length` bytes from `offset` on, without a copy.
   * @throws {LedgerError} `truncated` if the file ends too early.
   */
  async take(offset: number, length: number): Promise<Uint8Array> {
    const held = this.peek(offset, length);
    if (held !== undefined) return held;
    if (offset + length > this.#file.size) throw new LedgerError("truncated", `${this.#file.name} ends too early`);
    const wanted = Math.min(Math.max(length, WINDOW_BYTES), this.#file.size - offset);
    if (this.#memory !== undefined && this.#memory.length < wanted) this.#memory = new Uint8Array(wanted);
    this.#window = await this.#file.read(offset, wanted, this.#memory);
    this.#start = offset;
    if (this.#window.length < length)
      throw new LedgerError("truncated", `${this.#file.name} became shorter while it was read`);
    return this.#window.subarray(0, length);
  }

  /**
   * Like `take`, but returns `undefined` if the window does not contain all the bytes. It returns
   * no promise, because waiting for one takes longer than processing a small entry.
   */
  peek(offset: number, length: number): Uint8Array | undefined {
    const at = this.indexOf(offset, length);
    return at < 0 ? undefined : this.#window.subarray(at, at + length);
  }

  /** The index of these bytes in `window`, or −1 if the window does not contain them all. */
  indexOf(offset: number, length: number): number {
    const at = offset - this.#start;
    return at + length > this.#window.length ? -1 : Math.max(at, -1);
  }

  /** The bytes that were read last. */
  get window(): Uint8Array {
    return this.#window;
  }
}
