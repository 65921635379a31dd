/**
 * Reads the chunks that go into an archive. A node does not check them there until a request needs
 * them, and by then the other copies may be gone.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { ChunkName } from "../chunks/chunk-name.js";
import { entriesFrom } from "../chunks/chunk-walk.js";
import { type Leaf, leafBefore } from "../chunks/earlier-chunk.js";
import { checkEarlierChunk, finishedChunk } from "../chunks/finished-chunk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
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
 */
export async function damageIn(
  suite: CryptoSuite,
  { disk, folder, chunks }: OldChunks,
  ledger: LedgerSource,
): Promise<string | undefined> {
  let leaf: Leaf | undefined;
  try {
    for (const { name } of chunks.toReversed()) {
      await guarded(`read ${name}`, async () => {
        const chunk = finishedChunk(await ledgerFile(disk, `${folder}/${name}`, name));
        if (chunk === undefined) throw new TypeError("only committed chunks are archived");
        leaf = await checkEarlierChunk(suite, chunk, leaf ?? (await signedLeaf(suite, ledger, chunk.last)));
      });
    }
    return undefined;
  } catch (error) {
    if (error instanceof LedgerError) return error.message;
    throw error;
  }
}

async function signedLeaf(suite: CryptoSuite, ledger: LedgerSource, seqno: number): Promise<Leaf> {
  for await (const { bytes } of entriesFrom(ledger, seqno + 1)) {
    const leaf = leafBefore(suite, seqno + 1, [bytes]);
    if (leaf !== undefined) return leaf;
  }
  throw new LedgerError("gap", `the ledger has no signature after entry ${seqno}`);
}
