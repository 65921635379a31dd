/** Decides from which entry on a service stamps its entries (docs/spec/proofs.md §1). */
import type { CryptoSuite } from "@sealane/crypto";
import type { StateReader } from "@sealane/kv";
import type { LedgerSecrets } from "@sealane/ledger";
import { STAMP_TABLE } from "@sealane/ledger/append";
import { type Sealing, stampFor } from "@sealane/ledger/internal";
import type { TxId, WriteSet } from "@sealane/wire";
import { formatsIn } from "../../base/tables.js";
import { FORMATS_WITH_STAMPS } from "./formats.js";
import { formatsWrittenIn } from "./tables.js";

export interface Stamped {
  readonly writeSet: WriteSet;
  readonly commitment?: Uint8Array;
  readonly sealing: Sealing;
}

/**
 * The entry that switches a running service to new formats has no stamp. A node of an earlier
 * release must be able to read it, to learn that it is too old.
 */
export function withStamp(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  state: StateReader,
  entry: TxId & { readonly writeSet: WriteSet },
  now: number,
  sealing: Sealing,
): Stamped {
  const { seqno, writeSet } = entry;
  const formats = (): number => (seqno === 1 ? (formatsWrittenIn(writeSet)?.formats ?? 0) : formatsIn(state));
  const hasStamps = state.size(STAMP_TABLE) > 0 || formats() >= FORMATS_WITH_STAMPS;
  return hasStamps ? stampFor(sealing, suite, secrets, state, entry, now) : { writeSet, sealing: 1 };
}
