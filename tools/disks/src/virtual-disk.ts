/**
 * A file system in memory that promises no more than POSIX does. The bytes of a file are durable
 * after its sync, and its name after the sync of its directory. A power cut keeps any part of the
 * other bytes, and the earlier ones of the other changes in each directory.
 */
import { dirname } from "node:path/posix";
import type { DiskSpace } from "@sealane/node";
import type { SeededRandom } from "@sealane/sim";
import { StoredFile } from "./stored-file.js";

const SIZE_BYTES = 2 ** 30;

type Names = Map<string, StoredFile>;

interface NameChange {
  readonly directory: string;
  apply(names: Names): void;
}

export class VirtualDisk {
  /** No file can grow. */
  isFull = false;
  failsToRead = false;
  /** Hears of each change, after its effect and before its caller learns of its end. */
  onChange: () => void = () => {};
  /** Hears what a program wants to write, before it happens. */
  onWrite: (path: string, bytes: Uint8Array, at: number, file: StoredFile) => void = () => {};
  /** Takes the next write of a file. Afterwards it is undefined again. */
  misplace: ((path: string, file: StoredFile, bytes: Uint8Array, at: number) => void) | undefined;
  readonly directories = new Set<string>(["/"]);
  /** The files by their paths. */
  names: Names = new Map();
  #durableNames: Names = new Map();
  #changes: NameChange[] = [];
  #lastIno = 0;

  get space(): DiskSpace {
    return { freeBytes: this.isFull ? 0 : SIZE_BYTES / 2, sizeBytes: SIZE_BYTES };
  }

  /** The files that a power cut would leave for certain. */
  get durableNames(): ReadonlyMap<string, StoredFile> {
    return this.#durableNames;
  }

  file(path: string): StoredFile {
    const file = this.names.get(path);
    if (file === undefined) throw systemError("ENOENT", path);
    return file;
  }

  list(directory: string, filesOnly: boolean): string[] {
    if (!this.directories.has(directory)) throw systemError("ENOENT", directory);
    const paths = [...this.names.keys(), ...(filesOnly ? [] : this.directories)];
    const prefix = directory === "/" ? directory : `${directory}/`;
    const isInside = (path: string): boolean => path.startsWith(prefix) && !path.includes("/", prefix.length);
    return paths.filter((path) => path !== "/" && isInside(path)).map((path) => path.slice(prefix.length));
  }

  makeDirectory(path: string): void {
    for (let each = path; !this.directories.has(each); each = dirname(each)) this.directories.add(each);
  }

  create(path: string): StoredFile {
    if (this.names.has(path)) throw systemError("EEXIST", path);
    if (!this.directories.has(dirname(path))) throw systemError("ENOENT", path);
    const file = new StoredFile(++this.#lastIno);
    this.#change(path, (names) => names.set(path, file));
    return file;
  }

  rename(from: string, to: string): void {
    const file = this.file(from);
    this.#change(to, (names) => {
      names.delete(from);
      names.set(to, file);
    });
  }

  remove(path: string): void {
    this.file(path);
    this.#change(path, (names) => names.delete(path));
  }

  read(path: string, file: StoredFile, at: number, length: number): Uint8Array {
    const isBad = file.badAt !== undefined && file.badAt >= at && file.badAt < at + length;
    if (this.failsToRead || isBad) throw systemError("EIO", path);
    return file.cached.subarray(at, at + length);
  }

  /** A full disk takes the bytes up to the end of the file's last block. */
  write(path: string, file: StoredFile, bytes: Uint8Array, at: number, nowMs: number): void {
    this.onWrite(path, bytes, at, file);
    const roomBytes = this.isFull ? Math.ceil(file.cached.length / 4_096) * 4_096 - at : bytes.length;
    const taken = bytes.subarray(0, Math.max(0, roomBytes));
    const { misplace } = this;
    if (taken.length > 0) {
      this.misplace = undefined;
      if (misplace === undefined) file.write(taken, at);
      else misplace(path, file, taken, at);
      file.mtimeMs = nowMs;
    }
    this.onChange();
    if (taken.length < bytes.length) throw systemError("ENOSPC", path);
  }

  syncDirectory(directory: string): void {
    for (const change of this.#changes) if (change.directory === directory) change.apply(this.#durableNames);
    this.#changes = this.#changes.filter((change) => change.directory !== directory);
  }

  /** Removes a file behind the back of its owner, also from what is durable. */
  lose(path: string): void {
    const file = this.file(path);
    const without = (names: Names): void => {
      for (const [each, named] of names) if (named === file) names.delete(each);
    };
    without(this.names);
    without(this.#durableNames);
    this.#changes = this.#changes.map(({ directory, apply }) => ({
      directory,
      apply(names) {
        apply(names);
        without(names);
      },
    }));
  }

  /** Takes the files that programs see on another disk, with their damage. */
  copyFrom(other: VirtualDisk): void {
    for (const directory of other.directories) this.directories.add(directory);
    for (const [path, { cached, badAt, mtimeMs }] of other.names)
      this.names.set(path, Object.assign(new StoredFile(++this.#lastIno), { cached, durable: cached, badAt, mtimeMs }));
    this.#durableNames = new Map(this.names);
  }

  /** @returns the paths of the files that have lost a sector. */
  cutPower(random: SeededRandom): string[] {
    for (const directory of this.directories) {
      const changes = this.#changes.filter((change) => change.directory === directory);
      for (const change of changes.slice(0, random.upTo(changes.length))) change.apply(this.#durableNames);
    }
    this.#changes = [];
    this.names = new Map(this.#durableNames);
    return [...this.names].flatMap(([path, file]) => (file.crash(random) ? [path] : []));
  }

  #change(path: string, apply: NameChange["apply"]): void {
    apply(this.names);
    this.#changes.push({ directory: dirname(path), apply });
    this.onChange();
  }
}

export function systemError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code });
}
