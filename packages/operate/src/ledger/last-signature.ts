/**
 * No later entry vouches for the last signature of a ledger, and only the secrets can check its
 * tag. So a node notes the digest of that entry in its record (docs/spec/node.md §4).
 */
import type { CryptoSuite } from "@sealane/crypto";
import { entriesFrom, LedgerError, type LedgerRefused, type LedgerSource } from "@sealane/ledger";
import type { storedState } from "@sealane/node/files/internal";
import { errorCode, hex } from "@sealane/wire";

/** @returns undefined if that entry is as the node has noted it, or is not there. */
export async function changedSignature(
  suite: CryptoSuite,
  ledger: LedgerSource,
  state: Awaited<ReturnType<typeof storedState>>,
): Promise<LedgerRefused | undefined> {
  if (state?.signed === undefined) return undefined;
  try {
    for await (const { seqno, file, offset, bytes } of entriesFrom(ledger, state.signed.seqno)) {
      if (seqno !== state.signed.seqno || hex(suite.sha256(bytes)) === state.signed.digest) break;
      const message = "the entry has changed since its node stored it";
      return { ok: false, code: "bad-signature", message, at: { file, offset, seqno: state.signed.seqno } };
    }
  } catch (error) {
    // The scan and the verifier say more about such a ledger.
    if (!(error instanceof LedgerError) && errorCode(error) !== "ENOENT") throw error;
  }
  return undefined;
}
