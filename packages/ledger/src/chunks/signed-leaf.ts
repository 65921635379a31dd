/** Finds where the check of earlier chunks begins (docs/spec/ledger.md §1.6). */
import type { CryptoSuite } from "@sealane/crypto";
import { LedgerError } from "../errors.js";
import { entriesFrom } from "./chunk-walk.js";
import { type Leaf, leafBefore } from "./earlier-chunk.js";
import type { LedgerSource } from "./ledger-source.js";

/** The leaf of an entry, as the first signature after it lists it. @throws {LedgerError} */
export async function signedLeaf(suite: CryptoSuite, ledger: LedgerSource, seqno: number): Promise<Leaf> {
  for await (const { bytes } of entriesFrom(ledger, seqno + 1)) {
    const leaf = leafBefore(suite, seqno + 1, [bytes]);
    if (leaf !== undefined) return leaf;
  }
  throw new LedgerError("corrupt", `no signature follows entry ${seqno}`);
}
