/** Reads and replaces whole files in a node's directory. */
import { basename, dirname, join } from "node:path";
import { type Disk, type LocalDisk, nodeDisk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { accessProblem } from "@sealane/ledger/files/internal";
import { freeIgnoredName, NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode, errorMessage } from "@sealane/wire";
import type { shape } from "@sealane/wire/internal";
import { NodeError } from "../shared/errors.js";

const PUBLIC_MODE = 0o644;
/** `node.private.json` reaches this size only after 100,000 new ledger secrets. */
const FILE_BYTES_MAX = 16 * 1024 * 1024;

/** Runs a write once the directory is known to be ours, and again until there is room. */
export type Guard = (write: () => Promise<void>) => Promise<void>;

export class SmallFiles {
  readonly path: string;
  readonly #disk: LocalDisk;
  readonly #guard: Guard;

  constructor(path: string, disk: LocalDisk, guard: Guard) {
    this.path = path;
    this.#disk = disk;
    this.#guard = guard;
  }

  /** @returns no names if the folder is missing. @throws NodeError `data-dir-damaged`. */
  async names(folder = ""): Promise<string[]> {
    const path = folder === "" ? this.path : join(this.path, folder);
    try {
      return (await this.#disk.list(path)).sort();
    } catch (cause) {
      if (errorCode(cause) === "ENOENT") return [];
      await this.#explainDenial(folder, cause);
      throw cannotUse(errorCode(cause) === "ENOTDIR" ? join(path, NODE_FILES.node) : path, "read", cause);
    }
  }

  /** This needs no file descriptor. @throws the error of the disk. */
  async has(name: string): Promise<boolean> {
    return (await this.#disk.status(join(this.path, name)).catch(unlessMissing)) !== undefined;
  }

  /** @returns undefined if the file is missing. @throws NodeError `data-dir-damaged`. */
  async readText(name: string): Promise<string | undefined> {
    const path = join(this.path, name);
    try {
      return await readSmallFile(this.#disk, path);
    } catch (cause) {
      await this.#explainDenial(name, cause);
      throw cannotUse(path, "read", cause);
    }
  }

  /** @throws NodeError `data-dir-empty`, `data-dir-damaged`. */
  async readJson<T>(name: string, schema: shape.Shape<T>): Promise<T> {
    const text = await this.readText(name);
    if (text === undefined) throw missingFile(this.path, name);
    try {
      return schema(JSON.parse(text));
    } catch {
      // The error has no cause, because that may quote a key.
      const what = `${join(this.path, name)} is damaged`;
      throw new NodeError("data-dir-damaged", `${what}. Put a good copy back, or let a new node join in its place.`);
    }
  }

  writeJson(name: string, value: unknown, mode?: number): Promise<void> {
    return this.writeText(name, jsonText(value), mode);
  }

  writeText(name: string, text: string, mode = PUBLIC_MODE): Promise<void> {
    return this.#guard(() => writeAtomically(join(this.path, name), text, { mode, disk: this.#disk }));
  }

  /**
   * Replaces those files that do not have their text already. They are written side by side, so a
   * crash may leave any of them new.
   */
  async update(texts: Readonly<Record<string, string>>, mode = PUBLIC_MODE): Promise<void> {
    const disk = { ...this.#disk, syncDirectory: async () => {} };
    const replace = async ([name, text]: readonly [string, string]): Promise<void> => {
      const path = join(this.path, name);
      if ((await readSmallFile(disk, path).catch(() => undefined)) !== text)
        await writeAtomically(path, text, { mode, disk });
    };
    await this.#guard(async () => {
      const results = await Promise.allSettled(Object.entries(texts).map(replace));
      for (const result of results) if (result.status === "rejected") throw result.reason;
      // Even if nothing was written, a process may have been killed before the names were durable.
      await this.#disk.syncDirectory(this.path);
    });
  }

  /** Renames a file to `NAME.1.ignored`. No reader takes it then, and it is not lost. */
  setAside(name: string): Promise<void> {
    const path = join(this.path, name);
    return this.#guard(async () => {
      const names = (await this.#disk.list(dirname(path)).catch(unlessMissing)) ?? [];
      if (!names.includes(basename(path))) return;
      await this.#disk.rename(path, join(dirname(path), freeIgnoredName(basename(path), names)));
    });
  }

  async #explainDenial(name: string, cause: unknown): Promise<void> {
    if (this.#disk === nodeDisk && errorCode(cause) === "EACCES") await requireAccess(this.path, ["", name], "read");
  }
}

/** @throws NodeError `data-dir-damaged` if another user has one of these files, and denies it. */
export async function requireAccess(path: string, names: readonly string[], action: "read" | "write"): Promise<void> {
  const problem = await accessProblem(path, names, action);
  if (problem !== undefined) throw new NodeError("data-dir-damaged", problem);
}

export function missingFile(path: string, name: string): NodeError {
  return new NodeError("data-dir-empty", `There is no node in ${path}, because ${name} is missing.`);
}

export function jsonText(value: unknown): string {
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

/** @returns undefined if the file is missing. @throws the error of the disk. */
export async function readSmallFile(disk: Disk, path: string): Promise<string | undefined> {
  const file = await disk.open(path, "read").catch(unlessMissing);
  if (file === undefined) return undefined;
  try {
    const size = await file.size();
    if (size > FILE_BYTES_MAX) throw new Error(`it has ${size} bytes, and the limit is ${FILE_BYTES_MAX}`);
    return new TextDecoder().decode(await file.read(0, size));
  } finally {
    await file.close();
  }
}

/** The error for a file or directory that the operating system refuses. */
export function cannotUse(path: string, action: "read" | "written", cause: unknown): NodeError {
  const what =
    errorCode(cause) === "ENOTDIR"
      ? `${dirname(path)} is not a directory. Choose another one.`
      : `${path} cannot be ${action}: ${errorMessage(cause)}`;
  return new NodeError("data-dir-damaged", what, { cause });
}
