/** Writes a whole file durably, by default on the local disk. */
import { basename, dirname } from "node:path";
import { PREFIX } from "../names.js";
import type { Disk } from "./disk.js";
import { nodeDisk } from "./node-disk.js";
import { type Piece, replaceFile } from "./replace-file.js";

export interface AtomicWriteOptions {
  /** The permissions of the file, such as `0o600`. Default: `0o666`, less the umask. */
  readonly mode?: number | undefined;
  /** The path of the draft. Default: `part-<name>`, which the next write replaces after a crash. */
  readonly draft?: string;
  /**
   * Set it if other processes may write the same bytes to this path at the same time. All then use
   * one draft, so that none gives the name to another one's unfinished draft.
   */
  readonly isShared?: boolean;
  readonly disk?: Disk;
}

/**
 * Writes or replaces a file. After a crash there is either the old file or the new one. When this
 * returns, the new one is durable. The caller makes the directory.
 * @throws the error of the disk, or what `content` throws.
 * @example
 * await writeAtomically("data/key.pem", pem, { mode: 0o600 });
 */
export async function writeAtomically(
  path: string,
  content: Piece | Iterable<Piece> | AsyncIterable<Piece>,
  { mode, draft = draftOf(path), isShared = false, disk = nodeDisk }: AtomicWriteOptions = {},
): Promise<void> {
  await replaceFile(disk, path, content, { mode, draft, isShared });
  await disk.syncDirectory(dirname(path));
}

function draftOf(path: string): string {
  const name = basename(path);
  return `${path.slice(0, -name.length)}${PREFIX.draft}${name}`;
}
