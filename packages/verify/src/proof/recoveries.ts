/**
 * The recoveries that a proof or a period spans (docs/spec/proofs.md §5.3). A restore is a recovery
 * too. Both continue a ledger from some entry on, and the ledger has no trace of later ones.
 */

import { fieldsOf, formatTxId } from "@sealane/wire";
import { membersIn, type OpenedRecovery, type Page } from "./document.js";
import { falseProof } from "./errors.js";
import type { Anchor, Basis, Recoveries, Recovery } from "./facts.js";
import { Leaves } from "./leaves.js";
import type { ProofOptions } from "./page-check.js";

export const FORMER_SERVICES_MAP = "public:sealane.service.former";
/** The view of a ledger's first entry. */
export const FIRST_VIEW = 2;

/**
 * @param page - The last one.
 * @param ends - The views of proven transactions before and after all that the file is about.
 */
export async function checkRecoveries(
  { crypto, onLeaf }: Pick<ProofOptions, "crypto" | "onLeaf">,
  { recoveries: given }: Page,
  { anchor, word }: { readonly anchor: Anchor; readonly word: Basis },
  { first = FIRST_VIEW, last }: { readonly first?: number | undefined; readonly last?: number | undefined } = {},
): Promise<Recoveries> {
  const leaves = new Leaves(crypto, onLeaf);
  const recoveries: Recovery[] = [];
  for (const recovery of given?.shown ?? []) {
    const { txId, before, entry } = recovery;
    if (txId.seqno <= (recoveries.at(-1)?.txId.seqno ?? 0)) throw falseProof("its recoveries are out of order");
    if (!isRecovery(recovery)) throw falseProof(`transaction ${formatTxId(txId)} is not the recovery that it names`);
    if (before !== undefined) await leaves.addTimed(before);
    if (entry !== undefined) await leaves.add(entry, FORMER_SERVICES_MAP);
    recoveries.push({ txId, from: before?.time, to: entry?.stamp?.time, basis: entry ? "ledger" : word });
  }
  if (given?.shown.some(({ entry }) => entry !== undefined))
    await leaves.requireRoot(anchor.root, anchor.rootTxId.seqno, given.hashes);
  else if (given?.hashes.length) throw falseProof("it has hashes without a place");
  // Each recovery begins a new view.
  if (first === last && recoveries.length === 0) return { recoveries, recoveriesBasis: "ledger" };
  return given === undefined ? {} : { recoveries, recoveriesBasis: word };
}

/** A new service key writes the same map, but without a certificate. */
function isRecovery({ txId, before, entry }: OpenedRecovery): boolean {
  if (entry === undefined) return before === undefined;
  const [change, ...others] = entry.stamp?.changes.shown ?? [];
  const { until, cert } = change?.value.is === undefined ? fieldsOf(undefined) : membersIn(change.value.is);
  return (
    formatTxId(entry.txId) === formatTxId(txId) &&
    (before?.txId.seqno ?? 0) < txId.seqno &&
    others.length === 0 &&
    until === txId.seqno - 1 &&
    typeof cert === "string"
  );
}
