/** Stores a chunk from another node, once it is proven to come before the entries of this one. */
import { join } from "node:path";
import { checkEarlierChunk, type FinishedChunk, finishedChunk, type Leaf } from "@sealane/ledger/backup";
import { ledgerFile, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { fetchedName, ignoredName } from "@sealane/ledger/names/internal";
import type { DataDir } from "../directory/data-dir.js";
import { hasRoomToSpare } from "../directory/room.js";
import { nextTurn } from "../shared/clock.js";
import type { Download } from "./past-client.js";

/** A write to the disk has at least this many bytes. TLS hands on far smaller pieces. */
const WRITE_BYTES = 1024 * 1024;

export interface Draft {
  readonly chunk: FinishedChunk;
  /** Gives the file its name. */
  keep(): Promise<void>;
  discard(): Promise<void>;
}

/**
 * Writes the chunk under a name that no reader takes, and checks it there. The next draft of this
 * node replaces one that a crash has left.
 * @param owner - Tells this draft from those of other nodes that share the folder.
 * @throws why the chunk is refused. Nothing of it stays then.
 */
export async function draftChunk(
  { disk, environment }: DataDir,
  folder: string,
  owner: string,
  download: Download,
  last: Leaf,
): Promise<Draft> {
  const { name, size, pieces } = download;
  const { clock, suite } = environment;
  if (!(await hasRoomToSpare(environment, folder, size)))
    throw new Error(`the disk of ${folder} has too little room. Make room, or start the node with --archive`);
  const path = join(folder, fetchedName(owner));
  const discard = (): Promise<void> => disk.remove(path).catch(unlessMissing);
  try {
    await writeAtomically(path, gathered(pieces), { disk });
    const chunk = finishedChunk(await ledgerFile(disk, path, name));
    if (chunk === undefined) throw new Error("the answer is not a committed chunk");
    await checkEarlierChunk(suite, chunk, last, () => nextTurn(clock));
    const keep = async (): Promise<void> => {
      const target = join(folder, chunk.name);
      // A damaged file, or one of another ledger, may have this name. Nothing is destroyed.
      await disk.rename(target, ignoredName(target, clock.timeOfDayMs())).catch(unlessMissing);
      await disk.rename(path, target);
      await disk.syncDirectory(folder);
    };
    return { chunk, keep, discard };
  } catch (error) {
    await discard();
    throw error;
  }
}

async function* gathered(pieces: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array, void, undefined> {
  const memory = new Uint8Array(WRITE_BYTES);
  let used = 0;
  for await (let piece of pieces) {
    while (used + piece.length >= WRITE_BYTES) {
      memory.set(piece.subarray(0, WRITE_BYTES - used), used);
      piece = piece.subarray(WRITE_BYTES - used);
      used = 0;
      yield memory; // It is written before the next piece is asked for.
    }
    memory.set(piece, used);
    used += piece.length;
  }
  yield memory.subarray(0, used);
}
