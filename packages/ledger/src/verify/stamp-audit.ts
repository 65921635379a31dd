/**
 * Checks the stamps of a ledger, which takes its secrets (docs/spec/proofs.md §6). The links of
 * keys take memory for each key, so only `verifyStatements` checks them.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { keptCommitment, readStamp } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";

export class StampAudit {
  readonly #suite: CryptoSuite;
  readonly #secrets: LedgerSecrets;
  readonly #changedAt = new Map<string, number>();
  #time: number | undefined;

  constructor(suite: CryptoSuite, secrets: LedgerSecrets) {
    this.#suite = suite;
    this.#secrets = secrets;
  }

  /** @throws {LedgerError} `bad-evidence`, `bad-map`. */
  check(entry: DecodedEntry): void {
    if (entry.isSignature) return;
    const stamped = readStamp(entry);
    if (stamped === undefined) {
      if (this.#time === undefined) return;
      throw new LedgerError("bad-map", "the entry has no stamp, but an earlier one has");
    }
    const { committer, evidence } = this.#secrets.keysFor(this.#suite, entry.seqno);
    const root = committer.commit(entry, stamped);
    const isRight =
      equalBytes(keptCommitment(entry.writeSet) ?? root, root) &&
      equalBytes(evidence.digest(entry, root), entry.commitEvidenceDigest ?? root);
    if (!isRight) throw new LedgerError("bad-evidence", "the entry commits to other changes than it has");
    if (stamped.time < (this.#time ?? 0)) throw new LedgerError("bad-map", "the time of the entry runs backwards");
    this.#time = stamped.time;
    for (const { name, previous } of stamped.maps) {
      if (previous !== (this.#changedAt.get(name) ?? previous))
        throw new LedgerError("bad-map", `the stamp does not name the last change of map ${name}`);
      this.#changedAt.set(name, entry.seqno);
    }
  }
}
