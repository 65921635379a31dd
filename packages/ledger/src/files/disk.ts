/**
 * The file operations that the storage needs. Tests replace them with a disk that is full, fails,
 * or loses unsynced data.
 */
import { errorCode, errorMessage } from "@sealane/wire";
import { LedgerError, type LedgerErrorCode } from "../errors.js";

export interface Disk {
  /**
   * Creates the directory and its parents durably if they are missing.
   * @param permissions - Those of the last one, such as `0o700`.
   */
  makeDirectory(directory: string, permissions?: number): Promise<void>;
  /** Returns the names of the files in the directory, and of its folders unless `filesOnly`. */
  list(directory: string, filesOnly?: boolean): Promise<string[]>;
  /**
   * `create` fails if the file exists.
   * @param syncsWrites - Asks for a file with `DiskFile.syncsWrites`. Not every disk has that.
   * @param permissions - Those of a new file, such as `0o600`.
   */
  open(path: string, mode: "read" | "write" | "create", syncsWrites?: boolean, permissions?: number): Promise<DiskFile>;
  rename(from: string, to: string): Promise<void>;
  remove(path: string): Promise<void>;
  /** Makes all created, renamed and removed files in the directory durable. */
  syncDirectory(directory: string): Promise<void>;
  /**
   * Says where a path leads, through all links and mounts. The path need not exist. A disk without
   * links may leave this out.
   * @returns a name for that place, and then one for each directory above it. Two paths lead to the
   * same place if their first names are equal. Hard links to one file are different places.
   */
  locate?(path: string): Promise<string[]>;
}

export interface DiskFile {
  /** Whether each write is durable when it ends. Then only `truncate` needs a `sync`. */
  readonly syncsWrites: boolean;
  size(): Promise<number>;
  /**
   * Reads at most `length` bytes from `position` on. Returns fewer only at the end of the file.
   * @param into - Memory of at least `length` bytes that the result may use.
   */
  read(position: number, length: number, into?: Uint8Array): Promise<Uint8Array>;
  /** Writes all parts, one after another. They must not change until the promise settles. */
  write(parts: readonly Uint8Array[], position: number): Promise<void>;
  truncate(size: number): Promise<void>;
  /** Makes contents and length durable, like fdatasync. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** Calls `disk.locate`. On a disk without links, the path itself names the place. */
export async function locate(disk: Disk, path: string): Promise<string[]> {
  if (disk.locate !== undefined) return disk.locate(path);
  const parts = path.split("/").filter((part) => part !== "" && part !== ".");
  return [...parts.map((_, index) => parts.slice(0, parts.length - index).join("/")), ""];
}

/** For `catch`: returns `value` if the error has this code of the operating system. */
export function unless<T>(code: string, value: T): (error: unknown) => T {
  return (error) => {
    if (errorCode(error) === code) return value;
    throw error;
  };
}

/** For `catch`: returns undefined if a file is missing, and throws every other error again. */
export const unlessMissing: (error: unknown) => undefined = unless("ENOENT", undefined);

/** Turns an error of the operating system into a `LedgerError`. */
export function storageError(what: string, cause: unknown, code: LedgerErrorCode = "storage-failed"): LedgerError {
  return cause instanceof LedgerError ? cause : new LedgerError(code, `${what}: ${errorMessage(cause)}`, { cause });
}

/**
 * Reports errors of the operating system as `LedgerError`.
 * @param isNamed - Whether the call reads one named file, which may be missing.
 */
export async function guarded<T>(what: string, run: () => Promise<T>, isNamed = false): Promise<T> {
  try {
    return await run();
  } catch (cause) {
    throw storageError(`cannot ${what}`, cause, isNamed && errorCode(cause) === "ENOENT" ? "not-found" : undefined);
  }
}

/** Opens a file for one read. So no file stays open if a reader stops early. */
export async function withFile<T>(disk: Disk, path: string, use: (file: DiskFile) => Promise<T>): Promise<T> {
  const file = await disk.open(path, "read");
  try {
    return await use(file);
  } finally {
    await file.close();
  }
}
