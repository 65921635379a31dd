/** The one way to write a whole file: into a draft beside it, which then takes its name. */
import { basename, dirname } from "node:path";
import { errorCode, utf8 } from "@sealane/wire";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { type Disk, unlessMissing } from "./disk.js";
import { nodeDisk } from "./node-disk.js";

const PIECE_BYTES = 1024 * 1024;

type Piece = string | Uint8Array;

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
  // An old draft could have wider permissions, or be a link.
  if (!isShared) await disk.remove(draft).catch(unlessMissing);
  const file = await disk.open(draft, "create", false, mode).catch((error: unknown) => {
    if (!isShared || errorCode(error) !== "EEXIST") throw error;
    return disk.open(draft, "write");
  });
  try {
    try {
      let position = 0;
      for await (const piece of typeof content === "string" || content instanceof Uint8Array ? [content] : content) {
        const bytes = typeof piece === "string" ? utf8(piece) : piece;
        await file.write([bytes], position);
        position += bytes.length;
      }
      if (isShared) await file.truncate(position);
      await file.sync();
    } finally {
      await file.close();
    }
    await disk.rename(draft, path);
  } catch (error) {
    if (!isShared) await disk.remove(draft).catch(() => undefined); // the first error says more
    throw error;
  }
  await disk.syncDirectory(dirname(path));
}

/** Reads a file from its start to its end, 1 MiB at a time. */
export async function* piecesOf(file: LedgerFile): AsyncGenerator<Uint8Array, void, undefined> {
  for (let position = 0; position < file.size; ) {
    const piece = await file.read(position, Math.min(PIECE_BYTES, file.size - position));
    if (piece.length === 0) throw new Error(`${file.name} became shorter while it was copied`);
    position += piece.length;
    yield piece;
  }
}

function draftOf(path: string): string {
  const name = basename(path);
  return `${path.slice(0, -name.length)}part-${name}`;
}
