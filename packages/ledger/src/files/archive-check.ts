/**
 * Reads the chunks that go into an archive. A node does not check them there until a request needs
 * them, and by then the other copies may be gone.
 *
 * An empty file such as `unchecked_1-2040` lies in the archive from before the move until those
 * entries have passed. So the next run repeats a check that was interrupted or has failed.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { errorCode } from "@sealane/wire";
import type { Leaf } from "../chunks/earlier-chunk.js";
import { checkEarlierChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { signedLeaf } from "../chunks/signed-leaf.js";
import { LedgerError } from "../errors.js";
import { type ChunkName, parseChunkName } from "../names.js";
import { type Disk, guarded, unless, unlessMissing } from "./disk.js";
import { ledgerFile } from "./ledger-file.js";

const MARK = /^unchecked_(\d+)-(\d+)$/;

export interface OldChunks {
  readonly disk: Disk;
  /** Oldest first. */
  readonly chunks: readonly (ChunkName & { readonly folder: string })[];
}

export async function markUnchecked(disk: Disk, folder: string, first: number, last: number): Promise<void> {
  const file = await disk.open(`${folder}/unchecked_${first}-${last}`, "create").catch(unless("EEXIST", undefined));
  await file?.close();
  await disk.syncDirectory(folder);
}

/**
 * Finds the chunks from the oldest mark on, as far as they lead to `moved` without a gap.
 * @param folders - If several have a chunk, the last one counts.
 * @param moved - The first entry that this run moves, and checks in any case.
 * @param end - The first entry that stays in the ledger.
 */
export async function uncheckedIn(
  disk: Disk,
  folders: readonly string[],
  moved: number,
  end: number,
): Promise<OldChunks & { removeMarks(): Promise<void> }> {
  const marks: { readonly path: string; readonly first: number; readonly last: number }[] = [];
  const byLast = new Map<number | undefined, OldChunks["chunks"][number]>();
  for (const folder of folders) {
    // An earlier archive may be out of reach. Its marks then wait for a later run.
    const names = await disk
      .list(folder)
      .catch((error: unknown) => (folder === folders.at(-1) ? unlessMissing(error) : []));
    for (const name of names ?? []) {
      const [mark, chunk] = [MARK.exec(name), parseChunkName(name)];
      if (mark !== null) marks.push({ path: `${folder}/${name}`, first: Number(mark[1]), last: Number(mark[2]) });
      if (typeof chunk === "object" && chunk.committed) byLast.set(chunk.last, { ...chunk, folder });
    }
  }
  const chunks = [];
  let start = moved;
  while (marks.some(({ first }) => first < start)) {
    const chunk = byLast.get(start - 1);
    if (chunk === undefined) break;
    chunks.push(chunk);
    start = chunk.first;
  }
  async function removeMarks(): Promise<void> {
    for (const { path, first, last } of marks)
      if (first >= start && last < end) await disk.remove(path).catch(unlessMissing);
  }
  return { disk, chunks: chunks.reverse(), removeMarks };
}

/**
 * @param ledger - It has the entries after these chunks, which vouch for them.
 * @returns what is wrong with the newest bad chunk. Those before it cannot be checked.
 * @throws {LedgerError} `storage-failed` for a failure that says nothing about the file.
 */
export async function damageIn(
  suite: CryptoSuite,
  { disk, chunks }: OldChunks,
  ledger: LedgerSource,
): Promise<string | undefined> {
  let leaf: Leaf | undefined;
  try {
    for (const { folder, name } of chunks.toReversed()) {
      const check = () =>
        guarded(`read ${name}`, async () => {
          const chunk = finishedChunk(await ledgerFile(disk, `${folder}/${name}`, name));
          if (chunk === undefined) throw new TypeError("only committed chunks are archived");
          return checkEarlierChunk(suite, chunk, leaf ?? (await signedLeaf(suite, ledger, chunk.last)));
        });
      // A bad sector fails again, but a network drive may recover.
      leaf = await check().catch((error: unknown) => (isOfMedium(error) ? check() : Promise.reject(error)));
    }
    return undefined;
  } catch (error) {
    if (error instanceof LedgerError && (error.code !== "storage-failed" || isOfMedium(error))) return error.message;
    throw error;
  }
}

function isOfMedium(error: unknown): boolean {
  return error instanceof Error && (errorCode(error) === "EIO" || isOfMedium(error.cause));
}
