/**
 * Reads the chunks that go into an archive. The scrub of a node may come there only days later, and
 * by then the other copies may be gone.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { Leaf } from "../chunks/earlier-chunk.js";
import { checkEarlierChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { isRefusal } from "../chunks/salvage.js";
import { signedLeaf } from "../chunks/signed-leaf.js";
import { LedgerError } from "../errors.js";
import type { ChunkName } from "../names.js";
import { type Disk, guarded } from "./disk.js";
import { ledgerFile } from "./ledger-file.js";

export interface OldChunks {
  readonly disk: Disk;
  readonly folder: string;
  /** Oldest first. */
  readonly chunks: readonly ChunkName[];
}

/**
 * @param ledger - It has the entries after these chunks, which vouch for them.
 * @returns what is wrong with the newest bad chunk. Those before it cannot be checked.
 * @throws {LedgerError} `storage-failed` for a failure that says nothing about the file.
 */
export async function damageIn(
  suite: CryptoSuite,
  { disk, folder, chunks }: OldChunks,
  ledger: LedgerSource,
): Promise<string | undefined> {
  let leaf: Leaf | undefined;
  try {
    for (const { name } of chunks.toReversed()) {
      const check = () =>
        guarded(`read ${name}`, async () => {
          const chunk = finishedChunk(await ledgerFile(disk, `${folder}/${name}`, name));
          if (chunk === undefined) throw new TypeError("only committed chunks are archived");
          return checkEarlierChunk(suite, chunk, leaf ?? (await signedLeaf(suite, ledger, chunk.last)));
        });
      // A bad sector fails again, but a network drive may recover.
      leaf = await check().catch((error: unknown) => (isRefusal(error) ? check() : Promise.reject(error)));
    }
    return undefined;
  } catch (error) {
    if (error instanceof LedgerError && (error.code !== "storage-failed" || isRefusal(error))) return error.message;
    throw error;
  }
}
