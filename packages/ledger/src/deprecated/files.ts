/** What `@sealane/ledger/files` exported in 0.1.0, and keeps for programs of that release. */
import { createHash } from "node:crypto";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { hashFile } from "./file-digest.js";

/** @deprecated Read the file in pieces, and give them to `suite.sha256Stream()`. */
export function fileDigest(file: LedgerFile): Promise<Uint8Array> {
  const hash = createHash("sha256");
  return hashFile({ update: (piece) => void hash.update(piece), digest: () => new Uint8Array(hash.digest()) }, file);
}
