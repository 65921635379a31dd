/** Cuts a ledger where the scan says that its intact entries end (docs/spec/ledger.md §1.8). */
import type { ChunkFile } from "../chunks/chunk-walk.js";
import { mayLackEntries, type ScannedTail } from "../chunks/scan.js";
import { ignoredName } from "../names.js";
import { Chunk, type ChunkContext } from "./chunk.js";
import { piecesOf, replaceFile } from "./replace-file.js";

export interface Repair {
  /** The chunks of the tail that stay. They can be read before the repair. */
  readonly chunks: readonly Chunk[];
  readonly removedBytes: number;
  /** @returns the paths of the files that keep what was removed. */
  run(): Promise<string[]>;
}

/** @param keptName - With it, every removed byte is kept if confirmed writes may be among them. */
export function planRepair(
  context: ChunkContext,
  tail: readonly ChunkFile[],
  scan: ScannedTail,
  keptName: ((name: string, taken: readonly string[]) => string) | undefined,
): Repair {
  const { disk, directory } = context;
  const staying = scan.chunks.filter(({ positions }) => positions.count > 0);
  const leaving = tail.slice(staying.length);
  const torn = staying.find(({ name }) => scan.end.type !== "whole" && name === scan.end.file);
  const chunks = staying.map((each) => {
    const { positions, ...state } = each;
    const isOpen = each === torn || each.tableOffset === 0;
    return new Chunk(context, { ...state, last: each.first + positions.count - 1, ...(isOpen && { positions }) });
  });
  const isKept = keptName !== undefined && mayLackEntries(scan.end);

  const freePath = async (name: string): Promise<string> =>
    `${directory}/${keptName?.(name, await disk.list(directory))}`;

  async function run(): Promise<string[]> {
    const kept: string[] = [];
    // The last file goes first, so a crash in between leaves a shorter ledger and never a gap.
    for (const { name } of leaving.toReversed()) {
      const path = isKept ? await freePath(name) : undefined;
      await (path === undefined ? disk.remove(`${directory}/${name}`) : disk.rename(`${directory}/${name}`, path));
      await disk.syncDirectory(directory);
      if (path !== undefined) kept.unshift(path);
    }
    const chunk = chunks.at(-1);
    if (torn === undefined || chunk === undefined) return kept;
    const { name, file, end } = torn;
    if (isKept && end < file.size) {
      const path = await freePath(name);
      await replaceFile(disk, path, piecesOf(file), { draft: `${directory}/${ignoredName(name, "draft")}` });
      await disk.syncDirectory(directory);
      kept.unshift(path);
    }
    if (torn.tableOffset !== 0) await chunk.markOpen();
    if (end < file.size) await chunk.cut();
    if (torn.endsChunk) await chunk.finish();
    return kept;
  }

  const cutBytes = torn === undefined ? 0 : torn.file.size - torn.end;
  return { chunks, removedBytes: leaving.reduce((bytes, { file }) => bytes + file.size, cutBytes), run };
}
