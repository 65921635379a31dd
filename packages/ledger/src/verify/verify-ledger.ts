/**
 * The offline verifier. It checks a ledger directory from its first entry on and reports the first
 * thing that is wrong (docs/spec/ledger.md §8). It reads each file once, from front to back. In
 * memory it keeps one entry, the edge of the Merkle tree, and the tables of nodes and service
 * identities.
 *
 * What proves what:
 * - A signature covers every entry before it, through the Merkle root.
 * - The service identity endorses the node, and the node signs. Both certificates are in the ledger
 *   itself. An attacker can therefore invent a whole ledger that is consistent. Pass
 *   `serviceCertificate` to check whose ledger it is.
 * - No signature covers the last signature entry itself and the entries after it. With the ledger
 *   secrets, AES-256-GCM authenticates them, except for their flags.
 * - Nobody can see in the files that entries are missing at the end. Compare `lastSigned` with a
 *   transaction that you know is committed.
 *
 * If the first entries were archived, the ledger continues from a snapshot, which a receipt proves
 * (docs/spec/ledger.md §10.3). Some entries from before the snapshot may still be there. Their
 * signatures must match the Merkle tree, and the last root must match the snapshot. The verifier
 * cannot check whether their signers were allowed to sign, because that is in the archived entries.
 */

import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { type ChunkFile, orderChunks } from "../chunks/chunk-walk.js";
import { holding, type LedgerSource } from "../chunks/ledger-source.js";
import { readHooks, type WalkHooks } from "../deprecated/walk-hooks.js";
import { SignatureChecker } from "../entry/check-signature.js";
import { LedgerError, type VerifyErrorCode } from "../errors.js";
import { SnapshotAudit } from "./snapshot-audit.js";
import type { LedgerRefused, VerifiedEntry, VerifyOptions, VerifyResult } from "./verification.js";
import { VerifierWalk } from "./verifier-walk.js";

const KNOWN: Known<VerifyOptions> = {
  suite: ANY,
  secrets: ANY,
  serviceCertificate: ANY,
  snapshots: ANY,
  after: ANY,
  watcher: ANY,
};

/**
 * Verifies a whole ledger.
 * @returns The findings. A damaged or forged ledger is a result, not an exception.
 * @throws The errors of `source` if a file cannot be read.
 * @throws {LedgerError} `bad-certificate` if `serviceCertificate` is invalid.
 * @example
 * const result = await verifyLedger(ledgerDirectory("data/ledger"), { suite });
 * if (!result.ok) report(`${result.at.file}, entry ${result.at.seqno}: ${result.message}`);
 */
export async function verifyLedger(
  source: LedgerSource,
  options: VerifyOptions,
  checker: SignatureChecker | WalkHooks = new SignatureChecker(options.suite),
): Promise<VerifyResult> {
  checkOptions("verifyLedger", options, KNOWN);
  return holding(options.snapshots, async (snapshots) => {
    const walk = walkLedger(source, { ...options, snapshots }, checker, false);
    for (;;) {
      const step = await walk.next();
      if (step.done === true) return step.value;
    }
  });
}

/**
 * Like `verifyLedger`, but yields each entry once it is checked. It reads on only when the caller
 * asks for the next entry.
 * @returns The generator returns the findings. If an entry is bad, all entries before it were
 * yielded.
 * @throws The errors of `verifyLedger`.
 */
export function verifiedEntries(
  source: LedgerSource,
  options: VerifyOptions,
  checker: SignatureChecker | WalkHooks = new SignatureChecker(options.suite),
): AsyncGenerator<VerifiedEntry, VerifyResult, undefined> {
  return walkLedger(source, options, checker, true);
}

async function* walkLedger(
  source: LedgerSource,
  options: VerifyOptions,
  third: SignatureChecker | WalkHooks,
  yieldsEntries: boolean,
): AsyncGenerator<VerifiedEntry, VerifyResult, undefined> {
  const { checker, onBase, onSnapshot } = readHooks(third, options);
  const { after } = options;
  const audit = new SnapshotAudit(options);
  const walk = new VerifierWalk(options, audit, checker);
  // A caller may drop the generator at any entry, so the snapshots are held only before the first.
  // They are listed before the chunks, so that none is newer than the ledger.
  const begin = async (snapshots: LedgerSource): Promise<ChunkFile[] | LedgerRefused> => {
    await audit.list(snapshots);
    const files = await source.files();
    try {
      if (after !== undefined) walk.resume(after);
      const chunks = orderChunks(files).filter(({ first }) => first > (after?.seqno ?? 0));
      const first = chunks[0]?.first ?? 1;
      if (after === undefined && first > 1) await walk.start({ files: async () => files }, first, onBase);
      return chunks;
    } catch (error) {
      return refusal(walk, error);
    }
  };
  const chunks = await holding(options.snapshots, begin);
  if (!Array.isArray(chunks)) return chunks;
  try {
    for (const [index, chunk] of chunks.entries()) {
      const next = chunks[index + 1];
      yield* walk.checkChunk(chunk, next, yieldsEntries);
      if (chunk.committed && next?.committed !== true) walk.handleCommittedEnd();
    }
    await walk.checkSnapshots(onSnapshot);
    return walk.finish();
  } catch (error) {
    return refusal(walk, error);
  }
}

function refusal({ at }: VerifierWalk, error: unknown): LedgerRefused {
  if (!(error instanceof LedgerError)) throw error;
  // Only a `LedgerStorage` throws the other codes, and the verifier does not use one.
  return { ok: false, at, code: error.code as VerifyErrorCode, message: error.message };
}
