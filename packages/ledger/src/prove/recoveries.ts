/** Finds the recoveries that a page must name, and opens them (docs/spec/proofs.md §5.3). */
import type { Claim, OpenedRecovery, Page } from "@sealane/verify/parts";
import type { TxId } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { FORMER_SERVICES_TABLE } from "../entry/service-tables.js";
import { readStamp, timeOf } from "../entry/stamp.js";
import { type KeylessProver, type Making, PageMaker, type Prover } from "./page-maker.js";

/** Only elections put one signature after another, so a longer run of them is not worth reading. */
const SIGNATURES_PASSED_MAX = 256;

/** A recovery with the entries that give its times. One that cannot be read is undefined. */
export interface FoundRecovery {
  readonly txId: TxId;
  readonly entry: DecodedEntry | undefined;
  /** The last entry that the recovery has kept, other than signatures. */
  readonly before: DecodedEntry | undefined;
  readonly from: number | undefined;
  readonly to: number | undefined;
}

/** A last page that waits for its statement. */
export interface Draft {
  /** It is true of the entries that were committed when the page was begun. */
  readonly claim: Claim;
  /** @param statement - The committed entry that records the claim. @returns The page. */
  finish(statement: DecodedEntry): Making<string>;
}

export function seqnosOf(recoveries: readonly FoundRecovery[]): number[] {
  return recoveries.map(({ txId }) => txId.seqno);
}

export function* readRecovery(txId: TxId): Making<FoundRecovery> {
  const entry = yield { type: "entry", at: txId.seqno };
  const to = entry && timeOf(entry.writeSet);
  let before = to === undefined ? undefined : yield { type: "entry", at: txId.seqno - 1 };
  while (before?.isSignature === true && txId.seqno - before.seqno < SIGNATURES_PASSED_MAX)
    before = yield { type: "entry", at: before.seqno - 1 };
  return { txId, entry, before, from: before && timeOf(before.writeSet), to };
}

/**
 * Ends the last page with its root.
 * @param recoveries - Ascending. Undefined for a page of version 1.
 */
export function* endOf(
  prover: Prover | KeylessProver,
  page: PageMaker,
  recoveries: readonly FoundRecovery[] | undefined,
  recorded?: DecodedEntry,
): Making<Pick<Page, "statement" | "root" | "recoveries">> {
  const statement = recorded && (yield* page.statement(recorded));
  const others = new PageMaker(prover, 0);
  const shown: OpenedRecovery[] = [];
  for (const recovery of recoveries ?? []) shown.push(yield* opened(others, recovery));
  const { root, otherHashes: hashes } = yield* page.root(others);
  return { statement, root, recoveries: recoveries && { shown, hashes } };
}

function* opened(list: PageMaker, { txId, entry, before }: FoundRecovery): Making<OpenedRecovery> {
  const stamped = entry && readStamp(entry);
  if (entry === undefined || stamped === undefined) return { txId };
  const earlier = before && readStamp(before);
  return {
    txId,
    before: before && earlier && (yield* list.timed(before, earlier)),
    entry: yield* list.opened(entry, stamped, { map: FORMER_SERVICES_TABLE, shown: [0], content: true }),
  };
}
