/** The one way to write a whole file: into a draft beside it, which then takes its name. */
import { errorCode, utf8 } from "@sealane/wire";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { type Disk, unlessMissing } from "./disk.js";

const PIECE_BYTES = 1024 * 1024;

export type Piece = string | Uint8Array;

/** Does what `writeAtomically` says, but leaves the sync of the directory to the caller. */
export async function replaceFile(
  disk: Disk,
  path: string,
  content: Piece | Iterable<Piece> | AsyncIterable<Piece>,
  {
    mode,
    draft,
    isShared = false,
  }: { readonly draft: string; readonly mode?: number | undefined; readonly isShared?: boolean },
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
}

/** Reads a file from its start to its end, 1 MiB at a time. */
export async function* piecesOf(file: LedgerFile): AsyncGenerator<Uint8Array, void, undefined> {
  for (let position = 0; position < file.size;) {
    const piece = await file.read(position, Math.min(PIECE_BYTES, file.size - position));
    if (piece.length === 0) throw new Error(`${file.name} became shorter while it was copied`);
    position += piece.length;
    yield piece;
  }
}
