/** Finds the part of a file that has its root. It verifies nothing. */
import { readAuditLines } from "./audit-file/lines.js";
import { evidenceIn, type FileContent } from "./kinds.js";
import { anchorOf, isProof } from "./proof/verify-proof.js";

/**
 * Returns a proof itself, or the last page of a report. `Proofs.confirm` of the client and
 * `confirmWithLedger` of `@sealane/operate` take that.
 * @returns Empty text for a file that has no such part.
 * @throws {ReceiptError} `malformed`, `too-large`.
 */
export async function anchoredPart(file: FileContent): Promise<Uint8Array | string> {
  const evidence = await evidenceIn(file);
  if (evidence?.kind !== "audit-file") return evidence?.content ?? "";
  let last = "";
  // The events of an audit log follow their page, and so do details with the proofs of notices.
  for await (const line of readAuditLines(evidence.content))
    if (anchorOf(line) !== undefined && !isProof(line)) last = line;
  return last;
}
