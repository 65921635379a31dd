/** The third argument of `verifyLedger` and `verifiedEntries` in 0.1.0. */
import { equalBytes } from "@sealane/wire";
import { SignatureChecker } from "../entry/check-signature.js";
import { LedgerError } from "../errors.js";
import { decodeSnapshot } from "../snapshot/decode-snapshot.js";
import type { SnapshotFile } from "../snapshot/snapshot-file.js";
import type { VerifiedSnapshot } from "../snapshot/verify-snapshot.js";
import type { VerifyOptions } from "../verify/verification.js";

/** @deprecated Call `verifySnapshotFile` for the snapshots that you want to read. */
export interface WalkHooks {
  /** Runs before the first entry of a ledger that continues from a snapshot. */
  readonly onBase?: (verified: VerifiedSnapshot) => void;
  /** Runs after the last entry, for the oldest snapshot first. */
  readonly onSnapshot?: (name: string, bytes: Uint8Array, verified: VerifiedSnapshot) => void;
  readonly checker?: SignatureChecker;
}

export type SnapshotObserver = (file: SnapshotFile, verified: VerifiedSnapshot) => Promise<void>;

/** The verifier skips the state of a snapshot, so each observer reads the file again. */
export function readHooks(
  third: SignatureChecker | WalkHooks,
  { suite, secrets }: VerifyOptions,
): { checker: SignatureChecker; onBase?: SnapshotObserver | undefined; onSnapshot?: SnapshotObserver | undefined } {
  if (third instanceof SignatureChecker) return { checker: third };
  const { checker = new SignatureChecker(suite), onBase, onSnapshot } = third;
  const observer =
    (hook: NonNullable<WalkHooks["onSnapshot"]>): SnapshotObserver =>
    async ({ name, file }, verified) => {
      const bytes = await file.read(0, file.size);
      const snapshot = decodeSnapshot(suite, secrets, bytes);
      if (!equalBytes(snapshot.digest, verified.snapshot.digest))
        throw new LedgerError("bad-snapshot", `${name} changed while it was read`);
      hook(name, bytes, { ...verified, snapshot });
    };
  return {
    checker,
    onBase: onBase && observer((_name, _bytes, verified) => onBase(verified)),
    onSnapshot: onSnapshot && observer(onSnapshot),
  };
}
