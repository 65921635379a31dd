/** Reads a file that a person names. It may be a pipe or a device, or no path at all. */
import { open } from "node:fs/promises";
import { concat } from "../bytes.js";
import { BLOCKS_BYTES_MAX } from "../input/armor.js";
import { looksLikeKey } from "../input/blocks.js";
import { InputError } from "../input/errors.js";

const CHUNK_BYTES = 65_536;
const FAULTS: Readonly<Record<string, string>> = {
  ENOENT: "there is no such file",
  EISDIR: "it is a directory",
  EACCES: "permission denied",
  EPERM: "permission denied",
  ENOTDIR: "a part of its path is not a directory",
};

/**
 * @param bytesMax - Default 1 MiB, which is enough for keys and certificates.
 * @throws {InputError} `unreadable`, `too-large`. It has no cause, because the errors of the system
 * quote the path, which may be a key. Use `shownPath` to name the file.
 */
export async function readInputFile(path: string, bytesMax = BLOCKS_BYTES_MAX): Promise<Uint8Array> {
  try {
    return await readUpTo(path, bytesMax);
  } catch (error) {
    if (error instanceof InputError) throw error;
    if (looksLikeKey(path)) throw new InputError("unreadable", "give the path of a file, not its content");
    const code = String(systemCode(error));
    throw new InputError("unreadable", FAULTS[code] ?? `the system reports ${code}`);
  }
}

/** The `code` of an error of Node.js. This package depends on no other, so it reads that itself. */
export function systemCode(error: unknown): unknown {
  return typeof error === "object" && error !== null && "code" in error ? error.code : undefined;
}

/**
 * Quotes a path for a message. It hides the text if that may be a key or a token instead of a path.
 */
export function shownPath(path: string): string {
  const mayBeRandom = /^[\w+][\w+/=-]{31,}\s*$/.test(path) && /\d/.test(path);
  return mayBeRandom || looksLikeKey(path) ? "(not shown, because it looks like a key)" : `"${path}"`;
}

async function readUpTo(path: string, bytesMax: number): Promise<Uint8Array> {
  const limit = bytesMax % 2 ** 20 === 0 ? `${bytesMax / 2 ** 20} MiB` : `${bytesMax / 1_024} KiB`;
  const tooLarge = new InputError("too-large", `it is too large, with more than ${limit}`);
  const file = await open(path);
  try {
    if ((await file.stat()).size > bytesMax) throw tooLarge;
    // Pipes and devices have no size.
    const buffer = new Uint8Array(CHUNK_BYTES);
    const chunks: Uint8Array[] = [];
    for (let total = 0; total <= bytesMax;) {
      const { bytesRead } = await file.read(buffer, 0, buffer.length, null);
      if (bytesRead === 0) return concat(chunks);
      chunks.push(buffer.slice(0, bytesRead));
      total += bytesRead;
    }
    throw tooLarge;
  } finally {
    await file.close();
  }
}
