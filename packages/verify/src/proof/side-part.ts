/**
 * A part of a file with a root of its own: the erasures of an audit log, or the records of callers
 * (docs/spec/proofs.md §9). It is checked with the key that it names, and that must be the file's.
 */
import { errorCode, formatTxId, fromBase64 } from "@sealane/wire";
import { membersIn } from "./document.js";
import { falseProof } from "./errors.js";
import type { Anchor, PeriodAnswer, ProvenChange, Reference, SidePart } from "./facts.js";
import type { ProofOptions } from "./page-check.js";

/** @param page - The first one of the part. */
export function sideOptions({ crypto, onLeaf }: ProofOptions, page: Uint8Array | string): ProofOptions {
  try {
    return { crypto, onLeaf, serviceCertificate: fromBase64(String(membersIn(page).service)) };
  } catch {
    throw noKey();
  }
}

/** For `catch`. The reader's certificate is not at fault if that of a page is invalid. */
export function blamePage(error: unknown): never {
  throw errorCode(error) === "bad-service-certificate" ? noKey() : error;
}

export function sidePart(side: Anchor, file: Anchor, isInLedger: boolean): SidePart {
  if (side.isUnsigned || file.isUnsigned || side.serviceId !== file.serviceId)
    throw falseProof("different keys signed its parts");
  return { root: side.root, rootTxId: side.rootTxId, isInLedger };
}

function noKey(): Error {
  return falseProof("a page names no key");
}

/**
 * A backup, or a folder that is open, may end before a part that was made later than the file's own
 * pages. It then lacks that part's changes without refuting them.
 * @param latest - The last change of the part that the answer would have to contain.
 * @returns Why the answer cannot confirm the part; undefined if it reaches far enough.
 */
export function outOfReach(
  { type }: Reference,
  { isOver, issuedAt, last }: PeriodAnswer,
  latest: Pick<ProvenChange, "time" | "txId"> | undefined,
): string | undefined {
  if (isOver || latest === undefined || latest.time < issuedAt) return undefined;
  // Several entries can have one time.
  if (latest.time === issuedAt && latest.txId.seqno <= (last?.seqno ?? 0)) return undefined;
  const end = new Date(issuedAt).toISOString();
  return `the ${type} reaches only to ${end}, which is before ${formatTxId(latest.txId)} of the file. Use a newer one`;
}
